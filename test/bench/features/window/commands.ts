/** The window's commands that change a whole note at once. */
import assert from 'node:assert/strict';
import type { DesktopApp } from '../../../desktop/support/desktop.ts';
import type { Inputs } from '../inputs.ts';
import { longNotes } from './long-notes.ts';

/** One command in one kind of note. */
export interface WindowCommand {
  textOf(inputs: Inputs): string;
  /** Does everything up to the last key or click, and returns that step. Only the step is measured. */
  prepare(app: DesktopApp, text: string): Promise<Step>;
  /** Throws if the editor's text is wrong afterwards. */
  check(after: string, before: string): void;
}

type Step = () => Promise<unknown>;
type NoteKind = keyof typeof longNotes;
type Commands = Record<string, WindowCommand>;

const allKinds = Object.keys(longNotes) as NoteKind[];
const count = (text: string, part: string): number => text.split(part).length - 1;

export const windowFeatures = {
  'window-find': {
    ...inNotes('search', ['list', 'line', 'table'], {
      async prepare(app) {
        await app.get('editor').press('ControlOrMeta+f');
        return () => searchFor(app, 'TODO');
      },
      check: (after, before) => assert.ok(after === before, 'The search changed the note.'),
    }),
    ...inNotes('type', ['list', 'line', 'table'], {
      async prepare(app) {
        await app.get('editor').press('ControlOrMeta+f');
        await searchFor(app, 'TODO');
        await app.get('editor').press('ArrowRight');
        return () => app.page.keyboard.type(' aardvarks');
      },
      check: (after) => assert.match(after, /TODO aardvarks/),
    }),
  },
  'window-days': inNotes('tomorrow', ['paragraphs', 'tasks'], {
    edit: (text) => `${text}\n- [ ] Pump`,
    async prepare(app) {
      await app.type('');
      return async () => {
        await app.page.keyboard.type(' @tomo');
        await app.page.getByRole('option', { name: /Tomorrow/ }).click();
      };
    },
    check: (after) => assert.match(after, /Pump \d{4}-\d\d-\d\d/),
  }),
  'window-replace': {
    ...inNotes('start', allKinds, replaceAll('TODO ', '')),
    // These two need the typing rules: a pair of marks loses its text, and a pipe must be escaped.
    ...inNotes('bold-word', ['list', 'tasks', 'quote', 'table'], replaceAll('TODO', ''), '**TODO** '),
    ...inNotes('pipe', ['table'], replaceAll('TODO', 'to|do')),
  },
  'window-formats': {
    ...inNotes('bold', allKinds, {
      ...onAllText('ControlOrMeta+b', /\*\*TODO/),
      // Bold gives the quote more marks than a paragraph can have, and is refused if that would cost it its italics.
      edit: (text) => (text.startsWith('> ') ? text.replaceAll('*', '') : text),
    }),
    ...inNotes('unbold', ['list', 'table'], onAllText('ControlOrMeta+b', /^[^*]*TODO/, 'ControlOrMeta+b')),
    ...inNotes('code', ['list', 'line', 'table'], onAllText('ControlOrMeta+e', /`TODO/)),
    ...inNotes('numbers', ['paragraphs', 'tasks', 'quote'], onAllText('ControlOrMeta+Shift+7', /1\. TODO/)),
  },
  'window-paste': {
    ...inNotes('text', ['list', 'line', 'table', 'commented'], pasteAtEnd()),
    ...inNotes('html', ['list', 'table'], pasteAtEnd(asHtml)),
  },
  'window-undo': inNotes('bold', ['list', 'table', 'commented'], {
    ...onAllText('ControlOrMeta+z', /TODO/, 'ControlOrMeta+b'),
    check: (after, before) => assert.ok(after === before, 'The change was not undone.'),
  }),
  'window-indent': {
    ...inNotes('in', ['list', 'quote', 'commented'], onAllText('Tab', / {2}(?:- )?TODO/)),
    ...inNotes('out', ['tasks'], onAllText('Shift+Tab', /^- \[/m)),
  },
  'window-tables': {
    ...inNotes('add-row', ['table'], inTable(0, /^\| {2}\|/m)),
    ...inNotes('add-column', ['table'], inTable(1, /^\| What \| {2}\|/)),
    ...inNotes('remove-column', ['table'], inTable(3, /^\| Where/)),
  },
  'window-suggest': inNotes('replace', ['paragraphs', 'list', 'quote', 'table'], {
    ...replaceAll('TODO', 'DONE'),
    // One step may make only 1,000 suggestions.
    edit: (text) =>
      text.replace(/(TODO[^]*?)TODO([^]*?)TODO([^]*?)TODO([^]*?)TODO([^]*?)TODO/g, '$1Do$2Do$3Do$4Do$5Do'),
    async prepare(app, text) {
      await app.get('mode-switch').click();
      const replace = await replaceAll('TODO', 'DONE').prepare(app, text);
      return async () => {
        await replace();
        // Leaving the mode publishes the suggestions at once.
        await app.get('mode-switch').click();
      };
    },
    check: (after, before) => assert.equal(count(after, '{>>'), count(before, 'TODO')),
  }),
} satisfies Record<string, Commands>;

interface Action extends Omit<WindowCommand, 'textOf'> {
  /** Adapts the generated note. */
  edit?(text: string): string;
}

function inNotes(name: string, kinds: readonly NoteKind[], action: Action, label = 'TODO '): Commands {
  const inNote = (kind: NoteKind): WindowCommand => ({
    ...action,
    textOf(inputs) {
      const text = longNotes[kind](inputs, label);
      return action.edit?.(text) ?? text;
    },
  });
  return Object.fromEntries(kinds.map((kind) => [`${name}.${kind}`, inNote(kind)]));
}

async function searchFor(app: DesktopApp, text: string): Promise<void> {
  await app.page.keyboard.type(text);
  await app.page.locator('.cm-searchMatch-selected', { hasText: text }).waitFor();
}

function replaceAll(search: string, replace: string): Action {
  return {
    async prepare(app) {
      await app.get('editor').press('ControlOrMeta+f');
      const bar = app.get('find-bar');
      await bar.locator('[name=search]').fill(search);
      await bar.locator('button[aria-expanded]').click();
      await bar.locator('[name=replace]').fill(replace);
      return () => bar.getByRole('button', { name: /all/i }).click();
    },
    check(after) {
      assert.ok(!/TODO| to\|do/.test(after), 'A match was left, or a pipe was not escaped.');
      // Further into a very long paragraph, marks are only text.
      assert.doesNotMatch(after.slice(0, 10_000), /\*{4}/);
    },
  };
}

/** Selects everything, and presses `key` after the `earlier` one. */
function onAllText(key: string, result: RegExp, earlier?: string): Action {
  return {
    async prepare(app) {
      await app.get('editor').press('ControlOrMeta+a');
      if (earlier !== undefined) await app.page.keyboard.press(earlier);
      return () => app.page.keyboard.press(key);
    },
    check: (after) => assert.match(after, result),
  };
}

/** Pastes a second copy of the note below it. */
function pasteAtEnd(toHtml?: (text: string) => string): Action {
  return {
    edit: (text) => `${text}\n\n`,
    async prepare(app, text) {
      await app.type('');
      await app.page.evaluate(`window.clipboardData = new DataTransfer();
        clipboardData.setData('text/plain', ${JSON.stringify(text)});
        clipboardData.setData('text/html', ${JSON.stringify(toHtml?.(text) ?? '')})`);
      const paste = `new ClipboardEvent('paste', { clipboardData, bubbles: true, cancelable: true })`;
      return () => app.page.evaluate(`document.activeElement.dispatchEvent(${paste})`);
    },
    check: (after, before) => assert.equal(count(after, 'TODO'), 2 * count(before, 'TODO')),
  };
}

function asHtml(text: string): string {
  const lines = text.split('\n').filter((line) => /\w/.test(line));
  if (text.startsWith('- ')) return `<ul>${lines.map((line) => `<li>${line.slice(2)}</li>`).join('')}</ul>`;
  const rows = lines.map((line) => `<tr><td>${line.slice(2, -2).replaceAll(' | ', '</td><td>')}</td></tr>`);
  return `<table>${rows.join('')}</table>`;
}

/** Clicks one of the buttons above a table, with the cursor in its first cell. */
function inTable(button: number, result: RegExp): Action {
  return {
    async prepare(app) {
      await app.get('editor').getByText('What', { exact: true }).click();
      return () => app.page.locator('.cm-table-controls button').nth(button).click();
    },
    check: (after) => assert.match(after, result),
  };
}
