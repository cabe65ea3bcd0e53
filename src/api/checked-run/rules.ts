/** The rules and guarantees that `raftpad check` can find broken. The numbers count the lines in each box of figure 2. */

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
  'request-vote-results': { title: 'RequestVote results', text: 'The reply carries currentTerm.' },
  'request-vote-1': { title: 'RequestVote 1', text: 'Refuse a request of an older term.' },
  'request-vote-2': {
    title: 'RequestVote 2',
    text: 'Vote for one candidate in each term, and only if its log is at least as up-to-date as yours.',
  },
  'append-entries-arguments': {
    title: 'AppendEntries arguments',
    text: 'A leader sends its own term, id and commitIndex, a part of its log, and the index and term of the entry before it.',
  },
  'append-entries-results': { title: 'AppendEntries results', text: 'The reply carries currentTerm.' },
  'append-entries-1': { title: 'AppendEntries 1', text: 'Refuse a request of an older term.' },
  'append-entries-2': {
    title: 'AppendEntries 2',
    text: 'Refuse unless your log has an entry of prevLogTerm at prevLogIndex.',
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
    text: 'After a request or reply with a higher term, take that term and become a follower.',
  },
  followers: { title: 'Followers', text: 'A server starts as a follower, and campaigns when its election timer ends.' },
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
    text: 'After a success, set matchIndex to the last entry of that request. After a refusal, lower nextIndex and retry.',
  },
  'leaders-4': { title: 'Leaders 4', text: 'Commit an entry only when a majority is known to have stored it.' },
  'leaders-4-term': {
    title: 'Leaders 4 (figure 8)',
    text: 'Count copies only for an entry of currentTerm. Older entries are committed with it.',
  },
} as const;
export type Figure2Rule = keyof typeof figure2Rules;

/** The five properties of figure 3, the lack of progress, and a program that does not keep to the protocol. */
export const damageTitles = {
  'election-safety': 'Election Safety',
  'leader-append-only': 'Leader Append-Only',
  'log-matching': 'Log Matching',
  'leader-completeness': 'Leader Completeness',
  'state-machine-safety': 'State Machine Safety',
  progress: 'Progress',
  program: 'Program',
} as const;
export type DamageKind = keyof typeof damageTitles;
