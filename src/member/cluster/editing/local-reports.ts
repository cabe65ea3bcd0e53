import type { LocalEvent } from '../../../notes/laptop/host.ts';
import type { NoteId } from '../../../notes/types.ts';
import type { LaptopClock } from '../../../system/clock.ts';
import { noEffectError } from '../../raft/proposals.ts';
import type { ClusterEvents } from '../../shared/cluster-events.ts';
import { Emitter } from '../../shared/emitter.ts';
import type { MemberEvents } from '../../shared/member-events.ts';
import { CommitWaiters } from './commit-waiters.ts';
import type { NoteListChanges } from './note-list-changes.ts';

export interface LocalReportsOptions {
  readonly clock: LaptopClock;
  readonly noteList: Pick<NoteListChanges, 'changed' | 'binChanged'>;
  readonly events: Pick<ClusterEvents, 'notice' | 'updateCounters'>;
  readonly memberEvents: Pick<MemberEvents, 'documentChanged'>;
}

/** Tells windows, scripts and the other parts of the member what happens to the local notes. */
export class LocalReports {
  readonly waiters: CommitWaiters;
  /** The draft or the waiting changes of a note may have changed. The windows already have the text. */
  readonly noteChanged = new Emitter<NoteId>();
  readonly #options: LocalReportsOptions;

  constructor(options: LocalReportsOptions) {
    this.#options = options;
    this.waiters = new CommitWaiters(options.clock);
  }

  report(event: LocalEvent): void {
    const { noteList, events, memberEvents } = this.#options;
    const { note } = event;
    switch (event.type) {
      case 'text':
        return this.#reportText(event);
      case 'changed':
        noteList.changed(note);
        events.updateCounters();
        return this.noteChanged.emit(note);
      case 'gone':
        noteList.binChanged();
        return memberEvents.documentChanged.emit({ type: 'deleted', note });
      case 'settled': {
        const { upTo, result } = event;
        return this.waiters.settle(note, upTo, typeof result === 'number' ? result : noEffectError(result));
      }
      case 'lost':
        return events.notice({ ...event, type: 'edit-lost' });
      case 'rescued':
        return events.notice({ ...event, type: 'note-rescued' });
      case 'merged':
        if (event.hasTwoVersions) events.notice({ type: 'two-versions', note, title: event.title });
        if (event.doubtAt !== null) events.notice({ type: 'check-merge', note, title: event.title, at: event.doubtAt });
        return;
      case 'repaired':
        return console.error(
          `raftpad: the local text of note ${note} differed from the log and was corrected; please report this`,
        );
      default:
        event satisfies never;
    }
  }

  #reportText({ note, epoch, change, by }: Extract<LocalEvent, { type: 'text' }>): void {
    const { fromVersion, updates, pending } = change;
    const { documentChanged } = this.#options.memberEvents;
    if (updates.length === 0) documentChanged.emit({ type: 'pending', note, epoch, version: fromVersion, pending });
    else documentChanged.emit({ type: 'updates', note, epoch, fromVersion, updates, pending, by });
  }
}
