/** Edits made by scripts, which don't track concurrent changes to the text. */
import { createHash } from 'node:crypto';
import type { Text } from '@codemirror/state';
import type { Splice } from '../../notes/text/splices.ts';
import { ApiError } from '../../rpc/errors.ts';

/** Returns the hash for conditional edits. It depends only on the text, so it survives a restart and needs no majority. */
export function textHashOf(text: string): string {
  return createHash('sha256').update(text).digest('hex').slice(0, 32);
}

/** Throws ApiError `text-changed`. */
export function requireTextHash(text: Text, expected: string): void {
  if (textHashOf(text.toString()) === expected) return;
  throw new ApiError('text-changed', 'The note has changed since it was read. Nothing was changed. Read it again.');
}

/**
 * Appends whole lines: `Monday` and `Monday⏎` both become `Monday⏎Tuesday⏎`.
 *
 * The insertion goes at the end of the last line and starts with a line break, so that a cursor on that line, or on the
 * empty line below, stays outside the new text. Inserting at the very end would leave the user typing in front of
 * `Tuesday`.
 */
export function appendingSplice(text: Text, added: string): Splice {
  const lines = added.replace(/(\r\n?|\n)$/, '');
  const end = text.length;
  if (end === 0) return { from: 0, to: 0, insert: `${lines}\n` };
  const hasFinalBreak = text.line(text.lines).length === 0;
  return hasFinalBreak
    ? { from: end - 1, to: end - 1, insert: `\n${lines}` }
    : { from: end, to: end, insert: `\n${lines}\n` };
}
