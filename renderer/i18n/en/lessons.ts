import type { NamedLesson } from '../../../src/simulation/lab/lessons/lessons.ts';

interface LessonWords<Tasks = Readonly<Record<string, TaskWords>>> {
  readonly title: string;
  readonly tasks: Tasks;
}

interface TaskWords<StatementName extends string = string> {
  readonly text: string;
  /** Replaces `text` while the task holds the time. */
  readonly waiting?: string;
  /** Asks for the prediction. The answer is yes or no. */
  readonly question?: string;
  /** The button that solves the task. */
  readonly solve: string;
  readonly statements: Readonly<Record<StatementName, string>>;
}

/** The words of each lesson, task and statement, by their `id`. */
export type AllLessonWords = {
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
        text: 'Raft keeps the notes the same on all laptops, even if some fail. A leader puts the changes in order, in a log of boxes. The first box lists the group. Each laptop waits a random time for a leader: its thin ring shows the patience that is left.',
        solve: 'Don’t wait',
        statements: {
          'follower-asks': 'One has waited long enough. It starts the next term, and asks for votes',
          'majority-elects':
            'One has counted three of five votes, and leads. It adds a ★ box in the colour of its term',
          'heartbeats-reset-timeouts': 'Each message of the leader says “I am here”, so the others start to wait again',
        },
      },
    },
  },
  'split-vote': {
    title: 'All ask at once',
    tasks: {
      'align-timeouts': {
        text: 'Ana leads. Click her laptop, and switch it off. Time then stands still, so that you can give the others the same patience.',
        waiting: 'Ana is off. Now choose “Same patience for all” below the logs.',
        solve: 'Switch Ana off, same patience',
        statements: {
          'votes-are-split': 'Several vote for themselves, so nobody can get three votes: a split vote',
          'next-try-succeeds': 'Each has drawn a new random patience, and one of them wins a later term',
        },
      },
      'spread-timeouts': {
        text: 'Ana leads again. Switch her off. This time, choose “Different patience” below the logs.',
        waiting: 'Ana is off. Now choose “Different patience” below the logs.',
        solve: 'Switch Ana off, different patience',
        statements: {
          'only-one-asks': 'One asks before the others, and wins',
        },
      },
    },
  },
  replication: {
    title: 'A change travels',
    tasks: {
      write: {
        text: 'Ana leads. Click her laptop, and choose “Write an example word”. A client then sends her the word, and waits for the answer. Click a dot to read its message.',
        solve: 'Write on Ana’s laptop',
        statements: {
          'leader-appends': 'Ana adds it to her log, and sends it on',
          'majority-commits': 'Ana hears that a majority has it: now it counts. Raft says that it is committed',
          'client-answered': 'The word is in Ana’s result, and the client gets its answer',
          'followers-apply': 'A later message of Ana tells the others that it counts',
        },
      },
      'write-without-one': {
        text: 'Switch Dee off. Then write on Ana’s laptop.',
        question: 'Will the word count without Dee?',
        solve: 'Switch Dee off, and write',
        statements: {
          'commits-without-one': 'It counts, because a majority is enough',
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
        text: 'Each laptop works out its result alone, from its own log. Write an example word on Bo’s laptop, and another on Eli’s.',
        question: 'Will all five end with the same last word?',
        solve: 'Write on both at once',
        statements: {
          'leader-orders': 'The leader has put both words in one order',
          'equal-results': 'All have carried out the same words in the same order, so their results are the same',
        },
      },
      'catch-up': {
        text: 'Dee is off. She has lost her result, and missed two words. Switch her on.',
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
        text: 'Ana leads. Click her laptop, and switch it off.',
        solve: 'Switch Ana off',
        statements: {
          'heartbeats-missing': 'Her “I am here” is missing, so one asks for votes',
          'majority-elects': 'Three of five choose a new leader',
          'committed-entries-kept': 'Its ★ box counts, and every change that counted is still there',
        },
      },
      'restart-old-leader': {
        text: 'Switch Ana on again.',
        question: 'Does she lead again?',
        solve: 'Switch Ana on',
        statements: {
          'follows-new-leader': 'Ana hears the new leader, and follows',
          'log-repaired': 'She gets what she missed',
        },
      },
    },
  },
  'quick-return': {
    title: 'The leader is back at once',
    tasks: {
      'wake-leader': {
        text: 'Ana leads, but her laptop has just fallen asleep. The others still have patience left. Click her, and wake her.',
        question: 'Does she go on leading without an election?',
        solve: 'Wake Ana',
        statements: {
          'nobody-noticed': 'Her “I am here” arrives in time. All start to wait again, in the same term',
        },
      },
      'restart-leader': {
        text: 'This time, Ana was switched off a moment ago. Switch her on before anybody’s patience ends.',
        question: 'Does she go on leading without an election?',
        solve: 'Switch Ana on',
        statements: {
          'returns-as-follower': 'Her disk has the term and the log, but not that she led. Nobody leads now',
          'election-follows': 'It takes an election in a new term to get a leader',
        },
      },
    },
  },
  partition: {
    title: 'The network splits',
    tasks: {
      'write-to-majority': {
        text: 'Ana and Bo no longer reach the other three, who have elected Chen. Ana does not know that, so there are two leaders. Her client has written “soup”. Write something on Chen’s laptop.',
        solve: 'Write on Chen’s laptop',
        statements: {
          'majority-commits': 'Chen’s word counts. “soup” does not, because two of five are too few',
        },
      },
      'heal-links': {
        text: 'The two sides have different logs. Whose changes stay? Choose “Repair everything” below the logs.',
        question: 'Will “soup” count in the end?',
        solve: 'Mend all lines',
        statements: {
          'old-leader-steps-down': 'Ana hears of the newer term, and stops leading',
          'conflict-rolled-back': 'She drops “soup”, and takes over Chen’s log',
          'client-unanswered': 'Her client got no answer, and has given up. Nobody ever told it that “soup” was saved',
        },
      },
    },
  },
  'different-logs': {
    title: 'Seven different logs',
    tasks: {
      'long-log-asks': {
        text: 'After many failures, some laptops miss changes, and others have changes that never counted. The colour and number of a box show its term. Gus has a long log. Click him and end his patience.',
        question: 'Does Gus win?',
        solve: 'End Gus’s patience',
        statements: {
          'all-refuse': 'All refuse: his log ends with term 3, and theirs with later terms',
        },
      },
      'top-log-asks': {
        text: 'Here are the same logs again. Those of Dee and Eli are ahead of Ana’s. End Ana’s patience.',
        question: 'Does Ana win?',
        solve: 'End Ana’s patience',
        statements: {
          'majority-is-enough': 'Dee and Eli refuse, but four of seven votes are enough',
          'leader-steps-back': 'Gus says that his log differs, so Ana goes back in her log, to find where both agree',
          'logs-repaired': 'All have Ana’s log. Only changes that never counted are gone',
        },
      },
    },
  },
  'older-term': {
    title: 'A majority, but too old',
    tasks: {
      'replace-entry': {
        text: 'Ana, Bo and Chen have “rope” from term 2. Ana led term 4, did not let “rope” count, and is now off. Eli has “map” from term 3. Click Eli and end his patience.',
        question: 'Three of five have “rope”. Will it still be replaced?',
        solve: 'End Eli’s patience',
        statements: {
          'newer-log-wins': 'Eli wins, because his log ends with a later term than those of his voters',
          'majority-entry-replaced': '“map” replaces “rope” at Bo and Chen. So Ana was right to wait',
        },
      },
      'watch-own-term': {
        text: 'Back to the moment before Ana was switched off. This time, let her go on, and watch her ★ box of term 4.',
        solve: 'Let Ana go on',
        statements: {
          'commits-in-own-term': 'A majority has the box of her own term. It counts, and “rope” before it counts too',
        },
      },
      'fail-to-replace': {
        text: 'Only now is Ana switched off, and Eli is back. Ana alone knew that “rope” counts. End Eli’s patience again.',
        question: 'Does Eli win?',
        solve: 'End Eli’s patience',
        statements: {
          'no-majority': 'Bo and Chen refuse, because their logs end with term 4. “rope” is safe',
        },
      },
    },
  },
  snapshot: {
    title: 'Catching up after a break',
    tasks: {
      'take-snapshot': {
        text: 'Eli is off, and has missed four words. After ten boxes, each laptop saves all notes in one piece: a snapshot. Write one more word on Ana’s laptop.',
        solve: 'Write on Ana’s laptop',
        statements: {
          'old-entries-deleted': 'Ana saves a snapshot, and forgets old boxes, also some that Eli has missed',
        },
      },
      'start-lagging-member': {
        text: 'Switch Eli on.',
        question: 'Does he get the missed boxes one by one?',
        solve: 'Switch Eli on',
        statements: {
          'snapshot-sent': 'Ana no longer has them all, so she sends her snapshot',
          'snapshot-installed': 'Eli takes it over, and has the same result as Ana',
        },
      },
    },
  },
  'latest-text': {
    title: 'Reading the latest text',
    tasks: {
      'ask-careless-leader': {
        text: 'Ana is cut off, but still believes that she leads. The others have elected Bo, and written “soup”. Suppose that a leader simply answers. Click Ana and ask for the latest text.',
        question: 'Does the client get “soup”?',
        solve: 'Ask Ana',
        statements: {
          'old-answer': 'Ana answers “bread”, which is out of date',
        },
      },
      'ask-cut-off-laptop': {
        text: 'The same moment, but now a leader first makes sure that it still leads. Ask Ana again.',
        solve: 'Ask Ana',
        statements: {
          'no-old-answer': 'Nobody answers her “I am here”, so she gives the client no answer',
        },
      },
      'ask-new-leader': {
        text: 'Now ask Bo for the latest text.',
        solve: 'Ask Bo',
        statements: {
          'sends-round': 'Bo lets the client wait, and sends “I am here” to all',
          'latest-answer': 'A majority still follows him, so he answers “soup”',
        },
      },
    },
  },
  'pre-vote': {
    title: 'Asking before an election',
    tasks: {
      'cut-off-without': {
        text: 'Raftpad adds four rules to the paper. First, see what happens without this one. Click Eli, and cut all his lines.',
        solve: 'Cut Eli off',
        statements: {
          'term-grows': 'Eli starts one election after another, and his term grows',
        },
      },
      'heal-without': {
        text: 'Mend Eli’s lines. All others still follow Ana.',
        question: 'Does Ana go on leading without a break?',
        solve: 'Mend his lines',
        statements: {
          'leader-deposed': 'Ana hears of Eli’s higher term, and has to stop leading',
        },
      },
      'cut-off-follower': {
        text: 'Now the same with PreVote: a laptop asks before it starts an election. Cut all of Eli’s lines again.',
        solve: 'Cut Eli off',
        statements: {
          'asks-first': 'Eli only asks if the others would vote for him',
          'term-stays': 'Nobody answers. He asks again, and his term stays',
        },
      },
      'heal-links': {
        text: 'Mend Eli’s lines.',
        question: 'Does Ana go on leading without a break?',
        solve: 'Mend his lines',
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
        text: 'Ana leads, by the rules of the paper. Click her, and cut all her lines.',
        question: 'Does Ana stop leading by herself?',
        solve: 'Cut Ana off',
        statements: {
          'two-leaders': 'The others elect a new leader, and Ana goes on leading too. Her clients would wait in vain',
        },
      },
      'cut-off-with': {
        text: 'Now the same with CheckQuorum: a leader counts who still answers. Cut all of Ana’s lines again.',
        solve: 'Cut Ana off',
        statements: {
          'leader-steps-down': 'Ana hears no majority for a while, and stops leading by herself',
        },
      },
    },
  },
  'early-retries': {
    title: 'Trying again sooner',
    tasks: {
      'split-without': {
        text: 'Ana is off. Choose “Same patience for all” below the logs, and watch how long the split vote lasts.',
        solve: 'Same patience for all',
        statements: {
          'candidates-wait': 'Nobody can win, but the next election starts only when a whole patience has run out',
        },
      },
      'split-with': {
        text: 'Now the same with early retries: a laptop that cannot win soon tries again. Give all the same patience.',
        solve: 'Same patience for all',
        statements: {
          'retries-soon': 'After the split vote, one starts the next election much sooner',
        },
      },
    },
  },
  resending: {
    title: 'Sending it again',
    tasks: {
      'lose-without': {
        text: 'A client has written “soup” on Bo’s laptop, and Bo passes it on to Ana. Click the dot on its way from Bo to Ana, and lose it.',
        question: 'Does Raft still save “soup”?',
        solve: 'Lose the message',
        statements: {
          'client-gives-up': '“soup” is in no log, so Raft cannot save it. The client gives up',
        },
      },
      'lose-with': {
        text: 'In Raftpad, a laptop keeps each change until it counts. Lose the same message again.',
        solve: 'Lose the message',
        statements: {
          'sent-again': 'Bo has waited for a while, and sends “soup” again',
          'applied-once': 'The client gets its answer. A number on each change keeps it from counting twice',
        },
      },
    },
  },
  'new-members': {
    title: 'More laptops',
    tasks: {
      'free-disk': {
        text: 'Ana, Bo and Chen have votes. Dee and Eli have all notes, and wait for theirs. But the disks of Bo and Chen are full, so nothing new can count. Give Bo a normal disk.',
        solve: 'Make space on Bo’s disk',
        statements: {
          'both-majorities':
            'Two get a vote at once. Meanwhile, a box needs two of the old three and three of the new five',
          'joint-committed': 'Both majorities have it. Ana adds a box with only the new group',
          'new-majority': 'That box counts too. From now on, three of five decide',
        },
      },
      'add-another': {
        text: 'Choose “Add a laptop” below the logs.',
        question: 'Does Fay get a vote at once?',
        solve: 'Add Fay’s laptop',
        statements: {
          'learns-first': 'Her log is empty, so Ana lets her in without a vote',
          'votes-later': 'She has caught up, so Ana gives her a vote: four of six decide',
        },
      },
    },
  },
  'removed-leader': {
    title: 'The leader leaves',
    tasks: {
      'remove-leader': {
        text: 'Ana leads. Click her and remove her from the group.',
        solve: 'Remove Ana',
        statements: {
          'leads-without-vote': 'Ana leads until this change counts, but no longer counts herself',
          'successor-leads-at-once': 'She has asked another one to lead, so nobody had to wait',
        },
      },
      'add-again': {
        text: 'Click Ana and let her in again.',
        question: 'Does she lead again?',
        solve: 'Let Ana in',
        statements: {
          'learns-first': 'She starts with an empty disk, and without a vote',
          'votes-again': 'She has caught up, so the leader gives her a vote',
        },
      },
    },
  },
} satisfies AllLessonWords;
