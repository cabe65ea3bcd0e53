/** Every view that shows a thread as text, rather than as a card, gets that text here, so that none shows the stored form. */
import { mayHaveCriticMarks, readComment } from '../notes/text/critic-marks.ts';
import { readRewording, type SuggestedWording } from '../text/suggestions.ts';
import { criticMarksOf } from './note-comments.ts';
import { ParsedNote } from './parsed-note.ts';
import { readableWording } from './readable-text.ts';

/** Returns a suggestion without Markdown, and any other comment unchanged. */
export function readableComment(text: string): string {
  const wording = readRewording({ text });
  return wording === null ? text : readableSuggestion(wording);
}

export function readableSuggestion(wording: SuggestedWording): string {
  return readableSides(wording)
    .slice(wording.before === '' ? 1 : 0)
    .map((side) => `“${side}”`)
    .join(' → ');
}

export function readableSides(wording: SuggestedWording): string[] {
  const readable = readableWording(wording);
  return (['before', 'after'] as const).map((side) =>
    readable[side].textOf({ from: 0, to: wording[side].length }).replace(/[^\S\n]+/g, ' '),
  );
}

/** Rewrites each comment as text after its passage, for a view that shows a note's source. */
export const inlineCommentsAsText = (text: string): string => inlineComments(text, (words) => words);

/** Like `inlineCommentsAsText`, for a view that formats the result. */
export const inlineCommentsAsMarkdown = (text: string): string =>
  inlineComments(text, (words) => words.replace(/\s+/g, ' ').replace(/[\\`*_~=[\]<>|$%{}&#]/g, '\\$&'));

function inlineComments(text: string, escape: (words: string) => string): string {
  if (!mayHaveCriticMarks(text)) return text;
  let result = '';
  let done = 0;
  for (const { type, from, to, source } of criticMarksOf(ParsedNote.of(text))) {
    result += text.slice(done, from) + (type === 'comment' ? `〔${escape(signedText(source))}〕` : '');
    done = to;
  }
  return result + text.slice(done);
}

function signedText(source: string): string {
  const { signature, text } = readComment(source);
  return `${signature === null ? '' : `${signature.name}: `}${readableComment(text)}`;
}
