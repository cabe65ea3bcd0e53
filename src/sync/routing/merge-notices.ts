import { summarize, type MergeFinding } from '../../notes/stamps/findings.ts';
import type { StampedNote } from '../../notes/stamps/stamped-note.ts';
import { editTiming } from '../timing.ts';
import type { NoteId } from '../../notes/types.ts';
import type { LaptopParts, NotesInUse } from './notes-in-use.ts';

/** Notifies the user of conflicts and merge warnings, at most once per note each time a laptop reconnects. */
export class MergeNotices {
  readonly #parts: LaptopParts;
  readonly #inUse: NotesInUse;
  /** When the user was last notified about each note, oldest first. */
  readonly #notifiedAtMs = new Map<NoteId, number>();

  constructor(parts: LaptopParts, inUse: NotesInUse) {
    this.#parts = parts;
    this.#inUse = inUse;
  }

  /** Called when a merge is committed. If the note has a draft, the notice waits until clients have the merged text. */
  committed(note: NoteId, findings: readonly MergeFinding[]): void {
    if (findings.length === 0) return;
    const draft = this.#inUse.open.get(note)?.session.draft ?? null;
    const committed = this.#parts.notes.find(note)?.stamped() ?? null;
    if (draft !== null) draft.findings.add(findings);
    else if (committed !== null) this.tell(note, committed, findings);
  }

  /** Notifies the user of a merge's findings. `version` is the text that the note's pending edits apply to. */
  tell(note: NoteId, version: StampedNote, findings: readonly MergeFinding[]): void {
    if (findings.length === 0 || this.#wasJustNotified(note)) return;
    const { host } = this.#parts;
    const open = this.#inUse.open.get(note);
    const { hasConflict, warningAt: at } = summarize(findings, version);
    if (!hasConflict && at === null) return;
    const warningAt = at === null ? null : (open?.session.localSelection({ anchor: at, head: at }).head ?? at);
    this.#notifiedAtMs.set(note, host.now());
    host.report({ type: 'merged', note, title: open?.title ?? version.title.text, hasConflict, warningAt });
  }

  #wasJustNotified(note: NoteId): boolean {
    const nowMs = this.#parts.host.now();
    for (const [each, atMs] of this.#notifiedAtMs) {
      if (Math.abs(nowMs - atMs) < editTiming.sameReturnMs) break;
      this.#notifiedAtMs.delete(each);
    }
    return this.#notifiedAtMs.has(note);
  }
}
