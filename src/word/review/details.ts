/**
 * Adds formulas and link addresses to the plain texts that are compared. Each distinct one is represented by a single
 * private-use character, so that the word diff treats it as a whole.
 */
import { decodeUrl } from '../../markdown/places.ts';
import { webTarget } from '../web-target.ts';
import type { FileText } from './file-text.ts';
import { keyOfExported, keyOfImported } from './formula-keys.ts';
import type { NoteText } from './note-text.ts';
import { objectPlaceholder } from '../plain-text.ts';

type DetailSide = 'note' | 'file';

interface CharacterDetails {
  readonly tex?: string | undefined;
  readonly address?: string | null | undefined;
}

const firstSign = 0xf0000;
const signCount = 0x20000;
const signs = /[\u{f0000}-\u{10ffff}]/gu;

export class ComparedDetails {
  readonly #file: FileText;
  readonly #signsByKey = new Map<string, string>();
  readonly #spellings = { note: new Map<string, string>(), file: new Map<string, string>() };
  readonly #fileFormulas: ReadonlySet<string>;

  constructor(file: FileText) {
    this.#file = file;
    this.#fileFormulas = new Set(file.runs.flatMap((run) => (run?.type === 'formula' ? run.text : [])));
  }

  /** @param from the position of the line in the file's plain text */
  inFile(line: string, from: number): string {
    return this.#detailed(line, 'file', (offset) => {
      const run = this.#file.runs[from + offset];
      return { tex: run?.type === 'formula' ? run.text : undefined, address: run?.link };
    });
  }

  /** @param from the position of the line in the note's plain text */
  inNote({ characters, formulas }: NoteText, line: string, from: number): string {
    return this.#detailed(line, 'note', (offset) => {
      const character = characters[from + offset];
      return { tex: character && formulas.get(character.from), address: character?.address };
    });
  }

  spellOut(text: string, side: DetailSide): string {
    return text.replace(signs, (sign) => this.#spellings[side].get(sign) ?? sign);
  }

  /** Replaces the placeholders of formulas, and adds each link's address after its last word. */
  #detailed(line: string, side: DetailSide, detailsAt: (offset: number) => CharacterDetails): string {
    const characters = line.split('');
    let link = { address: '', from: 0, to: 0 };
    const endLink = (): void => {
      const { address, from, to } = link;
      if (address !== '') characters[to - 1] = line.charAt(to - 1) + this.#address(address, line.slice(from, to), side);
    };
    for (const { 0: character, index } of line.matchAll(/[^ \f]/g)) {
      const { tex, address } = detailsAt(index);
      if (character === objectPlaceholder) {
        if (tex !== undefined) characters[index] = this.#formula(tex.trim(), side);
      } else if ((address ?? '') === link.address) link.to = index + 1;
      else {
        endLink();
        link = { address: address ?? '', from: index, to: index + 1 };
      }
    }
    endLink();
    return characters.join('');
  }

  #formula(tex: string, side: DetailSide): string {
    // A note that was imported from this file has its formulas verbatim.
    const key = this.#fileFormulas.has(tex) ? keyOfImported(tex) : keyOfExported(tex);
    if (key === '') return '';
    return key === null ? tex.replace(/\s/g, ' ') : this.#sign(`$${key}`, `$${tex.replace(/\s+/g, ' ')}$`, side);
  }

  /** Skips links within the document, and addresses that their text already shows. */
  #address(written: string, text: string, side: DetailSide): string {
    const key = keyOfAddress(written);
    return key === null || key === keyOfAddress(text) ? '' : ` ${this.#sign(key, `<${written}>`, side)}`;
  }

  #sign(key: string, spelling: string, side: DetailSide): string {
    const sign = this.#signsByKey.getOrInsertComputed(key, () =>
      String.fromCodePoint(firstSign + (this.#signsByKey.size % signCount)),
    );
    this.#spellings[side].set(sign, spelling);
    return sign;
  }
}

function keyOfAddress(written: string): string | null {
  const target = webTarget(written);
  return target && decodeUrl(target.address);
}
