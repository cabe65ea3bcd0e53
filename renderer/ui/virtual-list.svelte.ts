import { onDestroy, tick } from 'svelte';
import { createAttachmentKey } from 'svelte/attachments';
import type { HTMLAttributes } from 'svelte/elements';
import { on } from 'svelte/events';
import { innerHeight } from 'svelte/reactivity/window';
import { rowsPerPage } from './input/navigation-keys.ts';
import { scrollAnchorOf, type RenderedRow } from './scroll-anchor.ts';
import { watchBeforeRender } from './watch.svelte.ts';

export interface VirtualListOptions<Item> {
  readonly items: () => readonly Item[];
  readonly keyOf: (item: Item) => string;
  /** The assumed height of a row that has never been rendered. */
  readonly estimatedRowPx: number;
  /** The indexes of rows that must exist even when they are scrolled out of view, such as the list's Tab stop. */
  readonly alwaysRendered?: () => readonly number[];
}

export interface VirtualRow<Item> {
  readonly item: Item;
  readonly index: number;
  /** Spread these onto the row's outermost element. */
  readonly attributes: Pick<HTMLAttributes<HTMLElement>, 'style' | 'onfocusin' | 'data-row'>;
}

interface PlacedRow extends RenderedRow {
  readonly index: number;
  readonly topPx: number;
}

/** How a list was scrolled, in terms that remain valid if its items change. */
export interface ListPosition {
  readonly scrollTop: number;
  readonly rows: readonly PlacedRow[];
  readonly heights: ReadonlyMap<string, number>;
}

/** No list has shorter rows. */
const minRowPx = 32;
/** Rows rendered beyond each edge of the window. They cover fast scrolling, and any headings between the rows. */
const overscan = 8;
const rowAttachment = createAttachmentKey();

/**
 * Renders only as many rows of a list as fit into the window. Create it while a component initialises.
 *
 * The rows stay in normal flow, and a bottom margin takes the place of the omitted ones. Unlike the usual libraries, this leaves
 * scrolling to the browser: a list can share any scroll container with other content.
 *
 * The first visible row keeps its place when a colleague's edit adds or removes rows above it. The browser's scroll anchoring is not
 * enough for that: after a fast scroll it finds no rendered row, and holds the whole list still instead.
 */
export class VirtualList<Item> {
  readonly #options: VirtualListOptions<Item>;
  // eslint-disable-next-line svelte/prefer-svelte-reactivity -- only event handlers read it
  readonly #elements = new Map<string, HTMLElement>();
  // eslint-disable-next-line svelte/prefer-svelte-reactivity -- a row is measured before it is omitted
  readonly #heights = new Map<string, number>();
  readonly #resizes = new ResizeObserver(() => requestAnimationFrame(() => this.#followScroll()));
  /** The row at the top edge of the window. */
  #topIndex = $state(0);
  /** Null until the list has been scrolled. */
  #scroller = $state.raw<Element | null>(null);
  #lastFocused = $state<string | null>(null);
  readonly #rowsPerWindow = $derived(Math.ceil((innerHeight.current ?? 0) / minRowPx));
  readonly #keys = $derived.by(() => this.#options.items().map(this.#options.keyOf));
  readonly #rows = $derived.by(() => this.#layOut(this.#renderedIndexes()));

  constructor(options: VirtualListOptions<Item>) {
    this.#options = options;
    const scrolled = ({ target }: Event): void => {
      const scroller = target instanceof Element ? target : document.documentElement;
      if (!scroller.contains(this.#elementAt(0) ?? null)) return;
      this.#scroller = scroller;
      this.#followScroll();
    };
    onDestroy(on(document, 'scroll', scrolled, { capture: true }));

    let previousKeys: readonly string[] = [];
    watchBeforeRender(
      () => this.#scroller && { scroller: this.#scroller, keys: this.#keys },
      (list) => {
        if (list === null) return;
        this.#holdAnchor(list.scroller, previousKeys, list.keys);
        previousKeys = list.keys;
      },
    );
  }

  get rows(): readonly VirtualRow<Item>[] {
    return this.#rows;
  }

  /** The index of the row that last had the focus, or -1. */
  get focusedIndex(): number {
    return this.#lastFocused === null ? -1 : this.#keys.indexOf(this.#lastFocused);
  }

  /** Renders a row and scrolls it into view. Returns undefined if there is no such row. */
  async reveal(index: number): Promise<HTMLElement | undefined> {
    if (index < 0) return undefined;
    this.#topIndex = clamp(this.#topIndex, index - this.#rowsPerWindow, index);
    await tick();
    const element = this.#elementAt(index);
    element?.scrollIntoView({ block: 'nearest' });
    return element;
  }

  positionIn(scroller: Element): ListPosition {
    return { scrollTop: scroller.scrollTop, rows: this.#rowsIn(scroller, this.#keys), heights: this.#heights };
  }

  /** Scrolls to the position of an earlier list, so that the same rows are in the same place. */
  async restore(scroller: Element, { scrollTop, rows, heights }: ListPosition): Promise<void> {
    for (const [key, height] of heights) this.#heights.set(key, height);
    const anchor = scrollTop > 0 ? scrollAnchorOf(rows, this.#keys) : undefined;
    const element = anchor && (await this.reveal(this.#keys.indexOf(anchor.key)));
    if (anchor === undefined || element === undefined) scroller.scrollTop = scrollTop;
    else scroller.scrollTop += element.getBoundingClientRect().top - anchor.topPx;
  }

  #renderedIndexes(): number[] {
    const total = this.#keys.length;
    const count = Math.min(total, this.#rowsPerWindow + 2 * overscan);
    const first = clamp(this.#topIndex - overscan, 0, total - count);
    // Scrolling must not remove the focus, end a drag, or change where Tab and the navigation keys lead.
    const aroundFocus = indexesFrom(
      this.focusedIndex - rowsPerPage,
      this.focusedIndex === -1 ? 0 : 2 * rowsPerPage + 1,
    );
    return [0, total - 1, ...indexesFrom(first, count), ...aroundFocus, ...(this.#options.alwaysRendered?.() ?? [])]
      .filter((index, position, all) => index >= 0 && index < total && all.indexOf(index) === position)
      .sort((a, b) => a - b);
  }

  #layOut(indexes: readonly number[]): VirtualRow<Item>[] {
    const items = this.#options.items();
    return indexes.map((index, position) => {
      const item = items[index] as Item;
      const key = this.#options.keyOf(item);
      const omitted = this.#keys.slice(index + 1, indexes[position + 1]);
      const attributes = {
        'data-row': key,
        style: `margin-bottom: ${omitted.reduce((sum, each) => sum + this.#heightOf(each), 0)}px`,
        onfocusin: () => (this.#lastFocused = key),
        [rowAttachment]: this.#register,
      };
      return { item, index, attributes };
    });
  }

  readonly #register = (element: HTMLElement): (() => void) => {
    const key = element.dataset['row'] ?? '';
    this.#elements.set(key, element);
    this.#resizes.observe(element);
    return () => {
      this.#resizes.unobserve(element);
      // A row that moves below another heading may already have a new element.
      if (this.#elements.get(key) === element) this.#elements.delete(key);
    };
  };

  /** Call this while the DOM still shows the rows of `before`. */
  #holdAnchor(scroller: Element, before: readonly string[], after: readonly string[]): void {
    const edgePx = topEdgeOf(scroller);
    const rows = this.#rowsIn(scroller, before);
    // While the start of the list is in view, new rows should appear there.
    const anchor = (rows[0]?.topPx ?? edgePx) < edgePx ? scrollAnchorOf(rows, after) : undefined;
    if (anchor === undefined) return;
    this.#topIndex += after.indexOf(anchor.key) - anchor.index;
    queueMicrotask(() => {
      const slipPx = (this.#elements.get(anchor.key)?.getBoundingClientRect().top ?? anchor.topPx) - anchor.topPx;
      if (Math.abs(slipPx) >= 1) scroller.scrollTop += slipPx;
    });
  }

  #rowsIn(scroller: Element, keys: readonly string[]): PlacedRow[] {
    const edgePx = topEdgeOf(scroller);
    return keys.flatMap((key, index) => {
      const box = this.#elements.get(key)?.getBoundingClientRect();
      if (box === undefined) return [];
      return { key, index, topPx: box.top, isVisible: box.bottom > edgePx && box.top < edgePx + scroller.clientHeight };
    });
  }

  #followScroll(): void {
    const firstRow = this.#elementAt(0)?.getBoundingClientRect();
    if (firstRow === undefined || firstRow.height === 0) return; // the list is empty or hidden
    for (const [key, element] of this.#elements) this.#heights.set(key, element.getBoundingClientRect().height);
    let bottomPx = firstRow.top;
    const index = this.#keys.findIndex((key) => (bottomPx += this.#heightOf(key)) > 0);
    this.#topIndex = index === -1 ? this.#keys.length : index;
  }

  #heightOf(key: string): number {
    return this.#heights.get(key) ?? this.#options.estimatedRowPx;
  }

  #elementAt(index: number): HTMLElement | undefined {
    // After the component is destroyed, its items can no longer be read.
    return this.#elements.size === 0 ? undefined : this.#elements.get(this.#keys[index] ?? '');
  }
}

const topEdgeOf = (scroller: Element): number => Math.max(0, scroller.getBoundingClientRect().top);
const indexesFrom = (first: number, length: number): number[] => Array.from({ length }, (_, offset) => first + offset);
const clamp = (value: number, min: number, max: number): number => Math.max(min, Math.min(max, value));
