import { childAt, findAll, indexBy, valueAt, type WordElement } from './xml.ts';

interface ListLabel {
  /** Null: a bullet. */
  readonly number: number | null;
  /** The bullet, or a pattern such as `%1.%2.`. */
  readonly sign: string;
  /** False for letters, Roman numerals and labels such as `2.1`. */
  readonly fitsMarkdown: boolean;
}

/** Counts list items, because a Word file does not store their numbers. */
export class WordNumbering {
  readonly #lists: ReadonlyMap<string | undefined, WordElement>;
  readonly #definitions: ReadonlyMap<string | undefined, WordElement>;
  /** The last number of each level. Lists that share a definition continue each other. */
  readonly #counts = new Map<WordElement, number[]>();
  readonly #usedRestarts = new Set<WordElement>();

  constructor(root: WordElement | undefined) {
    this.#lists = indexBy(findAll(root, 'num'), 'numId');
    this.#definitions = indexBy(findAll(root, 'abstractNum'), 'abstractNumId');
  }

  /** Returns null if the paragraph has no label. `isCounted` false: the next item gets the same number. */
  next(listId: string | undefined, level: number, isCounted: boolean): ListLabel | null {
    const list = this.#lists.get(listId);
    const definition = this.#definitionOf(list);
    const ofLevel = (parent: WordElement | undefined): WordElement | undefined =>
      parent?.children.find(({ attributes }) => attributes.ilvl === String(level));
    const format = childAt(ofLevel(list), 'lvl') ?? ofLevel(definition);
    const sign = valueAt(format, 'lvlText') ?? '';
    if (definition === undefined || sign.trim() === '') return null;

    const counts = (this.#counts.get(definition) ?? []).slice(0, level + 1);
    const restart = childAt(ofLevel(list), 'startOverride');
    const previous = restart === undefined || this.#usedRestarts.has(restart) ? counts[level] : undefined;
    const start = Number.parseInt(valueAt(restart) ?? valueAt(format, 'start') ?? '1') || 0;
    counts[level] = previous === undefined ? start : previous + 1;
    if (isCounted) this.#counts.set(definition, counts);
    if (isCounted && restart !== undefined) this.#usedRestarts.add(restart);

    const style = valueAt(format, 'numFmt');
    if (style === 'bullet') return { number: null, sign, fitsMarkdown: true };
    return { number: counts[level], sign, fitsMarkdown: style === 'decimal' && /^\(?%\d[.)]?$/.test(sign) };
  }

  /** A definition may only refer to a list style, which another definition describes. */
  #definitionOf(list: WordElement | undefined): WordElement | undefined {
    const own = this.#definitions.get(valueAt(list, 'abstractNumId'));
    const style = valueAt(own, 'numStyleLink');
    if (style === undefined) return own;
    return [...this.#definitions.values()].find((each) => valueAt(each, 'styleLink') === style);
  }
}
