/** The durations on the way of an edit. Each has one meaning, also where two are equally long. */
export const editTiming = {
  // The log

  /** An edit without an answer is late after this time: its author no longer sees what the others write. */
  lateAnswerMs: 3_000,
  /** Edits that are held up this long are checked against those of other laptops. It takes as long again to notice a break. */
  apartMs: 1_500,
  /** An ordinary election is over after this time. */
  electionMs: 3_000,
  /** A majority that is connected for this long without electing a leader is not just slow. */
  slowElectionMs: 30_000,
  /** A member that has not run for this long has slept. */
  sleepMs: 3_000,
  /** After this time, the edits of a break are a version of their own, with their time in the history. */
  longBreakMs: 10 * 60_000,
  /** A laptop that has not caught up asks again. */
  catchUpAgainMs: 3_000,

  // The outbox

  /** An edit whose caller awaits the commit is saved on this laptop if the commit takes longer. */
  unsavedEditMs: 1_000,
  /** The last edit of a note leaves the outbox this long after its commit. */
  committedInOutboxMs: 10_000,

  // Neighbours

  /** A laptop without a leader tells its neighbours so. */
  announceMs: 1_000,
  /** A longer gap between two announcements is a break. */
  longestGapMs: 2_000,
  /** A neighbour that is silent for this long is gone. A closed lid keeps its connections much longer. */
  silentNeighbourMs: 3_500,
  /** A neighbour must stay this long to get a private draft. Laptops that return together have a leader by then. */
  companyMs: 3_000,
  /** After a long break, a neighbour must have had a leader this long to relay drafts. Mostly, this laptop hears that leader sooner. */
  relayAfterMs: 500,
  /** Changes are sent at once. A comparison of all notes only repairs what a change of roles has dropped. */
  compareMs: 5_000,
  /** The same request for a note is not repeated within this time. */
  askAgainMs: 1_000,
  /** Edits behind an offered version become steps, so that a stand-in that waits for a pause sees the typing. */
  behindOfferMs: 1_000,
  /** A laptop whose leader is back waits at most this long for the stand-in to answer its last edit. */
  lastAnswerMs: 2_000,
  /** A stand-in refuses an edit that has missed a step of this age. */
  missedStepMs: 3_000,

  // Merges

  /** People who have taken turns within this time write together. */
  turnsWithinMs: 30_000,
  /** Nobody types if a note stays unchanged for this long. */
  typingPauseMs: 2_000,
  /** A merge waits at most this long for a pause. New lines in one gap do not harm each other, and wait only to recognise equal ones. */
  longestWaitMs: { 'same-text': 20_000, 'same-gap': 4_000 },
  /** A wait for a pause that nobody has asked about for this long belongs to an earlier merge. */
  forgetWaitMs: 20_000,
  /** The others wait for a merge twice as long as its last attempt took, within these limits. */
  rightOfWayMs: { shortest: 1_000, longest: 10_000 },
  /** Further merges of a note within this time give no notice. */
  sameReturnMs: 5_000,
} as const;
