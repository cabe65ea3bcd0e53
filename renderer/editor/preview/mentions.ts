/**
 * Highlights mentions in the viewport. The grammar can't find them, because where one ends depends on the names in the
 * group. A keystroke only maps the existing marks, and the rescan follows shortly afterwards.
 */
import { syntaxTree } from '@codemirror/language';
import { StateEffect, type EditorState, type Extension, type Transaction } from '@codemirror/state';
import { Decoration, ViewPlugin, type DecorationSet, type EditorView, type ViewUpdate } from '@codemirror/view';
import { hasMentionSign, type GroupNames, type PersonMention } from '../../../src/markdown/agenda/mentions.ts';
import { allows } from '../../../src/markdown/node-kinds.ts';
import type { SourceRange } from '../../../src/markdown/parsed-note.ts';
import type { LinkTargets } from './note-links.ts';

/** Someone has joined or left the group, or has changed their name. */
export const namesChanged = StateEffect.define();

export const hasNewNames = ({ effects }: Transaction): boolean => effects.some((effect) => effect.is(namesChanged));

export function mentionMarks(targets: Pick<LinkTargets, 'names'>): Extension {
  return ViewPlugin.define((view) => new MentionMarks(view, targets), { decorations: ({ marks }) => marks });
}

/** Returns the mentions within a range of the note. */
export function mentionsWithin(state: EditorState, range: SourceRange, names: GroupNames): PersonMention[] {
  const text = state.sliceDoc(range.from, range.to);
  if (!hasMentionSign(text)) return [];
  return names
    .mentionsIn(text)
    .map(({ from, to, name }) => ({ from: range.from + from, to: range.from + to, name }))
    .filter(({ from }) => allows(syntaxTree(state).resolveInner(from, 1), 'mentions'));
}

const delayMs = 120;

class MentionMarks {
  marks: DecorationSet = Decoration.none;
  readonly #view: EditorView;
  readonly #targets: Pick<LinkTargets, 'names'>;
  #timer: ReturnType<typeof setTimeout> | undefined;

  constructor(view: EditorView, targets: Pick<LinkTargets, 'names'>) {
    this.#view = view;
    this.#targets = targets;
    this.#markLater();
  }

  update({ changes, docChanged, viewportChanged, startState, state, transactions }: ViewUpdate): void {
    if (docChanged) this.marks = this.marks.map(changes);
    const hasOtherText = docChanged || viewportChanged || syntaxTree(startState) !== syntaxTree(state);
    if (hasOtherText || transactions.some(hasNewNames)) this.#markLater();
  }

  destroy(): void {
    clearTimeout(this.#timer);
  }

  #markLater(): void {
    this.#timer ??= setTimeout(() => {
      this.#timer = undefined;
      this.#mark();
    }, delayMs);
  }

  #mark(): void {
    const view = this.#view;
    // A new element around the composed word would end the composition.
    if (view.composing) return this.#markLater();
    const mentions = view.visibleRanges.flatMap((range) => mentionsWithin(view.state, range, this.#targets.names()));
    if (this.#isMarked(mentions)) return;
    this.marks = Decoration.set(mentions.map(({ from, to, name }) => markOf(name).range(from, to)));
    view.dispatch({});
  }

  #isMarked(mentions: readonly PersonMention[]): boolean {
    const mark = this.marks.iter();
    for (const { from, to, name } of mentions) {
      if (mark.from !== from || mark.to !== to || mark.value?.eq(markOf(name)) !== true) return false;
      mark.next();
    }
    return mark.value === null;
  }
}

const markOf = (name: string): Decoration => Decoration.mark({ class: 'mention', attributes: { title: name } });
