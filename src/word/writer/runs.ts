/** The only place where user text enters the file. It can never become a Word field or command. */
import {
  ExternalHyperlink,
  ImportedXmlComponent,
  InternalHyperlink,
  Tab,
  TextRun,
  type IRunPropertiesOptions,
  type ParagraphChild,
} from 'docx';
import { hasRightToLeft, directionalRunsOf, type Direction } from '../../markdown/direction.ts';

export type RunFormat = IRunPropertiesOptions;
export type HyperlinkTarget = { readonly address: string } | { readonly bookmark: string };

/**
 * Replaces characters that XML forbids, which would make Word reject the whole file. The library already removes
 * control characters.
 */
export const xmlText = (text: string): string => text.replace(/[\p{Cs}\ufffe\uffff]/gu, '\ufffd');

const lineBreak = (): TextRun => new TextRun({ break: 1 });
export const tab = (format: RunFormat = {}): TextRun => new TextRun({ ...format, children: [new Tab()] });

/**
 * Splits runs at tabs and line breaks. The library substitutes keys such as `{bullets-0}` in the finished XML, so text
 * that looks like one is also split after its brace.
 */
const endOfRun = /([\t\n])|(?<=\{)(?=[\w.-]{1,80}\})/;

/**
 * Punctuation that Chinese shares with English, for which Word uses narrow Latin glyphs unless given a hint. Excludes
 * the apostrophe in "don’t".
 */
const sharedPunctuation = /((?:[“”‘…—·]|(?<![a-z])’|’(?![a-z]))+)/i;

/** True if a text has at least as many Chinese characters as words in Latin letters. */
export function isChinese(text: string): boolean {
  const characters = text.match(/\p{sc=Han}/gu)?.length ?? 0;
  return characters > 0 && characters >= (text.match(/\p{sc=Latin}+/gu)?.length ?? 0);
}

/**
 * Converts text to runs, preserving all whitespace. `direction` and `isInChinese` describe the paragraph. Set
 * `isDeleted` inside a tracked deletion.
 */
export function textRuns(
  text: string,
  format: RunFormat,
  direction: Direction,
  { isInChinese = isChinese(text), isDeleted = false } = {},
): TextRun[] {
  const runOf = (words: string, more: RunFormat = {}): TextRun =>
    // Never pass a string in `children`, where the library turns the word CURRENT into a field.
    new TextRun({ ...format, ...more, ...(isDeleted ? { children: [deletedText(words)] } : { text: words }) });
  const parts: (string | undefined)[] = xmlText(text).split(endOfRun);
  return parts.flatMap((part = '') => {
    if (part === '') return [];
    if (part === '\n') return lineBreak();
    if (part === '\t') return tab(format);
    // Word takes the direction from the run, not from its letters.
    if (direction === 'rtl' || hasRightToLeft(part))
      return directionalRunsOf(part, direction).map((each) =>
        runOf(each.text, { rightToLeft: each.direction === 'rtl' }),
      );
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
