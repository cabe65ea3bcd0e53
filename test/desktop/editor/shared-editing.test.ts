import { beforeAll, beforeEach, describe, expect, it } from 'vitest';
import { isMac } from '../support/as-mac.ts';
import type { DesktopApp } from '../support/desktop.ts';
import { setUpDesktop } from '../support/set-up.ts';

const paragraph = 'Check the tents for holes and count the pegs.';

/** The main use case, with real apps that find each other over mDNS. */
describe('three apps on one network share a note', { tags: 'linux' }, () => {
  const desktop = setUpDesktop();
  let ana: DesktopApp;
  let bo: DesktopApp;
  let chen: DesktopApp;
  const all = (): DesktopApp[] => [ana, bo, chen];

  beforeAll(async () => {
    [ana, bo, chen] = (await Promise.all(['Ana', 'Bo', 'Chen'].map((profile) => desktop.start(profile)))) as [
      DesktopApp,
      DesktopApp,
      DesktopApp,
    ];
    await ana.screenshot('welcome');
    await ana.createCluster('Field team', 'Ana’s laptop');
    await bo.requestJoinNearby('Field team', 'Bo’s ThinkPad');
    await bo.screenshot('asking');
    await ana.get('join-request').waitFor();
    await ana.screenshot('join-request');
    await ana.approve('Bo’s ThinkPad');
    await bo.get('sidebar').waitFor();
    await chen.requestJoinNearby('Field team', 'Chen’s Air');
    await ana.approve('Chen’s Air');
    await chen.get('sidebar').waitFor();
  });

  beforeEach(async () => {
    await Promise.all(
      all()
        .filter((app) => !app.isRunning)
        .map((app) => app.start()),
    );
    for (const app of all()) await app.untilHere(3, 3);
  });

  const allShow = async (apps: readonly DesktopApp[], text: string): Promise<void> => {
    await Promise.all(apps.map((app) => app.untilText(text)));
  };

  /** Opens a new note with this text in all apps. */
  async function share(title: string, text = paragraph): Promise<void> {
    await ana.createNote(title);
    await ana.insert(text);
    for (const app of [bo, chen]) {
      await app.openNote(title);
      await expect.poll(() => app.get('note-title').inputValue()).toBe(title);
    }
    await allShow(all(), text);
    await ana.untilSaved();
  }

  it('every app lists all three laptops once they have been discovered and approved', async () => {
    for (const app of all()) {
      await app.get('nav-cluster').click();
      await app.page.locator('[data-testid=member-card]').nth(2).waitFor();
      await app.untilHere(3, 3);
      for (const name of ['Ana’s laptop', 'Bo’s ThinkPad', 'Chen’s Air']) {
        await app.get('member-card').filter({ hasText: name }).waitFor();
      }
    }
  });

  it('text that is typed in one window appears in the others', async () => {
    await ana.createNote('Field trip checklist');
    for (const app of all()) await app.openNote('Field trip checklist');
    await ana.insert(paragraph);
    await allShow(all(), paragraph);
    await bo.type(' Bo was here.');
    await allShow(all(), `${paragraph} Bo was here.`);
    await chen.type(' Chen too.');
    await allShow(all(), `${paragraph} Bo was here. Chen too.`);
    await bo.screenshot('notes');
  });

  it('three people who type into the same paragraph get the same text', async () => {
    await share('Paragraph note');
    const words = { ana: ' alpha'.repeat(12), bo: ' beta'.repeat(12), chen: ' gamma'.repeat(12) };
    await Promise.all([ana.type(words.ana), bo.type(words.bo), chen.type(words.chen)]);
    const length = paragraph.length + words.ana.length + words.bo.length + words.chen.length;
    for (const app of all()) {
      await app.until(
        'all was typed',
        async () => (await app.text()).length === length,
        () => app.text(),
      );
    }
    const [first, second, third] = await Promise.all(all().map((app) => app.text()));
    expect(second).toBe(first);
    expect(third).toBe(first);
    // No word is lost, duplicated or split.
    const wordsOf = (text: string): string[] => text.split(' ').sort();
    expect(wordsOf(first ?? '')).toEqual(wordsOf(`${paragraph}${words.ana}${words.bo}${words.chen}`));
  });

  it('two people who add list items at the same time do not split each other’s item', async () => {
    await share('Packing list', '- [ ] tents');
    for (const app of [ana, bo]) {
      await app.get('editor').click();
      await app.page.keyboard.press('ControlOrMeta+End');
    }
    const add = async (app: DesktopApp, item: string): Promise<void> => {
      await app.page.keyboard.press('Enter'); // also starts the next list item
      await app.page.keyboard.type(item, { delay: 60 });
    };
    await Promise.all([add(ana, 'yogurt'), add(bo, 'cereal')]);
    const items = async (app: DesktopApp): Promise<string> => (await app.text()).split('\n').sort().join('\n');
    for (const app of [ana, bo]) {
      await app.until(
        'both items are whole',
        async () => (await items(app)) === '- [ ] cereal\n- [ ] tents\n- [ ] yogurt',
        () => app.text(),
      );
    }
    expect(await bo.text()).toBe(await ana.text());
  });

  it('a task that two people tick at the same time is ticked once', async () => {
    await share('Tasks note', '- [ ] tents\n- [ ] pegs');
    const before = await ana.text();
    // Block both windows until the same instant, so that neither sees the other's tick before its own click.
    const clickAtMs = Date.now() + 1_000;
    const click = `while (Date.now() < ${clickAtMs}); document.querySelector('[data-testid=editor] input').click()`;
    await Promise.all([ana, bo].map(({ page }) => page.evaluate(click)));
    await allShow([ana, bo], before.replace('- [ ] tents', '- [x] tents'));
  });

  it('a space at the start of a wrapped line does not become a line break', async () => {
    await share('Wrapped note');
    const before = await ana.text();
    await ana.page.evaluate(`(() => {
      window.inputs = [];
      window.addEventListener('beforeinput', ({ data, defaultPrevented }) => window.inputs.push([data, defaultPrevented]));
    })()`);
    await ana.type(' x');
    await allShow(all(), `${before} x`);
    expect(await ana.page.evaluate('window.inputs')).toEqual([
      [' ', true],
      // On macOS, typed characters must go through Chromium's native editing.
      ['x', !isMac],
    ]);
  });

  it("undo reverts only the user's own edits", async () => {
    await share('Undo note');
    const before = await ana.text();
    await ana.insert(' MINE');
    await allShow(all(), `${before} MINE`);
    await bo.type(' THEIRS');
    await allShow(all(), `${before} MINE THEIRS`);
    await ana.get('editor').click();
    await ana.page.keyboard.press('ControlOrMeta+z');
    await allShow(all(), `${before} THEIRS`);
  });

  it('after the leader is killed, the others accept edits, and the old leader catches up later', async () => {
    await share('Leader note');
    const leader = await leaderAmong(all());
    const [first, second] = all().filter((app) => app !== leader) as [DesktopApp, DesktopApp];
    const text = `${await first.text()} Without the leader.`;
    await leader.kill();
    await first.type(' Without the leader.');
    await second.untilText(text);
    await first.untilHere(2, 3);
    await first.get('nav-cluster').click();
    await first.screenshot('cluster-one-away');
    await leader.start();
    await leader.openNote('Leader note');
    await leader.untilText(text);
    await first.untilHere(3, 3);
  });

  it('notes, names and members are the same after all apps are restarted', async () => {
    await share('Restart note');
    const before = await ana.text();
    await Promise.all(all().map((app) => app.close()));
    await Promise.all(all().map((app) => app.start()));
    for (const app of all()) {
      await app.openNote('Restart note');
      await app.untilText(before);
      await app.get('nav-cluster').click();
      for (const name of ['Ana’s laptop', 'Bo’s ThinkPad', 'Chen’s Air']) {
        await app.get('member-card').filter({ hasText: name }).waitFor();
      }
      await app.untilHere(3, 3);
    }
    await ana.screenshot('cluster');
  });

  it(
    'the window reports that its member was killed, and holds on to typed text until it restarts',
    { tags: 'electron' },
    async () => {
      await share('Member note');
      const before = await chen.text();
      chen.killMember();
      await chen.get('process-banner').waitFor();
      await chen.screenshot('member-restarting');
      await chen.type(' Typed while it was away.');
      await chen.get('process-banner').waitFor({ state: 'detached' });
      await bo.untilText(`${before} Typed while it was away.`);
      await chen.untilText(`${before} Typed while it was away.`);
    },
  );

  it('one of three laptops can write alone, and its edits are committed when a second one returns', async () => {
    await share('Alone note');
    const before = await chen.text();
    await Promise.all([ana.kill(), bo.kill()]);
    await chen.untilHere(1, 3);
    await chen.type(' Typed alone.');
    await chen.untilText(`${before} Typed alone.`);
    await chen.page.locator('[data-testid=saved]:not([data-waiting="0"])').waitFor();
    await chen.get('saved').filter({ hasText: 'Saved here' }).waitFor();
    await chen.screenshot('without-a-majority');
    // Uncommitted edits also survive a restart.
    await chen.close();
    await chen.start();
    await chen.openNote('Alone note');
    await chen.untilText(`${before} Typed alone.`);

    await bo.start();
    await bo.openNote('Alone note');
    await bo.untilText(`${before} Typed alone.`);
    await chen.untilSaved();
  });
});

describe('without mDNS', () => {
  const desktop = setUpDesktop();

  it('a laptop can join by address, and is told who rejected its request or removed it', async () => {
    const [ana, bo] = (await Promise.all(['Ana', 'Bo'].map((profile) => desktop.start(profile, '--no-mdns')))) as [
      DesktopApp,
      DesktopApp,
    ];
    await ana.createCluster('Reading group', 'Ana’s laptop');
    await ana.get('nav-settings').click();
    const address = (await ana.get('own-address').first().textContent()) ?? '';

    await bo.requestJoinAt('/ip4/127.0.0.1/tcp/no-port', 'Bo’s ThinkPad');
    await bo.get('join-address-error').waitFor();

    await bo.requestJoinAt(address, 'Bo’s ThinkPad');
    await bo.get('asking').waitFor();
    await ana.get('join-request').getByTestId('refuse').click();
    await bo.get('refused').filter({ hasText: 'Ana’s laptop' }).waitFor();
    await bo.screenshot('refused');
    await bo.get('dismiss').click();

    await bo.requestJoinAt(address, 'Bo’s ThinkPad');
    await ana.approve('Bo’s ThinkPad');
    await bo.get('sidebar').waitFor();
    await ana.untilHere(2, 2);

    await ana.get('nav-cluster').click();
    await ana.get('remove-member').click();
    await ana.get('confirm-button').click();
    await bo.get('removed').filter({ hasText: 'Ana’s laptop' }).waitFor();
    await bo.screenshot('removed');
    await ana.get('leave-button').click();
    await ana.get('confirm-button').click();
    await ana.get('welcome').waitFor();
  });
});

async function leaderAmong(apps: readonly DesktopApp[]): Promise<DesktopApp> {
  return Promise.any(
    apps.map(async (app) => {
      const client = await app.connectToMember();
      const { self, cluster } = await client.call('status', {});
      client.close();
      if (cluster?.leader !== self.member) throw new Error(`${app.profile} does not lead`);
      return app;
    }),
  );
}
