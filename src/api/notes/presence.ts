import { z } from 'zod';
import { noteId, offset } from '../shared/parameters.ts';

/** A selection in the local text of an open note, at `version` of `epoch` as in `notes.push`. */
const noteSelection = z
  .object({
    note: noteId,
    epoch: z.string().max(64),
    version: z.number().int().min(0),
    anchor: offset,
    head: offset,
  })
  .strict();

export const presenceMethods = {
  /**
   * Tells the other members which note the window shows, and the selection in it. Null: none. This also ends when the
   * connection closes.
   */
  'presence.show': z.object({ selection: noteSelection.nullable() }).strict(),
  /**
   * Returns the text of an open note that other members have inserted since a committed version. Returns none if the version
   * is too old.
   */
  'notes.insertedSince': z.object({ note: noteId, version: z.number().int().min(0) }).strict(),
} as const;

export interface PresenceResults {
  /** `version`: the committed version of the note. Null: no note is shown, or it is not committed yet. */
  'presence.show': { version: number | null };
  'notes.insertedSince': InsertedText;
}

export type NoteSelection = z.output<typeof noteSelection>;

/** Another person who looks at a note. */
export interface PersonLine {
  /** For a visitor: the member that serves the visit. */
  readonly member: string;
  /** Present for a person in a browser. The ID is unique within `member`. Nothing proves the name. */
  readonly visitor?: { readonly id: string; readonly name: string };
  readonly note: string;
  /** Refers to `version` of the local text. The cursor is at `head`. Null: this client does not have the note open. */
  readonly selection: Omit<NoteSelection, 'note'> | null;
}

/** Ranges of `version` of the local text, in order. `by`: the member that inserted the text. */
export interface InsertedText {
  readonly epoch: string;
  readonly version: number;
  readonly ranges: readonly { readonly from: number; readonly to: number; readonly by: string }[];
}
