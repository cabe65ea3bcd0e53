import { count } from './grammar.ts';

export const forMeEn = {
  forMe: {
    mine: 'My tasks',
    mentions: 'Mentions and replies',
    others: 'Other open tasks',
    reading: 'Reading the older notes…',
    empty: 'Nothing needs you now.',
    emptyHint: (name: string) => `Open tasks of all notes appear here, and so does each line with @${name}.`,
    more: (hidden: string) => `Show more (${hidden})`,
    ticked: (task: string) => `Done: ${task}`,
    overdue: 'overdue',
    wrote: { comment: (name: string) => `${name} commented`, reply: (name: string) => `${name} replied` },
    people: 'People',
    unread: 'Changed by others',
    notify: 'Notify me of mentions',
    notifyHint: 'One notification when someone writes @ and your name.',
  },
  space: {
    title: 'Images and files',
    used: (used: string, limit: string, files: number) => `${used} of ${limit} in ${count(files, 'file', 'files')}`,
    hint: 'To win space back, delete the notes with large files and empty the bin. A file that you only remove from a note stays in its history.',
    largest: 'The largest files',
    inNoNote: 'In no present note',
    freeing: (size: string) => `${size} of files from emptied notes are not free yet.`,
    away: (names: string) => `Waiting for ${names} to confirm that no draft needs them.`,
    outdated: (names: string) => `Raftpad is too old to confirm this on: ${names}.`,
    needs: (names: string) => `A draft or a window still shows some of them on: ${names}.`,
    stopWaiting: 'Do not wait…',
    stopTitle: 'Free the space without waiting?',
    stopWarning: (names: string) =>
      `A laptop that has not answered (${names}) keeps only the files that it already has. If one of its drafts needs another of these files, that file is lost for ever.`,
    stopAction: 'Free the space',
  },
  sidebarRail: 'Hidden sidebar',
};
