/** Writes pasted or imported content as Markdown. */
import { splitIntoTables } from '../grammar/tables.ts';
import { lineBreak } from './content.ts';
import type { ColumnAlignment, Block, CellContent, Item, Run, Table } from './content.ts';
import { longestRun, writeRuns, type PictureUrls } from './write-runs.ts';

export function writeMarkdown(blocks: readonly Block[], addresses: PictureUrls, isInItem = false): string {
  let markdown = '';
  let before: Block | null = null;
  let delimiter = '.';
  for (const block of blocks) {
    const nextDelimiter = delimiterOf(block, before, delimiter);
    const text = block.type === 'item' ? writeItem(block, nextDelimiter, addresses) : writeBlock(block, addresses);
    if (text === '') continue;
    markdown += before === null ? text : (followsDirectly(before, block, isInItem) ? '\n' : '\n\n') + text;
    before = block;
    delimiter = nextDelimiter;
  }
  return markdown;
}

/** Markdown numbers a list consecutively from its first item, so a jump needs a different delimiter to start a new list. */
function delimiterOf(block: Block, before: Block | null, previous: string): string {
  if (block.type !== 'item' || before?.type !== 'item' || block.number === null || before.number === null) return '.';
  if (block.number === before.number + 1) return previous;
  return previous === '.' ? ')' : '.';
}

function followsDirectly(before: Block, block: Block, isInItem: boolean): boolean {
  if (block.type !== 'item') return false;
  // A new list can only interrupt a paragraph if it starts at 1.
  const mayInterrupt = (block.number ?? 1) === 1;
  if (before.type !== 'item') return isInItem && 'runs' in before && mayInterrupt;
  return mayInterrupt || before.number !== null;
}

function writeBlock(block: Exclude<Block, Item>, addresses: PictureUrls): string {
  switch (block.type) {
    case 'paragraph':
      return writeRuns(block.runs, addresses);
    case 'heading': {
      const text = withinLine(writeRuns(block.runs.map(onOneLine), addresses)).replace(/ (#+)$/, ' \\$1');
      return text === '' ? '' : `${'#'.repeat(block.level)} ${text}`;
    }
    case 'code': {
      const fence = '`'.repeat(Math.max(2, longestRun(block.text, /`+/g)) + 1);
      return block.text.trim() === '' ? '' : `${fence}${block.language}\n${block.text}\n${fence}`;
    }
    case 'formula':
      return `$$\n${block.text}\n$$`;
    case 'quote':
      return writeMarkdown(block.blocks, addresses)
        .replace(/^(?=.)/gm, '> ')
        .replace(/\n(?=\n)/g, '\n>');
    case 'table':
      return writeTable(block, addresses);
    case 'rule':
      return '---';
  }
}

const onOneLine = (run: Run): Run => (run.type === 'text' ? { ...run, text: run.text.replace(/\s+/g, ' ') } : run);

/** Removes the escapes for block syntax, which are unnecessary in a heading or cell. */
const withinLine = (markdown: string): string => markdown.replace(/^\\(?=[-+>])|(?<=^\d+)\\(?=[.)])/gm, '');

function writeItem({ number, isTicked, blocks }: Item, delimiter: string, addresses: PictureUrls): string {
  const marker = number === null ? '- ' : `${Math.max(0, Math.min(number, 999_999_999))}${delimiter} `;
  const content = writeMarkdown(blocks, addresses, true);
  if (content === '' && isTicked === null) return '';
  const [first] = blocks;
  const beginsWithText = content === '' || first?.type === 'paragraph';
  const box = isTicked === null ? '' : `[${isTicked ? 'x' : ' '}]${beginsWithText ? ' ' : '\n\n'}`;
  return marker + (box + content.replace(/^---$/m, '***')).replace(/\n(?=.)/g, `\n${' '.repeat(marker.length)}`);
}

const dashes: Readonly<Record<ColumnAlignment, string>> = { left: '---', center: ':---:', right: '---:' };

function writeTable({ rows, alignments }: Table, addresses: PictureUrls): string {
  const [head, ...body] = rows.map((row) => row.map((cell) => writeCell(cell, addresses)));
  if (head === undefined || [head, ...body].flat().join('') === '') return '';
  const top = [head, alignments.map((each) => dashes[each])];
  const tableOf = (part: readonly string[][]): string =>
    [...top, ...part].map((row) => `| ${row.join(' | ')} |`).join('\n');
  return splitIntoTables(body, head.length).map(tableOf).join('\n\n');
}

/** A cell must be a single line of Markdown, so its blocks are joined with `<br>`. */
export function writeCell(cell: CellContent, addresses: PictureUrls): string {
  const runs = linesOf(cell).flatMap((line) => [...line, lineBreak]);
  return withinLine(writeRuns(runs, addresses))
    .replace(/\n+/g, '<br>')
    .replace(/\\.|\|/g, (sign) => (sign === '|' ? '\\|' : sign));
}

function linesOf(blocks: readonly Block[]): (readonly Run[])[] {
  const plain = (type: 'text' | 'code' | 'formula', text: string): Run => ({ type, text, marks: [], link: null });
  return blocks.flatMap((block): (readonly Run[])[] => {
    if ('runs' in block) return [block.runs];
    if ('text' in block) return block.text.split('\n').map((line) => [plain(block.type, line)]);
    if (block.type === 'table')
      return block.rows.map((row) =>
        row.flatMap((cell, at) => [
          plain('text', at === 0 ? '' : ' · '),
          ...linesOf(cell).flatMap((line) => [...line, plain('text', ' ')]),
        ]),
      );
    if (block.type === 'quote') return linesOf(block.blocks);
    if (block.type !== 'item') return [];
    const box = block.isTicked === null ? null : block.isTicked ? '☑' : '☐';
    const [first = [], ...others] = linesOf(block.blocks);
    return [[plain('text', `${box ?? (block.number === null ? '•' : `${block.number}.`)} `), ...first], ...others];
  });
}
