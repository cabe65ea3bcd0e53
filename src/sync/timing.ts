/** The timeouts and intervals on an edit's path. Each has a single purpose, even where two values are equal. */
export const editTiming = {
  // The log

  /** An unacknowledged edit is late after this long: its author is no longer seeing what others write. */
  lateAnswerMs: 3_000,
  /** Edits delayed this long are checked against other laptops' edits. Detecting an outage takes as long again. */
  offlineMs: 1_500,
  /** The time allowed for an ordinary election. */
  electionMs: 3_000,
  /** If a connected majority has not elected a leader after this long, we stop treating it as merely slow. */
  slowElectionMs: 30_000,
  /** If the member has not run for this long, we assume that the laptop was asleep. */
  sleepMs: 3_000,
  /** After this long, the edits made during an outage become a separate version, with their own time in the history. */
  longOutageMs: 10 * 60_000,
  /** The retry interval for catch-up requests. */
  catchUpAgainMs: 3_000,

  // The outbox

  /** If a caller is waiting for the commit, its edit is only written to the outbox once this much time has passed. */
  unsavedEditMs: 1_000,
  /** The last edit of a note leaves the outbox this long after its commit. */
  committedInOutboxMs: 10_000,

  // Neighbours

  /** The interval at which a leaderless laptop announces itself to its neighbours. */
  announceMs: 1_000,
  /** A longer gap between two announcements counts as an interruption. */
  longestGapMs: 2_000,
  /** A neighbour that is silent for this long is considered gone. Connections outlive a closed lid by much longer. */
  silentNeighbourMs: 3_500,
  /**
   * A neighbour must be present this long before it gets a private draft. Laptops that reconnect together have a leader
   * by then.
   */
  shareAfterMs: 3_000,
  /**
   * After a long outage, a neighbour must have had a leader this long before it forwards drafts. This laptop usually
   * hears from that leader sooner.
   */
  forwardAfterMs: 500,
  /**
   * The anti-entropy interval. Changes are sent immediately, so comparing all notes only repairs what a role change
   * dropped.
   */
  compareMs: 5_000,
  /** The same request for a note is not repeated within this time. */
  askAgainMs: 1_000,
  /**
   * Edits queued after an offered version become steps this soon, so that a sequencer waiting for a pause sees the
   * typing.
   */
  afterOfferMs: 1_000,
  /** A laptop whose leader is back waits at most this long for the sequencer to answer its last edit. */
  lastAnswerMs: 2_000,
  /** A sequencer rejects an edit that missed a step this old. */
  missedStepMs: 3_000,

  // Merges

  /** People who take turns within this time count as writing together. */
  turnsWithinMs: 30_000,
  /** After two people have deleted the same text unseen, what they type there within this time is their replacement of it. */
  replacementMs: 2_000,
  /** Typing has paused once a note is unchanged for this long. */
  typingPauseMs: 2_000,
  /**
   * The longest that a merge waits for a pause. New lines in the same gap can't conflict, and only wait so that
   * duplicates can be detected.
   */
  longestWaitMs: { 'same-text': 20_000, 'same-gap': 4_000 },
  /** A wait that hasn't been polled for this long is left over from an earlier merge. */
  forgetWaitMs: 20_000,
  /** Other laptops give way to a merge for twice as long as its last attempt took, within these limits. */
  rightOfWayMs: { shortest: 1_000, longest: 10_000 },
  /** Further merges of a note within this time don't trigger another notice. */
  sameReturnMs: 5_000,
} as const;
