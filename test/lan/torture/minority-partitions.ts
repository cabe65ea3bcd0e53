import { randomBytes } from 'node:crypto';
import { setTimeout as delay } from 'node:timers/promises';
import { CallError } from '../../support/members/harness.ts';
import type { Lan, Laptop } from '../support/lan.ts';

/** A word that a laptop has acknowledged. */
interface Word {
  readonly note: string;
  readonly word: string;
  readonly by: Laptop;
}

export interface MinorityStats {
  readonly splits: number;
  /** How many acknowledged words were written on their own line, and how many of those are duplicated in the final text. */
  readonly lines: number;
  readonly repeatedLines: number;
  /** The longest time from the last write until the laptops in each partition had converged. */
  readonly longestAgreementMs: number;
}

const agreementMs = 60_000;
const pollMs = 100;
const longestPauseMs = 120;
/** Longer than a laptop waits for a leader, so that most words written during a partition go into drafts. */
const writingMs = [1_000, 7_000] as const;

/**
 * Repeatedly splits the laptops into minority partitions ("rooms") while all of them write. Words are added as new
 * lines, to a single shared line, and to new notes.
 */
export class MinorityPartitions {
  readonly #lan: Lan;
  readonly #laptops: readonly Laptop[];
  readonly #random: () => number;
  readonly #words: Word[] = [];
  readonly #lineNote = newNoteId();
  readonly #wordNote = newNoteId();
  #count = 0;

  constructor(lan: Lan, laptops: readonly Laptop[], random: () => number) {
    this.#lan = lan;
    this.#laptops = laptops;
    this.#random = random;
  }

  /**
   * @throws if an acknowledged word is lost, or if the laptops fail to converge, either within a partition or at the
   * end
   */
  async run(endMs: number): Promise<MinorityStats> {
    for (const note of [this.#lineNote, this.#wordNote])
      await this.#laptops[0]!.member.call('notes.create', { note, title: 'Minorities' });
    await this.#agree(this.#laptops, 'before the first split');
    let splits = 0;
    let longestAgreementMs = 0;
    do {
      splits += 1;
      const rooms = this.#drawRooms();
      await this.#whileWriting(async () => {
        await this.#lan.network.split(...rooms.map((room) => room.map(({ machine }) => machine)));
        await this.#wait();
        if (this.#random() < 0.4) await this.#crashOne();
      });
      // Often repartition without waiting for the laptops to converge.
      if (this.#random() < 0.3) continue;
      const startedMs = performance.now();
      await Promise.all(rooms.map((room) => this.#agree(room, `in split ${splits}`)));
      longestAgreementMs = Math.max(longestAgreementMs, Math.round(performance.now() - startedMs));
    } while (performance.now() < endMs);
    await this.#whileWriting(async () => {
      await this.#lan.network.rejoin();
      await this.#wait();
    });
    const counts = wordCounts((await this.#agree(this.#laptops, 'in the end')).get(this.#lineNote) ?? '');
    const lines = this.#words.filter(({ note }) => note === this.#lineNote);
    const repeatedLines = lines.filter(({ word }) => counts.get(word) !== 1).length;
    return { splits, lines: lines.length, repeatedLines, longestAgreementMs };
  }

  #drawRooms(): Laptop[][] {
    const left = [...this.#laptops];
    const voters = left.filter(
      ({ id, member }) => !member.status.cluster?.members.some((line) => line.member === id && line.observer),
    );
    const largest = Math.floor(voters.length / 2);
    const take = (): Laptop[] => left.splice(Math.floor(this.#random() * left.length), 1);
    const rooms: Laptop[][] = [];
    while (left.length > 0) rooms.push(Array.from({ length: this.#random() < 0.8 ? largest : 1 }, take).flat());
    return rooms;
  }

  async #crashOne(): Promise<void> {
    const laptop = this.#laptops[Math.floor(this.#random() * this.#laptops.length)]!;
    await laptop.kill();
    await laptop.restart();
    await this.#wait();
  }

  #wait(): Promise<void> {
    return delay(writingMs[0] + this.#random() * (writingMs[1] - writingMs[0]));
  }

  async #whileWriting(faults: () => Promise<void>): Promise<void> {
    let isOver = false;
    const write = async (laptop: Laptop): Promise<void> => {
      while (!isOver) await Promise.all([this.#writeWord(laptop), delay(longestPauseMs * this.#random())]);
    };
    await Promise.all([faults().finally(() => (isOver = true)), ...this.#laptops.map(write)]);
  }

  async #writeWord(by: Laptop): Promise<void> {
    const word = `${by.name}${(this.#count += 1)}x`;
    const drawn = this.#random();
    const isNew = drawn < 0.02;
    const note = isNew ? newNoteId() : drawn < 0.3 ? this.#wordNote : this.#lineNote;
    const insert = note === this.#wordNote ? `${word} ` : `${word}\n`;
    try {
      if (isNew) await by.member.call('notes.create', { note, title: word, timeoutMs: 1 });
      await by.member.call('notes.edit', { note, splices: [{ from: 0, to: 0, insert }] });
      this.#words.push({ note, word, by });
    } catch (error) {
      if (!(error instanceof CallError) || error.code !== 'closed') throw error;
    }
  }

  /**
   * Waits until the laptops in `room` have identical notes that contain every word they wrote, and returns the texts.
   * If the room contains all the laptops, everything must also be committed.
   */
  async #agree(room: readonly Laptop[], when: string): Promise<Texts> {
    const isWhole = room.length === this.#laptops.length;
    for (const deadlineMs = performance.now() + agreementMs; ; await delay(pollMs)) {
      const [first, ...others] = await Promise.all(room.map((laptop) => this.#read(laptop)));
      const { texts } = first!;
      const counts = new Map([...texts].map(([note, text]) => [note, wordCounts(text)]));
      const lost = this.#words.filter(({ note, word, by }) => room.includes(by) && !counts.get(note)?.has(word));
      const differs = others.some((other) =>
        [...texts, ...other.texts].some(([note]) => texts.get(note) !== other.texts.get(note)),
      );
      const waits = isWhole && [first!, ...others].some(({ isWaiting }) => isWaiting);
      if (lost.length === 0 && !differs && !waits) return texts;
      if (performance.now() < deadlineMs) continue;
      const found = { differs, waits, lost: lost.slice(0, 20).map(({ note, word }) => `${word} in ${note}`) };
      throw new Error(`${room.map(({ name }) => name).join(', ')} do not agree ${when}: ${JSON.stringify(found)}`);
    }
  }

  /** Reads this round's notes, including uncommitted drafts. */
  async #read({ member }: Laptop): Promise<{ readonly texts: Texts; readonly isWaiting: boolean }> {
    const ours = new Set([this.#lineNote, this.#wordNote, ...this.#words.map(({ note }) => note)]);
    const notes = (await member.call('notes.list', {})).notes.filter(({ note }) => ours.has(note));
    const read = await Promise.all(notes.map(({ note }) => member.call('notes.read', { note, local: true })));
    return {
      texts: new Map(read.map(({ note, text }) => [note, text])),
      isWaiting: notes.some(({ waiting }) => waiting) || (await member.now()).waitingEdits > 0,
    };
  }
}

/** Note texts, keyed by note ID. */
type Texts = ReadonlyMap<string, string>;

const newNoteId = (): string => randomBytes(16).toString('hex');

function wordCounts(text: string): ReadonlyMap<string, number> {
  const counts = new Map<string, number>();
  for (const word of text.split(/\s+/)) counts.set(word, (counts.get(word) ?? 0) + 1);
  return counts;
}
