import type { LabBugId } from '../../../src/simulation/lab/bugs.ts';

/** `events` happen in the example with and without the `mistake`, `harm` only with it. `rule` prevents the harm. */
type BugWords = Readonly<Record<'name' | 'mistake' | 'events' | 'harm' | 'rule', string>>;

/** The deliberate bugs of the practice lab. They follow the lessons, so they use the terms of Raft in both vocabularies. */
export const bugsEn = {
  title: 'Raft with a bug',
  bug: 'Bug',
  on: 'With bug',
  off: 'Without',
  skip: 'Skip to the harm',
  challenge: 'Break this Raft',
  goal: 'All laptops have this bug. Cut lines, hold messages and switch laptops off until it does harm.',
  won: 'You broke it.',
  borrowed: 'The steps of the example are enough for this harm, so it does not win. Find a way of your own.',
  changed: 'You have changed the example, so its description no longer applies.',
  backToExample: 'Back to the example',
  handIn: 'Copy the link to hand in',
  each: {
    'half-quorum': {
      name: 'Half the votes are enough',
      mistake: 'Half of the members count as a majority.',
      events:
        'The network splits four laptops into two pairs. Ana leads one pair. Chen asks for votes in the other, and both get a word to write.',
      harm: 'Chen and Dee have committed “map”, and Ana has committed “rope”. The two halves disagree about index 3 for ever.',
      rule: 'Two of four are no majority, so Chen does not win, and Ana commits nothing new. Any two majorities share a member.',
    },
    'double-vote': {
      name: 'Voting twice',
      mistake: 'A member does not look at votedFor before it votes.',
      events: 'Ana and Bo do not hear each other, and ask for votes at the same moment.',
      harm: 'The others have voted for both. Ana and Bo now lead the same term.',
      rule: 'Each member has one vote in a term, and keeps it on its disk. So each term has at most one leader.',
    },
    'old-candidate': {
      name: 'Voting for an old log',
      mistake: 'A member votes without comparing the logs.',
      events: 'Chen misses “rope”, which Ana commits together with Bo. Then Ana is cut off, and Chen asks for votes.',
      harm: 'Bo has voted for Chen, who then overwrote “rope” at Bo. Ana has applied “rope”, and Chen “map”.',
      rule: 'Bo refuses a candidate whose log is less up to date than its own. So Chen cannot win without “rope”.',
    },
    'length-only': {
      name: 'The longest log wins',
      mistake: 'A voter compares only the lengths of the logs, and not their last terms.',
      events:
        'Ana is cut off, and appends three words. Bo wins, and commits “bread” with Chen. Then Bo is cut off, Ana is back, and asks for votes.',
      harm: 'Ana has won with a longer but older log, and overwrote “bread” at Chen. Bo has applied “bread”, and Ana three other words.',
      rule: 'Chen compares the terms of the last entries first, and refuses Ana. So “bread” stays.',
    },
    'timer-reset': {
      name: 'A refused vote resets the timer',
      mistake: 'A member restarts its election timer at each request for a vote, even if it refuses.',
      events:
        'Ana is switched off. Chen has missed “rope”, so only Bo can win. But Chen’s timeout ends early, again and again.',
      harm: 'Bo refuses Chen each time, but restarts its own timer. So Bo never asks, and nobody leads although two of three are up.',
      rule: 'Only a granted vote or the leader restarts the timer. Bo’s timer runs out, and Bo wins an election.',
    },
    'old-commit': {
      name: 'Committing old terms by counting',
      mistake: 'A leader commits any entry that is on a majority, even one of an earlier term.',
      events:
        'Figure 8 of the paper: Ana wins term 4, and copies “rope” of term 2 to a third disk. Then Ana is cut off, and Eli, who has “map” of term 3, asks for votes.',
      harm: 'Ana has committed “rope”. Yet Eli won, replaced it with “map” on all other disks, and committed that.',
      rule: 'Ana commits by counting only entries of her own term. Eli still replaces “rope”, but it was never committed.',
    },
    'eager-truncation': {
      name: 'Deleting too eagerly',
      mistake: 'A follower deletes everything after prevLogIndex, even without a conflict.',
      events:
        'A heartbeat to Bo is held up. Ana commits “rope” with Bo, and only then the heartbeat arrives. Ana is cut off, and Bo asks for votes.',
      harm: 'The late heartbeat made Bo delete the committed “rope”. Bo then won, and committed other entries in its place.',
      rule: 'A follower deletes an entry only if the leader sends a different one for that index. Bo keeps “rope”.',
    },
    'unchecked-term': {
      name: 'Not comparing prevLogTerm',
      mistake: 'A follower checks that it has an entry at prevLogIndex, but not the term of that entry.',
      events:
        'Ana is cut off, and appends three words. The others commit “bread”, and Chen takes over from Bo. Then Ana is back.',
      harm: 'Ana has an entry at prevLogIndex, so she keeps her own words and applies them. The others have applied “bread”.',
      rule: 'Ana’s entry at prevLogIndex has another term, so she refuses. Chen steps back, and replaces her words.',
    },
    'unchecked-heartbeat': {
      name: 'A heartbeat skips the log check',
      mistake: 'A follower checks prevLogTerm only if the message carries entries.',
      events:
        'Ana is cut off, and appends three words. The others commit “bread”, and Chen takes over from Bo. Then a heartbeat reaches Ana.',
      harm: 'Ana takes leaderCommit from the heartbeat, and applies her own words. The others have applied “bread”.',
      rule: 'A heartbeat is an AppendEntries like any other. Ana refuses it, and Chen replaces her words.',
    },
    'blind-commit': {
      name: 'Committing unmatched entries',
      mistake: 'A follower commits up to leaderCommit, even beyond the entries that the message has confirmed.',
      events: 'Ana is cut off, and appends three words. Bo wins, and commits “bread”. Then a heartbeat reaches Ana.',
      harm: 'Ana hears that four entries are committed, and takes four from her own log. She has applied the wrong words.',
      rule: 'A follower commits only as far as the message shows that both logs match. Bo first replaces Ana’s words.',
    },
    'match-from-next': {
      name: 'matchIndex from nextIndex',
      mistake: 'At any successful answer, the leader takes everything that it has sent as stored.',
      events:
        'Ana sends “rope” to Bo. That message gets lost, but Bo’s answer to an earlier heartbeat arrives. Then Ana is cut off, and Bo asks for votes.',
      harm: 'Ana has committed “rope”, which only she has. Bo then won, and committed other entries in its place.',
      rule: 'matchIndex comes from what the answer confirms. Ana does not commit “rope”, so Bo may use that index.',
    },
    'double-apply': {
      name: 'No check for duplicates',
      mistake: 'A command that is sent again is applied again.',
      events:
        'A client writes “rope” at Bo. Ana passes it on, but is switched off before she commits it. So Bo sends it again, to the next leader.',
      harm: 'All logs agree, as Raft promises. But Chen has applied the one command twice, as entries 3 and 5. Click Chen to see both in the result.',
      rule: 'Each command has a number from its sender, and a known number is skipped (dissertation §6.3).',
    },
    'unconfirmed-read': {
      name: 'Reading without asking',
      mistake: 'A leader answers a read without making sure that it still leads.',
      events: 'Ana is cut off. Bo wins, and commits “soup”. Then a client asks Ana for the latest text.',
      harm: 'Ana still believes that she leads, and answers “bread”, although “soup” was committed before.',
      rule: 'Before a leader answers, a majority must answer a new round of heartbeats. Ana reaches nobody, and stays silent.',
    },
  } satisfies Record<LabBugId, BugWords>,
};
