/** A text without words that takes a note close to its size limit. */
import { limits } from '../../../../src/notes/types.ts';

const lineLength = 1_000;
/** Enough for everything else that people write in a run. */
const spareLines = 20;

/** Each line is its number in binary, so no two are equal. */
export function filler(): string {
  return Array.from({ length: limits.noteLength / lineLength - spareLines }, (_, line) =>
    line
      .toString(2)
      .padStart(lineLength - 1, '0')
      .replaceAll('0', '·')
      .replaceAll('1', '•'),
  ).join('\n');
}

export function isFiller(line: string): boolean {
  return /[·•]{2}/.test(line);
}

/** Shortens the filler for the trace. */
export function withoutFiller(line: string): string {
  return line.replace(/[·•]{2,}(?:\\n[·•]{2,})*/g, ({ length }) => `(${length} of filler)`);
}
