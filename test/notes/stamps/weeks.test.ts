/**
 * Laptops meet in shifting partitions for 20 days. A majority writes to the real state machine, and the others write
 * drafts.
 */
import { expect, it } from 'vitest';
import { changeBetween } from '../../../src/notes/stamps/difference.ts';
import { decodeDraft, encodeDraft } from '../../../src/notes/stamps/encoding.ts';
import type { StampedNote } from '../../../src/notes/stamps/stamped-note.ts';
import { walkRevisions } from '../../../src/notes/revisions/versions.ts';
import type { Splice } from '../../../src/notes/text/splices.ts';
import { note } from '../support/commands.ts';
import { Random, seeds } from '../support/random.ts';
import { snapshotOf } from '../support/snapshots.ts';
import { StampedLog } from '../support/stamped-log.ts';
import { Laptop } from '../support/stamps.ts';
import { sampleSize } from '../../support/thorough.ts';

const count = sampleSize(25);
const timeoutMs = 180_000 + 1_000 * count;

it('no word is lost or repeated if only its author changes a line', { timeout: timeoutMs }, () => {
  for (const seed of seeds(count))
    expect(new Weeks(seed, { anyLine: false, breaks: 0 }).run(), `seed ${seed}`).toEqual({ lost: [], extra: 0 });
});

it(
  'no word is lost if everyone changes, splits and joins any line, and connections break',
  { timeout: timeoutMs },
  () => {
    for (const seed of seeds(count))
      expect(new Weeks(seed, { anyLine: true, breaks: 0.3 }).run().lost, `seed ${seed}`).toEqual([]);
  },
);

class Weeks {
  readonly #random: Random;
  readonly #options: { readonly anyLine: boolean; readonly breaks: number };
  readonly #log: StampedLog;
  readonly #notes: Map<Laptop, StampedNote>;
  readonly #wanted = new Set<string>();
  #written = 0;

  constructor(seed: number, options: { readonly anyLine: boolean; readonly breaks: number }) {
    this.#random = new Random(seed);
    this.#options = options;
    const names = Array.from({ length: 2 + (seed % 6) }, (_, i) => `L${i}`);
    this.#log = new StampedLog('#\n#', names);
    this.#notes = new Map(names.map((name) => [new Laptop(name), this.#log.committed]));
  }

  run(): { lost: string[]; extra: number } {
    const all = [...this.#notes.keys()];
    for (let day = 0; day < 20; day += 1) {
      const rooms: Laptop[][] = Array.from({ length: 2 + this.#random.below(3) }, () => []);
      for (const laptop of all) this.#random.pick(rooms).splice(this.#random.below(3), 0, laptop);
      for (const laptop of all) laptop.nowMs += 86_400_000;
      for (const room of rooms) if (room.length > 0) this.#session(room);
      if (this.#random.chance(0.2)) this.#restartLog();
    }
    this.#meet(all);
    expect([...walkRevisions(this.#log.find(note)!.past())].at(-1)!.before.length).toBe(0);
    const words = this.#log.text.split(/\s/).filter((word) => word !== '#');
    const lost = [...this.#wanted].filter((word) => !words.includes(word));
    return { lost, extra: words.length - (this.#wanted.size - lost.length) };
  }

  #restartLog(): void {
    const before = [this.#log.digest(), snapshotOf(this.#log).toString('hex')];
    this.#log.restart();
    this.#log.find(note)?.stamped();
    expect([this.#log.digest(), snapshotOf(this.#log).toString('hex')]).toEqual(before);
  }

  #isMajority(room: readonly Laptop[]): boolean {
    return room.length > this.#notes.size / 2;
  }

  #share(room: readonly Laptop[], version: StampedNote): void {
    for (const laptop of room) this.#notes.set(laptop, version);
  }

  #meet(room: readonly Laptop[]): void {
    const drafts = room.map((laptop) => decodeDraft(encodeDraft(this.#notes.get(laptop)!))!);
    if (!this.#isMajority(room)) {
      const merged = drafts.reduce((a, b) => room[0]!.merge(a, b));
      expect(changeBetween(drafts[0]!, merged).apply(drafts[0]!.text).eq(merged.text)).toBe(true);
      return this.#share(room, merged);
    }
    // Some laptops merge with the log first. Each proposes its draft before seeing the others'.
    const sent = room.map((laptop, i) =>
      this.#log.bringing(this.#random.chance(0.5) ? laptop.merge(this.#log.committed, drafts[i]!) : drafts[i]!),
    );
    for (const [i, commands] of sent.entries()) this.#log.runAll(commands, room[i]!.name);
    this.#share(room, this.#log.committed);
  }

  #session(room: readonly Laptop[]): void {
    this.#meet(room);
    for (let i = this.#random.below(4); i > 0; i -= 1) this.#write(room, true, false);
    if (room.length > 1 && this.#random.chance(this.#options.breaks)) this.#write(room, this.#random.chance(0.5), true);
  }

  #write(room: readonly Laptop[], arrives: boolean, isUnanswered: boolean): void {
    const author = this.#random.pick(isUnanswered ? room.slice(1) : room);
    const before = this.#notes.get(author)!;
    const splice = this.#editOf(author.name, before.text.toString());
    const isProposed = this.#isMajority(room);
    const name = isProposed ? { ...this.#log.nextEdit(author.name), atMs: author.nowMs } : author.nextEdit();
    if (arrives && isProposed) this.#log.run(this.#log.editing(name, splice), author.name);
    if (arrives) this.#share(room, isProposed ? this.#log.committed : room[0]!.edit(before, splice, name));
    if (isUnanswered) this.#notes.set(author, author.repeat(before, splice, name, isProposed));
  }

  #editOf(name: string, text: string): Splice {
    const word = (): string => {
      this.#wanted.add(`${name}w${++this.#written}`);
      return `${name}w${this.#written}`;
    };
    const lines = [...text.matchAll(/^L.*$/gm)].filter(
      ([line]) => this.#options.anyLine || line.startsWith(`${name}w`),
    );
    const action = this.#random.next();
    if (lines.length === 0 || action < 0.4) {
      const at = this.#random.pick([...text.matchAll(/\n/g)]).index;
      return this.#random.chance(0.5)
        ? { from: at, to: at, insert: `\n${word()}` }
        : { from: at + 1, to: at + 1, insert: `${word()}\n` };
    }
    const { 0: line, index: from } = this.#random.pick(lines);
    const end = from + line.length;
    if (action < 0.75) return { from: end, to: end, insert: ` ${word()}` };
    if (action < 0.85 || !this.#options.anyLine) {
      for (const each of line.split(' ')) this.#wanted.delete(each);
      return { from: from - 1, to: end, insert: '' };
    }
    const space = from + line.indexOf(' ');
    if (action < 0.93 && space >= from) return { from: space, to: space + 1, insert: '\n' };
    return text[end + 1] === 'L'
      ? { from: end, to: end + 1, insert: ' ' }
      : { from: end, to: end, insert: ` ${word()}` };
  }
}
