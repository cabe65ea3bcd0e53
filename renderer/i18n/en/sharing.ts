import type { VisitAccess } from '../../../src/api/contract.ts';
import { count, list } from './grammar.ts';

const notes = (value: number): string => count(value, 'note', 'notes');
const visitors = (value: number): string => count(value, 'visitor', 'visitors');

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
    write: { name: 'Read and write', description: 'They type and comment.' },
  },
  make: 'Create the code',
  refused: 'Nothing was shared. This laptop has too many links, or no free port. End a link, and try again.',

  rights(access: VisitAccess, isOneNote: boolean): string {
    const subject = isOneNote ? 'this note, including its comments' : 'these notes, including their comments';
    return `Anyone with this code can ${access === 'write' ? 'read and change' : 'read'} ${subject}. So can someone who tampers with this network. For secrets, use the app.`;
  },
  history: 'What visitors write appears under your name in the history.',
  laterTagged: (tag: string): string => `Every note that gets #${tag}, or a tag below it, is shared too.`,
  laterNotes: 'Every new note of this group is shared too.',
  labRights: 'Each student practises in their own browser. The lab shows nothing of your notes or laptops.',
  privateNotes: 'Private notes never leave this laptop. To share one, copy it to a group first.',
  privateLab:
    'Raftpad uses no network while it shows your private notes. Switch to a group or start one, and open Practice there.',

  qr: 'QR code of the link',
  scan: 'Scan the code with a phone on the same Wi-Fi. If nothing opens, turn off mobile data.',
  link: 'Link for a browser',
  enlarge: 'Enlarge for a projector',
  shrink: 'Back to the details',
  until: (time: string): string => `until ${time}`,
  noNetwork: 'This laptop has no network. Join a Wi-Fi or a phone’s hotspot, and the code appears here.',
  noPort: 'Other programs use all ports that Raftpad has for browsers. Close them, and restart Raftpad.',
  help: 'Still nothing opens?',
  address: 'Try another address of this laptop',
  obstacles: (port: number): string =>
    `A firewall on this laptop must allow TCP port ${port}. Networks for guests often keep devices apart: use a phone’s hotspot then.`,
  diagnose: 'Examine the network',
  visitors: (here: number): string => (here === 0 ? 'No visitor is here' : `${visitors(here)} here`),
  unproven: 'Visitors choose their own names.',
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
  sharedWith: (here: number): string =>
    `Shared with browsers. ${here === 0 ? 'No visitor is' : count(here, 'visitor is', 'visitors are')} here.`,

  more: {
    title: (added: number): string => `Share ${count(added, 'more note', 'more notes')} with visitors?`,
    text: (tag: string, to: string, titles: readonly string[]): string =>
      `If #${tag} becomes #${to}, a link for browsers also shares ${list(titles.map((title) => `“${title}”`))}.`,
    action: 'Rename and share',
  },

  diagnosis: {
    title: 'Visitors in a browser',
    addresses: (addresses: readonly string[]): string => `Browsers reach this laptop at ${addresses.join(' or ')}.`,
    works: (here: number): string => `That works for ${visitors(here)} now.`,
  },
};
