import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { beforeAll, beforeEach, describe, expect, it, onTestFinished } from 'vitest';
import { labEn } from '../../../renderer/i18n/en/lab.ts';
import { encodeRunFile } from '../../../src/api/checked-run/run-link.ts';
import { labBugIds } from '../../../src/simulation/lab/bugs.ts';
import { exampleRun } from '../../api/checked-run/example-run.ts';
import { step, story } from '../../support/story.ts';
import { checkScreen } from '../support/appearance.ts';
import type { DesktopApp } from '../support/desktop.ts';
import { setUpDesktop } from '../support/set-up.ts';
import type { LabEvent } from '../../../src/simulation/lab/view/view.ts';

/** Five laptops. Ana (member 0) has just been elected. */
const anaLeads = '5;2;200;time-out,0@0';

describe('the practice lab', () => {
  const desktop = setUpDesktop({ animated: 'the tests watch the lab play' });
  let app: DesktopApp;

  beforeAll(async () => {
    app = await desktop.start('Practice', '--no-mdns');
  });

  beforeEach(async () => {
    await app.page.evaluate(`localStorage.removeItem('lab.task'); sessionStorage.removeItem('lab.task')`);
    await app.reload();
    await app.page.evaluate(`sessionStorage.removeItem('lab.run')`);
    await app.get('practice-without-group').click();
    await app.get('lesson-start').waitFor();
  });

  const press = (key: string): Promise<void> => app.page.keyboard.press(key);
  const member = (number: number, role = '') =>
    app
      .get('lab-member')
      .nth(number)
      .and(app.page.locator(`g${role}`));
  const leaders = () => app.page.locator('[data-testid=lab-member][data-role=leader]');
  const texts = () => app.get('lab-log').evaluateAll((logs) => logs.map((log) => log.getAttribute('data-texts')));

  async function choose(number: number, fault: string): Promise<void> {
    await member(number).click();
    await app.get(`fault-${fault}`).click();
  }

  async function open(moment: string): Promise<void> {
    await app.get('menu-button').click();
    await app.get('open-moment').click();
    await app.get('moment-text').fill(moment);
    await app.get('moment-open').click();
    await app.get('moment-text').waitFor({ state: 'detached' });
  }

  async function speedUp(steps: number): Promise<void> {
    for (let faster = 0; faster < steps; faster += 1) await app.get('lab-faster').click();
  }

  const time = () => app.get('lab-time').getAttribute('data-ms');

  /** One more frame can arrive after a pause. Frames arrive in order, so none is left after seeking to the start and back. */
  async function pauseAtEnd(): Promise<void> {
    await app.get('lab-slider').press('Home');
    await expect.poll(time).toBe('0');
    await press('End');
    await expect.poll(time).not.toBe('0');
    await app.get('lab-play').focus();
  }

  /** Pauses, and steps back until the latest event has this type. */
  async function stepBackTo(type: LabEvent['type']): Promise<void> {
    await pauseAtEnd();
    while ((await app.get('lab-sentence').getAttribute('data-event')) !== type) {
      const before = await time();
      await press('ArrowLeft');
      await expect.poll(time).not.toBe(before);
    }
  }

  it('works without a group, and ticks off a lesson as the user solves it', async () => {
    await app.get('lesson-split-vote').click();
    await choose(0, 'stop');
    await app.get('lesson').filter({ hasText: 'Ana is off.' }).waitFor();
    expect(await app.get('lab-play').getAttribute('data-playing')).toBe('false');
    await app.screenshot('practice-waiting');
    await app.get('requested-align').click();
    await app.page.locator('[data-testid=lab-play][data-playing=true]').waitFor();
    await app.get('lesson-leader-crash').click();
    await speedUp(3);
    await choose(0, 'stop');
    for (const done of [1, 2, 3]) {
      await app.page.locator(`[data-testid=lesson][data-done="${done}"]`).waitFor();
      await app.get('lesson-next').click();
    }
    await app.get('predict-no').click();
    await choose(0, 'start');
    await app.get('lesson-next').waitFor();
    if ((await app.get('lesson').getAttribute('data-done')) === '1') await app.get('lesson-next').click();
    expect(await app.get('lesson-answer').innerText()).toBe('No. As you predicted.');
    await checkScreen(app, 'practice-lesson');
  });

  it('shows the outcome of a partition with writes on both sides', async () => {
    await speedUp(3);
    await open(anaLeads);
    await choose(0, 'isolate');
    await choose(0, 'write');
    await press('.');
    await leaders().filter({ hasNotText: 'Ana' }).waitFor();
    await press('c');
    await expect.poll(texts).toEqual(['bread', 'rope', 'rope', 'rope', 'rope']);
    await press('.');
    await member(1).click();
    await checkScreen(app, 'practice-partition');
    // Resizing the window has closed the menu.
    await app.get('fault-menu').waitFor({ state: 'detached' });
    await press('b');
    await press('.');
    await expect.poll(texts).toEqual(Array(5).fill('rope · bread'));
    await stepBackTo('rolled-back');
    // The resent word can return in the message that truncates the log, and is then not named.
    expect(await app.get('lab-sentence').innerText()).toMatch(/^Ana drops (“bread” from|the end of) its log\.$/);
  });

  it('lets the user split a vote by keyboard, rewind, and try something else', async () => {
    await speedUp(3);
    await open(anaLeads);
    await member(0).focus();
    await press('Enter');
    await app.get('fault-menu').waitFor();
    await press('Enter');
    await member(0, '[data-role=off]').waitFor();
    await press('a');
    await press('.');
    await leaders().waitFor();
    await stepBackTo('not-elected');
    expect(await app.get('lab-sentence').innerText()).toContain('asked at the same time');
    await checkScreen(app, 'practice-split-vote');
    await app.get('lab-slider').fill('150');
    await member(0, '[data-role=leader]').waitFor();
    await app.get('lab-play').focus();
    await press('f');
    await app.get('lab-continue').waitFor({ state: 'detached' });
    await press('c');
    await press('.');
    await expect.poll(texts).toEqual(Array(5).fill('bread'));
    await member(0, '[data-role=leader]').waitFor();
  });

  it('can hold a message, and with reduced motion shows messages only while paused', story, async () => {
    await step('holds a message when it is clicked', async () => {
      await open(`5;2;215;time-out,0@0;write,1,rope@208`);
      await app.page.locator('[data-testid=lab-message].change').click();
      expect(await app.get('fault-menu').innerText()).toMatch(/Bo.*Ana/);
      await app.get('fault-hold').click();
      await app.page.locator('[data-testid=lab-message].change.held').waitFor();
    });

    await step('shows messages only while paused if the system prefers reduced motion', async () => {
      await app.page.emulateMedia({ reducedMotion: 'reduce' });
      await press('.');
      await app.page.getByText('Pause to see the messages').waitFor();
      expect(await app.get('lab-message').count()).toBe(0);
      await press('.');
      await app.page.locator('[data-testid=lab-message].held').waitFor();
      await app.page.emulateMedia({ reducedMotion: null });
    });
  });

  it('offers to repair a cut link, but not to cut it again', async () => {
    await open(anaLeads);
    await choose(0, 'isolate');
    await choose(0, 'lines');
    await app.get('fault-line-1').click();
    await app.get('fault-heal').waitFor();
    expect(await app.get('fault-menu').innerText()).not.toContain('Cut');
    await app.screenshot('practice-cut-line');
    await press('Escape');
  });

  it('shows a rule violation for each bug when it is enabled, and none when it is disabled', async () => {
    for (let slower = 0; slower < 8; slower += 1) await app.get('lab-slower').click();
    await app.get('lesson-bugs').click();
    await app.get('bug').press('ArrowRight');
    expect(await app.get('bug').inputValue()).toBe(labBugIds[labBugIds.indexOf('half-quorum') + 1]);
    for (const bug of labBugIds) {
      await app.get('bug').selectOption(bug);
      await app.get('bug-skip').click();
      await app.get('bug-harm').waitFor();
      expect(await app.get('lab-sentence').innerText()).not.toBe(labEn.safety.stopped);
    }
    await app.get('lab-words-raft').click();
    await checkScreen(app, 'practice-bug');
    await app.get('lab-words-plain').click();
    await app.get('bug-off').click();
    await app.get('bug-rule').waitFor();
    await app.get('lab-slider').fill('800');
    await expect.poll(time).toBe('800');
    await expect.poll(() => app.get('safety').innerText()).toBe('All rules hold');
  });

  it('says when an example has been modified', async () => {
    await app.get('lesson-bugs').click();
    await app.get('bug-skip').click();
    await app.get('bug-harm').waitFor();
    await app.get('menu-button').click();
    await app.get('lab-write').click();
    await app.get('bug-changed').waitFor();
  });

  it("labels the differences from Figure 2 in the leader's inspector", async () => {
    await open(`paper;${anaLeads}`);
    await member(0, '[data-role=leader]').click();
    await app.get('lab-details').click();
    expect(await app.get('lab-differs').innerText()).toMatch(/figure 2, commitIndex.*figure 2, nextIndex/s);
    await press('Escape');
  });

  it('fits nine laptops on a projector, and shows no note titles there', async () => {
    const lecturer = await desktop.start('Lecturer', '--no-mdns');
    await lecturer.createCluster('Class', 'Ito');
    await lecturer.createNote('Exam answers');
    await lecturer.resize(1280, 720);
    await lecturer.get('nav-raft').click();
    await lecturer.get('log-row').filter({ hasText: 'Exam answers' }).first().waitFor();
    await lecturer.get('live-present').click();
    await expect.poll(() => lecturer.page.locator('body').innerText()).not.toContain('Exam');
    await lecturer.screenshot('live-projector');
    await lecturer.get('live-present').click();
    await lecturer.get('view-practice').click();
    await lecturer.get('lesson-free').click();
    await lecturer.get('laptops-9').click();
    await lecturer.get('lab-member').nth(8).waitFor();
    const { y, height } = (await lecturer.get('lab-slider').boundingBox())!;
    expect(y + height).toBeLessThanOrEqual(720);
    expect(await lecturer.page.locator('body').innerText()).not.toContain('Exam');
    await lecturer.screenshot('practice-projector');
    await lecturer.get('back').click();
    await lecturer.get('nav-cluster').waitFor();
  });

  it('steps through a student’s run from a file, and shares it as a link', story, async () => {
    const file = join(await mkdtemp(join(tmpdir(), 'raftpad-run-')), 'votes.raftrun');
    onTestFinished(() => rm(dirname(file), { recursive: true }));
    await writeFile(file, encodeRunFile(exampleRun));
    const student = await desktop.start('Student', '--no-mdns', file);

    await step("stops at the violation, and shows the program's output and the damage", async () => {
      await student.get('lab-faster').click({ clickCount: 3 });
      await student.get('lab-play').click();
      await student.page.locator('[data-testid=lab-play][data-playing=false]').waitFor();
      expect(await student.get('lab-time').innerText()).toBe('Step 3 of 7');
      expect(await student.get('run-step').nth(5).innerText()).toMatch(/I vote for 0\s+Broken rule: Persistent state/);
      await student.get('run-to-damage').click();
      expect(await student.page.locator('[data-testid=lab-member][data-role=leader]').count()).toBe(2);
      await checkScreen(student, 'practice-checked-run');
    });

    await step('opens the link, and reports a truncated one', async () => {
      await student.get('menu-button').click();
      await student.get('copy-moment').click();
      await student.get('toast').filter({ hasText: 'Copied' }).waitFor();
      const link = await student.electron.evaluate(({ clipboard }) => clipboard.readText());
      await open(link.slice(0, -20));
      await app.get('toast').filter({ hasText: 'run is incomplete' }).waitFor();
      await open(link);
      await app.get('run-damage').waitFor();
      await app.get('run-close').click();
      await app.get('lesson-start').waitFor();
    });
  });

  it('lets the user break a buggy Raft, and shows that moment to whoever opens the link', async () => {
    await app.get('lesson-challenge').click();
    await app.get('bug').selectOption('half-quorum');
    await open('half-quorum;paper;4;1;300;time-out,0@1;cut,0,2@150;cut,0,3@150;cut,1,2@150;cut,1,3@150;time-out,2@250');
    await choose(0, 'write');
    await speedUp(8);
    await app.get('lab-play').click();
    await app.get('challenge-copy').click();
    await app.get('toast').filter({ hasText: 'Copied' }).waitFor();
    const link = await app.electron.evaluate(({ clipboard }) => clipboard.readText());
    const other = await desktop.start('Other', '--no-mdns', link);
    await other.get('challenge-won').waitFor();
    expect(await other.get('lab-time').getAttribute('data-ms')).toBe(await app.get('lab-time').getAttribute('data-ms'));
  });
});
