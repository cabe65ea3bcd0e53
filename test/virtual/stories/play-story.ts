import type { Laptop } from '../support/laptop.ts';
import { Office, type VisibleNote } from '../support/office.ts';
import type { ReconnectOrder } from './orders.ts';
import { keysOf, type Story } from './story.ts';
import { Typist } from './two-sided-day.ts';

export interface StoryOutcome {
  readonly text: string;
  /** True if somebody got a notice about the merge. */
  readonly isTold: boolean;
  readonly isCorrected: boolean;
  /** The text of each stored merge warning. */
  readonly warnings: readonly string[];
  /** A failure in the members, such as diverged notes. If set, `text` is empty. */
  readonly fault: string | null;
  readonly snapshotsSent: number;
  readonly trace: readonly string[];
}

/** Plays a story in which Ana performs the actions `a`, and Bo performs `b`. */
export async function playStory(
  story: Pick<Story, 'base' | 'a' | 'b'>,
  order: ReconnectOrder,
  seed: number,
): Promise<StoryOutcome> {
  const { base, a, b } = story;
  const office = await Office.open({ laptops: 5, seed, ...(order.snapshots && { snapshots: order.snapshots }) });
  const ending = (shown: VisibleNote | null, fault: string | null): StoryOutcome => ({
    text: shown?.text ?? '',
    fault,
    isCorrected: office.isCorrected,
    isTold: shown !== null && office.wasToldOfMerge(shown.note),
    warnings: shown === null ? [] : office.warningsIn(shown.note).map(({ text }) => text),
    snapshotsSent: office.network.snapshotsSent,
    trace: [...office.trace.lines],
  });
  try {
    const [anasLaptop, bosLaptop, , deesLaptop] = office.laptops as [Laptop, Laptop, Laptop, Laptop];
    const note = await office.createNote(base);
    const ana = new Typist(office, 'Ana', await office.time.finish(anasLaptop.open(note)), keysOf(base, a));
    const bo = new Typist(office, 'Bo', await office.time.finish(bosLaptop.open(note)), keysOf(base, b));
    await order.play({ office, ana, bo, bosLaptop, deesLaptop });
    const notes = await office.gather();
    return notes.length === 1 ? ending(notes[0]!, null) : ending(null, `There are ${notes.length} notes.`);
  } catch (error) {
    return ending(null, String(error));
  } finally {
    await office.close();
  }
}
