/** The rules of section 8. The checker cannot look into a store, so most of them only explain a response that is wrong. */
import type { CheckedEntry } from '../../api/checked-run/checked-run.ts';
import { nameOf } from '../protocol/protocol.ts';
import { wordsIn, type ClientCall } from './client-calls.ts';
import type { RuleWithSentence, BrokenRules, ClusterFacts, Transition } from './cluster-facts.ts';
import { contradictionOf } from './contradictions.ts';
import { describeData, termAt } from './logs.ts';

export function* clientRules(step: Transition, facts: ClusterFacts): BrokenRules {
  const name = nameOf(step.me);
  for (const { client, number } of step.responded)
    if (facts.calls.find({ client, number }) === undefined)
      yield ['client-responses', `${name} responds to call ${number} of client ${client}, which nobody has made.`];

  for (const call of new Set(step.responses.map((each) => each.call))) {
    const { request, commands } = call;
    const isWrong = contradictionOf(call, facts.calls.all) !== null;
    const needsCommit = isLoggedWrite(call) || (isWrong && commands.size > 0);
    if (needsCommit && committedCopies(call, step, facts) === 0)
      yield [
        'client-commit',
        `${name} responds to call ${request.number} of client ${request.client}, whose entry is not committed.`,
      ];
    else if (isWrong && !facts.calls.all.some((other) => isEmptyPromise(other, step, facts)))
      yield causeOfWrongResponse(call, step, facts);
  }
}

function isLoggedWrite({ request, commands }: ClientCall): boolean {
  return [...commands].some((command) => wordsIn(command).includes(request.value));
}

/** Such a write has broken its rule already, and makes the responses of a correct store look wrong. */
function isEmptyPromise(call: ClientCall, step: Transition, facts: ClusterFacts): boolean {
  return call.responses.length > 0 && isLoggedWrite(call) && committedCopies(call, step, facts) === 0;
}

function causeOfWrongResponse(call: ClientCall, step: Transition, facts: ClusterFacts): RuleWithSentence {
  const { op, client, number } = call.request;
  const name = nameOf(step.me);
  const value = call.responses.at(-1)?.value ?? '';
  const responds = `${name} responds ${describeData(value)} to call ${number} of client ${client}`;

  const isForOtherEntry = ({ commands }: ClientCall['responses'][number]) =>
    commands.length > 0 && !commands.some((command) => isCommandOf(call, command));
  if (call.commands.size > 0 && call.responses.some(isForOtherEntry))
    return [
      'client-commit',
      `Call ${number} of client ${client} gets a response when the entry of another call is applied.`,
    ];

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
  return repetition === null
    ? ['client-store', `${responds}, which is not the result of the committed calls.${hint}`]
    : ['client-once', `${responds}, ${repetition}.${hint}`];
}

/** Returns a sentence about the condition for a read outside the log that the server has not met. */
function missedCondition({ me, after }: Transition): string {
  const name = nameOf(me);
  if (after.role !== 'leader') return `${name} does not lead.`;
  if (termAt(after.log, after.commitIndex) !== after.currentTerm)
    return `${name} has committed no entry of the own term.`;
  return `Has a majority confirmed ${name} since the request, and has ${name} applied up to commitIndex?`;
}

/** Returns the end of a sentence if the newest response shows that a retry was not recognised. */
function signOfRepetition(call: ClientCall, step: Transition, facts: ClusterFacts): string | null {
  const [first = '', value = ''] = [call.responses[0]?.value, call.responses.at(-1)?.value];
  const words = wordsIn(value);
  const doubled = words.find((word, position) => words.indexOf(word) < position);
  if (doubled !== undefined) return `so "${doubled}" was appended twice`;

  const isRetry = step.event.event === 'request' || committedCopies(call, step, facts) > 1;
  if (call.request.op === 'append' && first !== value)
    return isRetry ? `but the first response was ${describeData(first)}` : null;

  const put = facts.calls.all.find(({ request }) => request.op === 'put' && request.value === words[0]);
  const isPutAgain = put !== undefined && put !== call && committedCopies(put, step, facts) > 1;
  return isPutAgain ? `after "${put.request.value}" has entered the log more than once` : null;
}

/** Counts the committed entries of a call. The facts do not have the commits of this step yet. */
function committedCopies(call: ClientCall, { after }: Transition, facts: ClusterFacts): number {
  const committed: CheckedEntry[] = [...facts.committed, ...after.log.slice(facts.committed.length, after.commitIndex)];
  return committed.filter(({ command }) => command !== null && isCommandOf(call, command)).length;
}

function isCommandOf({ request, commands }: ClientCall, command: string): boolean {
  return commands.has(command) || wordsIn(command).includes(request.value);
}
