/** The rules of section 8. The checker cannot look into a store, so most of them only explain a response that is wrong. */
import type { CheckedEntry } from '../../api/checked-run/checked-run.ts';
import { nameOf } from '../protocol/protocol.ts';
import { wordsIn, type ClientCall } from './client-calls.ts';
import type { BrokenRule, BrokenRules, ClusterFacts, Transition } from './cluster-facts.ts';
import { contradictionOf } from './contradictions.ts';
import { describeData } from './logs.ts';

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

function causeOfWrongResponse(call: ClientCall, step: Transition, facts: ClusterFacts): BrokenRule {
  const { op, client, number } = call.request;
  const value = call.responses.at(-1)?.value ?? '';
  const responds = `${nameOf(step.me)} responds ${describeData(value)} to call ${number} of client ${client}`;
  const words = wordsIn(value);

  const doubled = words.find((word, position) => words.indexOf(word) < position);
  if (doubled !== undefined) return ['client-once', `${responds}, so "${doubled}" was appended twice.`];
  const first = call.responses[0]?.value ?? value;
  if (op === 'append' && first !== value)
    return ['client-once', `${responds}, but the first response was ${describeData(first)}.`];

  const lastApplied = step.applied.at(-1)?.index ?? facts.server(step.me).lastApplied;
  const missed = facts.committed.slice(lastApplied, call.committedEntries);
  if (op === 'get' && missed.some(({ command }) => command !== null))
    return [
      'client-reads',
      `${responds} with ${lastApplied} applied entries, but ${call.committedEntries} were committed before the call.`,
    ];

  const repeated = facts.calls.all.find(
    (other) =>
      other.request.op === 'put' && other.request.value === words[0] && committedCopies(other, step, facts) > 1,
  );
  return repeated === undefined
    ? ['client-store', `${responds}, which is not the result of the committed calls.`]
    : ['client-once', `${responds}, after "${repeated.request.value}" has entered the log more than once.`];
}

/** Counts the committed entries of a call. The facts do not have the commits of this step yet. */
function committedCopies({ request, commands }: ClientCall, { after }: Transition, facts: ClusterFacts): number {
  const committed: CheckedEntry[] = [...facts.committed, ...after.log.slice(facts.committed.length, after.commitIndex)];
  const isOfCall = (command: string) => commands.has(command) || wordsIn(command).includes(request.value);
  return committed.filter(({ command }) => command !== null && isOfCall(command)).length;
}
