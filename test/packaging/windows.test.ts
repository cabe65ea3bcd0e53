/** Runs members on Node.js for Windows, under Wine. */
import { execFile, execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { closeSync, openSync, writeSync } from 'node:fs';
import { mkdir, readFile, rm, writeFile } from 'node:fs/promises';
import path from 'node:path';
import { createInterface } from 'node:readline';
import { promisify } from 'node:util';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { commandBundle, Shell } from '../cli/support/shell.ts';
import { everyoneVotes, joinAt, Laptops, type MemberProcess } from '../support/members/harness.ts';
import { appendText, notesOf, longTimeout, readText, writeNote } from '../support/members/notes.ts';
import { step, story } from '../support/story.ts';
import { wineEnvironment } from './support/windows-node.ts';

const folder = process.env['RAFTPAD_WINDOWS_NODE'] ?? '';
const builtIns = path.join(import.meta.dirname, 'support', 'newer-built-ins.cjs');
const startScript = path.join(import.meta.dirname, 'support', 'windows-start.cjs');

/** Returns a command prefix that runs a Node.js script under Wine. */
function onWindows(environment: Readonly<Record<string, string | undefined>> = {}): string[] {
  const { WINEPREFIX, WINEDEBUG, NODE_SKIP_PLATFORM_CHECK } = wineEnvironment(folder);
  const variables = { WINEPREFIX, WINEDEBUG, NODE_SKIP_PLATFORM_CHECK, DISPLAY: '', ...environment };
  const settings = Object.entries(variables).map(([name, value]) => `${name}=${value}`);
  return ['env', ...settings, 'wine', path.join(folder, 'node.exe'), '--require', builtIns, startScript];
}

/** Returns a function that runs the CLI under Wine against the member in `data`, and resolves with its output. */
function commandFor(data: string): (...args: string[]) => Promise<string> {
  const [program = '', ...start] = onWindows({ RAFTPAD_DATA_DIR: data });
  return async (...args) => (await promisify(execFile)(program, [...start, 'node', commandBundle, ...args])).stdout;
}

describe('a member on Windows', () => {
  const laptops = new Laptops();
  let data: string;
  let windows: MemberProcess;
  let note: string;
  let controlPort = 47_900;

  /** Linux paths work on Windows here, because the working directory is on the drive that Wine maps to them. */
  const start = async (): Promise<void> => {
    controlPort += 1;
    const within = onWindows({ RAFTPAD_CONTROL_PORT: String(controlPort) });
    windows = await laptops.startIn(data, { name: 'Windows', within, controlPort, listen: '127.0.0.1:47150' });
  };

  beforeAll(async () => {
    data = path.join(await laptops.folder(), 'data');
    await mkdir(data);
  });
  afterAll(() => laptops.close());

  it('keeps its notes through crashes, and interoperates with members on Linux', story, async () => {
    await step('creates a cluster and writes', async () => {
      await start();
      expect(windows.status.self.addresses).not.toEqual([]);
      await windows.call('create', { clusterName: 'Field team' });
      note = await writeNote(windows, 'Camp', 'two tents');
    });

    await step('has all notes after it was killed, although its lock file remains', async () => {
      await windows.end('SIGKILL');
      expect(await readFile(path.join(data, 'lock'), 'utf8')).toContain('"pid"');
      await start();
      expect(await notesOf(windows)).toEqual([['Camp', 'two tents']]);
    });

    await step('starts even if the PID in its lock file has been reused', async () => {
      await windows.end('SIGKILL');
      // Keep an unrelated process running while the member starts.
      const other = await openInOtherProcess(startScript, 'r');
      try {
        const lock = JSON.parse(await readFile(path.join(data, 'lock'), 'utf8')) as Record<string, unknown>;
        await writeFile(path.join(data, 'lock'), JSON.stringify({ ...lock, pid: other.pid }));
        await start();
      } finally {
        await other.close();
      }
      expect(await notesOf(windows)).toEqual([['Camp', 'two tents']]);
    });

    await step('does not start twice with the same folder', async () => {
      const within = onWindows({ RAFTPAD_CONTROL_PORT: '47999' });
      await expect(laptops.startIn(data, { name: 'Twice', within, controlPort: 47_999 })).rejects.toThrow(
        /is in use by/,
      );
    });

    await step('renames a file even if another program briefly has it open', async () => {
      const other = await openInOtherProcess(path.join(data, 'member.json'), 'exclusively');
      // Changing the name replaces member.json.
      const renamed = windows.call('setName', { name: 'Windows laptop' });
      const first = await Promise.race([renamed.then(() => 'renamed'), other.closeSoon().then(() => 'closed')]);
      expect(first).toBe('closed');
      await renamed;
      expect(await readFile(path.join(data, 'member.json'), 'utf8')).toContain('Windows laptop');
    });

    await step('forms a cluster with a member on Linux', async () => {
      const linux = await laptops.start({ name: 'Linux' });
      await joinAt(windows, linux);
      await everyoneVotes([windows, linux]);
      await appendText(linux, note, ' and pegs');
      expect(await readText(windows, note)).toBe('two tents and pegs');
      await appendText(windows, note, ' and a rope');
      expect(await readText(linux, note)).toBe('two tents and pegs and a rope');
    });

    await step('lets the CLI read and write its notes', async () => {
      const files = await laptops.folder();
      const raftpad = commandFor(data);
      const id = (await raftpad('new', 'Für 雨', '- [ ] Buy pegs')).trim();
      await raftpad('append', 'für 雨', '--committed', '-4 °C');
      const folder = (await raftpad('export', files, '--note', id)).trim();
      const [text, list, hits, tasks, imported, backup, called, status] = await Promise.all([
        raftpad('cat', id),
        raftpad('list', '--group', 'Field team'),
        raftpad('search', 'buy'),
        raftpad('tasks'),
        raftpad('import', folder),
        raftpad('backup', files),
        raftpad('call', 'notes.read', JSON.stringify({ note: id })),
        raftpad('status', '--check'),
      ]);
      expect(text).toBe('- [ ] Buy pegs\n-4 °C\n');
      for (const output of [list, hits, tasks, called]) expect(output).toContain('Für 雨');
      expect(imported).toContain('The group had 1 already.');
      expect(backup).toMatch(/^Z:\\.*\\Field team [-0-9]+\.raftpad\n$/);
      expect(status).toContain('is in the group “Field team”');
      await expect(raftpad('cat', 'Nothing')).rejects.toMatchObject({ code: 66 });
      expect(await raftpad('cat', id, '--data-dir', `z:${data}`)).toBe(text);
    });

    await step('joins a cluster that a member on Linux has created', async () => {
      const [linux] = (await laptops.cluster('Linux')) as [MemberProcess];
      const plan = await writeNote(linux, 'Plan', 'leave at nine');
      const within = onWindows({ RAFTPAD_CONTROL_PORT: '47998' });
      const newcomer = await laptops.start({ name: 'Newcomer', within, controlPort: 47_998 });
      await joinAt(linux, newcomer);
      await everyoneVotes([linux, newcomer]);
      expect(await readText(newcomer, plan)).toBe('leave at nine');
    });
  });
});

it('the CLI manages group membership on Windows', story, async ({ onTestFinished }) => {
  const laptops = new Laptops();
  onTestFinished(() => laptops.close());
  const [data, files] = await Promise.all([laptops.folder(), laptops.folder()]);
  const raftpad = commandFor(data);
  const start = (controlPort: number): Promise<MemberProcess> => {
    const within = onWindows({ RAFTPAD_CONTROL_PORT: String(controlPort) });
    return laptops.startIn(data, { name: 'Shelf', within, controlPort, listen: '127.0.0.1:47140' });
  };
  const [ana] = (await laptops.clusterOf([{ name: 'Ana', votes: 'keep' }])) as [MemberProcess];
  let shelf = await start(47_810);
  let backup = '';

  await step('joins a group with an invite', async () => {
    await writeNote(ana, 'Early', 'before the loss');
    const { link } = await ana.call('createInvite', longTimeout);
    expect(await raftpad('join', link)).toContain('Shelf is in the group “Field team”');
    await everyoneVotes([ana, shelf]);
    await shelf.call('notes.list', { linearizable: true, ...longTimeout });
    backup = (await raftpad('backup', files)).trim();
  });
  await step('rejoins after another laptop recovers the group', async () => {
    await shelf.end('SIGKILL');
    await expect.poll(() => ana.output).toContain('The group has no majority');
    await Shell.of(ana).output('recover', '--away', '--yes');
    await writeNote(ana, 'Later', 'after the loss');
    shelf = await start(47_811);
    await shelf.until('it has heard of Ana', ({ cluster }) => cluster?.elsewhere.length === 1);
    await raftpad('rejoin', '--yes');
    await everyoneVotes([ana, shelf]);
    expect(await readText(shelf, await writeNote(ana, 'Together', 'again'))).toBe('again');
  });
  await step('recovers the group after losing the majority', async () => {
    await ana.end('SIGKILL');
    await expect.poll(() => shelf.output).toContain('The group has no majority');
    await raftpad('recover', '--away', '--yes');
    expect(await notesOf(shelf)).toContainEqual(['Later', 'after the loss']);
  });
  await step('invites a laptop, and removes it', async () => {
    const chen = await laptops.start({ name: 'Chen' });
    await chen.call('joinByInvite', { link: (await raftpad('invite')).trim() });
    await everyoneVotes([shelf, chen]);
    await raftpad('remove', 'Chen', '--yes');
    await chen.until('it is removed', ({ phase }) => phase.type === 'removed');
  });
  await step('restores a backup as a new group', async () => {
    expect(await raftpad('restore', backup, '--name', 'Camp', '--yes')).toContain('is in the group “Camp”');
    expect(await notesOf(shelf)).toEqual([['Early', 'before the loss']]);
  });
});

it('a member on Windows rejects edits while its disk is full, and then continues', async () => {
  const laptops = new Laptops();
  const data = await laptops.folder();
  execFileSync('mount', ['-t', 'tmpfs', '-o', 'size=12m,mode=700', 'tmpfs', data]);
  try {
    const within = onWindows({ RAFTPAD_CONTROL_PORT: '47800' });
    const member = await laptops.startIn(data, { name: 'Small', within, controlPort: 47_800 });
    await member.call('create', { clusterName: 'Field team' });
    const note = await writeNote(member, 'Camp', 'two tents');

    const filler = path.join(data, 'filler');
    fill(filler);
    await member.until('it knows that its disk is full', ({ cluster }) => cluster?.disk.state === 'full');
    await expect(appendText(member, note, ' and pegs')).rejects.toThrow(/disk-full/);
    await rm(filler);
    await member.until('it knows that its disk has space', ({ cluster }) => cluster?.disk.state === 'low');
    await appendText(member, note, ' and a rope');
    expect(await readText(member, note)).toBe('two tents and a rope');
  } finally {
    execFileSync('umount', ['--lazy', data]);
    await laptops.close();
  }
});

function fill(file: string): void {
  const descriptor = openSync(file, 'w');
  for (const size of [65_536, 4_096]) {
    try {
      for (;;) writeSync(descriptor, Buffer.alloc(size, 1));
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code !== 'ENOSPC') throw error;
    }
  }
  closeSync(descriptor);
}

/**
 * Opens a file in another Windows process, either for reading or exclusively, so that no other program can open or
 * replace it.
 */
async function openInOtherProcess(
  file: string,
  how: 'r' | 'exclusively',
): Promise<{ readonly pid: number; close(): Promise<void>; closeSoon(): Promise<void> }> {
  const script = path.join(import.meta.dirname, 'support', 'hold-file.cjs');
  const [program, ...args] = [...onWindows(), 'node', script, file, how];
  const child = spawn(program, args, { stdio: ['ignore', 'pipe', 'inherit'] });
  const ended = once(child, 'exit');
  const [line] = (await Promise.race([once(createInterface({ input: child.stdout }), 'line'), ended])) as [unknown];
  if (typeof line !== 'string') throw new Error(`The other process ended with status ${String(line)}.`);
  const close = async (): Promise<void> => {
    child.kill('SIGKILL');
    await ended;
  };
  return {
    pid: Number(line),
    close,
    // Hold the file long enough for the member to retry several times.
    closeSoon: () => new Promise((resolve) => setTimeout(() => void close().then(resolve), 500)),
  };
}
