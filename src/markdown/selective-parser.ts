import type { Parser } from '@lezer/common';
import { possibleFrontMatter } from './grammar/front-matter.ts';
import { parserSkipping } from './grammar/note-parser.ts';
import { ParsedNote } from './parsed-note.ts';

/** An unindented line after a blank one starts a new block, whatever came before, unless it lies between `enclosingMarks`. */
const blockBoundary = /\n\n(?=\S)/;
/** The delimiters of every construct that can span a `blockBoundary`: code, formulas and hidden comments. */
const enclosingMarks = /```|~~~|\$\$|%%|<!--|-->/;
const blankLine = '\n\n';

/**
 * Parses only the parts of a note that can contain what the caller is looking for. The member reads every note for its tags and
 * tasks, and most blocks have neither.
 */
export class SelectiveParser {
  readonly #mayMatch: (text: string) => boolean;
  readonly #parser: Parser;

  /** `mayMatch` must be true for any text that contains a wanted node. */
  constructor(mayMatch: (text: string) => boolean) {
    this.#mayMatch = mayMatch;
    this.#parser = parserSkipping((text) => !mayMatch(text));
  }

  /**
   * Parses a note, yielding after each block. The wanted nodes get the same positions and ancestor types as in a full
   * parse.
   */
  *parse(text: string): Generator<void, ParsedNote> {
    const { tree } = yield* ParsedNote.inSteps(this.#masked(text), this.#parser);
    return ParsedNote.of(text, tree);
  }

  /** Replaces each run of irrelevant blocks with one plain paragraph of the same length, and drops the last run. */
  #masked(text: string): string {
    const bodyStart = possibleFrontMatter(text)?.length ?? 0;
    let masked = '';
    let position = 0;
    for (const block of text.split(blockBoundary)) {
      if (position < bodyStart || this.#mayMatch(block) || enclosingMarks.test(block)) {
        if (masked.length < position) masked += blankLine.padStart(position - masked.length, 'x');
        masked += text.slice(position, position + block.length + blankLine.length);
      }
      position += block.length + blankLine.length;
    }
    return masked;
  }
}
