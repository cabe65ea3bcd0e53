import { isRescuedFrom } from '../drafts/rescued-version.ts';
import { withoutRemoved, type CleanedDraft } from '../drafts/without-removed.ts';
import type { SessionDraft } from '../session/session-draft.ts';
import { hasSeen, type Stamp } from '../stamps/clock.ts';
import type { StampedNote } from '../stamps/stamped-note.ts';
import type { NoteId } from '../types.ts';
import type { DraftKeeper } from './draft-keeper.ts';
import { longestWithheld, type WithheldLines } from './host.ts';
import type { LaptopParts } from './notes-in-use.ts';

/**
 * Keeps the changes of removed laptops out of the log. A laptop that missed a removal goes on sharing drafts with the removed one, and
 * cannot tell afterwards which changes came before it. Use this class only while the log has caught up.
 */
export class RemovedWriters {
  readonly #parts: LaptopParts;
  readonly #drafts: DraftKeeper;
  /** The last version of each draft whose authors were all still members. A later removal does not affect its steps. */
  readonly #checked = new WeakMap<SessionDraft, StampedNote>();

  constructor(parts: LaptopParts, drafts: DraftKeeper) {
    this.#parts = parts;
    this.#drafts = drafts;
  }

  /** Looks at a draft that may have to wait before it is proposed. */
  check(note: NoteId, draft: SessionDraft): void {
    const { version } = draft;
    if (this.#checked.get(draft) !== version && this.clean(note, version, draft) === null)
      this.#checked.set(draft, version);
  }

  /** Returns null if the version may go to the log as it is. `draft`: null for the version of a neighbour. */
  clean(note: NoteId, version: StampedNote, draft: SessionDraft | null): CleanedDraft | null {
    const { self, notes, host } = this.#parts;
    const checked = draft === null ? undefined : this.#checked.get(draft);
    const suspicion = {
      isRemoved: (editor: string) => editor !== self && host.isRemoved(editor),
      isEarlier: (stamp: Stamp) =>
        (checked !== undefined && hasSeen(checked.clock, stamp)) || isRescuedFrom(stamp, notes.logWriter ?? ''),
    };
    return withoutRemoved(version, notes.stamped(note), suspicion, () => this.#drafts.writer.singleStamp());
  }

  /** Persists the lines as a found text, and returns the message for the other members. */
  withhold(note: NoteId, brought: StampedNote, { version, editors, text }: CleanedDraft): WithheldLines {
    const { host, outbox } = this.#parts;
    const title = version.title.text || brought.title.text;
    const names = editors.map((editor) => host.nameOf(editor) ?? '?');
    if (text !== '') outbox.keep({ note, title, text, removed: names });
    return { type: 'withhold-lines', note, title, names, text: text.length > longestWithheld ? '' : text };
  }
}
