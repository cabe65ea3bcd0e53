/** A single word is taken for the name of a person. Other names, such as `lab-pc-3`, already mean the computer. */
const laptop = (host: string): string => (/^\p{L}+$/u.test(host) ? `${host}’s laptop` : `“${host}”`);

/** The page of a visitor in a browser. `host`: the name of the laptop that serves it. */
export const visitorPageEn = {
  name: {
    title: 'What is your name?',
    lead: 'The others see it at your cursor and in your comments. This browser remembers it.',
    label: 'Your name',
    open: 'Open',
    change: 'Name and language',
    save: 'Save',
  },
  connecting: 'Connecting…',
  obstacles: {
    'bad-link': {
      title: 'This link is incomplete',
      text: 'Scan the code again, or copy the whole link, with everything after the #.',
    },
    unreachable: {
      title: 'Nobody answers',
      text: 'The laptop may be closed, or the link has ended. Stay in the same Wi-Fi, and turn off mobile data. This page keeps trying.',
    },
    ended: {
      title: 'This link does not work any more',
      text: 'It has ended, or it has a mistake. Ask for a new code.',
    },
    overdue: {
      title: 'This link has probably ended',
      text: 'Its time is over, and nobody answers. If it was extended, this page opens again by itself. Otherwise, ask for a new code.',
    },
    full: { title: 'Too many visitors are here', text: 'This page opens as soon as someone leaves.' },
    replaced: { title: 'This link is open in another tab', text: 'You can go on there, or here.' },
    unshared: {
      title: 'This note is not shared any more',
      text: 'It was deleted, or this link no longer includes it.',
    },
  },
  continueHere: 'Continue here',
  allNotes: 'All notes',
  toList: 'Back to the list',
  sharedBy: (host: string) => `Shared from ${laptop(host)}`,
  search: 'Search these notes',
  noNotes: 'No note is shared at the moment.',
  showMore: 'Show more',
  saved: {
    onHost: (host: string) => `On ${laptop(host)}`,
    onLaptops: (holders: number, all: number) =>
      holders < all ? `On ${holders} of ${all} laptops` : all === 2 ? 'On both laptops' : `On all ${all} laptops`,
    notSent: 'Not sent',
    notConnected: 'Not connected',
    readOnly: 'Read only',
  },
  away: (host: string) => `No answer from ${laptop(host)}.`,
  mayHaveEnded: 'It may be out of reach, or the link may have ended.',
  endsAt: (time: string) => `This link ends at ${time}.`,
  hostCanExtend: 'Your host can extend it.',
  heldDownload: 'If Chrome calls the download insecure, choose Keep.',
  copy: {
    title: 'Save a copy',
    webPage: { name: 'Web page', description: 'One file with the pictures and comments. Any browser opens it.' },
    markdown: { name: 'Markdown', description: 'The text with its marks and comments, without the pictures.' },
    text: { name: 'Text file', description: 'The same text as .txt, which Chrome saves at once.' },
    save: 'Save',
    needsHost: 'A web page needs the connection to the laptop. Markdown works without it.',
    done: (fileName: string) => `Your browser downloads “${fileName}”.`,
    missingImages: (count: number) => (count === 1 ? 'One picture is missing.' : `${count} pictures are missing.`),
  },
  unsent: {
    title: 'Text that was not sent',
    kept: 'This browser keeps your text for later.',
    notKept: 'Your text is only in this tab, so keep it open.',
    copyIt: 'Copy this text if you still need it.',
    closed: 'This text was not sent. Copy it, or wait for the note to return.',
    doubtful: 'This text may be missing in the note. Copy what you still need.',
    show: 'Show',
    discard: 'Discard',
    onlyDeletions: 'You have only deleted text.',
  },
  bar: { label: 'Undo and formats', undo: 'Undo', redo: 'Redo', indent: 'Indent', outdent: 'Outdent' },
  reviewHint: 'Select some words first, outside code blocks, formula blocks and properties.',
  nextComment: 'Next comment',
  removed: { deleted: 'The comment is deleted.', resolved: 'The comments are resolved.' },
  photo: {
    add: 'Add a photo',
    take: 'Take a photo',
    choose: 'Choose photos',
    hint: (megabytes: number) =>
      `The location is removed from each photo. This link takes ${megabytes} MB of photos in all.`,
    failures: {
      'not-an-image': 'It is no picture. Visitors can add only JPEG, PNG, GIF and WebP.',
      'file-too-large': 'It is too large. Use a smaller photo.',
      'images-full': 'These notes have no space for more photos. Tell the person who shared them.',
      'disk-full': 'The laptop has no space for it. Tell the person who shared these notes.',
      busy: 'Many photos are arriving. Try again in a moment.',
      disconnected: 'The laptop does not answer. Add the photo again when it is back.',
    },
  },
  refusedFile: 'Visitors cannot use the pictures or files of other notes. Your other text was kept.',
  tooMuch: 'This is too much for one step. Paste or delete smaller parts.',
  linkNotShared: (title: string) => `“${title}” is not among the shared notes.`,
  fileMissing: 'not available',
  fileFailed: 'The file could not be loaded. Try again.',
};
