import type { LabBugId } from '../../../src/simulation/lab/bugs.ts';

/** `events` occur with or without the `mistake`, `harm` only with it. `rule` prevents the harm. */
type BugWords = Readonly<Record<'name' | 'mistake' | 'events' | 'harm' | 'rule', string>>;

/** The lab's planted bugs. They come after the lessons, so they use Raft terms in both vocabularies. */
export const bugsEn = {
  title: 'Raft with a bug',
  bug: 'Bug',
  on: 'With bug',
  off: 'Without',
  skip: 'Skip to the failure',
  challenge: 'Break this Raft',
  goal: 'Every laptop has this bug. Cut links, hold messages and switch laptops off until something goes wrong.',
  won: 'You broke it.',
  brokenRule: (rule: string): string => `Broken rule: ${rule}.`,
  whyItMatters: {
    'election-safety':
      'Two leaders of one term can put different entries at one index, and nobody can tell them apart.',
    'log-matching': 'Followers compare only one index and term, so they will never notice or repair the difference.',
    'leader-completeness':
      'Followers copy the leader’s log, so an entry that was confirmed as safe will be overwritten.',
    'state-machine-safety': 'An applied entry is never taken back, so these members will never agree again.',
    'exactly-once': 'A client that gets no answer sends its command again, so a payment could be made twice.',
    'linearizable-reads': 'A client can be told that its write is done, and then read an older value.',
    progress: 'Without an election there is no leader, so nothing can be committed.',
  },
  changed: 'You have changed the example, so its description no longer applies.',
  backToExample: 'Back to the example',
  handIn: 'Copy the link to hand in',
  each: {
    'half-quorum': {
      name: 'Half the votes are enough',
      mistake: 'Half of the members count as a majority.',
      events:
        'The network splits four laptops into two pairs. Ana leads one pair while Chen asks for votes in the other, and each is given a word to write.',
      harm: 'Chen and Dee have committed “map”, and Ana has committed “rope”. The two halves now permanently disagree about index 3.',
      rule: 'Two out of four is not a majority, so Chen does not win, and Ana commits nothing new. Any two majorities share a member.',
    },
    'double-vote': {
      name: 'Voting twice',
      mistake: 'A member does not look at votedFor before it votes.',
      events: 'Ana and Bo cannot reach each other, and both ask for votes at the same moment.',
      harm: 'The others have voted for both. Ana and Bo now lead the same term.',
      rule: 'Each member votes once per term and saves that vote to disk, so a term has at most one leader.',
    },
    'old-candidate': {
      name: 'Voting for an old log',
      mistake: 'A member votes without comparing the logs.',
      events: 'Chen misses “rope”, which Ana commits together with Bo. Then Ana is cut off, and Chen asks for votes.',
      harm: 'Bo voted for Chen, who then overwrote “rope” in Bo’s log. Ana has applied “rope”, but Chen has applied “map”.',
      rule: 'Bo refuses a candidate whose log is less up to date than its own. So Chen cannot win without “rope”.',
    },
    'length-only': {
      name: 'The longest log wins',
      mistake: 'A voter compares only the lengths of the logs, not their last terms.',
      events:
        'Ana is cut off and appends three words. Bo wins and commits “bread” with Chen. Then Bo is cut off, and Ana returns and asks for votes.',
      harm: 'Ana won with a longer but older log and overwrote “bread” in Chen’s log. Bo has applied “bread”, but Ana has applied three other words.',
      rule: 'Chen compares the last entries’ terms first and refuses to vote for Ana, so “bread” survives.',
    },
    'timer-reset': {
      name: 'A refused vote resets the timer',
      mistake: 'A member resets its election timer on every vote request, even one it refuses.',
      events: 'Ana is switched off. Chen has missed “rope”, so only Bo can win, but Chen keeps timing out first.',
      harm: 'Bo refuses Chen each time but resets his own timer, so he never campaigns. There is no leader, although two of the three laptops are up.',
      rule: 'The timer is reset only by granting a vote or hearing from the leader, so Bo times out and wins an election.',
    },
    'old-commit': {
      name: 'Committing old terms by counting',
      mistake: 'A leader commits any entry stored on a majority, even one from an earlier term.',
      events:
        'Figure 8 of the paper: Ana wins term 4 and copies “rope” from term 2 to a third disk. Then Ana is cut off, and Eli, who has “map” from term 3, asks for votes.',
      harm: 'Ana has committed “rope”. Yet Eli won, replaced it with “map” on all other disks, and committed that.',
      rule: 'Ana counts replicas only for entries from her own term. Eli still replaces “rope”, but it was never committed.',
    },
    'eager-truncation': {
      name: 'Deleting too eagerly',
      mistake: 'A follower deletes everything after prevLogIndex, even without a conflict.',
      events:
        'A heartbeat to Bo is held up. Ana commits “rope” with Bo and only then does the heartbeat arrive. Ana is cut off, and Bo asks for votes.',
      harm: 'The late heartbeat made Bo delete the committed “rope”. Bo then won and committed other entries in its place.',
      rule: 'A follower deletes an entry only if the leader sends a different one for that index. Bo keeps “rope”.',
    },
    'unchecked-term': {
      name: 'Not comparing prevLogTerm',
      mistake: 'A follower checks that it has an entry at prevLogIndex, but not the term of that entry.',
      events:
        'Ana is cut off and appends three words. The others commit “bread”, and Chen takes over from Bo. Then Ana is back.',
      harm: 'Ana has an entry at prevLogIndex, so she keeps her own words and applies them. The others have applied “bread”.',
      rule: 'Ana’s entry at prevLogIndex has a different term, so she rejects the request. Chen backs up and replaces her words.',
    },
    'unchecked-heartbeat': {
      name: 'A heartbeat skips the log check',
      mistake: 'A follower checks prevLogTerm only if the message carries entries.',
      events:
        'Ana is cut off and appends three words. The others commit “bread”, and Chen takes over from Bo. Then a heartbeat reaches Ana.',
      harm: 'Ana takes leaderCommit from the heartbeat and applies her own words. The others have applied “bread”.',
      rule: 'A heartbeat is an AppendEntries like any other. Ana refuses it, and Chen replaces her words.',
    },
    'blind-commit': {
      name: 'Committing unmatched entries',
      mistake: 'A follower commits up to leaderCommit, even beyond the entries that the message has confirmed.',
      events: 'Ana is cut off and appends three words. Bo wins and commits “bread”. Then a heartbeat reaches Ana.',
      harm: 'Ana hears that four entries are committed and takes four from her own log. She has applied the wrong words.',
      rule: 'A follower commits only as far as the message shows that both logs match. Bo first replaces Ana’s words.',
    },
    'match-from-next': {
      name: 'matchIndex from nextIndex',
      mistake: 'On any successful reply, the leader assumes that everything it has sent is stored.',
      events:
        'Ana sends “rope” to Bo. That message gets lost, but Bo’s answer to an earlier heartbeat arrives. Then Ana is cut off, and Bo asks for votes.',
      harm: 'Ana has committed “rope”, which only she has. Bo then won and committed other entries in its place.',
      rule: 'matchIndex comes from what the reply confirms. Ana does not commit “rope”, so Bo may use that index.',
    },
    'double-apply': {
      name: 'No check for duplicates',
      mistake: 'A command that is sent again is applied again.',
      events:
        'A client writes “rope” at Bo. Ana passes it on, but is switched off before she commits it. So Bo sends it again, to the next leader.',
      harm: 'All logs agree, as Raft promises. But Chen has applied the same command twice, as entries 3 and 5. Click Chen to see both in the result.',
      rule: 'Each command carries a sequence number from its sender, and duplicates are skipped (dissertation §6.3).',
    },
    'unconfirmed-read': {
      name: 'Reading without asking',
      mistake: 'A leader answers a read without making sure that it is still the leader.',
      events: 'Ana is cut off. Bo wins and commits “soup”. Then a client asks Ana for the latest text.',
      harm: 'Ana still believes she is the leader, and answers “bread”, although “soup” was committed before.',
      rule: 'Before a leader answers, a majority must acknowledge a new round of heartbeats. Ana cannot reach anyone, so she does not answer.',
    },
  } satisfies Record<LabBugId, BugWords>,
};
