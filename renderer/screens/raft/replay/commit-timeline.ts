import type { TracedEntries, TracedGroup } from '../../../../src/api/cluster/trace.ts';
import { memberIn, type ClusterState, type RecordedLine } from './cluster-state.ts';
import { localClockMs, ownClockMs } from './line-times.ts';
import { isMajority, votersIn } from './majority.ts';
import { togetherMs } from './measurements.ts';

/** One entry's way to its commit, as its leader saw it. */
export interface TracedCommit {
  readonly index: number;
  readonly term: number;
  readonly leader: string;
  /** During a joint configuration, both the old and the new voters. */
  readonly voters: readonly string[];
  /** In the order of the trace, starting with `appended`. Acknowledgements can also follow `committed`. */
  readonly steps: readonly CommitStep[];
}

export interface CommitStep {
  /** `stored` is the leader's own write, and `acknowledged` is the arrival of a follower's response. */
  readonly type: 'appended' | 'stored' | 'acknowledged' | 'committed';
  readonly member: string;
  /** On this laptop's clock. */
  readonly happenedMs: number;
  /** The time since the leader appended the entry. */
  readonly afterMs: number;
  /** The leader's commit index after this step. */
  readonly commitIndex: number;
}

/** An entry that is chosen for a replay. Times are on this laptop's clock. */
export interface ScheduledCommit extends TracedCommit {
  readonly appendedMs: number;
  /** When the first of the entries that the replay skips was appended, or else `appendedMs`. */
  readonly skipsFromMs: number;
  readonly startMs: number;
  readonly endMs: number;
  readonly stepMs: number;
  /** False if the trace does not show how the entry reached a majority. */
  readonly isComplete: boolean;
}

interface Tracked extends ScheduledCommit {
  readonly steps: CommitStep[];
  readonly group: TracedGroup;
  /** When the entry was appended and when it is replayed, on the leader's clock. */
  readonly slot: { readonly appendedMs: number; readonly fromMs: number; readonly toMs: number };
  isComplete: boolean;
  /** False once later events may belong to another entry with this index. */
  isOpen: boolean;
}

/** How long each step of a commit stays on screen. */
export const commitStepMs = 600;
/** A larger group's steps are shorter. */
const longestReplayMs = 9 * commitStepMs;
/** Only the latest replays are shown, and each event is compared with all that are kept. */
const maxCommits = 8;

/**
 * Chooses the entries to replay, and collects their steps. The choice depends only on the leader's timestamps, so
 * every window replays the same entry at the same time without asking the others.
 */
export class CommitTimeline {
  #commits: Tracked[] = [];
  /** The index that each acknowledgement in flight carries, by sender and message ID. */
  readonly #acknowledgements = new Map<string, Map<number, number>>();

  /** Oldest first. Entries that the leader appended together are represented by the last of them. */
  get latest(): readonly ScheduledCommit[] {
    return this.#commits;
  }

  add(line: RecordedLine, before: ClusterState): void {
    const { member, event } = line;
    const { role, commitIndex = 0 } = memberIn(before, member) ?? {};
    if (event.type === 'appended' && role === 'leader') this.#begin(event, line, commitIndex, before.group);
    else if (event.type === 'stored') this.#addStep({ type: 'stored', member, commitIndex }, event.index, line);
    else if (event.type === 'committed')
      this.#addStep({ type: 'committed', member, commitIndex: event.index }, event.index, line);
    else if (event.type === 'sent' && event.kind === 'stored') this.#sentBy(member).set(event.id, event.index);
    else if (event.type === 'received') {
      const index = this.#sentBy(event.from).get(event.id);
      this.#sentBy(event.from).delete(event.id);
      if (index !== undefined) this.#addStep({ type: 'acknowledged', member: event.from, commitIndex }, index, line);
    } else if (['state', 'lost', 'role', 'group', 'unwatched'].includes(event.type)) {
      // Message IDs start over after a restart.
      if (event.type === 'state') this.#acknowledgements.delete(member);
      for (const commit of this.#commits) commit.isOpen &&= commit.leader !== member && event.type !== 'unwatched';
    }
  }

  #begin({ to: index, term, kind }: TracedEntries, line: RecordedLine, commitIndex: number, group: TracedGroup): void {
    // A configuration changes the voters that it needs itself, and a no-op is replayed with its election.
    if (kind !== 'command') return;
    const voters = votersIn(group);
    // The entry is appended, confirmed by each voter, and committed.
    const stepCount = voters.length + 2;
    const lengthMs = Math.min(longestReplayMs, stepCount * commitStepMs);
    const ownMs = ownClockMs(line);
    const appendedMs = localClockMs(line);
    const last = this.#commits.at(-1);
    const taken = last?.term === term ? last.slot : undefined;
    const skipped = taken !== undefined && ownMs < taken.fromMs ? this.#commits.pop() : undefined;
    // A waiting replay starts at a multiple of its length, so a window that opens while people type falls into step.
    const fromMs =
      skipped?.slot.fromMs ??
      (taken === undefined || ownMs >= taken.toMs ? ownMs : Math.ceil(taken.toMs / lengthMs) * lengthMs);
    const commit: Tracked = {
      index,
      term,
      leader: line.member,
      voters,
      steps: [{ type: 'appended', member: line.member, happenedMs: appendedMs, afterMs: 0, commitIndex }],
      appendedMs,
      skipsFromMs: skipped?.skipsFromMs ?? appendedMs,
      startMs: appendedMs + (fromMs - ownMs),
      endMs: appendedMs + (fromMs - ownMs) + lengthMs,
      stepMs: lengthMs / stepCount,
      group,
      slot: { appendedMs: ownMs, fromMs, toMs: fromMs + lengthMs },
      isComplete: true,
      isOpen: true,
    };
    this.#commits = [...this.#commits.slice(1 - maxCommits), commit];
  }

  /** Adds the step to the leader's entries up to `index`. */
  #addStep(step: Omit<CommitStep, 'happenedMs' | 'afterMs'>, index: number, line: RecordedLine): void {
    const { type, member } = step;
    for (const commit of this.#commits) {
      if (!commit.isOpen || commit.leader !== line.member || commit.index > index) continue;
      if (type !== 'committed' && !commit.voters.includes(member)) continue;
      if (commit.steps.some((each) => each.type === type && each.member === member)) continue;
      const afterMs = ownClockMs(line) - commit.slot.appendedMs;
      const holders = confirmationsIn(commit.steps).map((each) => each.member);
      const isTraced = afterMs > togetherMs && (type !== 'committed' || isMajority(holders, commit.group));
      if (isTraced) commit.steps.push({ ...step, happenedMs: commit.appendedMs + afterMs, afterMs });
      else commit.isOpen = commit.isComplete = false;
    }
  }

  #sentBy(member: string): Map<number, number> {
    const sent = this.#acknowledgements.get(member) ?? new Map<number, number>();
    this.#acknowledgements.set(member, sent);
    return sent;
  }
}

/** Returns the steps that tell the leader that a voter has the entry on its disk. */
export const confirmationsIn = (steps: readonly CommitStep[]): CommitStep[] =>
  steps.filter(({ type }) => type === 'stored' || type === 'acknowledged');
