import { arrivedEdits, withArrivals } from '../drafts/arrived-edits.ts';
import { recentlyDeletedLines } from '../drafts/deleted-lines.ts';
import type { CheckedMerge } from '../../merge/gate/gate.ts';
import { covers, type Stamp } from '../../notes/stamps/version-vector.ts';
import { joinClosings } from '../../notes/stamps/draft-closings.ts';
import { allTitlesOf, withFormerTitles } from '../../notes/stamps/former-titles.ts';
import type { EditRef } from '../../notes/stamps/lines.ts';
import type { RepeatedEdit } from '../../notes/stamps/repeated-edits.ts';
import type { StampedNote } from '../../notes/stamps/stamped-note.ts';
import type { EditorId, NoteId } from '../../notes/types.ts';
import type { JobRunner } from './job-runner.ts';
import type { LaptopParts, NotesInUse } from './notes-in-use.ts';

export interface PlannedMerge {
  readonly note: NoteId;
  readonly theirs: StampedNote;
  readonly own: StampedNote;
}

/** Merges two versions of a note, using what this laptop knows about their past. See `JobRunner.run` for the timing. */
export class DraftMerger {
  readonly #parts: LaptopParts;
  readonly #inUse: Pick<NotesInUse, 'open'>;
  readonly #jobs: JobRunner;

  constructor(parts: LaptopParts, inUse: Pick<NotesInUse, 'open'>, jobs: JobRunner) {
    this.#parts = parts;
    this.#inUse = inUse;
    this.#jobs = jobs;
  }

  /** Answers true if the two sides edited different words of a paragraph, so the merge needn't wait for a pause. */
  fitByPosition(planned: PlannedMerge, done: (fits: boolean) => void): void {
    const { note, theirs } = planned;
    const sides = { theirs, own: this.#recalled(planned), arrived: this.#arrivedEdits(planned) };
    this.#jobs.run(note, { type: 'fit-by-position', ...sides }, done);
  }

  /** `nextStamp` is called at once, unless one version covers the other. */
  merge(planned: PlannedMerge, nextStamp: () => Stamp, done: (merged: CheckedMerge) => void): void {
    const { host, notes } = this.#parts;
    const { note, theirs, own } = planned;
    const sides = { theirs: this.#withUnproposedArrivals(planned), own: this.#recalled(planned) };
    const later = covers(theirs.vector, own.vector)
      ? sides.theirs
      : covers(own.vector, theirs.vector)
        ? sides.own
        : null;
    if (later !== null) return done({ note: withFormerTitles(later, []), findings: [], isCorrected: false });
    const job = {
      type: 'merge',
      ...sides,
      arrived: this.#arrivedEdits(planned),
      stamp: nextStamp(),
      names: new Map(Array.from(editorsOf([sides.theirs, sides.own]), (editor) => [editor, host.nameOf(editor)])),
      deletedLines: () => recentlyDeletedLines(notes, note),
    } as const;
    this.#jobs.run(note, job, (merged) => {
      if (merged.isCorrected) host.report({ type: 'merge-corrected', note });
      const closings = joinClosings(theirs.closings, own.closings);
      const closed = closings.length === 0 ? merged.note : { ...merged.note, closings };
      done({ ...merged, note: withFormerTitles(closed, [theirs, own].flatMap(allTitlesOf)) });
    });
  }

  #recalled({ note, theirs, own }: PlannedMerge): StampedNote {
    const draft = this.#inUse.open.get(note)?.session.draft;
    return draft?.version === own ? draft.versionFor(theirs) : own;
  }

  #arrivedEdits(planned: PlannedMerge): EditRef[] {
    const proposed = planned.own.repeated.filter(({ wasProposed }) => wasProposed);
    return this.#arrivedIn(planned, proposed);
  }

  /**
   * Covers the replayed edits that a rejoin brings, which no longer count as proposed. They cannot join the common text,
   * because the log that committed them kept no earlier lines.
   */
  #withUnproposedArrivals(planned: PlannedMerge): StampedNote {
    const unproposed = planned.own.repeated.filter(({ wasProposed }) => !wasProposed);
    return withArrivals(planned.theirs, this.#arrivedIn(planned, unproposed));
  }

  #arrivedIn({ note, theirs }: PlannedMerge, replayed: readonly RepeatedEdit[]): EditRef[] {
    const { notes } = this.#parts;
    return theirs === notes.find(note)?.stamped() ? arrivedEdits(replayed, note, notes) : [];
  }
}

function editorsOf(versions: readonly StampedNote[]): Set<EditorId> {
  const editors = new Set<EditorId>();
  const add = (edit: EditRef | null): unknown => edit && editors.add(edit.editor);
  for (const { runs, earlier } of versions) {
    for (const { edit } of runs.slice()) add(edit);
    for (const { edit, replacedBy } of earlier) [edit, replacedBy].forEach(add);
  }
  return editors;
}
