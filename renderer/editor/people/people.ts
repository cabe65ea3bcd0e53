/** The cursors and selections of other people in an editor. `people-layer.ts` draws them. */
import { StateEffect, StateField } from '@codemirror/state';
import type { EditorState, StateEffectType, Transaction } from '@codemirror/state';
import { mapSelection } from '../../../src/text/selections.ts';
import { author } from '../synchronization.ts';

export interface PersonCursor {
  readonly member: string;
  readonly name: string;
  /** 0 to 8, for `--p1` to `--p9`. */
  readonly color: number;
  /** Set if others in the group have the same colour. */
  readonly initials?: string | undefined;
  readonly anchor: number;
  readonly head: number;
}

/** `moves` counts how often the person moved their cursor, excluding shifts caused by other people's edits. */
export type RemoteCursor = PersonCursor & { readonly moves: number };

/** Replaces the cursors of all other people. */
export const setRemoteCursors: StateEffectType<readonly PersonCursor[]> = StateEffect.define<readonly PersonCursor[]>();

export function remoteCursorsOf(state: EditorState): readonly RemoteCursor[] {
  return state.field(people);
}

export const people: StateField<readonly RemoteCursor[]> = StateField.define<readonly RemoteCursor[]>({
  create: () => [],
  update(shown, transaction) {
    const next = transaction.effects.find((effect) => effect.is(setRemoteCursors));
    const moved = transaction.docChanged ? shown.map((each) => moveWithText(each, transaction)) : shown;
    return next === undefined ? moved : next.value.map((each) => replaceCursor(moved, each));
  },
});

function moveWithText(cursor: RemoteCursor, transaction: Transaction): RemoteCursor {
  const isWriting = transaction.annotation(author) === cursor.member;
  const { anchor, head } = mapSelection(cursor, transaction.changes, isWriting);
  return { ...cursor, anchor, head, moves: cursor.moves + (isWriting ? 1 : 0) };
}

function replaceCursor(shown: readonly RemoteCursor[], cursor: PersonCursor): RemoteCursor {
  const before = shown.find(({ member }) => member === cursor.member);
  const isMoved = before?.head !== cursor.head || before.anchor !== cursor.anchor;
  return { ...cursor, moves: (before?.moves ?? 0) + (isMoved ? 1 : 0) };
}
