import { number, verb } from './grammar.ts';

/** The terms of Raft use all parameters. */
interface StandingWords {
  readonly leads: (name: string, term: number) => string;
  readonly noLeader: (term: number) => string;
  readonly lostLeader: (name: string, leader: string, term: number) => string;
  readonly knowsNoLeader: (name: string, term: number) => string;
}
const standing: StandingWords = {
  leads: (name) => `${name} leads.`,
  noLeader: () => 'No leader is known.',
  lostLeader: (name, leader) => `${name} has lost the leader ${leader}, and asks if the others would vote for it.`,
  knowsNoLeader: (name) => `${name} knows no leader, and asks if the others would vote for it.`,
};

/** A sentence has no room for the names of a class. */
const few = (names: readonly string[], one: string, other: string): string =>
  names.length > 4 ? `${number(names.length)} laptops ${other}` : verb(names, one, other);

/** The live view and its recordings. The texts that they share with the practice are in `lab.ts`. */
export const liveEn = {
  ...standing,
  sentences: (first: string, second: string): string => `${first} ${second}`,
  lags: 'This view lags behind, because the group is busy. The notes come first.',
  upToDate: 'Everyone is up to date.',
  alone: 'No other laptop is in the group.',
  away: (names: readonly string[]): string => few(names, 'is out of reach.', 'are out of reach.'),
  behind: (names: readonly string[]): string => few(names, 'catches up.', 'catch up.'),
  back: (name: string): string => `${name} is back.`,
  outOfReach: 'out of reach',
  /** A recording does not tell whether a learner will get a vote. */
  learner: 'has no vote',
  formerLaptop: 'Former laptop',

  silent: 'No events arrive. Your notes are not affected. Close other programs that watch this laptop.',
  hint: 'The dots are real messages, in slow motion',
  sampleHint: 'The dots are real messages, in slow motion: those of elections and of every tenth change',
  stillHint: 'Pause to see the messages',
  entries: 'The latest changes',
  noLogs: 'Logs are recorded only while somebody watches.',
  noTexts: 'A recording contains no text of any note.',
  textsHidden: 'Titles and texts of notes are hidden for the projector.',
  present: 'Hide the notes, for a projector',
  hidden: {
    title: 'The notes are hidden for the projector',
    text: 'No title appears, from any of your groups. Messages about notes wait until you show the notes again.',
    toLaptops: 'Back to the laptops',
    toPractice: 'Back to the practice',
    show: 'Show the notes',
  },
  hiddenNote: (number: number): string => `Hidden title ${number}`,
  entry: 'A change',
  now: 'live',
  toNow: 'Back to now',
  unplug: 'Disconnect this laptop for 20 seconds',
  unplugged: (seconds: number): string => `Disconnected. Back in ${seconds} s`,

  keystroke: {
    title: 'Watch your own keystroke',
    text: 'Recording continues for a minute after you leave this page. Type in a note, come back, and press ← to step back to your change.',
  },
  differences: {
    title: 'Differences from the Raft paper',
    idle: 'After an idle minute, heartbeats slow from every 150 ms to every 5 seconds to save energy. The leader announces this, so nobody starts an election.',
    timeout:
      'The election timeout grows from 0.6 seconds to as much as 10 after slow disk writes, network delays or failed elections, and then shrinks again.',
    slowLeader:
      'A leader that stalls three times in 30 seconds hands over, unless the others are slow too. So the leader can change without a crash.',
  },

  charts: {
    majority: 'Time to a majority',
    commands: 'Changes per second',
    elections: 'Elections',
    disk: 'Time to save on disk',
    ms: (ms: string): string => `${ms} ms`,
    mean: 'on average',
    peak: 'at most',
    total: 'in this time',
    empty: 'No change in this time',
  },

  file: {
    save: 'Save a recording…',
    saved: 'Saved. The recording contains the names of the laptops, but no notes.',
    notSaved: 'The recording could not be saved. Choose another folder, or free some disk space.',
    invalid: 'This file cannot be opened',
    invalidText: 'It is damaged, or is no recording. Nothing was changed.',
    newerText: 'A newer Raftpad saved it. Update Raftpad on this laptop.',
  },
};
