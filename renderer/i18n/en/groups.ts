import { sharedFolders } from '../../../src/api/shell/groups.ts';
import { count } from './grammar.ts';

export const groupsEn = {
  menu: 'Groups',
  menuNeedsYou: 'Groups: another one needs you',
  needsYou: 'Needs you',
  former: 'kept notes',
  unnamed: 'A group that is not open',
  full: `This laptop is in ${sharedFolders.length} groups, and cannot be in more. Leave one of them first.`,
  joinsBeside: 'Your other notes stay where they are, and this group does not see them.',

  private: 'Private',
  justWrite: 'Just write',
  justWriteHint: '(private notes, only on this laptop)',
  onlyHere: 'Only on this laptop',
  privateLead: 'Private notes never reach the network, so no other laptop has a copy. Save a backup from time to time.',
  notEncrypted: 'They are not encrypted: whoever can open your files can read them.',
  firstPrivate: 'Your private notes',
  writeFirst: 'Write a note',
  privateName: 'Your name in comments',
  privateBin: 'You can restore a note, with its history.',
  clearPrivateBin: 'Its notes are deleted for good.',
  clearPrivateBinLimits:
    'Copies can remain in backups, exports, the app’s cache, kept notes, recovered text and files set aside by a repair or update.',
  pinPrivate: 'Pin',
  copied: {
    title: 'Your private notes came from another laptop',
    text: 'Restore them with their history and files, and go on writing here. The other laptop keeps its own.',
    restore: 'Restore my notes',
    startEmpty: 'Start without them',
  },

  unkept: {
    text: 'Only this window has this text. Copy it before you switch.',
    stay: 'Stay here',
    proceed: 'Switch without it',
  },
  importing: {
    title: 'Switch during the import?',
    text: 'The import goes on, but you will not see its report, which lists what was left out.',
    proceed: 'Switch',
  },
  guestsIn: (group: string): string => `These guests are in ${group}.`,

  oneNote: (title: string): string => `“${title}”`,
  severalNotes: (notes: number): string => count(notes, 'note', 'notes'),
  copyOrMove: 'Copy or move',
  copy: {
    title: (subject: string): string => `Copy ${subject} to`,
    action: 'Copy',
    busy: 'Copying…',
  },
  move: {
    title: (subject: string): string => `Move ${subject} to`,
    action: 'Move',
    busy: 'Moving…',
  },
  outcomes: {
    copied: (group: string): string => `Copied to ${group}.`,
    moved: (group: string): string => `Moved to ${group}.`,
    changed: (group: string): string =>
      `Copied to ${group}. The original stays here, because someone has just changed it.`,
    undeleted: (group: string): string => `Copied to ${group}. The original could not be deleted here.`,
  },
  movedAway: {
    title: 'This note was moved',
    text: (by: string | null): string =>
      `${by ?? 'You'} moved it to another group or to private notes. Restoring it here makes a second copy.`,
    inBin: (by: string | null, time: string | null): string =>
      `${by ?? 'You'} moved it out of these notes ${time === null ? 'just now' : `on ${time}`}`,
    link: (title: string): string => `“${title}” was moved out of these notes`,
    byGuest: (guest: string, title: string): string => `${guest} moved “${title}” out of this group`,
  },
  notMoved: 'Nothing was moved. All notes are still here.',
  target: 'Where to',
  everyoneReads: 'Everyone in this group can read it',
  noTarget: 'This laptop is in no group yet. Choose “Join or start a group…” in the menu beside “Private”.',
  historyStays: 'Text, comments, images and files go along. The history stays behind, because it holds deleted text.',
  originalInBin: (group: string): string =>
    `The original goes into the bin of ${group}, where everyone can restore it.`,
  originalInOwnBin: 'The original goes into the bin of your private notes.',
  show: 'Show',

  search: 'Search the other groups',
  searching: 'Searching…',
  nothingFound: 'Nothing found',
};
