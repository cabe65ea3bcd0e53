/** A table of everything a user can be in the middle of. `disturbances.test.ts` applies every disturbance to each row. */
import { join } from 'node:path';
import type { CDPSession, Locator } from 'playwright-core';
import { expect } from 'vitest';
import { quoteVersion } from '../../../src/text/second-version.ts';
import { reviewed, saveWordFile } from '../../word/support/reviewed.ts';
import { wordModifierKey, type DesktopApp } from './desktop.ts';

/** Ana's window, with the cursor at the end of a new note. */
export interface Scene {
  readonly app: DesktopApp;
  readonly devTools: CDPSession;
  /** The row of that note in the list. */
  readonly row: Locator;
  readonly press: (...keys: readonly string[]) => Promise<void>;
  readonly type: (text: string) => Promise<void>;
}

export interface UnfinishedState {
  /** Text to put above `lastLine` in the note. */
  readonly text?: string;
  readonly begin: (scene: Scene) => Promise<unknown>;
  /** Checks that the next input still does what the user intended. */
  readonly finish?: (scene: Scene) => Promise<unknown>;
  /** The part of the window that holds back remote changes while in this state. */
  readonly holds?: 'list';
  /** Maps the note to the editor's text, if the two differ in this state. */
  readonly shownAs?: (text: string) => string;
  /** Set if the state starts with a native dialog, which a browser does not have. */
  readonly needsElectron?: true;
}

export const lastLine = 'Ana packs warm socks';
export const picture = { width: 320, height: 80 };
/** A placeholder that the test replaces with the image's Markdown. */
export const pictureName = 'PICTURE';

const table = '| What | Costs |\n| --- | --- |\n| Tent | 120 |';
const thread = '{==Tents==}{>>Ana · 2026-03-14T09:30:00Z · k3f9x2: Two or three?<<}';
const conflicts = ['At nine', ...quoteVersion(['At ten'], { name: 'Bo', time: '2026-03-14 09:30' }, 1)].join('\n');

const untilNoteHas = ({ app }: Scene, part: string): Promise<void> => expect.poll(() => app.text()).toContain(part);
const untilFocused = ({ app }: Scene, selector: string): Promise<void> =>
  app.page.locator(`:is(${selector}):focus`).waitFor();
const selectWord = ({ press }: Scene): Promise<void> => press(`${wordModifierKey}+Shift+ArrowLeft`);

async function middleOf(element: Locator): Promise<[x: number, y: number]> {
  const { x, y, width, height } = (await element.boundingBox())!;
  return [x + width / 2, y + height / 2];
}

/** An open completion menu with `choice` highlighted. */
const suggestions = (typed: string, choice: RegExp, result: string): UnfinishedState => ({
  async begin({ app, press, type }) {
    await type(typed);
    const options = app.page.locator('.cm-insert-menu:not(.cm-tooltip-autocomplete-disabled) [role=option]');
    await options.filter({ hasText: choice }).waitFor();
    for (const label of await options.allTextContents()) {
      if (choice.test(label)) return;
      await press('ArrowDown');
    }
  },
  finish: (scene) => scene.press('Enter').then(() => untilNoteHas(scene, result)),
});

/** An open menu in which the user has moved past the first item. */
const menu = (open: (scene: Scene) => Promise<unknown>, text?: string): UnfinishedState => ({
  ...(text !== undefined && { text }),
  async begin(scene) {
    await open(scene);
    await untilFocused(scene, '[role^=menuitem]');
    await scene.press('ArrowDown', 'ArrowDown');
  },
});
const menuOf = (testId: string, text?: string): UnfinishedState => menu(({ app }) => app.get(testId).click(), text);

/** A field containing a half-typed word, with the cursor moved back into it. */
const field = (open: (scene: Scene) => Promise<unknown>, text?: string): UnfinishedState => ({
  ...(text !== undefined && { text }),
  async begin(scene) {
    await open(scene);
    await untilFocused(scene, 'input, textarea');
    await scene.type('war');
    await scene.press('Shift+ArrowLeft');
  },
});

/** An open dialog with its last matching control focused. */
const dialog = (open: (scene: Scene) => Promise<unknown>, control = 'button'): UnfinishedState => ({
  async begin(scene) {
    await open(scene);
    await scene.app.page.locator(`dialog[open] :is(${control}):enabled`).last().focus();
  },
});

const click =
  (...testIds: readonly string[]) =>
  async ({ app }: Scene): Promise<void> => {
    for (const testId of testIds) await app.get(testId).first().click();
  };
const onLaptops =
  (...testIds: readonly string[]) =>
  async (scene: Scene): Promise<void> => {
    await click('nav-cluster')(scene);
    await scene.app.get('laptops').waitFor();
    await click(...testIds)(scene);
  };
const keys =
  (...names: readonly string[]) =>
  ({ press }: Scene): Promise<void> =>
    press(...names);

/** The screen that `open` shows, with the last control matching `selector` focused. */
const focused = (open: (scene: Scene) => Promise<unknown>, selector: string, text?: string): UnfinishedState => ({
  ...(text !== undefined && { text }),
  begin: (scene) => open(scene).then(() => scene.app.page.locator(selector).last().focus()),
});

export const unfinishedStates: Readonly<Record<string, UnfinishedState>> = {
  // Menus
  'the / menu': suggestions(' /todo', /^Task/, `- [ ] ${lastLine.slice(0, 3)}`),
  'the @ menu': suggestions(' @B', /^@Bo$/, 'socks @Bo '),
  'the days in the @ menu': suggestions(' @20 Jan 2027', /^20 Jan 2027/, 'socks 2027-01-20 '),
  'the date picker': {
    async begin(scene) {
      await scene.type(' 2027-01-20');
      await scene.press('Alt+Enter');
      await untilFocused(scene, '[data-day]');
      await scene.press('ArrowRight');
    },
    finish: (scene) => scene.press('Enter').then(() => untilNoteHas(scene, 'socks 2027-01-21')),
  },
  'the [[ menu': suggestions(' [[Bud', /^Budget$/, 'socks [[Budget]]'),
  'the heading menu after [[': suggestions(' [[Budget#', /^Food$/, 'socks [[Budget#Food]]'),
  'the # menu': suggestions(' #mon', /^#money$/, 'socks #money'),
  'the rest of the menu of /': {
    ...suggestions('\n/', /^More formats/, ''),
    async finish(scene) {
      await scene.press('Enter');
      await scene.app.page.getByRole('option', { name: 'Subheading' }).click();
      await untilNoteHas(scene, 'socks\n### ');
    },
  },
  'the "More formats" list': {
    async begin(scene) {
      await selectWord(scene);
      await scene.app.page.getByRole('button', { name: 'More formats' }).click();
      await untilFocused(scene, '.cm-format-picker input');
      await scene.type('script');
      await scene.press('ArrowDown');
    },
    finish: (scene) => scene.press('Enter').then(() => untilNoteHas(scene, '<sup>socks</sup>')),
  },
  'the note menu': menuOf('menu-button'),
  'the list menu': menuOf('list-menu'),
  'the group menu': menuOf('group-menu'),
  'the outline': menuOf('outline', '# One\n\n# Two\n\n# Three'),
  'the backlinks in the outline': menuOf('outline'),
  'the review list': menuOf('review-button', thread),
  "a note's context menu": menu(({ row }) => row.click({ button: 'right' })),
  "a tag's context menu": menu(({ app }) => app.page.locator('[data-tag=money]').click({ button: 'right' })),
  'mention completion in a comment': {
    async begin(scene) {
      await selectWord(scene);
      await scene.press('ControlOrMeta+Shift+m');
      await untilFocused(scene, 'textarea');
      await scene.type('Ask @B');
      await scene.app.page.getByRole('option', { name: 'Bo' }).waitFor();
    },
    finish: (scene) => scene.press('Enter', 'Enter').then(() => untilNoteHas(scene, 'Ask @Bo<<}')),
  },

  // Dialogs
  'the palette': {
    async begin(scene) {
      await scene.press('ControlOrMeta+k');
      await scene.type('Budget');
      await scene.app.get('search-hit').locator('mark').first().waitFor();
      await scene.app.get('search-command').filter({ hasText: 'Budget' }).waitFor();
      await scene.press('ArrowUp');
    },
  },
  'the palette for the second pane': {
    begin: (scene) =>
      scene
        .press('ControlOrMeta+t')
        .then(() => untilFocused(scene, 'input'))
        .then(() => scene.press('ArrowDown')),
  },
  'the tag renaming dialog': field(({ app }) => app.page.locator('[data-tag=money]').press('F2')),
  'the dialog that moves a tag into another': field(async (scene) => {
    await scene.app.page.locator('[data-tag=money]').click({ button: 'right' });
    await click('nest-tag')(scene);
  }),
  'the dialog that removes a tag from a note': field(async (scene) => {
    await scene.row.click({ button: 'right' });
    await click('take-tag')(scene);
  }),
  'the template dialog': field(click('list-menu', 'from-template', 'title-from-template')),
  'the export dialog': dialog(click('menu-button', 'export-note', 'format-html')),
  'an export report': {
    text: '%%Not for print%%',
    needsElectron: true,
    async begin(scene) {
      await scene.app.chooseInDialogs(join(scene.app.dataFolder, 'exported.docx'));
      await click('menu-button', 'export-note', 'format-docx', 'confirm-button')(scene);
      await untilFocused(scene, '[data-testid=export-report] button');
    },
  },
  'a Word review import report': {
    needsElectron: true,
    async begin(scene) {
      await scene.app.chooseInDialogs(
        await saveWordFile(join(scene.app.dataFolder, 'review.docx'), await reviewed('Other text')),
      );
      await click('menu-button', 'import-review')(scene);
      await scene.app.get('review-as-note').waitFor();
    },
  },
  'the dialog for moving to another group': dialog(click('menu-button', 'transfer-note', 'transfer-move')),
  'the share dialog': dialog(click('menu-button', 'share-note', 'share-access-write'), 'select'),
  'the confirmation before sharing more': {
    ...dialog(async (scene) => {
      const member = await scene.app.connectToMember();
      await member.call('visits.create', { scope: { type: 'tag', tag: 'clients' } });
      member.close();
      await scene.row.click({ button: 'right' });
      await click('duplicate-note')(scene);
    }),
    text: '#clients',
    async finish({ app }) {
      const member = await app.connectToMember();
      for (const { visit } of (await member.call('visits.list', {})).visits) await member.call('visits.end', { visit });
      member.close();
    },
  },
  'the details of the save status': {
    async begin({ app }) {
      await app.get('saved').getByRole('button').click();
      await app.get('show-only-here').focus();
    },
  },
  'the invite dialog': dialog(click('nav-people', 'invite-button'), 'select'),
  'the confirmation before leaving': dialog(onLaptops('leave-button')),
  'the confirmation before removing a laptop': dialog(onLaptops('remove-member')),
  'the confirmation before emptying the bin': dialog(click('nav-bin', 'empty-bin')),
  'the preview of a deleted note': dialog(click('nav-bin', 'preview-note')),
  'the confirmation before erasing a note': dialog(click('nav-bin', 'bin-select', 'erase-selected')),
  'the filter of the bin': field(click('nav-bin', 'bin-filter')),
  'the closed threads': {
    ...dialog(click('review-button', 'next-comment', 'resolve-comment', 'review-button', 'show-closed-threads')),
    text: thread,
  },
  'the help': dialog(keys('F1')),
  'an enlarged picture': { ...dialog(({ app }) => app.get('picture').locator('img').click()), text: pictureName },

  // Fields
  'the title': field(keys('F2')),
  'the Find field': field(keys('ControlOrMeta+f')),
  'the Replace field': field(async (scene) => {
    await scene.press('ControlOrMeta+f');
    await scene.app.page.getByRole('button', { name: 'Replace…' }).click();
  }),
  "a link's URL field": {
    ...field((scene) => selectWord(scene).then(() => scene.press('ControlOrMeta+Shift+k'))),
    finish: (scene) => scene.type('y.org\n').then(() => untilNoteHas(scene, '[socks](https://way.org)')),
  },
  'a new comment': {
    ...field((scene) => selectWord(scene).then(() => scene.press('ControlOrMeta+Shift+m'))),
    finish: (scene) => scene.press('Enter').then(() => untilNoteHas(scene, '{==socks==}')),
  },
  'a suggestion being typed': {
    // What Bo appends directly after the open run is withheld until the run ends.
    shownAs: (text) => text.replace(/\{==socks==\}\{>>[^<]*→ "bo"<<\}.*/s, 'bo'),
    async begin(scene) {
      await selectWord(scene);
      await scene.press('ControlOrMeta+Shift+s');
      await scene.type('bo');
      await scene.app.get('review-button').waitFor();
    },
    async finish(scene) {
      await scene.type('ots');
      await click('mode-switch')(scene);
      await untilNoteHas(scene, '"socks" → "boots"');
    },
  },
  'a reply': field(click('review-button', 'next-comment', 'comment-field'), thread),
  'a comment being edited': field(async (scene) => {
    await click('review-button', 'next-comment')(scene);
    await scene.app.get('edit-comment').press('Enter');
  }, thread),
  'the laptop name field': field(click('nav-settings', 'laptop-name')),

  // Selections
  'a selected word with its toolbar': {
    begin: (scene) => selectWord(scene).then(() => scene.app.page.getByRole('toolbar').waitFor()),
    finish: (scene) => scene.type('gloves').then(() => untilNoteHas(scene, 'warm gloves')),
  },
  'a toolbar button': {
    async begin(scene) {
      await selectWord(scene);
      await scene.press('Alt+F10');
      await untilFocused(scene, '.cm-toolbar button');
      await scene.press('ArrowRight');
    },
    finish: (scene) => scene.press('Enter').then(() => untilNoteHas(scene, '**socks**')),
  },
  'bold toggled on for the next character': {
    begin: (scene) => scene.type(' ').then(() => scene.press('ControlOrMeta+b')),
    finish: (scene) => scene.type('x').then(() => untilNoteHas(scene, 'socks **x**')),
  },
  'a table cell': {
    text: table,
    begin: ({ app }) => app.page.getByRole('cell', { name: 'Tent' }).click(),
    finish: (scene) => scene.press('End', 's').then(() => untilNoteHas(scene, '| Tents |')),
  },
  "a conflict's buttons": focused(click('review-button', 'next-question'), '[data-testid=keep-second]', conflicts),
  'selected notes': {
    begin: ({ app }) =>
      app
        .get('note-item')
        .filter({ hasText: /^\s*Budget/ })
        .click({ modifiers: ['ControlOrMeta'] }),
  },
  'a version in the history': {
    async begin(scene) {
      await click('history-button', 'version')(scene);
      await scene.app.get('back-to-note').waitFor();
    },
  },

  // Drags
  'a mouse selection': {
    text: 'Tents and ropes',
    async begin({ app }) {
      const line = app.page.locator('.cm-line', { hasText: 'Tents and ropes' });
      const { x, y, height } = (await line.boundingBox())!;
      await app.page.mouse.move(x + 1, y + height / 2);
      await app.page.mouse.down();
      await app.page.mouse.move(x + 300, y + height / 2, { steps: 2 });
    },
    async finish(scene) {
      await scene.app.page.mouse.up();
      await scene.type('Maps');
      await untilNoteHas(scene, '\nMaps\n');
    },
  },
  "an image's resize handle": {
    text: pictureName,
    async begin({ app }) {
      await app.get('picture').locator('img').hover();
      const [x, y] = await middleOf(app.get('picture-handle'));
      await app.page.mouse.move(x, y);
      await app.page.mouse.down();
      await app.page.mouse.move(x - 100, y, { steps: 2 });
    },
    finish: (scene) => scene.app.page.mouse.up().then(() => untilNoteHas(scene, `|${picture.width - 100}]`)),
  },
  'a note being dragged to a tag': {
    async begin({ app, row }) {
      await row.hover();
      await app.page.mouse.down();
      const [x, y] = await middleOf(app.page.locator('[data-tag=money]'));
      // The first move only begins the drag.
      for (const offset of [0, 5, 10]) await app.page.mouse.move(x + offset, y);
      await app.page.locator('[data-tag=money].is-target').waitFor();
    },
    finish: (scene) => scene.app.page.mouse.up().then(() => untilNoteHas(scene, '#money')),
  },
  'a list row with the mouse button held down': {
    holds: 'list',
    async begin({ app }) {
      await app
        .get('note-item')
        .filter({ hasText: /^\s*Budget/ })
        .hover();
      await app.page.mouse.down();
    },
    finish: (scene) => scene.app.page.mouse.up().then(() => untilNoteHas(scene, '# Food')),
  },
  'the pointer over a fold button': {
    text: '# Gear',
    async begin({ app }) {
      await app.page.locator('.cm-line', { hasText: 'Gear' }).hover();
      await app.get('fold-handle').hover();
    },
    async finish({ app }) {
      await app.page.mouse.down();
      await app.page.mouse.up();
      await app.page.locator('.cm-folded').waitFor();
    },
  },

  // Input methods
  'an IME composition in the text': {
    begin: ({ devTools }) => compose(devTools),
    finish: (scene) => commit(scene.devTools).then(() => untilNoteHas(scene, 'socks你好')),
  },
  'an IME composition in the title': {
    begin: (scene) => scene.press('F2').then(() => compose(scene.devTools)),
    async finish({ app, devTools }) {
      await commit(devTools);
      expect(await app.get('note-title').inputValue()).toBe('你好');
    },
  },
  'an IME composition in a reply': {
    text: thread,
    begin: (scene) =>
      click('review-button', 'next-comment', 'comment-field')(scene).then(() => compose(scene.devTools)),
    async finish({ app, devTools }) {
      await commit(devTools);
      expect(await app.get('comment-field').inputValue()).toBe('你好');
    },
  },

  // Focused rows
  'a note in the list': { begin: ({ row }) => row.focus() },
  'the pane divider': focused(keys(), '[data-testid=pane-divider]'),
  'a tag in the tree': focused(keys(), '[data-tag=money]'),
  'a task in "For me"': focused(({ app }) => app.showOtherTasks(), '[data-testid=task] input'),
  'a mention in "For me"': {
    ...focused(click('nav-for-me'), '[data-testid=mention] [data-testid=open-line]'),
    // The page refreshes its lists after a short delay.
    async finish({ app }) {
      await app.get('mention').filter({ hasText: 'please' }).first().waitFor();
      await app.page.locator('[data-testid=mention] :focus', { hasText: 'Is this enough' }).waitFor();
    },
  },
  'a note in the bin': focused(click('nav-bin'), '[data-testid=restore-note]'),
  'a laptop in the member list': focused(onLaptops(), '[data-testid=remove-member]'),
};

async function compose(devTools: CDPSession): Promise<void> {
  for (const text of ['n', 'ni h'])
    await devTools.send('Input.imeSetComposition', { text, selectionStart: text.length, selectionEnd: text.length });
}

const commit = (devTools: CDPSession): Promise<unknown> => devTools.send('Input.insertText', { text: '你好' });
