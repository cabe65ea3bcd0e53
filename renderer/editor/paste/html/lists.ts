/** Reads list markers, which every app encodes differently. */
import type { Item } from '../../../../src/markdown/writing/content.ts';
import { attribute, childrenOf, classesOf, find, integerAttribute, textOf, type HtmlElement } from './elements.ts';
import type { Style } from './styles.ts';

type Marker = Pick<Item, 'number' | 'isTicked' | 'level'>;

/** Counts the items of one `ul` or `ol`. */
export class ListCounter {
  readonly level: number;
  readonly #isNumbered: boolean;
  readonly #step: 1 | -1;
  #next: number;

  /** `outer` is a list that contains this one directly, without an item between them. */
  constructor(list: HtmlElement, outer: ListCounter | null) {
    this.level = integerAttribute(list, 'data-indent') ?? (outer === null ? 0 : outer.level + 1);
    this.#isNumbered = list.tagName === 'ol';
    this.#step = attribute(list, 'reversed') === null ? 1 : -1;
    this.#next = integerAttribute(list, 'start') ?? (this.#step === 1 ? 1 : childrenOf(list, 'li').length);
  }

  markerOf(item: HtmlElement): Marker {
    const number = integerAttribute(item, 'value') ?? this.#next;
    this.#next = number + this.#step;
    const named = integerAttribute(item, 'data-aria-level') ?? integerAttribute(item, 'aria-level');
    const indent = Number(/\bql-indent-(\d)/.exec(classesOf(item))?.[1] ?? 0);
    const isNumbered = this.#isNumbered && (attribute(item, 'data-list') ?? 'ordered') === 'ordered';
    const level = named === null ? this.level + indent : named - 1;
    return { number: isNumbered ? number : null, isTicked: checkboxStateOf(item), level };
  }
}

export function checkboxStateOf(item: HtmlElement): boolean | null {
  const state = ['aria-checked', 'data-checked', 'data-list'].map((name) => attribute(item, name)).join(' ');
  if (/\b(?:true|checked|false|unchecked)\b/.test(state)) return /\b(?:true|checked)\b/.test(state);
  const box = ownCheckbox(item);
  return box === null ? null : attribute(box, 'checked') !== null;
}

function ownCheckbox(element: HtmlElement): HtmlElement | null {
  for (const child of childrenOf(element)) {
    if (child.tagName === 'input' && attribute(child, 'type') === 'checkbox') return child;
    const box = /^(?:ul|ol|table)$/.test(child.tagName) ? null : ownCheckbox(child);
    if (box !== null) return box;
  }
  return null;
}

/** Word writes an item as a paragraph that begins with its bullet or number. */
export class WordLists {
  /**
   * The last number at each level, by list. Markdown has no lettered or Roman numbering, so we count those items
   * instead.
   */
  readonly #counts = new Map<string, number[]>();

  /** Returns null if the element is not a list item. */
  markerOf(paragraph: HtmlElement, style: Style): Marker | null {
    const [, list, depth] = /^(l\d+) +level(\d)/.exec(style.get('mso-list') ?? '') ?? [];
    if (list === undefined || paragraph.tagName !== 'p') return null;
    const label = find(paragraph, (each) => /mso-list:\s*ignore/i.test(attribute(each, 'style') ?? ''));
    if (label === null) return null;
    const sign = textOf(label).trim();
    const level = Math.max(0, Number(depth) - 1);
    const counts = (this.#counts.get(list) ?? []).slice(0, level + 1);
    counts[level] = Number(/(\d{1,9})\D*$/.exec(sign)?.[1] ?? (counts[level] ?? 0) + 1);
    this.#counts.set(list, counts);
    const isNumbered = /\d|\p{L}[.)、）]/u.test(sign);
    return { number: isNumbered ? counts[level] : null, isTicked: /[☐☑☒]/.test(sign) ? sign !== '☐' : null, level };
  }
}
