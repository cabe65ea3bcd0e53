import { copyFile, readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { beforeAll, beforeEach, describe, expect, it, onTestFinished } from 'vitest';
import { photoFormatOf } from '../../../src/api/files/photo-blocks.ts';
import { icon, iconAddress, markdownIn, writeFolder } from '../../support/members/folders.ts';
import type { MemberProcess } from '../../support/members/harness.ts';
import { writeNote } from '../../support/members/notes.ts';
import { step, story } from '../../support/story.ts';
import { paragraphsIn, partsOf, picturesIn } from '../../word/support/word-parts.ts';
import { reviewed, saveWordFile } from '../../word/support/reviewed.ts';
import { captureScreen, checkScreen } from '../support/appearance.ts';
import type { DesktopApp } from '../support/desktop.ts';
import { countingServer } from '../support/counting-server.ts';
import { setUpDesktop } from '../support/set-up.ts';

const offsite = String.raw`---
created: 2026-05-01 16:54
tags:
  - travel
---

We meet at the **harbour**, next to the [lighthouse](https://example.com). See [[Map]].
我们九点在港口见面。

## Bring

- [x] Tents
- [ ] Rope, $\sqrt{a^2 + b^2}$ metres

| What | Euro |
| --- | ---: |
| Boat | 240 |

> Start early.

$$
\sum_{i=1}^n \frac{c_i}{n}
$$

~~~js
const total = 240;
~~~
`;
const sameBytes = {
  'Offsite in Lisbon.md': offsite,
  '读书笔记 😀.md': '\n\ttabs  \ne\u0301 \u2028 \u00a0 \ufeff 👩‍👩‍👧 no last line break',
  'Empty.md': '',
};

describe('notes as files', () => {
  const desktop = setUpDesktop({ noOtherNote: 'the tests export and mirror all notes' });
  let ana: DesktopApp;
  let bo: MemberProcess;

  beforeAll(async () => {
    [ana, bo] = await Promise.all([desktop.start('Ana', '--no-mdns'), desktop.members.start({ name: 'Bo' })]);
    await bo.call('create', { clusterName: 'Studio' });
    await ana.join(bo, 'Ana');
    await ana.untilHere(2, 2);
    await ana.resize(1280, 800);
  });

  beforeEach(async () => {
    const notes = (await bo.call('notes.list', {})).notes.map(({ note }) => note);
    await bo.call('bin.erase', { notes });
    await ana.get('note-item').first().waitFor({ state: 'detached' });
  });

  async function runCommand(label: string): Promise<void> {
    await ana.page.keyboard.press('ControlOrMeta+k');
    await ana.page.getByRole('option', { name: label }).click();
  }

  async function exportAs(format: string, name: string): Promise<void> {
    await ana.chooseInDialogs(desktop.file(name));
    await ana.get(`format-${format}`).press('Space');
    await ana.get('confirm-button').press('Enter');
    await ana.get('confirm-dialog').waitFor({ state: 'detached' });
  }

  it('can be imported from a Word review, as one undo step or as a new note', async () => {
    const text = 'We meet at nine by the gate.\n\nBring rope.';
    const note = await writeNote(bo, 'Meeting', text);
    const review = await reviewed('We meet at ⟪nine⟫⟦ten⟧ by the ⌈north ⌉gate.\n\nBring ⟪tents⟫⟦pegs⟧ for $n$.');
    await ana.chooseInDialogs(await saveWordFile(desktop.file('Plan.docx'), review));
    for (const control of ['note-item', 'menu-button', 'import-review']) await ana.get(control).click();
    await ana.get('review-report').getByText('Added 2 suggestions and 1 comment').waitFor();
    await ana.get('review-differences').getByRole('cell', { name: 'Bring tents' }).waitFor();
    await checkScreen(ana, 'review-report');
    const authors = async () => (await bo.call('suggestions.list', { note })).suggestions.map(({ by }) => by);
    await expect.poll(authors).toEqual(['Bo', 'Chen']);
    await ana.page.keyboard.press('Escape');
    await ana.get('review-report').waitFor({ state: 'detached' });
    await ana.page.keyboard.press('ControlOrMeta+z');
    await expect.poll(async () => (await bo.call('notes.read', { note })).text).toBe(text);

    // The import changes the note itself, even in suggesting mode.
    await ana.get('mode-switch').click();
    await runCommand('Import review from Word');
    await ana.get('review-report').getByText('Added 2 suggestions and 1 comment').waitFor();
    await ana.page.keyboard.press('Escape');
    await expect.poll(authors).toEqual(['Bo', 'Chen']);
    await bo.call('suggestions.acceptAll', { note, committed: true });
    await ana.page.locator('.cm-content', { hasText: 'We meet at ten by' }).waitFor();

    await runCommand('Import review from Word');
    await ana.get('review-report').getByText('choose Reopen').waitFor();
    await ana.get('review-as-note').press('Enter');
    await ana.get('import-preview').getByText('Equations became TeX').waitFor();
    await checkScreen(ana, 'word-preview');
    await ana.get('confirm-button').press('Enter');
    await ana.get('import-report').getByText('Equations became TeX').waitFor();
    await ana.page.keyboard.press('Escape');
    await expect.poll(() => ana.get('note-item').count()).toBe(2);
  });

  it('can be imported from a Word, Markdown or ZIP file with the same command', async () => {
    const folder = await writeFolder(desktop.file('Downloads'), { 'Plan.md': 'Boats', 'Notion.ZIP': 'cut off' });
    await saveWordFile(join(folder, 'Report.docx'), await reviewed('We meet at nine.'));
    const previews = {
      'Report.docx': 'Import 1 note from Report.docx?',
      'Plan.md': 'Import 1 note from Plan.md?',
      'Notion.ZIP': 'This is not a ZIP file, or it is damaged.',
    };
    for (const [name, preview] of Object.entries(previews)) {
      await ana.chooseInDialogs(join(folder, name));
      await runCommand('Import…');
      await ana.get('import-preview').getByText(preview).waitFor();
      await ana.page.keyboard.press('Escape');
      await ana.get('import-preview').waitFor({ state: 'detached' });
    }
  });

  it('are imported in the encoding that is chosen in the preview', async () => {
    const tea = Buffer.from('Menu\n\xd7\xe0\xe9: 2\n', 'latin1');
    await ana.chooseInDialogs(join(await writeFolder(desktop.file('Old'), { 'Tea.txt': tea }), 'Tea.txt'));
    await runCommand('Import…');
    for (const [encoding, line] of Object.entries({ 'windows-1252': '×àé: 2', 'windows-1251': 'Чай: 2' })) {
      await ana.get('encoding-select').selectOption(encoding);
      await ana.get('encoding-sample').getByText(line).waitFor();
    }
    await checkScreen(ana, 'import-encoding');
    await ana.get('import-preview').getByRole('button', { name: 'Import', exact: true }).press('Enter');
    await ana.get('import-report').getByText('Imported 1 note').waitFor();
    await ana.page.keyboard.press('Escape');
    await ana.openNote('Tea');
    await ana.untilText('Menu\nЧай: 2\n');
  });

  it('can be imported from a folder and exported in every format', story, async () => {
    await step('are imported with a report, and only once', async () => {
      const others = {
        'Places/Map.md': '![[map.png]] [[Lost]]',
        'map.png': icon,
        'Costs.csv': '',
        'Old.md': Buffer.from('d6d0cec4', 'hex'),
      };
      await ana.chooseInDialogs(await writeFolder(desktop.file('Vault'), { ...sameBytes, ...others }));
      await runCommand(process.platform === 'darwin' ? 'Import…' : 'Import a folder…');
      await ana.get('import-preview').getByText('Import 5 notes from Vault?').waitFor();
      await checkScreen(ana, 'import-preview');
      expect((await bo.call('notes.list', {})).notes).toEqual([]);
      await ana.get('import-folder-tags').press('Space');
      await ana.get('confirm-button').press('Enter');
      const report = ana.get('import-report');
      await report.getByText('Imported 5 notes and 1 image').waitFor();
      await report.locator('summary', { hasText: 'Links to files' }).press('Enter');
      await report.getByText('Places/Map.md → Lost').waitFor();
      await checkScreen(ana, 'import-report');
      await ana.page.keyboard.press('Escape');

      await ana.get('nav-settings').click();
      await ana.get('import').press('Enter');
      await ana.get('confirm-button').press('Enter');
      await report.getByText('5 notes were already here.').waitFor();
      await ana.page.keyboard.press('Escape');
    });

    await step('are exported byte for byte, with their images', async () => {
      await ana.get('export-all').press('Enter');
      await exportAs('markdown', '');
      const converted = { 'Map.md': `![map](${iconAddress}) [[Lost]]`, 'Old.md': '中文' };
      expect(await markdownIn(desktop.file('Studio'))).toEqual({ ...sameBytes, ...converted });
      expect(icon.equals(await readFile(desktop.file(`Studio/${iconAddress}`)))).toBe(true);
    });

    await step('show their front matter in the editor, but not in the list', async () => {
      await ana.openNote('Offsite');
      await ana.untilText(offsite);
      await ana.page.getByRole('button', { name: 'Properties created, tags' }).click();
      await expect.poll(() => ana.shownText()).toMatch(/^\ncreated: 2026-05-01 16:54\ntags:\n {2}- travel\n\n/);
      expect(await ana.get('note-item').filter({ hasText: 'Offsite' }).textContent()).not.toContain('created');
      await ana.get('menu-button').click();
      await captureScreen(ana, 'front-matter');
    });

    await step('are exported one at a time', async () => {
      await ana.get('export-note').press('Enter');
      await ana.chooseInDialogs(desktop.file('missing/one.html'));
      await ana.get('format-html').press('Space');
      await ana.get('confirm-button').press('Enter');
      await ana.page.getByText('Couldn’t save to that location').waitFor();
      await checkScreen(ana, 'export');
      await exportAs('markdown', '');
      expect(await markdownIn(desktop.file('Offsite in Lisbon'))).toEqual({ 'Offsite in Lisbon.md': offsite });
    });

    await step(
      'keep their remarks and comments only in a complete copy, and neither choice is made for you',
      async () => {
        const text = '{==9,000==}{>>They pay late<<} %%or 7,000%%';
        await writeNote(bo, 'Offer', text);
        await ana.openNote('Offer');
        await ana.untilText(text);
        await ana.chooseInDialogs(desktop.file(''));
        for (const purpose of ['complete', 'for-others']) {
          await runCommand('Export this note');
          await ana.get('confirm-button').press('Enter');
          await ana.get('purpose-complete').waitFor();
          expect(await ana.page.getByRole('dialog').getByRole('radio', { checked: true }).count()).toBe(0);
          expect(await ana.get('confirm-button').isDisabled()).toBe(true);
          await ana.get(`purpose-${purpose}`).press('Space');
          if (purpose === 'for-others') await checkScreen(ana, 'export-purpose');
          await ana.get('confirm-button').press('Enter');
          await ana.get('confirm-dialog').waitFor({ state: 'detached' });
        }
        await ana.page.getByText('Left out: remarks in 1 note and comments in 1 note.').first().waitFor();
        expect(await markdownIn(desktop.file('Offer'))).toEqual({ 'Offer.md': text });
        expect(await markdownIn(desktop.file('Offer (2)'))).toEqual({ 'Offer.md': '9,000 ' });
      },
    );

    await step('are exported as one web page or PDF with images, which say what they leave out', async () => {
      for (const format of ['html', 'pdf']) {
        await runCommand('Export all notes');
        await exportAs(format, `all.${format}`);
        await ana.page.getByText(`all.${format}. Left out: remarks in 1 note and comments`).first().waitFor();
        await copyFile(
          desktop.file(`all.${format}`),
          join(import.meta.dirname, `../../../test-results/export.${format}`),
        );
      }
      const html = await readFile(desktop.file('all.html'), 'utf8');
      expect(html).toContain(`<img src="data:image/png;base64,${icon.toString('base64')}"`);
      expect(html).toContain("default-src 'none'");
      const pdf = await readFile(desktop.file('all.pdf'), 'latin1');
      expect(pdf.match(/\/Type \/Page\b/g)).toHaveLength(7);
      expect(pdf).toContain(`/Width ${icon.readUInt32BE(16)}`);
    });
  });

  it('are exported to Word, with diagrams, converted images and a report', async () => {
    const webp = Buffer.from('UklGRhoAAABXRUJQVlA4TA0AAAAvAAAAEAcQERGIiP4HAA==', 'base64');
    const text = `${offsite}\n![](dot.webp) {==Tents==}{>>Two?<<} {==Rope==}{>>"Rope" → "Cord"<<}\n\n~~~mermaid\nflowchart LR\nHarbour --> Camp\n~~~`;
    const vault = await writeFolder(desktop.file('For Word'), { 'Offsite.md': text, 'dot.webp': webp });
    await (await ana.connectToMember()).call('notes.import', { path: vault });
    await ana.openNote('Offsite');
    await runCommand('Export all notes');
    await ana.get('format-docx').press('Space');
    await ana.get('export-comments').press('Space');
    expect(await ana.get('export-warning').innerText()).toMatch(/Pending suggestions.*In “Offsite”\s+1/s);
    await checkScreen(ana, 'export-warning');
    await exportAs('docx', 'all.docx');

    const report = ana.get('export-report');
    await report.getByRole('heading', { name: 'Saved as all.docx' }).waitFor();
    expect(await report.getByRole('listitem').allTextContents()).toEqual([
      expect.stringMatching(/^Broken links and links to notes outside the file.*In “Offsite”\s+1$/s),
      expect.stringMatching(/^Properties.*\s1$/s),
    ]);
    await checkScreen(ana, 'export-report');
    await ana.page.keyboard.press('Enter');
    await report.waitFor({ state: 'detached' });

    const parts = await partsOf(await readFile(desktop.file('all.docx')));
    expect(paragraphsIn(parts['word/document.xml']).slice(0, 3)).toEqual([
      'Offsite',
      expect.stringContaining('我们'),
      'Bring',
    ]);
    expect(paragraphsIn(parts['word/comments.xml'])).toEqual(['Two?']);
    expect(picturesIn(parts).map(photoFormatOf)).toEqual(['jpg', 'png']);
  });

  it('run no code and load nothing, even if hostile HTML reaches the shell', async () => {
    await writeFile(desktop.file('private.png'), icon);
    const { remote, connections } = await countingServer();
    const html = `<title>safe</title><script>document.title = 'attacked'; document.write('x'.link('https://attacked.example'))</script>
      <style>@import url(${remote})</style>
      <img src="${remote}"><img src="attachments/../identity.key"><img src="file://${desktop.file('private.png')}">`;
    for (const format of ['html', 'pdf']) {
      await ana.chooseInDialogs(desktop.file(`hostile.${format}`));
      await ana.page.evaluate(`window.raftpad.savePage(${JSON.stringify({ format, name: '', html })})`);
    }
    const title = await ana.electron.evaluate(async ({ BrowserWindow }, file) => {
      const browser = new BrowserWindow({ show: false, webPreferences: { partition: 'unrestricted' } });
      await browser.loadFile(file);
      const shown = browser.webContents.getTitle();
      browser.destroy();
      return shown;
    }, desktop.file('hostile.html'));
    expect({ title, connections: connections() }).toEqual({ title: 'safe', connections: 0 });
    expect(await readFile(desktop.file('hostile.html'), 'utf8')).not.toContain('base64');
    const pdf = await readFile(desktop.file('hostile.pdf'), 'latin1');
    expect(pdf).not.toContain('attacked');
    expect(pdf).not.toContain(`/Width ${icon.readUInt32BE(16)}`);
  });

  it('are mirrored to a folder, without overwriting files that were edited there', async () => {
    await bo.call('notes.import', { path: await writeFolder(desktop.file('Originals'), sameBytes) });
    await ana.get('note-item').nth(2).waitFor();
    const folder = await writeFolder(desktop.file('Mirror'), {});
    await ana.chooseInDialogs(folder);
    await runCommand('Mirror the notes');
    await ana.page.locator('[data-testid=mirror-switch]:focus').press('Enter');
    await ana.get('mirror').getByText('Up to date').waitFor();
    expect(await markdownIn(folder)).toMatchObject(sameBytes);

    const mirrored = () => expect.poll(() => markdownIn(folder));
    await writeNote(bo, 'From Bo', 'hello');
    await mirrored().toMatchObject({ 'From Bo.md': 'hello' });
    await ana.openNote('From Bo');
    await ana.untilText('hello');
    await ana.type(' Ana');
    await mirrored().toMatchObject({ 'From Bo.md': 'hello Ana' });

    await writeFile(join(folder, 'From Bo.md'), 'mine');
    await ana.type('!');
    await runCommand('Mirror the notes');
    await ana.get('mirror').getByText('From Bo.md').waitFor();
    await checkScreen(ana, 'mirror');
    await ana.get('mirror-switch').press('Enter');
    await ana.get('mirror').waitFor({ state: 'detached' });
    expect(await markdownIn(folder)).toMatchObject({ 'From Bo.md': 'mine' });
  });

  it('are printed with Ctrl+P, and offered as a PDF if that fails', async () => {
    await writeNote(bo, 'Offsite in Lisbon', offsite);
    // Close the hidden print window, which `resize` would otherwise mistake for the main one.
    onTestFinished(() =>
      ana.electron.evaluate(({ BrowserWindow }) => {
        for (const each of BrowserWindow.getAllWindows()) if (!each.isVisible()) each.destroy();
      }),
    );
    const printer = await ana.electron.evaluateHandle(({ app }) => ({
      title: new Promise<string>((resolve) => {
        app.once('web-contents-created', (_event, page) => {
          page.print = (_options, done) => {
            resolve(page.getTitle());
            done!(false, 'No printers available on the network');
          };
        });
      }),
    }));
    await ana.openNote('Offsite');
    await ana.get('editor').press('ControlOrMeta+p');
    expect(await printer.evaluate(({ title }) => title)).toBe('Offsite in Lisbon');
    await ana.page.getByText('Nothing was printed').waitFor();
    await ana.chooseInDialogs(desktop.file('Handout v1.2'));
    await ana.page.getByRole('button', { name: 'Export PDF…' }).click();
    await ana.get('confirm-button').click();
    await ana.page.getByText('Handout v1.2.pdf').waitFor();
  });
});
