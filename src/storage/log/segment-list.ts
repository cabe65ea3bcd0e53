import { join } from 'node:path';
import type { LogIndex } from '../../raft/types.ts';
import type { FileLayer } from '../files/file-layer.ts';

/** The files of a log are `00000001.log`, `00000002.log`, … and `seal`. */
export function segmentPath(directory: string, number: number): string {
  return join(directory, `${String(number).padStart(8, '0')}.log`);
}

export function sealPath(directory: string): string {
  return join(directory, sealName);
}

/** Returns the numbers of the existing segments, ascending. */
export async function listSegments(directory: string, files: FileLayer): Promise<number[]> {
  const names = (await files.list(directory)).filter((name) => /^\d{8,}\.log$/.test(name));
  return names.map((name) => Number.parseInt(name, 10)).sort((a, b) => a - b);
}

export async function hasSeal(directory: string, files: FileLayer): Promise<boolean> {
  return (await files.list(directory)).includes(sealName);
}

const sealName = 'seal';

/** The segments of a log. Finds the oldest ones that can be deleted. */
export class SegmentList {
  readonly #segments: { readonly number: number; readonly previousIndex: LogIndex; truncatesEarlier: boolean }[] = [];

  /** @param previousIndex the last entry before the segment */
  add(number: number, previousIndex: LogIndex): void {
    this.#segments.push({ number, previousIndex, truncatesEarlier: false });
  }

  /** Records that a write in the newest segment truncated the log. */
  truncate(from: LogIndex): void {
    // The log cannot start with such a segment, because entries of earlier segments would be missing.
    for (const segment of this.#segments) if (from <= segment.previousIndex) segment.truncatesEarlier = true;
  }

  clear(): void {
    this.#segments.length = 0;
  }

  get first(): number | null {
    return this.#segments[0]?.number ?? null;
  }

  /** The last entry before the first segment. */
  get baseIndex(): number {
    return this.#segments[0]?.previousIndex ?? 0;
  }

  /**
   * Returns the first segment still needed once entries up to `through` are discarded, or null if none can be deleted.
   */
  firstNeededAfter(through: LogIndex): number | null {
    let first: number | null = null;
    for (const { number, previousIndex, truncatesEarlier } of this.#segments.slice(1)) {
      if (previousIndex <= through && !truncatesEarlier) first = number;
    }
    return first;
  }

  /** Removes the segments before `number`. */
  removeBefore(number: number): void {
    while ((this.first ?? number) < number) this.#segments.shift();
  }
}
