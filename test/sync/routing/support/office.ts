/**
 * A simulated office: laptops, the links between them, and a log that commits as long as some laptop can reach a
 * majority.
 */
import type { DraftMessage } from '../../../../src/sync/drafts/messages.ts';
import { supportedFeatureLevel } from '../../../../src/notes/supported-level.ts';
import type { Command } from '../../../../src/notes/types.ts';
import { note } from '../../../notes/support/commands.ts';
import { Random } from '../../../notes/support/random.ts';
import { TestLaptop } from './test-laptop.ts';

export interface SentMessage {
  readonly from: string;
  readonly to: string;
  readonly message: DraftMessage;
}

export interface OfficeOptions {
  readonly seed?: number;
  readonly laptops: number;
  /** The committed text of the first note. */
  readonly text?: string;
  readonly featureLevel?: number;
}

export class Office {
  readonly random: Random;
  readonly names: readonly string[];
  readonly laptops: readonly TestLaptop[];
  readonly log: { readonly command: Command; readonly member: string }[] = [];
  nowMs = Date.UTC(2026, 2, 14);
  /** The fraction of messages that are dropped, delayed or duplicated. */
  faults = 0;
  /** Called for every message sent. */
  onSend: (sent: SentMessage) => void = () => undefined;
  /** Runs after each round of `work`. */
  onWork: () => void = () => undefined;
  #messages: SentMessage[] = [];
  /** Appended before the first command that a laptop proposes, if the log starts at an earlier level. */
  readonly #migration: Office['log'] = [];
  readonly #links = new Set<string>();
  /** The leader, and the laptops that it reaches. */
  #led: readonly TestLaptop[] = [];

  /** All laptops start disconnected. */
  constructor({ seed = 1, laptops, text = '', featureLevel = supportedFeatureLevel }: OfficeOptions) {
    this.random = new Random(seed);
    this.names = Array.from('ABCDEFGHI'.slice(0, laptops));
    const add = (command: Command, member = 'A'): void => void this.log.push({ command, member });
    for (const member of this.names)
      add({ type: 'introduce-member', member, name: member, addresses: [], featureLevel }, member);
    add({ type: 'raise-feature-level', level: featureLevel });
    add({ type: 'create-note', note, title: 'Plan' });
    add({ type: 'edit-note', note, base: 0, sequence: 1, changes: [[0, ...text.split('\n')]] });
    if (featureLevel < supportedFeatureLevel) {
      const entry = { addresses: [], featureLevel: supportedFeatureLevel };
      for (const member of this.names)
        this.#migration.push({ command: { type: 'introduce-member', member, name: member, ...entry }, member });
      this.#migration.push({ command: { type: 'raise-feature-level', level: supportedFeatureLevel }, member: 'A' });
    }
    this.laptops = this.names.map((name) => new TestLaptop(this, name));
  }

  laptop(name: string): TestLaptop {
    return this.laptops[this.names.indexOf(name)]!;
  }

  isLinked(a: string, b: string): boolean {
    return this.#links.has(a + b);
  }

  /** Partitions the network into rooms, such as `'AB', 'BC'`. Only laptops that share a room are connected. */
  arrange(...rooms: string[]): void {
    for (const a of this.names)
      for (const b of this.names)
        if (a < b)
          this.#setLink(
            a,
            b,
            rooms.some((room) => room.includes(a) && room.includes(b)),
          );
    const reached = this.laptops.map(({ name }) =>
      this.laptops.filter((each) => each.name === name || this.isLinked(name, each.name)),
    );
    this.#led = reached.find((each) => each.length > this.names.length / 2) ?? [];
  }

  /** Crashes and restarts a laptop, then restores its links. */
  crash(laptop: TestLaptop, outbox?: ReadonlyMap<string, Uint8Array>): void {
    const peers = this.names.filter((peer) => this.isLinked(laptop.name, peer));
    for (const peer of peers) this.#setLink(laptop.name, peer, false);
    laptop.crash(outbox);
    for (const peer of peers) this.#setLink(laptop.name, peer, true);
  }

  send(from: string, to: string, message: DraftMessage): void {
    this.onSend({ from, to, message });
    if (this.isLinked(from, to)) this.#messages.push({ from, to, message });
  }

  /** Advances time. Each laptop notices a leader change with probability `notices`. */
  tick(durationMs: number, notices = 1): void {
    for (let leftMs = durationMs; leftMs > 0; leftMs -= 1_000) {
      this.nowMs += Math.min(leftMs, 1_000);
      for (const laptop of this.laptops) if (!laptop.isAsleep) laptop.local.pulse();
    }
    for (const laptop of this.laptops) {
      if (laptop.isAsleep) continue;
      if (laptop.hearsLeader !== this.#led.includes(laptop) && this.random.chance(notices)) {
        laptop.hearsLeader = !laptop.hearsLeader;
        laptop.local.reachChanged(laptop.hearsLeader ? 'leader' : 'minority');
      }
      if (!laptop.wantsTick) continue;
      laptop.wantsTick = false;
      laptop.local.tick();
    }
  }

  /** Does each piece of pending work with the probability `share`. Returns false if nothing was done. */
  work(share = 1, diskShare = share): boolean {
    const { random } = this;
    let hasWorked = false;
    const sometimes = (step: () => boolean, chance = share): void => {
      if ((chance === 1 || random.chance(chance)) && step()) hasWorked = true;
    };
    for (const laptop of this.laptops) sometimes(() => laptop.stepJob() || laptop.stepDisk(), diskShare);
    for (const laptop of this.#led) {
      sometimes(() => this.#stepProposal(laptop));
      if (laptop.hearsLeader) sometimes(() => laptop.stepLog());
    }
    for (let count = this.#messages.length; count > 0; count -= 1) sometimes(() => this.#deliver());
    this.onWork();
    return hasWorked;
  }

  /** Does all pending work without advancing time. */
  drain(): void {
    for (let round = 0; this.work(); round += 1) if (round > 5_000) throw new Error('the laptops do not come to rest');
  }

  wait(durationMs: number, stepMs = 500): void {
    this.drain();
    for (let passedMs = 0; passedMs < durationMs; passedMs += stepMs) {
      this.tick(stepMs);
      this.drain();
    }
  }

  isLed(laptop: TestLaptop): boolean {
    return this.#led.includes(laptop);
  }

  #stepProposal({ name, proposals, hearsLeader }: TestLaptop): boolean {
    const [first] = proposals;
    if (first === undefined || !(first.hasArrived || hearsLeader)) return false;
    if (first.hasArrived)
      this.log.push(...this.#migration.splice(0), { command: proposals.shift()!.command, member: name });
    else first.hasArrived = true;
    return true;
  }

  #deliver(): boolean {
    const sent = this.#messages.shift();
    if (sent === undefined) return false;
    const fault =
      this.faults > 0 && this.random.chance(this.faults) ? this.random.pick(['lost', 'late', 'doubled']) : null;
    if (fault === 'late' || fault === 'doubled') this.#messages.push(sent);
    if (fault === null || fault === 'doubled') this.laptop(sent.to).local.received(sent.from, sent.message);
    return true;
  }

  #setLink(a: string, b: string, isUp: boolean): void {
    if (this.isLinked(a, b) === isUp) return;
    const ends = [a + b, b + a];
    for (const each of ends) this.#links[isUp ? 'add' : 'delete'](each);
    this.#messages = this.#messages.filter(({ from, to }) => !ends.includes(from + to));
    this.laptop(a).local[isUp ? 'connected' : 'disconnected'](b);
    this.laptop(b).local[isUp ? 'connected' : 'disconnected'](a);
  }
}
