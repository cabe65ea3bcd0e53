import type { Splice } from '../../../src/notes/text/splices.ts';

/** Two people edit one note while partitioned. Each story runs with both people in each role. */
export interface Story {
  readonly name: string;
  readonly base: string;
  readonly a: readonly Action[];
  readonly b: readonly Action[];
  /** The results that are acceptable without a warning. */
  readonly right: readonly string[];
  /** Text that any other result must contain, in addition to being flagged. */
  readonly keep: readonly string[];
  /** Statements that nobody wrote. They must not appear, even in a flagged result. */
  readonly never?: readonly string[];
  /** Set if a conflict or warning would only be a nuisance. */
  readonly mustEndRight?: true;
}

/**
 * Deletes the `remove` that follows the first `after`, then types or pastes. A single word is deleted with Backspace,
 * and anything longer as a selection.
 */
export interface Action {
  readonly after: string;
  readonly remove?: string;
  readonly type?: string;
  readonly paste?: string;
}

export interface Key extends Splice {
  /** False for the first key of an action, before which the person moves the cursor. */
  readonly isAtCursor: boolean;
  /** The text after this key, if nobody else writes. */
  readonly text: string;
}

export function keysOf(base: string, actions: readonly Action[]): readonly Key[] {
  const keys: Key[] = [];
  let text = base;
  for (const action of actions) {
    for (const [position, { from, to, insert }] of splicesOf(text, action).entries()) {
      text = text.slice(0, from) + insert + text.slice(to);
      keys.push({ from, to, insert, isAtCursor: position > 0, text });
    }
  }
  return keys;
}

export function textAfter(base: string, actions: readonly Action[]): string {
  return keysOf(base, actions).at(-1)?.text ?? base;
}

function splicesOf(text: string, { after, remove = '', type = '', paste }: Action): Splice[] {
  const found = text.indexOf(after + remove);
  if (found === -1) throw new Error(`${JSON.stringify(after + remove)} is not in the text.`);
  const from = found + after.length;
  const splices: Splice[] = [];
  if (paste !== undefined || /\s/.test(remove)) splices.push({ from, to: from + remove.length, insert: paste ?? '' });
  else for (let to = from + remove.length; to > from; to--) splices.push({ from: to - 1, to, insert: '' });
  let cursor = from + (paste?.length ?? 0);
  for (const letter of type) {
    splices.push({ from: cursor, to: cursor, insert: letter });
    cursor += letter.length;
  }
  return splices;
}
