/** Measures how much work the window does during typing, and checks its behaviour while the member is starting. */
import { beforeAll, expect, it } from 'vitest';
import type { DesktopApp } from '../support/desktop.ts';
import { setUpDesktop } from '../support/set-up.ts';

const desktop = setUpDesktop({ calm: 'the tests count work and stop the member' });
/** More notes than the sidebar renders at once. */
const noteCount = 60;
let app: DesktopApp;

beforeAll(async () => {
  app = await desktop.start('Ana', '--no-mdns');
  await app.createCluster('Camp', 'Ana');
  const member = await app.connectToMember();
  await Promise.all(Array.from({ length: noteCount }, (_, n) => member.call('notes.create', { title: `Day ${n}` })));
  member.close();
  await app.createNote('Minutes');
});

it("typing updates the note's row without iterating over the whole list", async () => {
  await app.type('First');
  await app.untilCommitted('First');
  await app.page.evaluate(`{
    window.passes = 0;
    for (const name of ['map', 'filter', 'some', 'find', 'sort', Symbol.iterator]) {
      const original = Array.prototype[name];
      Array.prototype[name] = function () {
        if (this.length >= ${noteCount} && this[0]?.changedIndex !== undefined) window.passes += 1;
        return original.apply(this, arguments);
      };
    }
  }`);
  await app.type(' words');
  await app.untilCommitted('First words');
  expect(await app.page.evaluate('passes')).toBe(0);

  await app.chooseInMenu('pin-note');
  await expect.poll(() => app.page.evaluate('passes')).toBeGreaterThan(0);
});

it('the status claims nothing for text that the member has not confirmed', { tags: 'posix' }, async () => {
  const saved = app.get('saved').and(app.page.locator('[data-standing=safe]'));
  await saved.waitFor();
  process.kill(app.memberPid()!, 'SIGSTOP');
  try {
    await app.get('editor').press('x');
    expect((await app.get('saved').innerText()).trim()).toBe('Saving…');
  } finally {
    process.kill(app.memberPid()!, 'SIGCONT');
  }
  await saved.waitFor();
});

it(
  'the startup spinner gives way to a failure banner, and the note opens after the restart',
  { tags: 'posix' },
  async () => {
    process.kill(app.memberPid()!, 'SIGSTOP');
    await app.reload();
    await app.page.locator('.starting .spinner').waitFor();
    const bannerAlone = '.content:has([data-testid=process-banner]) .starting:not(:has(.spinner))';
    await app.untilGlimpsed(bannerAlone, () => Promise.resolve(app.killMember()));
    await app.page.locator('[data-testid=editor]:focus').waitFor();
  },
);
