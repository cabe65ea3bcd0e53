import { count, list, verb } from './grammar.ts';

const either = (names: readonly string[]): string => new Intl.ListFormat('en', { type: 'disjunction' }).format(names);

/** `needed` of the `absent` laptops must return. */
function arrival(absent: readonly string[], needed: number): string {
  if (needed < 1) return 'the laptops have reconnected';
  if (needed >= absent.length) return `${verb(absent, 'is', 'are')} here`;
  if (needed === 1 && absent.length <= 4) return `${either(absent)} is here`;
  return `${needed} of ${list(absent)} ${needed === 1 ? 'is' : 'are'} here`;
}

/** The save status, and whatever else matters while the others are away. */
export const aloneEn = {
  saving: 'Saving…',
  savedHere: 'Saved here',
  safe: 'Safe with the others',
  reconnecting: 'Reconnecting…',
  unsaved: 'Your latest changes are not saved yet',
  /** These replace `savedHere` and `safe` when Raft terms are on. */
  raft: {
    uncommitted: 'Not committed yet',
    noMajority: 'Not committed: no majority',
    draft: (holders: number, members: number): string => `Draft on ${holders} of ${members} members, not committed`,
    committed: (holders: number, members: number): string => {
      if (holders === 1) return 'On this member';
      return holders === members ? `On all ${members} members` : `On ${holders} of ${members} members`;
    },
    upToEntry: (index: number): string => `, entry ${index}`,
  },

  details: 'Who has this note',
  explanations: {
    unsaved: 'They exist only in this window. Free up some disk space, or copy the text before you close it.',
    unknown: 'Raftpad can’t confirm your latest changes at the moment. Leave this window open, and keep writing.',
    saving: 'Your latest change is being saved.',
    onlyLaptop: 'This note is saved on this laptop. Nobody else has it.',
    onlyHere: 'The latest change is saved on this laptop. The others get it when you’re together again.',
    withSome: 'The latest change is on more than one laptop. The rest of the group gets it later.',
    sending: 'The latest change is saved on this laptop, and is on its way to the others.',
    slow: 'The latest change is saved on this laptop. The others or the network are busy, so it’s taking a while.',
    files: 'The text has reached the others, but an attached file hasn’t yet.',
    safe: 'The latest change would survive the loss of this laptop.',
  },
  hasIt: 'Has it',
  hasText: 'Has the text',
  lacksIt: 'Not yet',
  mayHaveIt: 'Not known',
  here: 'here now',
  lastHere: (time: string): string => `last here ${time}`,
  showOnlyHere: 'Show what only I have',
  onlyHere: 'Only here',
  nothingOnlyHere: 'Every note is on another laptop too.',
  deletionsOnlyHere: (notes: number): string =>
    `${count(notes, 'deleted note is', 'deleted notes are')} only in this laptop’s bin so far.`,
  openBin: 'Open the bin',
  laptopLost: 'A laptop is lost…',
  /** These must match the guide's headings. */
  guide: { home: 'Work from home', lost: 'If a laptop is lost or stolen' },

  reminder: (date: string): string => `Some of your work has been only on this laptop since ${date}.`,
  reminderText: 'Back it up, or reach the others from home.',
  backUp: 'Back up…',

  needs: {
    action: (absent: readonly string[], needed: number): string =>
      `This needs most of the group’s laptops, and becomes available when ${arrival(absent, needed)}.`,
    history: (absent: readonly string[], needed: number): string =>
      `You can import the notes now. To include their history, wait until ${arrival(absent, needed)}.`,
    leaving: (absent: readonly string[], needed: number): string =>
      `The group can only record that you’re leaving when ${arrival(absent, needed)}.`,
  },
  importWaits: (notes: number): string =>
    `${count(notes, 'note is', 'notes are')} saved here. The others get ${notes === 1 ? 'it' : 'them'} when you’re together again.`,

  keepAwake: 'Keep this computer awake for the group',
  keepAwakeHint:
    'For a computer that stays in the office: it has the latest notes for whoever comes in. Its screen still turns off, and closing a lid still puts it to sleep.',
};
