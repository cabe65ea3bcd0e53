import { MemberError } from '../../../../renderer/client/rpc.ts';
import type { Random } from '../../../../src/simulation/shared/random.ts';
import type { Laptop } from '../../support/laptop.ts';
import type { Office } from '../../support/office.ts';
import type { Rooms } from './rooms.ts';

export const laptopFaults = [
  'kill',
  'power cut',
  'quit',
  'lid',
  'handover',
  'full disk',
  'slow disk',
  'pause',
] as const;
type LaptopFault = (typeof laptopFaults)[number];

interface Scene {
  readonly office: Office;
  readonly rooms: Rooms;
  readonly note: string;
}

/** Injects faults into one laptop, one after another. After each restart, the note must open and accept an edit without any peer. */
export class LaptopFaults {
  readonly #scene: Scene;
  readonly #laptop: Laptop;
  readonly #random: Random;
  readonly #usualSyncMs: number;
  #syncMs: number;
  #onDiskStep = (): void => undefined;

  constructor(scene: Scene, laptop: Laptop, random: Random) {
    this.#scene = scene;
    this.#laptop = laptop;
    this.#random = random;
    this.#syncMs = this.#usualSyncMs = random.pick([2, 10, 10, 30, 100]);
    this.#setUpHardware();
  }

  async injectUntil(endMs: number, faults: readonly LaptopFault[]): Promise<void> {
    const { time, laptops, trace } = this.#scene.office;
    const random = this.#random;
    for (;;) {
      await time.delay(random.below(random.chance(0.3) ? 900 : 4_000 * laptops.length));
      if (time.nowMs > endMs) return;
      const fault = random.pick(faults);
      trace.add(`${this.#laptop.name}: ${fault}`);
      await this.#inject(fault);
    }
  }

  async #inject(fault: LaptopFault): Promise<void> {
    const { time } = this.#scene.office;
    const laptop = this.#laptop;
    const random = this.#random;
    switch (fault) {
      case 'kill':
        await this.#untilDiskStep();
        laptop.crash();
        return await this.#restart();
      case 'power cut':
        await this.#untilDiskStep();
        laptop.cutPower();
        return await this.#restart();
      case 'quit':
        await laptop.member.stop();
        laptop.cutPower();
        return await this.#restart();
      case 'lid':
        laptop.closeLid();
        await time.delay(random.pick([500, 2_500, 4_000, 9_000]));
        return laptop.openLid();
      case 'handover':
        return void laptop.call('handOver', {}).catch(allowRefusal);
      case 'full disk':
        laptop.disk.spaceBytes = random.below(600);
        await time.delay(random.below(8_000));
        laptop.disk.spaceBytes = Infinity;
        return;
      case 'slow disk':
        this.#syncMs = random.pick([300, 1_000, 2_500]);
        time.after(random.below(10_000), () => (this.#syncMs = this.#usualSyncMs));
        return;
      case 'pause':
        return laptop.hardware.pause(random.pick([700, 2_000, 4_000]));
    }
  }

  async #restart(): Promise<void> {
    const { office, rooms, note } = this.#scene;
    const laptop = this.#laptop;
    const random = this.#random;
    await office.time.delay(random.pick([300, 1_500, 6_000]));
    rooms.isolate(laptop);
    await laptop.start();
    this.#setUpHardware();
    const { text } = await laptop.call('notes.read', { note, local: true });
    // Each laptop has its own line above the sections, which no typist touches.
    const at = text.indexOf(`${laptop.name}:`) + laptop.name.length + 1;
    await laptop.call('notes.open', { note });
    await laptop.call('notes.edit', { note, splices: [{ from: at, to: at, insert: '1' }] });
    await office.time.delay(random.pick([0, 0, 2_000, 7_000]));
    rooms.reconnect(laptop);
  }

  #setUpHardware(): void {
    const { hardware } = this.#laptop;
    hardware.syncMs = () => this.#syncMs * (0.2 + 1.6 * this.#random.next());
    hardware.onDiskStep = () => this.#onDiskStep();
  }

  /** Resolves after a random number of disk writes and syncs, or after one second at the latest. */
  #untilDiskStep(): Promise<void> {
    let steps = 1 + this.#random.below(12);
    return new Promise((resolve) => {
      this.#scene.office.time.after(1_000, resolve);
      this.#onDiskStep = () => {
        if (--steps === 0) resolve();
      };
    });
  }
}

/** Swallows the errors expected when a fault takes away the majority or stops the member, and rethrows any other. */
export function allowRefusal(error: unknown): void {
  if (!(error instanceof MemberError) || error.code === 'internal') throw error;
}
