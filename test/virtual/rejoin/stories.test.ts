import { expect, it } from 'vitest';
import { everydayStories } from '../stories/everyday-stories.ts';
import { regressionStories } from '../stories/regression-stories.ts';
import { hasSameLines } from '../stories/judge.ts';
import { plainStories } from '../stories/plain-stories.ts';
import { textAfter } from '../stories/story.ts';
import type { Laptop } from '../support/laptop.ts';
import { SplitGroup } from './split-group.ts';

const stories = [...plainStories, ...regressionStories, ...everydayStories];

const directions = ['the traveller returns', 'the team follows', 'both sides have recovered'] as const;
type Direction = (typeof directions)[number];

/** Chen and Ana each play one side of all stories. `text` is null for a note that has become a recovered text. */
async function endings(
  way: 'offline' | 'recovered' | 'compacted' | 'without a base',
  direction: Direction = 'the traveller returns',
) {
  const group = await SplitGroup.open({ laptops: 3 });
  const { office } = group;
  const [ana, bo, chen] = group.laptops;
  const notes: string[] = [];
  for (const { base, name } of stories) notes.push(await office.createNote(base, name));
  const play = async (laptop: Laptop, side: 'a' | 'b') => {
    for (const [i, story] of stories.entries()) {
      for (const { after, remove = '', type = '', paste = '' } of story[side]) {
        const note = notes[i]!;
        const from = (await group.read(laptop, note)).indexOf(after + remove) + after.length;
        await group.call(laptop, 'notes.edit', {
          note,
          splices: [{ from, to: from + remove.length, insert: paste + type }],
        });
      }
    }
  };
  await group.arrange('AB');
  if (way !== 'offline') await group.recover(chen);
  await play(chen, 'a');
  await play(ana, 'b');
  if (direction === 'both sides have recovered') {
    await group.arrange('AB');
    await group.arrange();
    await group.recover(ana);
  }
  if (way === 'compacted' || way === 'without a base') for (const laptop of [ana, chen]) await group.compact(laptop);
  if (way === 'without a base') await group.loseMergeBases(chen);
  await office.time.pass(15_000);
  await group.arrange('ABC');
  if (way !== 'offline')
    for (const laptop of direction === 'the traveller returns' ? [chen] : [ana, bo]) await group.rejoin(laptop);
  const shown = await office.gather();
  return stories.map(({ name }, i) => ({
    name,
    text: group.copies().includes(name) ? null : shown.find(({ note }) => note === notes[i])!.text,
    hasWarning: office.warningsIn(notes[i]!).length > 0,
  }));
}

type Endings = Awaited<ReturnType<typeof endings>>;
let offline: Endings | undefined;

async function differingFromOffline(...how: Parameters<typeof endings>): Promise<Endings> {
  const expected = (offline ??= await endings('offline'));
  return (await endings(...how)).filter(
    ({ text, hasWarning }, i) =>
      text === null || !hasSameLines(text, expected[i]!.text!) || (expected[i]!.hasWarning && !hasWarning),
  );
}

it('the offline stories give the same results across a recovery', async () => {
  expect(await differingFromOffline('recovered')).toEqual([]);
});

it.each(directions)(
  'the offline stories give the same results after a purge on both sides, when %s',
  async (direction) => {
    expect(await differingFromOffline('compacted', direction)).toEqual([]);
  },
);

it('without a merge base, each story either matches its offline result or produces recovered text', async () => {
  // Text identical to the group's is not offered as recovered text, so identical additions appear only once.
  const equalSides = stories
    .filter(({ base, a, b }) => textAfter(base, a) === textAfter(base, b))
    .map(({ name }) => name);
  const withoutBase = await differingFromOffline('without a base');
  expect(withoutBase.filter(({ name, text }) => text !== null && !equalSides.includes(name))).toEqual([]);
});

it('a hard-wrapped paragraph that the team deletes and the traveller changes is kept whole', async () => {
  const group = await SplitGroup.open({ laptops: 3 });
  const [ana, , chen] = group.laptops;
  const paragraph = 'We meet at the old north gate on\nFriday at nine, and leave by bus.\n\n';
  const note = await group.office.createNote(`Trip\n\n${paragraph}End\n`);
  await group.arrange('AB');
  await group.recover(chen);
  await group.replace(ana, note, paragraph, '');
  await group.replace(chen, note, 'nine', 'ten');
  await group.arrange('ABC');
  await group.rejoin(chen);
  expect(await group.read(ana, note)).toContain(
    '> We meet at the old north gate on\n> Friday at ten, and leave by bus.',
  );
});
