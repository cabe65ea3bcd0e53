import { EventEmitter } from 'node:events';
import path from 'node:path';
import { expect, it, vi } from 'vitest';
import { Updates } from '../../electron/updates/updates.ts';
import { temporaryFolder } from './temporary-folder.ts';

const page = 'http://127.0.0.1/releases';
let published: string | null = null;

function request(): EventEmitter {
  const made = new EventEmitter();
  const end = (): boolean =>
    published === null
      ? made.emit('error', new Error('offline'))
      : made.emit('redirect', 302, 'HEAD', `${page}/tag/v${published}`);
  return Object.assign(made, { end, abort: () => undefined });
}

vi.stubEnv('RAFTPAD_RELEASE_PAGE', page);
vi.stubGlobal('__APP_VERSION__', '1.0.0');
vi.doMock('electron', () => ({ net: { request } }));
vi.doMock('../../electron/updates/installed-release.ts', () => ({ installedRelease: () => ({ format: 'exe' }) }));
const { ReleaseCheck } = await import('../../electron/updates/release-page.ts');

it.each([
  ['1.1.0', `download/v1.1.0/Raftpad-1.1.0-${process.arch}.exe`],
  ['1.3.0', `download/v1.3.0/Raftpad-1.3.0-${process.arch}.exe`],
  ['1.0.0', 'latest'],
  [null, 'latest'],
])('when a colleague runs 1.2.0 and the page names %s, Download opens %s', async (version, address) => {
  published = version;
  const updates = new Updates(path.join(temporaryFolder(), 'updates.json'), '1.0.0', () => undefined);
  updates.found('1.2.0', 'Bo');
  expect(await new ReleaseCheck(updates).addressOf('installer')).toBe(`${page}/${address}`);
});
