import { expect } from 'vitest';
import { notesOn, SplitGroup, textsOn } from './split-group.ts';

/** Dee edits a note offline, while Ana purges it and Eva's rejoin rescues it. Stops once Dee has applied only the purge. */
export async function untilPurgeArrives() {
  const group = await SplitGroup.open({ laptops: 5 });
  const [ana, , , dee, eva] = group.laptops;
  const note = await group.office.createNote('Monday\n\nBus\n');
  await group.arrange('ABC');
  await group.recover(eva);
  await group.purge(ana, note);
  await group.replace(eva, note, 'Monday', 'Friday');
  await group.replace(dee, note, 'Bus', 'Train');
  await group.arrange('ABCE');
  await group.rejoin(eva);
  group.office.arrange('ABCDE');
  await group.until('Dee has applied the purge', () => notesOn(dee).isDeleted(note), 1);
  expect(textsOn(dee)).toEqual([]);
  return { group, dee, note };
}
