import type { ChangeDesc, Text } from '@codemirror/state';
import { walkRevisions, type VersionHistory } from '../../notes/revisions/versions.ts';
import type { NotesState } from '../../notes/state/state-machine.ts';
import type { AcceptedEdit, NoteId } from '../../notes/types.ts';

/**
 * How far back to look for deleted lines. People restore recent deletions, so an older identical line is more likely a
 * recurring entry.
 */
const searchedRevisions = 20;
const searchedEdits = 1_000;

/** Returns the lines that were recently deleted from a committed note. */
export function recentlyDeletedLines(notes: Pick<NotesState, 'find' | 'document'>, note: NoteId): Set<string> {
  const past = notes.find(note)?.past() ?? null;
  const present = notes.document(note);
  if (past === null || present === null) return new Set();
  const edits = notes.find(note)?.history(Math.max(0, present.version - searchedEdits)) ?? [];
  return new Set([...lostInRevisions(past), ...lostInEdits(edits, present.text)]);
}

function lostInRevisions(past: VersionHistory): string[] {
  const lost: string[][] = [];
  for (const { before, after, back } of walkRevisions(past)) {
    const surplus = without(changedLines(before, back.invertedDesc), changedLines(after, back.desc));
    if (lost.push(surplus) === searchedRevisions) break;
  }
  return lost.flat();
}

/** Finds lines that were pasted and deleted within one revision, and so appear in none. */
function lostInEdits(edits: readonly AcceptedEdit[], text: Text): string[] {
  const inserted = edits.flatMap(({ changes }) =>
    changes.flatMap((part) => (typeof part === 'number' ? [] : part.slice(1))),
  );
  return without(inserted.map(String), [...text.iterLines()]);
}

function changedLines(text: Text, changes: ChangeDesc): string[] {
  const lines = new Map<number, string>();
  changes.iterChangedRanges((from, to) => {
    for (let { number } = text.lineAt(from); number <= text.lineAt(to).number; number += 1)
      lines.set(number, text.line(number).text);
  });
  return [...lines.values()];
}

/** Multiset difference: each of `others` cancels one identical line. */
function without(lines: readonly string[], others: readonly string[]): string[] {
  const counts = new Map<string, number>();
  for (const line of lines) counts.set(line, (counts.get(line) ?? 0) + 1);
  for (const line of others) counts.set(line, (counts.get(line) ?? 0) - 1);
  return [...counts].filter(([, count]) => count > 0).map(([line]) => line);
}
