/** Reads and changes the data directory of a real or a virtual member. */
import { readFile, writeFile } from 'node:fs/promises';
import path from 'node:path';
import { nodeFiles, type FileLayer } from '../../../src/storage/files/file-layer.ts';
import { dataPath } from '../../virtual/support/member-process.ts';
import type { MemberProcess } from './harness.ts';
import { VirtualMember } from './virtual-member.ts';

export function filesOf(member: MemberProcess): FileLayer {
  return member instanceof VirtualMember ? member.disk : nodeFiles;
}

/** Returns the path in `filesOf(member)` of a file or folder in the data directory. */
export function pathIn(member: MemberProcess, name: string): string {
  return member instanceof VirtualMember ? path.posix.join(dataPath, name) : path.join(member.dataDirectory, name);
}

/** Returns the sorted names in a folder of the data directory. */
export async function namesIn(member: MemberProcess, folder: string): Promise<string[]> {
  return (await filesOf(member).list(pathIn(member, folder))).sort();
}

export async function readDataFile(member: MemberProcess, name: string): Promise<Buffer> {
  const file = pathIn(member, name);
  return member instanceof VirtualMember ? Buffer.from(member.disk.contentOf(file)) : await readFile(file);
}

/** Changes a file of a stopped member. */
export async function changeDataFile(
  member: MemberProcess,
  name: string,
  change: (bytes: Buffer) => Buffer,
): Promise<void> {
  const changed = change(await readDataFile(member, name));
  if (member instanceof VirtualMember) member.disk.setContent(pathIn(member, name), changed);
  else await writeFile(pathIn(member, name), changed);
}
