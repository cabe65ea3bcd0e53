/** The days in the completion menu. Each inserts an ISO date. */
import type { Completion, CompletionContext, CompletionResult } from '@codemirror/autocomplete';
import type { GroupNames } from '../../../src/markdown/agenda/mentions.ts';
import { i18n } from '../../i18n/i18n.svelte.ts';
import { asTypedOption } from '../commands/note-completion.ts';
import { isInTask } from './date-chips.ts';
import { insertDate, pickDate } from './date-picker.ts';
import { daysBeginningWith, daysNearEnd, isWorthConverting, type DayReader, type NamedDay } from './typed-days.ts';

/** The text from an `@` to the cursor. */
interface SignedText {
  readonly from: number;
  readonly text: string;
}

const pickerNames = ['', 'date', '日期'];

export function dayOptions(
  context: CompletionContext,
  signed: SignedText | null,
  names: GroupNames,
): CompletionResult | null {
  return daysAfterSign(signed, names) ?? daysInTask(context, names);
}

function daysAfterSign(match: SignedText | null, names: GroupNames): CompletionResult | null {
  // `@Tom` and `@May 5` mention someone, if the group has such a person.
  if (match === null || names.mentionsIn(match.text).length > 0) return null;
  const typed = match.text.slice(1);
  const picker: Completion = {
    label: i18n.messages.dates.pick,
    apply: (view, _option, from, to) => pickDate(view, { from, to }, null),
  };
  const asksForPicker = pickerNames.includes(typed.toLowerCase());
  const options = [
    ...daysBeginningWith(typed, reader()).map((each) => optionOf(each)),
    ...(asksForPicker ? [picker] : []),
  ];
  return options.length === 0 ? null : { from: match.from, options, filter: false };
}

function daysInTask(context: CompletionContext, names: GroupNames): CompletionResult | null {
  const { state, pos } = context;
  const text = context.matchBefore(/.{1,80}/)?.text ?? '';
  if (!isInTask(state, pos) || /\w/.test(state.sliceDoc(pos, pos + 1))) return null;
  const afterMentions = text.slice(names.mentionsIn(text).at(-1)?.to ?? 0);
  const { days: found, to } = daysNearEnd(afterMentions, reader());
  if (found[0] === undefined) return null;
  const phrase = found[0].name;
  const tail = afterMentions.slice(to);
  const from = pos - phrase.length - tail.length;
  if (!isWorthConverting(found[0], state.sliceDoc(state.doc.lineAt(pos).from, from))) return null;
  const keep = { ...asTypedOption(phrase + tail), displayLabel: i18n.messages.formatting.keepText };
  const options = found.map((each, index) => ({
    ...optionOf(each, tail.length),
    displayLabel: i18n.messages.dates.due(i18n.calendarDay(each.day, 'short')),
    detail: index === 0 ? 'Tab' : '',
  }));
  return { from, options: [keep, ...options], filter: false };
}

/** `keptLength` characters before the cursor follow the day's name, and stay. */
function optionOf({ name, day }: NamedDay, keptLength = 0): Completion {
  return {
    // The menu drops an option whose label repeats another's.
    label: `${name} ${day}`,
    displayLabel: name,
    detail: i18n.calendarDay(day, 'short'),
    apply: (view, _option, from, to) => insertDate(view, { from, to: to - keptLength }, day),
  };
}

const reader = (): DayReader => ({
  now: new Date(),
  language: i18n.language,
  isDayFirst: i18n.formats.isDayFirst,
});
