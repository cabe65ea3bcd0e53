/** Offers days after `@`, and offers to turn a day that is typed in a task into a date. Loads the parser on first use. */
import type { CompletionSource } from '@codemirror/autocomplete';
import { isCompletionAvailable } from '../commands/note-completion.ts';
import type { LinkTargets } from '../preview/note-links.ts';
import { isInTask } from './date-chips.ts';
import type { dayOptions } from './day-options.ts';

let loaded: typeof dayOptions | undefined;

/** Not in an address such as `me@tomorrow.org`. Chinese has no space before the sign. */
const afterSign = /(?<![\p{sc=Latin}\p{sc=Cyrillic}\p{sc=Greek}\d_+/\\@-])[@＠](?! )[^@＠]{0,30}$/u;
const unfinishedLink = /\[\[[^[\]]*/;

/** List it after the source of people, who then rank above the days. */
export function dayCompletion(targets: Pick<LinkTargets, 'names'>): CompletionSource {
  return (context) => {
    const signed = context.matchBefore(afterSign);
    const isWanted = signed !== null || isInTask(context.state, context.pos);
    if (!isWanted || !isCompletionAvailable(context, 'mentions') || context.matchBefore(unfinishedLink)) return null;
    // The menu ignores Enter while it awaits a promise.
    if (loaded !== undefined) return loaded(context, signed, targets.names());
    return import('./day-options.ts').then((module) => {
      loaded = module.dayOptions;
      return loaded(context, signed, targets.names());
    });
  };
}
