/** The subcommands that print notes. They show what the app would show, with drafts and waiting edits. */
import { findMember, memberOptions } from '../members/find-member.ts';
import { subcommand } from '../shared/subcommand.ts';
import { oneLine } from '../shared/terminal.ts';
import { findNote, rowOf } from './find-note.ts';

/** The answer must fit into the 32 MiB that a member keeps for a client. */
const maxTasks = 20_000;

export const list = subcommand({
  operands: '',
  description:
    'Lists the notes, last changed first: the ID, the time of the change and the title, with tabs between them.',
  examples: ['raftpad list --tag travel | cut -f3'],
  options: { tag: { value: 'TAG', help: 'only the notes with this tag' }, ...memberOptions },
  async run({ options, terminal }) {
    const { member } = await findMember(options);
    let { notes } = await member.call('notes.list', {});
    if (options.tag !== undefined) {
      const tagged = new Set((await member.call('tags.notes', { tag: options.tag.replace(/^#/, '') })).notes);
      notes = notes.filter(({ note }) => tagged.has(note));
    }
    terminal.result({ notes }, notes.map(rowOf));
    return 'done';
  },
});

export const cat = subcommand({
  operands: 'NOTE',
  description: 'Prints the Markdown of a note. NOTE is its title or ID.',
  examples: ['raftpad cat "Fridge log" | tail -n 5'],
  options: {
    committed: { help: 'print the newest text that a majority has, and fail without a majority' },
    ...memberOptions,
  },
  async run({ operands: [wanted = ''], options, terminal }) {
    const { member } = await findMember(options);
    // The note itself may be newer than the list of this member.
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
    'Searches as the app does, also for "phrases", tag:NAME and is:task. -WORD leaves notes out.\n' +
    'Prints the ID, the title and the first match of each note, with tabs between them. The best note comes first.',
  examples: ['raftpad search boats tag:travel', 'raftpad search tents -draft | head -n 3'],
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
    'Lists the open tasks of all notes, or of one. Those for this laptop come first, and then they follow by date.\n' +
    'Prints the date, the title of the note and the task, with tabs between them.',
  examples: ['raftpad tasks --mine', 'raftpad tasks Minutes'],
  options: { mine: { help: 'only the tasks that mention the name of this laptop' }, ...memberOptions },
  async run({ operands: [wanted], options, terminal }) {
    const { member } = await findMember(options);
    const note = wanted === undefined ? undefined : await findNote(member, wanted);
    const result = await member.call('tasks.list', { note, mine: options.mine, limit: maxTasks });
    const rows = result.tasks.map(({ due, title, text }) => [due ?? '-', title, text].map(oneLine).join('\t'));
    terminal.result(result, rows);
    if (result.total > rows.length) terminal.remark(`These are the first ${rows.length} of ${result.total} tasks.`);
    return 'done';
  },
});
