/** Open questions are what a merge leaves for people to decide: merge warnings and conflicts. */
import type { EditorState } from '@codemirror/state';
import type { TextRange } from '../../../src/notes/text/text-range.ts';
import { warningsField, type WarningCard } from './merge-warnings.ts';
import { conflictsField, type ConflictCard } from './conflicts.ts';

export type QuestionCard = WarningCard | ConflictCard;

export function questionsOf(state: EditorState): QuestionCard[] {
  return [...state.field(warningsField), ...state.field(conflictsField)].sort((a, b) => a.from - b.from);
}

/** Returns the first question whose text touches a range. */
export function questionAt(state: EditorState, { from, to }: TextRange): QuestionCard | undefined {
  const touches = (start: number, end: number): boolean => start <= to && from <= end;
  return questionsOf(state).find((card) =>
    'warning' in card
      ? touches(card.from, card.to)
      : touches(card.from, card.versions.firstTo) || touches(card.versions.heading.from, card.to),
  );
}
