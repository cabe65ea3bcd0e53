import { isMember } from '../model/member-state.ts';
import { crashSituations, snapshotsPath } from '../model/situations.ts';
import { Skip, snapshotEveryBytes, type Settings } from '../model/world.ts';
import { growLog } from './log-growth.ts';
import { noteAction } from './seen-note.ts';
import type { Action, Actions, Turn } from './turn.ts';

const usualDurationsMs = [300, 2_500, 9_000];
const yearMs = 365 * 24 * 3_600_000;
/** About as many as a snapshot takes, from its first write to the removal of the log segments that it replaces. */
const snapshotDiskOperations = 30;

export const faults = {
  async partition({ world, random }) {
    const rooms = Array.from({ length: random.pick([1, 2, 2, 2, 3, 4]) }, () => new Set<string>());
    for (const { name } of world.laptops) {
      random.pick(rooms).add(name.charAt(0));
      // Occasionally put a laptop in a second room too, so that it bridges two partitions.
      if (random.chance(0.1)) random.pick(rooms).add(name.charAt(0));
    }
    world.office.arrange(...rooms.map((room) => [...room].join('')));
  },
  kill: laptopFault(async ({ world, laptop }, over) => {
    laptop.crash();
    await over;
    await world.start(laptop);
  }),
  powerCut: laptopFault(async (turn, over) => {
    const { world, laptop, random } = turn;
    if (isMember(laptop) && random.chance(0.5)) await saveOneWord(turn);
    laptop.cutPower();
    await over;
    await world.start(laptop);
  }),
  crashInSnapshot: laptopFault(
    async (turn, over) => {
      const { world, laptop, random } = turn;
      // Where a pause causes a snapshot, the script stops before its writes alone would.
      const bytes = (world.settings.snapshotsAtPauses ? 0.5 : 1.25) * snapshotEveryBytes;
      world.begin(`step ${turn.step.id}`, growLog(turn, laptop, bytes));
      if (!(await diesInSnapshot(turn, over))) return;
      for (const situation of crashSituations(laptop)) world.situations.add(situation);
      if (random.chance(0.5)) laptop.crash();
      else laptop.cutPower();
      await Promise.race([over, world.time.delay(random.pick(usualDurationsMs))]);
      await world.start(laptop);
    },
    ({ snapshotsAtPauses }) => (snapshotsAtPauses ? [65_000] : [9_000]),
  ),
  quit: laptopFault(async ({ world, laptop }, over) => {
    await laptop.quit();
    await over;
    await world.start(laptop);
  }),
  sleep: laptopFault(async (turn, over) => {
    if (turn.random.chance(0.5)) await turn.call('sleep', {});
    turn.laptop.closeLid();
    await over;
    turn.laptop.openLid();
    await turn.call('wake', {});
  }),
  stall: laptopFault(async ({ world, laptop, random }) => {
    laptop.hardware.pause(random.pick([700, 2_000, 4_500]));
    await world.time.delay(laptop.hardware.busyMs);
  }),
  slowDisk: laptopFault(async ({ laptop: { hardware }, random }, over) => {
    const usual = hardware.syncMs;
    hardware.syncMs = () => 200 + random.below(1_000);
    await over;
    hardware.syncMs = usual;
  }),
  fullDisk: laptopFault(async ({ ledger, laptop, random }, over) => {
    ledger.fullDisks.push(laptop);
    laptop.disk.spaceBytes = random.below(600);
    await over;
    laptop.disk.spaceBytes = Infinity;
  }),
  wrongDate: laptopFault(async ({ world, laptop, random }, over) => {
    const errorMs = random.pick([-3 * yearMs, -3_600_000, -90_000, 90_000, 3_600_000, yearMs, 10 * yearMs]);
    // A running member notices a jump, but one that starts cannot tell it from a long absence.
    const restarts = Math.abs(errorMs) >= yearMs && random.chance(0.5);
    if (restarts) await laptop.quit();
    laptop.setDate(errorMs);
    if (restarts) await world.start(laptop);
    await over;
    laptop.setDate(0);
  }),
  unplug: laptopFault((turn) => turn.call('unplug', {})),
  handOver: laptopFault((turn) => turn.call('handOver', {})),
} satisfies Actions;

/** Saves a word, and resolves as soon as it is acknowledged: the worst moment for a power cut. */
const saveOneWord = noteAction(async (seen, turn) => {
  const text = `- ${turn.newWord()}`;
  seen.say(text);
  const saved = turn.call('notes.append', { note: seen.note, text });
  seen.changesTo(`${seen.text}\n${text}`, saved);
  await saved;
});

/** Stops the disk at a random operation of the next snapshot that the laptop takes or receives. Returns false if there is none. */
async function diesInSnapshot(
  { world, laptop: { hardware, disk }, random }: Turn,
  over: Promise<void>,
): Promise<boolean> {
  const begun = new Promise<boolean>((resolve) => {
    hardware.onOpen = (path, access) => {
      if (access !== 'create' || !path.startsWith(snapshotsPath)) return;
      hardware.onOpen = null;
      disk.dieAfter(random.below(snapshotDiskOperations));
      resolve(true);
    };
  });
  const hasBegun = await Promise.race([begun, over.then(() => false)]);
  hardware.onOpen = null;
  for (let waitedMs = 0; hasBegun && !disk.isDead && waitedMs < 200; waitedMs++) await world.time.delay(1);
  return hasBegun;
}

/** A laptop has one fault at a time. `over` resolves after a while, or when the group heals. */
function laptopFault(
  inject: (turn: Turn, over: Promise<void>) => Promise<unknown>,
  durationsMs: (settings: Settings) => readonly number[] = () => usualDurationsMs,
): Action {
  return async (turn) => {
    const { world, laptop, random } = turn;
    if (world.faults.has(laptop)) throw new Skip();
    const over = new Promise<void>((end) => {
      world.faults.set(laptop, end);
      world.time.after(random.pick(durationsMs(world.settings)), end);
    });
    turn.say();
    await inject(turn, over).finally(() => world.faults.delete(laptop));
    turn.say('is over');
  };
}
