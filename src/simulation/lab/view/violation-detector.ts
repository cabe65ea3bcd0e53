import { viewEntry } from './member-view.ts';
import { isRefusal } from './view.ts';
import type { Effect, Input } from '../../../raft/types.ts';
import type { Verdict } from '../../../raft/verdict.ts';
import type { ClientRequest, EntryView, SafetyViolation, MemberView } from './view.ts';

interface Commit {
  readonly entry: EntryView;
  /** The first member that knew of the commit, its term then, and the time. */
  readonly member: number;
  readonly term: number;
  readonly atMs: number;
}

const noEntry = { index: 0, term: 0, text: '' };

/**
 * Detects the visible damage that a bug does. The simulation's invariants would stop sooner, at the first incorrect
 * step: a double vote, for example, before it produces two leaders.
 */
export class ViolationDetector {
  /** The first violation of each kind. */
  found: readonly SafetyViolation[] = [];
  readonly #longestTimeoutMs: number;
  readonly #leaders = new Map<number, number>();
  readonly #commits = new Map<number, Commit>();
  /** The index at which a member applied a command. */
  readonly #applied = new Map<string, number>();
  /** When each member last had a valid reason to reset its election timer. */
  readonly #contactMs: number[] = [];

  constructor(longestTimeoutMs: number) {
    this.#longestTimeoutMs = longestTimeoutMs;
  }

  stepped(atMs: number, member: number, input: Input, verdict: Verdict, effects: readonly Effect[]): void {
    if (input.type === 'message' && restartsTimer(input.message.type, verdict)) this.#contactMs[member] = atMs;
    for (const { entry, disposition } of effects.flatMap((effect) => (effect.type === 'apply' ? effect.entries : []))) {
      if (entry.kind !== 'command' || disposition !== 'apply') continue;
      const key = `${member} ${entry.member} ${entry.sequence}`;
      if ((this.#applied.get(key) ?? entry.index) < entry.index)
        this.#add(atMs, 'applied-twice', [member], viewEntry(entry));
      this.#applied.set(key, entry.index);
    }
  }

  /** `members` contains the new state of this member. */
  changed(atMs: number, member: number, before: MemberView | undefined, members: readonly MemberView[]): void {
    const now = members[member];
    if (now === undefined) return;
    if (now.role === 'leader' && (before?.role !== 'leader' || before.term !== now.term))
      this.#checkLeader(atMs, member, now);
    if (now.log !== before?.log) this.#compareLogs(atMs, member, now, members);
    this.#checkCommits(atMs, member, now, before?.commitIndex ?? 0);
    if (before === undefined || !waitsForLeader(before) || !waitsForLeader(now)) this.#contactMs[member] = atMs;
    else if (atMs - (this.#contactMs[member] ?? atMs) > 2 * this.#longestTimeoutMs)
      this.#add(atMs, 'no-election', [member], { ...noEntry, term: now.term });
  }

  answered(atMs: number, { member, sentAtMs }: ClientRequest, appliedIndex: number): void {
    for (const { entry, ...commit } of this.#commits.values()) {
      if (entry.kind === 'command' && entry.index > appliedIndex && commit.atMs <= sentAtMs)
        this.#add(atMs, 'stale-read', [member], entry);
    }
  }

  #checkLeader(atMs: number, member: number, { term, log, lastIndex }: MemberView): void {
    const other = this.#leaders.get(term) ?? member;
    if (other !== member) this.#add(atMs, 'two-leaders', [other, member], { ...noEntry, term });
    this.#leaders.set(term, member);
    const missing = [...this.#commits.values()].filter(
      ({ entry, ...commit }) => commit.term < term && (entry.index > lastIndex || differsAt(log, entry)),
    );
    const shown = missing.find(({ entry }) => entry.kind === 'command') ?? missing[0];
    if (shown !== undefined) this.#add(atMs, 'incomplete-leader', [member], shown.entry);
  }

  #compareLogs(atMs: number, member: number, { log }: MemberView, members: readonly MemberView[]): void {
    members.forEach((other, number) => {
      const different = log.find((entry) => differsAt(other.log, entry));
      if (different === undefined) return;
      const shared = log.find(
        (entry) => entry.index > different.index && at(other.log, entry.index)?.term === entry.term,
      );
      if (shared !== undefined) this.#add(atMs, 'logs-differ', [number, member], shared);
    });
  }

  #checkCommits(atMs: number, member: number, { log, commitIndex, term }: MemberView, before: number): void {
    for (const entry of log) {
      if (entry.index <= before || entry.index > commitIndex) continue;
      const first = this.#commits.get(entry.index);
      if (first === undefined) this.#commits.set(entry.index, { entry, member, term, atMs });
      else if (differsAt([entry], first.entry))
        this.#add(atMs, 'different-commits', [first.member, member], first.entry);
    }
  }

  #add(
    atMs: number,
    kind: SafetyViolation['kind'],
    members: readonly number[],
    { index, term, text }: typeof noEntry,
  ): void {
    if (this.found.every((harm) => harm.kind !== kind))
      this.found = [...this.found, { kind, atMs, members, index, term, text }];
  }
}

/** Figure 2: only a message from the current leader or a granted vote resets the timer. */
function restartsTimer(type: string, verdict: Verdict): boolean {
  if (type === 'vote-request') return !isRefusal(verdict);
  return (type === 'append-request' || type === 'snapshot-offer') && verdict !== 'stale-term';
}

function waitsForLeader({ role, electionTimer, disk }: MemberView): boolean {
  return role === 'follower' && electionTimer !== null && disk === 'normal';
}

function at(log: readonly EntryView[], index: number): EntryView | undefined {
  return log[index - (log[0]?.index ?? 0)];
}

/** False if the log has no entry with this index. */
function differsAt(log: readonly EntryView[], { index, term, text }: EntryView): boolean {
  const own = at(log, index);
  return own !== undefined && (own.term !== term || own.text !== text);
}
