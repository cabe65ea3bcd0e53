/**
 * Detects body text that is marked up as a heading. Legal templates use heading styles or outline levels to number
 * their clauses, which still look like body text in Word.
 */
import type { WordStyles } from './styles.ts';
import { childAt, findAll, plainTextOf, valueAt, type WordElement } from './xml.ts';

/** Lengths in Latin characters. A Chinese character counts as three. */
const maxHeadingLength = 200;
const minSentenceLength = 20;

/** Returns the paragraphs that are marked as headings, but read as body text. */
export function bodyTextAmongHeadings(body: WordElement, styles: WordStyles): Set<WordElement> {
  const headings = findAll(body, 'p').flatMap((element) => {
    const properties = childAt(element, 'pPr');
    const role = styles.roleOf(properties);
    if (role.type !== 'heading') return [];
    const text = plainTextOf(element).trim();
    const { length } = text.replace(/\p{sc=Han}/gu, '...');
    const isSentence = length >= minSentenceLength && /[.;。；]$/.test(text);
    const isProse = length > maxHeadingLength || (isSentence && !styles.isBuiltInHeading(properties));
    return { element, text, isProse, style: `${valueAt(properties, 'pStyle')} ${role.level}` };
  });
  // A short clause looks like a heading, so judge it by the other paragraphs that have the same style.
  const proseStyles = new Set(headings.filter(({ isProse }) => isProse).map(({ style }) => style));
  const found = [...proseStyles].flatMap((proseStyle) => {
    const ofStyle = headings.filter(({ style }) => style === proseStyle);
    const share = ofStyle.filter(({ isProse }) => isProse).length / ofStyle.length;
    return ofStyle.filter(({ isProse, text }) => isProse || share > 0.5 || /[.,;:。，；：]$|; \w+$/.test(text));
  });
  return new Set(found.map(({ element }) => element));
}
