import { expect, it } from 'vitest';
import { readClipboardHtml, toMarkdown } from '../../../renderer/editor/paste/html-to-markdown.ts';
import { ParsedNote } from '../../../src/markdown/parsed-note.ts';
import { VisibleText } from '../../../src/markdown/visible-text.ts';
import { fixedSeed, seededRandom } from '../../support/seeded-random.ts';
import { sampleSize } from '../../support/thorough.ts';

const firstSeed = fixedSeed(1);
const runs = sampleSize(1_500);

const awkward =
  String.raw`* ** _ __ ~~ == %% $ $$ \ | # - + > [ ] [[ ]] ( ) ! < & &amp; <b> <br> ^ 1. --- [x] : " 好。 {>>`
    .split(' ')
    .concat('`', '```');
const wrappers = [
  ...['b', 'i', 's', 'mark', 'sup', 'sub', 'u', 'span'].map((tag) => [`<${tag}>`, `</${tag}>`]),
  ...['font-weight:700', 'font-style:italic', 'text-decoration:line-through', 'color:red'].map((style) => [
    `<span style="${style}">`,
    '</span>',
  ]),
  ['<code>', '</code>'],
  ['<a href="https://example.org/a_(b)">', '</a>'],
];

/** Generates random HTML, and records the words that a browser would show. */
class Page {
  readonly words: string[] = [];
  /** The column header for each value in a table. */
  readonly headings = new Map<string, string>();
  readonly #random: () => number;

  constructor(seed: number) {
    this.#random = seededRandom(seed);
  }

  blocks(depth: number): string {
    return this.#repeat(3, () => this.#block(depth));
  }

  #block(depth: number): string {
    const leaves = [
      () => `<p>${this.#text()}</p>`,
      () => `<div>${this.#text()}<br>${this.#text()}</div>`,
      () => `<h2>${this.#text()}</h2>`,
      () => `<pre>${this.#word()}\n  ${this.#word()}</pre>`,
      () => this.#table(),
    ];
    const items = (): string =>
      this.#repeat(3, () => `<li>${this.#text()}${this.#pick([() => '', () => this.blocks(depth - 1)])()}</li>`);
    const containers = [
      () => `<blockquote>${this.blocks(depth - 1)}</blockquote>`,
      () => `<ul>${items()}</ul>`,
      () => `<ol start="${this.#pick([701, 801])}">${items()}</ol>`,
    ];
    return this.#pick(depth === 0 ? leaves : [...leaves, ...containers])();
  }

  #table(): string {
    const heads = Array.from({ length: this.#pick([2, 3, 4]) }, () => this.#word([]));
    const coveredUntil = heads.map(() => 0);
    let html = `<table><tr>${heads.map((head) => `<th>${head}</th>`).join('')}</tr>`;
    for (let row = 0; row < 3; row += 1) {
      html += '<tr>';
      for (const [column, head] of heads.entries()) {
        if (coveredUntil[column]! > row) continue;
        const width = (coveredUntil[column + 1] ?? Infinity) <= row ? this.#pick([1, 1, 2]) : 1;
        const height = this.#pick([1, 1, 2]);
        coveredUntil.fill(row + height, column, column + width);
        const first = this.words.length;
        html += `<td colspan=${width} rowspan=${height}>${this.#text()}</td>`;
        for (const word of this.words.slice(first)) this.headings.set(/w\d+w/.exec(word)?.[0] ?? '', head);
      }
      html += '</tr>';
    }
    return `${html}</table>`;
  }

  #text(depth = 2): string {
    return this.#repeat(3, () => {
      if (depth === 0 || this.#random() < 0.5) return `${this.#word()} `;
      const [open, close] = this.#pick(wrappers);
      if (this.#random() < 0.7) return open! + this.#text(depth - 1) + close!;
      const word = this.#word();
      const middle = word.indexOf('w') + this.#pick([0, 1]);
      return `${word.slice(0, middle)}${open!}${word.slice(middle)}${close!} `;
    });
  }

  #word(signs = awkward): string {
    const sign = (): string => (signs.length > 0 && this.#random() < 0.25 ? this.#pick(signs) : '');
    const space = (text: string): string => (text === '' ? '' : text + this.#pick(['', ' ']));
    const word = `${space(sign())}w${this.words.length}w${sign()}`;
    this.words.push(word);
    return word.replaceAll('&', '&amp;').replaceAll('<', '&lt;');
  }

  #repeat(most: number, make: () => string): string {
    return Array.from({ length: 1 + Math.floor(this.#random() * most) }, make).join('');
  }

  #pick<Item>(items: readonly Item[]): Item {
    return items[Math.floor(this.#random() * items.length)]!;
  }
}

it(`pasted HTML shows the same words in the same order, and each value under its heading (RAFTPAD_SEED=${firstSeed})`, () => {
  for (let seed = firstSeed; seed < firstSeed + runs; seed += 1) {
    const page = new Page(seed);
    const content = readClipboardHtml(`${page.blocks(2)}<hr>`);
    const { markdown } = toMarkdown(content as Exclude<typeof content, string>);
    const note = ParsedNote.of(markdown);
    const shown = new VisibleText(note).text.replace(/\b[78]\d\d[.)] /g, '');
    const words = (text: string): string[] => text.split(/\s+/).filter((word) => word !== '');
    expect(words(shown), `seed ${seed}:\n${markdown}`).toEqual(words(page.words.join(' ')));

    const headings = new Map<string, string>();
    note.tree.iterate({
      enter({ name, node }) {
        if (name !== 'TableRow') return;
        const heads = node.parent!.getChild('TableHeader')!.getChildren('TableCell');
        for (const [column, cell] of node.getChildren('TableCell').entries())
          for (const [word] of new VisibleText(note, cell).text.matchAll(/w\d+w/g))
            headings.set(word, note.textOf(heads[column]!));
      },
    });
    expect(headings, `seed ${seed}:\n${markdown}`).toEqual(page.headings);
  }
});
