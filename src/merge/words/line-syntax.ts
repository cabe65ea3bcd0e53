/**
 * The minimum of Markdown that a merge needs. It works on single lines, because a half-merged note isn't a valid
 * document. A property test checks it against the grammar.
 */
import { pipesIn } from '../../markdown/grammar/tables.ts';
import { hasWords } from '../../text/tokens.ts';

/** The start of a line, such as `  - [ ] `. Each part may be empty. */
export type Marker = readonly [indent: string, bullet: string, box: string];

const markerPattern = /^([ \t>]*)(?:((?:[-+*]|\d{1,9}[.)])(?: +|$))(\[[ xX]\](?: |$))?|(#{1,6} +))?/;
/** `* * *` is a horizontal rule, not a list item. */
const rule = /^[ \t>]*([-*]) +\1 +\1[ *-]*$/;

export function splitMarker(line: string): { readonly marker: Marker; readonly body: string } {
  if (rule.test(line)) return { marker: ['', '', ''], body: line };
  const [all = '', indent = '', bullet, box = '', heading] = markerPattern.exec(line) ?? [];
  return { marker: [indent, bullet ?? heading ?? '', box], body: line.slice(all.length) };
}

export function isBlank(line: string): boolean {
  return line.trim() === '';
}

/** Returns false for a line without words after its marker, such as `- [ ] ` or `| | |`. */
export function hasBodyText(line: string): boolean {
  return hasWords(splitMarker(line).body);
}

export function isTicked(line: string): boolean {
  return /x/i.test(splitMarker(line).marker[2]);
}

export function isHeading(line: string): boolean {
  return /^ {0,3}#{1,6} /.test(line);
}

export function isListItem(line: string): boolean {
  return /^[^#]/.test(splitMarker(line).marker[1]);
}

/** Returns true for a line without a marker that ends like a sentence. */
export function isProse(line: string): boolean {
  return splitMarker(line).marker[1] === '' && endsWithPunctuation(line);
}

export function endsWithPunctuation(line: string): boolean {
  return /[.!?。！？][*_)"”’）」]{0,4}$/.test(line.trimEnd().slice(-5));
}

export function isFence(line: string): boolean {
  return /^(?:```[^`]*$|`{4}|~~~|\$\$\s*$)/.test(splitMarker(line).body);
}

/** Returns the label that a line defines, in lower case: `[^1]` for a footnote, or `[map]` for a link with its address. */
export function definedLabel(line: string): string | undefined {
  return /^ {0,3}(\[\^[^\s[\]]{1,100}\](?=:)|\[[^[\]]{1,100}\](?=: *\S*[/:#]))/.exec(line)?.[1]?.toLowerCase();
}

/** A table row. `start` and `end` hold the outer pipes, and the cells include their padding. */
export interface TableRow {
  readonly start: string;
  readonly cells: readonly string[];
  readonly end: string;
}

export function rowOf(line: string): TableRow | null {
  const [indent] = splitMarker(line).marker;
  const cells: string[] = [];
  let from = indent.length;
  for (const index of pipesIn(line)) {
    cells.push(line.slice(from, index));
    from = index + 1;
  }
  if (cells.push(line.slice(from)) === 1) return null;
  const start = cells[0] === '' ? `${indent}${cells.shift() ?? ''}|` : indent;
  const end = cells.length > 1 && isBlank(cells.at(-1) ?? '') ? `|${cells.pop() ?? ''}` : '';
  return { start, cells, end };
}

/** Returns true for a row with both outer pipes. */
export function isRow(line: string): boolean {
  const text = line.trim();
  return text.startsWith('|') && text.endsWith('|');
}

/** Returns the texts of a row's cells, without their spaces. */
export function cellTextsOf(line: string): string[] {
  return rowOf(line)?.cells.map((cell) => cell.trim()) ?? [];
}

export function rowText({ start, cells, end }: TableRow): string {
  return start + cells.join('|') + end;
}

/** Returns true for the delimiter row below a table's header. */
export function isDelimiterRow(line: string): boolean {
  return line.includes('-') && rowOf(line)?.cells.every((cell) => /^:?-+:?$/.test(cell.trim())) === true;
}

/**
 * The *parent* of a line gives it its meaning: the start of its code block, the head of its table, the item above it in a nested
 * list, or else its heading. Returns the index of each line's parent, or -1: for `# Trip`, `- Pack`, `  - tent`, that is -1, 0, 1.
 */
export function parentsOf(lines: readonly string[]): number[] {
  let heading = -1;
  let fence = -1;
  let table = -1;
  const items: { readonly index: number; readonly indent: number }[] = [];
  return lines.map((line, index) => {
    if (fence >= 0) {
      const parent = fence;
      if (isFence(line)) fence = -1;
      return parent;
    }
    if (table >= 0 && line.includes('|')) return table;
    table = line.includes('|') && isDelimiterRow(lines[index + 1] ?? '') ? index : -1;
    if (isBlank(line)) return heading;
    if (isFence(line)) fence = index;
    const indent = splitMarker(line).marker[0].length;
    while ((items.at(-1)?.indent ?? -1) >= indent) items.pop();
    const parent = items.at(-1)?.index ?? heading;
    if (isListItem(line)) items.push({ index, indent });
    if (!isHeading(line)) return parent;
    heading = index;
    return -1;
  });
}
