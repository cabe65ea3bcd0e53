/** Merges two versions of a line: its marker part by part, a row cell by cell, and the rest by word. */
import type { Effort } from './effort.ts';
import { isBlank, isRuler, rowOf, rowText, splitMarker, type Marker, type TableRow } from './line-syntax.ts';
import { agreed, continuation, mergeWords, type Both, type MergedText } from './merge-words.ts';
import { hasWords } from './tokens.ts';

/** The texts have several lines if a side has split or joined lines. */
export function mergeLine(base: string, texts: Both<string>, effort: Effort): MergedText {
  if (texts[0] === texts[1] || texts[1] === base) return agreed(texts[0]);
  if (texts[0] === base) return agreed(texts[1]);
  const merged = mergeRow(base, texts, effort) ?? mergeText(base, texts, effort);
  if (saysSomething(base)) {
    // To empty a line is to delete it, and a change wins over a deletion.
    const [kept, ...more] = texts.filter(saysSomething);
    return kept !== undefined && more.length === 0 ? agreed(kept) : merged;
  }
  const isOneRow = rowOf(base) !== null && merged.versions[0] === merged.versions[1];
  if (isOneRow || !texts.every(saysSomething)) return merged;
  // Two people who fill one empty item write two items.
  return agreed(continuation(texts) ?? [...texts].sort().join('\n'));
}

export function saysSomething(line: string): boolean {
  return hasWords(splitMarker(line).body);
}

function mergeText(base: string, texts: Both<string>, effort: Effort): MergedText {
  const [old, a, b] = [splitMarker(base), splitMarker(texts[0]), splitMarker(texts[1])];
  const marker = mergeMarker(old.marker, [a.marker, b.marker]);
  const { versions, sharesSentence } = mergeWords(old.body, [a.body, b.body], effort);
  return {
    versions: [(marker ?? a.marker.join('')) + versions[0], (marker ?? b.marker.join('')) + versions[1]],
    sharesSentence,
  };
}

/** Returns null if the markers contradict each other. Numbers, indents and kinds of bullets are not worth a question. */
function mergeMarker(base: Marker, [a, b]: Both<Marker>): string | null {
  const kindOf = (part: string): string =>
    part
      .replace(/[-+*]/, '-')
      .replace(/\d+[.)]/, '1')
      .trim()
      .toLowerCase();
  const parts = base.map((old, i) => {
    const changed = [a[i] ?? '', b[i] ?? ''].filter((part) => part !== old).sort();
    return new Set(changed.map(kindOf)).size > 1 ? null : (changed.at(-1) ?? old);
  });
  const marker = parts.join('');
  return !parts.includes(null) && splitMarker(marker).body === '' ? marker : null;
}

/** Returns null unless all three texts are rows with the same number of cells. */
function mergeRow(base: string, texts: Both<string>, effort: Effort): MergedText | null {
  const [old, a, b] = [base, ...texts].map((text) => (text.includes('\n') ? null : rowOf(text)));
  if (!old?.start.endsWith('|') || a?.cells.length !== old.cells.length || b?.cells.length !== old.cells.length)
    return null;
  const areRulers = texts.every(isRuler);
  const cells = old.cells.map((cell, i) => {
    const both = [a.cells[i] ?? '', b.cells[i] ?? ''] as const;
    return areRulers ? mergeRulerCell(cell, both) : mergeCell(cell, both, effort);
  });
  const edge = (name: keyof Omit<TableRow, 'cells'>): string => changedOne(old[name], [a[name], b[name]]);
  const versionOf = (side: 0 | 1): string =>
    rowText({ start: edge('start'), cells: cells.map(({ versions }) => versions[side]), end: edge('end') });
  return { versions: [versionOf(0), versionOf(1)], sharesSentence: cells.some((cell) => cell.sharesSentence) };
}

/** Spaces that only align the columns are no change. */
function mergeCell(base: string, cells: Both<string>, effort: Effort): MergedText {
  const [old, a, b] = [base.trim(), cells[0].trim(), cells[1].trim()];
  if (a === b) return agreed(changedOne(base, cells));
  if (a === old || b === old) return agreed(cells[a === old ? 1 : 0]);
  if (isBlank(base)) {
    const longer = continuation(cells);
    return longer === null ? { versions: cells, sharesSentence: false } : agreed(longer);
  }
  const { versions, sharesSentence } = mergeWords(old, [a, b], effort);
  return { versions: [` ${versions[0]} `, ` ${versions[1]} `], sharesSentence };
}

/** Two versions of the ruler would destroy the table, so one alignment wins. */
function mergeRulerCell(base: string, cells: Both<string>): MergedText {
  const alignmentOf = (cell: string): string => cell.trim().replace(/-+/, '-');
  const [realigned] = cells.filter((cell) => alignmentOf(cell) !== alignmentOf(base)).sort();
  return agreed(realigned ?? changedOne(base, cells));
}

function changedOne(base: string, texts: Both<string>): string {
  return texts.filter((text) => text !== base).sort()[0] ?? base;
}
