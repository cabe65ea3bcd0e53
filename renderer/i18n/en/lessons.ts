import type { NamedLesson } from '../../../src/simulation/lab/lessons/lessons.ts';

interface LessonWords<Tasks = Readonly<Record<string, TaskWords>>> {
  readonly title: string;
  readonly tasks: Tasks;
}

interface TaskWords<StatementName extends string = string> {
  readonly text: string;
  /** Replaces `text` while the task keeps the simulation paused. */
  readonly waiting?: string;
  /** Asks for the prediction. The answer is yes or no. */
  readonly question?: string;
  /** The button that solves the task. */
  readonly solve: string;
  readonly statements: Readonly<Record<StatementName, string>>;
}

/** The wording of each lesson, task and statement, by `id`. */
export type AllLessonStrings = {
  readonly [Lesson in NamedLesson as Lesson['id']]: LessonWords<{
    readonly [Task in Lesson['tasks'][number] as Task['id']]: TaskWords<Task['statements'][number]['id']> &
      (Task extends { prediction: string } ? { readonly question: string } : unknown);
  }>;
};

export const lessonsEn: Readonly<Record<string, LessonWords>> = {
  'first-election': {
    title: 'Choosing a leader',
    tasks: {
      'watch-timeouts': {
        text: 'Raft keeps the notes the same on all laptops, even if some fail. A leader puts the changes in order in a log, drawn as boxes. The first box lists the group. Each laptop waits a random time for a leader: its thin ring shows the time left.',
        solve: 'Don’t wait',
        statements: {
          'follower-asks': 'One laptop times out, starts the next term and asks for votes',
          'majority-elects':
            'A laptop with three of the five votes becomes leader and adds a ★ box in its term’s colour',
          'heartbeats-reset-timeouts':
            'Every message from the leader says “I am here”, so the others reset their timers',
        },
      },
    },
  },
  'split-vote': {
    title: 'Everyone asks at once',
    tasks: {
      'align-timeouts': {
        text: 'Ana is the leader. Click her laptop and switch it off. The simulation then pauses so that you can align the others’ timers.',
        waiting: 'Ana is off. Now choose “Align the timers” below the logs.',
        solve: 'Switch Ana off, align timers',
        statements: {
          'votes-are-split': 'Several vote for themselves, so nobody can get three votes: a split vote',
          'next-try-succeeds': 'Each picks a new random timeout, and one of them wins a later term',
        },
      },
      'spread-timeouts': {
        text: 'Ana leads again. Switch her off. This time, choose “Stagger the timers” below the logs.',
        waiting: 'Ana is off. Now choose “Stagger the timers” below the logs.',
        solve: 'Switch Ana off, stagger timers',
        statements: {
          'only-one-asks': 'One laptop asks before the others and wins',
        },
      },
    },
  },
  replication: {
    title: 'How a change spreads',
    tasks: {
      write: {
        text: 'Ana is the leader. Click her laptop and choose “Write an example word”. A client then sends her the word and waits for the answer. Click a dot to read its message.',
        solve: 'Write on Ana’s laptop',
        statements: {
          'leader-appends': 'Ana adds it to her log and sends it on',
          'majority-commits': 'Ana hears that a majority has it, so it is now final. Raft calls this committed',
          'client-answered': 'The word is in Ana’s result, and the client gets its answer',
          'followers-apply': 'A later message from Ana tells the others that it is final',
        },
      },
      'write-without-one': {
        text: 'Switch Dee off. Then write on Ana’s laptop.',
        question: 'Will the word become final without Dee?',
        solve: 'Switch Dee off and write',
        statements: {
          'commits-without-one': 'It becomes final, because a majority is enough',
        },
      },
      'restart-follower': {
        text: 'Dee’s log is behind. Switch her on again.',
        solve: 'Switch Dee on',
        statements: {
          'leader-retries': 'Ana sends what Dee has missed',
        },
      },
    },
  },
  'same-order': {
    title: 'Same order, same result',
    tasks: {
      'write-on-two': {
        text: 'Each laptop works out its result independently, from its own log. Write an example word on Bo’s laptop, and another on Eli’s.',
        question: 'Will all five end up with the same last word?',
        solve: 'Write on both at once',
        statements: {
          'leader-orders': 'The leader has decided the order of the two words',
          'equal-results': 'Every laptop has applied the same words in the same order, so the results match',
        },
      },
      'catch-up': {
        text: 'Dee is off. She has lost her result and missed two words. Switch her on.',
        solve: 'Switch Dee on',
        statements: {
          'same-log-same-result': 'Nobody sent Dee the result. She has worked out the same one from the log',
        },
      },
    },
  },
  'leader-crash': {
    title: 'The leader is gone',
    tasks: {
      'stop-leader': {
        text: 'Ana is the leader. Click her laptop and switch it off.',
        solve: 'Switch Ana off',
        statements: {
          'heartbeats-missing': 'Her “I am here” messages stop, so another laptop asks for votes',
          'majority-elects': 'Three of the five elect a new leader',
          'committed-entries-kept': 'Its ★ box becomes final, and every change that was already final is still there',
        },
      },
      'restart-old-leader': {
        text: 'Switch Ana on again.',
        question: 'Does she become leader again?',
        solve: 'Switch Ana on',
        statements: {
          'follows-new-leader': 'Ana hears the new leader and follows',
          'log-repaired': 'She gets what she missed',
        },
      },
    },
  },
  'quick-return': {
    title: 'The leader comes right back',
    tasks: {
      'wake-leader': {
        text: 'Ana is the leader, but her laptop has just gone to sleep. Nobody has timed out yet. Click her laptop and wake it up.',
        question: 'Does she remain leader without an election?',
        solve: 'Wake Ana',
        statements: {
          'nobody-noticed': 'Her “I am here” arrives in time. Everyone resets their timer and stays in the same term',
        },
      },
      'restart-leader': {
        text: 'This time, Ana was switched off a moment ago. Switch her on before anyone times out.',
        question: 'Does she remain leader without an election?',
        solve: 'Switch Ana on',
        statements: {
          'returns-as-follower': 'Her disk stores the term and the log, but not her role, so there is no leader now',
          'election-follows': 'It takes an election in a new term to get a leader',
        },
      },
    },
  },
  partition: {
    title: 'The network splits',
    tasks: {
      'write-to-majority': {
        text: 'Ana and Bo can no longer reach the other three, who have elected Chen. Ana does not know that, so there are two leaders. Her client has written “soup”. Write something on Chen’s laptop.',
        solve: 'Write on Chen’s laptop',
        statements: {
          'majority-commits': 'Chen’s word becomes final. “soup” does not, because two out of five is not enough',
        },
      },
      'heal-links': {
        text: 'The two sides have different logs. Whose changes survive? Choose “Repair everything” below the logs.',
        question: 'Will “soup” ever become final?',
        solve: 'Restore all links',
        statements: {
          'old-leader-steps-down': 'Ana hears of the newer term and steps down',
          'conflict-rolled-back': 'She drops “soup” and adopts Chen’s log',
          'client-unanswered': 'Her client got no answer and has given up. Nobody ever told it that “soup” was saved',
        },
      },
    },
  },
  'different-logs': {
    title: 'Seven different logs',
    tasks: {
      'long-log-asks': {
        text: 'After many failures, some laptops are missing changes, and others have changes that never became final. A box’s colour and number show its term. Gus has a long log. Click him and make him time out.',
        question: 'Does Gus win?',
        solve: 'Make Gus time out',
        statements: {
          'all-refuse': 'Everyone refuses: his log ends with term 3, and theirs with later terms',
        },
      },
      'top-log-asks': {
        text: 'Here are the same logs again. Dee’s and Eli’s are ahead of Ana’s. Make Ana time out.',
        question: 'Does Ana win?',
        solve: 'Make Ana time out',
        statements: {
          'majority-is-enough': 'Dee and Eli refuse, but four of the seven votes are enough',
          'leader-steps-back': 'Gus says that his log differs, so Ana works backwards to find where their logs agree',
          'logs-repaired': 'Everyone has Ana’s log. Only changes that were never final are gone',
        },
      },
    },
  },
  'older-term': {
    title: 'A majority, but too old',
    tasks: {
      'replace-entry': {
        text: 'Ana, Bo and Chen have “rope” from term 2. Ana led term 4 without making “rope” final, and is now off. Eli has “map” from term 3. Click Eli and make him time out.',
        question: 'Three of five have “rope”. Will it still be replaced?',
        solve: 'Make Eli time out',
        statements: {
          'newer-log-wins': 'Eli wins, because his log ends with a later term than those of his voters',
          'majority-entry-replaced': '“map” replaces “rope” in Bo’s and Chen’s logs, so Ana was right to wait',
        },
      },
      'watch-own-term': {
        text: 'Back to the moment before Ana was switched off. This time, let her continue, and watch her ★ box from term 4.',
        solve: 'Let Ana continue',
        statements: {
          'commits-in-own-term':
            'A majority has the box from her own term. It becomes final, and so does “rope” before it',
        },
      },
      'fail-to-replace': {
        text: 'Now Ana is off and Eli is back. Only Ana knew that “rope” is final. Make Eli time out again.',
        question: 'Does Eli win?',
        solve: 'Make Eli time out',
        statements: {
          'no-majority': 'Bo and Chen refuse, because their logs end with term 4. “rope” is safe',
        },
      },
    },
  },
  snapshot: {
    title: 'Catching up after an outage',
    tasks: {
      'take-snapshot': {
        text: 'Eli is off and has missed four words. Every ten boxes, each laptop saves a full copy of the notes, called a snapshot. Write one more word on Ana’s laptop.',
        solve: 'Write on Ana’s laptop',
        statements: {
          'old-entries-deleted': 'Ana saves a snapshot and discards old boxes, including some that Eli missed',
        },
      },
      'start-lagging-member': {
        text: 'Switch Eli on.',
        question: 'Does he get the missed boxes one by one?',
        solve: 'Switch Eli on',
        statements: {
          'snapshot-sent': 'Ana no longer has them all, so she sends her snapshot',
          'snapshot-installed': 'Eli installs it and has the same result as Ana',
        },
      },
    },
  },
  'latest-text': {
    title: 'Reading the latest text',
    tasks: {
      'ask-careless-leader': {
        text: 'Ana is cut off, but still believes she is the leader. The others have elected Bo and written “soup”. Suppose that a leader simply answers. Click Ana and ask for the latest text.',
        question: 'Does the client get “soup”?',
        solve: 'Ask Ana',
        statements: {
          'old-answer': 'Ana answers “bread”, which is out of date',
        },
      },
      'ask-cut-off-laptop': {
        text: 'The same moment, but now a leader first makes sure that it is still the leader. Ask Ana again.',
        solve: 'Ask Ana',
        statements: {
          'no-old-answer': 'Nobody answers her “I am here”, so she gives the client no answer',
        },
      },
      'ask-new-leader': {
        text: 'Now ask Bo for the latest text.',
        solve: 'Ask Bo',
        statements: {
          'sends-round': 'Bo keeps the client waiting and sends “I am here” to everyone',
          'latest-answer': 'A majority still follows him, so he answers “soup”',
        },
      },
    },
  },
  'pre-vote': {
    title: 'Asking before an election',
    tasks: {
      'cut-off-without': {
        text: 'Raftpad adds four rules to the paper. First, see what happens without this one. Click Eli and cut all his links.',
        solve: 'Cut Eli off',
        statements: {
          'term-grows': 'Eli starts one election after another, and his term keeps rising',
        },
      },
      'heal-without': {
        text: 'Restore Eli’s links. Everyone else still follows Ana.',
        question: 'Does Ana remain leader throughout?',
        solve: 'Restore his links',
        statements: {
          'leader-deposed': 'Ana hears of Eli’s higher term and has to step down',
        },
      },
      'cut-off-follower': {
        text: 'Now try it with PreVote: a laptop asks before it starts an election. Cut all of Eli’s links again.',
        solve: 'Cut Eli off',
        statements: {
          'asks-first': 'Eli only asks if the others would vote for him',
          'term-stays': 'Nobody answers. He keeps asking, but his term does not change',
        },
      },
      'heal-links': {
        text: 'Restore Eli’s links.',
        question: 'Does Ana remain leader throughout?',
        solve: 'Restore his links',
        statements: {
          'leader-stays': 'Eli follows Ana again, and nobody had to vote',
        },
      },
    },
  },
  'check-quorum': {
    title: 'A leader checks who is there',
    tasks: {
      'cut-off-without': {
        text: 'Ana is the leader, under the paper’s rules. Click her and cut all her links.',
        question: 'Does Ana step down on her own?',
        solve: 'Cut Ana off',
        statements: {
          'two-leaders':
            'The others elect a new leader, but Ana still acts as leader too. Her clients would be left waiting',
        },
      },
      'cut-off-with': {
        text: 'Now try it with CheckQuorum: a leader counts who still answers. Cut all of Ana’s links again.',
        solve: 'Cut Ana off',
        statements: {
          'leader-steps-down': 'Ana has not heard from a majority for a while, so she steps down',
        },
      },
    },
  },
  'early-retries': {
    title: 'Trying again sooner',
    tasks: {
      'split-without': {
        text: 'Ana is off. Choose “Align the timers” below the logs and watch how long the split vote lasts.',
        solve: 'Align the timers',
        statements: {
          'candidates-wait': 'Nobody can win, but the next election starts only after a full timeout',
        },
      },
      'split-with': {
        text: 'Now try it with early retries: a laptop that cannot win tries again quickly. Align the timers.',
        solve: 'Align the timers',
        statements: {
          'retries-soon': 'After the split vote, one laptop starts the next election much sooner',
        },
      },
    },
  },
  resending: {
    title: 'Sending it again',
    tasks: {
      'lose-without': {
        text: 'A client has written “soup” on Bo’s laptop, and Bo passes it on to Ana. Click the dot on its way from Bo to Ana and drop it.',
        question: 'Does Raft still save “soup”?',
        solve: 'Drop the message',
        statements: {
          'client-gives-up': '“soup” never reached a log, so Raft cannot save it. The client gives up',
        },
      },
      'lose-with': {
        text: 'In Raftpad, a laptop keeps each change until it is final. Drop the same message again.',
        solve: 'Drop the message',
        statements: {
          'sent-again': 'After a short wait, Bo sends “soup” again',
          'applied-once': 'The client gets its answer. Changes are numbered, so none is applied twice',
        },
      },
    },
  },
  'new-members': {
    title: 'More laptops',
    tasks: {
      'free-disk': {
        text: 'Ana, Bo and Chen can vote. Dee and Eli have all the notes and are waiting to become voters. But Bo’s and Chen’s disks are full, so nothing new can become final. Give Bo a normal disk.',
        solve: 'Make space on Bo’s disk',
        statements: {
          'both-majorities':
            'Two laptops become voters together. For now, a box needs two of the old three and three of the new five',
          'joint-committed': 'Both majorities have it. Ana adds a box with only the new group',
          'new-majority': 'That box is final too. From now on, a majority is three out of five',
        },
      },
      'add-another': {
        text: 'Choose “Add a laptop” below the logs.',
        question: 'Does Fay get a vote straight away?',
        solve: 'Add Fay’s laptop',
        statements: {
          'learns-first': 'Her log is empty, so Ana lets her in without a vote',
          'votes-later': 'She has caught up, so Ana gives her a vote: a majority is now four out of six',
        },
      },
    },
  },
  'removed-leader': {
    title: 'The leader leaves',
    tasks: {
      'remove-leader': {
        text: 'Ana is the leader. Click her and remove her from the group.',
        solve: 'Remove Ana',
        statements: {
          'leads-without-vote': 'Ana leads until this change is final, but no longer counts herself',
          'successor-leads-at-once': 'She handed over to another laptop, so nobody had to wait',
        },
      },
      'add-again': {
        text: 'Click Ana and add her to the group again.',
        question: 'Does she become leader again?',
        solve: 'Add Ana',
        statements: {
          'learns-first': 'She starts with an empty log and no vote. The leader has only told her the current term',
          'votes-again': 'She has caught up, so the leader gives her a vote',
        },
      },
    },
  },
} satisfies AllLessonStrings;
