/** Writes a passage as the plain text that its note shows. */
import type { SyntaxNode } from '@lezer/common';
import { noteAtAddress, openableUrlAt } from '../../../src/markdown/addresses.ts';
import { attachmentAt } from '../../../src/api/attachments/attachments.ts';
import { diagramSourceOf, remarksOfDiagram } from '../../../src/markdown/diagrams.ts';
import { showsProperties } from '../../../src/markdown/exported-parts.ts';
import { footnoteNumberOf } from '../../../src/markdown/footnote-numbers.ts';
import { hiddenMarksOf, type HiddenMark } from '../../../src/markdown/hidden-marks.ts';
import { nameOf } from '../../../src/markdown/node-kinds.ts';
import { closest, contains, subtractRanges } from '../../../src/markdown/typing/nodes.ts';
import { VisibleText } from '../../../src/markdown/visible-text.ts';
import type { TextRange } from '../../../src/notes/text/text-range.ts';
import { overlaps, type SelectedPart } from './selected-part.ts';

const replaced = ({ from, to }: TextRange, shown = ''): HiddenMark => ({ from, to, shown });

export function plainTextOf(part: SelectedPart): string {
  const { note, range, content } = part;
  const replacements = part.nodes.flatMap((node) => replacementsOf(node, part));
  const shown = new VisibleText(note, part.scope, [], [...replacements, ...part.cuts]);
  // The cursor reveals an address or a language's name, so the user can select just that.
  const isInMark = (mark: HiddenMark): boolean => contains(mark, range) && !contains(range, mark);
  if (content.from < content.to && shown.marks.some(isInMark)) return note.textOf(range);
  const lines = part.linesOf(range).map(({ from, to, number, text }) => ({
    number,
    text: shown.textOf({ from: Math.max(from, range.from), to: Math.min(to + 1, range.to) }),
    isFromStart: range.from <= from,
    hasSource: /[^\s>]/.test(text) && overlaps({ from, to }, content),
  }));
  return joined(lines, indentsOf(part));
}

interface ShownLine {
  readonly number: number;
  /** Includes the line break, unless that is hidden. */
  readonly text: string;
  readonly isFromStart: boolean;
  readonly hasSource: boolean;
}

/** Indents the lines relative to the outermost one, and drops those of which nothing is shown, such as fences and remarks. */
function joined(lines: readonly ShownLine[], indents: ReadonlyMap<number, number>): string {
  const isBlank = (text: string): boolean => /^ *\n?$/.test(text);
  const indentOf = ({ number }: ShownLine): number => indents.get(number) ?? 0;
  const least = lines.reduce((min, line) => (isBlank(line.text) ? min : Math.min(min, indentOf(line))), Infinity);
  const kept: string[] = [];
  let isAfterDropped = false;
  for (const line of lines) {
    const previous = kept.at(-1) ?? '\n';
    const startsLine = previous.endsWith('\n');
    // One blank line is enough where a whole block has gone.
    isAfterDropped = startsLine && isBlank(line.text) && (line.hasSource || (isAfterDropped && isBlank(previous)));
    if (isAfterDropped) continue;
    const isIndented = startsLine && line.isFromStart && !isBlank(line.text);
    kept.push((isIndented ? ' '.repeat(indentOf(line) - least) : '') + line.text);
  }
  return isAfterDropped ? kept.join('').trimEnd() : kept.join('');
}

/** Aligns the later lines of each item with its text. Keyed by line number. */
function indentsOf(part: SelectedPart): Map<number, number> {
  const indents = new Map<number, number>();
  for (const item of part.nodes.filter(({ name }) => name === 'ListItem')) {
    const { length } = markerOf(item, part);
    for (const { from, number } of part.linesOf(item))
      if (from > item.from) indents.set(number, (indents.get(number) ?? 0) + length);
  }
  return indents;
}

function markerOf(item: SyntaxNode, part: SelectedPart): string {
  const number = part.numberOf(item);
  return number === null ? '• ' : `${number}${part.note.textOf(item.getChild('ListMark') ?? item).slice(-1)} `;
}

/** Returns what plain text needs beyond hiding a node's marks. */
function replacementsOf(node: SyntaxNode, part: SelectedPart): readonly HiddenMark[] {
  const { note } = part;
  const ownMarks = (shown: string): HiddenMark[] => hiddenMarksOf(node, note).map((mark) => replaced(mark, shown));
  // oxlint-disable-next-line typescript/switch-exhaustiveness-check -- the other nodes only hide their marks
  switch (nameOf(node)) {
    case 'ListMark': {
      const isBox = node.nextSibling?.name === 'Task' && node.parent?.parent?.name === 'BulletList';
      return ownMarks(isBox || node.parent === null ? '' : markerOf(node.parent, part));
    }
    case 'Task':
      return ownMarks(note.slice(node.from + 1, node.from + 2) === ' ' ? '☐ ' : '☑ ');
    case 'HorizontalRule':
      return ownMarks('———');
    case 'CommentMark':
      return [replaced(node)];
    case 'FootnoteReference':
    case 'FootnoteLabel':
      return hiddenMarksOf(node, note).length === 0 ? [] : [replaced(node, `[${footnoteNumberOf(node, note) ?? ''}]`)];
    case 'FrontMatter':
      return part.isWithin(node) || showsProperties(node, note) ? [] : [replaced(node)];
    case 'LinkReference':
      return part.isWithin(node) || !part.usedDefinitions.has(node.from) ? [] : [replaced(node)];
    case 'Link':
    case 'Reference':
    case 'Image':
    case 'ImageReference':
      return addressAfter(node, part);
    case 'FencedCode':
    case 'CodeBlock':
      return aroundCode(node, part);
    case 'TableHeader':
    case 'TableRow':
      return betweenCells(node, part);
    case 'LineBreak': {
      // A line break would start a new row.
      const cell = closest(node, ['TableCell']);
      return cell === null || part.isWithin(cell) ? [] : ownMarks(' ');
    }
    default:
      return [];
  }
}

/** Adds a link's address to its text, unless the text says the same, or only words within it are selected. */
function addressAfter(link: SyntaxNode, part: SelectedPart): HiddenMark[] {
  const { note, range } = part;
  const { address = '' } = note.destinationOf(link) ?? {};
  const [open, close] = hiddenMarksOf(link, note);
  if (open === undefined || close === undefined || address === '') return [];
  const isInternal =
    attachmentAt(address) !== null || (openableUrlAt(address) === null && noteAtAddress(address) !== null);
  const text = { from: open.to, to: close.from };
  if (isInternal || !overlaps(text, range) || part.isWithin(text)) return [];
  const bare = (url: string): string => url.replace(/^(?:https?:\/\/|mailto:|tel:)|\/$/g, '');
  if (bare(new VisibleText(note, link).text) === bare(address)) return [];
  if (range.to > text.to) return [replaced(close, ` (${address})`)];
  // The selection ends within the text, so its last character carries the address.
  const last = { from: range.to - 1, to: range.to };
  return [replaced(last, `${new VisibleText(note, link).textOf(last)} (${address})`)];
}

/** Hides the fences and indentation around the code of a block. The comments in a diagram are remarks. */
function aroundCode(block: SyntaxNode, part: SelectedPart): HiddenMark[] {
  const { note } = part;
  const matches = (range: TextRange, pattern: RegExp): HiddenMark[] =>
    Array.from(note.textOf(range).matchAll(pattern), ({ 0: { length }, index }) =>
      replaced({ from: range.from + index, to: range.from + index + length }),
    );
  const code = block.getChildren('CodeText');
  const isDiagram = diagramSourceOf(block, note) !== null && (contains(part.range, block) || !part.isWithin(block));
  const before = { from: part.state.doc.lineAt(block.from).from, to: block.from };
  return [
    ...matches(before, /(?<=^|\S\s)\s+$/g),
    ...subtractRanges(block, code).flatMap((gap) => matches(gap, /.+/g)),
    ...(isDiagram ? remarksOfDiagram(block, note).map((remark) => replaced(remark)) : []),
  ];
}

/** Separates cells with tabs, as a spreadsheet does. */
function betweenCells(row: SyntaxNode, { range }: SelectedPart): HiddenMark[] {
  const cells = row.getChildren('TableCell');
  const isSelected = (cell?: TextRange): boolean =>
    cell !== undefined && (overlaps(cell, range) || contains(range, cell));
  return [undefined, ...cells].map((cell, index) => {
    const next = cells[index];
    const gap = { from: cell?.to ?? row.from, to: next?.from ?? row.to };
    return replaced(gap, isSelected(cell) && isSelected(next) ? '\t' : '');
  });
}
