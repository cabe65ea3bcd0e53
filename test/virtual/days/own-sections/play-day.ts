/**
 * A simulated day with exactly one correct result: each person edits only their own section, which must end up as they
 * left it.
 */
import { Random } from '../../../../src/simulation/shared/random.ts';
import { sectionedNote, type SectionsResult } from '../../../notes/support/sections.ts';
import { useVirtualTimers } from '../../classroom/node-timers.ts';
import type { Laptop } from '../../support/laptop.ts';
import { Office } from '../../support/office.ts';
import { allowRefusal, LaptopFaults, laptopFaults } from './laptop-faults.ts';
import { Rooms } from './rooms.ts';
import { firstSection, SectionTypist } from './section-typist.ts';

const dayMs = 18_000;

export async function playSectionsDay(seed: number): Promise<SectionsResult> {
  const random = new Random(seed);
  const office = await Office.open({
    seed,
    laptops: random.pick([2, 3, 3, 3, 3, 4]),
    votes: random.pick(['keep', 'keep', 'shrink']),
    awayMs: 10_000,
    snapshots: { everyEntries: random.pick([30, 120, 50_000]), everyBytes: Infinity, trailingEntries: 5 },
  });
  // The app's windows use Node's timers to retry after a full disk, so those must run in virtual time too.
  const restoreTimers = useVirtualTimers(office.time);
  try {
    await play(office, random);
    return { problems: [], trace: [...office.trace.lines] };
  } catch (error) {
    return { problems: [String(error)], trace: [...office.trace.lines] };
  } finally {
    restoreTimers();
    await office.close();
  }
}

async function play(office: Office, random: Random): Promise<void> {
  const { time, laptops } = office;
  const sections = sectionedNote(new Map(laptops.map(({ name }) => [name, firstSection(name)])));
  const note = await office.createNote([...laptops.map(({ name }) => `${name}:`), sections].join('\n\n'));
  const guest = random.chance(0.25) ? await office.addLaptop() : null;
  const rooms = new Rooms(office);
  // The guest may or may not be a member at the end, so `gather` must not wait for it.
  if (guest !== null) laptops.pop();

  const endMs = time.nowMs + dayMs;
  const faults = [random.pick(laptopFaults), ...laptopFaults.filter(() => random.chance(0.3))];
  const typists = laptops.map((laptop) => new SectionTypist(office, laptop, note, random.fork()));
  const work = [
    ...typists.slice(0, random.pick([1, 2, 2, 4])).map((typist) => typist.typeUntil(endMs)),
    ...laptops.map((laptop) =>
      new LaptopFaults({ office, rooms, note }, laptop, random.fork()).injectUntil(endMs, faults),
    ),
  ];
  if (random.chance(0.5)) work.push(rooms.shuffleUntil(endMs, random.fork()));
  if (guest !== null) void joinAndLeave(office, guest, random.fork()).catch(allowRefusal);
  await time.finish(Promise.all(work));

  const { text } = (await office.gather())[0]!;
  for (const typist of typists) typist.check(text);
}

async function joinAndLeave({ time, laptops }: Office, guest: Laptop, random: Random): Promise<void> {
  await time.delay(random.below(6_000));
  const { link } = await random.pick(laptops).call('createInvite', {});
  await guest.call('joinByInvite', { link });
  await time.delay(2_000 + random.below(8_000));
  await guest.call('leave', {});
}
