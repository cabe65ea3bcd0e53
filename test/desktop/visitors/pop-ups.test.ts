import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { expect, it } from 'vitest';
import { outputDirectory, projectDirectory } from '../../../build/project.ts';
import { attachmentMarkdown } from '../../../src/api/attachments/attachments.ts';
import type { MemberProcess } from '../../support/members/harness.ts';
import { story } from '../../support/story.ts';
import { editorView, lanAddress, type Phone } from '../support/phone.ts';
import { sourceWith, startPlay } from '../support/play.ts';
import { setUpDesktop } from '../support/set-up.ts';
import { addNote, screenshot, setUpPhones, share } from '../support/visits.ts';

const desktop = setUpDesktop();
const startPhone = setUpPhones();

type Viewport = Readonly<{ width: number; height: number }>;
const viewports: readonly Viewport[] = [
  { width: 360, height: 640 },
  { width: 640, height: 360 },
];
/** Chen and Dee cannot reach each other, and both are elected. */
const wonChallenge = 'double-vote;paper;5;1;400;cut,2,3@5;time-out,2@5;time-out,3@5';
const lab = pathToFileURL(join(outputDirectory, 'lab', 'index.html')).href;

it(
  'every pop-up of the lab and the visitor page is inside a viewport of 360 × 640 and 640 × 360',
  { ...story, tags: ['browser', 'linux'] },
  async () => {
    const [members, play] = await Promise.all([
      desktop.members.clusterOf([{ name: 'Ana', listen: `${lanAddress}:0` }]),
      startPlay(sourceWith()),
    ]);
    const ana = members[0]!;
    const phones = await Promise.all(
      viewports.map(async (viewport) => {
        const phone = await startPhone();
        await openLabPopUps(phone, viewport);
        await openPlayPopUps(phone, play.address);
        await openVisitorPopUps(phone, viewport, ana);
        return phone;
      }),
    );
    await ana.end('SIGKILL');
    for (const phone of phones) await typeAtEnd(phone, ' nine');
    for (const phone of phones) {
      await openAndClose(phone, 'waiting', tap(phone, 'show-waiting'));
      expect(phone.errors).toEqual([]);
    }
  },
);

async function openLabPopUps(phone: Phone, viewport: Viewport): Promise<void> {
  await phone.scan(`${lab}#${wonChallenge}`);
  await phone.page.setViewportSize(viewport);
  await expectInside(phone, 'won', '[data-testid=challenge-won] b');
  expect(await phone.get('challenge-won').innerText()).toMatch(
    /Never two leaders in one election.*Two leaders of one/s,
  );
  const popUps: Record<string, () => Promise<void>> = {
    rules: () => phone.get('safety').tap(),
    member: () => phone.get('lab-member').first().locator('.disc').tap(),
    details: () => phone.get('lab-member').nth(2).press('Enter').then(tap(phone, 'lab-details')),
    links: () => phone.get('lab-member').first().press('Enter').then(tap(phone, 'fault-lines')),
    faults: () => phone.get('lab-member').first().press('Enter').then(tap(phone, 'fault-more')),
    link: () => phone.get('lab-link').first().dispatchEvent('click'),
    menu: tap(phone, 'menu-button'),
    keys: tap(phone, 'menu-button', 'lab-keys'),
    'open-moment': tap(phone, 'menu-button', 'open-moment'),
    message: async () => {
      await phone.get('lab-picture-diagram').tap();
      await phone.get('lab-arrows').press('ArrowUp');
      await phone.page.keyboard.press('Enter');
    },
  };
  for (const [name, open] of Object.entries(popUps)) await openAndClose(phone, `lab-${name}`, open);
  await tap(phone, 'menu-button', 'copy-moment')();
  await expectInside(phone, 'lab-toast', '.toast');
}

async function openPlayPopUps(phone: Phone, address: string): Promise<void> {
  await phone.page.goto(address);
  const member = (): Promise<void> => phone.get('lab-member').first().press('Enter');
  const popUps: Record<string, () => Promise<void>> = {
    member,
    links: () => member().then(tap(phone, 'fault-lines')),
    link: () => phone.get('lab-link').first().dispatchEvent('click'),
    'new-run': tap(phone, 'play-new'),
    menu: tap(phone, 'menu-button'),
    keys: tap(phone, 'menu-button', 'lab-keys'),
    open: tap(phone, 'menu-button', 'open-moment'),
  };
  for (const [name, open] of Object.entries(popUps)) await openAndClose(phone, `play-${name}`, open);
  await tap(phone, 'menu-button', 'copy-moment')();
  await expectInside(phone, 'play-toast', '.toast');
  await phone.page.close();
}

async function openVisitorPopUps(phone: Phone, viewport: Viewport, ana: MemberProcess): Promise<void> {
  const { name } = await ana.call('images.add', { path: join(projectDirectory, 'build', 'icons', 'icon.png') });
  const picture = attachmentMarkdown(name, 'Logo').replace(']', '|64]');
  const title = `Trip ${viewport.width}`;
  await addNote(ana, title, `Bring {==tea==}{>>Green?<<}\n\n${picture}\n\nWe leave from the station at`);
  await phone.scan((await share(ana, { scope: { type: 'all' }, access: 'write' })).url, 'Mia');
  await phone.page.setViewportSize(viewport);
  await phone.get('note-item').filter({ hasText: title }).tap();

  await openAndClose(phone, 'name', tap(phone, 'preferences'));
  await openAndClose(phone, 'copy', tap(phone, 'save-copy'));
  await openAndClose(phone, 'review', tap(phone, 'review-button'));
  for (const panel of ['more', 'photo']) {
    await phone.get(`bar-${panel}`).tap();
    await expectInside(phone, panel, '.keyboard-bar > .more');
    await phone.get(`bar-${panel}`).tap();
  }
  await phone.get('comment-thread').getByRole('button').first().tap();
  await expectInside(phone, 'comments', '.sheet.open');
  // Visitors see only the closed threads that they have commented in.
  await phone.get('comment-field').fill('Black.');
  await tap(phone, 'send-comment', 'resolve-comment')();
  await expectInside(phone, 'toast', '.toast');
  await openAndClose(phone, 'closed-threads', tap(phone, 'review-button', 'show-closed-threads'));

  await openAndClose(phone, 'calendar', async () => {
    await typeAtEnd(phone, ' @');
    await phone.page.getByRole('option', { name: 'Pick a date' }).tap();
  });
  // Visitors get no list of tags, so `#` completes nothing.
  for (const [name, text] of Object.entries({ people: ' @', insert: '\n/', notes: ' [[' }))
    await openAndClose(phone, name, () => typeAtEnd(phone, text), '.cm-tooltip-autocomplete');
  await openAndClose(phone, 'returned', async () => {
    await typeAtEnd(phone, '');
    await phone.page.keyboard.insertText(' %% soup');
    await phone.get('show-returned').tap();
  });
  await openAndClose(phone, 'picture', async () => {
    await phone.get('picture').locator('img').waitFor();
    await phone.get('picture').dblclick();
  });
}

async function typeAtEnd(phone: Phone, text: string): Promise<void> {
  await phone.page.evaluate(`{
    const view = ${editorView};
    view.focus();
    view.dispatch({ selection: { anchor: view.state.doc.length }, scrollIntoView: true });
  }`);
  await phone.type(text);
}

function tap(phone: Phone, ...testIds: string[]): () => Promise<void> {
  return async () => {
    for (const testId of testIds) await phone.get(testId).tap();
  };
}

async function openAndClose(
  phone: Phone,
  name: string,
  open: () => Promise<void>,
  selector = ':popover-open, dialog[open]',
): Promise<void> {
  await open();
  await expectInside(phone, name, selector);
  await phone.page.keyboard.press('Escape');
  await phone.page.locator(selector).waitFor({ state: 'hidden' });
}

/** Also expects room for a line of text, so that a pop-up cannot fit by collapsing. */
async function expectInside(phone: Phone, name: string, selector: string): Promise<void> {
  const viewport = phone.page.viewportSize()!;
  const problem = async (): Promise<object | null> => {
    const box = await phone.page.locator(selector).boundingBox();
    if (box === null) return {};
    const { x, y, width, height } = box;
    const isInside = x >= 0 && y >= 0 && x + width <= viewport.width && y + height <= viewport.height;
    return isInside && height >= 16 ? null : box;
  };
  await expect.poll(problem, { message: name }).toBeNull();
  await screenshot(phone, `pop-up-${viewport.width}-${name}`);
}
