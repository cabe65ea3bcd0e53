import path from 'node:path';
import { expect, it } from 'vitest';
import { appExecutable } from '../../electron/app-executable.ts';

const mounted = path.resolve('/tmp/.mount_abc');

it('an AppImage is started again from its file, not from its temporary folder', () => {
  const env = { APPIMAGE: '/home/ana/Raftpad.AppImage', APPDIR: mounted };
  expect(appExecutable({ env, execPath: path.join(mounted, 'raftpad') })).toBe(env.APPIMAGE);
});

it('an app that was opened by another AppImage starts itself again, not that program', () => {
  const execPath = path.resolve('/usr/lib/raftpad/raftpad');
  expect(appExecutable({ env: { APPIMAGE: '/home/ana/Mail.AppImage', APPDIR: mounted }, execPath })).toBe(execPath);
});
