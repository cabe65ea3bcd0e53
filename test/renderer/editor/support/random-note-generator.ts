/**
 * Reference definitions to append to a note, so that references stay valid when a keystroke removes another definition.
 * The filler lines keep the cursor away from them.
 */
export const appendix = `\n\n${'o\n'.repeat(12)}\n[hut]: x.org\n\n[^1]: o\n\n[^map]: o`;

const picture = `attachments/${'a'.repeat(64)}.png`;

/**
 * Random notes built from nested constructs. Their words contain letters and punctuation, but nothing that could become
 * a mark.
 */
export class RandomNoteGenerator {
  readonly #random: () => number;
  #definitions = 0;

  constructor(random: () => number) {
    this.#random = random;
  }

  pick<Item>(items: readonly Item[]): Item {
    return items[Math.floor(this.#random() * items.length)]!;
  }

  note(): string {
    const frontMatter = this.#random() < 0.05 ? '---\nplace: hut\n---\n\n' : '';
    const text = frontMatter + this.#blocks(2).join('\n');
    return /\[(?:hut|\^\w+)\](?!\()/.test(text) ? text + appendix : text;
  }

  #some<Item>(most: number, make: (index: number) => Item): Item[] {
    return Array.from({ length: 1 + Math.floor(this.#random() * most) }, (_, index) => make(index));
  }

  #word(): string {
    return this.pick(['tea', 'Ana', 'o', 'map', 'budget', '会议', 'done.', '“yes”', '好。']);
  }

  #text(outer: readonly string[] = []): string {
    return this.#some(outer.length === 0 ? 3 : 2, () => this.#inline(outer)).join(' ');
  }

  #inline(outer: readonly string[]): string {
    if (this.#random() < 0.4 + 0.2 * outer.length) return this.#word();
    const pairs = [
      ['bold', '**', '**'],
      ['bold', '__', '__'],
      ['italic', '*', '*'],
      ['italic', '_', '_'],
      ['struck', '~~', '~~'],
      ['highlight', '==', '=='],
      ['script', '<sub>', '</sub>'],
      ['script', '<sup>', '</sup>'],
      ['comment', '%%', '%%'],
      ['link', '[', '](https://example.org)'],
      ['link', '[', '][hut]'],
    ] as const;
    const [kind, open, close] = this.pick(pairs);
    if (this.#random() < 0.7 && !outer.includes(kind)) return open + this.#text([...outer, kind]) + close;
    const literals = ['`npm test`', '`a`', '$ab$', '&eacute;', '\\,', 'a<br>b'];
    const links = [
      ...['[[Plan]]', '[[Plan|the map]]', '![[Plan]]', '[hut]', '[hut][]', '[^1]', '[^map]', '^[an aside]'],
      ...['![hut](https://example.org/a.png)', `![hut|300](${picture})`, '![tea][hut]'],
      ...['<https://example.org>', 'www.example.org', '#trip'],
    ];
    return this.pick(outer.includes('link') || this.#random() < 0.5 ? literals : links);
  }

  #blocks(depth: number): string[] {
    return this.#some(depth + 1, () => this.#block(depth)).flatMap((lines, index) =>
      index === 0 ? lines : ['', ...lines],
    );
  }

  #block(depth: number): string[] {
    const row = (): string => `| ${this.#inline([])} | ${this.#text()} |`;
    const leaves = [
      () => this.#some(2, () => this.#text()),
      () => [`${this.pick(['#', '###'])} ${this.#text()}`],
      () => [this.#text(), this.pick(['===', '---'])],
      () => [row(), '| --- | :-: |', ...this.#some(2, row)],
      () => this.pick([['```js', 'let a', '  b', '```'], ['$$', 'a b', '$$'], ['***']]),
      () =>
        this.pick([
          ['%%', this.#text(['comment']), '', this.#word(), '%%'],
          [`%%${this.#word()}`, '', `${this.#word()}%%`],
        ]),
      () =>
        this.pick([
          [`${this.#text()} ^abc`],
          [`${this.#text()}\\`, this.#text()],
          [`[way${(this.#definitions += 1)}]: x.org`],
        ]),
      () => [`${this.pick(['[^1]:', '[^map]:'])} ${this.#text()}`, ...this.pick([[], ['', `    ${this.#text()}`]])],
    ];
    const quote = (): string[] =>
      [...this.pick([[], [], [`[!tip] ${this.#word()}`]]), ...this.#blocks(depth - 1)].map((line) =>
        `> ${line}`.trimEnd(),
      );
    const list = (): string[] => this.#list(depth - 1);
    return this.pick(depth > 0 ? [...leaves, quote, list, list, list] : leaves)();
  }

  #list(depth: number): string[] {
    const isNumbered = this.#random() < 0.3;
    const hasBoxes = this.#random() < 0.3;
    return this.#some(3, (index) => {
      const marker = isNumbered ? `${index + 1}. ` : '- ';
      const box = hasBoxes ? this.pick(['[ ] ', '[x] ']) : '';
      const below = this.pick([
        () => [],
        () => [],
        () => (depth < 0 ? [] : this.#list(depth - 1)),
        () => ['', ...this.#block(0)],
      ])();
      return [marker + box + this.#text(), ...below.map((line) => line && ' '.repeat(marker.length) + line)];
    }).flat();
  }
}
