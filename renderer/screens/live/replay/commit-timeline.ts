import type { TracedEntries, TracedGroup } from '../../../../src/api/cluster/trace.ts';
import { memberIn, type ClusterState, type RecordedLine } from './cluster-state.ts';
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
  /** The time since the leader appended the entry. */
  readonly afterMs: number;
  /** The leader's commit index after this step. */
  readonly commitIndex: number;
}

interface Tracked extends TracedCommit {
  readonly steps: CommitStep[];
  readonly appendedAtMs: number;
  readonly group: TracedGroup;
  /** False once later events may belong to another entry with this index. */
  isOpen: boolean;
}

/** Only recent entries are replayed, and each event is compared with all that are kept. */
const maxCommits = 16;

/** Collects the steps of the latest entries. It omits an entry if the trace does not show how it reached a majority. */
export class CommitTimeline {
  #commits: Tracked[] = [];
  /** The index that each acknowledgement in flight carries, by sender and message ID. */
  readonly #acknowledgements = new Map<string, Map<number, number>>();

  /** Oldest first. Entries that the leader appended together are represented by the last of them. */
  get latest(): readonly TracedCommit[] {
    return this.#commits;
  }

  add({ member, atMs, event }: RecordedLine, before: ClusterState): void {
    const { role, commitIndex = 0 } = memberIn(before, member) ?? {};
    const moment = { leader: member, atMs, commitIndex };
    if (event.type === 'appended' && role === 'leader') this.#begin(event, moment, before.group);
    else if (event.type === 'stored') this.#addStep('stored', member, event.index, moment);
    else if (event.type === 'committed')
      this.#addStep('committed', member, event.index, { ...moment, commitIndex: event.index });
    else if (event.type === 'sent' && event.kind === 'stored') this.#sentBy(member).set(event.id, event.index);
    else if (event.type === 'received') {
      const index = this.#sentBy(event.from).get(event.id);
      this.#sentBy(event.from).delete(event.id);
      if (index !== undefined) this.#addStep('acknowledged', event.from, index, moment);
    } else if (['state', 'lost', 'role', 'group', 'unwatched'].includes(event.type)) {
      // Message IDs start over after a restart.
      if (event.type === 'state') this.#acknowledgements.delete(member);
      for (const commit of this.#commits) commit.isOpen &&= commit.leader !== member && event.type !== 'unwatched';
    }
  }

  #begin({ to: index, term, kind }: TracedEntries, { leader, atMs, commitIndex }: Moment, group: TracedGroup): void {
    // A configuration changes the voters that it needs itself.
    if (kind === 'configuration') return;
    const voters = [...new Set([...group.voters, ...group.votersOutgoing])];
    const steps: CommitStep[] = [{ type: 'appended', member: leader, afterMs: 0, commitIndex }];
    const commit = { index, term, leader, voters, steps, appendedAtMs: atMs, group, isOpen: true };
    this.#commits = [...this.#commits.slice(1 - maxCommits), commit];
  }

  /** Adds the step to the leader's entries up to `index`. */
  #addStep(type: CommitStep['type'], member: string, index: number, { leader, atMs, commitIndex }: Moment): void {
    for (const commit of this.#commits) {
      if (!commit.isOpen || commit.leader !== leader || commit.index > index) continue;
      if (type !== 'committed' && !commit.voters.includes(member)) continue;
      if (commit.steps.some((step) => step.type === type && step.member === member)) continue;
      const afterMs = atMs - commit.appendedAtMs;
      const isTraced = afterMs > togetherMs && (type !== 'committed' || showsMajority(commit));
      if (isTraced) commit.steps.push({ type, member, afterMs, commitIndex });
      else this.#commits = this.#commits.filter((each) => each !== commit);
    }
  }

  #sentBy(member: string): Map<number, number> {
    const sent = this.#acknowledgements.get(member) ?? new Map<number, number>();
    this.#acknowledgements.set(member, sent);
    return sent;
  }
}

interface Moment {
  readonly leader: string;
  readonly atMs: number;
  readonly commitIndex: number;
}

/** Returns the steps that tell the leader that a voter has the entry on its disk. */
export const confirmationsIn = (steps: readonly CommitStep[]): CommitStep[] =>
  steps.filter(({ type }) => type === 'stored' || type === 'acknowledged');

function showsMajority({ steps, group }: Tracked): boolean {
  const holders = confirmationsIn(steps).map(({ member }) => member);
  return [group.voters, group.votersOutgoing].every(
    (voters) => voters.length === 0 || 2 * voters.filter((voter) => holders.includes(voter)).length > voters.length,
  );
}
