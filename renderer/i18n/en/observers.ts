import { count, verb } from './grammar.ts';

/** Guests without a vote, and the offer to remove absent guests. */
export const observersEn = {
  choice: 'Guests take part in decisions',
  choiceOff: 'Guests write like everyone, but have no vote. They can simply leave.',
  choiceOn:
    'For a lesson on Raft. Guests can invite and remove laptops, and the group needs them until you remove them.',
  unsupported: (names: readonly string[]): string =>
    `Guests vote in this group until ${verb(names, 'has', 'have')} a newer Raftpad. Remove them before they go.`,

  role: 'guest, no vote',
  roleAway: 'guest, away',
  others: (guests: number): string => `${count(guests, 'guest has', 'guests have')} no vote, and may come and go.`,
  self: 'This laptop is a guest: you can write, but not invite or remove anybody.',
  decidesHere: 'This laptop decides alone.',
  decidesThere: (name: string): string => `${name} decides alone.`,
  waitsFor: (name: string): string => `${name} is away. You can write, and your text is safe once that laptop is back.`,

  savedOn: (holders: number): string => `Saved on ${holders} laptops`,
  safeHint: 'The laptops with a vote have agreed on this text. Guests do not count for that.',
  waitingHint:
    'Everyone who is here can go on writing. The text is safe once enough laptops with a vote have it. Guests do not count for that.',

  offerText: 'They have no vote, and get all notes whenever they are back.',
  removeReason: 'Removed guests get no further changes. This also ends their invite.',
  leaveText: 'This laptop is a guest, and can simply leave. Its notes stay in a folder of the data directory.',
  leaveHost: 'Only guests would be left, so the group ends. Every laptop keeps a copy of the notes.',

  bin: 'This laptop is a guest. Only a laptop with a vote can empty the bin.',
  deleted: (guest: string, title: string): string => `${guest} deleted “${title}”`,
  deletedText: 'This guest has put the note into the bin. You can bring it back, with its history.',

  absent: {
    full: 'The group is full.',
    outdated: 'The update of the group waits for absent guests.',
    text: (guests: number): string => `${count(guests, 'guest is', 'guests are')} away.`,
    ask: 'Remove absent guests…',
    title: (guests: number): string =>
      guests === 1 ? 'Remove the absent guest?' : `Remove the ${guests} absent guests?`,
    kept: 'They keep a copy of the notes, and need a new invite to come back.',
  },

  own: {
    text: 'A guest cannot continue this group, but you can start your own with the notes on this laptop.',
    ask: 'Start a new group…',
    title: (group: string): string => `Start a new group with the notes of ${group}?`,
    leaves: (group: string): string =>
      `This laptop leaves ${group}. The others stay there, and get none of your further changes.`,
    name: 'Name of the new group',
    action: 'Start the group',
  },
};
