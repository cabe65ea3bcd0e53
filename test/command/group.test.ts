import path from 'node:path';
import { afterAll, describe, expect, it } from 'vitest';
import { addressOf, idOf, Laptops, type MemberProcess } from '../member/support/harness.ts';
import { patiently, writeNote } from '../member/support/notes.ts';
import { step } from '../story.ts';
import { ended, Shell } from './support/shell.ts';

const laptops = new Laptops();
afterAll(() => laptops.close());

const failure = (status: number, words: string) => ({ status, stderr: expect.stringContaining(words) });
const unhealthy = (words: string) => ({ status: 2, stdout: expect.stringContaining(words) });

describe('a member without a window', () => {
  it('reports a lost majority and a recovery elsewhere, and follows only when it is told to', async () => {
    const ana = await laptops.start({ name: 'Ana' });
    await ana.call('create', { clusterName: 'Field team', votes: 'keep' });
    const usedLink = (await ana.call('createInvite', patiently)).link;
    let shelf = await laptops.start({ name: 'Shelf' });
    await shelf.call('joinByInvite', { link: usedLink });
    await ana.until('both vote', ({ cluster }) => cluster?.members.filter(({ vote }) => vote).length === 2);
    await shelf.call('notes.list', { linearizable: true, ...patiently });
    const shell = Shell.of(shelf);
    const asService = (link: string) =>
      shell.start('member', '--no-mdns', '--listen', addressOf(shelf).replace(/\/p2p\/.*/, ''), '--join', link);

    await step('Ana goes on alone', async () => {
      expect(await Shell.of(ana).run('recover', '--yes')).toMatchObject(failure(77, 'has a majority'));
      await shelf.end('SIGKILL');
      await expect.poll(() => ana.output).toContain('The group has no majority without Shelf');
      expect(await Shell.of(ana).run('status', '--check')).toMatchObject(unhealthy('raftpad recover'));
      expect(await Shell.of(ana).run('recover')).toMatchObject(failure(77, 'without Shelf'));
      await Shell.of(ana).output('recover', '--yes');
      await writeNote(ana, 'Later', 'after the loss');
    });
    await step('an unused invite ends the service with advice', async () => {
      const { link } = await ana.call('createInvite', patiently);
      expect(await ended(asService(link))).toMatchObject(failure(64, 'raftpad rejoin'));
    });
    await step('the used link changes nothing', async () => {
      const service = asService(usedLink);
      const end = ended(service);
      let log = '';
      service.stderr.on('data', (text: string) => (log += text));
      try {
        await expect.poll(() => log).toContain('The group went on with Ana');
        expect(await shell.run('status', '--check')).toMatchObject(unhealthy('raftpad rejoin'));
      } finally {
        service.kill('SIGKILL');
        await end;
      }
    });
    await step('rejoin brings the new notes', async () => {
      shelf = await laptops.restart(shelf);
      await shelf.until('it has heard of Ana', ({ cluster }) => cluster?.elsewhere.length === 1);
      expect(await shell.run('rejoin')).toMatchObject(failure(77, 'found text'));
      await shell.output('rejoin', '--yes');
      expect(await shell.output('cat', 'Later', '--committed')).toBe('after the loss');
      expect((await ana.now()).cluster?.members.map(({ member }) => member)).toContain(idOf(shelf));
    });
  });

  it('asks on a terminal before it leaves its group for a backup', { tags: 'linux' }, async () => {
    const [shelf] = (await laptops.cluster('Shelf')) as [MemberProcess];
    const shell = Shell.of(shelf);
    await writeNote(shelf, 'Saved', 'in time');
    const file = path.join(await laptops.folder(), 'camp.raftpad');
    await shell.output('backup', file);
    await writeNote(shelf, 'Too late');

    expect((await shell.run('restore', `${file}.missing`, '--yes')).status).toBe(66);
    expect((await shell.onTerminal('n\n', 'restore', file)).status).toBe(77);
    expect(await shell.output('list')).toContain('Too late');
    expect((await shell.onTerminal('y\n', 'restore', file, '--name', 'Camp')).stdout).toContain(
      'is in the group “Camp”',
    );
    expect(await shell.output('list')).toMatch(/^[^\n]*\tSaved\n$/);
  });
});
