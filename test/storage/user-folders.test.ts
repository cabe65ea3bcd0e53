import { mkdtempDisposable } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { replaceFile } from '../../src/storage/files/replace-file.ts';
import { makeUserFolder } from '../../src/storage/files/user-folders.ts';
import { recordSyncs } from '../support/recorded-syncs.ts';

it('a saved file is on the disk, with every new folder on the way to it', { tags: 'posix' }, async () => {
  await using stick = await mkdtempDisposable(join(tmpdir(), 'raftpad-stick-'));
  const syncs = await recordSyncs();
  await makeUserFolder(join(stick.path, 'Clients/2027'));
  await replaceFile(join(stick.path, 'Clients/2027/Offer.pdf'), 'pages');
  const paths = ['', 'Clients', 'Clients/2027', 'Clients/2027/Offer.pdf'].map((path) => join(stick.path, path));
  expect(await syncs.lacking(paths)).toEqual([]);
});
