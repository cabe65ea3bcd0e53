import type { AllLessonStrings } from '../../en/lessons.ts';
import type { Terms } from '../../vocabulary.ts';

export const lessonTermsEn: Terms<AllLessonStrings> = {
  'first-election': {
    title: 'First election',
    tasks: {
      'watch-timeouts': {
        text: 'Five followers start in term 1. Entry 1 of each log is the first configuration. Each follower has a random election timeout: its thin ring shows the time that is left (§5.2).',
        solve: 'Make Bo time out',
        statements: {
          'follower-asks': 'A follower times out, increments its term, votes for itself and becomes a candidate',
          'majority-elects':
            'A candidate with three of the five votes becomes leader and appends a no-op (★) in its term’s colour',
          'heartbeats-reset-timeouts': 'Every AppendEntries from the leader resets the receiver’s timer',
        },
      },
    },
  },
  'split-vote': {
    title: 'Split vote',
    tasks: {
      'align-timeouts': {
        text: 'Ana is the leader. Crash her. The simulation then pauses so that you can align the election timeouts.',
        waiting: 'Ana has crashed. Now choose “Align election timeouts” below the logs.',
        solve: 'Crash Ana, align timeouts',
        statements: {
          'votes-are-split': 'Several candidates vote for themselves, and none can get a majority',
          'next-try-succeeds': 'The candidates pick new random timeouts, and one wins a later term',
        },
      },
      'spread-timeouts': {
        text: 'Ana leads again. Crash her. This time, spread the election timeouts.',
        waiting: 'Ana has crashed. Now choose “Spread election timeouts” below the logs.',
        solve: 'Crash Ana, spread timeouts',
        statements: {
          'only-one-asks': 'The first candidate of the term wins. That is why timeouts are random',
        },
      },
    },
  },
  replication: {
    title: 'Log replication',
    tasks: {
      write: {
        text: 'Ana is the leader. Click her and choose “Propose an example entry”. A client then sends her a command and waits. Click a message to see its fields (§5.3).',
        solve: 'Send Ana a command',
        statements: {
          'leader-appends': 'Ana appends the entry and sends AppendEntries',
          'majority-commits': 'Ana learns that a majority has it and raises her commitIndex',
          'client-answered': 'Ana applies it to her state machine, and the client gets its answer',
          'followers-apply': 'The followers learn it from leaderCommit in a later AppendEntries and apply it too',
        },
      },
      'write-without-one': {
        text: 'Crash Dee. Then send Ana another command.',
        question: 'Will Ana commit it without Dee?',
        solve: 'Crash Dee, and send it',
        statements: {
          'commits-without-one': 'It is committed, because a majority is enough',
        },
      },
      'restart-follower': {
        text: 'Dee’s log is behind. Click Ana to see Dee’s matchIndex, and then restart Dee.',
        solve: 'Restart Dee',
        statements: {
          'leader-retries': 'Ana retries until Dee’s log matches hers',
        },
      },
    },
  },
  'same-order': {
    title: 'Replicated state machines',
    tasks: {
      'write-on-two': {
        text: 'Each member applies its own log to its own state machine (§2). Propose an example entry at Bo, and another at Eli.',
        question: 'Will all five state machines end up equal?',
        solve: 'Propose at both at once',
        statements: {
          'leader-orders': 'The leader’s log decides the order of the two commands',
          'equal-results':
            'Every member has applied the same commands in the same order, so their deterministic state machines match',
        },
      },
      'catch-up': {
        text: 'Dee has crashed, which emptied her state machine, and has missed two entries. Restart her.',
        solve: 'Restart Dee',
        statements: {
          'same-log-same-result': 'Dee received only entries, and reached the same state by applying them',
        },
      },
    },
  },
  'leader-crash': {
    title: 'Leader crash',
    tasks: {
      'stop-leader': {
        text: 'Ana leads term 2. Crash her.',
        solve: 'Crash Ana',
        statements: {
          'heartbeats-missing': 'Without heartbeats, a follower times out and becomes a candidate',
          'majority-elects': 'A majority elects a leader for a new term',
          'committed-entries-kept': 'The new leader commits its no-op and has all committed entries (§5.4)',
        },
      },
      'restart-old-leader': {
        text: 'Restart Ana. Her disk still has term 2.',
        solve: 'Restart Ana',
        statements: {
          'follows-new-leader': 'Ana sees the higher term and follows the new leader',
          'log-repaired': 'She gets the entries that she missed',
        },
      },
    },
  },
  'quick-return': {
    title: 'Back before the timeout',
    tasks: {
      'wake-leader': {
        text: 'Ana, the leader, has just been paused. Nobody has timed out yet. Resume her.',
        question: 'Does she remain leader without an election?',
        solve: 'Resume Ana',
        statements: {
          'nobody-noticed':
            'Her heartbeats restart all timers, and the term is unchanged. A short pause looks like a slow network (§5.6)',
        },
      },
      'restart-leader': {
        text: 'This time, Ana has just crashed. Restart her before anyone times out.',
        question: 'Does she remain leader without an election?',
        solve: 'Restart Ana',
        statements: {
          'returns-as-follower':
            'The role is not persistent: Ana starts as a follower, and her term has no leader now (§5.2)',
          'election-follows': 'It takes an election in a new term to get a leader',
        },
      },
    },
  },
  partition: {
    title: 'Partition',
    tasks: {
      'write-to-majority': {
        text: 'Ana and Bo are cut off from the others. Ana still leads term 2 and has appended “soup”. Chen leads term 3. Send Chen a command.',
        solve: 'Send Chen a command',
        statements: {
          'majority-commits': 'Chen commits with three of five. Ana cannot commit “soup” with two',
        },
      },
      'heal-links': {
        text: 'The two sides have different entries at index 6. Choose “Repair everything” below the logs.',
        question: 'Will “soup” be committed in the end?',
        solve: 'Heal the partition',
        statements: {
          'old-leader-steps-down': 'Ana sees a higher term and steps down (§5.1)',
          'conflict-rolled-back': 'Chen’s entries replace her uncommitted “soup” (§5.3)',
          'client-unanswered': 'Her client gets no answer. Raft does not send “soup” again: that is up to the client',
        },
      },
    },
  },
  'different-logs': {
    title: 'Figure 7: different logs',
    tasks: {
      'long-log-asks': {
        text: 'These are the logs from figure 7: Ana has the one at the top, and Bo to Gus have (a) to (f). Gus has 11 entries. Click him and make him time out.',
        solve: 'Make Gus time out',
        statements: {
          'all-refuse': 'Everyone refuses: his lastLogTerm 3 is lower than theirs, so length does not matter (§5.4.1)',
        },
      },
      'top-log-asks': {
        text: 'Here is figure 7 again. Dee’s and Eli’s logs are more up to date than Ana’s. Make Ana time out.',
        solve: 'Make Ana time out',
        statements: {
          'majority-is-enough': 'Dee and Eli refuse, but four of the seven votes win term 8',
          'leader-steps-back':
            'Gus’s log check fails, so Ana lowers his nextIndex. His answer lets her skip several entries at once',
          'logs-repaired': 'All logs match Ana’s. Only uncommitted entries were deleted',
        },
      },
    },
  },
  'older-term': {
    title: 'Figure 8: older terms',
    tasks: {
      'replace-entry': {
        text: 'Figure 8 (c), with Ana to Eli as S1 to S5: “rope” from term 2 is on three disks. Ana led term 4, did not commit it, and has crashed. Eli has “map” from term 3. Click him and make him time out.',
        solve: 'Make Eli time out',
        statements: {
          'newer-log-wins': 'Eli wins: his lastLogTerm 3 is higher than that of his voters',
          'majority-entry-replaced':
            'Part (d): “map” replaces “rope” on Bo and Chen. Reaching a majority does not commit an entry from an earlier term',
        },
      },
      'watch-own-term': {
        text: 'Back to part (c), before the crash. This time, let Ana continue, and watch her no-op from term 4.',
        statements: {
          'commits-in-own-term':
            'Part (e): an entry of her own term is on a majority. She commits it, and with it “rope” (§5.4.2)',
        },
      },
      'fail-to-replace': {
        text: 'Now Ana has crashed and Eli is back. No disk records her commitIndex. Make Eli time out again.',
        solve: 'Make Eli time out',
        statements: {
          'no-majority': 'Bo and Chen refuse, because their logs end with term 4. No leader can lack “rope” now',
        },
      },
    },
  },
  snapshot: {
    title: 'Snapshots',
    tasks: {
      'take-snapshot': {
        text: 'Eli has crashed and missed four entries. Each member takes a snapshot every ten applied entries (§7). Send Ana one more command.',
        solve: 'Send Ana a command',
        statements: {
          'old-entries-deleted':
            'Ana’s snapshot keeps its last index, last term and members. She deletes entries that Eli still needs',
        },
      },
      'start-lagging-member': {
        text: 'Restart Eli.',
        question: 'Does he catch up with AppendEntries alone?',
        solve: 'Restart Eli',
        statements: {
          'snapshot-sent': 'The entry at his nextIndex is gone, so Ana sends InstallSnapshot',
          'snapshot-installed': 'Eli replaces his log and his state machine with it',
        },
      },
    },
  },
  'latest-text': {
    title: 'Reads: ReadIndex',
    tasks: {
      'ask-careless-leader': {
        text: 'Ana is cut off and still leads term 2. Bo leads term 3 and has committed “soup”. Here, a leader answers reads without checking. Click Ana and choose a read.',
        solve: 'Read from Ana',
        statements: {
          'old-answer': 'Ana answers “bread”: a stale read',
        },
      },
      'ask-cut-off-laptop': {
        text: 'The same moment with ReadIndex: before it answers, a leader confirms that it is still the leader (§8). Read from Ana again.',
        solve: 'Read from Ana',
        statements: {
          'no-old-answer': 'No majority answers her heartbeats, so the client gets no answer',
        },
      },
      'ask-new-leader': {
        text: 'Now read from Bo.',
        solve: 'Read from Bo',
        statements: {
          'sends-round': 'Bo notes his commitIndex and sends a new round of heartbeats',
          'latest-answer': 'A majority confirms his leadership, so he answers “soup” without appending an entry',
        },
      },
    },
  },
  'pre-vote': {
    title: 'PreVote',
    tasks: {
      'cut-off-without': {
        text: 'Raftpad has four extensions. Each lesson first shows the run without one. Click Eli and cut all his links.',
        statements: {
          'term-grows': 'Eli campaigns again and again, and raises his term each time',
        },
      },
      'heal-without': {
        statements: {
          'leader-deposed': 'Eli’s higher term deposes Ana, although she did nothing wrong',
        },
      },
      'cut-off-follower': {
        text: 'Now repeat the run with PreVote (dissertation §9.6). Cut all of Eli’s links again.',
        statements: {
          'asks-first': 'Eli becomes a pre-candidate and only asks for pre-votes',
        },
      },
    },
  },
  'check-quorum': {
    title: 'CheckQuorum',
    tasks: {
      'cut-off-without': {
        question: 'Does Ana step down on her own?',
        statements: {
          'two-leaders':
            'There are two leaders in different terms. That is safe, but Ana’s clients would be left waiting',
        },
      },
      'cut-off-with': {
        text: 'Now repeat the run with CheckQuorum: a leader counts who still answers (dissertation §6.2). Cut all of Ana’s links again.',
        statements: {
          'leader-steps-down': 'No majority answers for an election timeout, so Ana steps down on her own',
        },
      },
    },
  },
  'early-retries': {
    title: 'Early retries',
    tasks: {
      'split-without': {
        text: 'Ana has crashed. Choose “Align election timeouts” below the logs and watch how long the split vote lasts.',
        solve: 'Align election timeouts',
        statements: {
          'candidates-wait': 'Nobody can win, but the next term starts only after a full election timeout',
        },
      },
      'split-with': {
        text: 'Now repeat the run with early retries, which Raftpad uses shortly after the loss of a leader. Align the timeouts again.',
        solve: 'Align election timeouts',
        statements: {
          'retries-soon': 'Refusals reveal the split vote, so the next term starts before any timeout expires',
        },
      },
    },
  },
  resending: {
    title: 'Resending commands',
    tasks: {
      'lose-without': {
        text: 'A client has sent “soup” to Bo, who forwards it to Ana, the leader. Click the proposal in transit and drop it.',
        question: 'Will “soup” still be committed?',
        statements: {
          'client-gives-up': '“soup” reached no log, so Raft knows nothing of it. The client gives up',
        },
      },
      'lose-with': {
        text: 'In Raftpad, a member keeps each command until it is applied. This is the client’s job, not a Raft rule. Drop the proposal again.',
        statements: {
          'sent-again': 'After a while without an answer, Bo sends “soup” again, with the same serial number',
          'applied-once': 'The client gets its answer. Thanks to the number, no copy is applied twice (§8)',
        },
      },
    },
  },
  'new-members': {
    title: 'Joint consensus',
    tasks: {
      'free-disk': {
        text: 'Ana, Bo and Chen are voters. The learners Dee and Eli have caught up. But Bo’s and Chen’s disks are full, so nothing commits. Give Bo a normal disk (§6).',
        statements: {
          'both-majorities':
            'Two voters join at once, so Ana appends C_old,new. It needs two of the old three and three of the new five',
          'joint-committed': 'Both majorities have it, so Ana commits it, and appends C_new',
          'new-majority': 'C_new is committed. A quorum is now three out of five',
        },
      },
      'add-another': {
        text: 'Choose “Add a member” below the logs.',
        solve: 'Add Fay',
        statements: {
          'learns-first': 'Her log is empty, so Ana adds her as a learner',
          'votes-later': 'She has caught up, and Ana promotes her. Adding a single voter needs no joint configuration',
        },
      },
    },
  },
  'removed-leader': {
    title: 'Removing the leader',
    tasks: {
      'remove-leader': {
        text: 'Ana is the leader. Click her and remove her from the cluster (§6).',
        statements: {
          'leads-without-vote': 'Ana leads until the new configuration is committed, but does not count herself',
          'successor-leads-at-once':
            'She then steps down and names a successor, who wins without waiting for a timeout',
        },
      },
      'add-again': {
        text: 'Click Ana and add her again.',
        solve: 'Add Ana',
        statements: {
          'learns-first': 'The leader admits her as a learner. She starts in its term, with an empty log',
          'votes-again': 'She has caught up, so the leader promotes her',
        },
      },
    },
  },
};
