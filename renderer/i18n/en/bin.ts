import { count, fullList, list, number } from './grammar.ts';

const notes = (value: number): string => count(value, 'note', 'notes');

export const binEn = {
  title: 'Bin',
  lead: 'Anyone in the group can restore a note, with its history.',
  privateLead: 'You can restore a note, with its history.',
  empty: 'The bin is empty',
  emptyHint: 'Deleted notes stay here until someone erases them.',
  deletedBy: (by: string | null, time: string | null): string =>
    `${by ?? 'You'} deleted it ${time === null ? 'just now' : `on ${time}`}`,
  filter: 'Filter by title, first words or person',
  noMatch: 'No deleted note matches this filter.',
  selectAll: 'Select all',
  select: (title: string): string => `Select ${title}`,
  restore: 'Restore',
  restoreNamed: (title: string): string => `Restore ${title}`,
  restored: (restored: number): string => `Restored ${notes(restored)}`,
  purgeNeedsSpace:
    'Deleted notes are still on this laptop because its disk is full. Free some space, and they will be erased automatically.',
  full: {
    partly: (deleted: number, kept: number): string =>
      `Deleted ${notes(deleted)}. The bin is full, so ${number(kept)} ${kept === 1 ? 'was' : 'were'} kept. Empty the bin to make room.`,
    notice: (title: string): string => `“${title}” wasn’t deleted`,
    noticeText: 'The bin is full. Once there is room in it, delete the note again.',
  },
  emptying: {
    open: 'Empty the bin…',
    title: 'Empty the bin?',
    nothingTitle: 'Nothing can be erased yet',
    erases: (erased: number): string =>
      `${notes(erased)} will be permanently erased from every laptop in the group. Offline laptops follow when they reconnect.`,
    erasesPrivate: (erased: number): string => `${notes(erased)} will be permanently erased.`,
    keeps: (kept: number, writers: readonly string[]): string =>
      `${notes(kept)} will stay in the bin, because ${list(writers)} wrote in ${kept === 1 ? 'it' : 'them'}. Other people’s writing is kept for 30 days. To erase a note sooner, select it and choose Erase now.`,
    action: (erased: number): string => `Erase ${notes(erased)}`,
    kept: (erased: number, kept: number, writers: readonly string[]): string =>
      `Erased ${notes(erased)}. Kept ${number(kept)} that ${list(writers)} wrote in.`,
  },
  erasing: {
    title: (title: string): string => `Erase “${title}” now?`,
    titleForSeveral: (erased: number): string => `Erase ${notes(erased)} now?`,
    text: (erased: number): string =>
      `${erased === 1 ? 'It' : 'They'} will be erased from every laptop, with all history.`,
    privateText: (erased: number): string => `${erased === 1 ? 'It' : 'They'} will be erased with all history.`,
    writers: (names: readonly string[], erased: number): string =>
      `${fullList(names)} wrote in ${erased === 1 ? 'this note' : 'these notes'}, and will be told.`,
    action: 'Erase',
    done: (erased: number): string => `Erased ${notes(erased)}`,
  },
  copies: 'Copies can remain in backups and exports.',
  unseenChanges: 'Anyone with changes you haven’t seen keeps a private copy.',
  passwords: 'Change leaked passwords.',
  recovered: {
    origin: (name: string): string => `${name} erased this note. Your version is only on this laptop.`,
    hidden: 'The text is hidden, because it may contain something confidential.',
    adding: (name: string): string => `Adding it shares all of it again, and ${name} will be told.`,
    erasedBy: (name: string): string => `Erased by ${name}`,
    review: 'Review',
  },
  gone: {
    erased: (name: string): string => `${name} erased a note that you had open`,
    typingKept: (title: string): string => `Your typing could not be added to “${title}”`,
  },
  forMe: {
    title: 'Deleted notes',
    deleted: (name: string, title: string): string => `${name} deleted “${title}”`,
    moved: (name: string, title: string): string => `${name} moved “${title}” out of the group`,
    erased: (name: string, erased: number): string =>
      `${name} permanently erased ${erased === 1 ? 'a note' : notes(erased)} that you wrote in`,
    rescued: (title: string): string => `A note that you erased is back as “${title}”`,
    notErased: (title: string): string => `“${title}” was not erased, because other laptops had changed or restored it`,
    backups: 'Go to backups',
    dismiss: 'Dismiss',
    dismissAll: 'Dismiss all',
  },
};
