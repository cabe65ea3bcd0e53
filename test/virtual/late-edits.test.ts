import { expect, it, onTestFinished } from 'vitest';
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
  /** By default, all laptops stall. */
  readonly onlySecond?: boolean;
}

/** Two followers type while the network passes nothing. */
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
    .doubtsIn(note)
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

it('a typo that both fix during a stall gets a warning', async () => {
  const fix = { after: 'blank', type: 'e' };
  const { warnings } = await play('We camp. Bring a blankt.', [fix, fix], { stallMs: 4_500 });
  expect(warnings).toEqual([['Bring a blanket.', 'Bring a blanket.']]);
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
