import type { MemberProcess } from './harness.ts';

/** A longer timeout for API calls. The default is ten seconds, and an election on a stalled machine can take longer. */
export const longTimeout = { timeoutMs: 45_000 } as const;

/** Creates a note and inserts the texts one after the other, each at the start. */
export async function writeNote(
  member: Pick<MemberProcess, 'call'>,
  title: string,
  ...texts: readonly string[]
): Promise<string> {
  const { note } = await member.call('notes.create', { title });
  for (const text of texts) {
    await member.call('notes.edit', {
      note,
      splices: [{ from: 0, to: 0, insert: text }],
      committed: true,
      ...longTimeout,
    });
  }
  return note;
}

/** Returns the title and text of every committed note, by title. */
export function notesOf(member: MemberProcess): Promise<[string, string][]> {
  return notesBy(member, { linearizable: true });
}

/** Like `notesOf`, but reads locally, without consulting the other members. */
export function localNotesOf(member: MemberProcess): Promise<[string, string][]> {
  return notesBy(member, {});
}

async function notesBy(member: MemberProcess, how: { readonly linearizable?: boolean }): Promise<[string, string][]> {
  const { notes } = await member.call('notes.list', how);
  const read = await Promise.all(notes.map(({ note }) => member.call('notes.read', { note })));
  return read.map(({ title, text }): [string, string] => [title, text]).sort();
}

/** Throws unless all members have the same notes at the same log entry. */
export async function expectSameNotes(members: readonly MemberProcess[], retries = 3): Promise<void> {
  const commitIndex = async (): Promise<number> =>
    Math.max(...(await Promise.all(members.map(async (member) => (await member.now()).cluster?.commitIndex ?? 0))));
  const before = await commitIndex();
  const states = await Promise.all(
    members.map(async (member) => {
      const { notes } = await member.call('notes.list', { linearizable: true });
      const texts = await Promise.all(
        notes.map(({ note }) => member.call('notes.read', { note, linearizable: true, ...longTimeout })),
      );
      return JSON.stringify(texts.sort((a, b) => (a.note < b.note ? -1 : 1)));
    }),
  );
  if (new Set(states).size === 1) return;
  // The reads are not simultaneous, and a colleague's draft can be committed although no member has an edit waiting.
  if (retries > 0 && (await commitIndex()) > before) return expectSameNotes(members, retries - 1);
  throw new Error(`the members have different notes:\n${states.join('\n')}`);
}

export async function readText(member: MemberProcess, note: string): Promise<string> {
  return (await member.call('notes.read', { note, linearizable: true, ...longTimeout })).text;
}

export async function appendText(member: MemberProcess, note: string, insert: string): Promise<void> {
  const { text } = await member.call('notes.read', { note, local: true, linearizable: true, ...longTimeout });
  await member.call('notes.edit', {
    note,
    splices: [{ from: text.length, to: text.length, insert }],
    committed: true,
    ...longTimeout,
  });
}
