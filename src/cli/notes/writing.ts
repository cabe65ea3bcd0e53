/** The subcommands that write text. They succeed as soon as it is on the member's disk, even without a majority. */
import { isValidTitle } from '../../notes/text/names.ts';
import { limits } from '../../notes/types.ts';
import { findMember, memberOptions, warnOfProblems } from '../members/find-member.ts';
import type { RunningMember } from '../members/running-member.ts';
import { CommandFailure } from '../shared/failure.ts';
import { inputOptions, isTextGiven, readInput, readInputLines, type InputOptions } from '../shared/input.ts';
import { isSameName } from '../shared/names.ts';
import { subcommand } from '../shared/subcommand.ts';
import type { Terminal } from '../shared/terminal.ts';
import { findNote } from './find-note.ts';
import { reportNewlyShared } from './newly-shared.ts';

export const committedOption = {
  committed: { help: 'wait until a majority has stored the text (gives up after 10 s without progress)' },
} as const;

export const create = subcommand({
  operands: 'TITLE [TEXT…]',
  description: 'Creates a note and prints its ID. Without TEXT, the text comes from --file, or from a pipe.',
  examples: ['raftpad new "Fridge log" "Degrees in the lab"', 'raftpad new Minutes --file minutes.md'],
  options: { ...inputOptions, ...committedOption, ...memberOptions },
  async run({ operands: [title = '', ...words], options, terminal }) {
    if (!isValidTitle(title))
      throw new CommandFailure(
        'usage',
        `A title is one line of at most ${limits.titleLength} characters. Nothing was created. Put the text after the title.`,
      );
    const { member, status } = await findMember(options);
    const text = await textOfNewNote(words, options);
    if (text.length > limits.noteLength)
      throw new CommandFailure('refused', 'A note can have at most a million characters. Nothing was created.');
    const { notes } = await member.call('notes.list', {});
    const { committed } = options;
    const created = await member.call('notes.create', { title });
    const { note } = created;
    const splices = [{ from: 0, to: 0, insert: text }];
    const written = text === '' ? created : await member.call('notes.edit', { note, splices, committed });
    const shared = written.shared ?? created.shared;
    await reportNewlyShared(member, terminal, shared);
    if (text === '' && committed && created.index === null)
      throw new CommandFailure('unconfirmed', 'The note is saved locally and is waiting for a majority.', { note });
    terminal.result({ note, title, shared }, [note]);
    if (notes.some((other) => isSameName(other.title, title)))
      terminal.remark('Another note has the same title, so refer to the new one by its ID.');
    warnOfProblems(status, terminal);
    return 'done';
  },
});

export const append = subcommand({
  operands: 'NOTE [TEXT…]',
  description:
    'Adds whole lines to the end of a note, even while others are editing it. NOTE is its title or ID.\n' +
    'Without TEXT, the lines come from --file, or from standard input as they arrive.',
  examples: ['raftpad append Shopping "- [ ] Milk"', 'tail -f sensor.log | raftpad append "Fridge log"'],
  options: { ...inputOptions, ...committedOption, ...memberOptions },
  async run({ operands: [wanted = '', ...words], options, terminal }) {
    const { member, status } = await findMember(options);
    const note = await findNote(member, wanted);
    warnOfProblems(status, terminal);
    const appended = await appendInput(member, () => Promise.resolve(note), { words, options, terminal });
    terminal.result({ ...appended, note }, []);
    return 'done';
  },
});

interface AppendedInput {
  readonly words: readonly string[];
  readonly options: InputOptions & { readonly committed?: boolean | undefined };
  readonly terminal: Terminal;
}

/** Asks `noteOf` for each batch of lines. The result's `note` is the last one, or null if there was no input. */
export async function appendInput(
  member: RunningMember,
  noteOf: () => Promise<string>,
  { words, options, terminal }: AppendedInput,
): Promise<{ note: string | null; index: number | null; shared: readonly string[] | undefined }> {
  let note: string | null = null;
  let index: number | null = null;
  let shared: readonly string[] | undefined;
  for await (const text of linesToAppend(words, options, terminal)) {
    note = await noteOf();
    const result = await member.call('notes.append', { note, text, committed: options.committed });
    await reportNewlyShared(member, terminal, result.shared);
    index = result.index;
    shared ??= result.shared;
  }
  return { note, index, shared };
}

async function textOfNewNote(words: readonly string[], input: InputOptions): Promise<string> {
  if (isTextGiven(words, input.file)) return `${words.join(' ')}\n`;
  const isEmptyNote = words.length === 0 && input.file === undefined && process.stdin.isTTY;
  return isEmptyNote ? '' : await readInput(input);
}

async function* linesToAppend(
  words: readonly string[],
  input: InputOptions,
  terminal: Terminal,
): AsyncGenerator<string> {
  if (isTextGiven(words, input.file)) {
    yield words.join(' ');
  } else if (input.file !== undefined) {
    const text = await readInput(input);
    if (text !== '') yield text;
  } else {
    if (process.stdin.isTTY) terminal.remark('Type the lines to add, then press Ctrl+D (Ctrl+Z on Windows).');
    yield* readInputLines(input.encoding);
  }
}
