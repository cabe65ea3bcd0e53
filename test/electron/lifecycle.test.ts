import { EventEmitter } from 'node:events';
import { beforeEach, expect, it, vi } from 'vitest';
import type { MainWindow } from '../../electron/window/main-window.ts';

const app = Object.assign(new EventEmitter(), { quit: vi.fn(), relaunch: vi.fn() });
let installed = '1.0.0';
vi.stubGlobal('__APP_VERSION__', '1.0.0');
vi.doMock('electron', () => ({ app }));
vi.doMock('../../electron/updates/installed-release.ts', () => ({ installedRelease: () => ({ version: installed }) }));
const { handleAppLifecycle } = await import('../../electron/lifecycle.ts');

beforeEach(() => {
  app.removeAllListeners();
  vi.clearAllMocks();
});

function run(hasWindow: boolean) {
  const window = { current: hasWindow ? {} : null, show: vi.fn() };
  const groups = { isStopping: false, stop: () => Promise.resolve() };
  return { window, restart: handleAppLifecycle(window as unknown as MainWindow, groups) };
}

it.each([
  ['1.1.0', false, 'restarts'],
  ['1.1.0', true, 'shows'],
  ['1.0.0', false, 'shows'],
])('opening the app on macOS with %s installed and a window (%s) %s it', (version, hasWindow, effect) => {
  installed = version;
  const { window } = run(hasWindow);
  app.emit('activate');
  app.emit('will-quit');
  const calls = [window.show, app.quit, app.relaunch].map(({ mock }) => mock.calls.length);
  expect(calls).toEqual(effect === 'shows' ? [1, 0, 0] : [0, 1, 1]);
});

it('a later quit does not restart the app after the user has cancelled a restart', () => {
  const { restart } = run(true);
  restart.begin();
  restart.cancel();
  app.emit('will-quit');
  expect(app.relaunch).not.toHaveBeenCalled();
});
