import { join } from 'node:path';
import { savedSessions } from '../../sync/session/outbox-records.ts';
import type { Writer } from '../../notes/stamps/version-vector.ts';
import { ownRegisters } from '../../notes/state/registers.ts';
import type { NotesState } from '../../notes/state/state-machine.ts';
import type { NoteId } from '../../notes/types.ts';
import type { StoragePorts } from '../../storage/data-directory.ts';
import type { ClusterParts } from '../../cluster/cluster-parts.ts';
import { mergedPartIn } from '../../membership/joining/rejoin-record.ts';
import { decodeFacts } from '../../membership/recovery/recovery-facts.ts';
import { archivedNotesAt } from '../../membership/merge-bases/merge-bases.ts';
import { readNotes, replayUpTo } from '../../replica/disk/salvage-notes.ts';
import { archivedLog, archivedOutbox, type ArchivedCluster } from '../recovered-text/find-texts.ts';
import {
  branchesOf,
  forkPointOf,
  termEnds,
  undisputedIndex,
  type Branch,
  type EpochLog,
  type ForkPoint,
} from './fork-point.ts';
import { draftsLoggedAfter, type LoggedDrafts } from './logged-drafts.ts';
import { rememberSequences } from './remember-sequences.ts';

/** This laptop's state from before the rejoin, and how it relates to the surviving log. */
export interface AbandonedEpoch extends ArchivedCluster, EpochLog {
  /** False if log entries are unreadable. */
  readonly isIntact: boolean;
  /** Null if this laptop has returned to its own epoch, or if the logs have no known epoch in common. */
  readonly fork: ForkPoint | null;
  /** The last entry that both logs are certain to share, or 0. */
  readonly commonIndex: number;
  /** The state at `commonIndex`, if either side still has it. */
  readonly base: NotesState | null;
  /** The surviving side's copy of `base`, which still has the notes that this side has erased. Null if it is gone or not needed. */
  readonly survivingBase: NotesState | null;
  /** The log writer of the common epoch, if known. */
  readonly commonWriter: Writer | null;
  /** The state after the entries that only this side's recovery is known to have committed, if there are any. */
  readonly afterDisputed: NotesState | null;
  /** This laptop's sequence numbers in the surviving log before the merge began. Empty without `afterDisputed`. */
  readonly sequencesBeforeMerge: ReadonlyMap<NoteId, number>;
  /** The part of this log that the surviving side already has. Repeating it would undo what people have decided since. */
  readonly delivered: LogPrefix;
  /** The part of the surviving log that this side already has, because laptops have rejoined in the opposite direction. */
  readonly received: LogPrefix;
  /** The drafts that each log has received since `commonIndex`, and has not compacted. */
  readonly loggedDrafts: { readonly own: LoggedDrafts; readonly theirs: LoggedDrafts };
}

export interface LogPrefix {
  /** At least `commonIndex`. */
  readonly index: number;
  /** The state at `index`, if it can still be rebuilt. */
  readonly notes: NotesState | null;
}

type StateReader = (index: number) => Promise<NotesState | null>;

/** Reads the archived log, snapshots and outbox in `folder`. The surviving cluster must have caught up. */
export async function readAbandonedEpoch(
  folder: string,
  surviving: Pick<ClusterParts, 'consensus' | 'mergeBases' | 'notes' | 'recovery' | 'self' | 'snapshotStore'>,
  ports: StoragePorts,
): Promise<AbandonedEpoch> {
  const snapshotsPath = join(folder, 'snapshots');
  const log = await archivedLog(folder, ports.files);
  const { epoch = 0, commitIndex = 0 } = log.hardState ?? {};
  const theirs = logOf(surviving);
  // A laptop can return to its own epoch. Its committed entries are then a prefix of the surviving log. A damaged log may have lost
  // its latest epoch.
  const isPrefix = log.problems.length === 0 && log.hardState?.epoch === theirs.epoch;
  const { notes, completeUpTo, reached } = await readNotes(
    snapshotsPath,
    log,
    isPrefix ? commitIndex : Infinity,
    ports,
  );
  const facts = decodeFacts(notes.register(ownRegisters.recovery));
  const own = { epoch, committed: commitIndex, entries: log.entries, facts: facts?.epoch === epoch ? facts : null };
  const fork = epoch === theirs.epoch ? null : forkPointOf(own, theirs);
  const commonIndex = isPrefix ? reached : (fork?.commonIndex ?? 0);

  const ownAt: StateReader = async (index) => {
    const read = index === reached ? { notes, completeUpTo } : await readNotes(snapshotsPath, log, index, ports);
    return read.completeUpTo === index ? read.notes : await archivedNotesAt(index, snapshotsPath, ports);
  };
  const theirsAt: StateReader = async (index) =>
    (await replayUpTo(index, surviving.snapshotStore, theirs.entries, ports.clock))?.notes ??
    (await surviving.mergeBases.notesAt(index));
  const base = commonIndex === 0 ? null : ((await ownAt(commonIndex)) ?? (await theirsAt(commonIndex)));
  const prefix = async (index: number, stateAt: StateReader): Promise<LogPrefix> =>
    index > commonIndex ? { index, notes: await stateAt(index) } : { index: commonIndex, notes: base };

  const commonEpoch = fork?.own.from ?? epoch;
  const ofCommonEpoch = commonEpoch === epoch ? notes : commonEpoch === theirs.epoch ? surviving.notes : base;
  const hasDisputed = fork !== null && undisputedIndex(fork.own, commonIndex) < fork.own.last;
  const afterDisputed = hasDisputed ? await ownAt(fork.own.last) : null;
  // If this side has received later changes, a return to the text at the fork is news to it.
  const needsSurvivingBase =
    commonIndex > 0 &&
    mergedPart(theirs, notes) <= commonIndex &&
    notes.purgedNotes().some((note) => (surviving.notes.find(note)?.vector ?? null) !== null);
  return {
    ...own,
    folder,
    notes,
    outbox: savedSessions(await archivedOutbox(folder, ports.files)),
    isIntact: log.problems.length === 0 && completeUpTo === reached,
    fork,
    commonIndex,
    base,
    survivingBase: needsSurvivingBase ? await theirsAt(commonIndex) : null,
    commonWriter: ofCommonEpoch?.logWriter ?? null,
    afterDisputed,
    sequencesBeforeMerge:
      afterDisputed === null ? new Map() : await rememberSequences(folder, afterDisputed, surviving, ports.files),
    delivered: await prefix(Math.min(mergedPart(own, surviving.notes), reached), ownAt),
    received: await prefix(mergedPart(theirs, notes), theirsAt),
    loggedDrafts: {
      own: draftsLoggedAfter(commonIndex, own.entries),
      theirs: draftsLoggedAfter(commonIndex, theirs.entries),
    },
  };
}

export function logOf({ consensus, recovery }: Pick<ClusterParts, 'consensus' | 'recovery'>): EpochLog {
  const { epoch, firstIndex, commitIndex } = consensus.status();
  return {
    epoch,
    committed: commitIndex,
    entries: consensus.entries(firstIndex, commitIndex),
    facts: recovery.facts(),
  };
}

/** Returns the index up to which `log` has been merged into `other`. */
function mergedPart(log: EpochLog, other: NotesState): number {
  const indexIn = (branch: Branch): number => {
    const { index, lastTerm, lastIndex } = mergedPartIn(other, branch.from);
    // After a commit index, the merged log matches this one up to the last entry that both have from its last term (§5.3).
    return Math.max(Math.min(index, branch.committed), Math.min(lastIndex, termEnds(branch).get(lastTerm) ?? 0));
  };
  return Math.max(...branchesOf(log).map(indexIn));
}
