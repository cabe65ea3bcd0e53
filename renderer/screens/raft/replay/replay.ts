import type { LabTimeline } from '../../../../src/simulation/lab/view/view.ts';
import { initialState, stateAfter, type ClusterState, type RecordedLine } from './cluster-state.ts';
import { CommitTimeline } from './commit-timeline.ts';
import { ElectionTimeline } from './election-timeline.ts';
import { countUntil } from './search.ts';
import { MessageTimeline } from './message-timeline.ts';
import { Measurements } from './measurements.ts';
import { EventTimeline } from './event-timeline.ts';

/** Storing a state for every line would take several times as much memory as the lines. */
const checkpointLines = 256;
/** The timeline has no room for more. */
const maxPeriods = 300;
const maxCommitDots = 120;

/** Reconstructs the cluster at any point in a sequence of events. Times are in milliseconds since 1970. */
export class Replay {
  readonly lines: RecordedLine[] = [];
  readonly story: EventTimeline;
  readonly flights = new MessageTimeline();
  readonly commits = new CommitTimeline();
  readonly elections = new ElectionTimeline();
  readonly measurements = new Measurements();
  readonly #checkpoints: ClusterState[];
  #last: ClusterState;
  #shown: { readonly count: number; readonly state: ClusterState };

  /** The lines may be in any order. */
  constructor(ids: readonly string[], lines: readonly RecordedLine[]) {
    const sorted = [...lines].sort((a, b) => a.atMs - b.atMs);
    this.#last = initialState(ids, sorted);
    this.#checkpoints = [this.#last];
    this.#shown = { count: 0, state: this.#last };
    this.story = new EventTimeline(this.#last, sorted[0]?.atMs ?? 0);
    for (const line of sorted) this.add(line);
  }

  get startMs(): number {
    return this.lines[0]?.atMs ?? 0;
  }

  get last(): ClusterState {
    return this.#last;
  }

  get lastMs(): number {
    return this.lines.at(-1)?.atMs ?? 0;
  }

  /** The line must not be earlier than `lastMs`. */
  add(line: RecordedLine): void {
    const before = this.#last;
    this.#last = stateAfter(before, line);
    if (this.lines.push(line) % checkpointLines === 0) this.#checkpoints.push(this.#last);
    this.story.add(line, before, this.#last);
    this.flights.add(line, before);
    this.commits.add(line, before);
    this.elections.add(line, before);
    this.measurements.add(line, before);
  }

  /** Continues from the last call if possible, so that an unchanged state is the same object. */
  stateAt(atMs: number): ClusterState {
    const count = countUntil(this.lines, atMs);
    const checkpoint = Math.floor(count / checkpointLines);
    const isNear = count >= this.#shown.count && count < this.#shown.count + checkpointLines;
    const from = isNear
      ? this.#shown
      : { count: checkpoint * checkpointLines, state: this.#checkpoints[checkpoint] ?? this.#last };
    this.#shown = { count, state: this.lines.slice(from.count, count).reduce(stateAfter, from.state) };
    return this.#shown.state;
  }

  /** The returned times are relative to `startMs`. */
  timeline(endMs: number): LabTimeline {
    const { startMs, story } = this;
    const periods = story
      .periods(maxPeriods)
      .filter(({ fromMs }) => fromMs <= endMs)
      .map((period) => ({ ...period, fromMs: period.fromMs - startMs, toMs: period.toMs - startMs }));
    // A power of two, so that the dots stay the same while the recording grows.
    const gapMs = 2 ** Math.ceil(Math.log2(Math.max(1, (endMs - startMs) / maxCommitDots)));
    const commitsMs: number[] = [];
    let nextMs = startMs;
    for (const { atMs } of story.commits) {
      if (atMs < nextMs || atMs > endMs) continue;
      commitsMs.push(atMs - startMs);
      nextMs = atMs + gapMs;
    }
    return { endMs: endMs - startMs, periods, commitsMs };
  }
}
