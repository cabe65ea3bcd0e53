/** The members of a group, its log, and problems that keep it from working as usual. */
import type { Damage } from '../../../src/api/contract.ts';
import type { Hindrance } from '../../client/quorum.ts';
import type { ShownChange, ShownDeparture } from '../../client/shown-change.ts';
import { count, list, number, verb } from './grammar.ts';

export const groupEn = {
  cluster: {
    standing: (voters: number, learners: number, spare: number, keepsVotes = false): string => {
      const who =
        learners === 0
          ? count(voters, 'voter', 'voters')
          : `${count(voters, 'voter', 'voters')}, ${number(learners)} without a vote`;
      if (voters === 1 && learners === 0) return `${who}: the notes are on this laptop only.`;
      if (spare < 0) return `${who}: a majority is out of reach.`;
      if (keepsVotes)
        return `${who}: ${spare === 0 ? 'all that are here are needed' : `${number(spare)} of those here may go`}.`;
      if (spare === 0) return `${who}: nobody may vanish without notice.`;
      return `${who}: ${spare === 1 ? 'one' : number(spare)} may vanish without notice.`;
    },
    writable: 'Edits reach a majority now.',
    notWritable: {
      'no-leader': 'No leader is known: you can write, and your text is safe once there is one.',
      'leader-unreachable': 'The leader is out of reach: you can write, and your text is safe once it is back.',
      'no-room': 'No room on the disk, here or on too many others: until there is, nothing new is taken.',
    } satisfies Record<Hindrance, string>,
    leave: 'Leave the group',
    leaveTitle: (cluster: string): string => `Leave ${cluster}?`,
    leaveText:
      'This laptop no longer takes part. It keeps a copy of the notes to read and export, and the others go on without it.',
    leaveLeader: 'This laptop leads now: another one takes over first.',
    leaveWaiting: 'Your latest changes still wait for a majority. The others may not get them.',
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
    unseen: (names: readonly string[]): string =>
      verb(names, 'has not been seen for two weeks.', 'have not been seen for two weeks.'),
    unseenText: 'In a smaller group, fewer laptops have to be here to make a text safe.',
    removeUnseen: (laptops: number): string => (laptops === 1 ? 'Remove it…' : 'Remove them…'),
    removeUnseenText:
      'A removed laptop keeps its notes, but its last changes do not reach the group. It can ask to join again.',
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
      `${name} closed last and is the only voter. You can write, and your text is safe once that laptop is open again.`,
    through: (carrier: string): string => `through ${carrier}`,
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
        case 'add-observer':
          return verb(names, 'comes in as a guest without a vote', 'come in as guests without a vote');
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
        case 'keep-votes':
          return `${list(names)} chooses that laptops keep their votes while they are away`;
        case 'shrink-votes':
          return `${list(names)} chooses that laptops give up their votes while they are away`;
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
    withdrawn: 'An edit was taken back, because it is part of a draft now',
    digestMark: 'Here all laptops compare their notes',
    digestReport: (mark: number, digest: string): string => `Its notes as of entry ${mark}: ${digest}`,
    unknown: (bytes: number): string => `An entry of ${count(bytes, 'byte', 'bytes')} that this version does not know`,
  },

  repair: {
    title: (group: string): string => `Repairing your copy of ${group}`,
    what: {
      log: 'Files on this laptop were damaged.',
      snapshot: 'Files on this laptop were damaged.',
      notes: 'The notes on this laptop differed from everyone else’s.',
      restored: 'An older copy of Raftpad’s data folder was put back on this laptop.',
    } satisfies Record<Damage['what'], string>,
    meanwhile: 'The others send all notes again. Changes that only you have follow afterwards.',
    nobodyKnown: 'This laptop no longer knows who the others are. Leave the group, then ask to join it again.',
    noMajorityTwo: (by: string): string =>
      `Is it a group of two? On ${by}, choose “What can I do?”, and go on without this laptop. It can join again afterwards.`,
    keptIn: 'Damaged files',
    found: 'What was found',
    since: 'Since',
    leave: 'Leave the group…',
    leaveTitle: (group: string): string => `Leave ${group} without a repair?`,
    leaveText:
      'The damaged files, and changes that only this laptop has, stay in the data folder. The others see this laptop as away until they remove it.',
    leaveAction: 'Leave',
  },

  /** The repair, in which this laptop gets its notes from the others again. */
  progress: {
    looking: (names: readonly string[]): string => `Looking for ${list(names)}. Open Raftpad there, on this network.`,
    asking: (by: string): string => `Asking ${by}…`,
    noMajority: (by: string): string =>
      `${by} answers, but too few laptops are here. Open Raftpad on the others, and it goes on by itself.`,
    receiving: 'Receiving the notes…',
    receivingPart: (percent: number): string => `Receiving the notes: ${percent} %`,
  },

  readOnly: {
    title: (group: string): string => `${group} is damaged on this laptop`,
    meanwhile: 'No other laptop can repair these notes. Start again with everything that is still readable.',
    allRead: 'All notes could be read.',
    someMissing: 'Some changes could not be read.',
    startAnew: 'Start again with these notes…',
    startTitle: (group: string): string => `Start ${group} again?`,
    startText:
      'This laptop starts a new group with everything that could be read. If you have a backup, import it afterwards.',
    startKept: 'The damaged files stay in the data folder. Somebody may be able to read more of them.',
    startAction: 'Start again',
    entries: 'Log entries',
    entriesRead: (complete: number, reached: number): string =>
      `complete up to ${number(complete)}, known up to ${number(reached)}`,
    noNotes: 'No note could be read.',
  },

  condition: {
    reloading: 'Getting the notes again',
    reloadingText: 'They differed from everyone else’s. Your own changes are kept.',
    reloadingWaits: 'Waiting for another laptop that has them',
    diskFull: 'This laptop’s disk is full',
    diskFullText: 'New changes cannot be saved. Free some space, and saving goes on by itself.',
    otherDisksFull: (names: string): string => `The disk is full on ${names}`,
    otherDisksFullText: 'Your changes are saved here. The others get them when there is space again.',
    diskLow: (free: string): string => `Only ${free} left on this laptop’s disk`,
    diskLowText: 'Free some space soon. Changes cannot be saved on a full disk.',
  },

  /** A group that lost most of its laptops, or that went on without this one, and texts that only this laptop has. */
  recovery: {
    lost: (missing: readonly string[]): string =>
      missing.length === 0 ? 'Too few laptops are here' : verb(missing, 'is away', 'are away'),
    lostText: 'Go on writing. Your changes are saved here, and the others get them later.',
    lostTogether: 'Go on writing together. The others get your changes later.',
    needsMajority: (missing: readonly string[]): string =>
      `More laptops have to be here for this, and ${verb(missing, 'is', 'are')} away. Nothing was changed.`,
    lostMore: 'What can I do?',
    screen: 'Missing laptops',
    wait: 'Open Raftpad there, on this network. You can go on writing until then.',
    missing: 'Missing',
    missingSince: (time: string): string => `here until ${time}`,
    missingUnseen: 'not seen since Raftpad started here',
    outOfReach: (missing: readonly string[]): string =>
      `This laptop does not reach ${missing.length === 0 ? 'the leader' : list(missing)}`,
    passedOn: (neighbour: string): string => `Go on writing. ${neighbour} passes the texts on, in both directions.`,
    worksElsewhere: 'The group still works',
    worksElsewhereText: (neighbour: string): string =>
      `${neighbour} reaches the others. Going on without them would split the group.`,
    gone: 'Not coming back?',
    goneText: 'This laptop can go on alone, with the notes that it has.',
    recover: (missing: readonly string[]): string =>
      missing.length === 1 ? 'Go on without it…' : 'Go on without them…',
    recoverTitle: (group: string): string => `Go on with ${group} on this laptop alone?`,
    recoverWarning: (missing: readonly string[]): string =>
      missing.length === 0
        ? 'All other laptops are left out. Changes that only they have will be missing here.'
        : `${verb(missing, 'is', 'are')} left out. Changes that only ${missing.length === 1 ? 'that laptop has' : 'they have'} will be missing here.`,
    recoverNotNeeded: 'You don’t need this to work offline.',
    recoverOnlyIfLost:
      'Just keep writing: your changes merge when you reconnect. Continue only if the other laptops are lost or broken.',
    recoverTwo: 'If the others are still working somewhere, there will be two groups until one side rejoins.',
    recoverReturn: 'A laptop that comes back can rejoin, and its changes are merged.',
    recoverType: (group: string): string => `To confirm, type the name of the group: ${group}`,
    recoverAction: 'Go on alone',
    /** Replaces these texts if other laptops are here. */
    together: {
      goneText: 'This laptop can go on without them, with the notes that it has.',
      follow: (here: readonly string[]): string => `${verb(here, 'is', 'are')} here, and can follow with one click.`,
      once: 'Do this on one laptop only.',
      recoverTitle: (group: string): string => `Go on with ${group} without the missing laptops?`,
      recoverAction: 'Go on',
    },
    recovering: 'Working…',
    complete: 'Enough laptops are here again',
    completeText: 'The others are getting your changes.',
    recovered: (by: string): string => `${by} went on without the others`,
    recoveredHere: 'You can go on writing',
    recoveredText: (time: string): string => `Since ${time}, the group goes on without these laptops.`,
    former: 'Left out',
    elsewhere: {
      behind: (by: string): string => `${by} went on without this laptop`,
      apart: (by: string): string => `${by} went on separately`,
      original: (): string => 'Your original group is still active',
    },
    elsewhereText: {
      behind: (laptops: readonly string[], time: string): string =>
        `${verb(laptops, 'has', 'have')} newer notes since ${time}. Rejoin to get them.`,
      apart: (laptops: readonly string[], time: string): string =>
        `There are two groups since ${time}. ${verb(laptops, 'is', 'are')} in the other one.`,
      original: (laptops: readonly string[], time: string): string =>
        `This laptop has been working separately since ${time}. Rejoin to write with ${list(laptops)} again.`,
    },
    update: {
      banner: 'Raftpad was updated',
      bannerText: 'Your notes are here. One more step lets you share them again.',
      bannerMore: 'Show me',
      title: 'One laptop goes on, and the others join it',
      lead: 'This update stores notes in a new way. Your changes are saved here until the group is together again.',
      steps: [
        'Update Raftpad on the other laptops too.',
        'Choose “Go on here” on one laptop only, best on the one that was used last.',
        'The others then show “Rejoin”. Each keeps the texts that only it has.',
      ],
      others: 'The other laptops',
      here: 'here and updated',
      away: 'away, or not updated yet',
      recover: 'Go on here…',
      recoverTitle: (group: string): string => `Go on with ${group} on this laptop?`,
      recoverTwo: 'Do this on one laptop only. If another one has gone on already, wait until it is near, and join it.',
      recoverReturn: 'The other laptops can join at any time, without an approval.',
      recoverAction: 'Go on here',
      elsewhere: (by: string): string => `${by} went on after the update`,
      elsewhereText: 'Rejoin to write together.',
    },
    goOver: 'Rejoin',
    goOverTo: (by: string): string => `Join ${by} again`,
    goOverText: 'Your changes are merged with theirs. Anything that can’t be merged is kept for you to review.',
    stillWorks: 'This laptop’s group still works too. Agree on which side rejoins the other.',
    notNow: 'Not now',
    decide: 'Decide',
    rejoining: {
      title: (group: string): string => `Joining ${group} again`,
      text: 'Your changes will be merged with the group’s notes.',
      takeBack: 'Stay with the old notes',
      keptIn: 'Notes from before',
    },
    proposedRemoval: {
      title: (name: string): string => `Remove ${name} from the group?`,
      text: (name: string, by: string): string =>
        `${name} was removed on ${by}’s side while the group was split. ${by} can rejoin once you decide.`,
      remove: 'Remove',
      keep: 'Keep',
      waiting: (names: readonly string[]): string =>
        `${verb(names, 'was', 'were')} removed on this side. Ask someone in the group to confirm or decline that on their laptop. Your changes stay here until then.`,
    },
    rejoined: 'This laptop has joined again',
    rejoinedText: 'Your notes from before are in Settings, under “Notes from earlier groups”.',
    found: (texts: number): string => `${count(texts, 'text is', 'texts are')} not in the notes`,
    foundShort: 'Decide what to keep.',
    foundShow: 'Show',
    foundTitle: 'These texts are not in the notes',
    foundLead: 'Add them as notes for everyone, or delete them. Until you decide, they are kept here.',
    foundNone: 'All done',
    foundNoneText: 'No more texts wait for a decision.',
    foundFailed: 'The texts could not be read.',
    foundWhole: (group: string, time: string): string => `Whole note from ${group}, found ${time}`,
    foundPart: (group: string, time: string): string => `Written in a note of ${group}, found ${time}`,
    foundCompare: 'Compare with the note',
    foundHideChanges: 'Hide differences',
    foundAll: 'Show all',
    foundAdd: 'Add as a note',
    foundAddNamed: (title: string): string => `Add as a note: ${title}`,
    foundAdding: 'Adding…',
    foundDiscard: 'Delete',
    foundDiscardNamed: (title: string): string => `Delete “${title}”`,
    foundDiscardTitle: (title: string): string => `Delete “${title}”?`,
    foundDiscardText: 'No other laptop has this text. It cannot be restored.',
    foundNoteTitle: (title: string, laptop: string, time: string): string => `${title} (from ${laptop}, ${time})`,
    back: 'Back to the notes',
  },

  /** Notes that this laptop keeps from groups that it is no longer in. */
  copies: {
    screen: 'Kept notes',
    removedTitle: (group: string): string => `This laptop is no longer in ${group}`,
    removedBy: (by: string, time: string): string => `${by} removed it (${time}).`,
    removed: (time: string): string => `It was removed (${time}).`,
    left: (time: string): string => `You left it (${time}).`,
    over: (time: string): string => `From before this laptop joined again (${time}).`,
    copied: (time: string): string => `Copied from another laptop or folder (${time}).`,
    moved: {
      nearby: 'This laptop is new to the group, so a member needs to approve it. Your unsent changes are then merged.',
      away: (group: string): string =>
        `Nobody from ${group} is nearby. Join when they are, or use an invite. Your unsent changes are then merged.`,
      otherWays: 'Other ways to join',
      startNew: 'Start a new group with these notes',
    },
    previous: {
      title: 'Your old laptop is still in the group.',
      text: 'Remove it if you no longer use it.',
      remove: 'Remove…',
      keep: 'Keep it',
      removeTitle: 'Remove your old laptop?',
    },
    readOnly: 'Your notes stay here, to read and to copy.',
    waiting: (notes: number): string =>
      `${count(notes, 'note has', 'notes have')} changes that the others never got. They are underlined.`,
    hasWaiting: 'not shared',
    askAgain: 'Ask to join again',
    asking: 'Asking…',
    elsewhere: 'Start or join another group',
    openNamed: (group: string, time: string): string => `Open the notes of ${group}, ${time}`,
    open: 'Open',
    kept: 'Notes from earlier groups',
    all: (copies: number): string => `Show all ${number(copies)}`,
    keptIn: 'Folder',
    damaged: 'Unreadable',
    unreadable: 'These notes cannot be read. Their folder was moved, or the disk is damaged.',
    failed: 'These notes could not be read.',
    noNotes: 'There are no notes.',
    copyText: 'Copy the text',
    copyWaiting: 'Copy the underlined text',
    textWaiting: 'The others never got the underlined text. Text files contain it, and backups do not.',
    savedWaiting: (notes: number): string =>
      `The underlined text in ${count(notes, 'note', 'notes')} is not in it. Copy it, or export text files.`,
    delete: 'Delete…',
    deleteTitle: (group: string): string => `Delete the kept notes of ${group}?`,
    deleteNotes: (notes: number): string =>
      notes === 0
        ? 'There are no notes in it.'
        : `${count(notes, 'note is', 'notes are')} deleted from this laptop for good.`,
    deleteWaiting: (notes: number): string =>
      `${count(notes, 'note has', 'notes have')} changes that no other laptop has. They are lost.`,
    deleteFound: 'Texts that you still have to decide about are kept.',
    deleteUnread: 'The notes cannot be read now. Whatever is left of them is deleted for good.',
    deleteElsewhere: 'Other laptops keep their notes.',
    deleteAlsoIn: (folder: string): string => `Damaged files stay in ${folder}. You can delete that folder yourself.`,
    deleteAction: 'Delete for good',
    deleting: 'Deleting…',
    deleted: (group: string): string => `The kept notes of ${group} are deleted`,
    deletedPartly: (folder: string): string =>
      `Some files are still in ${folder}. Raftpad deletes them when it starts again.`,
  },
};
