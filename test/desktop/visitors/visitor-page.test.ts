import { globSync, readFileSync } from 'node:fs';
import { readFile, writeFile } from 'node:fs/promises';
import { createConnection } from 'node:net';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { outputDirectory } from '../../../build/project.ts';
import { attachmentMarkdown, fileMarkdown } from '../../../src/api/attachments/attachments.ts';
import { everyoneVotes, type MemberProcess } from '../../support/members/harness.ts';
import { transports } from '../../support/members/visitor-client.ts';
import { step, story } from '../../support/story.ts';
import { lanAddress, type Phone } from '../support/phone.ts';
import { setUpDesktop } from '../support/set-up.ts';
import { addNote, checkPhone, setUpPhones, share, textOf, typeWhileOffline } from '../support/visits.ts';
import { isThorough } from '../../support/thorough.ts';

// The stories are split between the two transports. Only the outage, where they differ most, runs over both.
describe('the visitor page on a phone', { tags: ['browser', 'linux'] }, () => {
  const desktop = setUpDesktop();
  const startPhone = setUpPhones();

  async function startHost(): Promise<MemberProcess> {
    const [ana] = await desktop.members.clusterOf([{ name: 'Ana', listen: `${lanAddress}:0` }]);
    return ana!;
  }

  it('downloads at most 600 kB in Chinese too', async () => {
    const ana = await startHost();
    const note = await addNote(ana, '湖边旅行', '我们在车站集合。');
    const { url } = await share(ana, { scope: { type: 'note', note }, access: 'write' });
    const chen = await startPhone('zh-CN');
    await chen.scan(url, '小陈');
    await chen.get('editor').waitFor();
    expect(await chen.loadedBytes()).toBeLessThan(600_000);
  });

  it('lets a visitor edit alongside the members until the host ends the link', story, async () => {
    const ana = await startHost();
    const bo = await desktop.start('bo', '--no-mdns', '--listen', `${lanAddress}:0`);
    await bo.join(ana, 'Bo');
    await everyoneVotes([ana], 2);
    const note = await addNote(ana, 'Lake trip', 'We meet at the station.\n\n- [ ] tent\n- [ ] rope\n\nBring');
    await bo.openNote('Lake trip');
    const { url, visit } = await share(ana, { scope: { type: 'note', note }, access: 'write' });
    const mia = await startPhone();

    await step('the page asks for a name, and downloads at most 600 kB', async () => {
      await mia.scan(url);
      expect(await mia.page.evaluate('isSecureContext')).toBe(false);
      await mia.get('name-form').waitFor();
      await checkPhone(mia, 'name');
      await mia.giveName('<b>Mia</b>');
      await mia.untilSaved('On both laptops');
      await mia.get('editor').waitFor();
      expect(await mia.loadedBytes()).toBeLessThan(600_000);
    });

    await step('the first tap places the cursor, and the laptops show it next to the typed text', async () => {
      await mia.tapBehind('Bring');
      await mia.type(' soup');
      await expect.poll(() => bo.text()).toMatch(/Bring soup$/);
      await bo.get('person-cursor').filter({ hasText: '<b>Mia</b> (visitor)' }).waitFor({ state: 'attached' });
      expect((await ana.now()).cluster!.members.map(({ vote }) => vote)).toEqual([true, true]);
    });

    await step('a word being composed stays intact while someone types above it', async () => {
      const keyboard = await mia.context.newCDPSession(mia.page);
      await mia.type(' ');
      await keyboard.send('Input.imeSetComposition', { text: 'hel', selectionStart: 3, selectionEnd: 3 });
      await expect.poll(() => bo.text()).toMatch(/soup hel$/);
      await bo.get('editor').focus();
      await bo.page.keyboard.press('ControlOrMeta+Home');
      await bo.page.keyboard.insertText('Saturday. ');
      await expect.poll(() => textOf(ana, note)).toMatch(/^Saturday/);
      await keyboard.send('Input.imeSetComposition', { text: 'hello', selectionStart: 5, selectionEnd: 5 });
      await keyboard.send('Input.insertText', { text: 'hello' });
      await expect.poll(() => mia.text()).toMatch(/^Saturday[^]*Bring soup hello$/);
      await mia.get('person-cursor').filter({ hasText: 'Bo' }).waitFor({ state: 'attached' });
    });

    await step('the toolbar stays above the keyboard, and can format and undo', async () => {
      // An iPhone keeps the layout size, and shrinks only the visual viewport.
      const showKeyboard = (height: number): Promise<unknown> =>
        mia.page.evaluate(`Object.defineProperty(visualViewport, 'height', { value: ${height}, configurable: true })
          .dispatchEvent(new Event('resize'))`);
      await showKeyboard(480);
      const { y, height } = (await mia.get('keyboard-bar').boundingBox())!;
      expect(y + height).toBe(480);
      await mia.get('bar-more').tap();
      await checkPhone(mia, 'formats');
      expect(await mia.get('more-formats').getByRole('button').allInnerTexts()).not.toContain('Image');
      await mia.page.getByRole('button', { name: 'Quote', exact: true }).tap();
      await expect.poll(() => bo.text()).toMatch(/\n> Bring soup hello$/);
      await mia.get('bar-undo').tap();
      await mia.get('bar-task').tap();
      await expect.poll(() => bo.text()).toMatch(/\n- \[ \] Bring soup hello$/);
      expect(await mia.get('bar-task').getAttribute('aria-pressed')).toBe('true');
      expect(await mia.page.evaluate('document.activeElement.dataset.testid')).toBe('editor');
      await showKeyboard(844);
    });

    await step('before the first tap, a toolbar button starts a new line', async () => {
      const before = await mia.text();
      await mia.page.reload();
      await mia.get('bar-task').tap();
      await mia.type('Milk');
      await expect.poll(() => bo.text()).toBe(`${before}\n- [ ] Milk`);
      while ((await mia.text()) !== before) await mia.get('bar-undo').tap();
      await expect.poll(() => bo.text()).toBe(before);
    });

    await step('a tap ticks a task', async () => {
      await mia.page.getByRole('checkbox', { name: 'rope' }).tap();
      await expect.poll(() => bo.text()).toContain('- [ ] tent\n- [x] rope');
    });

    await step("a comment is signed as a visitor's, and gets a reply", async () => {
      await mia.tapBehind('tent');
      await mia.get('bar-comment').tap();
      await mia.get('comment-field').fill('The big one?');
      await mia.page.reload();
      await mia.get('comment-bubble').tap();
      await mia.get('send-comment').tap();
      await bo.get('review-button').click();
      await bo.get('next-comment').click();
      await bo.get('comment').filter({ hasText: 'Mia' }).filter({ hasText: '(visitor)' }).waitFor();
      await bo.get('comment-field').fill('Yes');
      await bo.get('send-comment').click();
      await expect.poll(() => mia.text()).toContain('Yes');
      await mia.get('review-button').tap();
      await mia.get('next-comment').tap();
      await mia.get('comment-field').fill('Thanks');
      await checkPhone(mia, 'comments');
      await mia.get('send-comment').tap();
      await bo.get('comment').filter({ hasText: 'Thanks' }).waitFor();
    });

    await step('ending the link disconnects the visitor and closes the port', async () => {
      await ana.call('visits.end', { visit });
      await mia.get('ended').waitFor();
      expect(await mia.get('editor').count()).toBe(0);
      await expect.poll(() => isListening(url)).toBe(false);
      await checkPhone(mia, 'ended');
    });
    expect(mia.errors).toEqual([]);
    await bo.kill();
  });

  it('shows images, files, tables, formulas and diagrams to a read-only visitor', story, async () => {
    const ana = await startHost();
    await writeFile(desktop.file('Tickets.txt'), 'seat 7\n'.repeat(60_000));
    const file = await ana.call('files.add', { path: desktop.file('Tickets.txt') });
    const picture = await ana.call('images.add', { path: `${process.cwd()}/build/icons/icon.png` });
    const text = [
      `- [ ] 帐篷 and [the map](http://${lanAddress}:1/map)`,
      '| What | Who | Costs | Kilograms | Whereabouts |\n| --- | --- | ---: | --- | --- |\n| Tent | Ana | 120 | 4 | Cellar |',
      '$$\nE = mc^2\n$$',
      fileMarkdown(file.name, 'Tickets.txt'),
      attachmentMarkdown(picture.name, 'Logo').replace(']', '|96]'),
      '```mermaid\nflowchart LR\n  Station --> Lake\n```',
    ].join('\n\n');
    const note = await addNote(ana, '湖边旅行', text);
    const { url } = await share(ana, { scope: { type: 'note', note } });
    const chen = await startPhone('zh-CN');
    await chen.blockWebSockets();
    const requests: string[] = [];
    chen.context.on('request', (request) => requests.push(request.url()));
    await chen.scan(url, '小陈');
    await chen.untilSaved('只读');

    await step('everything renders, and none of it leaks into a URL', async () => {
      await chen.page.locator('.katex').waitFor();
      await chen.page.locator('.cm-cell').filter({ hasText: '120' }).waitFor();
      for (const image of ['[data-testid=picture] img', '.cm-diagram img'])
        await expect.poll(() => chen.page.evaluate(`document.querySelector('${image}')?.naturalWidth > 0`)).toBe(true);
      await checkPhone(chen, 'reader');
      const sent = requests.filter((each) => each.startsWith('http')).map((each) => new URL(each));
      const usual = /^\/(assets\/[\w.-]+|visit\/1\/[0-9a-f]{32}(\/[a-z]+)?)?$/;
      expect(sent.filter(({ pathname, search }) => !usual.test(pathname + search))).toEqual([]);
      expect(sent.filter(({ pathname }) => pathname.startsWith('/assets/en-'))).toEqual([]);
    });

    await step('the arrow keys scroll a wide table', async () => {
      await chen.page.getByRole('table').press('ArrowRight');
      expect(await chen.page.evaluate(`document.querySelector('.cm-table').scrollLeft`)).toBe(40);
    });

    await step('taps save a file, enlarge a picture, and open a link', async () => {
      const [download] = await Promise.all([chen.page.waitForEvent('download'), chen.get('save-file').tap()]);
      expect(download.suggestedFilename()).toBe('Tickets.txt');
      expect((await readFile(await download.path())).equals(await readFile(desktop.file('Tickets.txt')))).toBe(true);
      await chen.get('picture').tap();
      await chen.get('enlarged-picture').getByRole('button', { name: '关闭' }).tap();
      await chen.page.evaluate('window.open = (address) => (window.opened = address), null');
      await chen.page.locator('.cm-link').filter({ hasText: 'the map' }).tap();
      expect(await chen.page.evaluate('window.opened')).toBe(`http://${lanAddress}:1/map`);
    });

    await step("neither keys nor taps change the text, but other people's edits arrive", async () => {
      await chen.page.getByRole('checkbox').tap();
      await chen.get('editor').focus();
      await chen.type('x\n');
      expect(await chen.get('keyboard-bar').count()).toBe(0);
      await ana.call('notes.append', { note, text: 'See you' });
      await expect.poll(() => chen.text()).toContain('See you');
      expect((await chen.text()).trim()).toBe(`${text}\nSee you`);
    });
    expect(chen.errors).toEqual([]);
  });

  it('renders only the rows of a long list that are near the screen', async () => {
    const ana = await startHost();
    await addNote(ana, 'Handbook', 'Rules');
    await Promise.all(Array.from({ length: 149 }, (_, day) => addNote(ana, `Day ${day}`, 'Sunny')));
    const mia = await startPhone();
    await mia.scan((await share(ana, { scope: { type: 'all' } })).url, 'Mia');
    const rowAt = (position: number) => mia.page.locator(`[aria-posinset="${position}"][aria-setsize="150"]`);

    await rowAt(1).getByRole('button').focus();
    for (let step = 0; step < 50; step += 1) await mia.page.keyboard.press('ArrowDown');
    await rowAt(51).locator(':focus').waitFor();
    await mia.page.evaluate('document.querySelector("[data-testid=shared-notes]").scrollTop = 100_000');
    // The last row is always rendered, as are a page of rows on each side of the focused one.
    await rowAt(149).waitFor();
    expect(await mia.get('note-item').count()).toBeLessThan(70);
    await rowAt(150).tap();
    await mia.get('note-title').filter({ hasText: 'Handbook' }).waitFor();
  });

  it("lists and searches a tag's notes, and closes one that loses the tag", story, async () => {
    const ana = await startHost();
    const links = '[[Route]], [[Salaries]], [the way](trips/route.md), [pay](Salaries.md) and [nothing](No%20such.md)';
    const food = await addNote(ana, 'Food', `#trip\n\nSoup and bread. See ${links}\n\nDrinks`);
    await addNote(ana, 'Route', '#trip/way\n\nFrom the station to the lake');
    await addNote(ana, 'Salaries', 'The lake of money');
    const { url } = await share(ana, { scope: { type: 'tag', tag: 'trip' }, access: 'write' });
    const mia = await startPhone();
    await mia.blockWebSockets();
    await mia.scan(url, 'Mia');
    const titles = (): Promise<string[]> => mia.get('note-item').locator('b').allInnerTexts();

    await step('the list and search results contain only shared notes', async () => {
      await expect.poll(titles).toEqual(['Route', 'Food']);
      await checkPhone(mia, 'list');
      await mia.get('search').fill('lake');
      await expect.poll(titles).toEqual(['Route']);
      await mia.get('note-item').tap();
      await mia.get('note-title').filter({ hasText: 'Route' }).waitFor();
      await mia.page.goBack();
      await mia.get('search').fill('');
      await expect.poll(titles).toEqual(['Route', 'Food']);
      await mia.get('search').press('ArrowDown');
      await mia.page.keyboard.press('End');
      await mia.page.locator('[data-testid=note-item]:focus', { hasText: 'Food' }).waitFor();
    });

    await step('links lead to shared notes only', async () => {
      await mia.get('note-item').filter({ hasText: 'Food' }).tap();
      await mia.page.locator('.cm-note-link').filter({ hasText: 'Salaries' }).tap();
      await mia.get('toast').filter({ hasText: 'is not among the shared notes' }).waitFor();
      await mia.page.locator('.cm-note-link').filter({ hasText: 'Route' }).tap();
      await mia.get('note-title').filter({ hasText: 'Route' }).waitFor();
      await mia.page.goBack();
    });

    await step('so do Markdown links, which treat an unshared note like a missing one', async () => {
      for (const [text, title] of Object.entries({ nothing: 'No such', pay: 'Salaries' })) {
        await mia.page.locator('.cm-note-link').filter({ hasText: text }).tap();
        await mia.get('toast').getByText(`“${title}” is not among the shared notes.`).waitFor();
      }
      await mia.page.locator('.cm-note-link').filter({ hasText: 'the way' }).tap();
      await mia.get('note-title').filter({ hasText: 'Route' }).waitFor();
      await mia.page.goBack();
    });

    await step('a link to a listed note works without a connection', async () => {
      await mia.tapBehind('Drinks');
      await mia.context.setOffline(true);
      await mia.get('away').waitFor();
      await mia.page.locator('.cm-note-link').filter({ hasText: 'Route' }).tap();
      await mia.get('note-title').filter({ hasText: 'Route' }).waitFor();
      await mia.context.setOffline(false);
      await mia.line('From the station').waitFor();
      await mia.page.goBack();
    });

    await step('a disallowed tag is rejected with an explanation, and the rest of the text is kept', async () => {
      await mia.tapBehind('Drinks');
      await mia.page.keyboard.insertText(' #template tea');
      await mia.get('toast').filter({ hasText: 'The rest of your text was kept' }).waitFor();
      await expect.poll(() => mia.text()).toMatch(/Drinks.* tea$/);
      expect(await textOf(ana, food)).not.toContain('#template');
      await checkPhone(mia, 'refused');
      await mia.get('show-returned').tap();
      expect(await mia.get('text-to-copy').inputValue()).toBe('#template tea');
      await mia.get('discard-text').tap();
      await mia.tapBehind('Drinks');
    });

    await step('a fake image and a huge paste are rejected with an explanation', async () => {
      const before = await mia.text();
      await paste(mia, `data.items.add(new File(['x'], 'photo.png'))`);
      await mia.page.getByText('isn’t a supported image.').waitFor();
      await mia.page.getByRole('button', { name: 'Close' }).tap();
      await paste(mia, `data.setData('text/plain', '字'.repeat(400_000))`);
      await mia.get('toast').filter({ hasText: 'This change is too large' }).waitFor();
      await paste(mia, `data.setData('text/plain', 'a\\n'.repeat(25_000))`);
      expect(await mia.text()).toBe(before);
    });

    await step('the language changes immediately, and the editor keeps working', async () => {
      await mia.get('preferences').tap();
      await mia.get('language-zh-CN').tap();
      await mia.untilSaved('已保存在“Ana”的电脑');
      await mia.tapBehind('Drinks');
      await mia.type('!');
      await expect.poll(() => textOf(ana, food)).toMatch(/tea!$/);
      await checkPhone(mia, 'note-zh-CN');
    });

    await step('a note that loses the tag closes', async () => {
      await ana.call('notes.edit', { note: food, splices: [{ from: 0, to: '#trip'.length, insert: '' }] });
      await mia.get('unshared').waitFor();
      await mia.get('to-list').tap();
      await expect.poll(titles).toEqual(['Route']);
      await checkPhone(mia, 'list-zh-CN');
    });
    expect(mia.errors).toEqual([]);
  });

  const variants = transports.filter((transport) => isThorough || transport === 'a WebSocket');

  it.each(variants)(
    'neither loses nor duplicates text while the host is offline, over %s',
    story,
    async (transport) => {
      let ana = await startHost();
      const note = await addNote(ana, 'Minutes', 'Agreed:');
      const { url, visit } = await share(ana, { scope: { type: 'note', note }, access: 'write' });
      const mia = await startPhone();
      if (transport === 'plain requests') await mia.blockWebSockets();
      await mia.scan(url, 'Mia');

      await step('the page does not claim that text is saved while the connection is dead', async () => {
        await mia.untilSaved('On Ana’s laptop');
        await mia.tapBehind('Agreed');
        ana.child.kill('SIGSTOP');
        await mia.type(' one');
        expect(await mia.get('saved').innerText()).toMatch(/Sending…|Not sent/);
        await mia.untilSaved('Not sent');
        ana.child.kill('SIGCONT');
        await mia.untilSaved('On Ana’s laptop');
        await expect.poll(() => textOf(ana, note)).toBe('Agreed: one');
      });

      await step('the host quits, and the visitor keeps typing and then closes the tab', async () => {
        await ana.end('SIGTERM');
        await mia.type(' zebra');
        await mia.get('show-waiting').waitFor();
        await checkPhone(mia, 'away');
        await mia.page.close({ runBeforeUnload: true });
      });

      await step(
        'a new tab opens without the host, and the browser stores the text only in encrypted form',
        async () => {
          await mia.scan(url);
          await mia.get('unreachable').waitFor();
          expect(await mia.get('text-to-copy').inputValue()).toBe('Agreed: one zebra');
          const stored = await mia.page.evaluate<string[]>(`Object.entries(localStorage).map(([key, value]) =>
        key + value + (key.includes('.') ? atob(value) : ''))`);
          expect(stored.join()).not.toMatch(new RegExp(`zebra|Agreed|Minutes|${new URL(url).hash.slice(1)}`));
          await checkPhone(mia, 'unreachable');
        },
      );

      await step('the newest tab takes over, and the text arrives exactly once when the host is back', async () => {
        const older = mia.page;
        await mia.scan(url);
        await older.getByTestId('replaced').waitFor();
        ana = await desktop.members.restart(ana);
        await mia.tapBehind('zebra');
        await mia.type('!');
        await expect.poll(() => textOf(ana, note)).toBe('Agreed: one zebra!');
        await older.bringToFront();
        await older.getByTestId('continue-here').tap();
        await mia.get('replaced').waitFor();
        await mia.page.close();
        mia.page = older;
        await expect.poll(() => mia.text()).toBe('Agreed: one zebra!');
      });

      await step('text typed for a link that has since ended is shown for copying', async () => {
        await share(ana, { scope: { type: 'all' } }); // keeps the port open
        await mia.tapBehind('zebra');
        await typeWhileOffline(mia, ' three', () => ana.call('visits.end', { visit }));
        await mia.get('ended').waitFor();
        expect(await mia.get('text-to-copy').inputValue()).toBe('Agreed: one zebra! three');
        expect(await textOf(ana, note)).toBe('Agreed: one zebra!');
      });

      await step('truncated and invalid links are explained', async () => {
        await mia.scan(url.slice(0, -3));
        await mia.get('bad-link').waitFor();
        await mia.scan(url.replace(/#.*/, `#${'x'.repeat(22)}`));
        await mia.get('ended').waitFor();
      });
      expect(mia.errors).toEqual([]);
    },
  );
});

/** @param fill a statement that adds something to the clipboard's `data` */
async function paste({ page }: Phone, fill: string): Promise<void> {
  await page.evaluate(`(() => {
    const data = new DataTransfer();
    ${fill};
    document.activeElement.dispatchEvent(new ClipboardEvent('paste', { clipboardData: data, bubbles: true, cancelable: true }));
  })()`);
}

function isListening(url: string): Promise<boolean> {
  return new Promise((resolve) => {
    const socket = createConnection(Number(new URL(url).port), lanAddress, () => {
      socket.destroy();
      resolve(true);
    });
    socket.on('error', () => resolve(false));
  });
}

// Node's types declare these for the renderer too, so its type check accepts them. The bundler rewrites `using`, but the
// result still needs `Symbol.dispose`.
it.each(['visitor-page', 'lab'])('%s has no `using`, which older browsers lack', { tags: 'browser' }, (page) => {
  const disposal = /DisposableStack|SuppressedError|Symbol\.(?:dispose|asyncDispose)/;
  const scripts = globSync('assets/*.js', { cwd: join(outputDirectory, page) });
  expect(scripts).not.toEqual([]);
  expect(scripts.filter((name) => disposal.test(readFileSync(join(outputDirectory, page, name), 'utf8')))).toEqual([]);
});
