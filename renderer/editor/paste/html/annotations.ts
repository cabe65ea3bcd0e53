/** Recognises the footnotes and comments of office programs. */
import { attribute, childrenOf, classesOf, find, isElement, type HtmlElement, type HtmlNode } from './elements.ts';
import type { Style } from './styles.ts';

/** Writer's number in front of the text of a footnote or an endnote. Only its style sets it apart from that text. */
export const isNumberOfFootnote = (element: HtmlElement): boolean => /^sd(?:foot|end)notesym$/.test(classesOf(element));

/** True for the second of two references to footnotes in a row. Without a comma, 1 and 2 would read as 12. */
export function followsReference(element: HtmlElement): boolean {
  const isReference = (node: HtmlNode | undefined): boolean =>
    node !== undefined && isElement(node) && /^sd(?:foot|end)noteanc$/.test(classesOf(node));
  if (!isReference(element)) return false;
  const siblings = element.parentNode?.childNodes ?? [];
  return isReference(siblings[siblings.indexOf(element) - 1]);
}

/** True for the text of a comment, or the sign that stands for one, in Word, Excel and Calc. */
export function isOfficeComment(element: HtmlElement, style: Style): boolean {
  const isNamed = /\b(?:MsoCommentReference|msocomanchor|msocomanch|comment-indicator)\b/.test(classesOf(element));
  return isNamed || element.tagName === 'comment' || style.get('mso-element') === 'comment-list';
}

/** Writer writes the comments of people as comments of HTML. In a web page, these are only remarks of its programmers. */
export function hasWriterComments(root: HtmlElement): boolean {
  const isGenerator = (element: HtmlElement): boolean =>
    element.tagName === 'meta' && /^(?:Libre|Open|Collabora ?)Office/i.test(attribute(element, 'content') ?? '');
  const [body] = childrenOf(root, 'body');
  return body !== undefined && find(root, isGenerator) !== null && hasComment(body);
}

/** Windows puts two comments around the copied part. */
function hasComment(node: HtmlNode): boolean {
  if (isElement(node)) return node.childNodes.some(hasComment);
  return 'data' in node && !/^\s*(?:(?:Start|End)Fragment\s*)?$/.test(node.data);
}
