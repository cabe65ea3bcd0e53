import type { SuggestedWording } from '../../../src/notes/text/suggestions.ts';
import { readableWording } from './readable-text.ts';

/** Returns a suggestion as one line without Markdown. */
export function readableSuggestion(wording: SuggestedWording): string {
  return readableSides(wording)
    .map((side) => `“${side}”`)
    .join(' → ');
}

export function readableSides(wording: SuggestedWording): string[] {
  const readable = readableWording(wording);
  return (['before', 'after'] as const).map((side) =>
    readable[side].textOf({ from: 0, to: wording[side].length }).replace(/\s+/g, ' '),
  );
}
