/** Finds the examples of merges on a page: table rows and four-column blocks. */
import { read } from './pages.ts';

export interface MergeExample {
  readonly before: string;
  /** The new text, or an action such as `(removes #work)`. */
  readonly ana: string;
  readonly bo: string;
  /** The merged text, or both sides of a conflict. */
  readonly results: readonly string[];
  readonly mark: string;
}

export function mergeExamplesIn(page: string): MergeExample[] {
  const text = read(page);
  const rows = text
    .split('\n\n')
    .filter((paragraph) => paragraph.startsWith('| before'))
    .flatMap((table) => table.split('\n').slice(2));
  const blocks = [...text.matchAll(/^```text\n([^`]*)```/gm)].map(([, block = '']) => block);
  return [...rows.map(readRow), ...blocks.map(readBlock)];
}

function readRow(row: string): MergeExample {
  const cells = row.split(/(?<!\\)\|/).map((cell) => cell.trim().replace(/^`|`$/g, '').replaceAll('\\|', '|'));
  const [, before = '', ana = '', bo = '', result = '', mark = ''] = cells;
  return { before, ana, bo, results: result.split('` or `'), mark };
}

/** Each column begins where its part of the ruler does. */
function readBlock(block: string): MergeExample {
  const [head = '', ruler = '', ...lines] = block.split('\n');
  const starts = [...ruler.matchAll(/─+/g)].map(({ index }) => index);
  const columns = starts.map((start, column) => lines.map((line) => line.slice(start, starts[column + 1]).trimEnd()));
  const [before = '', ana = '', bo = '', result = ''] = columns.map((column) => column.join('\n').trimEnd());
  return { before, ana, bo, results: [result], mark: /\(mark: (.*)\)/.exec(head)?.[1] ?? '' };
}
