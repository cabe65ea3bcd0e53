import { afterEach, describe, expect, it, vi } from 'vitest';
import { problemsOf, warningsOf } from '../../src/api/cluster/condition.ts';
import type { Method, Params, Results } from '../../src/api/contract.ts';
import { notesIn, openBackup } from '../../src/lifecycle/save-backup.ts';
import { systemClock } from '../../src/system/clock.ts';
import { failure } from '../storage/support/simulated-disk.ts';
import { synchronousCompression } from '../storage/support/synchronous-compression.ts';
import { GreetingEndpoint } from './support/greeting-endpoint.ts';
import type { Laptop } from './support/laptop.ts';
import { Office } from './support/office.ts';

const folder = '/stick';
const dayMs = 24 * 3_600_000;
/** Long enough for a backup that is due, but not for a retry. */
const pollMs = 6_000;
const retryMs = 70_000;

let office: Office;
let ana: Laptop;
let note: string;

afterEach(async () => {
  vi.restoreAllMocks();
  await office.close();
});

/** Ana has one note and a backup folder, which holds the first backup. */
async function setUp(laptops = 1): Promise<void> {
  office = await Office.open({ laptops, endpoint: GreetingEndpoint });
  ana = office.laptops[0]!;
  note = await office.createNote('0');
  await ana.disk.makeDirectory(folder);
  await ana.disk.syncDirectory('/');
  ana.member.automaticBackups.setFolder(folder);
  await office.time.pass(1_000);
}

const call = <M extends Method>(method: M, params: Params<M>): Promise<Results[M]> =>
  office.time.finish(ana.call(method, params));
const write = (text: string): Promise<unknown> =>
  call('notes.edit', { note, splices: [{ from: 0, to: 0, insert: text }] });
const filesIn = (path = folder): string[] => ana.disk.paths().filter((each) => each.startsWith(`${path}/`));
const backupStatus = () => ana.member.status().automaticBackups;

async function passDays(days: number, waitMs = pollMs): Promise<void> {
  ana.setDate(ana.dateErrorMs + days * dayMs);
  await office.time.pass(waitMs);
}

async function restart(): Promise<void> {
  await office.time.finish(ana.start());
  await office.time.pass(pollMs);
}

/** Returns the note's text in each visible file, oldest first. Throws if one is not a whole backup. */
async function backedUp(): Promise<(string | undefined)[]> {
  const ports = { files: ana.disk, compression: synchronousCompression, clock: systemClock };
  const texts: (string | undefined)[] = [];
  for (const path of filesIn().filter((each) => !each.endsWith('.tmp')))
    texts.push((await notesIn((await openBackup(path, ports)).file, systemClock)).note(note)?.text);
  return texts;
}

describe('an automatic backup', () => {
  it('is made at once, and then at most once a day', async () => {
    await setUp();
    expect(await backedUp()).toEqual(['0']);
    await write('1');
    await passDays(0.9);
    ana.crash();
    await restart();
    expect(await backedUp()).toEqual(['0']);
    await passDays(0.1);
    expect(await backedUp()).toEqual(['0', '10']);
    expect(backupStatus()).toMatchObject({ folder, savedAtMs: expect.any(Number) as number, failure: null });

    ana.member.automaticBackups.setFolder(null);
    await write('2');
    await office.time.pass(pollMs);
    ana.crash();
    await restart();
    await passDays(1);
    expect([await backedUp(), backupStatus()]).toEqual([['0', '10'], undefined]);
  });

  it('keeps the earlier one of that day if backups are turned off and on again', async () => {
    await setUp();
    await call('bin.erase', { notes: [note] });
    ana.member.automaticBackups.setFolder(null);
    ana.member.automaticBackups.setFolder(folder);
    await office.time.pass(pollMs);
    expect(await backedUp()).toEqual(['0', undefined]);
  });

  it('is not repeated after restarts and elections, unless its file is gone', async () => {
    await setUp(3);
    ana.crash();
    await restart();
    await passDays(2);
    const [first, ...others] = filesIn();
    expect(others).toEqual([]);
    await ana.disk.remove(first!);
    await passDays(1);
    expect(await backedUp()).toEqual(['0']);
  });

  it('follows unsent work, a deletion and an erasure', async () => {
    await setUp(3);
    office.arrange('BC');
    await write('1');
    await passDays(1);
    expect(await backedUp()).toEqual(['0', '10']);
    await office.gather();
    await call('notes.delete', { note });
    await passDays(7);
    await call('bin.empty', {});
    await passDays(7);
    expect((await backedUp()).slice(-3)).toEqual(['10', undefined, undefined]);
  });

  it('of an empty group is replaced as soon as there is a note', async () => {
    await setUp();
    await call('leave', {});
    await call('create', { clusterName: 'Office' });
    await office.time.pass(pollMs);
    expect(filesIn()).toHaveLength(2);
    ({ note } = await call('notes.create', { title: 'First' }));
    await office.time.pass(pollMs);
    expect((await backedUp()).sort()).toEqual(['', undefined]);
  });

  it('is neither made nor deleted while the notes are disputed, or a repair is running', async () => {
    await setUp(3);
    const { lifecycle } = ana.member;
    const { divergence } = lifecycle.requireCluster().parts;
    await write('1');
    vi.spyOn(divergence, 'agreement').mockReturnValue({ state: 'disputed', comparedIndex: 0 });
    await passDays(1);
    expect(await backedUp()).toEqual(['0']);

    vi.restoreAllMocks();
    ana.crash();
    await office.time.pass(1);
    for (const path of filesIn('/data/log')) ana.disk.setContent(path, new Uint8Array(4_096).fill(7));
    office.arrange('BC');
    await restart();
    await passDays(1);
    expect([ana.member.status().phase.type, await backedUp()]).toEqual(['repairing', ['0']]);
    office.arrange('ABC');
    await office.time.pass(retryMs);
    expect(await backedUp()).toEqual(['0', '10']);
  });

  it('waits until a joining laptop has received the notes', async () => {
    await setUp(3);
    for (let count = 0; count < 20; count += 1) await write('x'.repeat(20_000));
    const { link } = await call('createInvite', {});
    ana = await office.addLaptop(GreetingEndpoint);
    await ana.disk.makeDirectory(folder);
    office.arrange('ABCD');
    const { lifecycle, automaticBackups } = ana.member;
    lifecycle.current.entered.listen(() => {
      office.arrange('ABC');
      automaticBackups.setFolder(folder);
    });
    ana.call('joinByInvite', { link }).catch(() => undefined);
    await office.time.pass(retryMs);
    expect([lifecycle.phase().type, filesIn(), backupStatus()?.failure]).toEqual(['member', [], null]);
    office.arrange('ABCD');
    await office.time.pass(retryMs);
    expect((await backedUp()).map((text) => text?.length)).toEqual([400_001]);
  });

  it('to an unplugged drive is retried quietly, and becomes a problem after a week', async () => {
    await setUp();
    await ana.disk.rename(folder, '/drawer');
    await passDays(10);
    expect(backupStatus()?.failure).toBeNull();
    await write('1');
    await office.time.pass(pollMs);
    ana.crash();
    await restart();
    await passDays(6.9, retryMs);
    expect(backupStatus()?.failure).toMatchObject({ reason: 'missing', isOverdue: false });
    expect([problemsOf(ana.member.status()), warningsOf(ana.member.status())]).toEqual([[], []]);
    await passDays(0.1);
    expect(problemsOf(ana.member.status())).toMatchObject([{ kind: 'no-backup' }]);

    await ana.disk.rename('/drawer', folder);
    await office.time.pass(retryMs);
    expect([await backedUp(), problemsOf(ana.member.status())]).toEqual([['0', '10'], []]);
  });

  it('is not written into the empty mount point of an unplugged drive', async () => {
    await setUp();
    const isMountPoint = vi.fn(() => Promise.resolve(true));
    ana.crash();
    const files = { ...ana.disk.forThisProcess(), isMountPoint };
    vi.spyOn(ana.disk, 'forThisProcess').mockReturnValue(files);
    await restart();
    for (const isMounted of [true, false]) {
      isMountPoint.mockResolvedValue(isMounted);
      await write('1');
      await passDays(1);
    }
    expect([await backedUp(), backupStatus()?.failure?.reason]).toEqual([['0', '10'], 'missing']);
  });

  it('to a folder that has never worked is reported at once', async () => {
    await setUp();
    ana.member.automaticBackups.setFolder('/stik');
    await office.time.pass(pollMs);
    expect(warningsOf(ana.member.status()).join()).toContain('/stik is missing');
  });
});

describe('a fault at any step of a backup or its rotation', () => {
  /** Calls `fault` before each operation in the folder, with its number. Returns a function that counts them. */
  function interceptFolder(fault: (step: number, operation: string) => Promise<void> | void): () => number {
    const { disk } = ana;
    let steps = 0;
    const intercept = <T extends object>(
      target: T,
      method: keyof T & string,
      isInFolder: (first: unknown) => boolean,
    ) => {
      const real = (target[method] as (...args: unknown[]) => Promise<unknown>).bind(target);
      const wrapped = async (...args: unknown[]): Promise<unknown> => {
        if (!isInFolder(args[0])) return await real(...args);
        await fault(steps++, method);
        const result = await real(...args);
        if (method === 'open')
          for (const each of ['read', 'write', 'sync']) intercept(result as Record<string, unknown>, each, () => true);
        return result;
      };
      vi.spyOn(target as Record<string, typeof wrapped>, method).mockImplementation(wrapped);
    };
    for (const method of ['list', 'kindOf', 'realPath', 'open', 'rename', 'remove', 'syncDirectory'] as const)
      intercept(disk, method, (path) => String(path).replaceAll('\\', '/').startsWith(folder));
    return () => steps;
  }

  const hang = (): Promise<void> => new Promise(() => undefined);
  const faults = {
    kill: () => (ana.crash(), hang()),
    'power cut': () => (ana.cutPower(), hang()),
    'full disk': (operation: string) => {
      if (['write', 'sync', 'rename'].includes(operation)) throw failure('ENOSPC');
    },
    'unplugged drive': () => {
      throw failure('ENOENT');
    },
  };

  it.each(Object.entries(faults))(
    '%s: the last three backups stay whole, and nothing is left behind',
    async (name, fault) => {
      await setUp();
      let text = '0';
      const history = [text];
      const change = async (): Promise<void> => {
        await call('notes.edit', { note, splices: [{ from: 0, to: 0, insert: 'x' }], committed: true });
        history.push((text = `x${text}`));
      };
      for (let count = 0; count < 2; count += 1) {
        await change();
        await passDays(40);
      }
      let hadLeftover = false;
      for (let failAt = 0, isReached = true; isReached; failAt += 1) {
        await change();
        const steps = interceptFolder((step, operation) => (step >= failAt ? fault(operation) : undefined));
        await passDays(40);
        isReached = steps() > failAt;
        vi.restoreAllMocks();
        expect(await backedUp(), `step ${failAt}`).toEqual(expect.arrayContaining(history.slice(-3, -1)));
        expect((await backedUp()).length, `step ${failAt}`).toBeGreaterThanOrEqual(3);
        hadLeftover ||= filesIn().some((path) => path.endsWith('.tmp'));

        if (ana.isAwake) await office.time.pass(retryMs);
        else await restart();
        expect((await backedUp()).slice(-3), `step ${failAt}`).toEqual(history.slice(-3));
        expect(
          filesIn().filter((path) => path.endsWith('.tmp')),
          `step ${failAt}`,
        ).toEqual([]);
      }
      expect(filesIn()).toHaveLength(3);
      if (name === 'kill') expect(hadLeftover).toBe(true);
    },
  );

  it.each(['killed', 'stopped'])(
    'a manual backup that is %s leaves nothing behind, and spares other files',
    async (how) => {
      await setUp();
      await ana.disk.makeDirectory('/usb');
      const foreign = '/usb/.raftpad-saving-0123456789ab.tmp';
      await (await ana.disk.open(foreign, 'create')).close();
      const open = ana.disk.open.bind(ana.disk);
      vi.spyOn(ana.disk, 'open').mockImplementation(async (path, access) => {
        const file = await open(path, access);
        return path.includes('.raftpad-saving-') ? { ...file, sync: hang } : file;
      });
      ana.call('backup.save', { path: '/usb/camp.raftpad' }).catch(() => undefined);
      await office.time.pass(1_000);
      expect(filesIn('/usb')).toHaveLength(2);
      if (how === 'stopped') await office.time.finish(ana.member.stop());
      else {
        ana.crash();
        await restart();
      }
      expect(filesIn('/usb')).toEqual([foreign]);
    },
  );
});
