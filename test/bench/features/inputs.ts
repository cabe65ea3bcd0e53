import { addDays, dayAt } from '../../../src/api/shared/calendar.ts';
import type { Random } from '../../../src/simulation/shared/random.ts';
import { ProseGenerator } from '../aged/prose-generator.ts';

export interface GeneratedNote {
  readonly title: string;
  readonly text: string;
}

export interface Splice {
  readonly from: number;
  readonly to: number;
  readonly insert: string;
}

const usualNoteCount = 500;
const shortNoteLength = 2_000;
const usualLongNoteLength = 90_000;
/** Every note of a notebook has this tag. */
export const commonTag = 'team';

/** Generates the input of a feature at `scale` times its usual size. */
export class Inputs {
  readonly scale: number;
  readonly random: Random;
  readonly prose: ProseGenerator;

  constructor(random: Random, scale: number) {
    this.scale = scale;
    this.random = random;
    this.prose = new ProseGenerator(random);
  }

  /** Returns short notes with tags, tasks, tables and links to each other. */
  shortNotes(): GeneratedNote[] {
    const count = usualNoteCount * this.scale;
    return Array.from({ length: count }, (_, number) => {
      const blocks = repeatUntil(shortNoteLength, () => `${this.#block(`Note ${this.random.below(count)}`)}\n\n`);
      return { title: `Note ${number}`, text: `#${commonTag} ${this.prose.tag()}\n\n${blocks}` };
    });
  }

  /** Like `shortNotes`, but a fifth are the daily notes before today, and the first is their template. */
  journal(): GeneratedNote[] {
    const today = dayAt(Date.now());
    return this.shortNotes().map(({ title, text }, number) => {
      if (number === 0) return { title, text: '#template/daily {{date:dddd}}\n' };
      return { title: number % 5 === 0 ? addDays(today, -number / 5) : title, text };
    });
  }

  /** Returns a long note with the same kinds of block as the short ones. */
  manuscript(): string {
    return this.longText(() => `${this.#block('Note 1')}\n\n`);
  }

  /** Returns a long note in which every paragraph has the same comment or suggestion on the word `old`. */
  reviewed(comment: string): string {
    return this.longText((number) => {
      const signature = `Bo · 2027-01-04T10:00:00Z · ${(0x100000 + number).toString(16)}`;
      return `${this.prose.words(20)} {==old==}{>>${signature}: ${comment}<<} word.\n\n`;
    });
  }

  /** Concatenates pieces until they fill a long note. */
  longText(piece: (number: number) => string, usualLength = usualLongNoteLength): string {
    return repeatUntil(usualLength * this.scale, piece);
  }

  #block(linkedTitle: string): string {
    return this.prose.block(`2027-03-${10 + this.random.below(20)}`, linkedTitle);
  }
}

/** Returns the splices that replace every match of a global pattern. */
export function replacing(text: string, pattern: RegExp, insert: string): Splice[] {
  return [...text.matchAll(pattern)].map((match) => ({ from: match.index, to: match.index + match[0].length, insert }));
}

/** Returns the splices that insert a word at `count` places, spread over the whole text. */
export function scattering(text: string, word: string, count: number, random: Random): Splice[] {
  const gaps = replacing(text, /(?<=[a-z]) (?=[a-z])/g, ` ${word} `);
  const stride = Math.floor(gaps.length / count);
  return Array.from({ length: count }, (_, number) => gaps[number * stride + random.below(stride)]!);
}

function repeatUntil(length: number, piece: (number: number) => string): string {
  let text = '';
  for (let number = 0; text.length < length; number += 1) text += piece(number);
  return text;
}
