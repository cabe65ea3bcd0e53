import type { Line } from '@codemirror/state';
import type { Splice } from '../../../../src/notes/text/splices.ts';
import type { NoteId } from '../../../../src/notes/types.ts';
import type { Random } from '../../../notes/support/random.ts';
import type { NoteWindow, TestLaptop } from './test-laptop.ts';

/** Each word is typed as two unique "keystrokes", such as `A7x` and `A7y`. */
const keystrokes = /[A-G]\d+[xy]/g;

interface Keystroke {
  readonly by: TestLaptop;
  /** `unsure` means that the keystroke, or its deletion, has not been acknowledged. */
  state: 'unsure' | 'written' | 'deleted';
  isDeleting: boolean;
  /** Whether restoring an old outbox has erased the keystroke from its author's disk. */
  isErased: boolean;
}

/** Simulates the people at the laptops, and records everything they type. */
export class Typists {
  readonly #random: Random;
  readonly #changesAnyLine: boolean;
  readonly #typed = new Map<string, Keystroke>();
  /** The second half of the word that is being typed in a window. */
  readonly #unfinished = new WeakMap<NoteWindow, string>();

  constructor(random: Random, changesAnyLine: boolean) {
    this.#random = random;
    this.#changesAnyLine = changesAnyLine;
  }

  /** Makes one edit, if the laptop has the note. */
  type(laptop: TestLaptop, note: NoteId): void {
    const window = laptop.window(note);
    if (window === null) return;
    const rest = this.#unfinished.get(window);
    this.#unfinished.delete(window);
    const word = `${laptop.name}${this.#typed.size}`;
    const { cursor } = window;
    const splice =
      rest !== undefined && cursor !== null
        ? { from: cursor, to: cursor, insert: rest }
        : this.#choose(laptop, window, `${word}x`);
    const written = splice.insert.match(keystrokes) ?? [];
    const deleted = (window.text.sliceString(splice.from, splice.to).match(keystrokes) ?? []).map((each) =>
      this.#typed.get(each)!,
    );
    for (const each of written)
      this.#typed.set(each, { by: laptop, state: 'unsure', isDeleting: false, isErased: false });
    for (const each of deleted) Object.assign(each, { state: 'unsure', isDeleting: true });
    if (splice.insert.includes(`${word}x`)) {
      window.nextCursor = splice.from + splice.insert.indexOf('x') + 1;
      this.#unfinished.set(window, `${word}y`);
    }
    laptop.edit(note, splice, () => {
      for (const each of written.map((key) => this.#typed.get(key)!)) if (!each.isDeleting) each.state = 'written';
      for (const each of deleted) each.state = 'deleted';
    });
  }

  /**
   * Call this when backing up an outbox, and call the returned function when restoring it. That laptop's later
   * keystrokes may then be lost, unless they are in `elsewhere`: the text in the log and on the other disks.
   */
  mark(laptop: TestLaptop): (elsewhere: string) => void {
    const safe = new Set([...this.#typed.values()].filter(({ state, isErased }) => state === 'written' && !isErased));
    return (elsewhere) => {
      for (const [key, each] of this.#typed) {
        each.isErased ||= each.by === laptop && !safe.has(each);
        if (each.isErased && (each.state === 'deleted' || !elsewhere.includes(key))) each.state = 'unsure';
      }
    };
  }

  /** @param found the recovered text that the log rejected */
  count(text: string, found: string): { words: number; lost: string[]; repeated: string[]; torn: number } {
    const present: string[] = text.match(keystrokes) ?? [];
    const lost = [] as string[];
    const repeated = new Set<string>();
    let torn = 0;
    for (const [key, { state }] of this.#typed) {
      const times = present.filter((each) => each === key).length;
      if (state === 'written' && times === 0 && !found.includes(key)) lost.push(key);
      if (times > (state === 'deleted' ? 0 : 1)) repeated.add(key.slice(0, -1));
      const first = key.replace('y', 'x');
      const isTorn =
        key !== first &&
        state === 'written' &&
        this.#typed.get(first)?.state === 'written' &&
        !text.includes(first + key);
      if (isTorn) torn += 1;
    }
    return {
      words: [...this.#typed.keys()].filter((key) => key.endsWith('x')).length,
      lost,
      repeated: [...repeated],
      torn,
    };
  }

  #choose({ name }: TestLaptop, { text }: NoteWindow, start: string): Splice {
    const random = this.#random;
    const lines = Array.from({ length: text.lines }, (_, i) => text.line(i + 1));
    const mayChange = (line: Line): boolean =>
      line.number < text.lines && (this.#changesAnyLine ? /^[A-G>]/.test(line.text) : line.text.startsWith(name));
    const line = random.pick(lines.filter(mayChange)) as Line | undefined;
    const dice = random.next();
    if (line === undefined || dice < 0.35) {
      const { from } = random.pick(lines);
      return { from, to: from, insert: `${start}\n` };
    }
    if (dice < 0.7) return { from: line.to, to: line.to, insert: ` ${start}` };
    if (dice < 0.8) {
      // Others insert their lines at the start of this one. Two insertions there would give the line two authors.
      const from = line.from + (this.#changesAnyLine ? 0 : line.text.indexOf(' ') + 1);
      if (this.#changesAnyLine || from > line.from) return { from, to: from, insert: `${start} ` };
      return { from: line.to, to: line.to, insert: ` ${start}` };
    }
    if (dice < 0.9 || !this.#changesAnyLine) return { from: line.from, to: line.to + 1, insert: '' };
    const space = line.from + line.text.indexOf(' ');
    return space >= line.from
      ? { from: space, to: space + 1, insert: '\n' }
      : { from: line.to, to: line.to + 1, insert: ' ' };
  }
}
