/** What the features have in common: the shape of a measurement, and the members and notes that it starts from. */
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import type { Command } from '../../../src/notes/types.ts';
import { fill } from '../../support/members/filled-log.ts';
import type { Laptops, MemberOptions, MemberProcess } from '../../support/members/harness.ts';
import { waitUntilIdle, withBlockProbe } from '../aged/meters.ts';
import { sleep } from '../usage.ts';
import type { GeneratedNote, Inputs, Splice } from './inputs.ts';

/** Prepares new members for one use of a feature. */
export type Feature = (laptops: Laptops, inputs: Inputs) => Promise<Trial>;

export interface Trial {
  readonly members: readonly MemberProcess[];
  /** A member that stays frozen until the measurement starts. */
  readonly frozen?: MemberProcess;
  /** Uses the feature, and throws if the result is wrong. Only this is measured. */
  readonly run: () => Promise<unknown>;
}

export const timeoutMs = 90_000;
/** Longer than the pauses after which a member looks for mentions, or turns its pending edits into a draft. */
const pauseSeconds = 3.5;

export const probed = (name: string): MemberOptions => ({ name, votes: 'keep', within: withBlockProbe });
export const shortNoteId = (number: number): string => number.toString(16).padStart(32, '0');
export const longNoteId = 'f'.repeat(32);

/** Starts the only member of a group with one long note. */
export async function startWithNote(laptops: Laptops, text: string): Promise<MemberProcess> {
  const [member] = (await laptops.clusterOf([probed('Ana')])) as [MemberProcess];
  await member.call('notes.create', { note: longNoteId, title: 'Manuscript', timeoutMs });
  await edit(member, longNoteId, [{ from: 0, to: 0, insert: text }]);
  return member;
}

/** Starts the only member of a group with many short notes and a long one. `count` includes them all. */
export async function startWithNotebook(
  laptops: Laptops,
  inputs: Inputs,
  notes = inputs.shortNotes(),
): Promise<{ readonly member: MemberProcess; readonly count: number }> {
  const stopped = await startWithNote(laptops, inputs.manuscript());
  await stopped.end('SIGTERM');
  const commands = notes.flatMap(({ title, text }, number): Command[] => [
    { type: 'create-note', note: shortNoteId(number), title },
    { type: 'edit-note', note: shortNoteId(number), base: 0, sequence: 1, changes: [[0, ...text.split('\n')]] },
  ]);
  await fill(stopped, commands);
  const member = await laptops.restart(stopped);
  await member.call('notes.list', { linearizable: true, timeoutMs });
  return { member, count: notes.length + 1 };
}

/** Returns a new folder with a Markdown file for each note. */
export async function folderOf(laptops: Pick<Laptops, 'folder'>, notes: readonly GeneratedNote[]): Promise<string> {
  const path = await laptops.folder();
  for (const { title, text } of notes) await writeFile(join(path, `${title}.md`), text);
  return path;
}

export async function edit(member: MemberProcess, note: string, splices: Splice[]): Promise<void> {
  await member.call('notes.edit', { note, splices, committed: true, timeoutMs });
}

export async function textOf(member: MemberProcess, note: string): Promise<string> {
  return (await member.call('notes.read', { note })).text;
}

/** Waits until the members have finished the work that follows an edit. */
export async function settle(members: readonly MemberProcess[]): Promise<void> {
  await sleep(pauseSeconds);
  await Promise.all(members.map(waitUntilIdle));
}
