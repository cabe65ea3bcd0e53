import type { NoteLine } from '../../api/contract.ts';
import type { RunningMember } from '../members/running-member.ts';
import { CommandFailure } from '../shared/failure.ts';
import { isSameName, plainName } from '../shared/names.ts';
import { localTime, oneLine } from '../shared/terminal.ts';

const maxSuggestions = 10;

/**
 * Returns the ID of the note with this ID or title. The exact title wins over one that differs in case.
 *
 * @throws CommandFailure if no note fits, or several
 */
export async function findNote(member: RunningMember, wanted: string): Promise<string> {
  // An unset variable of the shell must not choose the note without a title.
  if (wanted.trim() === '') throw new CommandFailure('usage', 'The title is empty. For an untitled note, use its ID.');
  const notes = await candidatesFor(member, wanted);
  const rules: readonly ((line: NoteLine) => boolean)[] = [
    ({ note }) => note === wanted,
    ({ title }) => title === wanted,
    ({ title }) => isSameName(title, wanted),
  ];
  for (const rule of rules) {
    const [first, ...others] = notes.filter(rule);
    if (first === undefined) continue;
    if (others.length === 0) return first.note;
    throw withCandidates('ambiguous', `Several notes are called “${wanted}”. Use an ID:`, [first, ...others]);
  }
  const similar = notes.filter(({ title }) => plainName(title).includes(plainName(wanted))).slice(0, maxSuggestions);
  const advice = similar.length === 0 ? '“raftpad list” shows all notes.' : 'These have a similar title:';
  throw withCandidates('notFound', `No note has the title or ID “${wanted}”. ${advice}`, similar);
}

/** Asks for all notes only if no title or ID fits exactly, because thousands of them are slow to send. */
async function candidatesFor(member: RunningMember, wanted: string): Promise<readonly NoteLine[]> {
  // A member of an earlier release refuses the parameter.
  const exact = await member.call('notes.list', { named: wanted }).catch(() => ({ notes: [] }));
  return exact.notes.length > 0 ? exact.notes : (await member.call('notes.list', {})).notes;
}

function withCandidates(
  reason: 'ambiguous' | 'notFound',
  text: string,
  candidates: readonly NoteLine[],
): CommandFailure {
  return new CommandFailure(reason, [text, ...candidates.map((line) => `  ${rowOf(line)}`)].join('\n'), { candidates });
}

/** Returns the ID, the time of the last change and the title, with tabs between them. */
export function rowOf({ note, changedAtMs, title }: NoteLine): string {
  return [note, changedAtMs === 0 ? '-' : localTime(changedAtMs), oneLine(title)].join('\t');
}
