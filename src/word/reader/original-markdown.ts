import { nestItems, type Block, type Run } from '../../markdown/writing/content.ts';
import { writeMarkdown } from '../../markdown/writing/write-markdown.ts';
import { isBlankRun, isOriginal, plainRun } from './document.ts';
import type { WordBlock, WordDocument, WordParagraph, WordSpan, WordTable } from './document.ts';

/** Writes a document with all tracked changes rejected, and without its comments. */
export function originalMarkdown({ blocks, footnotes, pictures }: WordDocument): string {
  const write = (part: readonly WordBlock[]): string => writeMarkdown(contentOf(part), pictures);
  const definitions = footnotes.map((part, index) => `[^${index + 1}]: ${write(part).replace(/\n(?=.)/g, '\n    ')}`);
  const markdown = [write(blocks), ...definitions].join('\n\n');
  // A `---` rule on the first line would be parsed as front matter.
  return markdown === '' ? '' : `${markdown.replace(/^---\n/, '***\n')}\n`;
}

/** Groups paragraphs into Markdown blocks. Word stores each line of code, and each paragraph of a quote, separately. */
function contentOf(blocks: readonly WordBlock[]): Block[] {
  const content: Block[] = [];
  for (const each of blocks) {
    if (each.type === 'paragraph' && each.inserted !== undefined && !each.spans.some(isOriginal)) continue;
    const block = each.type === 'table' ? tableOf(each) : blockOf(each);
    const last = content.at(-1);
    if (last?.type === 'code' && block.type === 'code' && block.language === '')
      content.splice(-1, 1, { ...last, text: `${last.text}\n${block.text}` });
    else if (last?.type === 'quote' && block.type === 'quote')
      content.splice(-1, 1, { ...last, blocks: [...last.blocks, ...block.blocks] });
    else content.push(block);
  }
  return nestItems(content);
}

function tableOf({ rows, alignments }: WordTable): Block {
  const original = rows.filter(({ inserted }) => inserted === undefined);
  const cellOf = (spans: readonly WordSpan[]): Block[] => [{ type: 'paragraph', runs: runsOf(spans) }];
  return { type: 'table', alignments, rows: original.map(({ cells }) => cells.map(cellOf)) };
}

function blockOf({ role, spans }: WordParagraph): Block {
  const runs = runsOf(spans);
  const paragraph: Block = { type: 'paragraph', runs };
  switch (role.type) {
    case 'paragraph': {
      const [first, second] = runs.filter((run) => !isBlankRun(run));
      return first?.type === 'formula' && second === undefined ? { type: 'formula', text: first.text } : paragraph;
    }
    case 'title':
      return { type: 'heading', level: 1, runs };
    case 'heading':
      return { ...role, runs };
    case 'item':
      // The Markdown writer drops empty list items, so keep the numbers of a form's blank entries as text.
      if (role.number !== null && runs.every(isBlankRun))
        return { type: 'paragraph', runs: [plainRun(`${role.number}.`)] };
      return { ...role, blocks: [paragraph] };
    case 'quote':
      return { type: 'quote', blocks: [paragraph] };
    case 'rule':
      return { type: 'rule' };
    case 'code': {
      if (runs.some(({ type }) => type === 'picture' || type === 'footnote')) return paragraph;
      const lines = runs
        .flatMap((run) => ('text' in run ? run.text : []))
        .join('')
        .split('\n');
      const hasLanguage = spans.find(isOriginal)?.isLabel === true;
      return { type: 'code', language: hasLanguage ? (lines.shift() ?? '') : '', text: lines.join('\n') };
    }
  }
}

/**
 * Returns the original runs, without the captions that our export adds below pictures. The editor shows a picture's
 * description anyway.
 */
function runsOf(spans: readonly WordSpan[]): Run[] {
  const original = spans.filter(isOriginal);
  const descriptions = original.flatMap(({ run }) => (run.type === 'picture' ? run.picture.description : []));
  return original
    .filter(({ run, isLabel }) => !(isLabel === true && run.type === 'text' && descriptions.includes(run.text)))
    .map(({ run }) => run);
}
