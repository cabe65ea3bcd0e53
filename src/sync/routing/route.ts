/** The routing table for edits. A test checks it against the copy in `docs/development/merging.md`. */

/** Describes how closely a laptop is in sync with the log, for one note. Computed by `LeaderContact`. */
export type SyncState =
  /** The laptop has a leader, and has caught up. */
  | 'following'
  /** Like `following`, and the note has nothing else waiting for the log or the disk. */
  | 'at-rest'
  /** Like `following`, but the acknowledgement of an edit is overdue. */
  | 'delayed'
  /** Like `following`, but another laptop's merge has right of way. */
  | 'giving-way'
  /** The laptop has lost its leader or is catching up, but has stayed connected to a majority. */
  | 'slow'
  /** The laptop has only just been disconnected, or is catching up after a brief disconnection. */
  | 'interrupted'
  /** The laptop hasn't caught up since startup, sleep or a partition, so even a new edit has a stale base. */
  | 'outdated'
  /** The laptop has been leaderless for longer than an election takes, and is editing on its own. */
  | 'cut'
  /** The laptop is part of a sequencer's tree, possibly as the sequencer itself. */
  | 'among-neighbours';

/**
 * The action that each event triggers for pending edits:
 * - hold: keep them saved and waiting, with their exact positions.
 * - draft: turn them into steps of a draft, which is merged word by word.
 * - send early: propose the edit before its fsync (see `EditCaller`).
 */
interface Routes {
  /** A user or script makes an edit. */
  readonly keystroke: 'send' | 'send-early' | 'hold' | 'draft' | 'send-to-sequencer';
  /** An edit has waited for `lateAnswerMs`. */
  readonly late: 'hold' | 'draft';
  /** Another laptop's edit is committed. The pending edits are rebased unless they become a draft. */
  readonly news: 'draft-if-line-is-harmed' | 'draft-if-word-is-touched' | 'draft' | 'hold';
  /** A snapshot replaces the log entries that the pending edits have missed. */
  readonly snapshot: 'draft-if-line-is-harmed' | 'draft-if-note-changed';
  /** The pending edits were read from the outbox. */
  readonly restart: 'draft-if-late' | 'draft';
}

export type RouteEvent = keyof Routes;

/**
 * A caller that survives a crash resends every edit that the outbox has no record of. To avoid duplicates, an edit is
 * only proposed once its outbox record would survive any crash that the caller would.
 */
export type EditCaller =
  /** A visitor survives a power failure on this laptop, so the edit is sent after the fsync. */
  | 'elsewhere'
  /**
   * A window, like the OS page cache, survives only a process crash, so the edit is sent between the write and the
   * fsync.
   */
  | 'on-this-laptop'
  /**
   * A script waiting for the commit never resends and has had no acknowledgement yet, so the edit is sent immediately.
   */
  | 'awaits-commit';

export const routes: Readonly<Record<SyncState, Routes>> = {
  following: {
    keystroke: 'send',
    late: 'hold',
    news: 'draft-if-line-is-harmed',
    snapshot: 'draft-if-line-is-harmed',
    restart: 'draft-if-late',
  },
  'at-rest': {
    keystroke: 'send-early',
    late: 'hold',
    news: 'draft-if-line-is-harmed',
    snapshot: 'draft-if-line-is-harmed',
    restart: 'draft-if-late',
  },
  delayed: {
    keystroke: 'send',
    late: 'hold',
    news: 'draft-if-word-is-touched',
    snapshot: 'draft-if-note-changed',
    restart: 'draft-if-late',
  },
  'giving-way': {
    keystroke: 'hold',
    late: 'hold',
    news: 'draft-if-word-is-touched',
    snapshot: 'draft-if-note-changed',
    restart: 'draft-if-late',
  },
  slow: {
    keystroke: 'hold',
    late: 'hold',
    news: 'draft-if-word-is-touched',
    snapshot: 'draft-if-note-changed',
    restart: 'draft-if-late',
  },
  interrupted: {
    keystroke: 'hold',
    late: 'draft',
    news: 'draft-if-word-is-touched',
    snapshot: 'draft-if-note-changed',
    restart: 'draft-if-late',
  },
  outdated: {
    keystroke: 'hold',
    late: 'draft',
    news: 'draft',
    snapshot: 'draft-if-note-changed',
    restart: 'draft-if-late',
  },
  cut: { keystroke: 'draft', late: 'draft', news: 'draft', snapshot: 'draft-if-note-changed', restart: 'draft' },
  'among-neighbours': {
    keystroke: 'send-to-sequencer',
    late: 'draft',
    news: 'hold',
    snapshot: 'draft-if-note-changed',
    restart: 'draft-if-late',
  },
};

export function routeOf<Event extends RouteEvent>(syncState: SyncState, event: Event): Routes[Event] {
  return routes[syncState][event];
}
