import { writeFile } from 'node:fs/promises';
import type { CDPSession } from 'playwright-core';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import {
  requestJoinAt,
  everyoneVotes,
  idOf,
  type ControlClient,
  type MemberProcess,
} from '../../support/members/harness.ts';
import { png } from '../../support/members/images.ts';
import { longTimeout, writeNote } from '../../support/members/notes.ts';
import { step } from '../../support/story.ts';
import { type DesktopApp } from '../support/desktop.ts';
import { transferLeadership } from '../support/leadership.ts';
import { otherNoteTitle } from '../support/external-edits.ts';
import { setUpDesktop } from '../support/set-up.ts';
import {
  lastLine,
  picture,
  pictureName,
  unfinishedStates,
  type Scene,
  type UnfinishedState,
} from '../support/unfinished-states.ts';

const desktop = setUpDesktop({ calm: 'each test makes real edits, and names the one that disturbs' });
let app: DesktopApp;
let devTools: CDPSession;
let ana: ControlClient;
let bo: MemberProcess;
let budget: string;
/** The note in the second pane. */
let beside: string;
let linking: string;
let pictureMarkdown: string;
let notes = 0;

beforeAll(async () => {
  [app, [bo]] = await Promise.all([
    desktop.start('Ana', '--no-mdns'),
    desktop.members.cluster('Bo') as Promise<[MemberProcess]>,
  ]);
  await app.join(bo, 'Ana');
  await everyoneVotes([bo], 2);
  ana = await app.connectToMember();
  devTools = await app.page.context().newCDPSession(app.page);
  // Wide enough for comment cards in the first pane when the second is at its narrowest.
  await app.resize(1680, 800);
  budget = await writeNote(bo, 'Budget', '# Bus\n\n# Food\n\n- [ ] Pay\n- [ ] Count\n\nIs this enough, @Ana? #money\n');
  linking = await writeNote(bo, 'Index');
  for (const title of ['Old', 'Older']) await bo.call('notes.delete', { note: await writeNote(bo, title, 'x') });
  const { content, name } = png(picture.width, picture.height);
  await writeFile(desktop.file('plan.png'), content);
  await ana.call('images.add', { path: desktop.file('plan.png') });
  pictureMarkdown = `![plan](attachments/${name})`;
  // The tag tree lags behind the notes, and would otherwise appear in the middle of a test.
  await app.page.locator('[data-tag=money]').waitFor();
});
afterAll(() => ana.close());

const press = async (...keys: readonly string[]): Promise<void> => {
  for (const key of keys) await app.page.keyboard.press(key);
};
const rowOf = (note: string) => app.page.locator(`[data-note="${note}"]`);
const otherPane = () => app.page.locator('.note-pane:not(.focused)');
const textOf = async (note: string): Promise<string> => (await bo.call('notes.read', { note, local: true })).text;
const asBo = { committed: true, ...longTimeout };

/** Opens a new note that has a backlink, with the cursor at the end. */
async function openNewNote(above: string): Promise<string> {
  const title = `Trip ${(notes += 1)}`;
  const text = `Bo writes here\n\n${above.replace(pictureName, pictureMarkdown)}\n\n${lastLine}`;
  const note = await writeNote(bo, title, text);
  await bo.call('notes.append', { note: linking, text: `[[${title}]]`, ...asBo });
  await rowOf(note).click();
  await app.untilText(text);
  // Dismiss offers to recover unsent text that an earlier test left in its deleted note.
  while ((await app.get('discard-unsent').count()) > 0) await app.get('discard-unsent').click();
  // Dismiss other notices from earlier tests, which could cover a control.
  while ((await app.get('notice-close').count()) > 0) await app.get('notice-close').first().click();
  await app.type('');
  return note;
}

/** Remote changes that must not disturb the user. Each resolves once it is committed. */
const outsideEvents: Readonly<Record<string, (note: string) => Promise<unknown>>> = {
  async 'a colleague types, above and in the same line'(note) {
    for (const behind of ['Bo writes', 'Ana pa']) {
      const at = (await textOf(note)).lastIndexOf(behind) + behind.length;
      await bo.call('notes.edit', { note, splices: [{ from: at, to: at, insert: 'x' }], ...asBo });
    }
  },
  'a colleague renames the note': (note) => bo.call('notes.rename', { note, title: `Tour ${notes}`, ...longTimeout }),
  async 'a colleague reorders the list'(note) {
    await bo.call('notes.append', { note: budget, text: 'More', ...asBo });
    await bo.call('notes.pin', { note, pinned: true, ...longTimeout });
  },
  'a colleague mentions me': (note) => bo.call('notes.append', { note, text: '\n@Ana, please', ...asBo }),
  async 'a colleague types in the other pane, and deletes its note'() {
    const isShown = (await otherPane().count()) > 0;
    const splices = [{ from: 0, to: (await textOf(beside)).length, insert: `Source ${notes}` }];
    await bo.call('notes.edit', { note: beside, splices, ...asBo });
    if (isShown)
      await otherPane()
        .filter({ hasText: `Source ${notes}` })
        .waitFor();
    await bo.call('notes.delete', { note: beside, ...longTimeout });
    if (isShown) await otherPane().getByTestId('note-gone').waitFor();
  },
  async 'the leader changes'() {
    const { cluster } = await bo.until('there is a leader', (status) => status.cluster?.writable === true);
    const { member: to } = cluster!.members.find(({ member }) => member !== cluster!.leader)!;
    await transferLeadership(bo, to, async () => {
      expect(await app.leaderName()).toBe(to === idOf(bo) ? 'Bo' : 'Ana');
    });
  },
};

/** Waits until the window has rendered the group's latest state. */
async function untilDrawn(note: string, { holds, shownAs }: UnfinishedState): Promise<void> {
  const { notes: lines } = await ana.call('notes.list', { linearizable: true, ...longTimeout });
  const { text, title } = await ana.call('notes.read', { note, local: true });
  if ((await app.get('editor').count()) > 0) await app.untilText(shownAs?.(text) ?? text);
  if (holds !== 'list') {
    const isPinned = lines.some(({ pinned }) => pinned);
    await rowOf(note).filter({ hasText: title }).waitFor();
    await app.page.locator('#sidebar h2', { hasText: 'Pinned' }).waitFor({ state: isPinned ? 'visible' : 'detached' });
  }
  // Chromium may not start an idle period until the next frame, which a static page never draws.
  const idle = 'requestIdleCallback(resolve, { timeout: 1000 })';
  await app.page.evaluate(`new Promise((resolve) => requestAnimationFrame(() => ${idle}))`);
}

/** Captures everything the user is in the middle of, excluding text that others change. */
function look(): Promise<{ focus: string }> {
  return app.page.evaluate(`(() => {
    const nameOf = (element) => {
      const { testid, note, tag } = element.dataset;
      const isContainer = element.matches('.cm-content, dialog, [role=menu], [role=treeitem], [data-testid=version]') || element === document.body;
      const words = note ?? tag ?? element.ariaLabel ?? (isContainer ? '' : element.textContent.trim());
      return [element.localName, testid, words.replace(/T(rip|our) \\d+/, 'the note')].join(' ').trim();
    };
    const shown = (selector) => [...document.querySelectorAll(selector)].filter((each) => each.checkVisibility()).map(nameOf);
    const { value, selectionStart, selectionEnd } = document.activeElement;
    const state = document.querySelector('[data-testid=editor]')?.cmTile.root.view.state;
    const { from, to } = state?.selection.main ?? {};
    return {
      focus: nameOf(document.activeElement),
      field: { value, selectionStart, selectionEnd },
      cursor: state && { before: state.sliceDoc(Math.max(0, from - 4), from), selected: state.sliceDoc(from, to) },
      open: shown('dialog[open], :popover-open, [role=listbox], [role=toolbar], .cm-fold-handle, .cm-image-dragged'),
      chosen: shown('[aria-selected=true], [aria-pressed=true], [aria-current=true], input:checked, .is-target').sort(),
    };
  })()`);
}

async function memberHasShownText(): Promise<boolean> {
  if ((await app.get('editor').count()) === 0) return true;
  const note = await app.page.evaluate<string>(`JSON.parse(localStorage.getItem('note'))`);
  return (await ana.call('notes.read', { note, local: true })).text === (await app.text());
}

/** Closes whatever a test has left open. */
async function tidyUp(note: string): Promise<void> {
  await app.page.mouse.up();
  await app.page.mouse.move(0, 0);
  await press('Escape', 'Escape');
  // If the deletion raced with the last keystroke on its way to the member or the log, the note would be restored.
  await expect.poll(memberHasShownText).toBe(true);
  await app.untilSaved();
  await ana.call('notes.pin', { note, pinned: false, ...longTimeout });
  await ana.call('notes.delete', { note, ...longTimeout });
  const { notes: deleted } = await bo.call('bin.list', {});
  if (deleted.some((line) => line.note === beside)) await bo.call('bin.restore', { note: beside, ...longTimeout });
}

async function disturb(state: UnfinishedState): Promise<void> {
  const { text = 'Tents', begin, finish, shownAs } = state;
  const note = await openNewNote(text);
  const scene: Scene = { app, devTools, row: rowOf(note), press, type: (keys) => app.page.keyboard.type(keys) };
  try {
    await begin(scene);
    // Bo's edits must be based on text that includes Ana's typing.
    if ((await app.get('editor').count()) > 0)
      await expect.poll(() => textOf(note).then(shownAs)).toBe(await app.text());
    await untilDrawn(note, state);
    const before = await look();
    expect(before.focus).not.toBe('body');
    for (const [event, happen] of Object.entries(outsideEvents))
      await step(event, async () => {
        await happen(note);
        await untilDrawn(note, state);
        await expect.poll(look).toEqual(before);
      });
    await finish?.(scene);
  } finally {
    await tidyUp(note);
  }
}

describe('with two panes, remote changes do not disturb', () => {
  beforeAll(async () => {
    beside = await writeNote(bo, 'Source');
    await rowOf(beside).click({ modifiers: ['Alt'] });
    await app.page.locator('.cm-content:focus').waitFor();
    await app.get('pane-divider').press('End');
    await press('Shift+F6');
    return async () => {
      await rowOf(beside).click();
      await app.get('close-pane').click();
    };
  });

  for (const [name, state] of Object.entries(unfinishedStates))
    it(name, state.needsElectron ? { tags: 'electron' } : {}, () => disturb(state));
});

describe('when the focused control disappears, focus', () => {
  const focus = () => expect.poll(async () => (await look()).focus);
  const holder = () => app.page.locator('[data-holds-focus]:focus');

  it('moves to the next note if a colleague deletes the focused one, even from an open menu or dialog', async () => {
    for (const keys of [[], ['Shift+F10'], ['F1']]) {
      const next = await openNewNote('');
      const note = await openNewNote('');
      await bo.call('notes.append', { note: next, text: 'second', ...asBo });
      await bo.call('notes.append', { note, text: 'first', ...asBo });
      await app.page.locator('[data-note]').first().filter({ hasText: 'first' }).focus();
      await press(...keys);
      if (keys.length > 0) await app.page.locator(':is(dialog, [role=menu]) :focus').waitFor();
      await bo.call('notes.delete', { note, ...longTimeout });
      await rowOf(note).waitFor({ state: 'detached' });
      await press(keys.length > 0 ? 'Escape' : 'ArrowDown');
      await focus().toBe(`button note-item ${next}`);
    }
  });

  it('is parked until an arrow key is pressed if a colleague restores the note, but follows a note restored locally', async () => {
    for (const title of ['First', 'Second']) await bo.call('notes.delete', { note: await writeNote(bo, title, 'x') });
    await app.get('nav-bin').click();
    await app.page.getByRole('button', { name: 'Restore Second' }).focus();
    const { note } = (await bo.call('bin.list', {})).notes.find(({ title }) => title === 'Second')!;
    await bo.call('bin.restore', { note, ...longTimeout });
    await holder().waitFor();
    await press('Enter', 'ArrowDown');
    await focus().toMatch(/Restore First$/);
    await press('Enter');
    await focus().toMatch(/^div editor/);
  });

  it("stays out of the text while a deleted note's title is disabled, and returns when the note is restored", async () => {
    const note = await openNewNote('');
    await press('F2');
    await bo.call('notes.delete', { note, ...longTimeout });
    await holder().waitFor();
    await bo.call('bin.restore', { note, ...longTimeout });
    await focus().toMatch(/^textarea note-title/);
  });

  it('returns to the editor after Restore, and to the note list after Undo in a notice reached with F6', async () => {
    const note = await openNewNote('');
    await bo.call('notes.delete', { note, ...longTimeout });
    await app.get('restore-open').press('Enter');
    await focus().toMatch(/^div editor/);

    await app.showOtherTasks();
    await app.get('task').filter({ hasText: 'Pay' }).getByRole('checkbox').press('Space');
    await app.get('task').filter({ hasText: 'Pay' }).waitFor({ state: 'detached' });
    await app.get('toast-action').waitFor();
    await press('F6');
    await focus().toMatch(/^button toast-action/);
    await press('Enter');
    await focus().toBe('input  Count');
  });

  it('follows a renamed tag', async () => {
    await writeNote(bo, 'Tagged', '#fun #home');
    await app.page.locator('[data-tag=fun]').press('F2');
    await app.get('tag-name').fill('play');
    await press('Enter');
    await focus().toBe('div tag-item play');
  });

  it('does not fall to the body when the page loads without an open note', async () => {
    await app.page.evaluate(`localStorage.removeItem('note')`);
    await app.reload();
    await holder().waitFor();
  });

  it('does not land on the button that approves the next laptop', async () => {
    const newcomers = await Promise.all(['Chen', 'Dana'].map((name) => desktop.members.start({ name })));
    await requestJoinAt(bo, ...newcomers);
    await app.get('join-request').nth(1).waitFor();
    await app.get('refuse').first().press('Enter');
    await app.get('join-request').nth(1).waitFor({ state: 'detached' });
    await holder().waitFor();
    await app.get('refuse').press('Enter');
    await app.get('join-request').waitFor({ state: 'detached' });
    await holder().waitFor({ state: 'attached' });
  });
});

it("the arrow keys step through the note list in order, even while a colleague's edits reorder it", async () => {
  await openNewNote('');
  const listed = await app.page.evaluate<string[]>(
    `[...document.querySelectorAll('[data-note]')].slice(0, 3).map((row) => row.dataset.note)`,
  );
  await rowOf(listed[0]!).focus();
  for (const note of listed.slice(1)) {
    await press('ArrowDown');
    await rowOf(note).and(app.page.locator(':focus')).waitFor();
    await bo.call('notes.append', { note, text: 'More', ...asBo });
    // The new title proves that the window has the updated list.
    await bo.call('notes.rename', { note, title: `Moved ${note}`, ...longTimeout });
    await expect.poll(() => app.get('note-title').inputValue()).toBe(`Moved ${note}`);
  }
});

it('a quick drag takes the pressed note, even if a colleague has reordered the list meanwhile', async () => {
  const other = await openNewNote('');
  const note = await openNewNote('');
  await bo.call('notes.append', { note, text: 'Pressed', ...asBo });
  await app.page.locator('[data-note]').first().filter({ hasText: 'Pressed' }).hover();
  await app.page.mouse.down();
  const tag = app.page.locator('[data-tag=money]');
  const tagged = async () => Number(/\d+/.exec(await tag.innerText())![0]);
  const before = await tagged();
  await bo.call('notes.append', { note: other, text: '#money', ...asBo });
  // The new count proves that the window has the updated list.
  await expect.poll(tagged).toBe(before + 1);
  const { x, y, height } = (await tag.boundingBox())!;
  for (const offset of [40, 45, 50]) await app.page.mouse.move(x + offset, y + height / 2);
  await app.page.mouse.up();
  await expect.poll(() => textOf(note)).toContain('#money');
});

it('on a busy desktop, background edits reach both the open note and another note', async () => {
  const note = await openNewNote('');
  let updates = 0;
  ana.on('document', (event) => void (event.type === 'updates' && (updates += 1)));
  await ana.call('subscribe', { topics: ['document'] });
  const { text } = await ana.call('notes.open', { note });
  desktop.makeBusy({ hasOtherNote: true });
  await app.get('note-item').filter({ hasText: otherNoteTitle }).filter({ hasText: 'bzz' }).waitFor();
  expect(updates).toBeGreaterThan(0);
  expect(await app.text()).toBe(text);
});
