/** The rule by which a member accepted or refused a message. The lab shows it. Nothing in the core depends on it. */
export type Verdict =
  // All messages (§5.1).
  | 'stale-term'
  | 'newer-term' // a response: its receiver only adopts the term
  | 'newer-term-ignored' // see `newer-terms.ts`
  | 'impossible' // no correct member sends this message
  | 'not-needed' // a response that is late or repeated
  | 'handled' // no rule of figure 2 applies
  // RequestVote and PreVote (§5.2, §5.4.1).
  | 'vote-granted'
  | 'pre-vote-granted'
  | 'term-not-newer'
  | 'already-voted'
  | 'has-leader'
  | 'not-caught-up'
  | 'log-behind'
  | 'answer-counted'
  // AppendEntries (§5.3).
  | 'heartbeat-accepted'
  | 'entries-accepted'
  | 'log-truncated'
  | 'disk-full'
  | 'entry-missing'
  | 'term-differs'
  | 'match-raised'
  | 'still-follows'
  | 'next-lowered'
  // InstallSnapshot (§7).
  | 'snapshot-needed'
  | 'snapshot-known';
