/** The subcommands that print notes. Like the app, they include drafts and pending edits. */
import { findMember, memberOptions } from '../members/find-member.ts';
import { subcommand } from '../shared/subcommand.ts';
import { oneLine } from '../shared/terminal.ts';
import { findNote, formatNoteRow } from './find-note.ts';

/** The maximum number of tasks to request, so that the response fits in the member's 32 MiB per-client buffer. */
const maxTasks = 20_000;

export const list = subcommand({
  operands: '',
  description:
    'Lists notes, most recently changed first. Prints the ID, modification time and title, separated by tabs.',
  examples: ['raftpad list --tag travel | cut -f3'],
  options: { tag: { value: 'TAG', help: 'list only notes with this tag' }, ...memberOptions },
  async run({ options, terminal }) {
    const { member } = await findMember(options);
    let { notes } = await member.call('notes.list', {});
    if (options.tag !== undefined) {
      const tagged = new Set((await member.call('tags.notes', { tag: options.tag.replace(/^#/, '') })).notes);
      notes = notes.filter(({ note }) => tagged.has(note));
    }
    terminal.result({ notes }, notes.map(formatNoteRow));
    return 'done';
  },
});

export const cat = subcommand({
  operands: 'NOTE',
  description: 'Prints a note as Markdown. NOTE is its title or ID.',
  examples: ['raftpad cat "Fridge log" | tail -n 5'],
  options: {
    committed: { help: 'print the latest committed text (fails without a majority)' },
    ...memberOptions,
  },
  async run({ operands: [wanted = ''], options, terminal }) {
    const { member } = await findMember(options);
    // Catch up with the leader first, since this member may not have received the note yet.
    if (options.committed) await member.call('notes.list', { linearizable: true });
    const read = await member.call('notes.read', { note: await findNote(member, wanted), local: !options.committed });
    if (terminal.isJson) terminal.json(read);
    else terminal.text(read.text);
    return 'done';
  },
});

export const search = subcommand({
  operands: 'WORD…',
  dashedOperand: /^-[^-]/,
  description:
    'Searches with the same syntax as the app: "phrases", tag:NAME, is:task, and -WORD to exclude notes.\n' +
    'by:NAME, after:DATE and before:DATE find the notes that someone edited in a period.\n' +
    "Prints each note's ID, title and first match, separated by tabs. The best match comes first.",
  examples: [
    'raftpad search boats tag:travel',
    'raftpad search tents -draft | head -n 3',
    'raftpad search decided by:Ana after:2027-01-04',
  ],
  options: memberOptions,
  async run({ operands, options, terminal }) {
    const { member } = await findMember(options);
    const hits = (await member.call('search', { text: operands.join(' '), operators: true, all: true })).hits ?? [];
    const rows = hits.map(({ line, match }) => [line.note, line.title, match?.context ?? ''].map(oneLine).join('\t'));
    terminal.result({ hits }, rows);
    return 'done';
  },
});

export const tasks = subcommand({
  operands: '[NOTE]',
  description:
    'Lists the open tasks in all notes or in one note. Your own tasks come first, then tasks are sorted by date.\n' +
    'Prints the date, note title and task, separated by tabs.',
  examples: ['raftpad tasks --mine', 'raftpad tasks Minutes'],
  options: { mine: { help: "list only tasks that mention this laptop's name" }, ...memberOptions },
  async run({ operands: [wanted], options, terminal }) {
    const { member } = await findMember(options);
    const note = wanted === undefined ? undefined : await findNote(member, wanted);
    const result = await member.call('tasks.list', { note, mine: options.mine, limit: maxTasks });
    const rows = result.tasks.map(({ due, title, text }) => [due ?? '-', title, text].map(oneLine).join('\t'));
    terminal.result(result, rows);
    if (result.total > rows.length) terminal.remark(`Showing the first ${rows.length} of ${result.total} tasks.`);
    return 'done';
  },
});
