/** The one place where people's text enters the file. The text never becomes a field or a command of Word. */
import {
  ExternalHyperlink,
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

export const lineBreak = (): TextRun => new TextRun({ break: 1 });
export const tab = (format: RunFormat = {}): TextRun => new TextRun({ ...format, children: [new Tab()] });

/**
 * Ends a run at each tab and line break. The library replaces keys such as `{bullets-0}` in the finished XML, so a run also ends
 * behind the brace of such a text.
 */
const endOfRun = /([\t\n])|(?<=\{)(?=[\w.-]{1,80}\})/;

/** Keeps all white space. `direction`: that of the paragraph. */
export function textRuns(text: string, format: RunFormat, direction: Direction): TextRun[] {
  const parts: (string | undefined)[] = xmlText(text).split(endOfRun);
  return parts.flatMap((part = '') => {
    if (part === '') return [];
    if (part === '\n') return lineBreak();
    if (part === '\t') return tab(format);
    // Always `text`: among `children`, the library makes a field of the word CURRENT.
    if (direction === 'ltr' && !hasRightToLeft(part)) return new TextRun({ ...format, text: part });
    // Word takes the direction from the run, not from its letters.
    return stretchesOf(part, direction).map(
      (stretch) => new TextRun({ ...format, text: stretch.text, rightToLeft: stretch.direction === 'rtl' }),
    );
  });
}

export function hyperlink(target: HyperlinkTarget, children: ParagraphChild[]): ParagraphChild {
  return 'address' in target
    ? new ExternalHyperlink({ link: target.address, children })
    : new InternalHyperlink({ anchor: target.bookmark, children });
}
