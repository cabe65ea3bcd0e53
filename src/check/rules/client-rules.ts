/**
 * The rules from section 8. The checker cannot inspect a program's store, so most of them only diagnose an incorrect
 * response.
 */
import type { CheckedEntry } from '../../api/checked-run/checked-run.ts';
import { serverNameOf } from '../protocol/protocol.ts';
import { wordsIn, type ClientCall } from './client-calls.ts';
import type { RuleViolation, BrokenRules, ClusterFacts, Transition } from './cluster-facts.ts';
import { contradictionOf } from './contradictions.ts';
import { describeData, termAt } from './logs.ts';

export function* clientRules(step: Transition, facts: ClusterFacts): BrokenRules {
  const name = serverNameOf(step.me);
  for (const { client, number } of step.responded)
    if (facts.calls.find({ client, number }) === undefined)
      yield ['client-responses', `${name} responds to call ${number} of client ${client}, which nobody has made.`];

  const answered = [...new Set(step.responses.map((each) => each.call))];
  const wrong = firstWrongCall(answered, facts);
  for (const call of answered) {
    const { request, commands } = call;
    const isWrong = call === wrong;
    const witnesses = facts.server(step.me).witnesses.get(call)?.size ?? 0;
    // Exactly half of the servers is enough, because the other half cannot commit a write.
    const isUnconfirmed = request.op === 'get' && facts.ids.length - witnesses >= facts.majority;
    const needsCommit = isLoggedWrite(call) || ((isWrong || isUnconfirmed) && commands.size > 0);
    if (needsCommit && committedCopies(call, step, facts) === 0)
      yield [
        'client-commit',
        `${name} responds to call ${request.number} of client ${request.client}, whose entry is not committed.`,
      ];
    else if (isWrong && !facts.calls.all.some((other) => isEmptyPromise(other, step, facts)))
      yield causeOfWrongResponse(call, step, facts);
    else if (isUnconfirmed)
      yield [
        'client-reads',
        `${name} responds to a read of client ${request.client} without hearing from a majority since it arrived. Replies to earlier requests do not count.`,
      ];
  }
}

/** One stale read invalidates its key's whole history, so take care not to blame the correct responses in the same step. */
function firstWrongCall(answered: readonly ClientCall[], { calls }: ClusterFacts): ClientCall | undefined {
  return answered.find((call, position) => {
    const laterReads = answered.slice(position + 1).filter(({ request }) => request.op === 'get');
    const history = calls.all.filter((each) => !laterReads.includes(each));
    return contradictionOf(call, history) !== null;
  });
}

function isLoggedWrite({ request, commands }: ClientCall): boolean {
  return [...commands].some((command) => wordsIn(command).includes(request.value));
}

/**
 * Whether a write was acknowledged but not committed. It has already been reported, and makes a correct store's
 * responses look wrong.
 */
function isEmptyPromise(call: ClientCall, step: Transition, facts: ClusterFacts): boolean {
  return call.responses.length > 0 && isLoggedWrite(call) && committedCopies(call, step, facts) === 0;
}

function causeOfWrongResponse(call: ClientCall, step: Transition, facts: ClusterFacts): RuleViolation {
  const { op, client, number } = call.request;
  const name = serverNameOf(step.me);
  const value = call.responses.at(-1)?.value ?? '';
  const responds = `${name} responds ${describeData(value)} to call ${number} of client ${client}`;

  // Applying an old call from the same client legitimately repeats that client's last response.
  const ownCalls = facts.calls.of(client);
  const isForOtherEntry = ({ commands }: ClientCall['responses'][number]) =>
    commands.length > 0 && !commands.some((command) => ownCalls.some((own) => isCommandOf(own, command)));
  if (call.commands.size > 0 && call.responses.some(isForOtherEntry))
    return [
      'client-commit',
      `Call ${number} of client ${client} gets a response when the entry of another call is applied.`,
    ];

  const dirty = uncommittedWriteInRead(step, facts);
  if (dirty !== undefined) return ['client-reads', `A read has returned "${dirty}", whose entry is not committed.`];

  const lastApplied = step.applied.at(-1)?.index ?? facts.server(step.me).lastApplied;
  const missed = facts.committed.slice(lastApplied, call.committedEntries);
  if (op === 'get' && missed.some(({ command }) => command !== null))
    return [
      'client-reads',
      `${responds}, but has applied only ${lastApplied} of ${call.committedEntries} committed entries. ${missedCondition(step)}`,
    ];

  const hint = facts.server(step.me).isRestored
    ? ` The store of ${name} comes from a snapshot. Does all of it survive, also keys that JSON turns into texts?`
    : '';
  const repetition = signOfRepetition(call, step, facts);
  if (repetition !== null) return ['client-once', `${responds}, ${repetition}.${hint}`];
  if (op === 'get' && call.commands.size === 0 && call.staleServers.has(step.me))
    return [
      'client-reads',
      `${responds}. When the request arrived, ${name} had not applied all committed entries. Is the value from that moment?${hint}`,
    ];
  return ['client-store', `${responds}, which is not the result of the committed calls.${hint}`];
}

/** Finds a dirty read. It only causes a contradiction later, when a correct response lacks the word. */
function uncommittedWriteInRead(step: Transition, facts: ClusterFacts): string | undefined {
  const { all } = facts.calls;
  const responses = all.filter(({ request }) => request.op === 'get').flatMap((call) => call.responses);
  const shown = responses.flatMap(({ value }) => wordsIn(value));
  const uncommitted = all.filter((call) => isLoggedWrite(call) && committedCopies(call, step, facts) === 0);
  return uncommitted.map(({ request }) => request.value).find((word) => shown.includes(word));
}

/** Describes which condition for a read that bypasses the log the server has failed to meet. */
function missedCondition({ me, after }: Transition): string {
  const name = serverNameOf(me);
  if (after.role !== 'leader') return `${name} does not lead.`;
  if (termAt(after.log, after.commitIndex) !== after.currentTerm)
    return `${name} has committed no entry of the own term.`;
  return `Has a majority confirmed ${name} since the request, and has ${name} applied up to commitIndex?`;
}

/** If the latest response shows that a retry was executed again, returns a clause describing the evidence. */
function signOfRepetition(call: ClientCall, step: Transition, facts: ClusterFacts): string | null {
  const first = call.responses[0]?.value ?? '';
  const value = call.responses.at(-1)?.value ?? '';
  const words = wordsIn(value);
  const doubled = words.find((word, position) => words.indexOf(word) < position);
  if (doubled !== undefined) return `so "${doubled}" was appended twice`;

  const isRetry = step.event.event === 'request' || committedCopies(call, step, facts) > 1;
  const isOtherResponse = call.request.op === 'append' && first !== value;
  if (isOtherResponse && isRetry) return `but the first response was ${describeData(first)}`;

  // A duplicate write is visible if it reappears after a put that should have overwritten it, or if it is a put that
  // overwrites later writes.
  const { key } = call.request;
  const writes = facts.calls.all.filter(({ request }) => request.key === key && request.op !== 'get');
  const revived = writes.find((write) => {
    const [firstCopy = 0, ...laterCopies] = committedIndexes(write, step, facts);
    const liesBetween = (other: ClientCall) =>
      committedIndexes(other, step, facts).some((index) => index > firstCopy && index < (laterCopies.at(-1) ?? 0));
    const conflicts = (other: ClientCall) =>
      other !== write && (write.request.op === 'put' || other.request.op === 'put');
    return words.includes(write.request.value) && writes.filter(conflicts).some(liesBetween);
  });
  return revived === undefined ? null : `after "${revived.request.value}" has entered the log more than once`;
}

function committedCopies(call: ClientCall, step: Transition, facts: ClusterFacts): number {
  return committedIndexes(call, step, facts).length;
}

/** Finds a call's committed entries, including those committed in this step, which are not in `facts` yet. */
function committedIndexes(call: ClientCall, { after }: Transition, facts: ClusterFacts): number[] {
  const committed: CheckedEntry[] = [...facts.committed, ...after.log.slice(facts.committed.length, after.commitIndex)];
  return committed.flatMap(({ command }, at) => (command !== null && isCommandOf(call, command) ? at + 1 : []));
}

function isCommandOf({ request, commands }: ClientCall, command: string): boolean {
  return commands.has(command) || wordsIn(command).includes(request.value);
}
