import { numeralOf } from './numerals.ts';
import type { WordStyles } from './styles.ts';
import { decodeSymbolText } from './symbols.ts';
import { childAt, findAll, indexBy, isOn, valueAt, type WordElement } from './xml.ts';

export interface ListLabel {
  readonly level: number;
  /** The item's number within its level, or null for a bullet. */
  readonly number: number | null;
  /** The label as Word shows it, such as `2.1`, `(b)` or `•`. */
  readonly text: string;
  /** Whether an unsupported number format was replaced with decimal numbers. */
  readonly isSimplified: boolean;
}

/** A list's definition, with the list's own overrides. */
interface ListFormat {
  readonly definition: WordElement;
  readonly levels: readonly { readonly format: WordElement | undefined; readonly restart: WordElement | undefined }[];
}

const levelCount = 9;

/** Counts list items, because a Word file does not store their numbers. */
export class WordNumbering {
  readonly #styles: WordStyles;
  readonly #lists = new Map<string | undefined, ListFormat>();
  /** The last number of each level. Lists that share a definition continue each other. */
  readonly #counts = new Map<WordElement, readonly (number | undefined)[]>();
  readonly #usedRestarts = new Set<WordElement>();

  constructor(root: WordElement | undefined, styles: WordStyles) {
    this.#styles = styles;
    const definitions = indexBy(findAll(root, 'abstractNum'), 'abstractNumId');
    const byStyle = new Map([...definitions.values()].map((each) => [valueAt(each, 'styleLink'), each]));
    for (const list of findAll(root, 'num')) {
      const own = definitions.get(valueAt(list, 'abstractNumId'));
      // A definition can be just a reference to a list style, which another definition describes.
      const definition = byStyle.get(valueAt(own, 'numStyleLink') ?? '') ?? own;
      if (definition !== undefined) this.#lists.set(list.attributes.numId ?? '', listFormatOf(list, definition));
    }
  }

  /**
   * Returns the list label for a paragraph's `pPr`, or null if it has none. If `isCounted` is false, the counter is not
   * advanced.
   */
  next(properties: WordElement | undefined, isCounted: boolean): ListLabel | null {
    const list = this.#lists.get(valueAt(this.#styles.property(properties, 'numPr', 'numId')));
    if (list === undefined) return null;
    const level = this.#levelOf(properties, list);
    const { format, restart } = list.levels[level] ?? {};
    if (format === undefined) return null;

    const counts = this.#countsAfterItem(list, level);
    if (isCounted) this.#counts.set(list.definition, counts);
    if (isCounted && restart !== undefined) this.#usedRestarts.add(restart);

    const pattern = (valueAt(format, 'lvlText') ?? '').replace(/\p{Cc}/gu, ' ').trim();
    if (pattern === '' || isOn(childAt(format, 'rPr', 'vanish'))) return null;
    if (numberFormatOf(format) === 'bullet')
      return {
        level,
        number: null,
        text: decodeSymbolText(pattern, childAt(format, 'rPr', 'rFonts')),
        isSimplified: false,
      };

    let isSimplified = false;
    const text = pattern.replace(/%([1-9])/g, (_placeholder, place: string) => {
      const depth = Number(place) - 1;
      const count = counts[depth] ?? 1;
      const own = numberFormatOf(list.levels[depth]?.format);
      // Legal numbering turns the “II” of “Article II” into the “2” of “Section 2.01”.
      const numeral = numeralOf(count, isOn(childAt(format, 'isLgl')) && own !== 'decimalZero' ? 'decimal' : own);
      isSimplified ||= numeral === null;
      return numeral ?? String(count);
    });
    return text === '' ? null : { level, number: counts[level] ?? 1, text, isSimplified };
  }

  /** Returns a paragraph's list level. The style need not specify one, because a level can refer to the style instead. */
  #levelOf(properties: WordElement | undefined, { levels }: ListFormat): number {
    const style = valueAt(properties, 'pStyle') ?? '';
    const linked = levels.findIndex(({ format }) => valueAt(format, 'pStyle') === style);
    if (linked !== -1 && childAt(properties, 'numPr', 'ilvl') === undefined) return linked;
    return Number(valueAt(this.#styles.property(properties, 'numPr', 'ilvl')) ?? 0);
  }

  #countsAfterItem({ definition, levels }: ListFormat, level: number): (number | undefined)[] {
    const restartsAfter = (inner: number, outer: number): boolean =>
      outer < Number(valueAt(levels[inner]?.format, 'lvlRestart') ?? inner);
    return levels.map(({ format, restart }, depth) => {
      const previous = this.#counts.get(definition)?.[depth];
      const start = Number.parseInt(valueAt(restart) ?? valueAt(format, 'start') ?? '') || 0;
      // If an item skips outer levels, each of those counts as having had its first item.
      if (depth < level) return restartsAfter(level, depth) ? (previous ?? start) : previous;
      if (depth > level) return restartsAfter(depth, level) ? undefined : previous;
      const restarts = restart !== undefined && !this.#usedRestarts.has(restart);
      return previous === undefined || restarts ? start : previous + 1;
    });
  }
}

function listFormatOf(list: WordElement, definition: WordElement): ListFormat {
  const overrides = indexBy(list.children, 'ilvl');
  const formats = indexBy(definition.children, 'ilvl');
  const levels = Array.from({ length: levelCount }, (_, level) => ({
    format: childAt(overrides.get(String(level)), 'lvl') ?? formats.get(String(level)),
    restart: childAt(overrides.get(String(level)), 'startOverride'),
  }));
  return { definition, levels };
}

/** A custom format is wrapped in `AlternateContent`. */
const numberFormatOf = (level: WordElement | undefined): string | undefined => valueAt(findAll(level, 'numFmt')[0]);
