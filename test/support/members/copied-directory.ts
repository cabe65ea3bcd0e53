import { join } from 'node:path';
import { readMemberFile, writeMemberFile } from '../../../src/storage/identity/member-file.ts';
import type { Laptops, MemberProcess } from './harness.ts';

/** Makes the next startup treat a data directory as copied from another laptop, even on a system without a machine ID. */
export async function markAsCopy(dataDirectory: string): Promise<void> {
  const path = join(dataDirectory, 'member.json');
  await writeMemberFile(path, { ...(await readMemberFile(path))!, isCopy: true });
}

export async function restartAsCopy(laptops: Laptops, member: MemberProcess): Promise<MemberProcess> {
  await member.end('SIGTERM');
  await markAsCopy(member.dataDirectory);
  return await laptops.startIn(member.dataDirectory, member.options);
}
