import { hash, randomBytes } from 'node:crypto';
import { mkdir, readFile, truncate, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { afterAll, afterEach, beforeAll, beforeEach, expect, it } from 'vitest';
import { attachmentMarkdown, attachmentsIn } from '../../../src/api/attachments/attachments.ts';
import type { ControlClient } from '../../support/members/harness.ts';
import { longTimeout } from '../../support/members/notes.ts';
import { png } from '../../support/members/images.ts';
import { latitude, withExif } from '../../support/members/photos.ts';
import { checkScreen } from '../support/appearance.ts';
import { patienceMs, type DesktopApp } from '../support/desktop.ts';
import { dropFiles } from '../support/drop-files.ts';
import { setUpDesktop } from '../support/set-up.ts';

const desktop = setUpDesktop();
const patience = { timeout: patienceMs };
const errors: string[] = [];
const randomPdf = (): Buffer => Buffer.concat([Buffer.from('%PDF-1.7\n'), randomBytes(2_400_000)]);
let ana: DesktopApp;
let member: ControlClient;
const colleagues: DesktopApp[] = [];

function watchForErrors(app: DesktopApp): DesktopApp {
  app.page.on('pageerror', ({ message }) => errors.push(message));
  return app;
}

beforeAll(async () => {
  ana = watchForErrors(await desktop.start('Ana', '--no-mdns'));
  await ana.resize(1280, 800);
  await ana.createCluster('Design studio', 'Ana');
  member = await ana.connectToMember();
});
afterAll(() => member.close());

// Each test starts with Ana alone. In `afterEach`, this would kill apps that a failed test still needs for screenshots.
beforeEach(async () => {
  const others = (await member.call('status', {})).cluster!.members.filter(({ self }) => !self);
  if (others.length > 0) await member.call('remove', { members: others.map((each) => each.member), ...longTimeout });
  await Promise.all(colleagues.map((app) => app.kill()));
});
afterEach(() => expect(errors.splice(0)).toEqual([]));

const addressOfAna = async (): Promise<string> => (await member.call('status', {})).self.addresses[0]!;

/** Starts a colleague's app with a new profile, and adds it to the group. */
async function letJoin(name: string): Promise<DesktopApp> {
  const app = watchForErrors(await desktop.start(name, '--no-mdns'));
  colleagues.push(app);
  await app.requestJoinAt(await addressOfAna(), name);
  await ana.approve(name);
  return app;
}

async function file(name: string, content: Uint8Array | string): Promise<string> {
  await writeFile(desktop.file(name), content);
  return desktop.file(name);
}

/** Waits until the window has decoded images of these widths. */
async function untilShown(app: DesktopApp, ...widths: readonly number[]): Promise<void> {
  const shown = `[...document.querySelectorAll('[data-testid=picture] img')].map((image) => image.naturalWidth)`;
  await expect.poll(() => app.page.evaluate(shown), patience).toEqual(widths);
}

async function press(...keys: readonly string[]): Promise<void> {
  for (const key of keys) await ana.page.keyboard.press(key);
}

async function openNote(title: string, insert: string): Promise<void> {
  const { note } = await member.call('notes.create', { title, timeoutMs: 1 });
  await member.call('notes.edit', { note, splices: [{ from: 0, to: 0, insert }] });
  await ana.openNote(title);
  await ana.untilText(insert);
}

async function markdownOf(title: string): Promise<string> {
  await ana.untilSaved();
  const { note } = (await member.call('notes.list', {})).notes.find((line) => line.title === title)!;
  return (await member.call('notes.read', { note, local: true })).text;
}

const topOf = async (text: string): Promise<number> =>
  (await ana.get('editor').getByText(text, { exact: true }).boundingBox())!.y;

it('chosen, pasted and dropped images and files appear, and reach a laptop that joins later', async () => {
  await ana.createNote('Offsite in Lisbon');
  const harbour = png(1360, 300);
  const choosing = ana.page.waitForEvent('filechooser');
  await ana.type('We meet at the harbour.\n/ima');
  await ana.page.getByRole('option', { name: 'Image' }).click();
  await (await choosing).setFiles(await file('harbour.png', harbour.content));
  await ana.untilText(`We meet at the harbour.\n${attachmentMarkdown(harbour.name, 'harbour.png')}\n`);
  expect(await ana.shownText()).not.toContain('harbour.png');

  await untilShown(ana, 1360);
  await ana.copyImage(ana.get('picture').locator('img'));
  await press('ControlOrMeta+v');
  await untilShown(ana, 1360, 1360);

  await truncate(await file('film.mp4', ''), 105_000_000);
  await dropFiles(ana, '.cm-line:last-child', [
    await file('map.txt', png(200, 60, 5_000_000).content),
    await file('logo.svg', '<svg xmlns="http://www.w3.org/2000/svg" width="4" height="3"/>'),
    await file('Offer [v2] #final.pdf', randomPdf()),
    desktop.file('film.mp4'),
  ]);
  await ana.page
    .getByRole('alert')
    .filter({ hasText: /film.mp4.*100 MB/ })
    .waitFor();
  await untilShown(ana, 1360, 1360, 200);

  const bo = await letJoin('Bo');
  await bo.openNote('Offsite in Lisbon');
  await untilShown(bo, 1360, 1360, 200);
  await ana.get('picture').and(ana.page.getByTitle('on both laptops')).nth(2).waitFor();
  await ana
    .get('file-chip')
    .filter({ hasText: /Offer \[v2\] #final.pdf.*2.3 MB/s })
    .waitFor();
  await checkScreen(ana, 'images');

  await bo.get('history-button').click();
  await bo.get('version').first().click();
  await bo.get('version-text').locator('[data-testid=picture] img').first().waitFor();
  await bo.screenshot('images-history');
});

it(
  'a laptop that joins later can save an attached PDF unchanged, and reveal a copy of it',
  { tags: 'electron' },
  async () => {
    const offer = randomPdf();
    await openNote('Booking', 'From the hotel:\n');
    await dropFiles(ana, '.cm-line:last-child', [await file('Offer [v2] #final.pdf', offer)]);
    const chen = await letJoin('Chen');
    await chen.openNote('Booking');
    const chip = chen
      .get('editor')
      .getByTestId('file-chip')
      .filter({ has: chen.get('save-file') });
    await chen.chooseInDialogs(desktop.file('saved.pdf'));
    await chip.getByTestId('save-file').click();
    await chen.page.getByText('Saved as saved.pdf').waitFor();
    expect(offer.equals(await readFile(desktop.file('saved.pdf')))).toBe(true);

    await chen.electron.evaluate(({ app, shell }, downloads) => {
      app.setPath('downloads', downloads);
      shell.showItemInFolder = (shown) => void Object.assign(globalThis, { shown });
    }, desktop.file(''));
    const untilCopy = (name: string) =>
      expect.poll(() => chen.electron.evaluate('globalThis.shown'), patience).toBe(desktop.file(`Raftpad/${name}`));
    await chip.getByTestId('show-file').click();
    await untilCopy('Offer [v2] #final.pdf');
    await file('Raftpad/Offer [v2] #final.pdf', 'signed by Chen');
    await chen.get('editor').focus();
    for (const key of ['ControlOrMeta+End', 'ArrowLeft', 'Shift+Alt+Enter']) await chen.page.keyboard.press(key);
    await untilCopy('Offer [v2] #final (2).pdf');
    expect(offer.equals(await readFile(desktop.file('Raftpad/Offer [v2] #final (2).pdf')))).toBe(true);
  },
);

/** Returns a noisy image with a black top left corner. */
async function photo(type: string, width: number, height: number): Promise<Buffer> {
  const address = await ana.page.evaluate<string>(`{
    const canvas = Object.assign(document.createElement('canvas'), { width: ${width}, height: ${height} });
    const context = canvas.getContext('2d');
    const pixels = context.createImageData(${width}, ${height});
    pixels.data.forEach((_, at) => (pixels.data[at] = at % 4 === 3 ? 255 : 180 + 30 * Math.random()));
    context.putImageData(pixels, 0, 0);
    context.fillRect(0, 0, 40, 40);
    canvas.toDataURL('${type}', 0.85);
  }`);
  return Buffer.from(address.split(',')[1]!, 'base64');
}

async function exported(format: 'html' | 'pdf'): Promise<Buffer> {
  await ana.chooseInDialogs(desktop.file(`photos.${format}`));
  await ana.get('menu-button').click();
  await ana.get('export-note').click();
  await ana.get(`format-${format}`).press('Space');
  await ana.get('confirm-button').press('Enter');
  await ana.get('confirm-dialog').waitFor({ state: 'detached' });
  return await readFile(desktop.file(`photos.${format}`));
}

it(
  'photos are rotated upright, stripped of their location, and keep their size in a PDF',
  { tags: 'electron' },
  async () => {
    const jpeg = withExif(await photo('image/jpeg', 900, 600), 6);
    const webp = withExif(await photo('image/webp', 800, 500), 6);
    // An earlier release stored photos with their location.
    const earlier = `${hash('sha256', jpeg)}.jpg`;
    member.close();
    await ana.close();
    await mkdir(join(ana.dataFolder, 'member', 'attachments'), { recursive: true });
    await writeFile(join(ana.dataFolder, 'member', 'attachments', earlier), jpeg);
    watchForErrors(await ana.start());
    await ana.get('nav-cluster').waitFor();
    member = await ana.connectToMember();
    await openNote('Photos', `${attachmentMarkdown(earlier, 'earlier')}\n`);
    await ana.get('editor').focus();
    await press('ControlOrMeta+End');
    await dropFiles(ana, '.cm-line:last-child', [await file('new.webp', webp), await file('list.csv', 'tent,2')]);
    const widths = [600, 500];
    await expect.poll(() => ana.page.locator('.cm-attachment-file').count()).toBe(1);
    await untilShown(ana, ...widths);
    const topRightCorners = `[...document.querySelectorAll('[data-testid=picture] img')].map((image) => {
    const context = new OffscreenCanvas(20, 20).getContext('2d');
    context.drawImage(image, 20 - image.naturalWidth, 0);
    return context.getImageData(10, 10, 1, 1).data[0] < 50 ? 'black' : 'grey';
  })`;
    expect(await ana.page.evaluate(topRightCorners)).toEqual(widths.map(() => 'black'));
    const stored = attachmentsIn(await markdownOf('Photos')).map((name) =>
      readFile(join(ana.dataFolder, 'member', 'attachments', name)),
    );
    expect((await Promise.all(stored)).map((bytes) => bytes.includes(latitude))).toEqual([true, false, false]);

    await ana.chooseInDialogs(desktop.file('saved.jpg'));
    await ana.get('picture').first().click();
    await ana.get('enlarged-picture').getByRole('button', { name: 'Save image…' }).click();
    await ana.get('picture-result').getByText('saved.jpg').waitFor();
    await press('Escape');
    const saved = await readFile(desktop.file('saved.jpg'));
    expect([saved.length, saved.includes(latitude)]).toEqual([jpeg.length, false]);

    const page = (await exported('html')).toString();
    const embedded = Buffer.from(/<img src="data:image\/jpeg;base64,([^"]+)/.exec(page)![1]!, 'base64');
    expect([embedded.length, embedded.includes(latitude)]).toEqual([jpeg.length, false]);
    expect(page).toContain(
      `href="data:application/octet-stream;base64,${btoa('tent,2')}" class="file" download="list.csv"`,
    );
    const pdf = await exported('pdf');
    expect(pdf.includes(latitude)).toBe(false);
    expect(pdf.toString('latin1').match(/DCTDecode/g)).toHaveLength(widths.length);
    expect(pdf.length).toBeLessThan(1.5 * (jpeg.length + webp.length));
  },
);

it('the caption can be edited and the image deleted by keyboard, and moving the cursor does not shift the text', async () => {
  const { name, content, markdown } = png(640, 200);
  await member.call('images.add', { path: await file('plan.png', content) });
  await openNote('Keys', `above\n${markdown}\nbelow`);
  await ana.get('picture').waitFor();
  const top = await topOf('below');
  await untilShown(ana, 640);
  await ana.get('editor').focus();
  await press('ControlOrMeta+End', 'Home', 'ArrowLeft', 'ArrowLeft', 's');
  expect(await topOf('below')).toBe(top);
  await press('Enter');
  await ana.untilText(`above\n${attachmentMarkdown(name, 'plans')}\n\nbelow`);
  await press('Backspace', 'Backspace');
  await ana.untilText('above\n\nbelow');
  await press('ControlOrMeta+z');
  await ana.get('picture').click();
  await ana.get('enlarged-picture').press('Escape');
  await ana.get('enlarged-picture').waitFor({ state: 'hidden' });
  await ana.screenshot('images-selected');
  await press('ControlOrMeta+x', 'ControlOrMeta+End', 'Enter', 'ControlOrMeta+v');
  await expect.poll(() => ana.text()).toContain(`below\n${attachmentMarkdown(name, 'plans')}`);
});

it('scrolling up through many images is smooth', async () => {
  const { content, markdown } = png(640, 400);
  await member.call('images.add', { path: await file('photo.png', content) });
  await openNote('Album', Array.from({ length: 150 }, (_, n) => `${markdown}\nphoto ${n}`).join('\n'));
  await ana.type('.');
  await ana.get('editor').getByText('photo 149.').waitFor();
  const shifts = await ana.page.evaluate<number[]>(`(async () => {
    const settled = async () => { for (let n = 0; n < 3; n += 1) await new Promise(requestAnimationFrame); };
    const shifts = [];
    await settled();
    for (let step = 0; step < 25; step += 1) {
      const lines = () => [...document.querySelectorAll('.cm-line')].filter((line) => line.textContent.startsWith('photo'));
      const topOf = (line) => line.getBoundingClientRect().top;
      const line = lines().find((each) => topOf(each) > 56);
      const text = line.textContent;
      const top = topOf(line);
      document.querySelector('.cm-scroller').scrollTop -= 250;
      await settled();
      shifts.push(topOf(lines().find((each) => each.textContent === text)) - top);
    }
    return shifts;
  })()`);
  expect(shifts.filter((shift) => Math.abs(shift - 250) > 2)).toEqual([]);
});

it('an image is pending until a majority has it, and missing or corrupt images are labelled', async () => {
  const bo = await desktop.members.start({ name: 'Bo' });
  await bo.call('requestJoin', { address: await addressOfAna() });
  await ana.approve('Bo');
  // Until Bo's vote is committed, Ana alone is a majority for attachments.
  const hasCommittedVote = async (): Promise<boolean> => {
    const { members, commitIndex, lastIndex } = (await member.call('status', {})).cluster!;
    return members.filter(({ vote }) => vote).length === 2 && commitIndex === lastIndex;
  };
  await expect.poll(hasCommittedVote, patience).toBe(true);
  await ana.untilHere(2, 2);
  await bo.end('SIGKILL');
  const image = png(900, 200);
  const late = await member.call('images.add', { path: await file('late.png', image.content) });
  expect(late.waiting).toBe(true);
  const cut = await member.call('images.add', { path: await file('cut.png', png(340, 85).content.subarray(0, 30)) });
  await openNote('Apart', [image.markdown, png().markdown, attachmentMarkdown(cut.name, ''), 'below'].join('\n'));
  await ana.page.getByText('This image is damaged').waitFor();
  await ana.page.getByText('when a laptop that has it is online').waitFor();
  await checkScreen(ana, 'images-waiting');
  const state = ana.page.locator('.cm-line').first().getByTestId('picture-state');
  await ana.page.evaluate('void raftpad.setSettings({ showRaftPanel: true })');
  expect(await state.textContent()).toContain('waiting');
  await desktop.members.restart(bo);
  await state.waitFor({ state: 'detached' });
  await ana.page.evaluate('void raftpad.setSettings({ showRaftPanel: false })');
});
