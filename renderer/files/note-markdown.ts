/** Converts the Markdown of the editor into HTML. HTML in a note stays text, so the result needs no sanitiser. */
import katex from 'katex';
import createMarkdownIt from 'markdown-it';
import type { MarkdownIt, StateBlock, StateCore, StateInline } from 'markdown-it';
import { attachmentAt } from '../../src/api/attachments.ts';
import { noteLinkAt, titleKey } from '../../src/notes/text/tags-and-links.ts';
import { completeAddress, isOpenable } from '../editor/addresses.ts';
import { beginsBlockFormula, formulaLimits, inlineFormulaAt, isDrawable } from '../editor/formula-syntax.ts';

/** `anchors`: the element ID for each `titleKey`. Links to other titles become text. */
export function createNoteRenderer(anchors: ReadonlyMap<string, string>): MarkdownIt {
  const markdown = createMarkdownIt({ html: false, linkify: true, breaks: true });
  markdown.inline.ruler.before('link', 'note_link', (state, isSilent) => noteLink(state, isSilent, anchors));
  markdown.inline.ruler.before('escape', 'formula', inlineFormula);
  markdown.block.ruler.before('fence', 'formula', blockFormula, { alt: ['paragraph', 'blockquote', 'list'] });
  markdown.core.ruler.push('tasks', tasks);

  const escape = (text: string): string => markdown.utils.escapeHtml(text);
  const linkStart = (written: string): string => {
    const address = completeAddress(written);
    return isOpenable(address) ? `<a href="${escape(address)}" rel="noreferrer">` : '<a>';
  };
  const { rules } = markdown.renderer;
  rules['link_open'] = (tokens, index) => linkStart(String(tokens[index]?.attrGet('href')));
  rules['image'] = (tokens, index) => {
    const address = String(tokens[index]?.attrGet('src'));
    const description = escape(tokens[index]?.content ?? '');
    if (attachmentAt(address) !== null) return `<img src="${address}" alt="${description}">`;
    // Loading a remote image would reveal the reader.
    return `${linkStart(address)}${description || escape(address)}</a>`;
  };
  return markdown;
}

function noteLink(state: StateInline, isSilent: boolean, anchors: ReadonlyMap<string, string>): boolean {
  const link = noteLinkAt(state.src, state.pos + (state.src[state.pos] === '!' ? 1 : 0));
  if (link === null || link.to > state.posMax) return false;
  state.pos = link.to;
  if (isSilent) return true;
  const anchor = anchors.get(titleKey(link.title));
  const text = state.md.utils.escapeHtml(link.label ?? state.src.slice(link.from + 2, link.to - 2));
  state.push('html_inline', '', 0).content = anchor === undefined ? text : `<a href="#${anchor}">${text}</a>`;
  return true;
}

function inlineFormula(state: StateInline, isSilent: boolean): boolean {
  const source = inlineFormulaAt(state.src, state.pos);
  if (source === null || state.pos + source.length > state.posMax) return false;
  state.pos += source.length;
  if (!isSilent) state.push('html_inline', '', 0).content = formula(state.md, source.slice(1, -1), false);
  return true;
}

function blockFormula(state: StateBlock, first: number, end: number, isSilent: boolean): boolean {
  const lines = (from: number, to: number): string => state.getLines(from, to, state.blkIndent, false).trim();
  const opening = lines(first, first + 1);
  if (!beginsBlockFormula(opening)) return false;
  if (isSilent) return true;
  let next = first + 1;
  for (let line = opening.slice(2); !line.endsWith('$$') && next < end; next += 1) line = lines(next, next + 1);
  const source = lines(first, next).replace(/^\$\$|\$\$$/g, '');
  state.push('html_block', '', 0).content = `<p>${formula(state.md, source, true)}</p>\n`;
  state.line = next;
  return true;
}

/** MathML needs no fonts or styles in the exported file. */
function formula(markdown: MarkdownIt, source: string, displayMode: boolean): string {
  const asText = `<code>${markdown.utils.escapeHtml(source)}</code>`;
  try {
    return isDrawable(source)
      ? katex.renderToString(source, { ...formulaLimits, displayMode, output: 'mathml' })
      : asText;
  } catch {
    return asText; // deep nesting without braces overflows the stack
  }
}

function tasks(state: StateCore): void {
  for (const [index, { content, children }] of state.tokens.entries()) {
    const item = state.tokens[index - 2];
    const mark = /^\[[ xX]\](?: |$)/.exec(content)?.[0];
    const text = children?.[0];
    if (item?.type !== 'list_item_open' || mark === undefined || text?.content.startsWith(mark) !== true) continue;
    item.attrSet('class', 'task');
    text.content = text.content.slice(mark.length);
    const box = new state.Token('html_inline', '', 0);
    box.content = `<span class="box">${mark[1] === ' ' ? '' : '✓'}</span>`;
    children?.unshift(box);
  }
}
