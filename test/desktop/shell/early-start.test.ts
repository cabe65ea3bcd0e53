/** The window shows its last notes while the member starts. */
import { execFileSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { open, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { beforeAll, expect, it } from 'vitest';
import { everyoneVotes, type ControlClient, type MemberProcess } from '../../support/members/harness.ts';
import { longTimeout, notesOf, readText, writeNote } from '../../support/members/notes.ts';
import { step, story } from '../../support/story.ts';
import { checkScreen } from '../support/appearance.ts';
import type { DesktopApp } from '../support/desktop.ts';
import { setUpDesktop } from '../support/set-up.ts';

const desktop = setUpDesktop({ calm: 'the tests freeze the member' });
const options = { ...story, tags: ['posix', 'electron'] };
let app: DesktopApp;
let ana: MemberProcess;

beforeAll(async () => {
  app = await desktop.start('Bo', '--no-mdns');
  [ana] = (await desktop.members.cluster('Ana', 'Chen')) as [MemberProcess];
  await app.join(ana, 'Bo');
  await everyoneVotes([ana], 3);
});

/** Quits with a new note open. */
async function quitIn(title: string, text: string): Promise<string> {
  if (!app.isRunning) await app.start();
  const note = await writeNote(ana, title, text);
  await app.openNote(title);
  await app.untilText(text);
  await quit();
  return note;
}

const isRecorded = (): boolean => existsSync(join(app.dataFolder, 'member', 'last-answers'));

/** On a stalled machine, the app may kill its member before that has recorded anything. */
async function quit(): Promise<void> {
  await app.close();
  if (isRecorded()) return;
  await (await app.start()).get('editor').waitFor();
  await app.close();
  expect(isRecorded()).toBe(true);
}

/** The member blocks on reading a named pipe as its lock, which no race can miss. Returns a function that releases it. */
async function launchFrozen(): Promise<() => Promise<void>> {
  const lock = join(app.dataFolder, 'member', 'lock');
  execFileSync('mkfifo', [lock]);
  await app.startWithoutWaiting();
  await app.page.locator('[data-testid=editor]:focus').waitFor();
  return async () => {
    const pipe = await open(lock, 'w');
    await rm(lock);
    await pipe.close();
  };
}

async function erase(note: string): Promise<void> {
  await ana.call('notes.delete', { note, ...longTimeout });
  await ana.call('bin.erase', { notes: [note], ...longTimeout });
}

const rowOf = (title: string) => app.get('note-item').filter({ hasText: title });

it('typing that collides with another laptop is kept as a conflict, and an erased note goes', options, async () => {
  const secret = await writeNote(ana, 'Salaries', 'Confidential');
  await rowOf('Salaries').waitFor();
  const plan = await quitIn('Plan', 'Bring maps\nWe meet on Monday');
  const thaw = await launchFrozen();

  await step('Bo types and pins the note, and the window claims nothing', async () => {
    expect(await app.text()).toBe('Bring maps\nWe meet on Monday');
    expect(await app.get('saved').count()).toBe(0);
    await app.type('');
    for (let left = 'Monday'.length; left > 0; left--) await app.page.keyboard.press('Shift+ArrowLeft');
    await app.page.keyboard.type('Friday');
    await app.chooseInMenu('pin-note');
    expect((await app.get('saved').innerText()).trim()).toBe('Saving…');
    expect(await app.get('nav-cluster').count()).toBe(0);
    await checkScreen(app, 'early-start');
    await app.page.evaluate(`new MutationObserver(() => {
      window.hasFlashed ||= document.body.textContent.includes('Reconnecting');
    }).observe(document.body, { subtree: true, childList: true, characterData: true })`);
  });

  await step('Ana changes the same word, and erases another note', async () => {
    const from = 'Bring maps\nWe meet on '.length;
    const splices = [{ from, to: from + 'Monday'.length, insert: 'Tuesday' }];
    await ana.call('notes.edit', { note: plan, splices, committed: true, ...longTimeout });
    await erase(secret);
  });

  await step('the member starts', async () => {
    await thaw();
    await app.page.getByRole('button', { name: '1 merge to review' }).waitFor();
    await expect.poll(() => readText(ana, plan)).toMatch(/We meet on Friday/);
    expect(await readText(ana, plan)).toMatch(/We meet on Tuesday/);
    await expect.poll(async () => (await ana.call('notes.list', { named: 'Plan' })).notes[0]?.pinned).toBe(true);
    await rowOf('Salaries').waitFor({ state: 'detached' });
    expect(await app.page.evaluate('window.hasFlashed')).toBe(false);
    expect(isRecorded()).toBe(false);
  });

  await step('the next launch does not show the erased note', async () => {
    await quit();
    const thawAgain = await launchFrozen();
    expect(await app.get('note-item').allInnerTexts()).toEqual([expect.stringContaining('Plan')]);
    await thawAgain();
    await app.untilStarted();
  });
});

it('quitting at once waits for the member to save the text and the title', options, async () => {
  await quitIn('Shopping', 'Bread');
  const thaw = await launchFrozen();
  await app.type(' and jam');
  await app.get('note-title').fill('Groceries');
  // The page's timers stand still, so that the limit on waiting cannot expire on a slow machine.
  await app.page.evaluate(`window.limits = []; window.setTimeout = (_run, ms) => limits.push(ms);
    window.isAsked = new Promise(raftpad.onClosing); undefined`);
  await app.electron.evaluate(({ app: electron }) => electron.quit());
  await app.page.evaluate('isAsked');
  await expect.poll(() => app.page.evaluate('limits')).toContain(10_000);
  await Promise.all([app.ended(), thaw()]);

  await app.start();
  await expect.poll(() => notesOf(ana)).toContainEqual(['Groceries', 'Bread and jam']);
});

/** Types at launch, and lets the window reach its note only once the member knows that it has gone. */
async function typeIntoGoneNote(note: string, type: () => Promise<void>): Promise<ControlClient> {
  const thaw = await launchFrozen();
  const release = await app.holdCalls('notes.open');
  await type();
  await thaw();
  await expect.poll(() => app.connectToMember().then(Boolean, () => false)).toBe(true);
  const bo = await app.connectToMember();
  const isListed = async () => (await bo.call('notes.list', {})).notes.some((line) => line.note === note);
  await expect.poll(() => isListed().catch(() => true)).toBe(false);
  await release();
  return bo;
}

async function recoveredOn(bo: ControlClient): Promise<string[][]> {
  const { texts } = await bo.call('found.list', {});
  return await Promise.all(texts.map(async ({ id, title }) => [title, (await bo.call('found.read', { id })).text]));
}

it('typing in a note that was deleted overnight is recovered text until a restore delivers it', options, async () => {
  const note = await quitIn('Outing', 'Monday');
  await ana.call('notes.delete', { note, ...longTimeout });
  const bo = await typeIntoGoneNote(note, () => app.type(' at nine'));
  await expect.poll(() => recoveredOn(bo)).toEqual([['Outing', 'Monday at nine']]);
  await app.page.getByText('Your typing could not be added to “Outing”').waitFor();
  await app.get('restore-open').click();
  await expect.poll(() => notesOf(ana)).toContainEqual(['Outing', 'Monday at nine']);
  await expect.poll(() => recoveredOn(bo)).toEqual([]);
});

it('text and a title typed in a note that was erased overnight become hidden recovered text', options, async () => {
  const note = await quitIn('Safe', 'Code 4711');
  await erase(note);
  const bo = await typeIntoGoneNote(note, async () => {
    await app.type(' or 0815');
    await app.get('note-title').fill('Old safe');
  });
  await expect
    .poll(async () => (await recoveredOn(bo)).flat())
    .toEqual(expect.arrayContaining(['Old safe', 'Code 4711 or 0815']));
  await expect.poll(() => app.page.evaluate('document.body.textContent')).not.toContain('4711');
  for (const { id, erasedBy } of (await bo.call('found.list', {})).texts) {
    expect(erasedBy).toBe('Ana');
    await bo.call('found.discard', { id });
  }
});

it('typing is sent once a repair that began at launch is complete', options, async () => {
  const note = await quitIn('Agenda', 'We meet');
  const seal = join(app.dataFolder, 'member', 'log', 'seal');
  const thaw = await launchFrozen();
  await app.type(' at noon');
  await writeFile(seal, 'damaged '.repeat(99));
  await thaw();
  await app.page.getByText('Repair complete').waitFor();
  await expect.poll(() => readText(ana, note)).toBe('We meet at noon');
});
