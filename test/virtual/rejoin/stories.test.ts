import { expect, it } from 'vitest';
import { everydayStories } from '../stories/everyday-stories.ts';
import { faultStories } from '../stories/fault-stories.ts';
import { hasSameLines } from '../stories/judge.ts';
import { plainStories } from '../stories/plain-stories.ts';
import { textAfter } from '../stories/story.ts';
import type { Laptop } from '../support/laptop.ts';
import { SplitGroup } from './split-group.ts';

const stories = [...plainStories, ...faultStories, ...everydayStories];

/** Chen and Ana each play one side of all stories. `text` is null for a note that has become a recovered text. */
async function endings(way: 'offline' | 'recovered' | 'one side purged' | 'both purged') {
  const group = await SplitGroup.open({ laptops: 3 });
  const { office } = group;
  const [ana, , chen] = group.laptops;
  const notes: string[] = [];
  for (const { base, name } of stories) notes.push(await office.createNote(base, name));
  const spare = await office.createNote('');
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
  if (way.endsWith('purged')) await group.purge(chen, spare);
  if (way === 'both purged') await group.purge(ana, spare);
  await group.arrange('AB');
  await group.arrange('ABC');
  if (way !== 'offline') await group.rejoin(chen);
  const shown = await office.gather();
  return stories.map(({ name }, i) => ({
    name,
    text: group.copies().includes(name) ? null : shown.find(({ note }) => note === notes[i])!.text,
    hasWarning: office.doubtsIn(notes[i]!).length > 0,
  }));
}

it('the stories of working offline end the same across a recovery, or as a recovered text if the merge base is gone', async () => {
  const offline = await endings('offline');
  const differs = ({ text, hasWarning }: (typeof offline)[number], i: number): boolean =>
    text === null || !hasSameLines(text, offline[i]!.text!) || (offline[i]!.hasWarning && !hasWarning);
  expect((await endings('recovered')).filter(differs)).toEqual([]);
  expect((await endings('one side purged')).filter(differs)).toEqual([]);
  // A text that equals the group's is not offered, so equal additions count once.
  const equalSides = stories
    .filter(({ base, a, b }) => textAfter(base, a) === textAfter(base, b))
    .map(({ name }) => name);
  const withoutBase = (await endings('both purged')).filter(differs);
  expect(withoutBase.filter(({ name, text }) => text !== null && !equalSides.includes(name))).toEqual([]);
});
