/** Tells reviewers apart in the text: their suggestions have their colour, and end with their initial. */
import { StateEffect, StateField, type EditorState } from '@codemirror/state';
import { EditorView } from '@codemirror/view';
import type { CommentThread } from '../../../src/text/comment-threads.ts';

export interface ReviewerLook {
  readonly name: string;
  /** A CSS colour. */
  readonly color: string;
  readonly initials: string;
}

export interface ReviewerLooks {
  /** The colour of what the user is suggesting. */
  readonly ownColor: string;
  /** `signed` is the name in a comment's signature. */
  of(signed: string): ReviewerLook;
}

export const showReviewers = StateEffect.define<ReviewerLooks>();

/** Null until the cards have said who the people are. */
export const reviewersField = StateField.define<ReviewerLooks | null>({
  create: () => null,
  update: (looks, { effects }) => effects.find((effect) => effect.is(showReviewers))?.value ?? looks,
  provide: (field) =>
    EditorView.editorAttributes.from(field, (looks) => ({
      style: `--reviewer: ${looks?.ownColor ?? 'var(--accent)'}`,
    })),
});

/** Returns the attributes of the elements that show a suggestion. */
export function reviewerAttributes(state: EditorState, { comments }: CommentThread): Record<string, string> {
  const signed = comments[0]?.signature?.name;
  const look = signed === undefined ? undefined : state.field(reviewersField, false)?.of(signed);
  if (look === undefined) return { style: '--reviewer: var(--ink-2)' };
  return { style: `--reviewer: ${look.color}`, title: look.name, 'data-initials': look.initials };
}
