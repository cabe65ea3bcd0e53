import { pushRun } from './lines.ts';
import type { LineId, LineRun, Stamped } from './lines.ts';

interface RunChunk {
  readonly lines: number;
  readonly runs: readonly LineRun[];
}

const runsPerChunk = 32;

/**
 * The IDs and stamps of a text's lines, which count from 0. An object never changes. A change shares all chunks but one with its
 * predecessor, so a keystroke does no work for the other lines.
 */
export class LineRuns {
  readonly #chunks: readonly RunChunk[];

  private constructor(chunks: readonly RunChunk[]) {
    this.#chunks = chunks;
  }

  static of(runs: Iterable<LineRun>): LineRuns {
    const joined: LineRun[] = [];
    for (const run of runs) pushRun(joined, run);
    return new LineRuns(chunksOf(joined));
  }

  /** Returns the runs of the lines from `from` to before `to`. Equal lines give equal runs, whichever changes led to them. */
  slice(from = 0, to = Infinity): LineRun[] {
    const result: LineRun[] = [];
    let start = 0;
    for (const { lines, runs } of this.#chunks) {
      if (start >= to) break;
      if (start + lines > from) pushPart(result, runs, from - start, to - start);
      start += lines;
    }
    return result;
  }

  /** Replaces the lines from `from` to before `to`. */
  replace(from: number, to: number, inserted: readonly LineRun[]): LineRuns {
    const chunks = this.#chunks;
    const linesOf = (index: number): number => chunks[index]?.lines ?? Infinity;
    let [first, start] = [0, 0];
    while (first < chunks.length - 1 && start + linesOf(first) <= from) start += linesOf(first++);
    let [last, lastStart] = [first, start];
    while (lastStart + linesOf(last) < to) lastStart += linesOf(last++);
    const runs: LineRun[] = [];
    pushPart(runs, chunks[first]?.runs ?? [], 0, from - start);
    for (const run of inserted) pushRun(runs, run);
    pushPart(runs, chunks[last]?.runs ?? [], to - lastStart, Infinity);
    return new LineRuns(chunks.slice(0, first).concat(chunksOf(runs), chunks.slice(last + 1)));
  }

  /** Gives a line another last change. */
  restamp(line: number, { stamp, edit }: Stamped): LineRuns {
    let rest = line;
    const at = this.#chunks.findIndex(({ lines }) => rest < lines || (rest -= lines) < 0);
    const { lines = 0, runs = [] } = this.#chunks[at] ?? {};
    const index = runs.findIndex(({ count }) => rest < count || (rest -= count) < 0);
    const { id = 0, count = 0 } = runs[index] ?? {};
    const run = { id: id + rest, count: 1, stamp, edit };
    if (count > 1) return this.replace(line, line + 1, [run]);
    const [chunks, changed] = [this.#chunks.slice(), runs.slice()];
    changed[index] = run;
    chunks[at] = { lines, runs: changed };
    return new LineRuns(chunks);
  }

  /** Returns true if a line has one of the IDs from `id` to before `id + count`. */
  usesId(id: LineId, count: number): boolean {
    return this.#chunks.some(({ runs }) => runs.some((run) => run.id < id + count && id < run.id + run.count));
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
