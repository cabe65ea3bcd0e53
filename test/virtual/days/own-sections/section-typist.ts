import type { Splice } from '../../../../src/notes/text/splices.ts';
import type { Random } from '../../../../src/simulation/shared/random.ts';
import { sectionOf } from '../../../notes/support/sections.ts';
import type { Laptop } from '../../support/laptop.ts';
import type { NoteWindow } from '../../support/note-window.ts';
import type { Office } from '../../support/office.ts';

/** The vocabularies are small, so that sections contain repeated words and lines. */
const vocabularies: Record<string, string> = {
  Ana: 'tea milk rice salt jam',
  Bo: 'rope tent map axe peg',
  Chen: 'bus car van ship cab',
  Dee: 'red blue pink tan grey',
};

export function firstSection(name: string): string {
  const words = vocabularies[name]!.split(' ');
  return [words.slice(0, 3).join(' '), ...words.slice(3)].join('\n- ');
}

/** A person who edits only their own section, and fails the run if anything else changes it. */
export class SectionTypist {
  readonly #office: Office;
  readonly #laptop: Laptop;
  readonly #note: string;
  readonly #random: Random;
  #window: NoteWindow | null = null;
  /** The last saved text of the section, and each later one. A power cut may leave any of them. */
  #texts: string[];
  #keystrokes: Splice[] = [];
  #cursor = 0;

  constructor(office: Office, laptop: Laptop, note: string, random: Random) {
    this.#office = office;
    this.#laptop = laptop;
    this.#note = note;
    this.#random = random;
    this.#texts = [firstSection(laptop.name)];
  }

  async typeUntil(endMs: number): Promise<void> {
    const { time } = this.#office;
    const laptop = this.#laptop;
    const random = this.#random;
    while (time.nowMs < endMs) {
      await time.delay(random.chance(0.04) ? random.below(4_000) : 60 + random.below(350));
      const window = laptop.windowOf(this.#note);
      if (window === null && laptop.isAwake) await laptop.open(this.#note);
      else if (window !== null && laptop.isLidOpen) this.#type(window);
    }
  }

  /** Throws unless the section is as this person left it. */
  check(note: string): void {
    const { name } = this.#laptop;
    const { text } = sectionOf(note, name);
    const allowed = this.#window?.takesKeys === true ? this.#texts.slice(-1) : this.#texts;
    if (!allowed.includes(text))
      throw new Error(`${name} left ${JSON.stringify(allowed.at(-1))}, and finds ${JSON.stringify(text)}`);
  }

  #type(window: NoteWindow): void {
    const { name } = this.#laptop;
    const { from: offset, text } = sectionOf(window.text, name);
    this.check(window.text);
    if (window !== this.#window) {
      // The log may still deliver a keystroke that a power cut erased from this disk. Further typing would have no
      // single correct result.
      if (text !== this.#texts.at(-1)) return;
      this.#window = window;
      this.#keystrokes = [];
      this.#cursor = text.length;
    }
    if (window.session.isSettled && window.session.unsent === null) this.#texts = [text];
    while (this.#keystrokes.length === 0) this.#keystrokes = this.#plan(text);
    const { from, to, insert } = this.#keystrokes.shift()!;
    window.replace({ from: offset + from, to: offset + to, insert });
    this.#cursor = from + insert.length;
    this.#texts.push(sectionOf(window.text, name).text);
    this.#office.trace.add(`${name} types: ${JSON.stringify(this.#texts.at(-1))}`);
  }

  #plan(text: string): Splice[] {
    const random = this.#random;
    const cursor = this.#cursor;
    const word = random.pick(vocabularies[this.#laptop.name]!.split(' '));
    const placeOf = (pattern: RegExp, within = text): number =>
      random.pick([...Array.from(within.matchAll(pattern), ({ index }) => index), within.length]);
    const lineEnd = placeOf(/\n/g);
    const line = /^\n?.*/.exec(text.slice(lineEnd))![0];
    const cut = { from: lineEnd, to: lineEnd + line.length, insert: '' };
    const plans = [
      () => typing(cursor, [' ', ...word.split('')]),
      () => typing(lineEnd, ['\n- ', ...word.split('')]),
      () => typing(placeOf(/ /g), random.chance(0.5) ? ['\n'] : [' ', ...word.split('')]),
      () => backspaces(cursor, Math.min(1 + random.below(5), cursor - 1)),
      () => [...typing(cursor, ['q']), ...backspaces(cursor + 1, 1)],
      () => [cut],
      () => [cut, ...typing(placeOf(/\n/g, text.slice(0, cut.from) + text.slice(cut.to)), [line])],
    ];
    return random.pick(plans)();
  }
}

function typing(start: number, keys: readonly string[]): Splice[] {
  return keys.map((insert, i) => {
    const from = start + keys.slice(0, i).join('').length;
    return { from, to: from, insert };
  });
}

function backspaces(cursor: number, count: number): Splice[] {
  return Array.from({ length: count }, (_, i) => ({ from: cursor - i - 1, to: cursor - i, insert: '' }));
}
