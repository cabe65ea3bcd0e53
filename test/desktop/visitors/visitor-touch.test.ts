import { setTimeout } from 'node:timers/promises';
import type { Locator } from 'playwright-core';
import { beforeAll, describe, expect, it } from 'vitest';
import type { MemberProcess } from '../../support/members/harness.ts';
import { step, story } from '../../support/story.ts';
import { editorView, lanAddress, type Phone } from '../support/phone.ts';
import { setUpDesktop } from '../support/set-up.ts';
import { addNote, checkPhone, setUpPhones, share, textOf } from '../support/visits.ts';

describe('the visitor page on a 320 px touch screen', { tags: ['browser', 'linux'] }, () => {
  const desktop = setUpDesktop();
  const startPhone = setUpPhones();

  let ana: MemberProcess;

  beforeAll(async () => {
    [ana] = (await desktop.members.clusterOf([{ name: 'Ana', listen: `${lanAddress}:0` }])) as [MemberProcess];
  });

  async function visit(note?: string): Promise<Phone> {
    const scope = note === undefined ? ({ type: 'all' } as const) : ({ type: 'note', note } as const);
    const phone = await startPhone();
    await phone.scan((await share(ana, { scope, access: 'write' })).url, 'Mia');
    await phone.page.setViewportSize({ width: 320, height: 480 });
    return phone;
  }

  it('places the cursor as a mouse would', story, async () => {
    const table = '| What | Euros | Who |\n| --- | --- | --- |\n| Tent |  |  |\n| Gas |  |  |';
    const note = await addNote(ana, 'Costs', `> say *it*\n\n- one\n- two\n\n## The costs of our whole trip\n${table}`);
    const mia = await visit(note);
    const cell = (row: number, column: number): Locator =>
      mia.page.locator('.cm-row').nth(row).locator('.cm-cell').nth(column);

    await step('a tap on an empty cell writes there, even in the middle of a composed word', async () => {
      const keyboard = await mia.context.newCDPSession(mia.page);
      await cell(1, 2).tap();
      await keyboard.send('Input.imeSetComposition', { text: 'Bo', selectionStart: 2, selectionEnd: 2 });
      await cell(1, 1).tap();
      await mia.type('90');
      await expect.poll(() => textOf(ana, note)).toContain('| Tent | 90 | Bo |');
    });

    await step('the table buttons cover no text', async () => {
      const buttons = await boxOf(mia.page.getByRole('toolbar', { name: 'Rows and columns' }));
      expect(buttons.top).toBeGreaterThanOrEqual((await boxOf(mia.page.locator('.cm-scroller'))).bottom);
      await checkPhone(mia, 'table');
    });

    await step('a double tap on an empty cell selects nothing in its neighbour', async () => {
      await touch(mia, cell(2, 1), 2);
      await mia.type('35');
      await expect.poll(() => textOf(ana, note)).toContain('| Gas | 35 |  |');
    });

    await step('a long press on an empty cell puts the cursor there, ready for pasting', async () => {
      // An emulated screen has no long press, so send the event that a phone would.
      const { x, y } = await boxOf(cell(2, 2));
      await mia.page.evaluate(`document.elementFromPoint(${x}, ${y}).dispatchEvent(
        new PointerEvent('contextmenu', { pointerType: 'touch', clientX: ${x}, clientY: ${y}, bubbles: true }))`);
      await mia.type('Mia');
      await expect.poll(() => textOf(ana, note)).toContain('| Gas | 35 | Mia |');
    });

    await step('a triple tap on a heading selects its words without the marks', async () => {
      await touch(mia, mia.line('whole trip'), 3);
      await mia.type('Costs');
      await expect.poll(() => textOf(ana, note)).toContain('\n## Costs\n| What');
    });

    await step('a tap beside a line goes past its hidden marks', async () => {
      await mia.line('say').tap();
      expect(await mia.page.evaluate(`${editorView}.state.selection.main.head`)).toBe('> say *it*'.length);
    });

    await step('an unhurried tap on a bullet does not act like the left arrow key', async () => {
      await mia.tapBehind('two');
      await mia.page.keyboard.press('Home');
      await touch(mia, mia.line('two').locator('.cm-marker'), 1);
      await mia.type('+');
      await expect.poll(() => textOf(ana, note)).toContain('\n- +two');
    });
    expect(mia.errors).toEqual([]);
  });

  it('opens a comment when its passage is tapped', async () => {
    const mia = await visit(await addNote(ana, 'Packing', 'Bring {==some tea==}{>>Green?<<} along'));
    await mia.page.locator('.cm-passage').tap();
    await mia.get('comment-sheet').getByText('Green?').waitFor();
  });

  it('keeps the cursor’s cell in view when a panel replaces the table buttons', async () => {
    const mia = await visit(await addNote(ana, 'Costs', `| What |\n| --- |\n| Tent |${'\n\nA day'.repeat(20)}`));
    const cell = mia.page.locator('.cm-cell').filter({ hasText: 'What' });
    await cell.tap();
    const buttons = mia.page.getByRole('toolbar', { name: 'Rows and columns' });
    await buttons.waitFor();
    const { top } = await boxOf(cell);
    await mia.get('bar-photo').tap();
    await buttons.waitFor({ state: 'hidden' });
    // The editor scrolls in the frame after it is resized.
    for (let frame = 0; frame < 3; frame += 1) await mia.page.evaluate('new Promise(requestAnimationFrame)');
    expect((await boxOf(cell)).top).toBe(top);
  });

  it('shows every button of the format bar and of Save a copy without scrolling', async () => {
    const note = await addNote(ana, 'Packing', 'Rope');
    const mia = await visit(note);
    await mia.tapBehind('Rope');
    expect(await outOfReach(mia.get('keyboard-bar').getByRole('button'))).toEqual([]);
    await mia.get('bar-more').tap();
    await mia.get('more-formats').getByRole('button', { name: 'Task', exact: true }).tap();
    await expect.poll(() => textOf(ana, note)).toBe('- [ ] Rope');
    await mia.get('save-copy').tap();
    await checkPhone(mia, 'narrow-copy');
    expect(await outOfReach(mia.page.locator('dialog :is(input, button)'))).toEqual([]);
  });

  it('goes back to the same place in a note and in the list', async () => {
    const lines = Array.from({ length: 60 }, (_, number) => `Day ${number}: [[Note 0]]`);
    const notes = [];
    for (let number = 0; number < 50; number += 1) notes.push(await addNote(ana, `Note ${number}`, lines.join('\n\n')));
    const mia = await visit();
    const row = mia.get('note-item').filter({ hasText: 'Note 20' });
    const day = mia.line('Day 30:');
    await mia.get('note-item').first().waitFor();
    await mia.page.evaluate(`document.querySelector('[data-testid=shared-notes]').scrollTop = 2000`);
    await row.scrollIntoViewIfNeeded();
    const inList = await boxOf(row);
    await row.tap();
    await mia.line('Day 0:').waitFor();
    await mia.page.evaluate(`${editorView}.scrollDOM.scrollTo(0, 1500)`);
    await day.scrollIntoViewIfNeeded();
    const inNote = await boxOf(day);

    await day.locator('.cm-note-link').tap();
    await mia.get('note-title').filter({ hasText: 'Note 0' }).waitFor();
    // This moves a note from the end of the list to its start.
    await ana.call('notes.edit', { note: notes[1]!, splices: [{ from: 0, to: 0, insert: 'New' }], committed: true });
    await mia.page.goBack();
    await mia.get('note-title').filter({ hasText: 'Note 20' }).waitFor();
    await expect.poll(async () => Math.abs((await boxOf(day)).top - inNote.top)).toBeLessThan(2);
    await mia.page.goBack();
    await expect.poll(async () => Math.abs((await boxOf(row)).top - inList.top)).toBeLessThan(2);
  });

  it('goes back from a footnote to the place that refers to it', async () => {
    const days = 'A day\n\n'.repeat(10);
    const mia = await visit(await addNote(ana, 'Plan', `${days}Tent[^1]\n\n${days.repeat(4)}[^1]: Borrowed`));
    await mia.line('Tent').scrollIntoViewIfNeeded();
    const { top } = await boxOf(mia.line('Tent'));
    await mia.line('Tent').locator('.cm-note-link').tap();
    await expect.poll(async () => (await boxOf(mia.line('Borrowed'))).bottom).toBeLessThan(480);
    await mia.page.goBack();
    await expect.poll(async () => Math.abs((await boxOf(mia.line('Tent'))).top - top)).toBeLessThan(2);
  });
});

async function boxOf(element: Locator): Promise<{ top: number; bottom: number; x: number; y: number }> {
  const { x, y, width, height } = (await element.boundingBox())!;
  return { top: y, bottom: y + height, x: x + width / 2, y: y + height / 2 };
}

/** Taps with a finger's timing. Playwright's own tap lifts the finger at once, and never counts as a double tap. */
async function touch(phone: Phone, element: Locator, taps: number): Promise<void> {
  await element.scrollIntoViewIfNeeded();
  const { x, y } = await boxOf(element);
  const screen = await phone.context.newCDPSession(phone.page);
  // The browser counts taps by these times, so a slow machine can't separate them.
  let timestamp = Date.now() / 1_000;
  for (let tap = 0; tap < taps; tap += 1) {
    await screen.send('Input.dispatchTouchEvent', { type: 'touchStart', touchPoints: [{ x, y }], timestamp });
    await setTimeout(100);
    await screen.send('Input.dispatchTouchEvent', { type: 'touchEnd', touchPoints: [], timestamp: timestamp + 0.02 });
    timestamp += 0.1;
  }
}

/** Returns the controls that are covered or off the screen. */
async function outOfReach(controls: Locator): Promise<string[]> {
  const hidden: string[] = [];
  for (const control of await controls.all()) {
    const { x, y } = await boxOf(control);
    const testId = await control.getAttribute('data-testid');
    const atPoint = `document.elementFromPoint(${x}, ${y})?.closest('[data-testid]').dataset.testid`;
    if ((await control.page().evaluate(atPoint)) !== testId) hidden.push(String(testId));
  }
  return hidden;
}
