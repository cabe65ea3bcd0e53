import { limits } from '../types.ts';
import type { StampedText } from './lines.ts';
import type { StampedNote } from './stamped-note.ts';

export const maxFormerTitles = limits.titles - 1;

/** Adds titles that links may still use. Like a committed note, a draft remembers only the latest ones. */
export function withFormerTitles(version: StampedNote, titles: readonly StampedText[]): StampedNote {
  const all = [...(version.formerTitles ?? []), ...titles];
  const texts = all.map(({ text }) => text);
  const former = all.filter(
    ({ text }, i) => text !== '' && text !== version.title.text && texts.lastIndexOf(text) === i,
  );
  return former.length === 0 ? version : { ...version, formerTitles: former.slice(-maxFormerTitles) };
}

/** Returns the former titles, followed by the current one. */
export function allTitlesOf({ formerTitles = [], title }: Pick<StampedNote, 'formerTitles' | 'title'>): StampedText[] {
  return [...formerTitles, title];
}
