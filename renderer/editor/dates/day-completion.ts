/** Offers days after `@`, and offers to turn a day that is typed in a task into a date. Both insert an ISO date. */
import type { Completion, CompletionContext, CompletionResult, CompletionSource } from '@codemirror/autocomplete';
import type { GroupNames } from '../../../src/markdown/agenda/mentions.ts';
import { dayOfTitle } from '../../../src/markdown/agenda/written-dates.ts';
import { i18n } from '../../i18n/i18n.svelte.ts';
import { asTypedOption, isCompletionAvailable } from '../commands/note-completion.ts';
import type { LinkTargets } from '../preview/note-links.ts';
import { isInTask } from './date-chips.ts';
import { insertDate, pickDate } from './date-picker.ts';
import type * as TypedDays from './typed-days.ts';

let parser: typeof TypedDays | undefined;

/** Not in an address such as `me@tomorrow.org`. Chinese has no space before the sign. */
const afterSign = /(?<![\p{sc=Latin}\p{sc=Cyrillic}\p{sc=Greek}\d_+/\\@-])[@＠](?! )[^@＠]{0,30}$/u;
const pickerNames = ['', 'date', '日期'];
const unfinishedLink = /\[\[[^[\]]*/;

/** List it after the source of people, who then rank above the days. */
export function dayCompletion(targets: Pick<LinkTargets, 'names'>): CompletionSource {
  return (context) => {
    const isWanted = context.matchBefore(afterSign) !== null || isInTask(context.state, context.pos);
    if (!isWanted || !isCompletionAvailable(context, 'mentions') || context.matchBefore(unfinishedLink)) return null;
    const offer = (loaded: typeof TypedDays): CompletionResult | null =>
      daysAfterSign(context, targets.names(), loaded) ?? daysInTask(context, targets.names(), loaded);
    // The menu ignores Enter while it awaits a promise.
    return parser === undefined ? import('./typed-days.ts').then((loaded) => offer((parser = loaded))) : offer(parser);
  };
}

function daysAfterSign(context: CompletionContext, names: GroupNames, days: typeof TypedDays): CompletionResult | null {
  const match = context.matchBefore(afterSign);
  // `@Tom` and `@May 5` mention someone, if the group has such a person.
  if (match === null || names.mentionsIn(match.text).length > 0) return null;
  const typed = match.text.slice(1);
  const picker: Completion = {
    label: i18n.messages.days.pick,
    apply: (view, _option, from, to) => pickDate(view, { from, to }, null),
  };
  const asksForPicker = pickerNames.includes(typed.toLowerCase());
  const options = [...days.daysBeginningWith(typed, reader()).map(optionOf), ...(asksForPicker ? [picker] : [])];
  return options.length === 0 ? null : { from: match.from, options, filter: false };
}

function daysInTask(context: CompletionContext, names: GroupNames, days: typeof TypedDays): CompletionResult | null {
  const { state, pos } = context;
  const text = context.matchBefore(/.{1,80}/)?.text ?? '';
  if (!isInTask(state, pos) || /\w/.test(state.sliceDoc(pos, pos + 1))) return null;
  const found = days.daysAtEnd(text.slice(names.mentionsIn(text).at(-1)?.to ?? 0), reader());
  const phrase = found[0]?.name;
  // A date that already counts needs no conversion.
  if (phrase === undefined || dayOfTitle(phrase) !== null) return null;
  const keep = { ...asTypedOption(phrase), displayLabel: i18n.messages.formatting.keepText };
  const options = found.map((each, index) => ({
    ...optionOf(each),
    displayLabel: i18n.messages.days.due(i18n.calendarDay(each.day, 'short')),
    detail: index === 0 ? 'Tab' : '',
  }));
  return { from: pos - phrase.length, options: [keep, ...options], filter: false };
}

function optionOf({ name, day }: TypedDays.NamedDay): Completion {
  return {
    // The menu drops an option whose label repeats another's.
    label: `${name} ${day}`,
    displayLabel: name,
    detail: i18n.calendarDay(day, 'short'),
    apply: (view, _option, from, to) => insertDate(view, { from, to }, day),
  };
}

const reader = (): TypedDays.DayReader => ({
  now: new Date(),
  language: i18n.language,
  isDayFirst: i18n.formats.isDayFirst,
});
