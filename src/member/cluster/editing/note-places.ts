import { ChangeSet } from '@codemirror/state';
import type { NoteSelection } from '../../../api/contract.ts';
import type { NotePlace } from '../../../network/types.ts';
import { versionId } from '../../../notes/drafts/version-id.ts';
import type { NotesState } from '../../../notes/state/state-machine.ts';
import { mapSelection, type TextSelection } from '../../../notes/text/selections.ts';
import type { MemberId } from '../../../raft/types.ts';
import type { Documents, LocalNote } from './documents.ts';

export interface NotePlacesOptions {
  readonly notes: Pick<NotesState, 'document' | 'history' | 'clock'>;
  readonly documents: Pick<Documents, 'local'>;
}

/** A position that refers to an older version stays where it is. */
const maxMissedEdits = 500;

/** Converts between selections in the local text and places, which refer to a text that other members have too. */
export class NotePlaces {
  readonly #options: NotePlacesOptions;

  constructor(options: NotePlacesOptions) {
    this.#options = options;
  }

  /** Moves a selection to the present local text. Null: not known until its editor has opened the note again. */
  present({ note, epoch, version, ...range }: NoteSelection, visitor: string | null): NoteSelection | null {
    const local = this.#options.documents.local(note);
    const moved = local?.presentSelection(epoch, version, range, visitor) ?? null;
    return local === null || moved === null ? null : { note, ...local.position(), ...moved };
  }

  /** Returns the place of a selection in the present local text. */
  placeOf({ note, anchor, head }: NoteSelection): NotePlace {
    const { notes, documents } = this.#options;
    const local = documents.local(note);
    const draft = local?.draftId ?? null;
    const confirmed = local?.confirmedSelection({ anchor, head }) ?? { anchor, head };
    return { note, version: notes.document(note)?.version ?? 0, ...(draft !== null && { draft }), ...confirmed };
  }

  /** Returns true if the text that a place refers to has not arrived yet. */
  isEarly({ note, version, draft }: NotePlace): boolean {
    const { notes, documents } = this.#options;
    const local = documents.local(note);
    if (draft !== undefined) return (local?.draftStepsSince(draft) ?? null) === null;
    // A laptop that is behind the log of its neighbour gets the newer text as a draft.
    return local?.hasDraft !== true && version > (notes.document(note)?.version ?? 0);
  }

  /** The draft of a neighbour may be the committed note of this laptop. */
  asCommitted(place: NotePlace): NotePlace {
    const { note, draft, anchor, head } = place;
    if (draft === undefined || draft !== this.#committedId(note)) return place;
    return { note, version: this.#options.notes.document(note)?.version ?? 0, anchor, head };
  }

  #committedId(note: string): string | null {
    const clock = this.#options.notes.clock(note);
    return clock === null ? null : versionId(clock);
  }

  inLocalText(local: LocalNote, owner: MemberId | null, place: NotePlace): TextSelection {
    const since = local.hasDraft ? (place.draft ?? this.#committedId(place.note)) : null;
    return local.localSelection(since === null ? place : this.#upToDraft(owner, place, since));
  }

  /** Moves a place through the edits since its version. */
  upToDate(member: MemberId, place: NotePlace): NotePlace {
    if (place.draft !== undefined) return this.#upToDraft(member, place, place.draft);
    const { notes } = this.#options;
    const version = notes.document(place.note)?.version;
    if (version === undefined || version <= place.version) return place;
    const missed = version - place.version > maxMissedEdits ? null : notes.history(place.note, place.version);
    const { anchor, head } = (missed ?? []).reduce<TextSelection>(
      (selection, { changes, editor }) => mapSelection(selection, ChangeSet.fromJSON(changes), editor === member),
      place,
    );
    return { note: place.note, version, anchor, head };
  }

  /** A place stays if the steps since its draft are unknown. Its owner then sends it again. */
  #upToDraft(member: MemberId | null, place: NotePlace, since: string): NotePlace {
    const local = this.#options.documents.local(place.note);
    const [draft, missed] = [local?.draftId ?? null, local?.draftStepsSince(since) ?? null];
    if (draft === null || missed === null) return place;
    const moved = missed.reduce<TextSelection>(
      (selection, { changes, editor }) => mapSelection(selection, changes, member !== null && editor === member),
      place,
    );
    return { ...place, ...moved, draft };
  }
}
