import { existsSync, rmSync } from 'node:fs';
import { describe, expect, it, onTestFinished } from 'vitest';
import { DemoCluster } from '../../build/demo/cluster.ts';
import { playTour } from '../../build/demo/tour.ts';
import { descendantsOf, isRunning } from '../support/processes.ts';
import { DemoRun } from './support/demo-run.ts';
import { Shell } from './support/shell.ts';

const withoutDisplay = new Shell({ DISPLAY: '', WAYLAND_DISPLAY: '', TERM: 'xterm' });

describe('raftpad demo', () => {
  it('explains that Electron is missing, plays the tour and exits', async () => {
    const shell = new Shell({ DISPLAY: 'unused', ELECTRON_OVERRIDE_DIST_PATH: import.meta.dirname });
    const demo = new DemoRun(shell.start('demo'));
    await demo.printed(/Running headless.*\n.*Electron does not run/);
    await demo.printed(/Replication[^]*leader +term \d+ +commit index \d+[^]*Election/);
    await demo.printed(/Lost majority[^]*no majority[^]*Catching up[^]*All four steps held/);
    expect(await demo.ended).toMatchObject({ status: 0, stderr: '' });
    expect(demo.folders.map(existsSync)).toEqual([false]);
  });

  it('takes commands in a terminal after the tour, until Ctrl+C', { tags: 'linux' }, async () => {
    const demo = new DemoRun(withoutDisplay.startOnTerminal('demo'));
    await demo.printed(/neither DISPLAY[^]*Commands/);
    await demo.enter('crash Dora', /Name one laptop/);
    await demo.enter('explode', /is not a command/);
    await demo.enter('crash ana', /Ana +down/);
    await demo.enter('append Ana: Hello', /Ana is down/);
    await demo.enter('crash Bo', /Chen .*no majority/);
    await demo.enter('append Note: 带雨衣', /Appended on Chen. The line waits as a draft/);
    await demo.enter('show', /with uncommitted edits[^]*\| Note: 带雨衣/);
    await demo.enter('restart Bo', /Bo +(follower|leader)/);
    await expect.poll(() => demo.enter('show Bo', /Bo's copy[^]*?> /)).toMatch(/all committed[^]*带雨衣/);
    await demo.expectCleanExit(0, () => demo.child.stdin.write('\x03'));
  });

  it('fails and cleans up if it is interrupted during the tour', { tags: 'posix' }, async () => {
    const demo = new DemoRun(withoutDisplay.start('demo', '--headless'));
    await demo.printed(/Replication/);
    await demo.expectCleanExit(1, () => demo.child.kill('SIGINT'));
    expect((await demo.ended).stderr).toBe('raftpad: The demo was interrupted.\n');
  });

  it('leaves no member running even if it is killed', { tags: 'posix' }, async () => {
    const demo = new DemoRun(withoutDisplay.start('demo', '--headless'));
    await demo.printed(/Starting/);
    const members = (): number[] => descendantsOf(demo.child.pid!, 'member.cjs');
    await expect.poll(members).not.toEqual([]);
    const started = members();
    demo.child.kill('SIGKILL');
    await expect.poll(() => started.filter(isRunning)).toEqual([]);
    rmSync(demo.folders[0]!, { recursive: true, maxRetries: 5 });
  });

  it('fails the tour if an edit does not reach every laptop', async () => {
    const cluster = await DemoCluster.prepare(null);
    onTestFinished(() => cluster.close());
    await cluster.start();
    await (await cluster.laptops[2]!.connect()).call('unplug', {});
    const narration: string[] = [];
    await expect(playTour(cluster, (text) => narration.push(text), 3_000)).rejects.toThrow('Timed out');
    expect(narration.join('\n')).not.toContain('identical text');
  });
});
