import type { ChangeJson } from '../notes/types.ts';
import {
  criticMarksIn,
  mayHaveCriticMarks,
  readComment,
  withoutCriticMarks,
  stripTruncatedComment,
} from '../notes/text/critic-marks.ts';
import { readRewording, type SuggestedWording } from './suggestions.ts';
import { surrogateSafeLength } from '../notes/text/unicode.ts';

const shownLength = 80;
const shownWordingLength = 200;

export interface EditDescription {
  /** Up to 80 UTF-16 code units of the inserted text, with ` … ` between separate insertions. */
  readonly inserted: string;
  readonly deletedLength: number;
  /** See `LogLine`. */
  readonly withoutMarkup?: string;
  readonly suggestion?: SuggestedWording;
}

/** Describes an edit for the log view. Accepts invalid changes, because the log may contain them. */
export function describeEdit(changes: ChangeJson): EditDescription {
  const replacements = changes.filter((part) => typeof part !== 'number');
  const insertions = replacements.map(([, ...lines]) => lines.join('\n'));
  const deletedLength = replacements.reduce((sum, [deleted]) => sum + deleted, 0);
  const inserted = excerptOf(insertions);
  if (!mayHaveCriticMarks(inserted)) return { inserted, deletedLength };

  const words = excerptOf(insertions.map((text) => stripTruncatedComment(withoutCriticMarks(text))));
  const comment = words === '' ? criticMarksIn(insertions.join('')).find(({ type }) => type === 'comment') : undefined;
  if (comment === undefined) return { inserted, deletedLength, withoutMarkup: words };
  const { text } = readComment(comment.source);
  return { inserted, deletedLength, withoutMarkup: excerptOf([text]), ...describeSuggestion(text) };
}

/** Shortens each side of a suggestion separately, so that a list can still render both. Empty for an ordinary comment. */
export function describeSuggestion(comment: string): { readonly suggestion?: SuggestedWording } {
  const wording = readRewording({ text: comment });
  if (wording === null) return {};
  const { before, after } = wording;
  return { suggestion: { before: shorten(before, shownWordingLength), after: shorten(after, shownWordingLength) } };
}

function excerptOf(insertions: readonly string[]): string {
  const shown = insertions.filter((text) => text !== '').slice(0, shownLength);
  return shorten(shown.join(' … '), shownLength);
}

function shorten(text: string, maxLength: number): string {
  return text.length <= maxLength ? text : `${text.slice(0, surrogateSafeLength(text, maxLength - 1))}…`;
}
