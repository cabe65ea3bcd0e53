import { mkdir, writeFile } from 'node:fs/promises';
import { afterAll, afterEach, beforeAll, describe, expect, it } from 'vitest';
import type { ControlClient } from '../../support/members/harness.ts';
import { expectAccessible } from '../support/appearance.ts';
import { isMac, simulatesMac } from '../support/as-mac.ts';
import { wordModifierKey, type DesktopApp } from '../support/desktop.ts';
import { dropFiles } from '../support/drop-files.ts';
import { firstVisibleLine } from '../support/first-visible-line.ts';
import { editorView } from '../support/phone.ts';
import { setUpDesktop } from '../support/set-up.ts';

const sample = `# Camp in June

Bring **warm clothes** and see [the map](https://example.org/map).

- [x] book the hut
- [ ] buy food
  - cheese

| What | Costs |
| :--- | ---: |
| Tent | 120 |

\`\`\`js
const answer = 42;
\`\`\`

The area is $a^2$.

End`;

describe('the editor', () => {
  const desktop = setUpDesktop();
  let app: DesktopApp;
  let member: ControlClient;
  let openedLink: () => Promise<string | undefined>;
  const problems: string[] = [];

  beforeAll(async () => {
    app = await desktop.start('Editor', '--no-mdns');
    app.page.on('console', (message) => void (message.type() === 'error' && problems.push(message.text())));
    app.page.on('pageerror', (error) => problems.push(String(error)));
    await app.createCluster('Team', 'Ana');
    member = await app.connectToMember();
    openedLink = await app.catchLinks();
  });
  afterEach(() => expect(problems.splice(0), 'errors and blocked requests').toEqual([]));
  afterAll(() => member.close());

  /** Opens a new note with this text and puts the cursor at its end. */
  async function write(title: string, text: string): Promise<void> {
    await app.createNote(title);
    await app.get('editor').click();
    await app.page.keyboard.insertText(text);
  }

  /** The Markdown text of a note on this laptop. */
  async function markdownOf(title: string): Promise<string> {
    const { notes } = await member.call('notes.list', {});
    const { note } = notes.find((line) => line.title === title)!;
    return (await member.call('notes.read', { note, local: true })).text;
  }
  /** Puts text and HTML on the clipboard, as a web page does. */
  async function copyFromWebPage(text: string, html: string): Promise<void> {
    await app.page.evaluate(`addEventListener('copy', (event) => {
      event.clipboardData.setData('text/plain', ${JSON.stringify(text)});
      event.clipboardData.setData('text/html', ${JSON.stringify(html)});
      event.preventDefault();
      event.stopImmediatePropagation();
    }, { capture: true, once: true })`);
    await press('ControlOrMeta+c');
  }
  const press = (...keys: readonly string[]): Promise<void> =>
    keys.reduce<Promise<void>>((before, key) => before.then(() => app.page.keyboard.press(key)), Promise.resolve());

  it('shows formatted text, and reveals marks only at the cursor', async () => {
    await write('Camp', sample);
    await press('ControlOrMeta+Home');
    await app.page.locator('.cm-formula .katex').waitFor();
    await app.page.locator('.tok-keyword').waitFor();
    const shown = await app.shownText();
    expect(shown).toContain('# Camp in June');
    expect(shown).toContain('Bring warm clothes and see the map.');
    expect(shown).not.toContain('https://');
    expect(await app.page.getByRole('row').count()).toBe(2);
    await app.screenshot('editor');
    expect(await markdownOf('Camp')).toBe(sample);
  });

  it('ticks a task on click, and opens a link on Ctrl+click', async () => {
    await write('Ticked', sample);
    await press('ControlOrMeta+Home');
    const box = app.page.getByRole('checkbox', { name: 'buy food' });
    await box.click();
    await expect.poll(() => markdownOf('Ticked')).toContain('- [x] buy food');
    expect(await box.isChecked()).toBe(true);
    await app.page
      .locator('.cm-link')
      .first()
      .click({ modifiers: ['ControlOrMeta'] });
    await expect.poll(openedLink).toBe('https://example.org/map');
  });

  it('does not open links or tags on Ctrl+click on a Mac, where that opens the context menu', async () => {
    await write('Other key', '[map](example.com/other) #trip\n');
    // Whichever modifier is not `ControlOrMeta`. Outside macOS, clicking with it just places the cursor.
    const otherKey = process.platform === 'darwin' ? 'Control' : 'Meta';
    const before = await openedLink();
    await app.page.locator('.cm-link').click({ modifiers: [otherKey] });
    if (isMac) await app.page.locator('.cm-tag').click({ modifiers: [otherKey] });
    await app.untilSaved();
    expect(await openedLink()).toBe(before);
    expect(await app.get('list-filter').count()).toBe(0);
  });

  it('pastes on middle-click in text, but not on links', { tags: ['electron', 'linux'] }, async () => {
    const text = '[map](https://example.org) [[Plan]] #trip\n\n- [ ] tents\n\nEnd';
    await write('Middle button', text);
    // Selecting the last line makes it the primary selection.
    for (const key of ['ControlOrMeta+End', 'Shift+Home', 'End']) await press(key);
    for (const target of ['.cm-link[data-address]', '.cm-note-link', '.cm-tag', '.cm-content input'])
      await app.page.locator(target).click({ button: 'middle' });
    await app.page.locator('.cm-line').last().click({ button: 'middle' });
    await expect.poll(() => markdownOf('Middle button')).toContain('EndEnd');
    expect(await markdownOf('Middle button')).toBe(`${text}End`);
  });

  it('edits a table by keyboard', async () => {
    await write('Typed table', sample);
    await press('ControlOrMeta+Home');
    await app.page.getByRole('cell', { name: 'Tent' }).click();
    await press('End');
    await app.page.keyboard.type('s | two');
    await press('Tab');
    await app.page.keyboard.type('0');
    await press('Enter');
    await app.page.keyboard.type('35');
    await expect.poll(() => markdownOf('Typed table')).toContain('| Tents \\| two | 1200 |\n| 35 |  |');
  });

  it('selects across table cells from the empty part of a cell, and copies them as a table', async () => {
    await write('Drag', '| Item | Price |\n| - | -: |\n| A very long name | 1 |\n| Tent | 120 |\n\nEnd');
    const boxOf = async (name: string) => (await app.page.getByRole('cell', { name, exact: true }).boundingBox())!;
    const price = await boxOf('120');
    const tent = await boxOf('Tent');
    await app.page.mouse.move(price.x + price.width - 3, price.y + 3);
    await app.page.mouse.down();
    await app.page.mouse.move(tent.x + 3, tent.y + tent.height - 3, { steps: 3 });
    await app.page.mouse.up();
    const copied = await app.page.evaluate(`(() => {
      const clipboardData = new DataTransfer();
      document.activeElement.dispatchEvent(new ClipboardEvent('copy', { clipboardData, bubbles: true, cancelable: true }));
      return [clipboardData.getData('text/plain'), clipboardData.getData('application/x-raftpad-passage+json')];
    })()`);
    expect(copied).toEqual(['Tent\t120', expect.stringContaining(JSON.stringify('| Tent | 120 |\n| - | -: |'))]);
  });

  it('draws the cursor inside the current table cell', async () => {
    await write('Cursor', '| A | B | C |\n| - | - | - |\n|x|y|z|\n\nEnd');
    for (const name of ['B', 'y', 'z']) {
      const cell = app.page.locator('.cm-cell', { hasText: name });
      await cell.click();
      for (const key of ['Home', 'End']) {
        await press(key);
        const cellOfCursor = `[...document.querySelectorAll('.cm-cell')].find((cell) => cell.contains(getSelection().focusNode))?.textContent`;
        expect(await app.page.evaluate(cellOfCursor), key).toBe(name);
      }
    }
  });

  it('keeps a table cell intact around a search match, and edits rows and columns with the table buttons', async () => {
    await write('Marked', '| A | B | C |\n| - | - | - |\n|x|y|z|\n\nEnd');
    await press('ControlOrMeta+Home');
    await press('ControlOrMeta+f');
    await app.page.keyboard.type('y');
    await app.page.locator('.cm-row > .cm-cell > .cm-searchMatch').waitFor();
    await press('Enter', 'Escape');
    await press('ArrowRight');
    await app.page.getByRole('button', { name: 'Insert column right' }).click();
    await app.page.keyboard.type('New');
    await app.untilText('| A | B | New | C |\n| - | - | --- | - |\n|x|y|  |z|\n\nEnd');
    await app.page.getByRole('button', { name: 'Insert row below' }).click();
    await app.page.keyboard.type('w');
    await app.page.getByRole('button', { name: 'Delete column' }).click();
    await app.untilText('| B | New | C |\n| - | --- | - |\n|  |  |  |\n|y|  |z|\n\nEnd');
  });

  it('shows the table buttons without covering the line above the table', async () => {
    const line = 'Costs';
    const table = '| A | B |\n| - | - |\n| x | y |';
    for (const [title, gap] of Object.entries({ Adjacent: '\n', Apart: '\n\n' })) {
      await write(title, `${line}${gap}${table}`);
      await app.page.getByRole('cell', { name: 'y' }).click();
      const buttons = app.page.getByRole('toolbar', { name: 'Rows and columns' });
      const above = (await app.page.locator('.cm-line', { hasText: line }).boundingBox())!;
      await expect
        .poll(async () => (await buttons.boundingBox())!.y)
        .toBeGreaterThanOrEqual(above.y + above.height - 1);
    }
  });

  it('starts a paragraph when clicking below a table or typing right after one', async () => {
    const table = '| What | Costs |\n| --- | ---: |\n| Tent | 120 |';
    await write('Below', table);
    const { x, y, height } = (await app.page.getByRole('table').boundingBox())!;
    await app.page.mouse.click(x + 50, y + height + 60);
    await app.page.keyboard.type('Sum');
    await expect.poll(() => markdownOf('Below')).toBe(`${table}\n\nSum`);

    await write('Behind', `${table}\n`);
    const devTools = await app.page.context().newCDPSession(app.page);
    for (const text of ['z', 'zo', '总'])
      await devTools.send('Input.imeSetComposition', { text, selectionStart: text.length, selectionEnd: text.length });
    await devTools.send('Input.insertText', { text: '总' });
    await devTools.detach();
    await app.page.keyboard.type('!');
    await expect.poll(() => markdownOf('Behind')).toBe(`${table}\n\n总!`);
  });

  it('captures Tab, except after Escape', async () => {
    await write('List', '- one');
    await press('Enter');
    await app.page.keyboard.type('two');
    await press('Tab');
    await app.page.keyboard.type(' three');
    await expect.poll(() => markdownOf('List')).toBe('- one\n  - two three');
    const focused = (): Promise<string> => app.page.evaluate<string>(`document.activeElement.outerHTML.slice(0, 200)`);
    expect(await focused()).toContain('cm-content');
    await press('Escape', 'Tab');
    expect(await focused()).not.toContain('cm-content');
  });

  it('inserts a single line on Enter in a loose list', async () => {
    await write('Loose list', '- one\n\n- two');
    await press('ControlOrMeta+Home', 'End', 'Enter');
    expect(await app.text()).toBe('- one\n- \n\n- two');
  });

  it('undoes a rejected paste but keeps the earlier text, even after switching notes', async () => {
    await write('Neighbour', 'untouched');
    await write('Long', 'Before. ');
    await app.openNote('Neighbour');
    await app.openNote('Long');
    await app.get('editor').click();
    await app.page.evaluate(`(() => {
      const data = new DataTransfer();
      data.setData('text/plain', 'x'.repeat(1_100_000));
      const event = new ClipboardEvent('paste', { clipboardData: data, bubbles: true, cancelable: true });
      document.querySelector('[data-testid=editor]').dispatchEvent(event);
    })()`);
    await app.get('unkept').filter({ hasText: 'million' }).waitFor();
    await press('ControlOrMeta+z');
    await app.page.keyboard.insertText('After.');
    await app.get('unkept').waitFor({ state: 'detached' });
    await expect.poll(() => markdownOf('Long')).toBe('Before. After.');
    await app.openNote('Neighbour');
    await app.openNote('Long');
    await app.get('editor').click();
    await press('ControlOrMeta+z', 'ControlOrMeta+z', 'ControlOrMeta+z');
    await expect.poll(() => markdownOf('Long')).toBe('');
    expect(await markdownOf('Neighbour')).toBe('untouched');
  });

  it('finds text in the note', async () => {
    await write('Searched', sample);
    await app.get('editor').click();
    await press('ControlOrMeta+f');
    await app.page.keyboard.type('hut');
    await press('Enter');
    await app.page.locator('.cm-searchMatch-selected').waitFor();
    await press('Escape');
  });

  it('shows a context menu on right-click', { tags: 'electron' }, async () => {
    await write('Right button', sample);
    await press('ControlOrMeta+Home');
    await app.electron.evaluate(({ Menu }) => {
      Menu.prototype.popup = () => void (process.env['POPUP'] = 'shown');
    });
    await app.page.locator('.cm-heading').click({ button: 'right' });
    await expect.poll(() => app.electron.evaluate(() => process.env['POPUP'])).toBe('shown');

    await app.electron.evaluate(({ Menu }) => {
      Menu.prototype.popup = function (this: Electron.Menu) {
        this.items.find(({ label }) => label === 'Delete column')?.click();
      };
    });
    await app.page.getByRole('cell', { name: 'Tent' }).click({ button: 'right' });
    await expect.poll(() => markdownOf('Right button')).toContain('| Costs |\n| ---: |\n| 120 |\n');
  });

  it('moves past hidden marks to the start and end of a line', async () => {
    const edges = ['[[Plan]]', '[^1]', '**bold**', '[shop](https://example.org)', '`code`'];
    const lines = edges.map((edge, index) => `${edge} middle${index} ${edge}`);
    const text = `${lines.join('\n\n')}\n\n[^1]: Source`;
    await write('Edges', text);
    const control = simulatesMac ? 'Meta' : 'Control';
    const [home, end] = isMac ? [`${control}+KeyA`, `${control}+KeyE`] : ['Home', 'End'];
    for (const line of lines) {
      const from = text.indexOf(line);
      const to = text.indexOf(line) + line.length;
      const middle = from + line.indexOf('middle');
      const selectionAfter = async (key: string): Promise<unknown> => {
        await app.page.evaluate(`${editorView}.dispatch({ selection: { anchor: ${middle} } })`);
        await press(key);
        return app.page.evaluate(`${editorView}.state.selection.main.toJSON()`);
      };
      expect(await selectionAfter(home), line).toEqual({ anchor: from, head: from });
      expect(await selectionAfter(end), line).toEqual({ anchor: to, head: to });
      expect(await selectionAfter(`Shift+${home}`), line).toEqual({ anchor: middle, head: from });
      expect(await selectionAfter(`Shift+${end}`), line).toEqual({ anchor: middle, head: to });
    }
  });

  it('moves the cursor before a link when Home is pressed on a wrapped line that starts with one', async () => {
    await write('Rows', `${'[[Planning]] '.repeat(14)}end`);
    await press('Home', 'x');
    expect(await app.text()).toMatch(/\]\] ?x ?\[\[/);
  });

  it('keeps the backslashes of a pasted path', { tags: 'no-mac' }, async () => {
    const path = String.raw`\\nas\team\_archive`;
    await write('Paths', 'See ');
    await copyFromWebPage(path, '');
    await press('ControlOrMeta+v');
    await app.page.keyboard.type(' today');
    await app.untilText(`See \`${path}\` today`);
  });

  it('shows competing suggestions separately, without scrolling sideways for their cards', async () => {
    await write('Rivals', 'We meet at {==nine==}{>>Bo · 2026-03-14T09:30:00Z · k3f9x2: "nine" → "ten"<<}');
    await app.page.evaluate(`{
      const anchor = ${editorView}.state.doc.toString().indexOf('nine');
      ${editorView}.dispatch({ selection: { anchor, head: anchor + 4 }, userEvent: 'select' });
    }`);
    await app.page.getByRole('toolbar').getByText('Suggest').click();
    await app.page.keyboard.type('eleven');
    await app.get('mode-switch').click();
    const boxOf = (index: number) => app.get('editor').locator('ins').nth(index).boundingBox();
    const first = (await boxOf(0))!;
    const second = (await boxOf(1))!;
    expect(second.x - first.x - first.width).toBeGreaterThan(4);
    expect(await app.page.evaluate(`${editorView}.scrollDOM.scrollWidth - ${editorView}.scrollDOM.clientWidth`)).toBe(
      0,
    );
  });

  it('keeps the active card beside its passage, however many cards come before it', async () => {
    const suggestion = (i: number) => `{==old${i}==}{>>Bo · 2026-03-14T09:30:00Z · k3f9x${i}: "old${i}" → "new"<<}`;
    await write('Crowded', Array.from({ length: 10 }, (_, i) => suggestion(i)).join(' '));
    const word = app.get('editor').locator('del', { hasText: 'old8' });
    await word.click();
    const card = app.get('comment-thread').filter({ hasText: 'old8', has: app.get('comment-field') });
    await expect
      .poll(async () => Math.abs((await card.boundingBox())!.y - (await word.boundingBox())!.y))
      .toBeLessThan(30);
  });

  it('keeps the card of the suggestion being typed beside it, and stays in suggesting mode after a reload', async () => {
    const suggestion = (i: number) => `{==old${i}==}{>>Bo · 2026-03-14T09:30:00Z · k3f9x${i}: "old${i}" → "new"<<}`;
    await write('Typed', `${Array.from({ length: 6 }, (_, i) => suggestion(i)).join(' ')}\n\nThe end`);
    await app.get('mode-switch').click();
    await app.untilPersisted('The end');
    await app.reload();
    await app.get('editor').getByText('The end').click();
    await press('End');
    await app.page.keyboard.type('ing');
    const word = app.page.locator('.cm-held');
    const card = app.get('comment-thread').filter({ hasText: 'ending' });
    await expect
      .poll(async () => Math.abs((await card.boundingBox())!.y - (await word.boundingBox())!.y))
      .toBeLessThan(30);
    expect(await app.get('unseen-changes').count()).toBe(0);
    await app.get('mode-switch').click();
    await app.reload();
    await expect.poll(() => app.text()).toContain('"end" → "ending"');
  });

  it('shows a suggestion for an empty cell in that cell, in both modes', async () => {
    const suggestion = (i: number) => `{== ==}{>>Bo · 2026-03-14T09:30:00Z · k3f9x${i}: " " → " ${i}"<<}`;
    await write('Cells', `| A | B | C |\n| - | - | - |\n|${suggestion(1)}| |${suggestion(3)}|\n\nEnd`);
    const cells = async () => (await app.get('editor').getByRole('cell').allTextContents()).map((text) => text.trim());
    await expect.poll(cells).toEqual(['1', '', '3']);
    await app.get('mode-switch').click();
    await expect.poll(() => app.text()).toContain('| | | |');
    expect(await cells()).toEqual(['1', '', '3']);
  });

  it('counts suggested items in a numbered list', async () => {
    await write('Steps', 'Plan\n\n1. Book\n2. Print\n   1. Maps\n   2. Signs\n3. Call Bo\n4. Go');
    await app.get('mode-switch').click();
    for (const after of ['Call', 'Maps', 'Book']) {
      const anchor = (await app.text()).indexOf(after) + after.length;
      await app.page.evaluate(`${editorView}.dispatch({ selection: { anchor: ${anchor} } })`);
      for (const key of ['Enter', 'x']) await press(key);
    }
    await app.get('mode-switch').click();
    const numbers = async () => (await app.get('editor').innerText()).match(/\d/g)!.join(' ');
    await expect.poll(numbers).toBe('1 2 3 1 2 3 4 5 6');
  });

  it('renders suggested paragraphs, list items and table rows without showing their Markdown', async () => {
    await write('Blocks', 'Intro\n\n- Tea\n\n| A | B |\n| - | - |\n| 1 | 2 |');
    await app.get('mode-switch').click();
    for (const [after, keys] of [
      ['| 2', ['Tab', 'x', 'Tab', 'y']],
      ['Tea', ['Enter', 'ControlOrMeta+b', 'z']],
      ['Intro', ['Enter', 'w']],
    ] as const) {
      const anchor = (await app.text()).indexOf(after) + after.length;
      await app.page.evaluate(`${editorView}.dispatch({ selection: { anchor: ${anchor} } })`);
      for (const key of keys) await press(key);
    }
    await app.get('mode-switch').click();
    const added = app.page.locator('.cm-absent-lines');
    await expect.poll(() => added.allTextContents()).toEqual(['w', '•z', 'xy']);
    expect(await added.locator('.cm-cell').count()).toBe(2);
    expect((await app.get('comment-thread').allTextContents()).join()).toMatch(/^[^|*¶]+$/);
    await expectAccessible(app, 'suggested-blocks');
  });

  it('makes a link with the toolbar, prompting for the URL', async () => {
    await write('Links', 'the shop');
    const button = app.page.getByRole('button', { name: 'Link', exact: true });
    const field = app.page.getByRole('textbox', { name: 'Paste or type a URL' });
    await press(`${wordModifierKey}+Shift+ArrowLeft`);
    await button.click();
    await app.page.keyboard.type('example.com');
    expect(await app.page.locator('.cm-link-target').textContent()).toBe('shop');
    await app.screenshot('editor-address');
    await press('Escape');
    await field.waitFor({ state: 'detached' });
    expect(await app.text()).toBe('the shop');
    await press('ControlOrMeta+Shift+k');
    await app.page.keyboard.type('example.com');
    await press('Enter');
    await expect.poll(() => markdownOf('Links')).toBe('the [shop](https://example.com)');
    // The link's markup stays hidden, because revealing it would shift the text under the mouse.
    expect(await app.shownText()).toBe('the shop');
    await press('ArrowRight', 'ControlOrMeta+End', 'Enter');
    await expect.poll(() => markdownOf('Links')).toBe('the [shop](https://example.com)\n');
  });

  it('opens a link that has no scheme, and turns the selection into a link when a URL is pasted', async () => {
    await write('Addresses', '[map](example.net)\nshop');
    await app.page.locator('.cm-link').click({ modifiers: ['ControlOrMeta'] });
    await expect.poll(openedLink).toBe('https://example.net');
    await press('ControlOrMeta+End', 'Shift+Home');
    await copyFromWebPage('https://example.org/', '<a href="https://example.org/">Example</a>');
    await press('ControlOrMeta+v');
    await app.page.keyboard.type('!');
    await expect.poll(() => markdownOf('Addresses')).toBe('[map](example.net)\n[shop](https://example.org/)!');
  });

  it('shows the toolbar only for a selection made by the user, and only while the editor has focus', async () => {
    const toolbar = app.page.getByRole('toolbar', { name: 'Format the selected text' });
    await write('Bar', 'some words');
    await press('Shift+Home');
    await toolbar.waitFor();
    await app.screenshot('editor-toolbar');
    await app.page.getByRole('button', { name: 'Heading' }).click();
    await app.page.getByRole('heading', { name: 'some words' }).waitFor();
    expect(await app.shownText()).toBe('some words');
    await app.get('note-title').click();
    await toolbar.waitFor({ state: 'detached' });
    await app.get('editor').focus();
    await press('Shift+ArrowRight');
    await toolbar.waitFor();
    await app.createNote('In between');
    await app.openNote('Bar');
    await app.get('editor').focus();
    expect(await toolbar.count()).toBe(0);
  });

  it('zooms in with Ctrl and the + key', { tags: ['electron', 'no-mac'] }, async () => {
    const page = await app.electron.evaluateHandle(
      ({ BrowserWindow }) => BrowserWindow.getAllWindows()[0]!.webContents,
    );
    await page.evaluate((contents) => {
      for (const type of ['keyDown', 'keyUp'] as const)
        contents.sendInputEvent({ type, keyCode: '=', modifiers: ['control'] });
    });
    await expect.poll(() => page.evaluate((contents) => contents.getZoomLevel())).toBeGreaterThan(0);
    await page.evaluate((contents) => contents.setZoomLevel(0));
  });

  it('lays out Hebrew lines and titles from right to left', async () => {
    await write('שלום', 'English first.\nשלום, אני Raftpad!\n- אבג.');
    const directions = await app.page.evaluate(
      `[...document.querySelectorAll('.cm-line, [data-testid=note-title]')].map((line) => getComputedStyle(line).direction)`,
    );
    expect(directions).toEqual(['rtl', 'ltr', 'rtl', 'rtl']);
  });

  it('pastes web content as Markdown, and as plain text with Shift', { tags: 'no-mac' }, async () => {
    await write('Pasted', '');
    const html = '<h2>Camp</h2><p><b>warm</b> <img src="https://example.org/a.png" alt="map" onerror="alert(1)"></p>';
    await copyFromWebPage('Camp warm', html);
    await press('ControlOrMeta+v', 'Enter', 'ControlOrMeta+Shift+v');
    await expect
      .poll(() => markdownOf('Pasted'))
      .toBe('## Camp\n\n**warm** ![map](https://example.org/a.png)\nCamp warm');
    await copyFromWebPage('Route', '<b>Route</b><img src="file:///C:/clip_image001.png">');
    await press('ControlOrMeta+v');
    await app.page.getByRole('alert').filter({ hasText: 'Some images could not be pasted' }).waitFor();
  });

  it('inserts dropped text files where they are dropped, and explains why it cannot read a folder', async () => {
    await write('Dropped', 'one\n');
    const files = ['gb.txt', 'latin.txt', 'Trip'].map((name) => desktop.file(name));
    await writeFile(files[0]!, Buffer.from('bbe1d2e9bcc7c2bc', 'hex'));
    await writeFile(files[1]!, Buffer.from('Käse für Müller', 'latin1'));
    await mkdir(files[2]!);
    await dropFiles(app, '.cm-line:last-child', files);
    await expect.poll(() => markdownOf('Dropped')).toBe('one\n会议记录\nKäse für Müller');
    await app.page.getByRole('alert').filter({ hasText: '“Trip” could not be read' }).waitFor();
    await app.page.getByRole('alert').filter({ hasText: '“latin.txt” is not valid UTF-8' }).waitFor();
    // Dropping files outside the editor does nothing.
    await dropFiles(app, '[data-testid=note-title]', files);
    expect(await app.text()).toBe('one\n会议记录\nKäse für Müller');
  });

  it('reports that a file was not inserted if the user has since left the note', async () => {
    await write('Left', 'one');
    await writeFile(desktop.file('slow.txt'), 'text');
    await app.page.evaluate(`void (File.prototype.arrayBuffer = function () {
      delete File.prototype.arrayBuffer;
      return new Promise((resolve) => (window.finishReading = () => resolve(this.arrayBuffer())));
    })`);
    await dropFiles(app, '.cm-line', [desktop.file('slow.txt')]);
    await app.createNote('Elsewhere');
    await app.page.evaluate('finishReading()');
    await app.page.getByText('“slow.txt” was not inserted. You left the note').waitFor();
  });

  it("shows a reference link's URL, and opens it with Alt+Enter", async () => {
    await write('Reference', '[the map][Map]\n\n[map]: https://example.org/reference\n');
    const link = app.page.locator('.cm-link').first();
    await link.hover();
    await app.page.keyboard.type('More');
    const tooltip = `document.querySelector('.cm-link').closest('[title]')?.title`;
    await expect.poll(() => app.page.evaluate(tooltip)).toBe('https://example.org/reference');
    await press('ControlOrMeta+Home', 'Alt+Enter');
    await expect.poll(openedLink).toBe('https://example.org/reference');
  });

  it('offers bold and links in the slash menu', async () => {
    await write('Slash', '');
    await app.page.keyboard.type('/link');
    await app.page.getByRole('option', { name: 'Link' }).click();
    await app.page.keyboard.type('example.com\n /bold');
    await app.page.getByRole('option', { name: 'Bold' }).click();
    await app.page.keyboard.type('now');
    await app.untilText('https://example.com **now**');
  });

  it('starts a new line on Enter after a complete word, but accepts the completion on Tab', async () => {
    await write('Complete', '#workshop #work\n');
    await expect.poll(() => markdownOf('Complete')).toBe('#workshop #work\n');
    for (const [typed, option, key] of [
      ['#work', '#workshop', 'Enter'],
      ['cd /', 'Table', 'Enter'],
      ['#works', '#works', 'Tab'],
    ] as const) {
      await app.page.keyboard.type(typed);
      await app.page.getByRole('option', { name: option, exact: true }).waitFor();
      await press(key);
    }
    await app.untilText('#workshop #work\n#work\ncd /\n#workshop');
  });

  it('undoes more steps than CodeMirror keeps by default', async () => {
    await write('Steps', '');
    await app.page
      .evaluate(`for (const key of [{ key: 'Enter' }, { key: 'z', ${process.platform === 'darwin' ? 'metaKey' : 'ctrlKey'}: true }]) {
      for (let step = 0; step < 130; step += 1) document.activeElement.dispatchEvent(new KeyboardEvent('keydown', key));
    }`);
    await app.page.keyboard.type('empty');
    await app.untilText('empty');
  });

  it('resumes editing a deleted note when someone restores it', async () => {
    await write('Returning', 'one');
    await expect.poll(() => markdownOf('Returning')).toBe('one');
    const { notes } = await member.call('notes.list', {});
    const { note } = notes.find(({ title }) => title === 'Returning')!;
    await member.call('notes.delete', { note });
    await app.get('note-gone').waitFor();
    await member.call('bin.restore', { note });
    await app.get('note-gone').waitFor({ state: 'detached' });
    await app.page.keyboard.type(' two');
    await expect.poll(() => markdownOf('Returning')).toBe('one two');
  });

  it('can undo in a note that was closed several notes ago', async () => {
    await write('Long ago', 'tents');
    await app.insert(' and rope');
    for (const title of ['One', 'Two', 'Three', 'Four']) await app.createNote(`Meanwhile ${title}`);
    await app.openNote('Long ago');
    await app.get('editor').focus();
    await app.page.keyboard.press('ControlOrMeta+z');
    await expect.poll(() => app.text()).not.toContain('rope');
    await app.page.keyboard.press('ControlOrMeta+Shift+Z');
    await expect.poll(() => app.text()).toBe('tents and rope');
  });

  it('keeps the scroll position and cursor across switching notes, switching screens and restarting', async () => {
    await write('Long read', Array.from({ length: 400 }, (_, line) => `line ${line}`).join('\n'));
    await app.createNote('Newest');
    await app.openNote('Long read');
    // The editor restores its scroll position one frame after it appears.
    await app.page.locator('.cm-line', { hasText: 'line 399' }).waitFor();
    await app.page.evaluate('new Promise((resolve) => requestAnimationFrame(() => setTimeout(resolve)))');
    await app.page.evaluate(`document.querySelector('.cm-scroller').scrollTop = 5_000`);
    await app.page.locator('.cm-line', { hasText: 'line 190' }).click();
    const before = await firstVisibleLine(app);
    await app.openNote('Newest');
    await app.openNote('Long read');
    await expect.poll(() => firstVisibleLine(app)).toEqual(before);
    await app.get('nav-cluster').click();
    await app.openNote('Long read');
    await expect.poll(() => firstVisibleLine(app)).toEqual(before);
    await expect
      .poll(() => app.page.evaluate<string>(`localStorage.getItem('places')`))
      .toMatch(/"line":191,.*"line":1\d\d,/);
    await app.close();
    await app.start();
    await app.get('editor').waitFor();
    await expect.poll(() => firstVisibleLine(app)).toEqual(before);
    // The editor has focus on startup.
    await app.page.keyboard.type('!');
    expect(await app.text()).toContain('line 190!');
  });
});
