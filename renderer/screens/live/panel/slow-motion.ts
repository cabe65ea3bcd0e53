import type { LogLine } from '../../../../src/api/contract.ts';
import type { TracedCommit } from '../replay/commit-timeline.ts';

/** What the panel shows at one moment. */
export interface SlowFrame {
  readonly newestFirst: readonly LogLine[];
  /** The replayed entry with its steps so far, or null if the log is shown as it is. */
  readonly replayed: TracedCommit | null;
}

/** What has really happened by now. */
export interface Present {
  readonly newestFirst: readonly LogLine[];
  readonly commits: readonly TracedCommit[];
  /** How long a new entry is held back for its trace, which arrives later than the entry itself. */
  readonly traceWaitMs: number;
}

/** How long each step stays on screen. */
export const stepMs = 600;

/**
 * Replays commits one step at a time. It only decides what to show, so it cannot delay a commit. After each replay it
 * skips to the newest entry, preferring the user's own edits.
 */
export class SlowMotion {
  readonly #self: string;
  #frame: SlowFrame = { newestFirst: [], replayed: null };
  /** The replayed entry with all its steps. A busy group pushes it out of `Present.commits` before its replay ends. */
  #current: TracedCommit | null = null;
  #nextStepAtMs = -Infinity;
  #behindSinceMs: number | null = null;

  constructor(self: string) {
    this.#self = self;
  }

  /** Returns the same object until there is something new to show. */
  frameAt(nowMs: number, present: Present): SlowFrame {
    if (nowMs < this.#nextStepAtMs) return this.#frame;
    const lastShown = this.#frame.newestFirst[0]?.index ?? Infinity;
    const unseen = present.newestFirst.filter(({ index }) => index > lastShown);
    const stepped = this.#nextStep(present, unseen.length > 0) ?? this.#firstStep(present, unseen);
    if (stepped === null) this.#frame = this.#catchUp(nowMs, present);
    else {
      this.#frame = stepped;
      this.#nextStepAtMs = nowMs + stepMs;
      this.#behindSinceMs = null;
    }
    return this.#frame;
  }

  #nextStep({ commits }: Present, isOutrun: boolean): SlowFrame | null {
    const { replayed, newestFirst } = this.#frame;
    if (replayed === null || (isOutrun && replayed.steps.some(({ type }) => type === 'committed'))) return null;
    const commit = commits.find((each) => isSameEntry(each, replayed)) ?? this.#current;
    if (commit === null || commit.steps.length <= replayed.steps.length) return null;
    return this.#show(commit, replayed.steps.length + 1, newestFirst);
  }

  #firstStep({ commits, newestFirst }: Present, unseen: readonly LogLine[]): SlowFrame | null {
    const ownEdits = unseen.filter(({ what, by }) => what.type === 'edit-note' && by?.member === this.#self);
    const [commit] = [...ownEdits, ...unseen].flatMap((line) => commits.filter((each) => isSameEntry(each, line)));
    return commit === undefined ? null : this.#show(commit, 1, newestFirst);
  }

  #show(commit: TracedCommit, stepCount: number, lines: readonly LogLine[]): SlowFrame {
    this.#current = commit;
    const steps = commit.steps.slice(0, stepCount);
    // Entries overlap, so this one may have been appended before the commit that was shown last.
    const commitIndex = Math.max(steps.at(-1)?.commitIndex ?? 0, commitIndexOf(this.#frame.newestFirst) ?? 0);
    const newestFirst = lines
      .filter(({ index }) => index <= commit.index)
      .map((line) => ({ ...line, committed: line.index <= commitIndex }));
    return { newestFirst, replayed: { ...commit, steps } };
  }

  /** Shows the real log, unless the trace of what is new in it may still arrive. */
  #catchUp(nowMs: number, { newestFirst, traceWaitMs }: Present): SlowFrame {
    const shown = this.#frame.newestFirst;
    const isLevel = isSameEntry(shown[0], newestFirst[0]) && commitIndexOf(shown) === commitIndexOf(newestFirst);
    const isWaiting = !isLevel && shown.length > 0 && nowMs < (this.#behindSinceMs ??= nowMs) + traceWaitMs;
    if (isWaiting) return this.#frame;
    this.#behindSinceMs = null;
    return shown === newestFirst ? this.#frame : { newestFirst, replayed: isLevel ? this.#frame.replayed : null };
  }
}

/** Returns the index of the last committed entry, or null if there is none. */
export const commitIndexOf = (newestFirst: readonly LogLine[]): number | null =>
  newestFirst.find(({ committed }) => committed)?.index ?? null;

type Position = Pick<LogLine, 'index' | 'term'> | undefined;
const isSameEntry = (a: Position, b: Position): boolean => a?.index === b?.index && a?.term === b?.term;
