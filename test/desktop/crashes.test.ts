import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { memberPortMessage } from '../../src/api/shell/shell.ts';
import { throwIfCrashed } from '../process-watch.ts';
import { step } from '../story.ts';
import { setUpDesktop } from './support/set-up.ts';

describe('the processes of the app', () => {
  const desktop = setUpDesktop({ calm: 'the apps have no notes' });

  it('fail the test if they crash, also while the window closes', { tags: 'linux' }, async () => {
    const printing = vi.spyOn(console, 'error').mockImplementation(() => undefined);
    onTestFinished(() => printing.mockRestore());
    const app = await desktop.start('Crashing', '--no-mdns');
    await app.get('welcome').waitFor();
    await step('a member that is killed', async () => {
      process.kill(app.memberPid()!, 'SIGKILL');
      await expect.poll(() => printing).toHaveBeenCalled();
      expect(throwIfCrashed).toThrow('The process Raftpad member was killed');
    });
    await step('a window that crashes too late for an event of Electron', async () => {
      await app.electron.evaluate(({ BrowserWindow }) => {
        const window = BrowserWindow.getAllWindows()[0]!;
        const [pid, destroy] = [window.webContents.getOSProcessId(), window.destroy.bind(window)];
        window.destroy = () => {
          // The script returns when the process is dead. Electron handles no event meanwhile.
          const crash = `kill -SEGV ${pid}; while grep -q '^State:.[^Z]' /proc/${pid}/status; do sleep 0.05; done`;
          const main = Reflect.get(process, 'mainModule') as NodeJS.Module;
          (main.require('node:child_process') as { execSync(script: string): void }).execSync(crash);
          destroy();
        };
      });
      await app.close();
      expect(throwIfCrashed).toThrow(/renderer crashed with SIGSEGV.*last output.*member was killed/s);
    });
  });

  it('start and end without a crash', async () => {
    const app = await desktop.start('Sound', '--no-mdns');
    await app.get('welcome').waitFor();
    await step('a window keeps its first process, which could crash when it is discarded', async () => {
      const processes = await app.electron.evaluate(async ({ BrowserWindow }, url) => {
        const window = new BrowserWindow({ show: false });
        const page = window.webContents;
        const seen = new Set<number>();
        page.once('did-start-navigation', () => seen.add(page.getProcessId()));
        await window.loadURL(url);
        seen.add(page.getProcessId());
        window.destroy();
        return [...seen];
      }, app.page.url());
      expect(processes).toHaveLength(1);
    });
    await step('the member ends while the window and the main process still send messages', async () => {
      await app.page.evaluate(`new Promise((resolve) => {
        addEventListener('message', ({ data, ports: [port] }) => {
          if (data === '${memberPortMessage}') resolve(setInterval(() => port.postMessage({ method: 'trace' })));
        });
        raftpad.connectMember();
      })`);
      await app.electron.evaluate(({ powerMonitor }) => void setInterval(() => powerMonitor.emit('resume')).unref());
      await app.close();
    });
  });
});
