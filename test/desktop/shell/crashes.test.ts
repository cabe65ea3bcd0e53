import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { memberPortMessage } from '../../../src/api/shell/shell.ts';
import { throwIfCrashed } from '../../support/process-watch.ts';
import { step } from '../../support/story.ts';
import { setUpDesktop } from '../support/set-up.ts';

describe("the app's processes", () => {
  const desktop = setUpDesktop({ calm: 'the apps have no notes' });

  it('fail the test if they crash, even while the window is closing', { tags: 'linux' }, async () => {
    const printing = vi.spyOn(console, 'error').mockImplementation(() => undefined);
    onTestFinished(() => printing.mockRestore());
    const app = await desktop.start('Crashing', '--no-mdns');
    await app.get('welcome').waitFor();
    await step('a killed member is reported', async () => {
      process.kill(app.memberPid()!, 'SIGKILL');
      await expect.poll(() => printing).toHaveBeenCalled();
      expect(throwIfCrashed).toThrow('The process Raftpad member was killed');
    });
    await step('a renderer crash is reported even if it happens too late for Electron to emit an event', async () => {
      const crashed = await app.electron.evaluate(({ BrowserWindow }) => {
        const window = BrowserWindow.getAllWindows()[0]!;
        const pid = window.webContents.getOSProcessId();
        const destroy = window.destroy.bind(window);
        window.destroy = () => {
          // The script blocks until the process is dead, so Electron cannot handle any events in the meantime.
          const crash = `kill -SEGV ${pid}; while grep -q '^State:.[^Z]' /proc/${pid}/status; do sleep 0.05; done`;
          process.getBuiltinModule('node:child_process').execSync(crash);
          destroy();
        };
        return pid;
      });
      await app.close();
      expect(throwIfCrashed).toThrow(
        new RegExp(`process ${crashed} .* crashed with SIGSEGV.*last output.*member was killed`, 's'),
      );
    });
  });

  it('survive the renderer being killed, and reload the page', { tags: 'posix' }, async () => {
    const app = await desktop.start('Reloading', '--no-mdns');
    await app.get('welcome').waitFor();
    expect(await app.killPage()).toBe(app.page.url());
    await app.close();
  });

  it('quit cleanly while the window and the main process are still messaging the member', async () => {
    const app = await desktop.start('Sound', '--no-mdns');
    await app.get('welcome').waitFor();
    await app.page.evaluate(`new Promise((resolve) => {
      addEventListener('message', ({ data, ports: [port] }) => {
        if (data === '${memberPortMessage}') resolve(setInterval(() => port.postMessage({ method: 'trace' })));
      });
      raftpad.connectMember();
    })`);
    await app.electron.evaluate(({ powerMonitor }) => void setInterval(() => powerMonitor.emit('resume')).unref());
    const main = app.electron.process();
    await app.close();
    expect(main.exitCode).toBe(0);
  });
});
