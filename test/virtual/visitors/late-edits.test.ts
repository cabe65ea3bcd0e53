import { describe, expect, it } from 'vitest';
import type { Change, Params } from '../../../src/api/contract.ts';
import { keysOf, type Action } from '../stories/story.ts';
import { Typist } from '../stories/two-sided-day.ts';
import { VisitorPage } from './page.ts';
import { setUpSharedTag } from './scene.ts';

type Original = Params<'notes.push'>['original'];

const base = '- [ ] Buy bread\n\nWe leave. Bring 10 cups.\n\n#work';
const replaceTask = { after: '] ', remove: 'Buy bread', type: 'Pay the rent' };
const tick = { after: '- [', remove: ' ', paste: 'x' };

/** Mia visits Ana's laptop, and edits one note together with a member. */
async function visit(colleague: 'ana' | 'bo' = 'bo') {
  const scene = await setUpSharedTag('write');
  const { office, time, mia } = scene;
  const note = await office.createNote(base);
  await time.pass(5_000);
  const page = new VisitorPage(mia, note);
  await time.finish(page.window.session.open());
  const window = await time.finish(scene[colleague].open(note));
  return {
    ...scene,
    note,
    page,
    window,
    async bothType(ofMember: Action, ofVisitor: Action, durationMs = 2_000): Promise<void> {
      new Typist(office, colleague, window, keysOf(window.text, [ofMember])).schedule(durationMs);
      new Typist(office, 'Mia', page.window, keysOf(page.window.text, [ofVisitor])).schedule(durationMs);
      await time.pass(durationMs);
    },
    async warnings(): Promise<string[][]> {
      await time.pass(1_000);
      await office.gather();
      expect(page.window.text).toBe(window.text);
      return office.warningsIn(note).map(({ sides }) => sides.map(({ by, text }) => `${by?.name}: ${text}`));
    },
  };
}

describe.each(['resume', 'reconnect'] as const)('when a stalled page can %s', (ending) => {
  it.each<[string, Action, Action, string[][]]>([
    [
      'a tick on a replaced task gets a warning',
      replaceTask,
      tick,
      [['Bo: - [ ] Pay the rent', 'Ana: - [x] Buy bread']],
    ],
    ['replacing a ticked task gets a warning', tick, replaceTask, [['Bo: - [x] Buy bread', 'Ana: - [ ] Pay the rent']]],
    ['separate sentences get no warning', { after: 'leave', type: ' early' }, { after: '10', type: ' big' }, []],
  ])('%s', async (_name, ofMember, ofVisitor, warnings) => {
    const scene = await visit();
    scene.page.stall();
    await scene.bothType(ofMember, ofVisitor);
    scene.page[ending]();
    expect(await scene.warnings()).toEqual(warnings);
  });

  it.each([200, 2_000])('a number that both replace within %i ms becomes a conflict', async (durationMs) => {
    const scene = await visit();
    scene.page.stall();
    await scene.bothType(
      { after: 'Bring ', remove: '10', type: '35' },
      { after: 'Bring ', remove: '10', type: '24' },
      durationMs,
    );
    scene.page[ending]();
    expect(await scene.warnings()).toEqual([]);
    expect(scene.window.text).toMatch(
      /Bring 35 cups\.\n> \*\*Mia .*\n> .*Bring 24 cups|Bring 24 cups\.\n> \*\*Bo .*\n> .*Bring 35 cups/,
    );
  });
});

it('a host without a majority warns about a late edit at once, and the warning reaches the log', async () => {
  const scene = await visit('ana');
  scene.office.arrange('BC');
  await scene.time.pass(10_000);
  scene.page.stall();
  await scene.bothType(replaceTask, tick);
  scene.page.resume();
  await scene.time.pass(500);
  expect(scene.office.warningsIn(scene.note)).toHaveLength(1);
  expect(await scene.warnings()).toEqual([['Ana: - [ ] Pay the rent', 'Ana: - [x] Buy bread']]);
});

it('a brief delay counts as live co-editing', async () => {
  const scene = await visit();
  await scene.bothType({ after: 'cups', type: '!' }, { after: 'leave', type: '!' }, 300);
  scene.page.stall();
  await scene.bothType(replaceTask, tick, 200);
  scene.page.resume();
  expect(await scene.warnings()).toEqual([]);
});

it('a warning shows no text that the host has not accepted', async () => {
  const scene = await visit();
  const { time, mia, note, window } = scene;
  const { epoch, version } = await time.finish(mia.call('notes.open', { note }));
  window.replace({ from: 6, to: 15, insert: 'Pay the rent' });
  await time.pass(2_000);
  await time.finish(
    mia.call('notes.push', {
      note,
      epoch,
      version,
      updates: [{ clientId: 'script', changes: [3, [1, 'x'], base.length - 4], continues: false }],
      original: { version, changes: [3, [1, 'x'], 11, [0, ' #template'], base.length - 15] },
    }),
  );
  expect(await scene.warnings()).toEqual([['Bo: - [ ] Pay the rent', 'Ana: - [x] Buy bread']]);
});

describe("a visitor's account of what they typed", () => {
  const rest = base.length - 15;
  const ticking = { clientId: 'script', changes: [3, [1, 'x'], base.length - 4] as Change, continues: false };

  it.each([
    ['is shown if the host would accept it', 'Buy milk', ['- [x] Buy milk']],
    ['is ignored if its earlier text has a protected tag', 'Buy #template', []],
  ])('%s', async (_name, task, shown) => {
    const scene = await visit();
    const { time, mia, note } = scene;
    const { epoch, version } = await time.finish(mia.call('notes.open', { note }));
    const original: Original = { version, back: [6, [9, task], rest], changes: [3, [1, 'x'], 2 + task.length + rest] };
    await time.finish(mia.call('notes.push', { note, epoch, version, updates: [ticking], original }));
    await scene.warnings();
    expect(scene.office.warningsIn(note).map(({ sides }) => sides[1].text)).toEqual(shown);
  });

  it('cannot bring a protected tag into a conflict', async () => {
    const scene = await visit();
    const { time, mia, note, window } = scene;
    const { epoch, version } = await time.finish(mia.call('notes.open', { note }));
    window.replace({ from: 10, to: 15, insert: 'oil' });
    await time.pass(200);
    const updates = [{ clientId: 'script', changes: [10, [5, 'tea'], rest] as Change, continues: false }];
    const original: Original = { version, changes: [10, [5, '#template'], rest] };
    await time.finish(mia.call('notes.push', { note, epoch, version, updates, original }));
    await time.pass(3_000);
    expect(JSON.stringify([await scene.warnings(), window.text])).not.toContain('#template');
  });

  it('cannot bring back a word that was replaced before the note was shared', async () => {
    const { office, time, ana, mia } = await setUpSharedTag('write');
    const note = await office.createNote('Code 4711');
    const window = await time.finish(ana.open(note));
    const unshared = window.session.selection!.version;
    window.replace({ from: 5, to: 9, insert: 'gone' });
    await time.pass(200);
    await time.finish(ana.call('notes.append', { note, text: '#work' }));
    await time.pass(5_000);
    const { epoch, version, text } = await time.finish(mia.call('notes.open', { note }));
    const updates = [{ clientId: 'script', changes: [5, [0, '0'], text.length - 5] as Change, continues: false }];
    const original: Original = { version: unshared, changes: [5, [1, '0'], 3] };
    await time.finish(mia.call('notes.push', { note, epoch, version, updates, original }));
    const next = [{ clientId: 'script', changes: [6, [0, '0'], text.length - 5] as Change, continues: true }];
    await time.finish(mia.call('notes.push', { note, epoch, version: version + 1, updates: next }));
    await time.pass(200);
    expect(window.text).toBe('Code 00gone\n#work\n');
  });
});
