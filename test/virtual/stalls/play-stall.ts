import { Random } from '../../../src/simulation/shared/random.ts';
import type { Laptop } from '../support/laptop.ts';
import { Office } from '../support/office.ts';
import { languages, ProseTypist } from './prose-typist.ts';

interface Cut {
  readonly laptops: number;
  /** The indexes of the laptops on which people type. The leader is 0. */
  readonly typists: readonly number[];
  /** The partitions during the outage. Any laptop not listed is isolated. */
  readonly rooms: readonly (readonly number[])[];
}

export const cuts = {
  'one laptop': { laptops: 3, typists: [1, 0, 2], rooms: [[0, 2]] },
  'the leader': { laptops: 3, typists: [0, 1, 2], rooms: [[1, 2]] },
  all: { laptops: 3, typists: [0, 1, 2], rooms: [] },
  'two of five': {
    laptops: 5,
    typists: [3, 1, 4],
    rooms: [
      [0, 1, 2],
      [3, 4],
    ],
  },
} as const satisfies Record<string, Cut>;

export interface Stall {
  readonly cut: keyof typeof cuts;
  /** The length of the outage. Up to 5.5 s, connections stay open and deliver their data late. */
  readonly breakMs: number;
  readonly language: keyof typeof languages;
  readonly seed: number;
}

export interface StallResult {
  readonly text: string;
  readonly wanted: string;
  /** Whether the note has a conflict or a stored merge warning. */
  readonly isMarked: boolean;
  readonly isCorrected: boolean;
  /** The time from reconnection until each window had everything the others had typed by then. */
  readonly unseenMs: number;
}

const typingOnMs = 6_000;
/** The last few characters may still be deleted with Backspace. */
const unsureLetters = 2;

/** Three people type in different sentences of one paragraph before, during and after a network outage. */
export async function playStall({ cut: name, breakMs, language: languageName, seed }: Stall): Promise<StallResult> {
  const cut: Cut = cuts[name];
  const { paragraph, space } = languages[languageName];
  const random = new Random(seed);
  const office = await Office.open({ laptops: cut.laptops, seed });
  const { time } = office;
  try {
    const noteWith = (added: readonly string[]): string => {
      const ending = (typed = ''): string => (typed.includes('\n') ? typed : typed + space);
      return `Trip\n\n${paragraph.map((sentence, i) => sentence + ending(added[i])).join('')}\n\nEnd\n`;
    };
    const note = await office.createNote(noteWith([]));
    const laptops = [...office.laptops].sort((a, b) => Number(leads(b)) - Number(leads(a)));
    const typists: ProseTypist[] = [];
    for (const [i, number] of cut.typists.entries()) {
      const window = await time.finish(laptops[number]!.open(note));
      typists.push(new ProseTypist(window, paragraph[i]!, languages[languageName], random.fork()));
    }
    const typeUntil = async (endMs: number, isDone = () => false): Promise<void> => {
      while (time.nowMs < endMs && !isDone()) {
        for (const typist of typists) typist.goOn(time.nowMs);
        await time.pass(1 + random.below(100));
      }
    };
    const roomOf = (numbers: readonly number[]): string =>
      numbers.map((each) => laptops[each]!.name.charAt(0)).join('');

    await typeUntil(time.nowMs + 2_000 + random.below(2_000));
    office.arrange(...cut.rooms.map(roomOf));
    await typeUntil(time.nowMs + breakMs);
    office.arrange(roomOf([...laptops.keys()]));
    const backAtMs = time.nowMs;
    const news = typists.map(({ typed }) => typed.slice(0, -unsureLetters));
    const allSee = (): boolean => typists.every(({ window }) => news.every((each) => window.text.includes(each)));
    await typeUntil(backAtMs + typingOnMs, allSee);
    const unseenMs = allSee() ? time.nowMs - backAtMs : Infinity;
    await typeUntil(backAtMs + typingOnMs);

    const { text } = (await office.gather())[0]!;
    const wanted = noteWith(typists.map(({ typed }) => typed));
    const isMarked = /^> /m.test(text) || office.warningsIn(note).length > 0;
    return { text, wanted, isMarked, isCorrected: office.isCorrected, unseenMs };
  } finally {
    await office.close();
  }
}

function leads(laptop: Laptop): boolean {
  return laptop.member.lifecycle.requireCluster().parts.consensus.status().role === 'leader';
}
