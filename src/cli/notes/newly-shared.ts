import type { NewlyShared } from '../../api/contract.ts';
import type { RunningMember } from '../members/running-member.ts';
import { oneLine, type Terminal } from '../shared/terminal.ts';

/** Tells the user which notes a call has exposed to visitors. */
export async function reportNewlyShared(
  member: RunningMember,
  terminal: Terminal,
  shared: NewlyShared['shared'],
): Promise<void> {
  if (shared === undefined) return;
  const titles = (await titlesOf(member, shared)).join(', ');
  terminal.remark(`Visitors can now see ${titles}. “raftpad share --list” prints the links.`);
}

/** Returns each title in quotes. */
export async function titlesOf(member: RunningMember, wanted: readonly string[]): Promise<string[]> {
  const { notes } = await member.call('notes.list', {});
  const ids = new Set(wanted);
  return notes.filter(({ note }) => ids.has(note)).map(({ title }) => `“${oneLine(title)}”`);
}
