/** Builds the edit that resolves a merge warning in favour of one side. */
import { Text } from '@codemirror/state';
import { criticMarksIn, withoutCriticMarks } from '../notes/text/critic-marks.ts';
import type { Splice } from '../notes/text/splices.ts';
import { diffText } from './text-diff.ts';

/**
 * Replaces the whole range, because if two people pick different sides concurrently, finer changes would combine into a
 * third text without a warning. A null `wanted` means that the side had no such line, so a range that fills its line is
 * deleted along with the line break.
 */
export function takeSide(note: Text, from: number, to: number, wanted: string | null): Splice[] {
  const present = note.sliceString(from, to);
  const insert = withMarksOf(present, withSeparators(note, from, to, wanted ?? ''));
  if (insert === present) return [];
  const fillsLines = note.lineAt(from).from === from && note.lineAt(to).to === to;
  if (insert !== '' || wanted !== null || !fillsLines) return [{ from, to, insert }];
  return [to < note.length ? { from, to: to + 1, insert } : { from: Math.max(0, from - 1), to, insert }];
}

/** Later edits can extend the range over the space that separates it from a neighbouring word. Keeps that space. */
function withSeparators(note: Text, from: number, to: number, wanted: string): string {
  const separatesStart = /^\S /.test(note.sliceString(Math.max(0, from - 1), from + 1)) && /^\S/.test(wanted);
  const separatesEnd = /^ \S/.test(note.sliceString(Math.max(0, to - 1), to + 1)) && /\S$/.test(wanted);
  return (separatesStart ? ' ' : '') + wanted + (separatesEnd ? ' ' : '');
}

/** Carries the range's comments over, keeping each on its words if they remain. */
function withMarksOf(present: string, wanted: string): string {
  const marks = criticMarksIn(present);
  if (marks.length === 0) return wanted;
  const changes = diffText(Text.of(withoutCriticMarks(present).split('\n')), Text.of(wanted.split('\n')));
  let result = '';
  let copied = 0;
  let marksLength = 0;
  for (const { type, from, source } of marks) {
    const at = Math.max(copied, changes.mapPos(from - marksLength, type === 'start' ? -1 : 1));
    result += wanted.slice(copied, at) + source;
    copied = at;
    marksLength += source.length;
  }
  return result + wanted.slice(copied);
}
