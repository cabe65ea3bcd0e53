import type { Random } from '../../../src/simulation/shared/random.ts';
import type { NoteWindow } from '../support/note-window.ts';

export interface Language {
  /** One sentence for each typist, plus one extra. */
  readonly paragraph: readonly string[];
  /** A small vocabulary, so that words repeat as in real prose. Some also appear in the paragraph. */
  readonly words: readonly string[];
  readonly space: string;
  readonly stop: string;
}

export const languages = {
  English: {
    paragraph: ['The bus goes at six.', 'The camp is at the lake.', 'The food is plain.', 'We are back on Sunday.'],
    words: 'The the a is at we bring tent rain boots early map and on lake never ask Chen before noon'.split(' '),
    space: ' ',
    stop: '.',
  },
  Chinese: {
    paragraph: ['我们六点出发。', '营地在湖边。', '吃的很简单。', '我们周日回来。'],
    words: '我们 的 在 带上 帐篷 下雨 早点 地图 和 湖边 不要 问 小陈 中午 之前'.split(' '),
    space: '',
    stop: '。',
  },
} as const satisfies Record<string, Language>;

/** Keeps typing after one sentence of a paragraph, with typos, Backspace and Enter. */
export class ProseTypist {
  /** The text that this person intended to add. */
  typed = '';
  readonly window: NoteWindow;
  readonly #language: Language;
  readonly #random: Random;
  #keys: string[] = [];
  #nextAtMs = 0;

  constructor(window: NoteWindow, behind: string, language: Language, random: Random) {
    this.window = window;
    this.#language = language;
    this.#random = random;
    const at = window.text.indexOf(behind) + behind.length;
    window.replace({ from: at, to: at, insert: '' });
  }

  /** Presses the next key if it is due. */
  goOn(nowMs: number): void {
    if (nowMs < this.#nextAtMs) return;
    if (this.#keys.length === 0) this.#keys = this.#keysOfWord();
    this.#press(this.#keys.shift()!);
    this.#nextAtMs = nowMs + 100 + this.#random.below(250);
  }

  #press(key: string): void {
    const { cursor, text } = this.window;
    if (key === '\b') this.window.backspace();
    // As in the editor, Enter consumes the space after the cursor.
    else this.window.replace({ from: cursor, to: cursor + Number(key === '\n' && text[cursor] === ' '), insert: key });
    this.typed = key === '\b' ? this.typed.slice(0, -1) : this.typed + key;
  }

  #keysOfWord(): string[] {
    const random = this.#random;
    const { words, space, stop } = this.#language;
    const start = this.typed.endsWith(stop) && random.chance(0.6) ? '\n' : space;
    const word = start + random.pick(words) + (random.chance(0.3) ? stop : '');
    return Array.from(word).flatMap((key) => (random.chance(0.04) ? ['q', '\b', key] : key));
  }
}
