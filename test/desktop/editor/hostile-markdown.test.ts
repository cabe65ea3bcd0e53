import { readFile } from 'node:fs/promises';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { hostileSamples } from '../../support/hostile-markdown.ts';
import type { ControlClient } from '../../support/members/harness.ts';
import type { DesktopApp } from '../support/desktop.ts';
import { setUpDesktop } from '../support/set-up.ts';

const desktop = setUpDesktop();
let app: DesktopApp;
let member: ControlClient;
beforeAll(async () => {
  app = await desktop.start('Hostile', '--no-mdns');
  await app.createCluster('Team', 'Ana');
  member = await app.connectToMember();
});
afterAll(() => member.close());

it(`${hostileSamples.length} hostile texts run no code, load nothing and do not freeze the window`, async () => {
  const { note } = await member.call('notes.create', { title: 'Sample' });
  await app.openNote('Sample');
  const requests: string[] = [];
  app.page.on('request', (request) => requests.push(request.url()));
  let length = 0;
  let slowestMs = 0;
  for (const [index, sample] of hostileSamples.entries()) {
    // Front matter must come first.
    const [head, body] = sample.startsWith('---')
      ? [`---\n# sample ${index}`, sample.slice(3)]
      : [`sample ${index}`, `\n\n${sample}`];
    const text = `${head}${body}\n\nend`;
    await member.call('notes.edit', { note, splices: [{ from: 0, to: length, insert: text }] });
    length = text.length;
    const startedMs = performance.now();
    // A frozen window never shows the text.
    await app.page
      .getByText(new RegExp(`^(# )?sample ${index}$`))
      .first()
      .waitFor();
    slowestMs = Math.max(slowestMs, performance.now() - startedMs);
  }
  console.log(`the slowest text was shown after ${Math.round(slowestMs)} ms`);
  expect(await app.page.evaluate('window.attacked')).toBeUndefined();
  const ownFiles = new URL('/', app.page.url()).href;
  expect(requests.filter((url) => !url.startsWith(ownFiles))).toEqual([]);
});

it(
  "a wide table and a long formula stay readable, and the export includes the formula's fonts",
  { tags: 'electron' },
  async () => {
    const row = (cell: string): string => `|${` ${cell} |`.repeat(13)}\n`;
    const insert = `Costs\n\n${row('M')}${row('---')}${row('1201.50')}\n$$\n${'a_1x^2+'.repeat(30)}b\n$$\n`;
    const { note } = await member.call('notes.create', { title: 'Wide' });
    await member.call('notes.edit', { note, splices: [{ from: 0, to: 0, insert }] });
    await app.openNote('Wide');
    await app.page.locator('.cm-formula .katex').waitFor();
    const heightOf = async (role: 'cell' | 'columnheader'): Promise<number> =>
      (await app.page.getByRole(role).nth(1).boundingBox())!.height;
    expect(await heightOf('cell')).toBeLessThan(1.3 * (await heightOf('columnheader')));
    const overflow = `((each) => each.scrollWidth - each.clientWidth)(document.querySelector('.cm-formula'))`;
    expect(await app.page.evaluate(overflow)).toBeLessThan(5);

    await app.chooseInDialogs(desktop.file('wide.html'));
    await app.get('menu-button').click();
    await app.get('export-note').click();
    await app.get('format-html').press('Space');
    await app.get('confirm-button').press('Enter');
    await app.get('confirm-dialog').waitFor({ state: 'detached' });
    const html = await readFile(desktop.file('wide.html'), 'utf8');
    expect(html).toContain('font-src data:');
    expect(html).toMatch(/font-family:"?KaTeX_AMS[^}]*src:url\(data:font\/woff2;base64,/);
  },
);
