import { directionControls } from '../../src/markdown/direction.ts';
import { hiddenTagPattern } from '../../src/markdown/grammar/html-tags.ts';
import type { NodeNames } from '../../src/markdown/node-kinds.ts';
import { ParsedNote } from '../../src/markdown/parsed-note.ts';
import { VisibleText } from '../../src/markdown/visible-text.ts';

const omitted: NodeNames = ['FrontMatter', 'Comment', 'CodeInfo', 'ListMark', 'BlockId', 'FootnoteReference'];

/** Returns the visible text of an excerpt as a single line. List items are separated by commas. */
export function plainPreview(preview: string): string {
  const source = withEnding(preview);
  const note = ParsedNote.of(source);
  const shown = new VisibleText(note, undefined, omitted);
  const items: number[] = [];
  note.tree.iterate({ enter: ({ name, from }) => void (name === 'ListMark' && items.push(from)) });
  let text = '';
  let wasItem = false;
  for (const { 0: line, index } of source.matchAll(/.+/g)) {
    const end = index + line.length;
    const words = shown.text.slice(shown.positionOf(index), shown.positionOf(end));
    // An excerpt can contain table rows without their header.
    const plain = (line.startsWith('|') ? words.replace(/\|[\s:-]*$|\|(?:\s*:?-+:?\s*(?=\|))?/g, ' ') : words)
      .replace(/\s+/g, ' ')
      .trim();
    if (plain === '') continue;
    const isItem = items.some((item) => item >= index && item < end);
    if (text !== '') text += isItem && wasItem ? ', ' : ' ';
    text += plain;
    wasItem = isItem;
  }
  // A bidi control character would reverse all the following lines.
  return text.replace(directionControls, '');
}

/**
 * Returns the preview shown below a title. Omits a leading heading that repeats the title, as imported notes often
 * have.
 */
export function previewBelowTitle({ title, preview }: { readonly title: string; readonly preview: string }): string {
  const whole = plainPreview(preview);
  const heading = /^\s*#{1,6} +(.*)/.exec(preview)?.[1]?.trim();
  return (heading === title && whole.startsWith(title) && whole.slice(title.length).trim()) || whole;
}

/** Closes any Markdown construct that was left open by truncating the preview. */
function withEnding(preview: string): string {
  const closed = preview
    .replace(/\]\([^)\s]*$/, '](cut)')
    .replace(/(?<!\[)!\[[^[\]]*\]?$/, '')
    .replace(/(\[\[[^[\]\n]+)\]?$/, '$1]]');
  const lastLine = closed.slice(closed.lastIndexOf('\n') + 1);
  const isOpen = (text: string, mark: string): boolean => text.split(mark).length % 2 === 0;
  const open = ['`', '~~', '==', '**'].filter(
    (mark) => isOpen(lastLine, mark) && /^[^\s`=~*]/.test(lastLine.split(mark).at(-1) ?? ''),
  );
  if (preview.length < cutLength) return closed.trimEnd();
  return withEndTags(closed.trimEnd()) + [...open, ...(isOpen(closed, '%%') ? ['%%'] : [])].join('');
}

/** Removes a truncated HTML tag, and closes any open tags or comment. */
function withEndTags(preview: string): string {
  const text = preview.replace(/<(?:\/?[a-z]+(?: \w+=[^<>]*)?|\/)?$/i, '');
  if (text.lastIndexOf('<!--') > text.lastIndexOf('-->')) return `${text}-->`;
  const open: string[] = [];
  for (const [tag] of text.slice(text.lastIndexOf('\n') + 1).matchAll(new RegExp(hiddenTagPattern, 'gi'))) {
    if (tag.startsWith('</')) open.shift();
    else open.unshift(tag.replace(/^<(\w+)[^]*/, '</$1>'));
  }
  return text + open.join('');
}

/** The member cuts a preview at 120 characters. */
const cutLength = 119;
