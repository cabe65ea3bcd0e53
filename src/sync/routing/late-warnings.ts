import { ChangeSet } from '@codemirror/state';
import type { Review } from '../../merge/warnings/review.ts';
import { combineDraftWarnings, transferWarnings } from '../../notes/stamps/draft-warnings.ts';
import type { LateEdits } from '../session/late-edits.ts';
import { vectorAfter, type Stamp } from '../../notes/stamps/version-vector.ts';
import { maxFindingsPerKind, type VersionWithFindings } from '../../notes/stamps/findings.ts';
import type { StampedNote } from '../../notes/stamps/stamped-note.ts';
import { mergeCommands } from '../../notes/state/merge-commands.ts';
import type { MergeCommand } from '../../notes/state/staged-merges.ts';
import { locateWarnings } from '../../notes/text/merge-warnings.ts';
import type { NoteId } from '../../notes/types.ts';
import type { DraftExchange } from './draft-exchange.ts';
import type { DraftManager } from './draft-manager.ts';
import type { JobRunner } from './job-runner.ts';
import { withColleagueNamed } from './name-colleagues.ts';
import type { LaptopParts, NoteInUse, NotesInUse } from './notes-in-use.ts';

interface ProposedWarnings {
  readonly late: LateEdits;
  /** The version of the note that was reviewed. */
  readonly version: number;
  readonly ids: readonly number[];
  readonly attempt: number;
}

/**
 * How many times to propose a warning. The log drops one whose text changed while it was in flight, and a passage that
 * changes this often is being read anyway.
 */
const maxAttempts = 8;
/**
 * An overloaded host makes all its visitors' edits late. Reviewing them is limited to this much time per tick, to avoid
 * adding to the load.
 */
const clientsBudgetMs = 25;

/**
 * Reviews late edits once they have been ordered. Any merge warnings are recorded as a step that changes no text, in
 * the draft if there is one and otherwise in the log.
 */
export class LateWarnings {
  readonly #parts: LaptopParts;
  readonly #inUse: Pick<NotesInUse, 'open'>;
  readonly #jobs: JobRunner;
  readonly #drafts: Pick<DraftManager, 'writer'>;
  readonly #exchange: Pick<DraftExchange, 'warn'>;
  /** Keyed by `MergeCommand.delta`. */
  readonly #proposed = new Map<number, ProposedWarnings>();
  readonly #postponed = new Set<NoteInUse>();
  #clientsSpentMs = 0;

  constructor(
    parts: LaptopParts,
    inUse: Pick<NotesInUse, 'open'>,
    { drafts, jobs }: { readonly drafts: Pick<DraftManager, 'writer'>; readonly jobs: JobRunner },
    exchange: Pick<DraftExchange, 'warn'>,
  ) {
    this.#inUse = inUse;
    this.#jobs = jobs;
    this.#parts = parts;
    this.#drafts = drafts;
    this.#exchange = exchange;
  }

  /** Call this whenever the note's pending edits may have been acknowledged. */
  advance(open: NoteInUse): void {
    const { session } = open;
    const { self, notes, host, outbox } = this.#parts;
    if (session.hasWaitingText) return;
    if (session.draft !== null) this.#review(open, session.draft.takeLateEdits());
    else if (session.log.late !== null) {
      this.#review(open, session.log.takeLateEdits(notes));
      // The saved base text can be large, so remove it now instead of waiting for the deferred write.
      if (outbox.isDeferred(session.note) && outbox.hasRecords(session.note)) outbox.save(session);
    }
    while (session.clientEdits?.isEmpty === false) {
      this.#parts.wantsTick();
      const startMs = host.now();
      const mustWait = this.#clientsSpentMs >= clientsBudgetMs || !session.clientEdits.isDue(startMs);
      if (mustWait) return void this.#postponed.add(open);
      this.#review(open, session.clientEdits.take(session.text, self, startMs));
      this.#clientsSpentMs += Math.abs(host.now() - startMs);
    }
  }

  /** Returns the notes whose reviews were postponed until this tick. */
  tick(): NoteInUse[] {
    const postponed = [...this.#postponed];
    this.#postponed.clear();
    this.#clientsSpentMs = 0;
    return postponed;
  }

  /** Called when a merge proposed by this laptop has been applied. */
  answered({ note, delta, part, parts }: MergeCommand): void {
    const { self, notes } = this.#parts;
    const proposed = this.#proposed.get(delta);
    if (proposed === undefined || part < parts - 1) return;
    this.#proposed.delete(delta);
    const { late, version, ids, attempt } = proposed;
    const stored = new Set((notes.find(note)?.warnings ?? []).map(({ id }) => id));
    const since = notes.find(note)?.history(version) ?? null;
    if (since === null || attempt >= maxAttempts || ids.every((id) => stored.has(id))) return;
    for (const { editor, changes } of since)
      late.ordered({ editor, changes: ChangeSet.fromJSON(changes), isTheirs: editor !== self });
    this.#warnInLog(note, late, attempt + 1);
  }

  #review(open: NoteInUse, late: LateEdits | null): void {
    const { note, draft } = open.session;
    if (late === null) return;
    if (draft === null) this.#warnInLog(note, late, 1);
    else this.#warnInDraft(note, draft.version, late);
  }

  #warnInDraft(note: NoteId, reviewed: StampedNote, late: LateEdits): void {
    this.#findWarnings(note, reviewed, late, (review) => {
      const open = this.#inUse.open.get(note);
      const draft = open?.session.draft ?? null;
      if (open === undefined || draft === null) return void this.#propose(note, reviewed, review);
      const stamp = this.#drafts.writer.nextStamp();
      this.#exchange.warn({ open, draft }, withWarnings(draft.version, reviewed, review, stamp));
    });
  }

  #warnInLog(note: NoteId, late: LateEdits, attempt: number): void {
    const { notes } = this.#parts;
    const reviewed = notes.find(note)?.stamped() ?? null;
    const version = notes.document(note)?.version;
    if (reviewed === null || version === undefined) return;
    this.#findWarnings(note, reviewed, late, (review) => {
      const ids = review.warnings.map(({ id }) => id);
      for (const { delta } of this.#propose(note, reviewed, review))
        this.#proposed.set(delta, { late, version, ids, attempt });
    });
  }

  /** Returns the commands that were proposed. */
  #propose(note: NoteId, reviewed: StampedNote, review: Review): MergeCommand[] {
    const { notes, host } = this.#parts;
    const committed = notes.find(note)?.stamped() ?? null;
    if (committed === null) return [];
    const warned = withWarnings(committed, reviewed, review, this.#drafts.writer.singleStamp());
    const options = { onlyIfCovers: false, atMs: host.now(), findings: warned.findings };
    return mergeCommands(note, warned.note, committed, options).filter(
      (command) => host.propose(command) === 'proposed',
    );
  }

  /** Calls `found` only if a new warning is needed. See `JobRunner.run` for the timing. */
  #findWarnings(note: NoteId, present: StampedNote, late: LateEdits, found: (review: Review) => void): void {
    const { self, notes, host } = this.#parts;
    const edits = late.sidesOf(present.text, self);
    if (edits === null) return;
    const warnings = locateWarnings([...(notes.find(note)?.warnings ?? []), ...present.warnings], present.text);
    this.#jobs.run(note, { type: 'review-rebase', edits, present, warnings, atMs: host.now() }, (review) => {
      const named = review?.warnings.map((warning) => withColleagueNamed(this.#parts, note, present, warning)) ?? [];
      if (review !== null) found({ ...review, warnings: named });
    });
  }
}

/** Adds the warnings about `reviewed` to that version or a later one, as the step `stamp`. */
function withWarnings(present: StampedNote, reviewed: StampedNote, review: Review, stamp: Stamp): VersionWithFindings {
  const stamped = review.warnings.map((warning) => ({ ...warning, stamp }));
  const warnings = combineDraftWarnings(
    present.warnings,
    present === reviewed ? stamped : transferWarnings(stamped, reviewed, present),
    present.text,
    stamp,
  );
  return {
    note: { ...present, vector: vectorAfter(present.vector, stamp), warnings },
    findings: review.findings.slice(0, maxFindingsPerKind),
  };
}
