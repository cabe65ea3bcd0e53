/** Plain offline editing is the oracle: each story must have the same outcome across any kind of recovery. */
import { expect, it } from 'vitest';
import { thoroughOnly } from '../../../support/thorough.ts';
import type { Laptop } from '../../support/laptop.ts';
import { notesOn, SplitGroup } from '../split-group.ts';
import { outcomeOf } from './outcome.ts';
import { startingNotes, stories, type Person, type Step, type Story } from './stories.ts';

interface Mode {
  readonly laptops: 2 | 3;
  readonly recovers: readonly ('ana' | 'chen')[];
  readonly rejoins?: 'chen' | 'team';
  /** These people empty their bin, which compacts their log, whenever it holds no note from the story. */
  readonly compacts?: readonly ('ana' | 'chen')[];
  readonly restarts?: true;
}

const offline: Mode = { laptops: 3, recovers: [] };
const travellerReturns: Mode = { laptops: 3, recovers: ['chen'], rejoins: 'chen' };
const teamFollows: Mode = { laptops: 3, recovers: ['chen'], rejoins: 'team' };
const leftBehind: Mode = { laptops: 2, recovers: ['ana'], rejoins: 'chen' };
const bothRecover: Mode = { laptops: 2, recovers: ['chen', 'ana'], rejoins: 'chen' };

const modes: readonly Mode[] = [
  { ...travellerReturns, compacts: ['ana', 'chen'] },
  teamFollows,
  ...thoroughOnly<Mode>(
    leftBehind,
    { ...offline, compacts: ['ana'] },
    { ...offline, compacts: ['ana'], restarts: true },
    travellerReturns,
    { ...travellerReturns, compacts: ['ana'] },
    { ...teamFollows, compacts: ['ana', 'chen'] },
    { ...leftBehind, compacts: ['ana'] },
    bothRecover,
    { ...bothRecover, compacts: ['ana', 'chen'], restarts: true },
  ),
];

it.each(Object.entries(stories))('a rejoin gives the same result as being offline: %s', async (_name, story) => {
  const expected = await play(story, offline);
  for (const mode of modes) expect.soft(await play(story, mode), JSON.stringify(mode)).toEqual(expected);
});

async function play(story: Story, { laptops, recovers, rejoins, compacts = [], restarts }: Mode) {
  const group = await SplitGroup.open({ laptops });
  const team = group.laptops.slice(0, -1);
  const people = { ana: group.laptops[0], chen: group.laptops.at(-1)! };
  const { ana, chen } = people;
  await group.call(chen, 'setName', { name: 'Chen' });
  const notes = {
    plan: await group.create(ana, ...startingNotes.plan),
    index: await group.create(ana, ...startingNotes.index),
    diary: await group.create(chen, ...startingNotes.diary),
  };
  await group.call(ana, 'visits.create', { scope: { type: 'tag', tag: 'work' } });
  const act = async (laptop: Laptop, steps: readonly Step[] = []) => {
    for (const step of steps) {
      await step(personAt(group, laptop), notes);
      await group.office.time.pass(300);
    }
    await group.office.time.pass(4_000);
  };
  const compact = async () => {
    for (const name of compacts)
      if (notesOn(people[name]).deletedNotes().length === 0) await group.compact(people[name]);
  };

  await act(ana, story.before);
  await group.arrange(laptops === 2 ? 'A' : 'AB');
  for (const name of recovers) await group.recover(people[name]);
  await compact();
  await act(ana, story.ana);
  await act(chen, story.chen);
  await compact();
  if (restarts) await group.restart(chen);
  await group.arrange('ABC');
  if (rejoins !== undefined) for (const laptop of rejoins === 'team' ? team : [chen]) await group.rejoin(laptop);
  await group.office.time.pass(12_000);
  await group.office.gather();
  return await outcomeOf(group, ana, chen);
}

function personAt(group: SplitGroup, laptop: Laptop): Person {
  return {
    call: (method, params) => group.call(laptop, method, params),
    create: (title, text) => group.create(laptop, title, text),
    replace: (note, old, insert) => group.replace(laptop, note, old, insert),
    wait: (ms) => group.office.time.pass(ms),
  };
}
