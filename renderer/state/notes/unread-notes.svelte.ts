import { SvelteMap } from 'svelte/reactivity';
import type { ClusterStatus, NoteLine } from '../../../src/api/contract.ts';
import { groupKey, remember, remembered } from '../../ui/window-memory.ts';
import { isOwnChange, type LocalUser } from './own-change.ts';

/** A change's log index and time. A draft updates the time at once, and only gets an index later. */
type ChangeMark = readonly [index: number, atMs: number];

interface UnreadSource extends LocalUser {
  readonly cluster: Pick<ClusterStatus, 'id' | 'appliedIndex' | 'admittedIndex'> | null;
}

/** Keeps a note unread after the user changes it without opening it, for example by ticking a task. */
const unseen: ChangeMark = [-1, -1];
const saveDelayMs = 1_000;

/** Remembers locally which of other people's changes the user has seen. */
export class UnreadNotes {
  readonly #place: UnreadSource;
  readonly #seen = new SvelteMap<string, ChangeMark>();
  #key = $state<string | null>(null);
  /** All committed changes up to this index count as read. */
  #readIndex = $state(0);
  #timer: ReturnType<typeof setTimeout> | undefined;

  constructor(place: UnreadSource) {
    this.#place = place;
  }

  /** Call this once the group is known. On first use, everything written so far counts as read. */
  load(): void {
    const { cluster } = this.#place;
    const key = cluster === null ? null : groupKey(`read.${cluster.id}`);
    if (cluster === null || key === null || key === this.#key) return;
    this.#seen.clear();
    this.#key = key;
    const saved = remembered(key);
    const [readIndex, marks] = Array.isArray(saved) ? (saved as unknown[]) : [];
    this.#readIndex =
      typeof readIndex === 'number' ? readIndex : Math.max(cluster.appliedIndex, cluster.admittedIndex ?? 0);
    for (const [note, mark] of Object.entries(marks ?? {})) if (isChangeMark(mark)) this.#seen.set(note, mark);
    if (typeof readIndex !== 'number') this.save();
  }

  has(line: NoteLine): boolean {
    const seen = this.#seen.get(line.note);
    const [index, atMs] = seen ?? [0, null];
    if (index === unseen[0]) return true;
    if (this.#key === null || line.dated === true || isOwnChange(line, this.#place)) return false;
    if (line.changedAtMs === atMs) return false;
    const hasNewDraft = line.draftHolders !== null && line.beforeRetag === undefined;
    return hasNewDraft || line.changedIndex > Math.max(index, this.#readIndex);
  }

  see(line: NoteLine): void {
    if (this.has(line)) this.#set(line.note, markOf(line));
  }

  /** Call this before a line replaces its earlier version. */
  changing(before: NoteLine, after: NoteLine): void {
    if (isOwnChange(after, this.#place) && this.has(before)) this.#set(after.note, unseen);
  }

  seeAll(lines: readonly NoteLine[]): void {
    this.#seen.clear();
    this.#readIndex = lines.reduce(
      (highest, line) => (line.waiting ? highest : Math.max(highest, line.changedIndex)),
      this.#readIndex,
    );
    for (const line of lines) if (line.waiting) this.#seen.set(line.note, markOf(line));
    this.save();
  }

  /** Call this before a rejoin. Indexes mean nothing in the other log, so only the time of each read change is kept. */
  forgetIndexes(lines: readonly NoteLine[]): void {
    for (const line of lines) this.#seen.set(line.note, this.has(line) ? unseen : [0, line.changedAtMs]);
    this.#readIndex = 0;
    this.save();
  }

  save(): void {
    clearTimeout(this.#timer);
    this.#timer = undefined;
    if (this.#key !== null) remember(this.#key, [this.#readIndex, Object.fromEntries(this.#seen)]);
  }

  #set(note: string, mark: ChangeMark): void {
    this.#seen.set(note, mark);
    this.#timer ??= setTimeout(() => this.save(), saveDelayMs);
  }
}

const markOf = ({ changedIndex, changedAtMs }: NoteLine): ChangeMark => [changedIndex, changedAtMs];

function isChangeMark(value: unknown): value is ChangeMark {
  return Array.isArray(value) && value.length === 2 && value.every((each) => typeof each === 'number');
}
