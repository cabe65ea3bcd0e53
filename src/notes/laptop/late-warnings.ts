import { rulesOf } from '../feature-levels.ts';
import { reviewRebase } from '../merging/review-rebase.ts';
import type { LateEdits } from '../session/late-edits.ts';
import { clockAfter } from '../stamps/clock.ts';
import { findingsOfKind } from '../stamps/findings.ts';
import { mergeCommands } from '../state/merge-commands.ts';
import type { MergeCommand } from '../state/staged-merges.ts';
import type { NoteId } from '../types.ts';
import type { DraftKeeper } from './draft-keeper.ts';
import type { LaptopParts } from './notes-in-use.ts';

interface ProposedWarnings {
  readonly note: NoteId;
  readonly late: LateEdits;
  readonly ids: readonly number[];
  readonly attempt: number;
}

/** The log drops a warning whose text has changed on the way. A place that changes so often has a reader anyway. */
const maxAttempts = 8;

/** Reviews late edits after their commit. The warnings reach the log as a merge that changes no text, which needs no draft. */
export class LateWarnings {
  readonly #parts: LaptopParts;
  readonly #drafts: Pick<DraftKeeper, 'writer'>;
  /** By `MergeCommand.delta`. */
  readonly #proposed = new Map<number, ProposedWarnings>();

  constructor(parts: LaptopParts, drafts: Pick<DraftKeeper, 'writer'>) {
    this.#parts = parts;
    this.#drafts = drafts;
  }

  review(note: NoteId, late: LateEdits, attempt = 1): void {
    const { self, notes, host } = this.#parts;
    const committed = notes.stamped(note);
    const edits = late.against(notes.history(note, late.baseVersion) ?? [], self);
    if (committed === null || edits === null || !rulesOf(notes.featureLevel).storesDoubts) return;
    const atMs = host.now();
    const review = reviewRebase(edits, { committed, doubts: notes.doubtsOf(note), atMs }, () =>
      this.#drafts.writer.singleStamp(),
    );
    if (review === null) return;
    const warned = { ...committed, clock: clockAfter(committed.clock, review.stamp), doubts: review.doubts };
    const ids = review.doubts.map(({ id }) => id);
    const findings = review.findings.slice(0, findingsOfKind);
    for (const command of mergeCommands(note, warned, committed, { onlyIfCovers: false, atMs, findings }))
      if (host.propose(command) === 'proposed') this.#proposed.set(command.delta, { note, late, ids, attempt });
  }

  /** A merge that this laptop proposed was applied. */
  answered({ delta, part, parts }: MergeCommand): void {
    const proposed = this.#proposed.get(delta);
    if (proposed === undefined || part < parts - 1) return;
    this.#proposed.delete(delta);
    const { note, late, ids, attempt } = proposed;
    const stored = new Set(this.#parts.notes.doubtsOf(note).map(({ id }) => id));
    if (attempt < maxAttempts && !ids.every((id) => stored.has(id))) this.review(note, late, attempt + 1);
  }
}
