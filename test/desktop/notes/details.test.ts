/** Details that only a window can show. They share one app, because starting it takes longer than all of them. */
import { mkdir } from 'node:fs/promises';
import { beforeAll, beforeEach, expect, it, onTestFinished } from 'vitest';
import { writeNote } from '../../support/members/notes.ts';
import { backUpTo, confirmKey } from '../support/backups.ts';
import type { DesktopApp } from '../support/desktop.ts';
import { setUpDesktop } from '../support/set-up.ts';

const desktop = setUpDesktop();
let app: DesktopApp;

beforeAll(async () => {
  app = await desktop.start('Ana', '--no-mdns');
  await app.createCluster('Camp', 'Ana');
});
beforeEach(() => app.resize(1200, 780));

it('a comment that came while its note was closed gets its card without waiting for a pause', async () => {
  const member = await app.connectToMember();
  onTestFinished(() => member.close());
  const note = await writeNote(member, 'Left', 'We meet at nine.');
  await writeNote(member, 'Elsewhere', 'Another note');
  await app.openNote('Left');
  await app.untilText('We meet at nine.');
  await app.openNote('Elsewhere');
  await app.untilText('Another note');
  const insert = '{==Today==}{>>Bo · 2026-03-14T09:30:00Z · eeeeee: Or tomorrow?<<} ';
  await member.call('notes.edit', { note, splices: [{ from: 0, to: 0, insert }] });

  const finishOpening = await app.holdCalls('notes.open');
  await app.openNote('Left');
  await app.untilText('We meet at nine.');
  await app.get('editor').hover();
  await app.page.mouse.down();
  onTestFinished(() => app.page.mouse.up());
  await finishOpening();
  await app.get('comment-thread').waitFor();
  expect(await app.get('comment-bubble').count()).toBe(0);
});

it('typing goes into the first blank of a note that was made from a template', async () => {
  await app.get('list-menu').click();
  await app.get('from-template').click();
  await app.get('confirm-button').click();
  await expect.poll(() => app.text()).toContain('**Present:** \n');
  await app.page.keyboard.type('Ana');
  await expect.poll(() => app.text()).toContain('**Present:** Ana\n');
});

it('a long toast wraps instead of being cut off', async () => {
  await app.createNote('Tents');
  await app.get('note-item').filter({ hasText: 'Tents' }).click({ button: 'right' });
  await app.get('duplicate-note').click();
  await app.get('toast').filter({ hasText: 'Note duplicated.' }).waitFor();
  await app.resize(480, 600);
  const { lines, hiddenPx } = await app.page.evaluate<{ lines: number; hiddenPx: number }>(`(() => {
    const text = document.querySelector('[data-testid=toast] > span');
    const range = new Range();
    range.selectNodeContents(text);
    const lines = new Set([...range.getClientRects()].map(({ top }) => top)).size;
    return { lines, hiddenPx: text.scrollWidth - text.clientWidth };
  })()`);
  expect(hiddenPx).toBe(0);
  expect(lines).toBeGreaterThan(1);
});

it('a new backup key comes with the advice to keep the earlier one', async () => {
  const folder = desktop.file('drive');
  await mkdir(folder);
  await backUpTo(app, folder);
  await app.get('show-backup-key').click();
  await app.get('replace-key').click();
  const dialog = app.page.getByRole('dialog').filter({ has: app.get('key-ending') });
  expect(await dialog.innerText()).toContain('Keep any earlier key too.');
  await confirmKey(app);
});
