import { addDays, dayAt, type Day } from '../../api/shared/calendar.ts';
import { dayOfTitle } from '../../markdown/agenda/written-dates.ts';
import { findMember, memberOptions, warnOfProblems } from '../members/find-member.ts';
import { CommandFailure } from '../shared/failure.ts';
import { inputOptions } from '../shared/input.ts';
import { subcommand } from '../shared/subcommand.ts';
import { appendInput, committedOption } from './writing.ts';

export const today = subcommand({
  operands: '[TEXT…]',
  description:
    "Prints today's note. With TEXT or --file, adds lines to it instead, and - reads them from standard input.\n" +
    'The first line of a day creates its note from the daily template.',
  examples: [
    'raftpad today "- Fixed the pump"',
    'raftpad today --date yesterday',
    'tail -f pump.log | raftpad today -',
  ],
  options: {
    date: { value: 'DAY', help: 'use another day: yesterday, tomorrow, or a date such as 2027-01-20' },
    ...inputOptions,
    ...committedOption,
    ...memberOptions,
  },
  async run({ operands: words, options, terminal }) {
    const chosen = options.date === undefined ? null : parseDay(options.date);
    // A pipe can stay open past midnight.
    const currentDate = (): Day => chosen ?? dayAt(Date.now());
    const { member, status } = await findMember(options);
    if (words.length > 0 || options.file !== undefined) {
      warnOfProblems(status, terminal);
      const noteOf = async (): Promise<string> => (await member.call('notes.startDay', { date: currentDate() })).note;
      terminal.result(await appendInput(member, noteOf, { words, options, terminal }), []);
      return 'done';
    }
    const date = currentDate();
    if (options.committed) await member.call('notes.list', { linearizable: true });
    const { state, note } = await member.call('notes.day', { date });
    if (state !== 'written')
      throw new CommandFailure('notFound', state === 'in-bin' ? `${date} is in the bin.` : `${date} has no note yet.`);
    const read = await member.call('notes.read', { note, local: !options.committed });
    if (terminal.isJson) terminal.json(read);
    else terminal.text(read.text);
    return 'done';
  },
});

function parseDay(written: string): Day {
  const position = ['yesterday', 'today', 'tomorrow'].indexOf(written);
  const day = position === -1 ? dayOfTitle(written) : addDays(dayAt(Date.now()), position - 1);
  if (day === null) throw new CommandFailure('usage', `“${written}” is not a day. Write it as 2027-01-20.`);
  return day;
}
