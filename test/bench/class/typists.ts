import { setTimeout as delay } from 'node:timers/promises';
import type { MemberProcess } from '../../support/members/harness.ts';
import { quantile, type BenchResults } from '../bench-results.ts';
import { time } from '../usage.ts';
import { timeoutMs } from './classroom.ts';

const lettersPerSecond = 5;
const lineLength = 60;

/** Uses distinct Chinese characters, so that a lost one and a duplicated one cannot cancel out. */
export const letterAt = (index: number): string => String.fromCharCode(0x4e00 + (index % 20_000));

/** People who type at the start of one note. */
export class Typists {
  /** Each typist's member. In a small group, several typists share one. */
  readonly members: readonly MemberProcess[];
  readonly #readers: readonly MemberProcess[];
  readonly #note: string;
  readonly #people: number;
  readonly #typed: string[] = [];
  readonly #commitMs: number[] = [];
  #typingMs = 0;

  private constructor(all: readonly MemberProcess[], note: string, people: number) {
    this.#people = people;
    this.members = all.slice(-people);
    this.#readers = all;
    this.#note = note;
  }

  /** Creates the note, and waits until all members have it. */
  static async open(all: readonly MemberProcess[], people = 10): Promise<Typists> {
    const [first] = all;
    if (first === undefined) throw new Error('a cluster has at least one member');
    const { note } = await first.call('notes.create', { title: 'Lecture', timeoutMs });
    const typists = new Typists(all, note, people);
    await typists.#readAll();
    return typists;
  }

  get letterCount(): number {
    return this.#typed.length;
  }

  /**
   * Types `seconds` worth of characters. Each person waits for one keystroke to commit before typing the next, so slow
   * members take longer but do the same work.
   */
  async type(seconds: number): Promise<void> {
    const startMs = performance.now();
    const typeAs = async (person: number): Promise<void> => {
      const member = this.members[person % this.members.length];
      for (let letter = 0; member !== undefined && letter < seconds * lettersPerSecond; letter += 1) {
        const dueMs = startMs + (1000 * (letter + person / this.#people)) / lettersPerSecond;
        await delay(Math.max(0, dueMs - performance.now()));
        await this.#typeLetter(member);
      }
    };
    await Promise.all(Array.from({ length: this.#people }, (_, person) => typeAs(person)));
    this.#typingMs += performance.now() - startMs;
  }

  /** Reads the note on every member, and reports the error counts for the worst one. */
  async figures(): Promise<BenchResults> {
    const texts = (await this.#readAll()).map((text) => text.replaceAll('\n', ''));
    return {
      lettersPerSecond: (1000 * this.letterCount) / this.#typingMs,
      'commit.p50Ms': quantile(this.#commitMs, 0.5),
      'commit.p95Ms': quantile(this.#commitMs, 0.95),
      'commit.slowestMs': quantile(this.#commitMs, 1),
      lostLetters: Math.max(...texts.map((text) => countMissing(this.#typed, text))),
      extraLetters: Math.max(...texts.map((text) => countMissing(text, this.#typed))),
      differentTexts: new Set(texts).size - 1,
    };
  }

  async #typeLetter(member: MemberProcess): Promise<void> {
    const letter = letterAt(this.#typed.length);
    const endsLine = this.#typed.push(letter) % lineLength === 0;
    const splices = [{ from: 0, to: 0, insert: endsLine ? `\n${letter}` : letter }];
    const edit = { note: this.#note, splices, committed: true, timeoutMs };
    this.#commitMs.push(await time(() => member.call('notes.edit', edit)));
  }

  async #readAll(): Promise<string[]> {
    const read = { note: this.#note, linearizable: true, timeoutMs };
    const notes = await Promise.all(this.#readers.map((member) => member.call('notes.read', read)));
    return notes.map(({ text }) => text);
  }
}

/** Counts the characters of `wanted` that are missing from `present`, treating both as multisets. */
export function countMissing(wanted: Iterable<string>, present: Iterable<string>): number {
  const counts = new Map<string, number>();
  for (const letter of wanted) counts.set(letter, (counts.get(letter) ?? 0) + 1);
  for (const letter of present) counts.set(letter, (counts.get(letter) ?? 0) - 1);
  return [...counts.values()].reduce((sum, count) => sum + Math.max(0, count), 0);
}
