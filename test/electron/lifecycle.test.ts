import { EventEmitter } from 'node:events';
import { beforeEach, expect, it, vi } from 'vitest';
import type { MainWindow } from '../../electron/window/main-window.ts';

const app = Object.assign(new EventEmitter(), { quit: vi.fn() });
const startAfterExit = vi.fn();
vi.stubGlobal('__APP_VERSION__', '1.0.0');
vi.doMock('electron', () => ({ app }));
vi.doMock('../../electron/updates/successor.ts', () => ({ startAfterExit }));
const { handleAppLifecycle } = await import('../../electron/lifecycle.ts');

beforeEach(() => {
  app.removeAllListeners();
  vi.clearAllMocks();
});

function run() {
  const window = { current: null, show: vi.fn() };
  const groups = { isStopping: false, stop: () => Promise.resolve() };
  return handleAppLifecycle(window as unknown as MainWindow, groups);
}

it('a restart quits, and only then starts the successor', () => {
  run().begin();
  expect([app.quit.mock.calls.length, startAfterExit.mock.calls.length]).toEqual([1, 0]);
  app.emit('will-quit');
  expect(startAfterExit).toHaveBeenCalledExactlyOnceWith(expect.objectContaining({ execPath: process.execPath }));
});

it('a later quit does not restart the app after the user has cancelled a restart', () => {
  const restart = run();
  restart.begin();
  restart.cancel();
  app.emit('will-quit');
  expect(startAfterExit).not.toHaveBeenCalled();
});
