/** Splits one side's new lines into *blocks*: sections, paragraphs, tables, code blocks, and items with their children. */
import { cellTextsOf, isBlank, isHeading, isListItem, isRow, parentsOf, splitMarker } from '../words/line-syntax.ts';
import { WordBag } from '../words/word-bag.ts';

/** The number of words that makes a line distinctive. A shorter one, such as `Agreed.`, can legitimately appear twice. */
const tellingWords = 8;

export function isDistinctive(line: string): boolean {
  return WordBag.of(line).size >= tellingWords;
}

export function isEntry(line: string): boolean {
  return isListItem(line) || isRow(line);
}

export function continuesList(line: string): boolean {
  return !isBlank(line) && (isListItem(line) || /^[|\s]/.test(line));
}

/** Returns the line counts at which a block ends: 2 and 3 for `- tea`, `  - green`, `- milk`. */
export function blockEnds(lines: readonly string[]): Set<number> {
  const parents = parentsOf(lines);
  const ends = new Set<number>();
  let end = 0;
  let sectionLevel = Infinity;
  for (const [i, line] of lines.entries()) {
    if (isBlank(line)) continue;
    const above = lines[i - 1] ?? '';
    let beginsBlock = parents[i] === -1 && (isBlank(above) || (continuesList(above) && continuesList(line)));
    if (parents[i] === -1 && isHeading(line)) {
      const level = splitMarker(line).marker[1].trim().length;
      beginsBlock = level <= sectionLevel;
      sectionLevel = Math.min(level, sectionLevel);
    }
    if (beginsBlock) ends.add(end);
    end = i + 1;
  }
  return ends.add(end);
}

/**
 * Returns true if two texts look like the same form filled in differently: they share a field, but its lines differ.
 *
 *     Name: Meier         Name:
 *     | Name | Meier |    | Name | Okafor |
 *     - [x] Paid          - [ ] Paid
 */
export function areFilledDifferently(first: readonly string[], second: readonly string[]): boolean {
  const onlyIn = (lines: readonly string[], others: ReadonlySet<string>): string[] =>
    lines.filter((line) => !others.has(line)).flatMap((line) => fieldOf(line) ?? []);
  const fields = new Set(onlyIn(first, new Set(second)));
  return onlyIn(second, new Set(first)).some((field) => fields.has(field));
}

function fieldOf(line: string): string | undefined {
  if (isRow(line)) return cellTextsOf(line).find((cell) => /\p{L}/u.test(cell));
  const { marker, body } = splitMarker(line);
  return /^(.{1,40}?)(?:：|:(?!\/|\d))/.exec(body)?.[1] ?? (marker[2] === '' ? undefined : body);
}
