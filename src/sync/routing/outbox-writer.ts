import { encodeDeltaRecord, encodeStepsRecord, encodeFullRecord } from '../drafts/saved-draft.ts';
import type { NoteSession } from '../session/note-session.ts';
import { baseKey, draftKey, encodeJson, lateKey, savedSession, type OutboxEntries } from '../session/outbox-records.ts';
import type { SessionDraft } from '../session/session-draft.ts';
import type { StampedNote } from '../../notes/stamps/stamped-note.ts';
import { editTiming } from '../timing.ts';
import type { NoteId } from '../../notes/types.ts';
import type { RecoveredText, LocalHost, LocalWrite } from './host.ts';

type OutboxChanges = [key: string, value: Uint8Array | null][];

/** The records of a draft in the outbox. */
interface StoredDraft {
  readonly draft: SessionDraft;
  readonly version: StampedNote;
  readonly first: number;
  readonly count: number;
}

/** A draft is rewritten in full after this many incremental records, to keep startup fast. */
const maxRecords = 500;

/** Batches changed notes into the next outbox write, and holds back effects until the changes are durable. */
export class OutboxWriter {
  readonly #host: Pick<LocalHost, 'now' | 'wantsWrite'>;
  /** Each note's main entry. An idle session keeps its sequence numbers there. */
  readonly #sessions = new Map<NoteId, Uint8Array>();
  /** The keys of each note's other entries. */
  readonly #keys = new Map<NoteId, Set<string>>();
  readonly #drafts = new Map<NoteId, StoredDraft>();
  /** The versions of the saved base texts, by key. */
  readonly #bases = new Map<string, number>();
  /** Notes for the next write. Null removes the note from the outbox. */
  #changed = new Map<NoteId, NoteSession | null>();
  /** The notes in the write in progress. */
  #writing: ReadonlyMap<NoteId, unknown> = new Map();
  /** Notes that had pending commands or a draft at their last write or `saveLater`. */
  readonly #waiting = new Set<NoteId>();
  /** See `saveLater`. */
  readonly #deferred = new Map<NoteId, { readonly session: NoteSession; readonly sinceMs: number }>();
  /** Changed entries that don't belong to a note. */
  readonly #others = new Map<string, Uint8Array>();
  #nextRecord = 0;
  #found: RecoveredText[] = [];
  #whenCached: (() => void)[] = [];
  #afterNext: (() => void)[] = [];
  /** Effects to run after the current write, or null if none is in progress. */
  #afterCurrent: (() => void)[] | null = null;

  constructor(host: Pick<LocalHost, 'now' | 'wantsWrite'>) {
    this.#host = host;
  }

  restore(entries: OutboxEntries): void {
    for (const [key, value] of entries) {
      if (key.startsWith('/')) continue;
      const [note = '', kind, number] = key.split('/');
      if (kind === undefined) this.#sessions.set(note, value);
      else this.#keysOf(note).add(key);
      this.#nextRecord = Math.max(this.#nextRecord, (Number(number) || 0) + 1);
    }
    // Remove records orphaned by a crash partway through writing a note.
    for (const note of this.#keys.keys()) if (!this.#sessions.has(note)) this.forget(note);
  }

  /** Returns the saved state of a note that has no session, for `NoteSession.open`. */
  savedIdle(note: NoteId): unknown {
    const changed = this.#changed.get(note);
    const bytes = changed === undefined ? this.#sessions.get(note) : changed && encodeJson(changed.toSave());
    return bytes === undefined || bytes === null ? null : savedSession(new Map([[note, bytes]]), note);
  }

  has(note: NoteId): boolean {
    return this.#sessions.has(note) || this.#changed.has(note) || this.#deferred.has(note);
  }

  /** Returns true if the outbox holds a draft or a base text for the note. */
  hasRecords(note: NoteId): boolean {
    return this.#keys.has(note);
  }

  /** Returns true if every command in the note's outbox entry is committed, and no others are pending. */
  isAtRest(note: NoteId): boolean {
    return !this.#waiting.has(note) && !this.#changed.has(note) && !this.#writing.has(note);
  }

  isDeferred(note: NoteId): boolean {
    return this.#deferred.has(note);
  }

  save(session: NoteSession): void {
    this.#deferred.delete(session.note);
    this.#changed.set(session.note, session);
    this.#host.wantsWrite();
  }

  /**
   * Like `save`, but for a change that needn't be durable on this disk yet: the commit of the last edit, or an edit
   * whose caller is waiting for the commit. The note's next change usually makes the write unnecessary.
   */
  saveLater(session: NoteSession): void {
    this.#deferred.set(session.note, { session, sinceMs: this.#host.now() });
    this.#trackWaiting(session.note, session);
  }

  /** Flushes the writes that `saveLater` deferred. */
  saveDeferred(which: 'all' | 'overdue'): void {
    const nowMs = this.#host.now();
    for (const { session, sinceMs } of this.#deferred.values()) {
      const longestMs = session.isWaiting ? editTiming.unsavedEditMs : editTiming.committedInOutboxMs;
      if (which === 'all' || Math.abs(nowMs - sinceMs) >= longestMs) this.save(session);
    }
  }

  forget(note: NoteId): void {
    this.#deferred.delete(note);
    this.#changed.set(note, null);
    this.#host.wantsWrite();
  }

  /** Writes an entry that doesn't belong to a note, after the notes in the same batch. */
  put(key: string, value: Uint8Array): void {
    this.#others.set(key, value);
    this.#host.wantsWrite();
  }

  /** Persists recovered text in `found/` before the outbox next changes. */
  keep(text: RecoveredText): void {
    this.#found.push(text);
    this.#host.wantsWrite();
  }

  /** Runs `effect` once all changes so far are on disk. Effects run in order. */
  afterWrite(effect: () => void): void {
    if (this.#changed.size > 0) this.#afterNext.push(effect);
    else if (this.#afterCurrent === null) effect();
    else this.#afterCurrent.push(effect);
  }

  /** Runs `effect` once the next write reaches the OS page cache, before the fsync. */
  whenCached(effect: () => void): void {
    this.#whenCached.push(effect);
  }

  /** Builds the next write. `prepare` gets a last chance to modify each session. */
  take(prepare: (session: NoteSession) => void): LocalWrite | null {
    if (this.#changed.size === 0 && this.#found.length === 0 && this.#others.size === 0) return null;
    const records: OutboxChanges = [];
    for (const [note, session] of this.#changed) {
      if (session !== null) prepare(session);
      this.#write(note, session, records);
      this.#trackWaiting(note, session);
    }
    records.push(...this.#others);
    this.#others.clear();
    const early = this.#whenCached.splice(0);
    const cached = (): void => early.splice(0).forEach((effect) => effect());
    const write = { found: this.#found, records, cached };
    this.#writing = this.#changed;
    this.#afterCurrent = this.#afterNext;
    this.#afterNext = [];
    this.#found = [];
    this.#changed = new Map(); // after `clear`, V8 would keep the entries until it collects the whole heap
    return write;
  }

  written(): void {
    this.#writing = new Map();
    // An effect may append more effects during this loop.
    for (const effect of this.#afterCurrent ?? []) effect();
    this.#afterCurrent = null;
  }

  #trackWaiting(note: NoteId, session: NoteSession | null): void {
    if (session?.isWaiting === true) this.#waiting.add(note);
    else this.#waiting.delete(note);
  }

  #write(note: NoteId, session: NoteSession | null, records: OutboxChanges): void {
    const put = (key: string, value: Uint8Array): void => {
      this.#keysOf(note).add(key);
      records.push([key, value]);
    };
    const previous = this.#drafts.get(note);
    const stored = this.#writeDraft(note, session?.draft ?? null, put);
    const base = session?.needsLineMerge === true ? session.base : null;
    const late = session?.log.late ?? null;
    this.#writeBase(baseKey(note), base, put);
    this.#writeBase(lateKey(note), late && { version: late.baseVersion, text: late.edits.base }, put);
    const bytes = session === null ? null : encodeSession(session, stored);
    if (bytes === null) this.#sessions.delete(note);
    else this.#sessions.set(note, bytes);
    records.push([note, bytes]);

    const keys = this.#keys.get(note);
    if (keys === undefined || (stored !== null && stored.first === previous?.first)) return;
    const needed = [stored && draftKey(note, stored.first), base && baseKey(note), late && lateKey(note)];
    for (const key of keys) if (!needed.includes(key) && keys.delete(key)) records.push([key, null]);
    if (keys.size === 0) this.#keys.delete(note);
  }

  #writeBase(key: string, base: NoteSession['base'], put: (key: string, value: Uint8Array) => void): void {
    if (base === null) this.#bases.delete(key);
    else if (this.#bases.get(key) !== base.version) {
      this.#bases.set(key, base.version);
      put(key, encodeJson({ ...base, text: base.text.toString() }));
    }
  }

  #writeDraft(
    note: NoteId,
    draft: SessionDraft | null,
    put: (key: string, value: Uint8Array) => void,
  ): StoredDraft | null {
    const previous = this.#drafts.get(note);
    this.#drafts.delete(note);
    if (draft === null) return null;
    const { version } = draft;
    const steps = draft.takeUnsaved();
    let stored: StoredDraft = { draft, version, first: this.#nextRecord, count: 1 };
    if (previous?.draft !== draft || previous.count >= maxRecords) {
      // The outbox refers to the old records until this write completes, so the new ones need fresh numbers.
      this.#nextRecord += maxRecords;
      put(draftKey(note, stored.first), encodeFullRecord(version));
    } else if (version === previous.version) {
      stored = previous;
    } else {
      const { first, count } = previous;
      stored = { draft, version, first, count: count + 1 };
      put(
        draftKey(note, first + count),
        steps ? encodeStepsRecord(steps) : encodeDeltaRecord(version, previous.version),
      );
    }
    this.#drafts.set(note, stored);
    return stored;
  }

  #keysOf(note: NoteId): Set<string> {
    return this.#keys.getOrInsertComputed(note, () => new Set());
  }
}

function encodeSession(session: NoteSession, draft: StoredDraft | null): Uint8Array {
  const saved = session.toSave();
  return encodeJson(draft === null ? saved : { ...saved, records: [draft.first, draft.count] });
}
