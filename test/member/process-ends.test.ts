import { spawnSync } from 'node:child_process';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { Laptops, type MemberProcess } from '../support/members/harness.ts';
import { throwIfCrashed } from '../support/process-watch.ts';

const laptops = new Laptops();
beforeEach(() => void vi.spyOn(console, 'error').mockImplementation(() => undefined));
afterEach(async () => {
  vi.restoreAllMocks();
  await laptops.close();
});

/** Starts a member that runs `code` when it receives `signal`. */
function startWith(signal: NodeJS.Signals, code: string): Promise<MemberProcess> {
  const script = encodeURIComponent(`process.on('${signal}', () => { ${code} })`);
  return laptops.start({ name: 'Ana', within: ['env', `NODE_OPTIONS=--import=data:text/javascript,${script}`] });
}

it.each(['throw new Error("a bug")', 'Promise.reject(new Error("a bug"))'])(
  'a bug stops the member and fails the test: %s',
  { tags: 'posix' },
  async (bug) => {
    const ana = await startWith('SIGHUP', bug);
    ana.child.kill('SIGHUP');
    await ana.watch.ended;
    expect(throwIfCrashed).toThrow(/Ana ended with status 1.*Error: a bug/s);
  },
);

it('an unexpected kill fails the test, even if the test later asks the member to stop', { tags: 'posix' }, async () => {
  const ana = await laptops.start({ name: 'Ana' });
  process.kill(ana.child.pid!, 'SIGKILL');
  await new Promise((resolve) => ana.child.once('exit', resolve));
  await ana.end('SIGKILL');
  expect(throwIfCrashed).toThrow(/Ana ended with SIGKILL.*is running/s);
});

it('a bug during a graceful shutdown fails the test', { tags: 'posix' }, async () => {
  const ana = await startWith('SIGTERM', 'Promise.reject(new Error("a bug"))');
  await ana.end('SIGTERM');
  expect(throwIfCrashed).toThrow(/the member stops.*Error: a bug/s);
});

it.each([
  ['never checks for crashes', ''],
  ['would otherwise wait for ever', 'exitOnCrash(); setInterval(() => {}, 1000);'],
])('a child process crashing fails a script that %s', (_, start) => {
  const program = `import { spawn } from 'node:child_process';
    import { exitOnCrash, ProcessWatch } from '${new URL('../support/process-watch.ts', import.meta.url).href}';
    ${start}
    new ProcessWatch('Bo', spawn(process.execPath, ['-p', 'process.exitCode = 3, "last words"']));`;
  const ended = spawnSync(process.execPath, ['--input-type=module', '-e', program], {
    encoding: 'utf8',
    timeout: 60_000,
  });
  expect(ended).toMatchObject({ status: 1, stderr: expect.stringMatching(/Bo ended with status 3.*last words/s) });
});
