/** Reads a block of code, without the buttons, titles and line numbers that pages put around it. */
import type { Block } from '../../../../src/markdown/writing/content.ts';
import { attribute, childrenOf, classesOf, find, isElement, textOf, type HtmlElement } from './elements.ts';

export function codeOf(frame: HtmlElement): Block {
  const inner = find(frame, ({ tagName }) => tagName === 'code');
  // A title would be in its own element, so bare text beside the `code` element is part of the code.
  const hasOwnText = frame.childNodes.some((node) => !isElement(node) && textOf(node).trim() !== '');
  const isOnlyCode = find(frame, (each) => each.tagName === 'code' && each !== inner) === null;
  const code = inner !== null && isOnlyCode && !hasOwnText ? inner : frame;
  const outer = frame.parentNode !== null && 'tagName' in frame.parentNode ? [frame.parentNode] : [];
  const language = [code, frame, ...outer].map(languageOf).find((each) => each !== '') ?? '';
  return { type: 'code', language, text: linesOf(code).replaceAll('\u00a0', ' ').replace(/\n$/, '') };
}

function languageOf(element: HtmlElement): string {
  const named = /(?:^|\s)(?:language|lang|highlight-source)-([\w+#-]+)/.exec(classesOf(element))?.[1];
  return /^[\w+#-]*/.exec(named ?? attribute(element, 'data-language') ?? '')?.[0] ?? '';
}

function linesOf(element: HtmlElement): string {
  const hasLines = childrenOf(element, 'div', 'p', 'li', 'tr').length > 0;
  let text = '';
  for (const node of element.childNodes) {
    if (!isElement(node)) text += hasLines && textOf(node).trim() === '' ? '' : textOf(node);
    else if (node.tagName === 'br') text += '\n';
    else if (/^(?:div|p|li|tr)$/.test(node.tagName)) text += `${linesOf(node).replace(/\n$/, '')}\n`;
    else if (!isDecoration(node)) text += linesOf(node);
  }
  return text;
}

const isDecoration = (element: HtmlElement): boolean =>
  /^(?:button|svg|style|script)$/.test(element.tagName) ||
  /\b(?:linenos?|line-?number|gutter)\b(?!s)/.test(classesOf(element));
