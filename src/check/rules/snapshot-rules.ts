/**
 * The rules from section 7 and figure 13. When a server correctly snapshots its own entries, its full log (from index
 * 1) is unchanged.
 */
import { serverNameOf, type InstallArgs } from '../protocol/protocol.ts';
import type { BrokenRules, ClusterFacts, Transition } from './cluster-facts.ts';
import { agreeAt, describeData, isSameLog, lastIncludedIndexOf, termAt } from './logs.ts';

export function* snapshotRules(step: Transition, facts: ClusterFacts): BrokenRules {
  if (!facts.hasSnapshots) return;
  const { me, event, before, after } = step;
  yield* event.event === 'InstallSnapshot' ? installRules(step, event, facts) : compactionRules(step, facts);
  if (lastIncludedIndexOf(after) !== lastIncludedIndexOf(before)) yield* newSnapshotRules(step, facts);
  yield* diskRules(step, facts);
  for (const { message } of step.sent) {
    const wrong = message.event === 'InstallSnapshot' ? wrongArgument(step, message.args, facts) : null;
    if (wrong !== null) yield ['install-snapshot-arguments', `${serverNameOf(me)} sends ${wrong}.`];
  }
}

function* compactionRules({ me, event, before, after }: Transition, facts: ClusterFacts): BrokenRules {
  const name = serverNameOf(me);
  const index = lastIncludedIndexOf(after);
  if (event.event === 'compact' && index !== event.index)
    yield ['compaction', `${name} is asked for a snapshot up to ${event.index}, but has ${describeSnapshot(index)}.`];
  if (event.event === 'compact' && !isSameLog(before.log, after.log))
    yield [
      'compaction',
      `${name} does not keep exactly the entries after index ${index}. The log has ${after.log.length - index}, and had ${before.log.length - index} of them.`,
    ];
  if (index > Math.max(after.commitIndex, facts.committed.length))
    yield ['compaction', `${name} has ${describeSnapshot(index)}, but that entry is not committed.`];
}

function* installRules(
  { me, before, after, keptEntries, reply, applied }: Transition,
  { from, args }: { readonly from: number; readonly args: InstallArgs },
  facts: ClusterFacts,
): BrokenRules {
  const name = serverNameOf(me);
  const { term, lastIncludedIndex: index, lastIncludedTerm } = args;
  const isTaken = lastIncludedIndexOf(after) !== lastIncludedIndexOf(before);
  if (term < before.currentTerm && (isTaken || !isSameLog(before.log, after.log)))
    yield ['install-snapshot-1', `${name} is in term ${before.currentTerm}, but installs a snapshot of term ${term}.`];
  if (lastIncludedIndexOf(after) < lastIncludedIndexOf(before))
    yield [
      'install-snapshot-5',
      `${name} goes back from ${describeSnapshot(lastIncludedIndexOf(before))} to ${describeSnapshot(lastIncludedIndexOf(after))}.`,
    ];
  const { lastApplied } = facts.server(me);
  const undoesEntry =
    keptEntries < Math.min(lastApplied, before.log.length) || applied.some((item) => item.index < lastApplied);
  if (index < lastApplied && undoesEntry)
    yield [
      'install-snapshot-8',
      `${name} has applied index ${lastApplied}, but installs a snapshot that ends at ${index}. That is a rollback.`,
    ];
  if (isTaken && lastIncludedIndexOf(after) !== index)
    yield [
      'install-snapshot-5',
      `${name} gets a snapshot up to ${index}, but has ${describeSnapshot(lastIncludedIndexOf(after))}.`,
    ];
  if (reply?.isYes && termAt(after.log, index) !== lastIncludedTerm)
    yield ['install-snapshot-5', `${name} replies, but has neither the snapshot up to ${index} nor its entries.`];

  const lastEntry = `entry ${index} of term ${lastIncludedTerm}`;
  if (termAt(before.log, index) !== lastIncludedTerm) {
    if (isTaken && after.log.length > index)
      yield ['install-snapshot-7', `${name} had no ${lastEntry}, but keeps entries behind the snapshot.`];
  } else if (keptEntries < after.log.length)
    yield ['install-snapshot-6', `${name} had ${lastEntry}, but now has other entries behind it.`];
  else if (agreeAt(before.log, facts.inTerm(from, term).ledLog ?? [], keptEntries + 1))
    yield [
      'install-snapshot-6',
      `${name} had ${lastEntry}, but deletes entry ${keptEntries + 1}, which the leader has too.`,
    ];
}

function* newSnapshotRules({ me, event, after, save }: Transition, facts: ClusterFacts): BrokenRules {
  if (after.snapshot === undefined) return;
  const rule = event.event === 'InstallSnapshot' ? 'install-snapshot-5' : 'compaction';
  const { lastIncludedIndex: index, lastIncludedTerm } = after.snapshot;
  const snapshot = `The snapshot of ${serverNameOf(me)} up to ${index}`;
  const term = termAt(after.log, index) ?? 0;
  if (lastIncludedTerm !== term)
    yield [rule, `${snapshot} has lastIncludedTerm ${lastIncludedTerm}, but that entry has term ${term}.`];
  const data = save?.snapshot?.data ?? '';
  if (save?.snapshot?.lastIncludedIndex === index && facts.isWrongData(data, after.log, index))
    yield [rule, `${snapshot} is saved with the wrong data ${describeData(data)}.`];
}

function* diskRules({ me, before, after }: Transition, facts: ClusterFacts): BrokenRules {
  const name = serverNameOf(me);
  const index = lastIncludedIndexOf(after);
  const savedIndex = facts.server(me).saved?.snapshot?.lastIncludedIndex ?? 0;
  if (savedIndex !== index)
    yield [
      'snapshot-saving',
      `${name} has ${describeSnapshot(index)}, but the disk has ${describeSnapshot(savedIndex)}.`,
    ];
  else if (index !== lastIncludedIndexOf(before) && !isSameLog(facts.savedLog(me), after.log))
    yield ['snapshot-saving', `${name} saves the snapshot up to ${index}, but not the log that follows it.`];
}

function wrongArgument({ me, after }: Transition, args: InstallArgs, facts: ClusterFacts): string | null {
  const { term, leaderId, lastIncludedIndex: index, lastIncludedTerm, data } = args;
  const ownTerm = termAt(after.log, index) ?? 0;
  if (after.role !== 'leader') return `InstallSnapshot as a ${after.role}`;
  if (term !== after.currentTerm) return `term ${term} instead of ${after.currentTerm}`;
  if (leaderId !== me) return `leaderId ${leaderId} instead of ${me}`;
  if (index > Math.max(after.commitIndex, facts.server(me).highestCommitIndex))
    return `lastIncludedIndex ${index}, but commitIndex is ${after.commitIndex}`;
  if (lastIncludedTerm !== ownTerm)
    return `lastIncludedTerm ${lastIncludedTerm} for index ${index}, whose term is ${ownTerm}`;
  if (facts.isWrongData(data, after.log, index))
    return `lastIncludedIndex ${index} with the data ${describeData(data)}`;
  return null;
}

function describeSnapshot(index: number): string {
  return index === 0 ? 'no snapshot' : `a snapshot up to ${index}`;
}
