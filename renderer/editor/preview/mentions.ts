/** Highlights mentions. The grammar can't find them, because where one ends depends on the names in the group. */
import { syntaxTree } from '@codemirror/language';
import { StateEffect, type EditorState, type Extension, type Transaction } from '@codemirror/state';
import { Decoration } from '@codemirror/view';
import { hasMentionSign, type GroupNames, type PersonMention } from '../../../src/markdown/agenda/mentions.ts';
import { allows } from '../../../src/markdown/node-kinds.ts';
import type { TextRange } from '../../../src/notes/text/text-range.ts';
import { delayedMarks } from './delayed-marks.ts';
import type { LinkTargets } from './note-links.ts';

/** Someone has joined or left the group, or has changed their name. */
export const namesChanged = StateEffect.define();

export const hasNewNames = ({ effects }: Transaction): boolean => effects.some((effect) => effect.is(namesChanged));

export function mentionMarks(targets: Pick<LinkTargets, 'names'>): Extension {
  return delayedMarks(
    (state, range) =>
      mentionsWithin(state, range, targets.names()).map(({ from, to, name }) => markOf(name).range(from, to)),
    hasNewNames,
  );
}

/** Returns the mentions within a range of the note. */
export function mentionsWithin(state: EditorState, range: TextRange, names: GroupNames): PersonMention[] {
  const text = state.sliceDoc(range.from, range.to);
  if (!hasMentionSign(text)) return [];
  return names
    .mentionsIn(text)
    .map(({ from, to, name }) => ({ from: range.from + from, to: range.from + to, name }))
    .filter(({ from }) => allows(syntaxTree(state).resolveInner(from, 1), 'mentions'));
}

const markOf = (name: string): Decoration => Decoration.mark({ class: 'mention', attributes: { title: name } });
