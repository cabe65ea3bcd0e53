/** The list of notes, the editor, and the history of a note. */
import { count } from './grammar.ts';

export const notesEn = {
  notes: {
    list: 'Notes',
    untitled: 'Untitled note',
    noText: 'No text yet',
    empty: 'No notes yet',
    none: 'No note is open',
    title: 'Title',
    text: 'Text of the note',
    placeholder: 'Write here, or type / for lists, headings and tables.',
    opening: 'Opening the note…',
    reopening: 'Reconnecting. You can keep typing.',
    failed: 'The note could not be opened.',
    unkept: 'The last changes are only in this window:',
    hasUnsent: 'You have unsent words here',
    unsentTitle: (title: string): string => `Not saved yet. The note is still called “${title}”.`,
    strandedWords: (title: string): string => `Your unsent words in “${title}”`,
    strandedWordsText: 'The note is no longer here.',
    discardUnsent: 'Discard',
    refused: 'Your last change was undone.',
    pendingMark: 'Saved on this laptop, not on most laptops yet',
    gone: 'This note was deleted',
  },

  editor: {
    table: {
      controls: 'Rows and columns',
      addRowAbove: 'Add a row above',
      addRow: 'Add a row below',
      addColumnBefore: 'Add a column before this one',
      addColumn: 'Add a column',
      removeRow: 'Remove this row',
      removeColumn: 'Remove this column',
      removeTable: 'Remove the table',
    },
    paste: {
      addingPictures: (number: number, all: number) => `Pasting picture ${number} of ${all}…`,
      pictures: 'Some pictures could not be pasted. Copy each one by itself, or drop its file here.',
      missingAttachments: (files: number) =>
        `The text was pasted, but ${count(files, 'attachment', 'attachments')} could not be copied. Save the missing files from the original note, and add them here.`,
      webPictures: 'Pictures from the web were pasted as links. To keep a picture, copy it by itself.',
      media: 'Videos, sounds and embedded pages were left out.',
      comments: 'The comments of the document were left out.',
      formatting:
        'This was too much to format, so it was pasted as plain text. Paste smaller parts to keep the format.',
      noteLeft: 'Nothing was pasted, because you left the note too early. Please try again.',
    },
    droppedFiles: {
      adding: (file: string, number: number, all: number) =>
        `Adding “${file}”${all > 1 ? ` (${number} of ${all})` : ''}…`,
      unreadable: (file: string) => `“${file}” could not be read. If it is a folder, attach it as a ZIP file.`,
      notInserted: (file: string) => `“${file}” was not inserted.`,
      noteLeft: 'You left the note too early. Please try again.',
      close: 'Close',
    },
    /** The find and replace panel. The keys are the words of `@codemirror/search`. */
    search: {
      Find: 'Find',
      Replace: 'Replace with',
      next: 'Next',
      previous: 'Previous',
      all: 'Select all',
      'match case': 'Match case',
      'by word': 'Whole words',
      regexp: 'Regular expression',
      replace: 'Replace',
      'replace all': 'Replace all',
      close: 'Close',
      'current match': 'Current match',
      'on line': 'on line',
      'replaced match on line $': 'Replaced the match on line $',
      'replaced $ matches': 'Replaced $ matches',
      'Go to line': 'Go to line',
      go: 'Go',
    },
  },

  images: {
    image: 'Image',
    waiting: 'waiting until most laptops have it',
    onAll: (laptops: number): string =>
      laptops === 1 ? 'on this laptop' : laptops === 2 ? 'on both laptops' : `on all ${laptops} laptops`,
    onSome: (holders: number, laptops: number): string => `on ${holders} of ${laptops} laptops`,
    arriving: 'This image is on its way.',
    missing: 'This image appears when a laptop that has it is here.',
    broken: 'This image is damaged. Insert it again.',
    count: (images: number): string => count(images, 'image', 'images'),
    notInBackup: (images: number): string =>
      `${count(images, 'image or file is', 'images or files are')} not in it, because this laptop does not have ${images === 1 ? 'it' : 'them'}.`,
  },

  /** Texts about other people who look at the same notes. */
  presence: {
    here: 'In this note',
    inNote: (names: readonly string[]) => `In this note: ${names.join(', ')}`,
    more: (people: number) => `${people} more in this note`,
    follow: (name: string) => `Follow ${name}`,
    following: (name: string) => `Following ${name}`,
    stop: 'Stop',
    visitor: (name: string) => `${name} (visitor)`,
    aboutVisitor: (line: string) => `Visitor · ${line}`,
    through: (visitor: string, host: string) => `${visitor}, through ${host}`,
    writtenBy: (name: string) => `New from ${name}`,
  },

  /** The last authors of lines. */
  authors: {
    changedBy: (name: string): string => `${name} last changed this line`,
    unknown: 'Not known',
    fromBefore: 'This line is from before Raftpad noted who writes',
    hint: 'Put the cursor in a line to see who last changed it',
    empty: 'Nobody has written here yet',
    needsUpdate: 'Raftpad notes who writes once all laptops are updated',
    hide: 'Hide',
  },

  /** The history of a note. */
  history: {
    title: 'History',
    close: 'Close the history',
    dismissChanges: 'Mark changes as seen',
    sinceSeen: 'Since you last saw it',
    putBack: 'Restore',
    putBackWords: (words: string): string => `Restore: ${words}`,
    removeAdded: 'Remove',
    removeAddedWords: (words: string): string => `Remove: ${words}`,
    isBack: 'Earlier text restored.',
    loading: 'Reading the history…',
    failed: 'The history could not be read.',
    empty: 'No versions yet',
    emptyHint: 'Write something. A pause of five minutes or a large deletion ends a version.',
    onlyOne:
      'This is the only version so far. A new one begins after a pause of five minutes, with a large deletion, or when someone deletes the words of another.',
    waiting: 'The newest versions are not on most laptops yet. You can bring them back all the same.',
    waitingVersion: 'Waiting ·',
    you: 'You',
    unknownTime: 'Time unknown',
    began: 'Began the note',
    restored: 'Brought an earlier version back',
    oldest: 'The oldest version that is kept',
    earlier: 'Earlier',
    spacing: 'Changed spaces or empty lines',
    below: (heading: string): string => `${heading}:`,
    lines: (count: number): string => `${count} lines`,
    otherPlaces: (count: number): string => `and ${count} more`,
    showOlder: 'Show older versions',
    slider: 'Version',
    compareWith: 'Compare with',
    previous: 'The version before',
    nothing: 'Nothing',
    name: (time: string, authors: string): string => `${time}, ${authors}`,
    text: 'Text of this version',
    backToNote: 'Back to the note',
    restore: 'Bring this version back',
    restoredToast: 'The version is back. The replaced text stays in the history.',
    restoredInDraft: 'The version is back.',
    undoRestore: 'Undo',
    tooLarge:
      'The history has no space for the text that this would replace. Nothing was changed. Update Raftpad on all laptops, or copy the version into a new note.',
    awaitsUpdate: (names: string, featureLevel: number): string =>
      `Newer features begin as soon as Raftpad is updated on ${names}. You can all keep writing. ${
        featureLevel < 2
          ? 'Until then, the group cannot share changes without a majority, attach files other than images, invite a room or have over nine laptops, and the history may miss deleted text.'
          : featureLevel < 3
            ? 'Until then, the group cannot invite guests without a vote, and changes that were made apart merge less well.'
            : featureLevel < 4
              ? 'Until then, changes that were made apart merge less well.'
              : 'Until then, the history may miss words that a colleague deletes soon after they were written.'
      } Removing an outdated laptop from the group helps too.`,
    needsUpdate: 'has an older Raftpad',
    mergeEntry: (title: string): string => `Draft of “${title}” offered for merging`,
    logEntry: (title: string): string => `Earlier version of “${title}” brought back`,
  },

  /** Notices and log entries about deleted notes. */
  returnedNotes: {
    restoreEntry: (title: string): string => `Note “${title}” taken out of the bin`,
    emptyBinEntry: 'Bin emptied',
    returned: (title: string): string => `“${title}” is back`,
    returnedText: (changedBy: string, deletedBy: string): string =>
      `${deletedBy} deleted the note while ${changedBy} was changing it.`,
    rescued: (title: string): string => `“${title}” is now a new note`,
    rescuedText: 'The old note was deleted for good, but this laptop still had changes to it. Nothing is lost.',
  },

  /** Pins, tags and links between notes. */
  organizing: {
    pinned: 'Pinned',
    earlier: 'Earlier',
    showAll: 'Show all notes',
    noneTagged: (tag: string): string => `No note has this tag. Type #${tag} in a note to add it.`,
    backlinks: (count: number): string => (count === 1 ? '1 note links here' : `${count} notes link here`),
    missingNote: (title: string): string => `No note is called “${title}”`,
    createNote: 'Create it',
    titleTaken: 'Another note has this title. Links with this title open the other note.',
    linksEntry: (title: string): string => `Links in “${title}” updated`,
  },

  /** Lines that two people changed while they were apart. */
  versions: {
    notice: (title: string): string => `“${title}” has two versions of some lines`,
    noticeText: 'Someone else changed the same lines while you were apart. Choose in the note what to keep.',
    merged: (title: string): string => `Please read a place in “${title}”`,
    mergedText:
      'You and someone else changed it while you were apart. Both changes are kept, but the meaning may have changed.',
    showPlace: 'Show the place',
    choice: 'Two versions of this text',
    choiceText: 'Two people changed it while they were apart. Which should stay?',
    first: 'First version',
    both: 'Keep both',
  },
};
