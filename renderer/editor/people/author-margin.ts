/** Draws the last author of each line in the margin. The marks are beside the text, so they never change its layout. */
import { StateEffect, StateField } from '@codemirror/state';
import type { EditorState, Extension, StateEffectType } from '@codemirror/state';
import { EditorView, layer, ViewPlugin } from '@codemirror/view';
import { splitVisitorLabel } from '../../ui/people/visitor-mark.ts';
import type { LayerMarker } from '@codemirror/view';

/** A run of whole lines by one author. */
export interface AuthorMark {
  readonly from: number;
  readonly to: number;
  readonly name: string;
  /** 0 to 8, for `--p1` to `--p9`, or null if the author has left or is unknown. */
  readonly color: number | null;
  /** Set if others have the same colour. */
  readonly initials: string | undefined;
  readonly isKnown: boolean;
  /** Visitors are styled differently, because a narrow margin shows no names. */
  readonly isVisitor: boolean;
}

/** Replaces all marks. They must be sorted, and need only cover the viewport. */
export const showAuthors: StateEffectType<readonly AuthorMark[]> = StateEffect.define<readonly AuthorMark[]>();

export function authorAt(state: EditorState, position: number): AuthorMark | null {
  return state.field(marks, false)?.find(({ from, to }) => from <= position && position <= to) ?? null;
}

const marks = StateField.define<readonly AuthorMark[]>({
  create: () => [],
  update(shown, { changes, effects }) {
    const next = effects.find((effect) => effect.is(showAuthors));
    if (next !== undefined || changes.empty) return next?.value ?? shown;
    return shown.map((mark) => ({ ...mark, from: changes.mapPos(mark.from, -1), to: changes.mapPos(mark.to, 1) }));
  },
});

/** The gap between a bar and the text, and the minimum width for showing names, in pixels. */
const distance = 38;
const nameRoom = 72;

const bars = layer({
  above: true,
  class: 'cm-authors',
  markers(view) {
    const { viewport, documentPadding, contentDOM } = view;
    const left = Math.max(2, parseFloat(getComputedStyle(contentDOM).paddingLeft) - distance);
    const markers: AuthorBar[] = [];
    let end = -Infinity;
    for (const mark of view.state.field(marks)) {
      const isUnwritten = !mark.isKnown && mark.from === mark.to;
      if (isUnwritten || mark.to < viewport.from || mark.from > viewport.to) continue;
      // Folded lines share a block, which shows the first author.
      const top = Math.max(end, view.lineBlockAt(Math.max(mark.from, viewport.from)).top);
      end = view.lineBlockAt(Math.min(mark.to, viewport.to)).bottom;
      if (end > top) markers.push(new AuthorBar(mark, { left, top: top + documentPadding.top, height: end - top }));
    }
    return markers;
  },
  update: ({ state, startState, viewportChanged }) =>
    viewportChanged || state.field(marks) !== startState.field(marks, false),
});

class AuthorBar implements LayerMarker {
  readonly #mark: AuthorMark;
  readonly #place: Readonly<Record<'left' | 'top' | 'height', number>>;

  constructor(mark: AuthorMark, place: Readonly<Record<'left' | 'top' | 'height', number>>) {
    this.#mark = mark;
    this.#place = place;
  }

  eq(other: AuthorBar): boolean {
    const a = this.#place;
    const b = other.#place;
    return this.#looksLike(other) && a.left === b.left && a.top === b.top && a.height === b.height;
  }

  draw(): HTMLElement {
    const { name, color, initials, isKnown, isVisitor } = this.#mark;
    const element = document.createElement('div');
    element.dataset['testid'] = 'line-author';
    element.className = isKnown ? 'cm-author' : 'cm-author cm-author-unknown';
    element.classList.toggle('cm-author-visitor', isVisitor);
    element.style.setProperty('--person', color === null ? 'var(--ink-3)' : `var(--p${color + 1})`);
    element.title = name;
    const [textContent, label] = splitVisitorLabel(name);
    element
      .appendChild(document.createElement('span'))
      .append(Object.assign(document.createElement('bdi'), { textContent }), label);
    if (initials !== undefined) element.appendChild(document.createElement('b')).textContent = initials;
    this.#position(element);
    return element;
  }

  update(element: HTMLElement, previous: AuthorBar): boolean {
    if (!this.#looksLike(previous)) return false;
    this.#position(element);
    return true;
  }

  #looksLike(other: AuthorBar): boolean {
    const a = this.#mark;
    const b = other.#mark;
    return (['name', 'color', 'initials', 'isKnown', 'isVisitor'] as const).every((key) => a[key] === b[key]);
  }

  #position(element: HTMLElement): void {
    const { left, top, height } = this.#place;
    Object.assign(element.style, { left: '0', top: `${top}px`, width: `${left + 3}px`, height: `${height}px` });
    element.classList.toggle('cm-author-narrow', left < nameRoom);
  }
}

const theme = EditorView.theme({
  '.cm-author': { pointerEvents: 'auto', textAlign: 'right', cursor: 'default', userSelect: 'none' },
  '.cm-author::after': {
    content: '""',
    position: 'absolute',
    inset: '3px 0 3px auto',
    borderRight: '3px solid var(--person)',
    borderRadius: '2px',
  },
  '.cm-author-unknown::after': { borderRightStyle: 'dotted', opacity: '0.5' },
  '.cm-author > span': {
    position: 'sticky',
    top: '0',
    display: 'flex',
    justifyContent: 'end',
    padding: '0 11px 0 8px',
    maxHeight: '100%',
    color: 'var(--ink-2)',
    font: '500 12px/27px var(--sans)',
    whiteSpace: 'pre',
    overflow: 'hidden',
  },
  '.cm-author bdi': { overflow: 'hidden', textOverflow: 'ellipsis' },
  '.cm-author-visitor::after': { borderRightStyle: 'double' },
  '.cm-author-visitor > span': { fontStyle: 'italic' },
  // In a narrow margin the name is only a tooltip, so the bar needs a wider hover target.
  '.cm-author-narrow > span': { visibility: 'hidden' },
  '.cm-author > b': {
    position: 'absolute',
    inset: '0 auto auto calc(100% + 3px)',
    color: 'var(--person)',
    font: '700 10px/27px var(--sans)',
    whiteSpace: 'nowrap',
    pointerEvents: 'none',
  },
  '.cm-author:not(.cm-author-narrow) > b': { display: 'none' },
  '.cm-author-narrow::before': { content: '""', position: 'absolute', inset: '0 -8px 0 0' },
});

/** Calls `changed` whenever the text, selection, viewport or marks change. */
export function authorMargin(changed: (needsMarks: boolean) => void): Extension {
  const watcher = ViewPlugin.define(() => ({
    update({ docChanged, viewportChanged, selectionSet, state, startState }) {
      const needsMarks = docChanged || viewportChanged;
      if (needsMarks || selectionSet || state.field(marks) !== startState.field(marks, false)) changed(needsMarks);
    },
  }));
  return [marks, bars, theme, watcher];
}
