import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { keysOf, type Action } from './stories/story.ts';
import { Typist } from './stories/two-sided-day.ts';
import type { Laptop } from './support/laptop.ts';
import { Office } from './support/office.ts';

const tasks = '- [ ] Buy bread\n- [ ] Feed the cat\n';
const replaceTask = { after: '] ', remove: 'Buy bread', type: 'Pay the rent' };
const tick = { after: '- [', remove: ' ', paste: 'x' };

interface Stall {
  readonly stallMs: number;
  /** The time from the start of the stall to the first keystrokes. */
  readonly idleMs?: number;
  /** Whether only the second typist's laptop stalls. By default, all do. */
  readonly onlySecond?: boolean;
}

/** Two followers type while the network is stalled. */
async function play(base: string, actions: readonly Action[], { stallMs, idleMs = 0, onlySecond = false }: Stall) {
  const office = await Office.open({ laptops: 3 });
  onTestFinished(() => office.close());
  const { time, laptops } = office;
  const note = await office.createNote(base);
  const followers = laptops.filter(({ member }) => member.status().cluster?.role === 'follower') as [Laptop, Laptop];
  const windows = await time.finish(Promise.all(followers.map((laptop) => laptop.open(note))));
  office.arrange(onlySecond ? 'ABC'.replace(followers[1].name.charAt(0), '') : '');
  await time.pass(idleMs);
  for (const [i, action] of actions.entries())
    new Typist(office, followers[i]!.name, windows[i]!, keysOf(base, [action])).schedule(stallMs - idleMs);
  await time.pass(stallMs - idleMs);
  const { text } = (await office.gather())[0]!;
  const warnings = office
    .warningsIn(note)
    .map(({ sides }) => followers.map(({ name }) => sides.find(({ by }) => by?.name === name)?.text));
  return { text, warnings, told: followers.map(({ notices }) => notices.some(({ type }) => type === 'check-merge')) };
}

it.each<Stall>([{ stallMs: 2_000 }, { stallMs: 4_500 }, { stallMs: 4_500, idleMs: 4_000, onlySecond: true }])(
  'a late tick on a replaced task gets a warning that shows what each person wrote: %j',
  async (stall) => {
    expect(await play(tasks, [replaceTask, tick], stall)).toMatchObject({
      warnings: [['- [ ] Pay the rent', '- [x] Buy bread']],
      told: [true, true],
    });
  },
);

it('a typo that both fix during a stall is fixed once', async () => {
  const fix = { after: 'blank', type: 'e' };
  const { text, warnings } = await play('We camp. Bring a blankt.', [fix, fix], { stallMs: 4_500 });
  expect([text, warnings]).toEqual(['We camp. Bring a blanket.', []]);
});

it('late edits in separate sentences get no warning', async () => {
  const actions = [
    { after: 'leave', type: ' early' },
    { after: 'Bring', type: ' green' },
  ];
  expect(await play('We leave. Bring tea.', actions, { stallMs: 4_500 })).toMatchObject({
    text: 'We leave early. Bring green tea.',
    warnings: [],
  });
});

it('a brief delay counts as live co-editing', async () => {
  expect(await play(tasks, [replaceTask, tick], { stallMs: 200 })).toMatchObject({ warnings: [] });
});

const tickWarning = [['- [ ] Pay the rent', '- [x] Buy bread']];

/** Five laptops, all with the note open. `followers` are sorted by ID, so the first in a room is its sequencer. */
async function fiveLaptops(base: string) {
  const office = await Office.open({ laptops: 5 });
  onTestFinished(() => office.close());
  const { time, laptops } = office;
  const note = await office.createNote(base);
  await time.finish(Promise.all(laptops.map((laptop) => laptop.open(note))));
  const idOf = ({ member }: Laptop): string => member.lifecycle.requireCluster().parts.documents.use(note).editor;
  const followers = laptops
    .filter(({ member }) => member.status().cluster?.role === 'follower')
    .sort((a, b) => (idOf(a) < idOf(b) ? -1 : 1)) as [Laptop, Laptop, Laptop, Laptop];
  const textOn = (laptop: Laptop): string => laptop.windowOf(note)!.text;
  const warningsOn = (laptop?: Laptop) =>
    office.warningsIn(note, laptop).map(({ sides }) => sides.map(({ text }) => text ?? '').sort());
  return {
    time,
    followers,
    warningsOn,
    /** Partitions off these rooms. All other laptops stay together. */
    separate: (...rooms: Laptop[][]): void => {
      const rest = laptops.filter((laptop) => !rooms.flat().includes(laptop));
      office.arrange(...[rest, ...rooms].map((room) => room.map(({ name }) => name.charAt(0)).join('')));
    },
    type: async (laptop: Laptop, action: Action): Promise<void> => {
      new Typist(office, laptop.name, laptop.windowOf(note)!, keysOf(textOn(laptop), [action])).schedule(100);
      await time.pass(100);
    },
    untilShown: async (laptop: Laptop, words: string): Promise<void> => {
      for (let ms = 0; ms < 5_000 && !textOn(laptop).includes(words); ms++) await time.pass(1);
      expect(textOn(laptop)).toContain(words);
    },
    ending: async () => ({ text: (await office.gather())[0]!.text, warnings: warningsOn() }),
  };
}

describe('an edit delayed between a laptop and its sequencer', () => {
  async function stall(
    base: string,
    [ofSequencer, ofChild]: readonly [Action, Action],
    pauseMs: number,
    restMs: number,
  ) {
    const scene = await fiveLaptops(base);
    const { time, separate, type } = scene;
    const [sequencer, child] = scene.followers;
    separate([sequencer, child]);
    await time.pass(15_000);
    await type(child, { after: '\n', paste: '\n' });
    separate([sequencer], [child]);
    await type(sequencer, ofSequencer);
    await time.pass(pauseMs);
    await type(child, ofChild);
    await time.pass(restMs);
    separate([sequencer, child]);
    await time.pass(6_000);
    const offline = [sequencer, child].map(scene.warningsOn);
    const ending = await scene.ending();
    expect(offline).toEqual([ending.warnings, ending.warnings]);
    return ending;
  }

  it.each([
    ['the laptop ticks a task that the sequencer replaced', [replaceTask, tick], 0, 1_800],
    ['the sequencer ticks a task that the laptop replaced', [tick, replaceTask], 0, 1_800],
    ['the laptop ticks a replaced task at the last moment', [replaceTask, tick], 1_800, 0],
    ['the sequencer refuses the tick as too old', [replaceTask, tick], 2_000, 900],
  ] as const)('gets a warning if %s', async (_name, actions, pauseMs, restMs) => {
    expect((await stall(tasks, actions, pauseMs, restMs)).warnings).toEqual(tickWarning);
  });

  it('gets a warning if each side deletes a different copy of a repeated line', async () => {
    const actions = [
      { after: 'Boots.\n', remove: 'Go.\n' },
      { after: 'Go.\n', remove: 'Go.\n' },
    ] as const;
    const { warnings } = await stall('Trip\nBoots.\nGo.\nGo.\nRest.\n', actions, 0, 1_800);
    expect(warnings).toEqual([['Go.\nRest.', 'Go.\nRest.']]);
  });

  it('gets no warning if the delay is brief', async () => {
    expect((await stall(tasks, [replaceTask, tick], 0, 0)).warnings).toEqual([]);
  });

  it('gets no warning if the other side edited a different sentence', async () => {
    const actions = [
      { after: 'leave', type: ' early' },
      { after: 'Bring', type: ' green' },
    ] as const;
    expect(await stall('We leave. Bring tea.\n', actions, 0, 1_800)).toEqual({
      text: 'We leave early. Bring green tea.\n\n',
      warnings: [],
    });
  });
});

describe('a late edit that is rebased, but not committed yet,', () => {
  /** The author reconnects just long enough to receive the replaced task, but not to commit. */
  async function rebase(action: Action) {
    const scene = await fiveLaptops(tasks);
    const { time, separate, type } = scene;
    const [neighbour, author, colleague] = scene.followers;
    separate([author]);
    await type(colleague, { after: '] ', remove: 'Buy bread', paste: 'Pay the rent' });
    await time.pass(3_500);
    await type(author, action);
    separate();
    await scene.untilShown(author, 'Pay the rent');
    separate([author]);
    return { ...scene, author, neighbour };
  }

  async function commitThroughNeighbour(action: Action, afterwards?: Action) {
    const { time, separate, type, untilShown, ending, author, neighbour } = await rebase(action);
    separate([author, neighbour]);
    await time.pass(20_000);
    await untilShown(neighbour, action.paste!);
    separate([author]);
    await time.pass(10_000);
    if (afterwards !== undefined) await type(author, afterwards);
    return ending();
  }

  it.each([
    ['crash', 200],
    ['cutPower', 200],
    ['cutPower', 15_000],
  ] as const)('gets its warning after a restart (%s after %i ms)', async (stop, waitMs) => {
    const { time, ending, author } = await rebase(tick);
    await time.pass(waitMs);
    author[stop]();
    await time.finish(author.start());
    expect((await ending()).warnings).toEqual(tickWarning);
  });

  it('gets its warning if a neighbour commits it', async () => {
    expect((await commitThroughNeighbour(tick)).warnings).toEqual(tickWarning);
  });

  it('does not conflict with a copy of itself that a neighbour commits', async () => {
    const addDog = { after: 'Feed the cat', paste: ' and the dog' };
    expect(await commitThroughNeighbour(addDog, { after: 'and the ', remove: 'dog', type: 'fish' })).toEqual({
      text: '- [ ] Pay the rent\n- [ ] Feed the cat and the fish\n',
      warnings: [],
    });
  });
});

it('a warning is proposed again if its line changes while it is in flight', async () => {
  const { time, followers, separate, type, ending } = await fiveLaptops(tasks);
  const [ana, bo] = followers;
  const { consensus } = bo.member.lifecycle.requireCluster().parts;
  const propose = consensus.propose.bind(consensus);
  const held: Parameters<typeof propose>[] = [];
  const spy = vi.spyOn(consensus, 'propose').mockImplementation((...proposal) => {
    if (proposal[0].type === 'merge-note') held.push(proposal);
    else propose(...proposal);
  });
  separate([bo]);
  await type(ana, replaceTask);
  await type(bo, tick);
  await time.pass(1_800);
  separate();
  expect(await time.until(() => held.length > 0, 10_000)).toBe(true);

  await type(ana, { after: 'Pay the ', paste: 'May ' });
  await time.pass(200);
  spy.mockRestore();
  for (const proposal of held) propose(...proposal);
  const { text, warnings } = await ending();
  expect(text).toContain('- [x] Pay the May rent');
  expect(warnings).toHaveLength(1);
});
