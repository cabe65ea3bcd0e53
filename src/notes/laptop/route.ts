/** The route of an edit. `docs/development/merging.md` has this table too, and a test compares them. */

/** The relation of a laptop to the log, for one note. `LogContact` works it out. */
export type Standing =
  /** The laptop has a leader, and has caught up. */
  | 'following'
  /** Like `following`, and nothing else of the note waits for the log or the disk. */
  | 'at-rest'
  /** Like `following`, but an edit of the note is late. */
  | 'delayed'
  /** Like `following`, but the merge of another laptop has the right of way. */
  | 'giving-way'
  /** The laptop has lost its leader or catches up, but its streams with a majority are unbroken. */
  | 'slow'
  /** The laptop has lost its streams a moment ago, or catches up after such a moment. */
  | 'interrupted'
  /** The laptop has not caught up since a start, a sleep or a cut. Even a new edit has an old base. */
  | 'outdated'
  /** The laptop has lost its leader for longer than an election takes, and writes alone. */
  | 'cut'
  /** The laptop has a place in the tree of a stand-in, which may be the laptop itself. */
  | 'among-neighbours';

/**
 * To *hold* edits is to keep them saved and waiting, with their exact positions. To *draft* them is to make them steps of a draft,
 * which is merged by word. To *send* an edit *early* is to propose it before its sync: see `EditCaller`.
 */
interface Routes {
  /** A person or a script edits. */
  readonly key: 'send' | 'send-early' | 'hold' | 'draft' | 'send-to-stand-in';
  /** An edit has waited for `lateAnswerMs`. */
  readonly late: 'hold' | 'draft';
  /** The log brings the edit of another laptop. The waiting edits are rebased, unless they become a draft. */
  readonly news: 'draft-if-line-is-harmed' | 'draft-if-word-is-touched' | 'draft' | 'hold';
  /** A snapshot replaces the log entries that the waiting edits have missed. */
  readonly snapshot: 'draft-if-history-is-missing' | 'draft-if-note-changed';
  /** The waiting edits were read from the outbox, or rescued from a deleted note. */
  readonly restart: 'draft-if-late' | 'draft';
}

export type RouteEvent = keyof Routes;

/**
 * A caller who survives a crash repeats all that the outbox does not count. So the outbox must survive the same crashes before the
 * log gets the edit.
 */
export type EditCaller =
  /** A visitor survives a power cut of this laptop. The edit leaves after its sync. */
  | 'elsewhere'
  /** A window survives only the end of the process, like the cache of the system. The edit leaves between its write and its sync. */
  | 'on-this-laptop'
  /** A script that waits for the commit repeats nothing, and has heard no promise yet. The edit leaves at once. */
  | 'awaits-commit';

export const routes: Readonly<Record<Standing, Routes>> = {
  following: {
    key: 'send',
    late: 'hold',
    news: 'draft-if-line-is-harmed',
    snapshot: 'draft-if-history-is-missing',
    restart: 'draft-if-late',
  },
  'at-rest': {
    key: 'send-early',
    late: 'hold',
    news: 'draft-if-line-is-harmed',
    snapshot: 'draft-if-history-is-missing',
    restart: 'draft-if-late',
  },
  delayed: {
    key: 'send',
    late: 'hold',
    news: 'draft-if-word-is-touched',
    snapshot: 'draft-if-note-changed',
    restart: 'draft-if-late',
  },
  'giving-way': {
    key: 'hold',
    late: 'hold',
    news: 'draft-if-word-is-touched',
    snapshot: 'draft-if-note-changed',
    restart: 'draft-if-late',
  },
  slow: {
    key: 'hold',
    late: 'hold',
    news: 'draft-if-word-is-touched',
    snapshot: 'draft-if-note-changed',
    restart: 'draft-if-late',
  },
  interrupted: {
    key: 'hold',
    late: 'draft',
    news: 'draft-if-word-is-touched',
    snapshot: 'draft-if-note-changed',
    restart: 'draft-if-late',
  },
  outdated: { key: 'hold', late: 'draft', news: 'draft', snapshot: 'draft-if-note-changed', restart: 'draft-if-late' },
  cut: { key: 'draft', late: 'draft', news: 'draft', snapshot: 'draft-if-note-changed', restart: 'draft' },
  'among-neighbours': {
    key: 'send-to-stand-in',
    late: 'draft',
    news: 'hold',
    snapshot: 'draft-if-note-changed',
    restart: 'draft-if-late',
  },
};

export function routeOf<Event extends RouteEvent>(standing: Standing, event: Event): Routes[Event] {
  return routes[standing][event];
}
