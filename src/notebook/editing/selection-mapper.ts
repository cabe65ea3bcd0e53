import { ChangeSet } from '@codemirror/state';
import type { NoteSelection } from '../../api/contract.ts';
import type { SharedSelection } from '../../network/types.ts';
import { versionId } from '../../sync/drafts/version-id.ts';
import type { NotesState } from '../../notes/state/state-machine.ts';
import { mapSelection, type TextSelection } from '../../text/selections.ts';
import type { MemberId } from '../../raft/types.ts';
import type { Documents, LocalNote } from './documents.ts';

export interface SelectionMapperOptions {
  readonly notes: Pick<NotesState, 'document' | 'find'>;
  readonly documents: Pick<Documents, 'local'>;
}

/** A position that is more than this many edits out of date is left unmapped. */
const maxMissedEdits = 500;

/**
 * Converts between selections in the local text and `SharedSelection`s, which refer to a version that other members also
 * have.
 */
export class SelectionMapper {
  readonly #options: SelectionMapperOptions;

  constructor(options: SelectionMapperOptions) {
    this.#options = options;
  }

  /**
   * Maps a selection to the current local text. Returns null if that is impossible until its editor reopens the note.
   */
  present({ note, epoch, version, ...range }: NoteSelection, visitor: string | null): NoteSelection | null {
    const local = this.#options.documents.local(note);
    const moved = local?.presentSelection(epoch, version, range, visitor) ?? null;
    return local === null || moved === null ? null : { note, ...local.position(), ...moved };
  }

  /** Converts a selection in the current local text to a `SharedSelection`. */
  placeOf({ note, anchor, head }: NoteSelection): SharedSelection {
    const { notes, documents } = this.#options;
    const local = documents.local(note);
    const draft = local?.draftId ?? null;
    const confirmed = local?.confirmedSelection({ anchor, head }) ?? { anchor, head };
    return { note, version: notes.document(note)?.version ?? 0, ...(draft !== null && { draft }), ...confirmed };
  }

  /** Returns true if the text that a place refers to has not arrived yet. */
  isEarly({ note, version, draft }: SharedSelection): boolean {
    const { notes, documents } = this.#options;
    const local = documents.local(note);
    if (draft !== undefined) return (local?.draftStepsSince(draft) ?? null) === null;
    // A laptop whose log lags behind its neighbour's receives the newer text as a draft.
    return local?.hasDraft !== true && version > (notes.document(note)?.version ?? 0);
  }

  /** Converts a place in a neighbour's draft to one in the committed note, if the two versions are identical. */
  asCommitted(place: SharedSelection): SharedSelection {
    const { note, draft, anchor, head } = place;
    if (draft === undefined || draft !== this.#committedId(note)) return place;
    return { note, version: this.#options.notes.document(note)?.version ?? 0, anchor, head };
  }

  #committedId(note: string): string | null {
    const vector = this.#options.notes.find(note)?.vector ?? null;
    return vector === null ? null : versionId(vector);
  }

  inLocalText(local: LocalNote, owner: MemberId | null, place: SharedSelection): TextSelection {
    const since = local.hasDraft ? (place.draft ?? this.#committedId(place.note)) : null;
    return local.localSelection(since === null ? place : this.#upToDraft(owner, place, since));
  }

  /** Maps a place through the edits made since its version. */
  upToDate(member: MemberId, place: SharedSelection): SharedSelection {
    if (place.draft !== undefined) return this.#upToDraft(member, place, place.draft);
    const { notes } = this.#options;
    const version = notes.document(place.note)?.version;
    if (version === undefined || version <= place.version) return place;
    const missed =
      version - place.version > maxMissedEdits ? null : (notes.find(place.note)?.history(place.version) ?? null);
    const { anchor, head } = (missed ?? []).reduce<TextSelection>(
      (selection, { changes, editor }) => mapSelection(selection, ChangeSet.fromJSON(changes), editor === member),
      place,
    );
    return { note: place.note, version, anchor, head };
  }

  /** Leaves the place unchanged if the steps since its draft are unknown. Its owner will resend it. */
  #upToDraft(member: MemberId | null, place: SharedSelection, since: string): SharedSelection {
    const local = this.#options.documents.local(place.note);
    const draft = local?.draftId ?? null;
    const missed = local?.draftStepsSince(since) ?? null;
    if (draft === null || missed === null) return place;
    const moved = missed.reduce<TextSelection>(
      (selection, { changes, editor }) => mapSelection(selection, changes, member !== null && editor === member),
      place,
    );
    return { ...place, ...moved, draft };
  }
}
