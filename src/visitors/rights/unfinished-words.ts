/**
 * The host has to check every keystroke, but `#camp` may be the start of `#campfire`, and `%%` may be in a code span that
 * is not closed yet. So it remembers what it took away from a keystroke, and judges the next ones as if it had not.
 *
 *     typed     #cam     p         f         ire              #cam     p         space
 *     note      #cam     \#camp    #campf    #campfire        #cam     \#camp    camp, and the visitor is told why
 */
import { ChangeSet, type Text } from '@codemirror/state';
import { isAtTag } from '../../markdown/tags/tag-at-cursor.ts';
import type { LocalNote } from '../../notebook/editing/documents.ts';
import { changesToJson } from '../../notes/text/change-json.ts';
import { splicesOf } from '../../text/allowed-part.ts';
import { diffText } from '../../text/text-diff.ts';
import type { EditReview } from './edit-review.ts';

/** What the host changed about a visitor's latest keystrokes. */
export interface Correction {
  /** Turns the note into what the visitor typed. */
  readonly undo: ChangeSet;
  /** Whether it only escapes an unfinished tag, which the visitor does not notice. */
  readonly isEscape: boolean;
}

export interface TypedEdit {
  readonly before: Text;
  readonly changes: ChangeSet;
  /** The edit's last update, as the visitor made it. */
  readonly lastUpdate: ChangeSet;
  readonly earlier: Correction | null;
  /** See `EditRules.tags`. */
  readonly tags: readonly string[];
}

export type TypingReview = EditReview & { readonly correction: Correction | null };
type Check = (changes: ChangeSet) => Generator<void, EditReview>;

/** Like `check`, but takes the earlier correction into account. Whatever it keeps has passed `check`. */
export function* reviewTyping(edit: TypedEdit, check: Check): Generator<void, TypingReview> {
  const { before, changes, earlier } = edit;
  const cursor = cursorAfter(edit);
  const resumed = earlier !== null && continues(edit, earlier, cursor) ? earlier : null;
  const undo = resumed?.undo.map(changes, true) ?? ChangeSet.empty(changes.newLength);
  const wanted = resumed === null ? changes : changes.compose(undo);
  const review = yield* check(wanted);
  if (review.refused === null) return { ...review, kept: resumed && wanted, correction: null };

  const typed = wanted.apply(before);
  const escape = cursor === null ? null : escapeOfTag(typed, undo.mapPos(cursor, 1), edit.tags);
  if (escape !== null && (yield* check(wanted.compose(escape))).refused === null) {
    const isEscaped = resumed !== null && escape.apply(typed).eq(changes.apply(before));
    const correction = { undo: escape.invert(typed), isEscape: true };
    return { refused: null, kept: isEscaped ? null : wanted.compose(escape), correction };
  }

  // The visitor has already been told about a visible correction.
  const final = resumed?.isEscape === false ? yield* check(changes) : review;
  if (cursor === null) return { ...final, correction: null };
  return { ...final, correction: { undo: diffText((final.kept ?? changes).apply(before), typed), isEscape: false } };
}

/** Returns the end of the edit if its last update looks like a keystroke, and null for a paste or a command. */
function cursorAfter({ changes, lastUpdate }: TypedEdit): number | null {
  const [key, ...others] = splicesOf(lastUpdate);
  const last = splicesOf(changes).at(-1);
  if (key === undefined || last === undefined || others.length > 0 || /.[#\s]|#./s.test(key.insert)) return null;
  return changes.mapPos(last.to, 1);
}

/** An escape is undone unless the edit deletes it. Any other correction needs more typing, later in its line. */
function continues({ before, changes }: TypedEdit, { undo, isEscape }: Correction, cursor: number | null): boolean {
  const corrected = splicesOf(undo).at(-1)?.to;
  if (isEscape && corrected !== undefined)
    return splicesOf(changes).every(({ from, to }) => to <= corrected - '\\#'.length || from >= corrected);
  if (cursor === null || corrected === undefined) return false;
  const lineEnd = before.lineAt(corrected).to;
  return splicesOf(changes).every(({ from, to }) => from === to && corrected <= from && to <= lineEnd);
}

/** Replaces the `#` as well, so that it counts as newly typed once the escape is undone. */
function escapeOfTag(text: Text, cursor: number, tags: readonly string[]): ChangeSet | null {
  const line = text.lineAt(cursor);
  const from = line.from + line.text.slice(0, cursor - line.from).lastIndexOf('#');
  const isInTag = from >= line.from && tags.some((tag) => isAtTag(text, { anchor: cursor, head: cursor }, tag));
  return isInTag ? ChangeSet.of({ from, to: from + 1, insert: '\\#' }, text.length) : null;
}

/** Keeps each visitor's latest correction while other people edit the note. */
export class Corrections {
  readonly #latest = new WeakMap<object, Correction & { session: LocalNote; epoch: string; version: number }>();

  /** Call this just after the edit has been applied. */
  set(visitor: object, session: LocalNote, correction: Correction | null): void {
    if (correction?.undo.length !== session.text.length) this.#latest.delete(visitor);
    else this.#latest.set(visitor, { ...correction, session, ...session.position() });
  }

  /** Returns the correction, mapped to the current text. Null if someone has since changed the corrected text itself. */
  of(visitor: object, session: LocalNote): Correction | null {
    const latest = this.#latest.get(visitor);
    if (latest?.session !== session) return null;
    const { epoch, version, isEscape } = latest;
    const update = { clientId: 'correction', changes: changesToJson(latest.undo), continues: false };
    const undo = session.preview(epoch, version, [update]);
    if (typeof undo === 'string') return null;
    const growth = ({ length, newLength }: ChangeSet): number => newLength - length;
    return growth(undo) === growth(latest.undo) ? { undo, isEscape } : null;
  }
}
