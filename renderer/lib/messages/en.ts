/** The English texts. Their type defines the texts of every other language. */
import type { Hindrance } from '../../cluster/quorum.ts';
import type { ShownChange, ShownDeparture } from '../../cluster/shown-change.ts';
import { filesEn } from './files-en.ts';
import { backupEn } from './backup-en.ts';
import { noticesEn } from './notices-en.ts';
import { closingEn } from './closing-en.ts';
import { shellEn } from './shell-en.ts';
import { windowEn } from './window-en.ts';
import { copiesEn } from './copies-en.ts';
import { editorEn } from './editor-en.ts';
import { imagesEn } from './images-en.ts';
import { presenceEn } from './presence-en.ts';
import { returnedNotesEn } from './returned-notes-en.ts';
import { historyEn } from './history-en.ts';
import { organizingEn } from './organizing-en.ts';
import { versionsEn } from './versions-en.ts';
import { inviteEn, joinEn } from './invite-en.ts';
import { count, list, number, verb } from './english.ts';
import { failuresEn } from './failures-en.ts';
import { problemsEn } from './problems-en.ts';
import { recoveryEn } from './recovery-en.ts';
import { welcomeEn } from './welcome-en.ts';
import { labEn } from './lab-en.ts';
import { liveEn } from './live-en.ts';
import { networkEn } from './network-en.ts';
import { searchEn } from './search-en.ts';
import { settingsEn } from './settings-en.ts';

export const en = {
  app: {
    loading: 'Starting Raftpad…',
    navigation: 'Screens',
    notes: 'Notes',
    settings: 'Settings',
    back: 'Back',
    light: 'Light colours',
    dark: 'Dark colours',
    cancel: 'Cancel',
    close: 'Close',
    copy: 'Copy',
    copied: 'Copied',
    tryAgain: 'Try again',
    loadingShort: 'Loading…',
    details: 'Technical details',
  },

  ...problemsEn,

  welcome: welcomeEn,

  recovery: recoveryEn,
  window: windowEn,
  editor: editorEn,
  images: imagesEn,
  presence: presenceEn,
  history: historyEn,
  returnedNotes: returnedNotesEn,
  organizing: organizingEn,
  versions: versionsEn,

  search: searchEn,
  lab: labEn,
  live: liveEn,
  copies: copiesEn,
  closing: closingEn,
  ...shellEn,
  network: networkEn,
  notices: noticesEn,
  settings: settingsEn,
  backup: backupEn,
  files: filesEn,
  failures: failuresEn,

  invite: inviteEn,
  join: joinEn,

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
    refused: 'Your last change was undone.',
    pendingMark: 'Saved on this laptop, not on most laptops yet',
    deleteAction: 'Delete',
    gone: 'This note was deleted',
  },

  cluster: {
    standing: (voters: number, learners: number, spare: number): string => {
      const who =
        learners === 0
          ? count(voters, 'voter', 'voters')
          : `${count(voters, 'voter', 'voters')}, ${number(learners)} without a vote`;
      if (voters === 1 && learners === 0) return `${who}: the notes are on this laptop only.`;
      if (spare < 0) return `${who}: a majority is out of reach.`;
      if (spare === 0) return `${who}: nobody may vanish without notice.`;
      return `${who}: ${spare === 1 ? 'one' : number(spare)} may vanish without notice.`;
    },
    writable: 'Edits reach a majority now.',
    notWritable: {
      'no-leader': 'No leader is known: what you type is kept here until there is one.',
      'leader-unreachable': 'The leader is out of reach: what you type is kept here until it is back.',
      'no-room': 'No room on the disk, here or on too many others: until there is, nothing new is taken.',
    } satisfies Record<Hindrance, string>,
    leave: 'Leave the group',
    leaveTitle: (cluster: string): string => `Leave ${cluster}?`,
    leaveText:
      'This laptop no longer takes part. Its notes stay in a folder of the data directory, and the others go on without it.',
    leaveLeader: 'This laptop leads now: another one takes over first.',
    leaveWaiting: (edits: number): string =>
      `${count(edits, 'edit waits', 'edits wait')} here for a majority. The others will not get them.`,
    leaveLast: 'This is the last member: the group ends with it. Its notes stay in a folder of the data directory.',
    leaveAction: 'Leave',
    leaveForceText:
      'No majority can be reached, so the others cannot be told. If you leave all the same, they keep counting this laptop as a member that is away until they remove it.',
    leaveForce: 'Leave all the same',
    members: 'In this group',
    self: 'this one',
    vote: 'voter',
    noVote: 'no vote',
    notConnected: 'not reachable',
    differs: 'other notes than most',
    diskFull: 'disk full',
    diskLow: 'disk nearly full',
    match: (matched: number, last: number): string => `${number(matched)} of ${number(last)} changes`,
    matchUnknown: 'its log is not known yet',
    sendingSnapshot: (percent: number): string => `sending it all notes: ${percent} %`,
    receivingSnapshot: (percent: number): string => `receiving all notes: ${percent} %`,
    snapshotOf: (name: string): string => `How much of the notes ${name} has`,
    matchOf: (name: string): string => `How much of the log ${name} holds`,
    remove: 'Remove',
    removeNamed: (name: string): string => `Remove ${name}`,
    removeTitle: (name: string): string => `Remove ${name}?`,
    removeText: 'It stops taking part and is told so. The notes on it stay there. It can ask to join again.',
    removeLeader: 'It leads now: another laptop takes over first, and everyone goes on writing.',
    removeAction: 'Remove',
    handOver: 'Hand over leadership',
    handOverNamed: (name: string): string => `Hand over leadership to ${name}`,
    handOverHint: 'The leader brings it up to date and lets it lead. Nothing that was written is lost.',
    handingOver: (name: string): string => `Handing leadership over to ${name}…`,
    handedOver: (name: string): string => `${name} leads now.`,
    takeOver: 'Take over leadership',
  },

  /** Votes follow people: who closed, who is missing, and what that means. */
  attendance: {
    resting: (names: readonly string[]): string =>
      verb(names, 'has closed and votes again once it is back.', 'have closed and vote again once they are back.'),
    silent: (names: readonly string[]): string =>
      verb(
        names,
        'has not been heard from and votes again once it is back.',
        'have not been heard from and vote again once they are back.',
      ),
    missing: (names: readonly string[]): string =>
      verb(names, 'is away and still counts as a voter.', 'are away and still count as voters.'),
    decidesHere: 'This laptop decides alone: what is written now is on this laptop only, until another one is back.',
    decidesThere: (name: string): string =>
      `${name} decides alone: what is written now may be on that laptop only, until another one is back.`,
    waitsFor: (name: string): string =>
      `${name} was the last one that could write. What you type is kept here until that laptop is open again.`,
    closed: 'closed',
    closing: 'about to close',
    unheard: 'no vote: not heard from',
    returning: 'back, votes once it has caught up',
    stillCounts: 'away, still a voter',
    since: (time: string): string => `since ${time}`,
  },

  log: {
    noOp: (term: number): string => `A new leader begins term ${number(term)}`,
    configuration: (change: ShownChange, names: readonly string[]): string => {
      switch (change) {
        case 'create':
          return verb(names, 'starts the group', 'start the group');
        case 'recover':
          return `${list(names)} goes on without the majority that was lost`;
        case 'add-learner':
          return verb(names, 'comes in, without a vote at first', 'come in, without votes at first');
        case 'promote':
          return verb(names, 'has caught up and votes', 'have caught up and vote');
        case 'demote':
          return verb(names, 'stays, but no longer votes', 'stay, but no longer vote');
        case 'resting':
          return verb(
            names,
            'closes, and gives up its vote until it is back',
            'close, and give up their votes until they are back',
          );
        case 'silent':
          return verb(
            names,
            'is not heard from, and has no vote until it is back',
            'are not heard from, and have no votes until they are back',
          );
        case 'remove':
          return verb(names, 'is no longer a member', 'are no longer members');
      }
    },
    /** In a joint configuration, who loses a vote has it until that ends. */
    intended: (change: ShownDeparture, names: readonly string[]): string => {
      switch (change) {
        case 'demote':
          return verb(names, 'is to lose its vote', 'are to lose their votes');
        case 'resting':
          return verb(names, 'closes, and is to give up its vote', 'close, and are to give up their votes');
        case 'silent':
          return verb(
            names,
            'is not heard from, and is to lose its vote',
            'are not heard from, and are to lose their votes',
          );
        case 'remove':
          return verb(names, 'is to leave', 'are to leave');
      }
    },
    also: (parts: readonly string[]): string => parts.join('; '),
    jointBegins: (what: string): string => `The group changes: ${what}`,
    jointEnds: (what: string): string => `The group has changed: ${what}`,
    jointHint: 'Until this change ends, a majority of the old voters and one of the new ones decide together.',
    createNote: (title: string): string => `New note “${title}”`,
    pinNote: (title: string, pinned: boolean): string => `Note “${title}” ${pinned ? 'pinned' : 'unpinned'}`,
    renameNote: (title: string): string => `Note renamed to “${title}”`,
    deleteNote: (title: string): string => `Note “${title}” deleted`,
    editNote: (title: string, inserted: string, deleted: number): string => {
      const removed = deleted === 0 ? '' : `${count(deleted, 'character', 'characters')} deleted`;
      return `${title}: ${[inserted === '' ? '' : `“${inserted}”`, removed].filter((part) => part !== '').join(', ')}`;
    },
    ownRegister: 'Raftpad updated its records of the group',
    setRegister: (name: string, bytes: number): string => `Register ${name} set to ${count(bytes, 'byte', 'bytes')}`,
    compareAndSetRegister: (name: string, bytes: number): string =>
      `Register ${name} compared and set to ${count(bytes, 'byte', 'bytes')}`,
    introduceMember: (name: string): string => `A member says it is called ${name}`,
    nameCluster: (name: string): string => `The group is called ${name}`,
    invites: 'The list of invites changed',
    raiseFeatureLevel: (level: number): string =>
      `All laptops support feature level ${level}, which is used from here on`,
    digestMark: 'Here all laptops compare their notes',
    digestReport: (mark: number, digest: string): string => `Its notes as of entry ${mark}: ${digest}`,
    unknown: (bytes: number): string => `An entry of ${count(bytes, 'byte', 'bytes')} that this version does not know`,
  },
};

export type Messages = typeof en;
