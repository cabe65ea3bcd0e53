import { Random } from '../../../src/simulation/shared/random.ts';
import type { Laptop } from '../support/laptop.ts';
import { Office, type ShownNote } from '../support/office.ts';
import { wordsIn } from '../support/versions.ts';
import type { DayResult } from './day-result.ts';
import { Ledger, unmarkedWords } from './ledger.ts';
import { Person, type Workplace } from './person.ts';
import { Words } from './words.ts';

const dayMs = 25_000;

/** Two to seven people work in changing rooms, close lids and crash. No acknowledged word may be lost or torn. */
export async function playGroupDay(seed: number): Promise<DayResult & { readonly checksum: number }> {
  const random = new Random(seed);
  const laptops = 2 + random.below(6);
  const votes = random.pick(['keep', 'shrink'] as const);
  const snapshots = { everyEntries: random.pick([25, 100, 50_000]), everyBytes: Infinity, trailingEntries: 5 };
  const office = await Office.open({ laptops, seed, votes, snapshots, awayMs: 10_000 });
  const description = `${laptops} laptops, votes ${votes}, a snapshot every ${snapshots.everyEntries} entries`;
  const ledger = new Ledger(laptops);
  const place: Workplace = {
    office,
    ledger,
    words: new Words(random.fork()),
    seenByDeleters: new Map(),
    titles: new Map(),
  };
  const result = () => ({
    description,
    trace: office.trace.lines,
    checksum: office.trace.checksum,
    isMended: office.isMended,
  });
  try {
    await work(place, random);
    const notes = await office.gather();
    for (const { note, title, text } of notes) office.trace.add(`${note.slice(0, 4)} ends as ${title}\n${text}`);
    const found = audit(place, notes);
    const marked = notes.map(({ note, text }) => ({ text, doubts: office.doubtsIn(note).map((doubt) => doubt.text) }));
    return { ...result(), ...found, unmarked: unmarkedWords(found.repeated, marked) };
  } catch (error) {
    const nothing = { words: 0, repeated: [], unmarked: [] };
    return { ...result(), ...nothing, problems: [String(error)] };
  } finally {
    await office.close();
  }
}

async function work(place: Workplace, random: Random): Promise<void> {
  const { office, words, ledger, titles } = place;
  for (let left = 1 + random.below(2); left > 0; left--) {
    const [text, title] = [words.note(), words.next()];
    const note = await office.createNote(text, title);
    office.trace.add(`${note.slice(0, 4)} begins as ${title}\n${text}`);
    titles.set(note, [title]);
    ledger.acknowledge(wordsIn([text]));
  }
  const endMs = office.time.nowMs + dayMs;
  const everything = [
    changeRooms(office, endMs, random.fork()),
    ...office.laptops.map((laptop) => haveAccidents(office, laptop, endMs, random.fork())),
    ...office.laptops.map((laptop) => new Person(laptop, place, random.fork()).workUntil(endMs)),
  ];
  await office.time.finish(Promise.all(everything));
}

async function changeRooms(office: Office, endMs: number, random: Random): Promise<void> {
  while (office.time.nowMs < endMs) {
    const rooms = Array.from({ length: 1 + random.below(3) }, (): string[] => []);
    for (const { name } of office.laptops) {
      // A laptop in the doorway reaches two rooms.
      for (let count = random.chance(0.15) ? 2 : 1; count > 0; count--) random.pick(rooms).push(name.charAt(0));
    }
    office.arrange(...rooms.map((room) => [...new Set(room)].join('')));
    await office.time.delay(Math.min(endMs - office.time.nowMs, 1_000 + random.below(13_000)));
  }
}

async function haveAccidents({ time }: Office, laptop: Laptop, endMs: number, random: Random): Promise<void> {
  const nextMs = (): number => random.below(2 * dayMs);
  for (let waitMs = nextMs(); time.nowMs + waitMs < endMs; waitMs = nextMs()) {
    await time.delay(waitMs);
    const accident = random.pick(['closeLid', 'closeLid', 'crash', 'cutPower'] as const);
    laptop[accident]();
    await time.delay(Math.floor(random.mostlySmall(200, 12_000)));
    if (accident === 'closeLid') laptop.openLid();
    else await laptop.start();
  }
}

function audit(
  { ledger, seenByDeleters, titles }: Workplace,
  notes: readonly ShownNote[],
): ReturnType<Ledger['audit']> {
  // A note that is back has all its words. A note that stays deleted takes only the words that a deleter has seen.
  for (const [deleted, seen] of seenByDeleters) {
    if (!notes.some(({ note }) => note === deleted)) ledger.delete(seen);
  }
  const result = ledger.audit(notes.map(({ text }) => text));
  const misnamed = notes.filter(({ note, title }) => titles.get(note)?.includes(title) !== true);
  return {
    ...result,
    problems: [...result.problems, ...misnamed.map(({ title }) => `nobody chose the title ${title}`)],
  };
}
