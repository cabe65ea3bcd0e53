import type { CompletionSource } from '@codemirror/autocomplete';
import { suggestMentions } from '../../../src/markdown/agenda/mentions.ts';
import type { LinkTargets } from '../preview/note-links.ts';
import { isCompletionAvailable } from './note-completion.ts';

/** Autocompletes the names of people in the group after `@`. */
export function mentionCompletion(targets: Pick<LinkTargets, 'people'>): CompletionSource {
  return (context) => {
    // Include earlier mentions, which affect whether an `@` right after them starts another one.
    const before = context.matchBefore(/.?[@＠].*/);
    if (before === null || !isCompletionAvailable(context, 'mentions')) return null;
    const found = suggestMentions(before.text, targets.people());
    if (found === null) return null;
    const options = found.names.map((name) => ({ label: `@${name}`, apply: `@${name} ` }));
    return { from: before.from + found.from, options, filter: false };
  };
}
