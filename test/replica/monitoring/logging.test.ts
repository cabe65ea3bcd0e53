import { afterEach, expect, it, vi } from 'vitest';
import { Shell } from '../../cli/support/shell.ts';
import { Laptops } from '../../support/members/harness.ts';
import { writeNote } from '../../support/members/notes.ts';

const laptops = new Laptops();
afterEach(async () => {
  vi.unstubAllEnvs();
  await laptops.close();
});

it('a member logs membership changes, purges, elections and draft routing to standard error, without note text', async () => {
  vi.stubEnv('RAFTPAD_LOG', 'debug');
  const members = await laptops.clusterOf(['Ana', 'Bo', 'Chen'].map((name) => ({ name, votes: 'keep' })));
  const ana = members[0]!;
  const bo = members[1]!;
  const chen = members[2]!;
  let stdout = '';
  bo.child.stdout!.on('data', (chunk: Buffer) => (stdout += chunk.toString()));
  await expect.poll(() => bo.output).toMatch(new RegExp(`info membership change.* promote ${chen.status.self.member}`));

  const note = await writeNote(bo, 'Secret plan');
  await bo.call('notes.delete', { note: await writeNote(bo, 'Secret draft') });
  await bo.call('bin.empty', {});
  await expect.poll(() => bo.output).toMatch(/info snapshot at index \d+: taken.*info purged deleted notes/s);

  const { term, leader } = (await bo.now()).cluster!;
  if (leader === bo.status.self.member) await bo.call('handOver', {});
  else await (leader === ana.status.self.member ? ana : chen).end('SIGKILL');
  const { cluster } = await bo.until('a new leader', (now) => now.cluster!.term > term && now.cluster!.leader !== null);
  await expect.poll(() => bo.output).toMatch(new RegExp(`info (leader|follower) in term ${cluster!.term}\\b`));
  expect(await Shell.of(bo).output('status')).toMatch(/\nRaft term \d+, commit index \d+\.\n$/);

  await Promise.all([ana.end('SIGKILL'), chen.end('SIGKILL')]);
  await bo.call('notes.append', { note, text: 'Secret line' });
  await expect.poll(() => bo.output).toContain(`debug edits to note ${note} routed to a draft`);
  expect(bo.output).not.toContain('Secret');
  expect(stdout).not.toMatch(/term|snapshot|draft/);
});

it.each([
  { level: 'warn', logsElections: false },
  { level: '', logsElections: true },
  { level: 'loud', logsElections: true },
])('with RAFTPAD_LOG=$level, elections are logged: $logsElections', async ({ level, logsElections }) => {
  vi.stubEnv('RAFTPAD_LOG', level);
  const [ana] = await laptops.cluster('Ana');
  await ana!.end('SIGTERM');
  expect(ana!.output.includes('info leader in term')).toBe(logsElections);
  expect(ana!.output.includes('RAFTPAD_LOG must be')).toBe(level === 'loud');
});

/** Runs a command with its standard error on a terminal that is paused, as by Ctrl+S. */
const onPausedTerminal = `
import os, sys, termios
controller, terminal = os.openpty()
os.set_inheritable(controller, True)
termios.tcflow(terminal, termios.TCOOFF)
os.dup2(terminal, 2)
os.execv(sys.argv[1], sys.argv[1:])`;

it('a member keeps committing while its terminal is paused', { tags: ['posix', 'python'] }, async () => {
  const [ana] = await laptops.clusterOf([{ name: 'Ana', within: ['python3', '-c', onPausedTerminal] }]);
  const note = await writeNote(ana!, 'Plan');
  expect(await ana!.call('notes.read', { note, linearizable: true })).toMatchObject({ title: 'Plan' });
  await ana!.end('SIGKILL');
});

/** Each leaves standard error on something that never accepts a write. */
const brokenOutputs = {
  'a pipe whose reader has ended': 'reader, target = os.pipe(); os.close(reader)',
  'a full device': "target = os.open('/dev/full', os.O_WRONLY)",
  'a file that accepts no writes': 'target = os.open(sys.argv[2], os.O_RDONLY)',
};

it.each(Object.entries(brokenOutputs))(
  'a member outlives its log on %s',
  { tags: ['linux', 'python'] },
  async (_, open) => {
    const redirect = `import os, sys\n${open}\nos.dup2(target, 2)\nos.execv(sys.argv[1], sys.argv[1:])`;
    const [ana] = await laptops.clusterOf([{ name: 'Ana', within: ['python3', '-c', redirect] }, { name: 'Bo' }]);
    const note = await writeNote(ana!, 'Plan');
    expect(await ana!.call('notes.read', { note, linearizable: true })).toMatchObject({ title: 'Plan' });
  },
);
