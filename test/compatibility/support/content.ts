/** Reads everything that a member has stored, through its API. Works with the member of every release. */
import { createHash } from 'node:crypto';
import type { Method, Params, Results } from '../../../src/api/contract.ts';
import { CallError, type MemberProcess } from '../../support/members/harness.ts';

export const registerNames = ['counter', '空', 'never set'];

export type Content = Awaited<ReturnType<typeof contentOf>>;

/** The result has no paths, and nothing that depends on the time of the call. */
export async function contentOf(member: MemberProcess) {
  const { self, cluster, invites } = await member.now();
  const bin = await ifSupported(member, 'bin.list', {});
  const images = await ifSupported(member, 'images.list', {});
  const files = await ifSupported(member, 'files.list', {});
  const warnings = await ifSupported(member, 'doubts.list', {});
  return {
    self: { member: self.member, name: self.name },
    cluster: { id: cluster?.id, name: cluster?.name },
    members: cluster?.members.map(({ member, name, color }) => ({ member, name, color })).sort(by('member')),
    notes: await notesOf(member),
    registers: await registersOf(member),
    bin: bin?.notes,
    images: images?.images.map(({ name, width, height, here }) => ({ name, width, height, here })).sort(by('name')),
    files: files?.files.map(({ name, here }) => ({ name, here })).sort(by('name')),
    lineAuthors: await lineAuthorsOf(member),
    // 0.1 dropped ended invites based on its clock, so invites are only compared for later releases.
    // An open invite expires a week after it was recorded. The rolling updates check that one still admits a newcomer.
    invites:
      bin &&
      invites.map(({ invite, inviter, state, by }) =>
        state === 'expired' ? { invite, inviter, state: 'open' as const, by: null } : { invite, inviter, state, by },
      ),
    // The epoch and version are only valid for the life of the process.
    doubts: warnings && {
      ...warnings,
      doubts: warnings.doubts.map((each) => ({ ...each, epoch: undefined, version: undefined })),
    },
    doneMentions: (await ifSupported(member, 'inbox.list', {}))?.done.lines.map(({ note, text }) => ({ note, text })),
    unsent: await ifSupported(member, 'unsent.read', {}),
    leftClusters: await leftClustersOf(member),
    foundTexts: await foundTextsOf(member),
  };
}

export async function notesOf(member: MemberProcess) {
  const { notes } = await member.call('notes.list', {});
  const read = notes.map(async ({ note, title, version, pinned, changedBy, changedAtMs, waiting }) => ({
    ...{ note, title, version, pinned, changedAtMs, waiting },
    // Releases disagree about the author of a note with pending edits.
    changedBy: waiting ? undefined : changedBy,
    text: await ifCommitted(member.call('notes.read', { note }).then(hashIfLong)),
    localText: hashIfLong(await member.call('notes.read', { note, local: true })),
    versions: await ifCommitted(versionsOf(member, note)),
  }));
  return (await Promise.all(read)).sort(by('title'));
}

export async function registersOf(member: MemberProcess): Promise<(string | null)[]> {
  const read = registerNames.map((name) => member.call('registers.get', { name, linearizable: false }));
  return (await Promise.all(read)).map(({ value }) => value);
}

export async function foundTextsOf(member: MemberProcess) {
  const { texts } = await member.call('found.list', {});
  return await Promise.all(
    texts.map(async (line) => ({ ...line, ...(await member.call('found.read', { id: line.id })) })),
  );
}

/** Returns each note's line authors, keyed by note ID. */
async function lineAuthorsOf(member: MemberProcess) {
  const { notes } = await member.call('notes.list', {});
  const read = notes.map(async ({ note }) => {
    const authors = await ifSupported(member, 'history.authors', { note });
    return [note, authors?.ranges.map(({ from, to, by }) => `${from} to ${to}: ${by?.name ?? 'unknown'}`)] as const;
  });
  return Object.fromEntries(await Promise.all(read));
}

async function versionsOf(member: MemberProcess, note: string) {
  const history = await ifSupported(member, 'history.list', { note });
  const read = history?.versions.map(async ({ index, authors, atMs, what }) => ({
    ...{ index, authors, atMs, type: what.type },
    text: hashIfLong(await member.call('history.read', { note, index })),
  }));
  return read && (await Promise.all(read));
}

async function leftClustersOf(member: MemberProcess) {
  const { copies } = await member.call('copies.list', {});
  const left = [];
  for (const { copy } of copies) {
    const { clusterName, by: removedBy, atMs, notes, missing } = await member.call('copies.open', { copy });
    const texts = await Promise.all(notes.map(({ note }) => member.call('copies.read', { copy, note })));
    left.push({ copy, clusterName, removedBy, atMs, missing, notes: texts.sort(by('title')) });
  }
  return left;
}

/** Returns undefined if the member's release does not support the method. */
export async function ifSupported<M extends Method>(
  member: MemberProcess,
  method: M,
  params: Params<M>,
): Promise<Results[M] | undefined> {
  try {
    return await member.call(method, params);
  } catch (error) {
    if (error instanceof CallError && error.code === 'unknown-method') return undefined;
    throw error;
  }
}

/** Returns null for a note that exists only as a draft. */
async function ifCommitted<Result>(reading: Promise<Result>): Promise<Result | null> {
  try {
    return await reading;
  } catch (error) {
    if (error instanceof CallError && error.code === 'unknown-note') return null;
    throw error;
  }
}

/** Replaces a long text by its hash, to keep `expected.json` small. */
export function hashIfLong({ text }: { readonly text: string }): string {
  return text.length < 1_000 ? text : `SHA-256 ${createHash('sha256').update(text).digest('hex')}`;
}

function by<Key extends string>(key: Key): (a: Record<Key, string>, b: Record<Key, string>) => number {
  return (a, b) => (a[key] < b[key] ? -1 : 1);
}
