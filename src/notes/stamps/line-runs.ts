import { pushRun } from './lines.ts';
import type { LineId, LineRun, Stamped } from './lines.ts';

interface RunChunk {
  readonly lines: number;
  readonly runs: readonly LineRun[];
}

/** Replaces the lines in [`from`, `to`) with `runs`. */
export interface RunReplacement {
  readonly from: number;
  readonly to: number;
  readonly runs: readonly LineRun[];
}

const runsPerChunk = 32;

/**
 * The run-length encoded IDs and stamps of a text's lines, indexed from 0. Immutable: an update shares all untouched
 * chunks with its predecessor, so a keystroke does no work for other lines.
 */
export class LineRuns {
  readonly #chunks: readonly RunChunk[];
  /** Caches the chunk where the last slice started, and its first line. An edit with many ranges reads them in order. */
  #recent = { index: 0, start: 0 };

  private constructor(chunks: readonly RunChunk[]) {
    this.#chunks = chunks;
  }

  static of(runs: Iterable<LineRun>): LineRuns {
    const joined: LineRun[] = [];
    for (const run of runs) pushRun(joined, run);
    return new LineRuns(chunksOf(joined));
  }

  /** Returns the runs for the lines in [`from`, `to`). The result is canonical, whatever changes produced the lines. */
  slice(from = 0, to = Infinity): LineRun[] {
    const result: LineRun[] = [];
    let { index, start } = this.#chunkAround(from);
    for (let chunk = this.#chunks[index]; chunk !== undefined && start < to; chunk = this.#chunks[++index]) {
      pushPart(result, chunk.runs, from - start, to - start);
      start += chunk.lines;
    }
    return result;
  }

  /**
   * `places` must be sorted, non-empty and non-overlapping. Makes a single pass, because an edit can change 300,000
   * ranges.
   */
  replace(places: readonly RunReplacement[]): LineRuns {
    const chunks: RunChunk[] = [];
    /** The runs of the changed chunks since the last shared one. */
    let changed: LineRun[] = [];
    const closeChanged = (): void => {
      for (const chunk of chunksOf(changed)) chunks.push(chunk);
      changed = [];
    };
    let next = 0;
    let start = 0;
    let replacedTo = 0;
    for (const chunk of this.#chunks) {
      const end = start + chunk.lines;
      if (replacedTo <= start && (places[next]?.from ?? end) >= end) {
        if (changed.length > 0) closeChanged();
        chunks.push(chunk);
      } else {
        for (let place = places[next]; place !== undefined && place.from < end; place = places[++next]) {
          pushPart(changed, chunk.runs, replacedTo - start, place.from - start);
          for (const run of place.runs) pushRun(changed, run);
          replacedTo = place.to;
        }
        pushPart(changed, chunk.runs, replacedTo - start, Infinity);
      }
      start = end;
    }
    closeChanged();
    return new LineRuns(chunks);
  }

  /** Replaces one line's stamp and edit. */
  restamp(line: number, { stamp, edit }: Stamped): LineRuns {
    let rest = line;
    const at = this.#chunks.findIndex(({ lines }) => rest < lines || (rest -= lines) < 0);
    const { lines = 0, runs = [] } = this.#chunks[at] ?? {};
    const index = runs.findIndex(({ count }) => rest < count || (rest -= count) < 0);
    const { id = 0, count = 0 } = runs[index] ?? {};
    const run = { id: id + rest, count: 1, stamp, edit };
    if (count > 1) return this.replace([{ from: line, to: line + 1, runs: [run] }]);
    const chunks = this.#chunks.slice();
    const changed = runs.slice();
    changed[index] = run;
    chunks[at] = { lines, runs: changed };
    return new LineRuns(chunks);
  }

  /** Whether any line has an ID in [`id`, `id + count`). */
  usesId(id: LineId, count: number): boolean {
    return this.#chunks.some(({ runs }) => runs.some((run) => run.id < id + count && id < run.id + run.count));
  }

  #chunkAround(line: number): { index: number; start: number } {
    const linesOf = (index: number): number => this.#chunks[index]?.lines ?? Infinity;
    let { index, start } = this.#recent;
    while (index > 0 && start > line) start -= linesOf(--index);
    while (index < this.#chunks.length && start + linesOf(index) <= line) start += linesOf(index++);
    return (this.#recent = { index, start });
  }
}

function pushPart(result: LineRun[], runs: readonly LineRun[], from: number, to: number): void {
  let start = 0;
  for (const run of runs) {
    if (start >= to) return;
    const skipped = Math.max(0, from - start);
    const count = Math.min(run.count, to - start) - skipped;
    if (count > 0) pushRun(result, count === run.count ? run : { ...run, id: run.id + skipped, count });
    start += run.count;
  }
}

function chunksOf(runs: readonly LineRun[]): RunChunk[] {
  const size = Math.ceil(runs.length / Math.ceil(runs.length / runsPerChunk));
  const chunks: RunChunk[] = [];
  for (let from = 0; from < runs.length; from += size) {
    const part = runs.slice(from, from + size);
    chunks.push({ lines: part.reduce((sum, { count }) => sum + count, 0), runs: part });
  }
  return chunks;
}
