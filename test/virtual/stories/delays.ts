/** Delays that are too short for a draft. Ana and Bo type at the same time, and the log or a sequencer gets their edits late. */
import type { ReconnectOrder } from './orders.ts';
import type { TwoSidedDay } from './two-sided-day.ts';

/** Short enough for the streams to stay open, and then deliver everything that was sent. */
const stallMs = 4_500;
/** Short enough for neighbours to keep their sequencer. */
const neighbourStallMs = 2_200;
const syncMs = 2_000;

export const delays: readonly ReconnectOrder[] = [
  { name: 'delay: everyone stalls', isDelay: true, play: (day) => stall(day) },
  {
    name: 'delay: everyone stalls again',
    isDelay: true,
    async play(day) {
      const { office } = day;
      // Raft's timeouts adapt to these shorter stalls, so that the final one can go unnoticed.
      for (const durationMs of [500, 1_000, 1_800, 3_000]) {
        office.arrange();
        await office.time.pass(durationMs);
        office.arrange('ABCDE');
        await office.time.pass(700);
      }
      await stall(day);
    },
  },
  { name: 'delay: Bo stalls', isDelay: true, play: (day) => stall(day, 'ACDE') },
  {
    name: 'delay: the sequencer stalls',
    isDelay: true,
    async play(day) {
      const { office } = day;
      office.arrange('AB', 'CDE');
      await office.time.pass(12_000);
      office.arrange('CDE');
      await bothType(day, neighbourStallMs);
      office.arrange('AB', 'CDE');
      await office.time.pass(4_000);
    },
  },
  {
    name: 'delay: slow disks',
    isDelay: true,
    async play(day) {
      const { laptops, time } = day.office;
      for (const { hardware } of laptops) hardware.syncMs = () => syncMs;
      await bothType(day, syncMs);
      await time.pass(8 * syncMs);
      for (const { hardware } of laptops) hardware.syncMs = null;
    },
  },
];

async function stall(day: TwoSidedDay, ...rooms: string[]): Promise<void> {
  day.office.arrange(...rooms);
  await bothType(day, stallMs);
}

async function bothType({ office, ana, bo }: TwoSidedDay, durationMs: number): Promise<void> {
  for (const typist of [ana, bo]) typist.schedule(0.9 * durationMs);
  await office.time.pass(durationMs);
}
