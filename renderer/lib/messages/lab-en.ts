import type { StepDownReason } from '../../../src/simulation/lab/view.ts';
import { bugsEn } from './bugs-en.ts';
import { count, list } from './english.ts';
import { lessonsEn } from './lessons-en.ts';

const quoted = (texts: readonly string[]): string => list(texts.map((text) => `“${text}”`));

export type ShownRole =
  'leader' | 'candidate' | 'pre-candidate' | 'follower' | 'learner' | 'outside' | 'paused' | 'off';
type RoleWords = Readonly<Record<ShownRole, (term: number) => string>>;

/** The terms of Raft use all parameters. */
interface EventWords {
  readonly preVote: (name: string, term: number) => string;
  readonly campaign: (name: string, term: number) => string;
  readonly preVoteRefused: (name: string) => string;
  readonly hearsLeader: (name: string, leader: string) => string;
  readonly notElected: (name: string, term: number) => string;
  readonly splitVote: (names: readonly string[], term: number) => string;
  readonly elected: (name: string, votes: number, voters: number, term: number) => string;
  readonly steppedDown: Readonly<Record<StepDownReason, (name: string, term: number) => string>>;
  readonly appended: (name: string, text: string, index: number) => string;
  readonly committed: (stored: number, voters: number, text: string, index: number) => string;
  readonly answered: (name: string, text: string) => string;
  readonly rolledBack: (name: string, texts: readonly string[], from: number) => string;
  readonly groupChanges: string;
  readonly groupChanged: (voters: number) => string;
  readonly transfer: (name: string, to: string) => string;
  readonly snapshotSent: (name: string, to: string, index: number) => string;
  readonly snapshotTaken: (name: string, index: number) => string;
  readonly snapshotInstalled: (name: string, index: number) => string;
}

/** The practice lab. Members have the names in `names`. */
export const labEn = {
  title: 'Laptops',
  views: 'View',
  live: 'Ours, live',
  practice: 'Practice',
  practiceWithRaft: 'Practice with Raft, without a group',
  keywords: 'lab lessons learn simulation Raft election',
  words: 'Words',
  plainWords: 'Plain words',
  raftTerms: 'Raft words',
  names: ['Ana', 'Bo', 'Chen', 'Dee', 'Eli', 'Fay', 'Gus', 'Hana', 'Ivo'],
  texts: ['bread', 'rope', 'map', 'at nine', 'head torch', 'two stoves', 'tide table', 'soup', 'salt', 'tea'],

  lessons: lessonsEn,
  bugs: bugsEn,
  course: 'Lessons',
  passed: 'completed',
  taskOf: (task: number, tasks: number): string => `${task} of ${tasks}`,
  watch: 'Watch',
  nowWatch: 'Now watch',
  startLesson: 'Start the laptops',
  timeWaits: 'Time stands still until you choose in “⋯”.',
  chooseForMe: 'Choose it for me',
  next: 'Go on',
  nextLesson: 'Next lesson',
  play: 'Just play',
  playText: 'No task here. Break what you like, and see who goes on.',
  laptops: 'Laptops',

  legend: { change: 'change', stored: '“I have it”', request: 'asks for a vote', vote: 'vote', beat: '“I am here”' },
  hint: 'Click a laptop, a line or a dot to break it',
  ring: 'Laptops and the lines between them',
  role: {
    leader: () => 'leads',
    candidate: () => 'asks for votes',
    'pre-candidate': () => 'asks for votes',
    follower: () => 'follows',
    learner: () => 'catches up',
    outside: () => 'not in the group',
    paused: () => 'asleep',
    off: () => 'off',
  } as RoleWords,
  dial: { votes: 'votes', stored: ((box) => `have box ${box}`) as (box: string, isCommitted: boolean) => string },
  link: (a: string, b: string): string => `${a} and ${b}`,
  message: (kind: string, from: string, to: string): string => `Message from ${from} to ${to}: ${kind}`,
  kind: {
    heartbeat: '“I am here”',
    entries: 'Change',
    present: '“I hear you”',
    stored: '“I have it”',
    conflict: '“My notes differ”',
    'pre-vote-request': '“May I lead?”',
    'pre-vote': '“You may try”',
    'vote-request': '“Vote for me”',
    vote: 'Vote',
    'no-vote': '“No”',
    snapshot: 'All notes',
    command: 'New text',
    'campaign-now': '“Lead now”',
    other: 'Other',
  },

  logs: 'Logs',
  logsHint: 'One box per change, ★ per new leader',
  log: (name: string, entries: number, committed: number): string =>
    `${name} has ${count(entries, 'change', 'changes')}. ${committed} of them count.`,
  committed: (() => 'saved on a majority') as (index: number) => string,
  snapshot: (() => 'all notes') as (index: number) => string,

  start: 'Play',
  pause: 'Pause',
  step: 'One step',
  stepBack: 'One step back',
  again: 'From the start',
  slower: 'Slower',
  faster: 'Faster',
  speed: (speed: string): string => `Speed ${speed}`,
  seconds: (seconds: string): string => `${seconds} s`,
  back: (seconds: string): string => `${seconds} s back`,
  slider: 'Time',
  term: (term: number): string => `round ${term}`,
  continue: 'Continue from here',
  forked: 'You continue from here.',
  return: 'Back to before',
  failed: 'The simulation cannot go on. Your notes are not affected. Choose a lesson to start again.',
  refused: 'That is not possible right now.',

  safety: {
    title: 'Always true',
    holds: 'All rules hold',
    hint: 'Raft has five rules that keep the notes safe, whatever fails. Click to read them.',
    broken: 'A rule is broken',
    'election-safety': 'Never two leaders in one election',
    'leader-append-only': 'A leader only adds to its own list',
    'log-matching': 'The same entry means the same list before it',
    'leader-completeness': 'A new leader has everything that counts',
    'state-machine-safety': 'All laptops make the same changes in the same order',
  },

  more: 'More',
  menu: {
    stop: 'Switch off',
    start: 'Switch on',
    pause: 'Let it sleep',
    resume: 'Wake it',
    isolate: 'Cut all its lines',
    reconnect: 'Mend its lines',
    'slow-disk': 'Slow disk',
    'full-disk': 'Full disk',
    'normal-disk': 'Normal disk',
    write: 'Write an example word',
    'time-out': 'End its patience',
    transfer: 'Let it lead',
    read: 'Ask for the latest text',
    'take-snapshot': 'Keep only the notes',
    erase: 'Erase its disk',
    remove: 'Remove from the group',
    add: 'Let in',
    lines: 'Its lines…',
    more: 'More…',
    cut: 'Cut this line',
    'cut-one-way': (to: string): string => `Cut only towards ${to}`,
    'slow-link': 'Slow line',
    'lossy-link': 'Lossy line',
    heal: 'Mend this line',
    drop: 'Lose it',
    hold: 'Hold it',
    duplicate: 'Send it twice',
    deliver: 'Deliver it now',
    newLaptop: 'Add a laptop',
    writeAnywhere: 'Write an example word',
    restartLeader: 'Restart the leader',
    'align-timers': 'Same patience for all',
    'spread-timers': 'Different patience',
    repairAll: 'Repair everything',
    copyMoment: 'Copy a link to this moment',
    openMoment: 'Open a moment…',
    keys: 'Keys',
  },
  copied: 'Copied. The link opens this moment on any laptop.',
  notCopied: 'The browser does not allow copying. Copy the address of this page instead.',
  pageTitle: 'Practice with Raft',
  openMoment: {
    title: 'Open a moment',
    text: 'Paste a link that someone copied in the practice.',
    label: 'Link',
    action: 'Open',
    invalid: 'This link contains no moment. Copy it again, from start to end.',
  },
  keys: { playPause: 'Play or pause', space: 'Space' },

  begin: (laptops: number): string => `${laptops} laptops, just switched on. Nobody leads yet.`,
  yourTurn: (leader: string): string => `${leader} leads. Your turn.`,
  /** One sentence for each event. */
  event: {
    preVote: (name) => `${name} hears no leader, and asks the others.`,
    campaign: (name) => `${name} asks for votes.`,
    preVoteRefused: (name) => `Too few want ${name} as leader.`,
    hearsLeader: (name, leader) => `${name} hears ${leader} again, who leads.`,
    notElected: (name) => `${name} did not get enough votes.`,
    splitVote: (names) => `${list(names)} asked at once, so nobody got enough votes.`,
    elected: (name) => `A majority voted for ${name}, who now leads.`,
    steppedDown: {
      'newer-term': (name) => `${name} hears of a newer election, and stops leading.`,
      'no-quorum': (name) => `${name} reaches too few laptops, and stops leading.`,
      'disk-stalled': (name) => `The disk of ${name} is too slow for a leader.`,
      removed: (name) => `${name} is no longer in the group, and stops leading.`,
    },
    appended: (name, text) => `${name} leads, and sends “${text}” to everyone.`,
    committed: (_stored, _voters, text) => `A majority has “${text}”. Now it counts.`,
    answered: (name, text) =>
      text === '' ? `${name} answers that nobody has written yet.` : `${name} answers: the latest text is “${text}”.`,
    rolledBack: (name, texts) =>
      texts.length === 0 ? `${name} drops what never counted.` : `${name} drops ${quoted(texts)}, which never counted.`,
    groupChanges: 'The group changes. Until then, it needs a majority of both the old and the new one.',
    groupChanged: (voters) => `${count(voters, 'laptop decides', 'laptops decide')} from now on.`,
    transfer: (name, to) => `${name} lets ${to} lead.`,
    snapshotSent: (name, to) => `${to} missed too much: ${name} sends all notes in one piece.`,
    snapshotTaken: (name) => `${name} keeps the notes, and forgets the old changes.`,
    snapshotInstalled: (name) => `${name} has all notes again.`,
  } as EventWords,
  /** One sentence for each action of the person. */
  did: {
    stop: (name: string): string => `${name} is switched off.`,
    start: (name: string): string => `${name} is on again.`,
    pause: (name: string): string => `${name} sleeps.`,
    resume: (name: string): string => `${name} is awake again.`,
    erase: (name: string): string => `${name} lost everything. The others let it in again.`,
    'time-out': (name: string): string => `${name} has no patience left.`,
    'slow-disk': (name: string): string => `The disk of ${name} is slow now.`,
    'full-disk': (name: string): string => `The disk of ${name} is full.`,
    'normal-disk': (name: string): string => `The disk of ${name} works normally.`,
    'take-snapshot': (name: string): string => `${name} keeps only the notes.`,
    add: (name: string): string => `${name} wants to join.`,
    remove: (name: string): string => `${name} leaves the group.`,
    transfer: (name: string): string => `${name} is asked to lead.`,
    read: (name: string): string => `${name} is asked for the latest text.`,
    write: (name: string, text: string): string => `Someone writes “${text}” on the laptop of ${name}.`,
    cut: (from: string, to: string): string => `The line between ${from} and ${to} is cut.`,
    'cut-one-way': (from: string, to: string): string => `${to} no longer hears ${from}.`,
    'slow-link': (from: string, to: string): string => `The line between ${from} and ${to} is slow.`,
    'lossy-link': (from: string, to: string): string =>
      `The line between ${from} and ${to} loses half of the messages.`,
    heal: (from: string, to: string): string => `The line between ${from} and ${to} works again.`,
    drop: 'A message gets lost.',
    hold: 'A message has to wait.',
    duplicate: 'A message is sent twice.',
    deliver: 'A message arrives at once.',
    'align-timers': 'All lose their patience at the same moment.',
    'spread-timers': 'Each loses its patience at another moment.',
    'heal-all': 'All lines work again.',
  },
};
