import { count } from './grammar.ts';

export const forMeEn = {
  forMe: {
    mine: 'My tasks',
    mentions: 'Mentions, comments and suggestions',
    others: 'Other open tasks',
    done: 'Mentions that are done',
    markDone: 'Mark as done',
    reopen: 'Open again',
    isNew: 'New',
    newLines: (lines: number) => `${lines} new`,
    noAnswer: (group: string) => `“${group}” does not answer, so its lines may be missing.`,
    reading: 'Reading the older notes…',
    empty: 'Nothing needs you now.',
    emptyHint: (name: string) =>
      `Each task, line and comment with @${name} appears here, from all your groups. So do comments and suggestions on your text.`,
    more: (hidden: string) => `Show more (${hidden})`,
    ticked: (task: string) => `Done: ${task}`,
    overdue: 'overdue',
    wrote: {
      comment: (name: string) => `${name} commented`,
      reply: (name: string) => `${name} replied`,
      suggestion: (name: string) => `${name} suggested`,
    },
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
