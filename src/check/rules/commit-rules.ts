/**
 * The rules about committing and applying entries. `commitIndex` may decrease, because the formula in figure 2 allows
 * it.
 */
import type { CheckedRule } from '../../api/checked-run/rules.ts';
import { serverNameOf } from '../protocol/protocol.ts';
import type { BrokenRules, ClusterFacts, Transition } from './cluster-facts.ts';
import { agreeAt, describeCommand, describeData, lastIncludedIndexOf, termAt } from './logs.ts';

export function* commitRules(step: Transition, facts: ClusterFacts): BrokenRules {
  const { me, before, after } = step;
  if (after.commitIndex > after.log.length)
    yield [
      after.role === 'leader' ? 'leaders-4' : 'append-entries-5',
      `${serverNameOf(me)} has commitIndex ${after.commitIndex}, but the log ends at ${after.log.length}.`,
    ];
  if (after.commitIndex <= before.commitIndex) return;
  yield* after.role === 'leader' ? leaderCommitRules(step, facts) : followerCommitRules(step, facts);
}

function* followerCommitRules({ me, after }: Transition, facts: ClusterFacts): BrokenRules {
  const { commitIndex, currentTerm, log } = after;
  const commits = `${serverNameOf(me)} commits entry ${commitIndex}`;
  const isKnownToMatch =
    commitIndex <= facts.inTerm(me, currentTerm).acceptedIndex ||
    commitIndex <= facts.server(me).highestCommitIndex ||
    termAt(log, log.length) === currentTerm;
  if (!isKnownToMatch)
    yield ['append-entries-5', `${commits}, but no request of term ${currentTerm} has confirmed the log up to there.`];
  if (!agreeAt(log, facts.committed, commitIndex))
    yield ['append-entries-5', `${commits}, which no leader has committed.`];
}

function* leaderCommitRules({ me, after }: Transition, facts: ClusterFacts): BrokenRules {
  const { commitIndex, currentTerm, log } = after;
  if (agreeAt(log, facts.committed, commitIndex)) return;
  const { ids, majority } = facts;
  const commits = `${serverNameOf(me)} commits entry ${commitIndex}`;
  const copies = (index: number) => ids.filter((id) => agreeAt(log, facts.server(id).state.log, index)).length;
  const savedCopies = ids.filter((id) => agreeAt(log, facts.savedLog(id), commitIndex)).length;

  if (copies(commitIndex) < majority)
    yield ['leaders-4', `${commits}, which is on only ${copies(commitIndex)} of ${ids.length} servers.`];
  if (facts.inTerm(me, currentTerm).confirmers.size + 1 < majority)
    yield ['leaders-4', `${commits} before a majority has answered in term ${currentTerm}.`];
  if (facts.hasCrashes && savedCopies < majority)
    yield ['persistent-state', `${commits}, which is saved on only ${savedCopies} of ${ids.length} servers.`];

  // Section 5.4.2: an entry from an earlier term is safe if it precedes a committed entry from the current term, or if
  // every server has it.
  const firstOwnIndex = log.findIndex(({ term }) => term === currentTerm) + 1;
  const isSafe = (firstOwnIndex > 0 && copies(firstOwnIndex) >= majority) || copies(commitIndex) === ids.length;
  if (!isSafe)
    yield [
      'leaders-4-term',
      `${commits} of term ${termAt(log, commitIndex) ?? 0} by counting its copies in term ${currentTerm}.`,
    ];
}

/** Checks the applied entries. A program may apply entries some time after committing them, and may skip no-ops. */
export function* applyRules(step: Transition, facts: ClusterFacts): BrokenRules {
  const { me, after, applied } = step;
  const committedIndex = Math.max(after.commitIndex, facts.server(me).highestCommitIndex);
  for (const item of applied) {
    const { index, command } = item;
    const rule = item.isSnapshot ? 'install-snapshot-8' : applyRuleFor(step, index);
    const applies = item.isSnapshot
      ? `${serverNameOf(me)} restores a snapshot up to index ${index}`
      : `${serverNameOf(me)} applies ${describeCommand(command)} at index ${index}`;
    if (index > committedIndex) yield [rule, `${applies}, but commitIndex is ${after.commitIndex}.`];
    if (!item.isSnapshot && after.log[index - 1]?.command !== command)
      yield [rule, `${applies}, but the log has another entry there.`];
  }
  yield* brokenStateMachine(step, facts);
}

/**
 * Yields if the server applies an index twice, skips a command, or restores the wrong snapshot. Each of these also
 * violates a guarantee.
 */
export function* brokenStateMachine(step: Transition, facts: ClusterFacts): BrokenRules {
  const { me, after, applied } = step;
  const name = serverNameOf(me);
  let { lastApplied } = facts.server(me);
  for (const item of applied) {
    const { index } = item;
    const already = `but has applied index ${lastApplied} already`;
    if (item.isSnapshot) {
      const restores = `${name} restores a snapshot up to index ${index}`;
      if (index < lastApplied) yield ['install-snapshot-8', `${restores}, ${already}.`];
      if (facts.isWrongData(item.data, after.log, index))
        yield ['install-snapshot-8', `${restores}, but with the data ${describeData(item.data)}.`];
    } else {
      if (index <= lastApplied) yield [applyRuleFor(step, index), `${name} applies index ${index}, ${already}.`];
      const between = after.log.slice(lastApplied, index - 1);
      const skipped = between.find(({ command }) => facts.commands.has(command));
      if (skipped !== undefined)
        yield [
          applyRuleFor(step, lastApplied + between.indexOf(skipped) + 1),
          `${name} applies index ${index}, but skips ${describeCommand(skipped.command)}.`,
        ];
    }
    lastApplied = index;
  }
}

/** An entry covered by the snapshot can only reach the state machine through that snapshot. */
export function applyRuleFor({ after }: Transition, index: number): CheckedRule {
  return index <= lastIncludedIndexOf(after) ? 'install-snapshot-8' : 'all-servers-1';
}
