import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import type { ControlClient } from '../../support/members/harness.ts';
import { missingOrDuplicated, Writer } from '../../support/members/writer.ts';
import { step, story } from '../../support/story.ts';
import { isThorough } from '../../support/thorough.ts';
import type { DesktopApp } from '../support/desktop.ts';
import { transferLeadership } from '../support/leadership.ts';
import { otherNoteTitle } from '../support/external-edits.ts';
import { setUpDesktop } from '../support/set-up.ts';

const laptopNames = { ana: 'Ana’s laptop', bo: 'Bo’s ThinkPad', chen: 'Chen’s Air', dana: 'Dana’s Framework' };
const typed = 'Typed by Chen during all changes.';
/** Short enough that a window on a busy machine cannot render each edit separately. */
const fastPauseMs = 40;
/** One fast writer is enough for that, and more would saturate the machine. */
const slowPauseMs = isThorough ? fastPauseMs : 500;

/** Four apps change the membership and the leader while a client writes through each of them. */
describe('while all members write', { tags: 'linux' }, () => {
  const desktop = setUpDesktop();
  let ana: DesktopApp;
  let bo: DesktopApp;
  let chen: DesktopApp;
  let dana: DesktopApp;
  let note: string;
  const clients = new Map<DesktopApp, ControlClient>();
  const writers = new Map<DesktopApp, Writer>();

  beforeAll(async () => {
    [ana, bo, chen, dana] = (await Promise.all(
      ['Ana', 'Bo', 'Chen', 'Dana'].map((profile) => desktop.start(profile)),
    )) as [DesktopApp, DesktopApp, DesktopApp, DesktopApp];
  });
  afterAll(async () => {
    for (const writer of writers.values()) await writer.stop().catch(() => undefined);
    for (const client of clients.values()) client.close();
  });

  const clientOf = async (app: DesktopApp): Promise<ControlClient> => {
    const client = clients.get(app) ?? (await app.connectToMember());
    clients.set(app, client);
    return client;
  };
  const startWriting = async (app: DesktopApp): Promise<void> => {
    const writer = new Writer(await clientOf(app), note, app.profile, app === ana ? fastPauseMs : slowPauseMs);
    writers.set(app, writer);
    await writer.more(1);
  };
  const makeLeader = async (app: DesktopApp, check?: () => Promise<void>): Promise<void> => {
    const client = await clientOf(app);
    const to = (await client.call('status', {})).self.member;
    await transferLeadership(client, to, check);
  };
  const allWrite = async (apps: readonly DesktopApp[], words: number): Promise<void> => {
    await Promise.all(apps.map(async (app) => await writers.get(app)?.more(words)));
  };

  it('laptops join, transfer leadership and are removed without losing an edit', story, async () => {
    await step('one click adds three laptops after their codes were compared', async () => {
      await ana.createCluster('Field team', laptopNames.ana);
      await ana.createNote('Field trip');
      const { notes } = await (await clientOf(ana)).call('notes.list', {});
      note = notes.find(({ title }) => title !== otherNoteTitle)?.note ?? '';
      const newcomers = [
        [bo, laptopNames.bo],
        [chen, laptopNames.chen],
        [dana, laptopNames.dana],
      ] as const;
      const codes = new Map<string, string>();
      for (const [app, name] of newcomers) {
        await app.requestJoinNearby('Field team', name);
        codes.set(name, await app.get('join-code').innerText());
      }
      await ana.get('join-request').nth(2).waitFor();
      await ana.screenshot('three-requests');
      await startWriting(ana);
      await ana.approveTogether(codes);
      await Promise.all(newcomers.map(([app]) => app.get('sidebar').waitFor()));
      const { entries } = await (await clientOf(ana)).call('log', { limit: 200 });
      const steps = entries.flatMap(({ what }) => (what.type === 'configuration' ? [what.changes] : []));
      expect(steps.map((step) => step.filter(({ change }) => change === 'add-learner').length)).toContain(3);
      await ana.get('join-request').waitFor({ state: 'detached' });
      for (const app of [ana, bo, chen, dana]) {
        await app.untilHere(4, 4);
      }
      await ana.get('nav-raft').click();
      await ana.get('cluster-standing').filter({ hasText: '4 voters' }).waitFor();
      await ana.screenshot('three-let-in');
      for (const app of [bo, chen, dana]) await startWriting(app);
      await allWrite([ana, bo, chen, dana], 3);
    });

    await step('a third laptop can transfer leadership', async () => {
      await makeLeader(ana);
      for (const writer of writers.values()) writer.longestGapMs = 0;
      await chen.openNote('Field trip');
      await chen.type(typed.slice(0, 15));
      await chen.handOverTo({ name: laptopNames.bo });
      await chen.screenshot('handed-over');
      await makeLeader(bo, async () => {
        for (const app of [ana, bo, chen, dana]) expect(await app.leaderName()).toBe(laptopNames.bo);
      });
      await allWrite([ana, bo, chen, dana], 3);
    });

    await step('another laptop can remove the leader, whose window says who did it', async () => {
      const card = await ana.memberCard(laptopNames.bo);
      await card.getByTestId('remove-member').click();
      await makeLeader(bo, async () => {
        expect(await ana.get('confirm-dialog').innerText()).toContain('It’s the leader');
      });
      await ana.screenshot('remove-leader');
      await ana.get('confirm-button').click();
      await ana.get('confirm-dialog').waitFor({ state: 'detached' });
      await bo.get('removed').filter({ hasText: laptopNames.ana }).waitFor();
      await bo.screenshot('leader-removed');
      for (const app of [ana, chen, dana]) {
        await app.untilHere(3, 3);
      }
      await chen.openNote('Field trip');
      await chen.type(typed.slice(15));
      await allWrite([ana, chen, dana], 3);
    });

    await step('every member has each acknowledged edit exactly once', async () => {
      const all = [...writers.values()];
      for (const writer of all) await writer.stop();
      await chen.untilPersisted(typed);
      await expect
        .poll(async () => (await (await clientOf(chen)).call('status', {})).waitingEdits, { timeout: 60_000 })
        .toBe(0);
      for (const app of [ana, chen, dana]) {
        const { text } = await (await clientOf(app)).call('notes.read', { note, linearizable: true });
        expect(missingOrDuplicated(all, text)).toEqual([]);
        expect(text.trimEnd().endsWith(typed)).toBe(true);
        await app.openNote('Field trip');
        await app.get('editor').click();
        await app.page.keyboard.press('ControlOrMeta+End');
        await app.page.getByText(typed).waitFor();
      }
      const gaps = all.map(({ longestGapMs }) => Math.round(longestGapMs));
      const words = all.reduce((sum, { acknowledged }) => sum + acknowledged.length, 0);
      console.log(
        `${words} edits acknowledged; longest pauses since the transfer of leadership: ${gaps.join(', ')} ms`,
      );
    });
  });
});
