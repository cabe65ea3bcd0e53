import type { VisitAccess } from '../../../src/api/contract.ts';
import { count, list, verb } from './grammar.ts';

const notes = (value: number): string => count(value, 'note', 'notes');
const visitors = (value: number): string => count(value, 'visitor', 'visitors');
const verbs = { read: 'read', suggest: 'read and comment on', write: 'read and change' } as const;

export const sharingEn = {
  subjects: { all: 'All notes', lab: 'The practice lab', deleted: 'A deleted note' },
  titles: {
    note: (title: string): string => `Share “${title}” with a browser`,
    tag: (tag: string): string => `Share #${tag} with a browser`,
    all: 'Share all notes with a browser',
    lab: 'Share the practice lab with a class',
  },
  shareTag: 'Share with a browser…',
  shareAll: 'Share all notes…',
  shareLab: 'Share with a class…',
  lead: 'People on this network scan a code, and need no app. It works while Raftpad runs on this laptop.',
  access: 'What visitors may do',
  accesses: {
    read: { name: 'Read', description: 'They see each change.' },
    suggest: { name: 'Comment and suggest', description: 'The text changes only if someone accepts.' },
    write: { name: 'Read and write', description: 'They type, comment and add photos.' },
  },
  make: 'Create the code',
  refused: 'Nothing was shared. This laptop has too many links, or no free port. End a link, and try again.',

  rights(access: VisitAccess, isOneNote: boolean): string {
    const subject = isOneNote
      ? 'this note, including its comments and %%remarks%%'
      : 'these notes, including their comments and %%remarks%%';
    return `Anyone with this code can ${verbs[access]} ${subject}. So can someone who tampers with this network. For secrets, use the app.`;
  },
  history: 'The history shows what visitors write under the names that they choose, together with yours.',
  historyBeforeUpdate: 'Until all laptops are updated, what visitors write appears under your name in the history.',
  photos: (megabytes: number): string => `They can add ${megabytes} MB of photos with this code.`,
  laterTagged: (tag: string): string =>
    `Every note that gets #${tag}, or a tag below it, is shared too. A typed tag counts when it is finished.`,
  laterNotes: 'Every new note of this group is shared too.',
  labRights: 'Each student practises in their own browser. The lab shows nothing of your notes or laptops.',
  privateNotes: 'Private notes never leave this laptop. To share one, copy it to a group first.',
  privateLab:
    'Raftpad uses no network while it shows your private notes. Switch to a group or start one, and open Practice there.',

  qr: 'QR code of the link',
  scan: 'Scan the code with a phone on the same Wi-Fi.',
  scanTo: (access: VisitAccess): string => `Scan the code on the same Wi-Fi to ${verbs[access]} the text.`,
  link: 'Link for a browser',
  details: 'More about this link',
  enlarge: 'Enlarge for a projector',
  shrink: 'Back to the details',
  until: (time: string): string => `until ${time}`,
  noNetwork: 'This laptop has no network. Join a Wi-Fi or a phone’s hotspot, and the code appears here.',
  noPort: 'Other programs use all ports that Raftpad has for browsers. Close them, and restart Raftpad.',
  help: 'Nothing opens?',
  address: 'Try another address of this laptop',
  obstacles: (port: number): string =>
    `Turn off mobile data on the phone. A firewall on this laptop must allow TCP port ${port}. Networks for guests often keep devices apart: use a phone’s hotspot then.`,
  diagnose: 'Examine the network',
  visitors: (here: number): string => (here === 0 ? 'No visitor is here' : `${visitors(here)} here`),
  unproven: 'Visitors choose their own names.',
  endsAt: (subject: string | null, time: string): string =>
    `The link ${subject === null ? 'for browsers' : `to “${subject}”`} ends at ${time}.`,
  codeStays: 'If you extend it, its code stays the same.',
  extend: { hour: 'Extend by an hour', day: 'Extend by a day' },
  letEnd: 'Let it end',
  end: 'End',
  endNamed: (subject: string): string => `End the link: ${subject}`,
  ended: 'This link has ended. Its code opens nothing any more.',
  another: 'Create another link',
  notes,

  overview: 'Links for browsers',
  none: 'Nothing is shared. To share one note, choose “Share with a browser…” in its menu.',
  show: 'Show the code',
  showNamed: (subject: string): string => `Show the code: ${subject}`,
  running: (links: number, here: number): string =>
    `${count(links, 'link', 'links')} for browsers${here === 0 ? '' : ` · ${visitors(here)}`}`,
  shared: 'Shared',
  sharedBy: (hosts: readonly string[]): string => `Shared by ${list(hosts)}`,
  sharedWith: 'Shared with browsers',
  hostedHere: 'Link on this laptop',
  hostedBy: (host: string): string => `Link on ${host}’s laptop`,
  hostAway: (host: string): string => `Link on ${host}’s laptop, which is away. It may still have visitors`,
  readers: (names: readonly string[]): string =>
    names.length === 0 ? 'No visitor is here' : `${verb(names, 'is', 'are')} here`,
  onlyHostEnds: 'Only the laptop that made a link can show its code, extend it or end it.',
  awaitsUpdate: (names: readonly string[]): string =>
    `Some protections wait until Raftpad is updated on ${list(names)}. An older Raftpad neither marks the notes that others share nor asks before it shares more, and its own links get a note while its tag is still being typed. Until then, a guest can also empty the bin with an older Raftpad, and an old invite can admit a removed laptop.`,

  waiting: {
    title: 'Visitors will get this note',
    hint: 'It waits until no cursor has been in the tag for ten seconds, on any laptop.',
    heldTitle: 'Visitors get this note only if you share it',
    heldHint: (byTag: boolean): string =>
      `It was deleted before the link was made${byTag ? ', or an older Raftpad reads its tags differently' : ''}.`,
    earlierLink: 'If Raftpad has found the tag only since its update, the note waits until you share it.',
    shareNow: 'Share now',
    remove: 'Remove the tag',
  },

  more: {
    title: (added: number): string => `Share ${count(added, 'more note', 'more notes')} with visitors?`,
    text: (titles: readonly string[]): string =>
      `People outside the group would get ${list(titles.map((title) => `“${title}”`))}. What they have read cannot be taken back.`,
    actions: {
      'add-tag': 'Add and share',
      'move-tag': 'Move and share',
      'rename-tag': 'Rename and share',
      'undo-tags': 'Undo and share',
      'restore-version': 'Restore and share',
      'restore-notes': 'Restore and share',
      'new-notes': 'Go on and share',
      import: 'Import and share',
      'import-backup': 'Import and share',
    },
  },

  diagnosis: {
    title: 'Visitors in a browser',
    addresses: (addresses: readonly string[]): string => `Browsers reach this laptop at ${addresses.join(' or ')}.`,
    works: (here: number): string => `That works for ${visitors(here)} now.`,
  },
};
