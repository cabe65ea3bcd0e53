import type { ConfigurationLine, LogLine } from '../api/contract.ts';
import { describeEdit } from '../text/describe.ts';
import type { NotesState } from '../notes/state/state-machine.ts';
import { isJoint } from '../raft/configuration.ts';
import type { ConfigurationChange, LogEntry, LogIndex } from '../raft/types.ts';
import { decodeCommand } from '../replica/raft/command-codec.ts';

type What = LogLine['what'];

/**
 * Formats the last `limit` entries for display, newest first. `entries` should go back further, because the end of a
 * joint configuration can only be recognised if its start is included.
 */
export function logLines(
  entries: readonly LogEntry[],
  limit: number,
  commitIndex: LogIndex,
  notes: NotesState,
  nameOf: (member: string) => string,
): LogLine[] {
  const ends = endsOfJointConfigurations(entries);
  return entries
    .slice(-limit)
    .map((entry): LogLine => {
      const by = entry.kind === 'command' ? entry.member : entry.kind === 'configuration' ? entry.requestedBy : null;
      return {
        index: entry.index,
        term: entry.term,
        what: what(entry, ends, notes, nameOf),
        by: by === null ? null : { member: by, name: nameOf(by) },
        committed: entry.index <= commitIndex,
      };
    })
    .reverse();
}

/** Returns the entries that end a joint configuration. No other configuration change can come in between. */
function endsOfJointConfigurations(entries: readonly LogEntry[]): ReadonlySet<LogEntry> {
  const ends = new Set<LogEntry>();
  let wasJoint = false;
  for (const entry of entries) {
    if (entry.kind !== 'configuration') continue;
    if (wasJoint) ends.add(entry);
    wasJoint = isJoint(entry.configuration);
  }
  return ends;
}

function what(
  entry: LogEntry,
  ends: ReadonlySet<LogEntry>,
  notes: NotesState,
  nameOf: (member: string) => string,
): What {
  switch (entry.kind) {
    case 'no-op':
      return { type: 'no-op' };
    case 'configuration':
      return {
        type: 'configuration',
        changes: entry.changes.map((change) => ({
          change: nameOfChange(change),
          because: change.type === 'demote' ? (change.because ?? null) : null,
          member: change.member,
          memberName: nameOf(change.member),
        })),
        joint: isJoint(entry.configuration) ? 'begins' : ends.has(entry) ? 'ends' : null,
      };
    case 'command':
      return entry.payload.length === 0 ? { type: 'withdrawn' } : describeCommand(entry.payload, notes);
  }
}

function nameOfChange(change: ConfigurationChange): ConfigurationLine['change'] {
  if (change.type === 'set-votes') return `${change.votes}-votes`;
  return change.type === 'add-learner' && change.isObserver ? 'add-observer' : change.type;
}

function describeCommand(payload: Uint8Array, notes: NotesState): What {
  let command: ReturnType<typeof decodeCommand>;
  try {
    command = decodeCommand(payload);
  } catch {
    return { type: 'unknown', bytes: payload.byteLength };
  }
  const titleOf = (note: string): string => notes.find(note)?.title ?? '';
  switch (command.type) {
    case 'create-note':
    case 'rename-note':
    case 'withhold-lines':
      return { type: command.type, note: command.note, title: command.title };
    case 'delete-note':
    case 'restore-note':
    case 'begin-revision':
    case 'merge-note':
    case 'add-history':
    case 'spare-note':
    case 'settle-doubt':
    case 'record-threads':
    case 'update-links':
      return { type: command.type, note: command.note, title: titleOf(command.note) };
    case 'pin-note':
      return { type: command.type, note: command.note, title: titleOf(command.note), pinned: command.pinned };
    case 'erase-notes':
    case 'empty-bin':
      return { type: 'empty-bin' };
    case 'edit-note':
      return { type: 'edit-note', note: command.note, title: titleOf(command.note), ...describeEdit(command.changes) };
    case 'set-register':
    case 'compare-and-set-register':
      return { type: command.type, name: command.name, bytes: command.value.byteLength };
    case 'introduce-member':
      return { type: 'introduce-member', memberName: command.name };
    case 'raise-feature-level':
      return { type: 'raise-feature-level', level: command.level };
    case 'name-cluster':
      return { type: 'name-cluster', name: command.name };
    case 'create-invite':
    case 'claim-invite':
    case 'end-invite':
    case 'reopen-invite':
      return { type: 'invites' };
    case 'digest-mark':
      return { type: 'digest-mark' };
    case 'digest-report':
      return { type: 'digest-report', mark: command.mark, digest: command.digest };
  }
}
