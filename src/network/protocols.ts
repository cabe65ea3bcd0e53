/**
 * libp2p protocol names. Anyone may open `hello`, `join`, `invite`, `reach` and `echo`. The others are for members
 * only.
 *
 * Raise the versions of `join`, `invite` and `raft` together with the feature level. That keeps releases with different
 * rules out of each other's logs, while `hello` still lets them ask for an update.
 */
export const protocols = {
  hello: '/raftpad/hello/1',
  join: '/raftpad/join/3',
  invite: '/raftpad/invite/3',
  raft: '/raftpad/raft/3',
  snapshot: '/raftpad/snapshot/1',
  reach: '/raftpad/reach/1',
  echo: '/raftpad/echo/1',
  trace: '/raftpad/trace/1',
  image: '/raftpad/image/2',
  neighbours: '/raftpad/neighbours/1',
  relay: '/raftpad/carry/1',
} as const;

export const networkLimits = {
  /** Largest frame on `raft`. Batches are cut well below this limit. */
  raftFrameBytes: 4 * 1024 * 1024,
  /** Largest frame on the public protocols. */
  publicFrameBytes: 8 * 1024,
  /** The timeout for an exchange on a public protocol, excluding the wait for someone to decide on a join request. */
  helloTimeoutMs: 5_000,
  /** How long an unanswered join request stays open. */
  joinTimeoutMs: 10 * 60_000,
  /** The send queue limit per peer. Further messages are dropped, and Raft resends them. */
  sendQueueBytes: 8 * 1024 * 1024,
  /** Largest frame on `snapshot`. One frame is read, encrypted and written in one turn of the event loop. */
  snapshotFrameBytes: 256 * 1024,
  /** The maximum number of snapshot bytes that have been sent but not yet written by the receiver. */
  snapshotWindowBytes: 1024 * 1024,
  /** Largest snapshot. */
  snapshotBytes: 16 * 1024 * 1024 * 1024,
  /** Largest frame on `trace` and `image`. */
  requestFrameBytes: 128 * 1024,
  /** The maximum number of unanswered requests on one `image` stream. */
  openImageRequests: 16,
  /** The maximum number of attachments announced per frame. Additions and removals are counted separately. */
  attachmentsPerFrame: 128,
  /** Largest chunk of a draft message. */
  draftPartBytes: 64 * 1024,
  /** The maximum amount of draft data in flight, all of which may be queued ahead of a heartbeat. */
  draftWindowBytes: 256 * 1024,
  /** Largest draft message. It fits a note of a million empty lines, each with a stamp. */
  draftMessageBytes: 32 * 1024 * 1024,
  /** The maximum amount of relayed data in flight per connection, all of which may be queued ahead of a heartbeat. */
  relayWindowBytes: 128 * 1024,
  /** The maximum number of members listed in a hello. */
  shownPeople: 5,
} as const;
