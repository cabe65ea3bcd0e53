import { isMember } from '../model/member-state.ts';
import { Skip } from '../model/world.ts';
import { noteAction } from './seen-note.ts';
import type { Action, Actions, Turn } from './turn.ts';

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
  wrongDate: laptopFault(async ({ laptop, random }, over) => {
    laptop.setDate(random.pick([-3_600_000, -90_000, 90_000, 3_600_000]));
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

/** A laptop has one fault at a time. `over` resolves after a while, or when the group heals. */
function laptopFault(inject: (turn: Turn, over: Promise<void>) => Promise<unknown>): Action {
  return async (turn) => {
    const { world, laptop, random } = turn;
    if (world.faults.has(laptop)) throw new Skip();
    const over = new Promise<void>((end) => {
      world.faults.set(laptop, end);
      world.time.after(random.pick([300, 2_500, 9_000]), end);
    });
    turn.say();
    await inject(turn, over).finally(() => world.faults.delete(laptop));
    turn.say('is over');
  };
}
