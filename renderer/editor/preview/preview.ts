import { RangeSet, StateEffect } from '@codemirror/state';
import type { Line, Range, RangeValue, SelectionRange, Text } from '@codemirror/state';
import { Decoration, EditorView } from '@codemirror/view';
import type { BlockWrapper, DecorationSet } from '@codemirror/view';
import type { SyntaxNodeRef } from '@lezer/common';
import { hasRightToLeft } from '../../../src/markdown/direction.ts';
import { hiddenMarksOf } from '../../../src/markdown/hidden-marks.ts';
import type { ParsedNote } from '../../../src/markdown/parsed-note.ts';
import { parsedNoteOf } from '../../../src/markdown/typing/syntax.ts';
import { shiftedNumbers, type ItemNumbers } from '../suggesting/shifted-numbers.ts';
import { replacementText } from './replacement-text.ts';

const hidden = Decoration.replace({});
const directionOfText = Decoration.line({ class: 'cm-own-direction', attributes: { dir: 'auto' } });

export const refreshPreview = StateEffect.define();

/** The decorations of one block. `start` was its position when they were made. */
export interface BlockDecorations {
  readonly start: number;
  readonly decorations: readonly Range<Decoration>[];
  readonly hidden: readonly Range<Decoration>[];
  readonly tables: readonly Range<BlockWrapper>[];
}

/** Collects the decorations of the visible text. */
export class Preview {
  readonly doc: Text;
  readonly note: ParsedNote;
  /** False for a view without a cursor. */
  readonly isEditable: boolean;
  readonly #view: EditorView;
  readonly #touching: readonly SelectionRange[];
  readonly #decorations: Range<Decoration>[] = [];
  readonly #hidden: Range<Decoration>[] = [];
  readonly #tables: Range<BlockWrapper>[] = [];
  /** Nodes at the border of two visible ranges are visited twice. */
  readonly #done = new Set<string>();
  readonly #awaited = new Set<Promise<unknown>>();

  /** `touching` lists the selection ranges that reveal the marks they touch. */
  constructor(view: EditorView, touching: readonly SelectionRange[]) {
    this.#view = view;
    this.#touching = touching;
    this.doc = view.state.doc;
    this.note = parsedNoteOf(view.state);
    this.isEditable = view.state.facet(EditorView.editable);
  }

  get shiftedNumbers(): ItemNumbers {
    return this.#view.state.facet(shiftedNumbers);
  }

  get isReadOnly(): boolean {
    return this.#view.state.readOnly;
  }

  /** True if the cursor or a selection touches this part of the text. */
  isTouched(from: number, to: number): boolean {
    return this.#touching.some((range) => range.from <= to && range.to >= from);
  }

  isLineTouched(position: number): boolean {
    const { from, to } = this.doc.lineAt(position);
    return this.isTouched(from, to);
  }

  add(decoration: Decoration, from: number, to = from): void {
    this.#decorations.push(decoration.range(from, to));
  }

  /**
   * Hides text, or shows `replacement` instead, as an atomic range.
   *
   * Line breaks are kept. If a plugin replaces one, CodeMirror throws mid-update and then scrambles the text.
   */
  hide(from: number, to: number, replacement = hidden): void {
    for (let at = from; at < to;) {
      const end = Math.min(to, this.doc.lineAt(at).to);
      if (at < end) {
        this.#decorations.push((at === from ? replacement : hidden).range(at, end));
        this.#hidden.push(hidden.range(at, end));
      }
      at = end + 1;
    }
  }

  /** Hides the marks that readers do not see, unless the cursor touches `range`. */
  hideMarks(node: SyntaxNodeRef, range: Pick<Line, 'from' | 'to'> = node): void {
    if (this.isTouched(range.from, range.to)) return;
    for (const { from, to, shown } of hiddenMarksOf(node, this.note))
      this.hide(from, to, shown === '' ? hidden : replacementText(shown));
  }

  /** Makes a range atomic for the cursor, even though it spans several decorations. */
  skip(from: number, to: number): void {
    this.#hidden.push(hidden.range(from, to));
  }

  wrap(wrapper: BlockWrapper, from: number, to: number): void {
    this.#tables.push(wrapper.range(from, to));
  }

  /** Decorates the text again when a missing part has loaded. If loading fails, the text stays as it is. */
  repeatAfter(loading: Promise<unknown>): void {
    if (this.#awaited.has(loading)) return;
    this.#awaited.add(loading);
    loading.then(
      () => this.#view.dispatch({ effects: refreshPreview.of(null) }),
      () => undefined,
    );
  }

  /** Calls `visit` for each visible line between two positions. */
  eachLine(from: number, to: number, visit: (line: Line) => void): void {
    const { viewport } = this.#view;
    const end = Math.min(to, viewport.to);
    for (let at = Math.max(from, viewport.from); at <= end;) {
      const line = this.doc.lineAt(at);
      visit(line);
      at = line.to + 1;
    }
  }

  /** Returns false if this part was decorated before. */
  isFirstVisit(name: string, from: number, to: number): boolean {
    const key = `${name} ${from} ${to}`;
    if (this.#done.has(key)) return false;
    this.#done.add(key);
    return true;
  }

  /** Returns the decorations that `decorate` adds to the block at `start`. */
  record(start: number, decorate: () => void): BlockDecorations {
    const decorations = this.#decorations.length;
    const hidden = this.#hidden.length;
    const tables = this.#tables.length;
    decorate();
    return {
      start,
      decorations: this.#decorations.slice(decorations),
      hidden: this.#hidden.slice(hidden),
      tables: this.#tables.slice(tables),
    };
  }

  /** Adds recorded decorations to their block, which is at `start` now. */
  replay(start: number, look: BlockDecorations): void {
    const distance = start - look.start;
    const copy = <Value extends RangeValue>(ranges: readonly Range<Value>[], target: Range<Value>[]): void => {
      for (const { from, to, value } of ranges) target.push(value.range(from + distance, to + distance));
    };
    copy(look.decorations, this.#decorations);
    copy(look.hidden, this.#hidden);
    copy(look.tables, this.#tables);
  }

  /** Gives lines that contain Hebrew or Arabic their own text direction. */
  markDirection(from: number, to: number): void {
    this.eachLine(from, to, (line) => {
      if (hasRightToLeft(line.text)) this.add(directionOfText, line.from);
    });
  }

  finish(): { decorations: DecorationSet; hidden: DecorationSet; tables: RangeSet<BlockWrapper> } {
    return {
      decorations: Decoration.set(this.#decorations, true),
      hidden: Decoration.set(this.#hidden, true),
      tables: RangeSet.of(this.#tables, true),
    };
  }
}
