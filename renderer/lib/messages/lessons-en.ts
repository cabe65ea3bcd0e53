import type { NamedLesson } from '../../../src/simulation/lab/lessons.ts';

export interface LessonWords<Tasks = Readonly<Record<string, TaskWords>>> {
  readonly title: string;
  readonly tasks: Tasks;
}

interface TaskWords<StatementName extends string = string> {
  readonly text: string;
  /** Replaces `text` while the task holds the time. */
  readonly waiting?: string;
  /** The button that solves the task. */
  readonly solve: string;
  readonly statements: Readonly<Record<StatementName, string>>;
}

/** The words of each lesson, task and statement, by their `id`. */
export type AllLessonWords = {
  readonly [Lesson in NamedLesson as Lesson['id']]: LessonWords<{
    readonly [Task in Lesson['tasks'][number] as Task['id']]: TaskWords<Task['statements'][number]['id']>;
  }>;
};

/** Each lesson names the term of Raft once. */
export const lessonsEn: Readonly<Record<string, LessonWords>> = {
  'first-election': {
    title: 'Choosing a leader',
    tasks: {
      'watch-timeouts': {
        text: 'Raft keeps the notes the same on all laptops, even if some fail. A leader puts the changes in order. Each laptop waits a random time for one: the thin ring shows the patience that is left.',
        solve: 'Don’t wait',
        statements: {
          'follower-asks': 'One has waited long enough, and asks the others',
          'majority-elects': 'Three of five vote for it',
          'heartbeats-reset-timeouts': 'It says “I am here”, so the others wait again',
        },
      },
    },
  },
  'split-vote': {
    title: 'All ask at once',
    tasks: {
      'align-timeouts': {
        text: 'Ana leads. Click her laptop, and switch it off. Time then stands still, so that you can give the others the same patience.',
        waiting:
          'Ana is off. Now open the marked “⋯” at the top right of the laptops, and choose “Same patience for all”. The others then ask for votes at the same moment.',
        solve: 'Switch Ana off, same patience',
        statements: {
          'votes-are-split': 'Several vote for themselves, so nobody gets three votes: a split vote',
          'next-try-succeeds': 'Each waits for another random time, until one is first',
        },
      },
      'spread-timeouts': {
        text: 'Switch Ana on again, and the new leader off. This time, choose “Different patience” in “⋯”.',
        waiting: 'The leader is off. Now open the marked “⋯”, and choose “Different patience”.',
        solve: 'Again, with different patience',
        statements: { 'only-one-asks': 'One asks before the others, and gets their votes' },
      },
    },
  },
  replication: {
    title: 'A change travels',
    tasks: {
      write: {
        text: 'Ana leads. Click another laptop, such as Chen’s, and choose “Write an example word”. Chen passes the word to the leader, who sends it to everyone. Follow the yellow dots.',
        solve: 'Write on Bo’s laptop',
        statements: {
          'leader-appends': 'Ana writes it down first',
          'majority-commits': 'Three of five have it: now it counts',
          'all-logs-match': 'Soon everyone has it',
        },
      },
      'write-without-one': {
        text: 'Cut the line between Ana and Dee. Then write on Ana’s laptop. Dee no longer hears Ana, and asks to lead. The others still hear Ana, so they say no.',
        solve: 'Cut it, and write',
        statements: { 'commits-without-one': 'It counts, although one laptop does not have it' },
      },
      'heal-link': {
        text: 'Dee keeps asking to lead until she hears Ana again. Click the line, and mend it.',
        solve: 'Mend the line',
        statements: { 'leader-retries': 'Ana sends what was missed' },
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
          'heartbeats-missing': 'The others miss her “I am here”',
          'majority-elects': 'Three of five choose a new leader',
          'committed-entries-kept': 'Every change that counted is still there',
        },
      },
      'restart-old-leader': {
        text: 'Switch Ana on again. Does she get her place back?',
        solve: 'Switch Ana on',
        statements: {
          'follows-new-leader': 'No: Ana follows the new leader',
          'log-repaired': 'She gets what she missed',
        },
      },
    },
  },
  partition: {
    title: 'The network splits',
    tasks: {
      'write-to-majority': {
        text: 'Ana and Bo no longer reach the other three: a partition. Ana has written “soup”, but it does not count yet. Write something on Chen’s laptop.',
        solve: 'Write on the larger side',
        statements: {
          'majority-commits': 'Three of five have it: it counts',
          'minority-waits': '“soup” still waits, because two of five are too few',
        },
      },
      'heal-links': {
        text: 'Open “⋯”, and repair everything. The two sides now have different lists. Whose changes stay?',
        solve: 'Mend all lines',
        statements: {
          'conflict-rolled-back': 'Those that count. Ana drops “soup”',
          'text-sent-again': 'Her laptop sends “soup” again, and now it counts',
        },
      },
    },
  },
  'different-logs': {
    title: 'Seven different lists',
    tasks: {
      'start-all': {
        text: 'These laptops were switched off at bad moments. Some miss changes, others have changes that never counted. The Raft paper shows such logs in figure 7. Switch all laptops on.',
        solve: 'Switch all on',
        statements: {
          'no-vote-for-older-log': 'Nobody votes for a list that is older than their own',
          'logs-repaired': 'Everyone takes over the leader’s list',
          'no-text-lost': 'Dropped texts are sent again, so none is missing',
        },
      },
      'stop-leader': {
        text: 'Now switch the leader off. What does the next one have to repair?',
        solve: 'Switch the leader off',
        statements: { 'nothing-to-repair': 'Nothing: the lists were the same' },
      },
    },
  },
  'older-term': {
    title: 'A majority, but too old',
    tasks: {
      'start-last-leader': {
        text: 'Ana, Bo and Chen have “rope” as change 3, and Eli has another one there. “rope” is from an older term, before the last election, so Ana did not let it count. Switch Eli on, and see why.',
        solve: 'Switch Eli on',
        statements: {
          'newer-log-wins': 'Eli’s list ends with a newer term, so Bo and Dee vote for him',
          'majority-entry-replaced': 'Bo has to drop “rope”, although it was on three disks',
        },
      },
      'start-others': {
        text: 'Switch Ana and Chen on, too. Ana’s laptop still remembers “rope”.',
        solve: 'Switch both on',
        statements: {
          'commits-in-own-term': 'It sends “rope” again. Now it is from Eli’s own term, and a majority is enough',
        },
      },
    },
  },
  snapshot: {
    title: 'Catching up after a break',
    tasks: {
      'take-snapshot': {
        text: 'Eli is off, and has missed six changes. Click Ana’s laptop, and let it keep only the notes. Raft calls this a snapshot.',
        solve: 'Keep only the notes',
        statements: { 'old-entries-deleted': 'Ana no longer has all the changes that Eli missed' },
      },
      'start-lagging-member': {
        text: 'Switch Eli on. How does he catch up?',
        solve: 'Switch Eli on',
        statements: {
          'snapshot-installed': 'Ana sends him all notes in one piece',
          'all-notes-there': 'Now he has everything that Ana has',
        },
      },
    },
  },
  'new-members': {
    title: 'More laptops',
    tasks: {
      'free-disk': {
        text: 'Dee and Eli have all notes, and wait for their votes. But the disks of Bo and Chen are full, so nothing new can count. Give Bo a normal disk.',
        solve: 'Make space on Bo’s disk',
        statements: {
          'both-majorities': 'For a moment, the old three and the new five need a majority each: a joint configuration',
          'new-majority': 'From now on, three of five decide',
        },
      },
      'add-another': {
        text: 'Add one more laptop.',
        solve: 'Add Fay’s laptop',
        statements: {
          'learns-first': 'Fay gets all notes first, and has no vote yet',
          'votes-later': 'Then she votes, too: four of six decide',
        },
      },
    },
  },
  'removed-leader': {
    title: 'The leader leaves',
    tasks: {
      'remove-leader': {
        text: 'Ana leads. Remove her from the group.',
        solve: 'Remove Ana',
        statements: {
          'leads-without-vote': 'Ana leads until the others have stored this, but does not count herself',
          'successor-leads-at-once': 'Then she lets another one lead at once: a leadership transfer',
        },
      },
      'add-again': {
        text: 'Let Ana in again. Does she lead now?',
        solve: 'Let Ana in',
        statements: {
          'learns-first': 'No: she starts with an empty disk, and gets all notes',
          'votes-again': 'Then she has a vote, like everyone else',
        },
      },
    },
  },
  'latest-text': {
    title: 'Reading the latest text',
    tasks: {
      'ask-cut-off-laptop': {
        text: 'Ana no longer reaches the others. The last text that she knows is “bread”, but they have written “soup” since. Ask Ana for the latest text.',
        solve: 'Ask Ana',
        statements: { 'no-old-answer': 'She cannot know if “bread” is still the latest, so she does not answer yet' },
      },
      'heal-links': {
        text: 'Mend Ana’s lines.',
        solve: 'Mend her lines',
        statements: {
          'latest-answer': 'Now she can ask the leader, and answers “soup”: a linearizable read',
        },
      },
    },
  },
  'pre-vote': {
    title: 'Asking before an election',
    tasks: {
      'cut-off-follower': {
        text: 'Ana leads. Cut all lines of Eli’s laptop, so that he no longer hears her.',
        solve: 'Cut Eli off',
        statements: {
          'asks-first': 'Eli asks if the others would vote for him: a pre-vote',
          'term-stays': 'Nobody answers. He asks again, but starts no election',
        },
      },
      'heal-links': {
        text: 'Mend Eli’s lines. Does he disturb the others?',
        solve: 'Mend his lines',
        statements: { 'leader-stays': 'No: Ana still leads, and nobody had to vote' },
      },
    },
  },
} satisfies AllLessonWords;
