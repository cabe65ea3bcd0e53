/** The window chrome: sidebar, command palette, help and notices. */
export const frameEn = {
  app: {
    loading: 'Starting Raftpad…',
    navigation: 'Screens',
    notes: 'Notes',
    back: 'Back',
    cancel: 'Cancel',
    close: 'Close',
    copy: 'Copy',
    copied: 'Copied',
    selectionCopied: 'Selection copied',
    tryAgain: 'Try again',
    loadingShort: 'Loading…',
    details: 'Technical details',
  },

  /** The sidebar, the note's header, the bin and toasts. */
  window: {
    here: (here: number, people: number): string => {
      if (people === 1) return 'Only you';
      if (here < people) return `${here} of ${people} here`;
      return people === 2 ? 'Both here' : `All ${people} here`;
    },
    leads: (name: string | null, term: number): string =>
      name === null ? `No leader, term ${term}` : `${name} leads, term ${term}`,
    now: 'now',

    edited: (time: string | null, by: string | null): string =>
      `Edited ${time === null ? 'just now' : time} by ${by ?? 'you'}`,
    more: 'More',

    openHint: (shortcut: string): string => `Choose one on the left, or search with ${shortcut}.`,

    deleted: (title: string): string => `Deleted “${title}”`,
    undo: 'Undo',
  },

  /** The names of the commands are in `src/api/shell/app-commands.ts`. */
  search: {
    title: 'Search',
    placeholder: 'Search notes or type a command',
    results: 'Notes and commands',
    notes: 'Notes',
    recent: 'Recently edited',
    commands: 'Commands',
    found: (notes: number): string => (notes === 1 ? '1 note' : `${notes} notes`),
    none: (query: string): string => `No notes contain “${query}”.`,
    choose: 'select',
    open: 'open',
    newNoteTitled: (title: string): string => `New note “${title}”`,
  },
};

/** The parts of the frame that the visitor page lacks. */
export const appFrameEn = {
  help: {
    title: 'Help',
    needsGroup: 'Start or join a group first.',
    inWindow: 'General',
    inText: 'While editing',
    inLab: 'In Practice and the live view, press ? for more shortcuts.',
    keys: {
      tick: 'Tick a task, or leave a table',
      openLink: 'Open the link or tag at the cursor, or save the file',
      openBeside: 'Open the linked note to the side',
      showFile: 'Show the file at the cursor in a folder',
      moveUp: 'Move the line, item or row up',
      moveDown: 'Move the line, item or row down',
      lineBreak: 'New line in the same item or cell',
      indent: 'Indent, or next cell',
      outdent: 'Outdent, or previous cell',
      undo: 'Undo your last change',
      redo: 'Redo',
      pasteText: 'Paste without formatting',
    },
  },

  /** Messages that appear once, in a corner of the window. */
  notices: {
    region: 'Messages',
    waiting: (notices: number): string => `${notices} more after this one.`,
    closeAll: 'Close all',
    editLost: (title: string): string => `A change to “${title}” could not be added`,
    editLostText: 'It couldn’t be applied to the note. Here is the text:',
    copyText: 'Copy text',
    peerMisbehaves: (peer: string): string => `${peer} is sending invalid messages`,
    peerMisbehavesText: 'Nothing was lost. If that laptop runs a different version of Raftpad, update it.',
    approved: (name: string, by: string): string => `${by} let ${name} in`,
    refused: (name: string, by: string): string => `${by} declined ${name}’s request`,
    withdrawn: (name: string): string => `${name} cancelled the request to join`,
    notesDiffer: (name: string): string => `The notes on ${name} differed from the others`,
    notesDifferText: 'That laptop is downloading them again. Your notes are fine.',
    ownNotesDiffer: 'The notes on this laptop differed from the others',
    ownNotesDifferText: 'They’re being downloaded again. Your own changes are kept.',
    ownNotesReloaded: 'This laptop is back in sync',
    notesDisputed: 'The laptops have different notes',
    notesDisputedText: 'Compare the notes on each laptop, and copy anything important before you continue.',
    storageFailed: 'Raftpad can’t save to this laptop’s disk',
    storageFailedText: (detail: string): string =>
      `Free up some space or check the disk, then restart Raftpad. (${detail})`,
    left: 'This laptop has left the group',
    leftText: 'Its notes are still available under “Notes from groups you left”.',
    startedAnew: 'The new group has all the recovered notes',
    startedAnewText: 'The damaged files are still in the data folder.',
    failed: 'Something went wrong',
    repaired: 'Repair complete',
    repairedText: 'This laptop has all the notes again.',
    setAside: {
      outbox: 'Some of your changes are damaged',
      snapshot: 'A damaged file was replaced',
    },
    setAsideText: {
      outbox: (folder: string): string => `Changes that hadn’t synced yet may be missing. What’s left is in ${folder}`,
      snapshot: (folder: string): string => `Nothing was lost. The damaged file is in ${folder}`,
    },
  },

  closing: {
    title: 'Closing…',
    others: 'The others are taking over.',
    alone: 'Raftpad is closing its files.',
    nowText: 'This takes a few seconds. Your notes are safe.',
    now: 'Close now',
    unsaved: (notes: number): string =>
      notes === 1 ? 'Your latest changes to a note are not saved' : 'Your latest changes to some notes are not saved',
    unsavedText: 'Copy the text before you close Raftpad. If the disk is full, you can also free up some space.',
    stay: 'Keep open',
    closeAnyway: 'Close without saving',
  },

  process: {
    starting: 'Raftpad is starting',
    restarting: 'Raftpad is restarting in the background',
    failed: 'Raftpad keeps stopping',
    kept: 'Your notes are safe on this laptop.',
    restart: 'Start again',
    unsentUnreadable: 'Your unsent comments could not be loaded. Restart Raftpad to try again.',
  },

  outdated: {
    title: 'Update Raftpad on this laptop',
    cluster: 'The others are using features from a newer version of Raftpad.',
    file: 'The notes on this laptop were saved by a newer version of Raftpad.',
    kept: 'Nothing is lost: your notes and changes are kept here until you update.',
    version: 'Version',
    found: 'Problem',
  },
};
