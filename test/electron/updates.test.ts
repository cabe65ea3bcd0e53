import path from 'node:path';
import { expect, it } from 'vitest';
import { Updates } from '../../electron/updates/updates.ts';
import { temporaryFolder } from './temporary-folder.ts';

/** Returns the versions announced during one run of the app. */
function announced(own: string, found: readonly (string | null)[], folder = temporaryFolder()): (string | null)[] {
  const versions: (string | null)[] = [];
  const updates = new Updates(path.join(folder, 'updates.json'), own, ({ version, isNew }) => {
    if (isNew) versions.push(version);
  });
  for (const version of found) updates.found(version, 'Bo');
  return versions;
}

it('only newer releases are announced', () => {
  expect(announced('1.9.0', ['1.9.0', '1.8.12', '2.0.0-beta', '?', '9 <b>', '1.10.0', '1.9.1'])).toEqual(['1.10.0']);
  expect(announced('2.0.0-beta', ['1.0.0', '2.0.0'])).toEqual(['2.0.0']);
});

it('each version is announced once, even across restarts', () => {
  const folder = temporaryFolder();
  expect(announced('1.0.0', [null, null, '9.0.0', '9.0.0'], folder)).toEqual([null, '9.0.0']);
  expect(announced('1.0.0', [null, '1.1.0', '9.0.0'], folder)).toEqual(['1.1.0']);
});

it('a version that was installed over the running app is offered even if it was announced before', () => {
  const updates = new Updates(path.join(temporaryFolder(), 'updates.json'), '1.0.0', () => undefined);
  updates.installed('1.0.0');
  expect(updates.current).toBeNull();
  updates.found('1.1.0', 'Bo');
  updates.dismiss();
  updates.installed('1.1.0');
  updates.found('1.1.0', 'Bo');
  expect(updates.current).toMatchObject({ version: '1.1.0', isNew: true, isInstalled: true });
});

it('the offer to restart stays while a colleague has an even newer version', () => {
  const updates = new Updates(path.join(temporaryFolder(), 'updates.json'), '1.0.0', () => undefined);
  updates.found('1.2.0', 'Bo');
  updates.installed('1.1.0');
  updates.found('1.2.0', 'Bo');
  expect(updates.current).toMatchObject({ version: '1.1.0', isNew: true, isInstalled: true });
});
