import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { text } from 'node:stream/consumers';
import { expect, it, onTestFinished } from 'vitest';

const module = new URL('../../src/system/terminal-output.ts', import.meta.url).href;

/** Logs 8 MB, and then reports on standard output that it was not blocked. */
const chattyProgram = (platform: string): string => `
  const { unblockTerminalOutput } = await import('${module}');
  process.stderr._handle.setBlocking(true);
  Object.defineProperty(process, 'platform', { value: '${platform}' });
  unblockTerminalOutput();
  for (let line = 0; line < 8000; line += 1) console.error('x'.repeat(999));
  (await import('node:fs')).writeSync(1, 'done');`;

it.each([...new Set([process.platform, 'win32'])])(
  'on %s, a pipe that nobody reads neither blocks a program nor fills its memory',
  async (platform) => {
    const child = spawn(process.execPath, ['--input-type=module', '-e', chattyProgram(platform)]);
    onTestFinished(() => void child.kill('SIGKILL'));
    await once(child.stdout, 'data');
    const { length } = await text(child.stderr);
    expect(length).toBeGreaterThan(1_000_000);
    expect(length).toBeLessThan(4_000_000);
  },
);
