/**
 * The rules and guarantees that `raftpad check` verifies. The numbers refer to the lines in each box of figures 2 and
 * 13.
 */

export type Demands<Id extends string> = Readonly<Record<Id, { readonly title: string; readonly text: string }>>;

export const figure2Rules = {
  'persistent-state': {
    title: 'Persistent state',
    text: 'Save currentTerm, votedFor and the log before you answer, and start with them after a crash.',
  },
  'current-term': { title: 'State, currentTerm', text: 'currentTerm never falls.' },
  'voted-for': {
    title: 'State, votedFor',
    text: 'votedFor names the candidate that got the vote of the current term.',
  },
  'match-index': {
    title: 'State, matchIndex',
    text: 'matchIndex is the last entry that a follower is known to have. It begins at 0 after each election.',
  },
  'request-vote-arguments': {
    title: 'RequestVote arguments',
    text: 'A candidate sends its own term and id, and the index and term of its last entry.',
  },
  'request-vote-results': { title: 'RequestVote results', text: 'Return a reply, which carries currentTerm.' },
  'request-vote-1': { title: 'RequestVote 1', text: 'Refuse a request of an older term.' },
  'request-vote-2': {
    title: 'RequestVote 2',
    text: 'In each term, vote for the first candidate whose log is at least as up-to-date as yours, and for no other.',
  },
  'append-entries-arguments': {
    title: 'AppendEntries arguments',
    text: 'A leader sends its own term, id and commitIndex, a part of its log, and the index and term of the entry before it.',
  },
  'append-entries-results': { title: 'AppendEntries results', text: 'Return a reply, which carries currentTerm.' },
  'append-entries-1': { title: 'AppendEntries 1', text: 'Refuse a request of an older term.' },
  'append-entries-2': {
    title: 'AppendEntries 2',
    text: 'Accept if your log has an entry of prevLogTerm at prevLogIndex, and refuse otherwise.',
  },
  'append-entries-3': {
    title: 'AppendEntries 3',
    text: 'Delete an entry that conflicts with a new one, and all entries after it. Delete nothing else.',
  },
  'append-entries-4': { title: 'AppendEntries 4', text: 'Append the new entries that the log does not have yet.' },
  'append-entries-5': {
    title: 'AppendEntries 5',
    text: 'Raise commitIndex to leaderCommit, but not beyond the last entry of the request.',
  },
  'all-servers-1': { title: 'All Servers 1', text: 'Apply each committed entry once, in the order of the log.' },
  'all-servers-2': {
    title: 'All Servers 2',
    text: 'After a request or reply with a higher term, take that term and become a follower. An equal or lower term is no reason to do so.',
  },
  followers: {
    title: 'Followers',
    text: 'A server starts as a follower, resets its election timer when it hears from the leader, and campaigns when that timer ends.',
  },
  'candidates-1': {
    title: 'Candidates 1',
    text: 'To campaign, raise currentTerm, vote for yourself, reset the election timer, and ask all others.',
  },
  'candidates-2': { title: 'Candidates 2', text: 'Become leader with the votes of a majority in the current term.' },
  'candidates-3': {
    title: 'Candidates 3',
    text: 'Become a follower when the leader of your term sends AppendEntries.',
  },
  'leaders-1': { title: 'Leaders 1', text: 'Only the leader sends AppendEntries, and it repeats them as heartbeats.' },
  'leaders-2': { title: 'Leaders 2', text: 'Append a command to your log, with currentTerm.' },
  'leaders-3': {
    title: 'Leaders 3',
    text: 'Send each follower its missing entries until it has them. After a success, set matchIndex to the last entry of that request. After a refusal, lower nextIndex and retry.',
  },
  'leaders-4': {
    title: 'Leaders 4',
    text: 'Once a majority is known to have stored an entry of currentTerm, raise commitIndex to it. Never commit with fewer copies.',
  },
  'leaders-4-term': {
    title: 'Leaders 4 (figure 8)',
    text: 'Count copies only for an entry of currentTerm. Older entries are committed with it.',
  },
} as const;

const snapshotRules = {
  compaction: {
    title: 'Section 7, compaction',
    text: 'Discard exactly the entries up to the given index. Keep the index and term of the last one with the data.',
  },
  'snapshot-saving': {
    title: 'Section 7, saving',
    text: 'Save a new snapshot together with the shorter log, and start with both after a crash.',
  },
  'snapshot-sending': {
    title: 'Section 7, sending',
    text: 'Send the snapshot to a follower that needs a discarded entry. After the reply, continue behind the snapshot of that request.',
  },
  'install-snapshot-arguments': {
    title: 'InstallSnapshot arguments',
    text: 'A leader sends its own term and id, and its snapshot with the index and term of the last entry in it.',
  },
  'install-snapshot-results': { title: 'InstallSnapshot results', text: 'Return a reply, which carries currentTerm.' },
  'install-snapshot-1': { title: 'InstallSnapshot 1', text: 'Install nothing from a request of an older term.' },
  'install-snapshot-5': {
    title: 'InstallSnapshot 5',
    text: 'Take the snapshot before you reply, unless you have its entries already. Never go back to an older one.',
  },
  'install-snapshot-6': {
    title: 'InstallSnapshot 6',
    text: 'If your log has the last entry of the snapshot, keep the entries after it.',
  },
  'install-snapshot-7': {
    title: 'InstallSnapshot 7',
    text: 'If your log does not have the last entry of the snapshot, discard the whole log.',
  },
  'install-snapshot-8': {
    title: 'InstallSnapshot 8',
    text: 'Restore the state machine from a snapshot that is ahead of it, also after a crash, and continue behind that snapshot. Never roll an applied entry back.',
  },
} as const;

const clientRules = {
  'client-responses': { title: 'Section 8, responses', text: 'The leader responds to each call, also to a retry.' },
  'client-commit': {
    title: 'Section 8, commit',
    text: 'Respond to a call in the log only when its own entry is committed.',
  },
  'client-once': {
    title: 'Section 8, retries',
    text: 'Carry out each call once, and repeat its response. Keep the last number and response of each client in the store and its snapshot.',
  },
  'client-reads': {
    title: 'Section 8, reads',
    text: 'Read through the log. Or first commit an entry of your term, and let a majority answer heartbeats that you sent after the request.',
  },
  'client-store': {
    title: 'Section 8, the store',
    text: 'The store has the effect of each applied call of each client, also after a snapshot.',
  },
} as const;

export const checkedRules = {
  ...figure2Rules,
  ...snapshotRules,
  ...clientRules,
  'own-state': {
    title: 'Own state',
    text: 'Servers share no state, and keep nothing from before a start except what they saved.',
  },
} as const;
export type CheckedRule = keyof typeof checkedRules;

/** The five properties in figure 3, plus linearizability, progress and conformance to the checker's protocol. */
export const damageTitles = {
  'election-safety': 'Election Safety',
  'leader-append-only': 'Leader Append-Only',
  'log-matching': 'Log Matching',
  'leader-completeness': 'Leader Completeness',
  'state-machine-safety': 'State Machine Safety',
  linearizability: 'Linearizability',
  progress: 'Progress',
  program: 'Program',
} as const;
export type DamageKind = keyof typeof damageTitles;

export const limitTitle = 'A limit of the protocol, not a mistake';
