/** Contains one folder of fixtures per release, created by `record.ts`. */
import { readFileSync } from 'node:fs';
import { cp } from 'node:fs/promises';
import { join } from 'node:path';
import type { BackupLine } from '../../../src/api/contract.ts';
import type { Laptops, MemberProcess } from '../../support/members/harness.ts';
import type { Content } from './content.ts';

export const fixturesDirectory = join(import.meta.dirname, '..', 'fixtures');

/** Each release has data directories for a standalone laptop and for a group of three. */
export const groupNames = ['ana', 'bo', 'chen'] as const;
export type DirectoryName = 'alone' | (typeof groupNames)[number];

/** The contents of `expected.json`: the release's own responses. */
export interface ExpectedResponses extends Record<DirectoryName, Content> {
  readonly backup: Pick<Content, 'notes' | 'registers'> & { readonly description: BackupLine };
  readonly settings: object;
  /** Absent if the release had no recordings. */
  readonly recording?: object | undefined;
}

export function fixturePath(release: string, ...names: string[]): string {
  return join(fixturesDirectory, release, ...names);
}

export function readExpected(release: string): ExpectedResponses {
  return JSON.parse(readFileSync(fixturePath(release, 'expected.json'), 'utf8')) as ExpectedResponses;
}

/** Returns a temporary copy of one of a release's folders. */
export async function copyFixture(laptops: Laptops, release: string, name: DirectoryName | 'mirror'): Promise<string> {
  const folder = await laptops.folder();
  await cp(fixturePath(release, name), folder, { recursive: true });
  return folder;
}

/** Starts the current version's member on a copy of a release's data directory. */
export async function startFromFixture(laptops: Laptops, release: string, name: DirectoryName): Promise<MemberProcess> {
  return await laptops.startIn(await copyFixture(laptops, release, name), { name: 'A name for new members' });
}
