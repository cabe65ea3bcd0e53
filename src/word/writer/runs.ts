/** The one place where people's text enters the file. The text never becomes a field or a command of Word. */
import {
  ExternalHyperlink,
  ImportedXmlComponent,
  InternalHyperlink,
  Tab,
  TextRun,
  type IRunPropertiesOptions,
  type ParagraphChild,
} from 'docx';
import { hasRightToLeft, stretchesOf, type Direction } from '../../notes/markdown/direction.ts';

export type RunFormat = IRunPropertiesOptions;
export type HyperlinkTarget = { readonly address: string } | { readonly bookmark: string };

/** XML forbids these characters, and Word would refuse the whole file. The library removes the control characters. */
export const xmlText = (text: string): string => text.replace(/[\p{Cs}\ufffe\uffff]/gu, '\ufffd');

const lineBreak = (): TextRun => new TextRun({ break: 1 });
export const tab = (format: RunFormat = {}): TextRun => new TextRun({ ...format, children: [new Tab()] });

/**
 * Ends a run at each tab and line break. The library replaces keys such as `{bullets-0}` in the finished XML, so a run also ends
 * behind the brace of such a text.
 */
const endOfRun = /([\t\n])|(?<=\{)(?=[\w.-]{1,80}\})/;

/** Chinese shares these signs with English, and Word takes the narrow Latin ones unless it gets a hint. The ’ of "don’t" is none. */
const sharedPunctuation = /((?:[“”‘…—·]|(?<![a-z])’|’(?![a-z]))+)/i;

/** True if a text has at least as many Chinese characters as words in Latin letters. */
export function isChinese(text: string): boolean {
  const characters = text.match(/\p{sc=Han}/gu)?.length ?? 0;
  return characters > 0 && characters >= (text.match(/\p{sc=Latin}+/gu)?.length ?? 0);
}

/** Keeps all white space. `direction` and `isInChinese` describe the paragraph. `isDeleted`: the runs are in a tracked deletion. */
export function textRuns(
  text: string,
  format: RunFormat,
  direction: Direction,
  { isInChinese = isChinese(text), isDeleted = false } = {},
): TextRun[] {
  const runOf = (words: string, more: RunFormat = {}): TextRun =>
    // Never a string among `children`, where the library makes a field of the word CURRENT.
    new TextRun({ ...format, ...more, ...(isDeleted ? { children: [deletedText(words)] } : { text: words }) });
  const parts: (string | undefined)[] = xmlText(text).split(endOfRun);
  return parts.flatMap((part = '') => {
    if (part === '') return [];
    if (part === '\n') return lineBreak();
    if (part === '\t') return tab(format);
    // Word takes the direction from the run, not from its letters.
    if (direction === 'rtl' || hasRightToLeft(part))
      return stretchesOf(part, direction).map((each) => runOf(each.text, { rightToLeft: each.direction === 'rtl' }));
    if (!isInChinese) return runOf(part);
    const stretches = part.split(sharedPunctuation).filter((each) => each !== '');
    return stretches.map((each) => runOf(each, sharedPunctuation.test(each) ? { font: { hint: 'eastAsia' } } : {}));
  });
}

function deletedText(text: string): ImportedXmlComponent {
  const element = new ImportedXmlComponent('w:delText', { 'xml:space': 'preserve' });
  element.push(text);
  return element;
}

export function hyperlink(target: HyperlinkTarget, children: ParagraphChild[]): ParagraphChild {
  return 'address' in target
    ? new ExternalHyperlink({ link: target.address, children })
    : new InternalHyperlink({ anchor: target.bookmark, children });
}
