import { describe, expect, it } from 'vitest';
import { keysOf, type Action } from '../stories/story.ts';
import { Typist } from '../stories/two-sided-day.ts';
import { VisitorPage } from './page.ts';
import { setUpSharedTag } from './scene.ts';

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
      return office.doubtsIn(note).map(({ sides }) => sides.map(({ by, text }) => `${by?.name}: ${text}`));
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
    [
      'a number that both replace gets a warning',
      { after: 'Bring ', remove: '10', type: '35' },
      { after: 'Bring ', remove: '10', type: '24' },
      [['Bo: Bring 35 cups.', 'Ana: Bring 24 cups.']],
    ],
    ['separate sentences get no warning', { after: 'leave', type: ' early' }, { after: '10', type: ' big' }, []],
  ])('%s', async (_name, ofMember, ofVisitor, warnings) => {
    const scene = await visit();
    scene.page.stall();
    await scene.bothType(ofMember, ofVisitor);
    scene.page[ending]();
    expect(await scene.warnings()).toEqual(warnings);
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
  expect(scene.office.doubtsIn(scene.note)).toHaveLength(1);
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
