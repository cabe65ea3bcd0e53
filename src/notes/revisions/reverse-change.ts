import type { ChangeSet, Text } from '@codemirror/state';
import { decodeString } from '../encoding/byte-reader.ts';
import type { Splice } from '../text/splices.ts';

/** A reverse delta, which turns a text back into an earlier one. */
export interface ReverseChange {
  /** In ascending order. No two splices touch each other, so a sequence of edits has only one reverse change. */
  readonly splices: readonly Splice[];
  /** The size of the splices' texts in UTF-8. */
  readonly textBytes: number;
}

export const noChange: ReverseChange = { splices: [], textBytes: 0 };

const encoder = new TextEncoder();

/**
 * Returns a reverse change that first undoes `changes`, which apply to `text`. Equivalent to
 * `changes.invert(text).compose(reverse)`, but also tracks the size, which the budgets need after every keystroke.
 */
export function extendReverse(reverse: ReverseChange, changes: ChangeSet, text: Text): ReverseChange {
  const splices: Splice[] = [];
  let { textBytes } = reverse;
  let next = 0;
  /** The end of the last added range in `text`. */
  let end = -1;
  /** The offset from positions in `text` to positions in the changed text. */
  let shift = 0;

  const add = ({ from, to, insert }: Splice, growth = 0): void => {
    const touched = from === end ? splices.pop() : undefined;
    splices.push({
      from: touched?.from ?? from + shift,
      to: to + shift + growth,
      insert: (touched?.insert ?? '') + insert,
    });
    shift += growth;
    end = to;
  };
  /** Returns the part of a deleted range that no splice covers yet. Only this part was in the earlier text. */
  const deleted = (rangeFrom: number, to: number): Splice => {
    const from = Math.max(rangeFrom, end);
    if (from >= to) return { from, to: from, insert: '' };
    const bytes = encoder.encode(text.sliceString(from, to));
    textBytes += bytes.length;
    // Copy the text, because a string slice would keep the whole line in memory.
    return { from, to, insert: decodeString(bytes) };
  };

  // Using `desc` stops CodeMirror from concatenating the inserted text.
  changes.desc.iterChangedRanges((from, to, fromB, toB) => {
    for (let known = reverse.splices[next]; known !== undefined && known.from <= to; known = reverse.splices[++next]) {
      if (from < known.from) add(deleted(from, known.from));
      if (known.to < from) splices.push(moved(known, shift));
      else add(known);
    }
    add(deleted(from, to), toB - fromB - (to - from));
    const last = splices.at(-1);
    if (last?.insert === '' && last.from === last.to) splices.pop();
  });
  for (const known of reverse.splices.slice(next)) splices.push(moved(known, shift));
  return { splices, textBytes };
}

function moved(splice: Splice, shift: number): Splice {
  return shift === 0 ? splice : { from: splice.from + shift, to: splice.to + shift, insert: splice.insert };
}
