import { execFileSync } from 'node:child_process';
import { afterAll, describe, expect, it } from 'vitest';
import { everyoneVotes, joinAt } from '../../support/members/harness.ts';
import { requireIsolatedNetwork } from '../../support/namespace.ts';
import { reservePort } from '../../support/ports.ts';
import { captureScreen, checkScreen } from '../support/appearance.ts';
import { setUpDesktop } from '../support/set-up.ts';

const anasPort = await reservePort();
const bosPort = await reservePort();
const nft = (commands: string): void => void execFileSync('nft', [commands]);

describe('a laptop that can reach another only through a relay', { tags: 'linux' }, () => {
  const desktop = setUpDesktop();
  afterAll(() => nft('add table inet apart; delete table inet apart'));

  it('names the relay on the Laptops page and in the live view', async () => {
    requireIsolatedNetwork();
    nft('add table inet apart; add chain inet apart in { type filter hook input priority 0; }');
    nft(`add rule inet apart in tcp dport { ${anasPort}, ${bosPort} } drop`);
    const [ana, bo, shelf] = await Promise.all([
      desktop.start('Carried', '--no-mdns', '--listen', `127.0.0.1:${anasPort}`),
      desktop.members.start({ name: 'Bo', listen: `127.0.0.1:${bosPort}` }),
      desktop.members.start({ name: 'Shelf' }),
    ]);
    await shelf.call('create', { clusterName: 'Field team' });
    await joinAt(shelf, bo);
    await ana.join(shelf, 'Ana');
    await everyoneVotes([shelf, bo], 3);

    await (await ana.memberCard('Bo')).getByTestId('member-through').waitFor();
    expect(await ana.get('member-through').allInnerTexts()).toEqual(['via Shelf']);
    await captureScreen(ana, 'carried-card');
    await ana.get('nav-raft').click();
    await ana.get('lab-member').filter({ hasText: 'Bo' }).filter({ hasText: 'via Shelf' }).waitFor();
    await checkScreen(ana, 'carried');
  });
});
