/** Merges two versions of a line: its marker part by part, a row cell by cell, and the rest by word. */
import type { DiffBudget } from './diff-budget.ts';
import { withoutLeftoverLines } from './line-breaks.ts';
import {
  isBlank,
  isDelimiterRow,
  rowOf,
  rowText,
  hasBodyText,
  splitMarker,
  type Marker,
  type TableRow,
} from './line-syntax.ts';
import { mergeWords } from './merge-words.ts';
import { cleanMerge, isCleanMerge, conflictingMerge, type MergedText } from './merged-text.ts';
import { mapSides, type PerSide, type Side } from './sides.ts';

/** Merges one base line. Each text can span several lines if a side has split or joined lines. */
export function mergeLine(base: string, texts: PerSide<string>, budget: DiffBudget): MergedText {
  if (texts[0] === texts[1] || texts[1] === base) return cleanMerge(texts[0]);
  if (texts[0] === base) return cleanMerge(texts[1]);
  const merged = mergeRow(base, texts, budget) ?? mergeText(base, texts, budget);
  if (!hasBodyText(base)) return texts.every(hasBodyText) ? filledByBoth(base, texts, merged) : merged;
  // Emptying a line counts as deleting it, and a change wins over a deletion: `- ` and `- Pay 1250` give `- Pay 1250`.
  const [kept, ...more] = texts.filter(hasBodyText);
  return kept !== undefined && more.length === 0 ? cleanMerge(kept) : merged;
}

/**
 * Two people who fill in the same empty item produce two items, even if one is a prefix of the other (`- egg` and `-
 * eggplant`). Different cells of an empty row are merged but flagged, since the authors may have meant two rows.
 */
function filledByBoth(base: string, texts: PerSide<string>, merged: MergedText): MergedText {
  if (rowOf(base) !== null && isCleanMerge(merged)) return { ...merged, needsReading: true };
  return { ...conflictingMerge(texts), areTwoEntries: true };
}

/**
 * Merges the marker and the body separately, so `- [x] Book the bus` and `- [ ] Book the bus for 14` give `- [x] Book
 * the bus for 14`.
 */
function mergeText(base: string, texts: PerSide<string>, budget: DiffBudget): MergedText {
  const old = splitMarker(base);
  const parts = mapSides((side) => splitMarker(texts[side]));
  const marker = mergeMarker(old.marker, [parts[0].marker, parts[1].marker]);
  const { versions, needsReading } = mergeWords(old.body, [parts[0].body, parts[1].body], budget);
  const versionOf = (side: Side): string =>
    withoutLeftoverLines((marker ?? parts[side].marker.join('')) + versions[side], texts);
  return { versions: mapSides(versionOf), needsReading };
}

/**
 * Merges the indent, bullet and checkbox separately. Returns null for `# Plan` and `- Plan`. Differing numbers, indents
 * or bullet styles aren't worth a conflict, so the one that sorts last wins.
 */
function mergeMarker(base: Marker, [a, b]: PerSide<Marker>): string | null {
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
  // A heading from one side and a checkbox from the other don't form a valid marker.
  const isOneMarker = splitMarker(marker).body === '';
  return !parts.includes(null) && isOneMarker ? marker : null;
}

/**
 * Merges a table row cell by cell. With the base `| bus | 12 | open |`, the rows `| bus | 15 | open |` and `| bus | 12
 * | paid |` give `| bus | 15 | paid |`. Returns null unless all three are rows with the same number of cells.
 */
function mergeRow(base: string, texts: PerSide<string>, budget: DiffBudget): MergedText | null {
  const [old, a, b] = [base, ...texts].map((text) => (text.includes('\n') ? null : rowOf(text)));
  if (!old?.start.endsWith('|') || a?.cells.length !== old.cells.length || b?.cells.length !== old.cells.length)
    return null;
  const areRulers = texts.every(isDelimiterRow);
  const cells = old.cells.map((cell, i) => {
    const both = [a.cells[i] ?? '', b.cells[i] ?? ''] as const;
    return areRulers ? mergeRulerCell(cell, both) : mergeCell(cell, both, budget);
  });
  const edge = (name: keyof Omit<TableRow, 'cells'>): string => changedOne(old[name], [a[name], b[name]]);
  const versionOf = (side: Side): string =>
    rowText({ start: edge('start'), cells: cells.map(({ versions }) => versions[side]), end: edge('end') });
  return { versions: mapSides(versionOf), needsReading: cells.some((cell) => cell.needsReading) };
}

/**
 * Merges one cell, ignoring alignment padding. Two different values for an empty cell conflict, even “Dan” and
 * “Daniela”.
 */
function mergeCell(base: string, cells: PerSide<string>, budget: DiffBudget): MergedText {
  const old = base.trim();
  const a = cells[0].trim();
  const b = cells[1].trim();
  if (a === b) return cleanMerge(changedOne(base, cells));
  if (a === old || b === old) return cleanMerge(cells[a === old ? 1 : 0]);
  if (isBlank(base)) return conflictingMerge(cells);
  const { versions, needsReading } = mergeWords(old, [a, b], budget);
  return { versions: [` ${versions[0]} `, ` ${versions[1]} `], needsReading };
}

/** A conflict in the delimiter row would break the table, so one alignment wins. */
function mergeRulerCell(base: string, cells: PerSide<string>): MergedText {
  const alignmentOf = (cell: string): string => cell.trim().replace(/-+/, '-');
  const [realigned] = cells.filter((cell) => alignmentOf(cell) !== alignmentOf(base)).sort();
  return cleanMerge(realigned ?? changedOne(base, cells));
}

/**
 * Returns whichever text differs from the base. If both do, either may win, and sorting (here and above) makes the
 * winner independent of who merges.
 */
function changedOne(base: string, texts: PerSide<string>): string {
  return texts.filter((text) => text !== base).sort()[0] ?? base;
}
