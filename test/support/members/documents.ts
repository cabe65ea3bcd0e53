import { Documents, type DocumentsOptions } from '../../../src/notebook/editing/documents.ts';
import { NoteSync, type NoteSyncOptions } from '../../../src/notebook/editing/note-sync.ts';
import { NotesDriver, type NotesDriverOptions } from '../../../src/notebook/editing/notes-driver.ts';
import type { Notice } from '../../../src/api/contract.ts';
import type { Command } from '../../../src/notes/types.ts';
import { obstacles } from '../../../src/rpc/errors.ts';
import { MemberEvents } from '../../../src/rpc/member-events.ts';
import { systemClock } from '../../../src/system/clock.ts';
import { systemRandomness } from '../../../src/system/randomness.ts';

export interface TestDocumentsOptions extends Pick<NotesDriverOptions, 'editor' | 'notes'> {
  readonly outbox: Map<string, Uint8Array>;
  propose(command: Command): void;
  withdraw?(command: Command): void;
  notice(notice: Notice): void;
  /** Makes a change durable. By default, this happens immediately. */
  write?(change: () => void): Promise<void>;
  /** Returns the change that persists the current commit index. */
  commitIndexChange?(): () => void;
  /** Resolves when the laptop has applied its proposals and all committed entries. By default, resolves immediately. */
  catchUp?(): Promise<void>;
  /** Resolves when this run's first command is in the log. By default, resolves immediately. */
  readonly introduction?: Promise<void>;
  keepRejected?(kept: { readonly text: string }): Promise<void>;
  readonly memberEvents?: MemberEvents;
}

/** Returns the real `Documents` of a member that has a leader, without a disk or network. Call `noteSync.restore` next. */
export function testDocuments(options: TestDocumentsOptions): { documents: Documents; noteSync: NoteSync } {
  const { editor, notes, outbox, memberEvents = new MemberEvents(systemClock) } = options;
  const write = (change: () => void): Promise<void> => options.write?.(change) ?? Promise.resolve(change());
  const fail = (what: unknown): never => {
    throw new Error(`${editor}: ${String(what)}`);
  };
  const ignore = (): void => undefined;
  const parts: NotesDriverOptions & Omit<DocumentsOptions & NoteSyncOptions, 'driver' | 'noteSync'> = {
    metrics: { mergeCorrected: () => undefined },
    clock: systemClock,
    random: systemRandomness,
    editor,
    self: editor,
    notes,
    outbox: {
      entries: () => outbox,
      put: (key, value) => write(() => outbox.set(key, value)),
      delete: (key) => write(() => outbox.delete(key)),
      rewrite: () => Promise.resolve(),
      cached: () => write(ignore),
      close: () => Promise.resolve(),
      [Symbol.asyncDispose]: () => Promise.resolve(),
    },
    appliedFile: { write: () => Promise.resolve() },
    unsent: new Map(),
    memberEvents,
    rejectedTexts: { keep: (kept) => options.keepRejected?.(kept) ?? fail('a text was rejected') },
    consensus: {
      propose: (command, settled) => {
        options.propose(command as Command);
        queueMicrotask(() => settled?.({ index: 0, outcome: { type: 'applied' } })); // `catchUp` does the waiting
      },
      withdraw: (command) => options.withdraw?.(command as Command),
      read: () => options.catchUp?.() ?? Promise.resolve(),
      syncApplied: () => {
        // Like the real applied position, the commit index is durable before the outbox records in the same write.
        void write(options.commitIndexChange?.() ?? ignore);
        return Promise.resolve(null);
      },
      persistCommitIndex: () => Promise.resolve(),
    },
    disk: { hasRoom: true, obstacle: obstacles.ownDisk, path: '' },
    draftLinks: { open: ignore, stop: ignore, send: ignore },
    directory: {
      authorName: (member) => notes.member(member)?.name ?? null,
      introduceStart: () => options.introduction ?? Promise.resolve(),
    },
    // Report the majority as lost, so that callers never wait for a commit.
    recovery: { lostMajority: () => ({ sinceMs: 0, missing: [] }), wasLeftOut: () => false },
    trusted: { membershipOf: () => ({ type: 'member' }) },
    noteList: { changed: ignore, binChanged: ignore },
    events: { notice: (notice) => options.notice(notice), updateCounters: ignore, halt: fail, refusal: null },
  };
  const driver = new NotesDriver(parts);
  const noteSync = new NoteSync({ ...parts, driver });
  noteSync.reachChanged('leader');
  return { documents: new Documents({ ...parts, driver, noteSync }), noteSync };
}
