/** Lists the comment threads and suggestions that each version's authors closed while working on it. */
import type { AuthorLine, ChangeSummary } from '../../api/contract.ts';
import { visitorMarks } from '../../api/visits/visitor.ts';
import type { NotesState } from '../../notes/state/state-machine.ts';
import { readComment } from '../../notes/text/critic-marks.ts';
import { threadRemovals, type TextChange } from '../../text/removed-threads.ts';
import { limits, type ClosedThread, type ThreadOutcome } from '../../notes/types.ts';

/** When an author worked on a version, by their own clock. */
export interface WorkPeriod {
  readonly author: AuthorLine;
  readonly startMs: number;
  readonly endMs: number;
}

interface DecidedThread {
  readonly outcome: ThreadOutcome;
  readonly author: string | null;
}

export class VersionDecisions {
  readonly #notes: Pick<NotesState, 'member'>;
  /** The records that no newer version has claimed. */
  readonly #unlisted: Set<ClosedThread>;

  constructor(notes: Pick<NotesState, 'member'>, recorded: readonly ClosedThread[]) {
    this.#notes = notes;
    this.#unlisted = new Set(recorded);
  }

  /** Call this for each version, newest first. */
  take(change: TextChange, periods: readonly WorkPeriod[]): Pick<ChangeSummary, 'closed'> {
    const decided = this.#recorded(change, periods);
    const counts = new Map<string, NonNullable<ChangeSummary['closed']>[number]>();
    for (const { outcome, author } of decided) {
      const key = `${outcome} ${author}`;
      if (outcome !== 'removed') counts.set(key, { outcome, author, count: (counts.get(key)?.count ?? 0) + 1 });
    }
    return counts.size === 0 ? {} : { closed: [...counts.values()] };
  }

  /** A thread that is opened and closed within one version leaves no trace in its text, so it is matched by time. */
  #recorded(change: TextChange, periods: readonly WorkPeriod[]): DecidedThread[] {
    if (this.#unlisted.size === 0) return [];
    const removed = new Set(threadRemovals(change).flatMap((each) => each.removed.map(({ source }) => source)));
    return periods.flatMap(({ author, startMs, endMs }) => {
      const names = this.#namesOf(author);
      const records = [...this.#unlisted].filter(
        ({ by, atMs, comments: [first = ''] }) =>
          atMs < endMs + limits.revisionPauseMs && names.includes(by) && (atMs >= startMs || removed.has(first)),
      );
      for (const record of records) this.#unlisted.delete(record);
      return records.map(({ outcome, comments: [first = ''] }) => ({
        outcome,
        author: readComment(first).signature?.name ?? null,
      }));
    });
  }

  #namesOf({ member, name, visitor }: AuthorLine): string[] {
    if (visitor !== undefined) return visitorMarks.map((mark) => visitor + mark);
    return [name, ...(this.#notes.member(member)?.formerNames ?? [])];
  }
}
