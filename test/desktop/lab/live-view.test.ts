import { readFile, writeFile } from 'node:fs/promises';
import { gunzipSync } from 'node:zlib';
import { beforeAll, describe, expect, it, vi } from 'vitest';
import type { ControlClient, MemberProcess } from '../../support/members/harness.ts';
import { writeNote } from '../../support/members/notes.ts';
import { step, story } from '../../support/story.ts';
import { checkScreen } from '../support/appearance.ts';
import { patienceMs, type DesktopApp } from '../support/desktop.ts';
import { setUpDesktop } from '../support/set-up.ts';

/** The live view is open in Ana's app. Bo and Chen are headless. */
describe('the live view', { tags: 'linux' }, () => {
  const desktop = setUpDesktop({
    noOtherNote: 'the test compares the ends of the logs',
    animated: 'the test watches messages travel',
  });
  const file = desktop.file('Leader crash.raftrec');
  const errors: string[] = [];
  let ana: DesktopApp;
  let ownMember: ControlClient;
  let bo: MemberProcess;
  let chen: MemberProcess;
  let note: string;
  let dee: DesktopApp;
  let atElection: Awaited<ReturnType<typeof shown>>;

  beforeAll(async () => {
    [ana, bo, chen] = await Promise.all([
      desktop.start('Ana', '--no-mdns'),
      desktop.members.start({ name: 'Bo' }),
      desktop.members.start({ name: 'Chen' }),
    ]);
    ana.page.on('pageerror', ({ message }) => errors.push(message));
    ana.page.on('console', (message) => message.type() === 'error' && errors.push(message.text()));
    await ana.createCluster('Design studio', 'Ana');
    ownMember = await ana.connectToMember();
    const address = (await ownMember.call('status', {})).self.addresses[0]!;
    for (const member of [bo, chen]) {
      await member.call('requestJoin', { address });
      await ana.approve(member.options.name);
      await member.until('it is in', ({ phase }) => phase.type === 'member');
    }
    note = await writeNote(chen, 'Offsite in Lisbon');
    await ana.get('nav-raft').click();
    await ana.get('cluster-standing').filter({ hasText: '3 voters' }).waitFor();
    return () => ownMember.close();
  });

  const eventually = (check: () => Promise<void>) => vi.waitFor(check, { timeout: patienceMs, interval: 100 });
  const inRing = (name: string) => ana.get('lab-member').filter({ hasText: name });

  /** Replaces the last `deleted` characters of the note. */
  async function chenTypes(insert: string, deleted = 0): Promise<void> {
    const { length } = (await chen.call('notes.read', { note, local: true })).text;
    await chen.call('notes.edit', { note, splices: [{ from: length - deleted, to: length, insert }] });
  }

  /** Waits until the view agrees with Ana's member, and with these others. */
  async function expectStateOf(...others: MemberProcess[]): Promise<void> {
    await eventually(async () => {
      const view = await shown(ana);
      for (const member of [ownMember, ...others]) {
        const { self, cluster } = await member.call('status', {});
        const { role, term, lastIndex, commitIndex } = cluster!;
        expect(view[self.name]).toEqual({ role, term, lastIndex });
        expect(commitIndex).toBe(lastIndex);
      }
      expect(Object.values(view).filter(({ role }) => role === 'leader')).toHaveLength(1);
    });
  }

  it(
    'follows a leadership transfer, a crash and a disconnection, and replays them from its recording',
    story,
    async () => {
      await step('transfers leadership by keyboard, and shows changes in flight', async () => {
        // Retry, because a transfer is aborted after one election timeout, which may be too short on a busy machine.
        await eventually(async () => {
          if ((await bo.now()).cluster?.role === 'leader') return;
          if (await ana.get('fault-menu').isVisible()) await ana.page.keyboard.press('Escape');
          await inRing('Bo').press('Enter');
          await ana.get('fault-transfer').press('Enter', { timeout: 5_000 });
          await ana.get('hand-over-outcome').filter({ hasText: 'Bo is now the leader' }).waitFor({ timeout: 6_000 });
        });
        // A busy window can pause for longer than a message is in flight, so Chen keeps typing while Ana watches.
        const typeAndLook = async (): Promise<number> => {
          await chenTypes('W');
          await chenTypes('', 1);
          return ana.page.locator('[data-testid=lab-message].change').count();
        };
        await expect.poll(typeAndLook).toBeGreaterThan(0);
        await chenTypes('We meet at the harbour');
        await ana.get('log-row').filter({ hasText: 'Offsite in Lisbon: “' }).first().waitFor();
        // Each box has a label below its term.
        await ana.get('lab-log').locator('.command > text:not(.term)').first().waitFor();
        await expectStateOf(bo, chen);
      });

      await step(
        "shows the leader's crash, the election and the restart, matching the members' own state",
        async () => {
          await bo.end('SIGKILL');
          await chenTypes(' at nine');
          await ana.untilCommitted('at nine');
          await expectStateOf(chen);
          const view = await shown(ana);
          expect(view['Bo']?.role).toBe('off');
          expect(view['Bo']?.term).toBeLessThan(view['Ana']!.term);
          expect(view['Bo']?.lastIndex).toBeLessThan(view['Ana']!.lastIndex);
          await ana.screenshot('live-crashed');
          bo = await desktop.members.restart(bo);
          await expectStateOf(bo, chen);
          await ana.get('lab-sentence').filter({ hasText: 'leads. Everyone is up to date.' }).waitFor();
          await inRing('Bo').blur();
          await ana.screenshot('live');
        },
      );

      await step('unsubscribes while the window is hidden, and catches up afterwards', async () => {
        const setVisibility = (state: string) =>
          ana.page
            .evaluate(`Object.defineProperty(document, 'visibilityState', { value: '${state}', configurable: true });
        document.dispatchEvent(new Event('visibilitychange'))`);
        await setVisibility('hidden');
        const before = await shown(ana);
        await chenTypes(', all');
        await ana.untilCommitted('nine, all');
        const committedAtMs = Date.now();
        await expect.poll(() => timeOf(ana)).toBeGreaterThan(committedAtMs);
        expect(await shown(ana)).toEqual(before);
        await setVisibility('visible');
        await expectStateOf(bo, chen);
      });

      // The remaining steps need no animation, which a virtual display renders on the CPU.
      await step('does not animate messages if the system prefers reduced motion', async () => {
        await ana.page.emulateMedia({ reducedMotion: 'reduce' });
        await chenTypes('!');
        await ana.get('log-row').filter({ hasText: '“!”' }).waitFor();
        expect(await ana.get('lab-message').count()).toBe(0);
      });

      await step('shows the state of a member, and real messages over time', async () => {
        await inRing('Bo').press('Enter');
        await eventually(async () => {
          const { term } = (await bo.now()).cluster!;
          expect(await ana.page.locator('[data-fact=currentTerm]').innerText()).toBe(String(term));
        });
        await ana.page.keyboard.press('Escape');
        await ana.get('lab-picture-diagram').click();
        await ana.page.locator('[data-testid=lab-arrows]:not([data-count="0"])').waitFor();
        await ana.screenshot('live-diagram');
      });

      await step(
        'keeps its recording while Practice is open, rewinds to the election, and replays it slowly',
        async () => {
          await ana.get('view-practice').click();
          await ana.get('practice').waitFor();
          await ana.get('view-raft').click();
          await ana.get('live').waitFor();
          await expectStateOf(bo, chen);
          await stepBackToElection(ana);
          atElection = await shown(ana);
          expect(atElection['Bo']?.lastIndex).toBeGreaterThan(0);
          expect(await ana.get('lab-sentence').innerText()).toMatch(/has won the election/);
          const electedAtMs = await timeOf(ana);
          for (let slower = 0; slower < 4; slower += 1) await ana.get('lab-slower').press('Enter');
          await ana.page.keyboard.press('.');
          await expect.poll(() => timeOf(ana)).toBeGreaterThan(electedAtMs);
          expect(await timeOf(ana)).toBeLessThan(electedAtMs + 10);
          await ana.get('live-now').press('Enter');
          await expectStateOf(bo, chen);
        },
      );

      await step('replays a keystroke that was typed while the view was closed', async () => {
        await ana.openNote('Offsite in Lisbon');
        const leftAtMs = Date.now();
        await ana.type('Q');
        await ana.untilCommitted('Q');
        const committedAtMs = Date.now();
        await ana.get('nav-raft').click();
        await expect.poll(() => timeOf(ana)).toBeGreaterThan(committedAtMs);
        await ana.get('lab-play').focus();
        do await ana.page.keyboard.press('ArrowLeft');
        while ((await timeOf(ana)) > committedAtMs);
        expect(await timeOf(ana)).toBeGreaterThan(leftAtMs);
        expect(await ana.get('lab-sentence').getAttribute('data-event')).toMatch(/appended|committed/);
        await ana.get('live-now').press('Enter');
      });

      await step('saves a recording that contains no note text', async () => {
        await ana.chooseInDialogs(file);
        await ana.get('menu-button').click();
        await ana.get('save-recording').click();
        await ana.page.getByText('Saved. The recording').waitFor();
        expect(gunzipSync(await readFile(file)).toString()).not.toMatch(/Lisbon|harbour/);
      });

      await step('disconnects this laptop, and shows the four charts in Raft terminology', async () => {
        await ana.get('unplug').click();
        await ana.untilHere(1, 3);
        await ana.get('unplug').filter({ hasText: 'Disconnected' }).waitFor();
        await expect.poll(() => shown(ana)).toMatchObject({ Bo: { role: 'off' }, Chen: { role: 'off' } });
        await ana.get('lab-words-raft').click();
        await inRing('Bo').filter({ hasText: 'unreachable' }).waitFor();
        await ana.screenshot('live-disconnected');
        for (const measure of ['majority', 'commands', 'elections', 'disk']) {
          expect(Number(await ana.get(`chart-${measure}`).getAttribute('data-value')), measure).toBeGreaterThan(0);
        }
        await ana.get('live-explanations').scrollIntoViewIfNeeded();
        await checkScreen(ana, 'live-charts');
      });

      await step('opens the recording from the file manager, on a laptop without a group', async () => {
        dee = await desktop.start('Dee', '--no-mdns', file);
        await stepBackToElection(dee);
        expect(await shown(dee)).toEqual(atElection);
        await checkScreen(dee, 'recording');
        await dee.get('lab-slider').press('Home');
        await dee.page.getByText('Logs are recorded only while someone is watching.').waitFor();
      });

      await step('rejects a damaged recording', async () => {
        await writeFile(file, (await readFile(file)).subarray(0, -30));
        await dee.get('back').click();
        await dee.chooseInDialogs(file);
        await dee.get('open-recording').click();
        await dee.get('recording-invalid').waitFor();
        await checkScreen(dee, 'recording-invalid');
      });

      await step('reconnects automatically', async () => {
        await ana.untilHere(3, 3);
        await expectStateOf(bo, chen);
        expect(errors).toEqual([]);
      });
    },
  );
});

/** What the ring and the logs show, keyed by laptop name. */
function shown(app: DesktopApp): Promise<Record<string, { role: string; term: number; lastIndex: number }>> {
  return app.page
    .evaluate(`Object.fromEntries([...document.querySelectorAll('[data-testid=lab-member]')].map((member, row) => [
    member.querySelector('.name').textContent.trim(),
    {
      role: member.dataset.role,
      term: Number(member.dataset.term),
      lastIndex: Number(document.querySelectorAll('[data-testid=lab-log]')[row].dataset.last),
    },
  ]))`);
}

const timeOf = async (app: DesktopApp): Promise<number> => Number(await app.get('lab-time').getAttribute('data-ms'));

/** Rewinds to the last election while Bo was offline. */
async function stepBackToElection(app: DesktopApp): Promise<void> {
  await app.get('lab-play').focus();
  do {
    const beforeMs = await timeOf(app);
    await app.page.keyboard.press('ArrowLeft');
    expect(await timeOf(app)).not.toBe(beforeMs);
  } while (
    (await app.get('lab-sentence').getAttribute('data-event')) !== 'elected' ||
    (await shown(app))['Bo']?.role !== 'off'
  );
}
