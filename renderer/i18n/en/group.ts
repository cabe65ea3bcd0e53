/** The members of a group, its log, and problems that keep it from working as usual. */
import type { Damage } from '../../../src/api/contract.ts';
import type { WriteBlocker } from '../../client/quorum.ts';
import type { MembershipChangeView, DepartureView } from '../../client/membership-change-view.ts';
import { count, list, number, verb } from './grammar.ts';

export const groupEn = {
  cluster: {
    standing: (voters: number, learners: number, spare: number, keepsVotes = false): string => {
      const who =
        learners === 0
          ? count(voters, 'voter', 'voters')
          : `${count(voters, 'voter', 'voters')}, ${number(learners)} without a vote`;
      if (voters === 1 && learners === 0) return `${who}: the notes are on this laptop only.`;
      if (spare < 0) return `${who}: a majority is unreachable.`;
      if (keepsVotes)
        return `${who}: ${spare === 0 ? 'every online voter is needed' : `${number(spare)} more can go offline`}.`;
      if (spare === 0) return `${who}: every online voter is needed for a majority.`;
      return `${who}: ${spare === 1 ? 'one' : number(spare)} can go offline without losing the majority.`;
    },
    writable: 'Edits are reaching a majority.',
    notWritable: {
      'no-leader': 'There is no leader. You can keep writing, and your text will be safe once one is elected.',
      'leader-unreachable':
        'The leader is unreachable. You can keep writing, and your text will be safe once it’s back.',
      'no-room': 'The disk is full here or on too many other laptops. New changes can’t be saved until space is freed.',
    } satisfies Record<WriteBlocker, string>,
    leave: 'Leave the group',
    leaveTitle: (cluster: string): string => `Leave ${cluster}?`,
    leaveText:
      'This laptop will stop syncing with the group. It keeps a copy of the notes that you can read and export.',
    leaveLeader: 'This laptop is the leader, so another one will take over first.',
    leaveWaiting:
      'Some of your work isn’t safe with the others yet. If you leave now, they won’t get what only you have. It stays in this laptop’s copy of the notes.',
    leaveLast: 'This is the last member, so leaving ends the group. The notes will remain in the data folder.',
    leaveAction: 'Leave',
    leaveUnheard: 'Too few laptops answered to record that you’re leaving.',
    leaveForceText: 'If you leave anyway, the others will count this laptop as an offline member until they remove it.',
    leaveForce: 'Leave anyway',
    members: 'In this group',
    self: 'this one',
    vote: 'voter',
    noVote: 'no vote',
    notConnected: 'unreachable',
    differs: 'notes out of sync',
    diskFull: 'disk full',
    diskLow: 'disk nearly full',
    match: (matched: number, last: number): string => `${number(matched)} of ${number(last)} changes`,
    matchUnknown: 'progress unknown',
    sendingSnapshot: (percent: number): string => `sending all notes: ${percent}%`,
    receivingSnapshot: (percent: number): string => `receiving all notes: ${percent}%`,
    snapshotOf: (name: string): string => `Progress of sending notes to ${name}`,
    matchOf: (name: string): string => `Sync progress for ${name}`,
    remove: 'Remove',
    removeNamed: (name: string): string => `Remove ${name}`,
    removeTitle: (name: string): string => `Remove ${name}?`,
    removeText: 'That laptop will be notified and stop syncing. It keeps its copy of the notes and can ask to rejoin.',
    removeLeader: 'It’s the leader, so another laptop will take over first. Everyone can keep writing.',
    removeAction: 'Remove',
    unseen: (names: readonly string[]): string =>
      verb(names, 'has not been seen for two weeks.', 'have not been seen for two weeks.'),
    unseenText: 'A smaller group needs fewer laptops online to keep your changes safe.',
    removeUnseen: (laptops: number): string => (laptops === 1 ? 'Remove it…' : 'Remove them…'),
    removeUnseenText:
      'A removed laptop keeps its notes, but its unsent changes won’t reach the group. It can ask to rejoin.',
    handOver: 'Hand over leadership',
    handOverNamed: (name: string): string => `Hand over leadership to ${name}`,
    handOverHint: 'Brings that laptop up to date and makes it the leader. No changes are lost.',
    handingOver: (name: string): string => `Handing leadership over to ${name}…`,
    handedOver: (name: string): string => `${name} is now the leader.`,
    takeOver: 'Take over leadership',
  },

  /** Which laptops have closed or gone missing, and what that means for their votes. */
  attendance: {
    resting: (names: readonly string[]): string =>
      verb(
        names,
        'has closed Raftpad and will vote again after reconnecting.',
        'have closed Raftpad and will vote again after reconnecting.',
      ),
    silent: (names: readonly string[]): string =>
      verb(
        names,
        'isn’t responding and will vote again after reconnecting.',
        'aren’t responding and will vote again after reconnecting.',
      ),
    missing: (names: readonly string[]): string =>
      verb(names, 'is offline but still counts as a voter.', 'are offline but still count as voters.'),
    decidesHere: 'This laptop is the only voter. New changes are saved only here until another laptop reconnects.',
    decidesThere: (name: string): string =>
      `${name} is the only voter. New changes may be saved only there until another laptop reconnects.`,
    waitsFor: (name: string): string =>
      `${name} was the last to close Raftpad and is the only voter. You can keep writing, and your text will be safe once that laptop is back.`,
    through: (carrier: string): string => `via ${carrier}`,
    closed: 'closed',
    closing: 'about to close',
    unheard: 'no vote: not responding',
    returning: 'back online, will vote after catching up',
    stillCounts: 'offline, still a voter',
  },

  log: {
    noOp: (term: number): string => `A new leader begins term ${number(term)}`,
    configuration: (change: MembershipChangeView, names: readonly string[]): string => {
      switch (change) {
        case 'create':
          return verb(names, 'starts the group', 'start the group');
        case 'recover':
          return `${list(names)} continues without the lost majority`;
        case 'add-learner':
          return verb(names, 'joins, initially without a vote', 'join, initially without votes');
        case 'add-observer':
          return verb(names, 'joins as a non-voting guest', 'join as non-voting guests');
        case 'promote':
          return verb(names, 'has caught up and can vote', 'have caught up and can vote');
        case 'demote':
          return verb(names, 'becomes a non-voting member', 'become non-voting members');
        case 'resting':
          return verb(
            names,
            'closes and gives up its vote until it is back',
            'close and give up their votes until they are back',
          );
        case 'silent':
          return verb(
            names,
            'isn’t responding and loses its vote until it is back',
            'aren’t responding and lose their votes until they are back',
          );
        case 'remove':
          return verb(names, 'is no longer a member', 'are no longer members');
        case 'keep-votes':
          return `${list(names)} sets laptops to keep their votes while offline`;
        case 'shrink-votes':
          return `${list(names)} sets laptops to give up their votes while offline`;
      }
    },
    /** Uses the future tense, because a departing voter keeps its vote until the joint configuration ends. */
    intended: (change: DepartureView, names: readonly string[]): string => {
      switch (change) {
        case 'demote':
          return verb(names, 'will lose its vote', 'will lose their votes');
        case 'resting':
          return verb(names, 'is closing and will give up its vote', 'are closing and will give up their votes');
        case 'silent':
          return verb(names, 'isn’t responding and will lose its vote', 'aren’t responding and will lose their votes');
        case 'remove':
          return verb(names, 'will leave', 'will leave');
      }
    },
    also: (parts: readonly string[]): string => parts.join('; '),
    jointBegins: (what: string): string => `The group is changing: ${what}`,
    jointEnds: (what: string): string => `The group has changed: ${what}`,
    jointHint: 'Until this change completes, decisions need a majority of both the old and the new voters.',
    createNote: (title: string): string => `New note “${title}”`,
    pinNote: (title: string, pinned: boolean): string => `Note “${title}” ${pinned ? 'pinned' : 'unpinned'}`,
    renameNote: (title: string): string => `Note renamed to “${title}”`,
    deleteNote: (title: string): string => `Note “${title}” deleted`,
    editNote: (title: string, inserted: string, deleted: number): string => {
      const removed = deleted === 0 ? '' : `${count(deleted, 'character', 'characters')} deleted`;
      return `${title}: ${[inserted === '' ? '' : `“${inserted}”`, removed].filter((part) => part !== '').join(', ')}`;
    },
    ownRegister: 'Raftpad updated its group records',
    setRegister: (name: string, bytes: number): string => `Register ${name} set to ${count(bytes, 'byte', 'bytes')}`,
    compareAndSetRegister: (name: string, bytes: number): string =>
      `Register ${name} compared and set to ${count(bytes, 'byte', 'bytes')}`,
    introduceMember: (name: string): string => `Member name set to ${name}`,
    nameCluster: (name: string): string => `Group name set to ${name}`,
    invites: 'Invite list updated',
    raiseFeatureLevel: (level: number): string => `Feature level ${level} enabled`,
    withdrawn: 'An edit was withdrawn because it is now part of a draft',
    digestMark: 'All laptops compare their notes at this point',
    digestReport: (mark: number, digest: string): string => `Checksum of the notes at entry ${mark}: ${digest}`,
    unknown: (bytes: number): string => `An entry this version doesn’t recognise (${count(bytes, 'byte', 'bytes')})`,
  },

  repair: {
    title: (group: string): string => `Repairing your copy of ${group}`,
    what: {
      log: 'Files on this laptop were damaged.',
      snapshot: 'Files on this laptop were damaged.',
      notes: 'The notes on this laptop differed from everyone else’s.',
      restored: 'Raftpad’s data folder on this laptop was restored from an older copy.',
    } satisfies Record<Damage['what'], string>,
    meanwhile: 'The notes will be downloaded again from the other laptops, and then your unsent changes will sync.',
    nobodyKnown: 'This laptop has lost its list of members. Leave the group, then ask to rejoin.',
    noMajorityTwo: (by: string): string =>
      `In a group of two, open the Laptops page on ${by}, choose “A laptop is lost…” and continue without this laptop. It can rejoin afterwards.`,
    keptIn: 'Damaged files',
    found: 'Problem',
    since: 'Since',
    leave: 'Leave the group…',
    leaveTitle: (group: string): string => `Leave ${group} without repairing?`,
    leaveText:
      'The damaged files and your unsent changes will remain in the data folder. The others will see this laptop as offline until they remove it.',
    leaveAction: 'Leave',
  },

  /** Repair progress, while this laptop downloads its notes from the others again. */
  progress: {
    looking: (names: readonly string[]): string =>
      `Looking for ${list(names)}. Make sure they have Raftpad open on this network.`,
    asking: (by: string): string => `Asking ${by}…`,
    noMajority: (by: string): string =>
      `${by} is responding, but too few laptops are online. Open Raftpad on the others to continue automatically.`,
    receiving: 'Receiving the notes…',
    receivingPart: (percent: number): string => `Receiving the notes: ${percent}%`,
  },

  readOnly: {
    title: (group: string): string => `${group} is damaged on this laptop`,
    meanwhile: 'No other laptop can repair these notes. Start again with everything that is still readable.',
    allRead: 'All notes were recovered.',
    someMissing: 'Some changes could not be read.',
    startAnew: 'Start again with these notes…',
    startTitle: (group: string): string => `Start ${group} again?`,
    startText:
      'This laptop will start a new group with everything that was recovered. If you have a backup, import it afterwards.',
    startKept: 'The damaged files will remain in the data folder, in case more can be recovered from them.',
    startAction: 'Start again',
    entries: 'Log entries',
    entriesRead: (complete: number, reached: number): string =>
      `complete up to ${number(complete)}, known up to ${number(reached)}`,
    noNotes: 'No notes could be recovered.',
  },

  condition: {
    reloading: 'Downloading the notes again',
    reloadingText: 'They differed from everyone else’s. Your own changes are kept.',
    reloadingWaits: 'Waiting for another laptop that has them',
    openFiles: 'This laptop has too many open files',
    openFilesText: 'New changes can’t be saved. Close other programs and saving will resume automatically.',
    diskFull: 'This laptop’s disk is full',
    diskFullText: 'New changes can’t be saved. Free up some space and saving will resume automatically.',
    otherDisksFull: (names: string): string => `The disk is full on ${names}`,
    otherDisksFullText: 'Your changes are saved here and will sync once space is freed.',
    diskLow: (free: string): string => `Only ${free} left on this laptop’s disk`,
    diskLowText: 'Free up some space soon. Changes can’t be saved once the disk is full.',
  },

  /** Losing the majority, being left out of a recovery, and recovered text. */
  recovery: {
    lost: (missing: readonly string[]): string =>
      missing.length === 0 ? 'Too few laptops are online' : verb(missing, 'is offline', 'are offline'),
    lostText: 'Keep writing. Your changes are saved here and will sync later.',
    lostTogether: 'Keep writing together. The others will get your changes later.',
    needsMajority: (missing: readonly string[]): string =>
      `This needs more laptops online, and ${verb(missing, 'is', 'are')} offline. Nothing was changed.`,
    lostMore: 'What can I do?',
    screen: 'Missing laptops',
    wait: 'Open Raftpad on the missing laptops and connect them to this network. You can keep writing in the meantime.',
    missing: 'Missing',
    missingSince: (time: string): string => `last seen ${time}`,
    missingUnseen: 'not seen since Raftpad started here',
    outOfReach: (missing: readonly string[]): string =>
      `This laptop can’t reach ${missing.length === 0 ? 'the leader' : list(missing)}`,
    passedOn: (neighbour: string): string => `Keep writing. ${neighbour} is relaying changes in both directions.`,
    worksElsewhere: 'The group still works',
    worksElsewhereText: (neighbour: string): string =>
      `${neighbour} can still reach the others. Continuing without them would split the group.`,
    gone: 'Not coming back?',
    goneText: 'This laptop can continue alone, using its own copy of the notes.',
    recover: (missing: readonly string[]): string =>
      missing.length === 1 ? 'Continue without it…' : 'Continue without them…',
    recoverTitle: (group: string): string => `Continue ${group} on this laptop alone?`,
    recoverWarning: (missing: readonly string[]): string =>
      missing.length === 0
        ? 'All other laptops will be left out. Changes that only they have will be missing here.'
        : `${list(missing)} will be left out. Changes that only ${missing.length === 1 ? 'that laptop has' : 'they have'} will be missing here.`,
    recoverNotNeeded: 'You don’t need this to work offline.',
    recoverType: (group: string): string => `To confirm, type the group name: ${group}`,
    recoverAction: 'Continue alone',
    /** Alternative wording for when other laptops are online. */
    together: {
      goneText: 'This laptop can continue without them, using its own copy of the notes.',
      follow: (here: readonly string[]): string => `${verb(here, 'is', 'are')} online and can rejoin with one click.`,
      once: 'Do this on one laptop only.',
      recoverTitle: (group: string): string => `Continue ${group} without the missing laptops?`,
      recoverAction: 'Continue',
    },
    recovering: 'Working…',
    complete: 'Enough laptops are back online',
    completeText: 'Your changes are syncing.',
    recovered: (by: string): string => `${by} continued without the others`,
    recoveredHere: 'You can keep writing',
    recoveredText: (time: string): string => `The group has been running without these laptops since ${time}.`,
    former: 'Left out',
    elsewhere: {
      behind: (by: string): string => `${by} continued without this laptop`,
      apart: (by: string): string => `${by} continued separately`,
      original: (): string => 'Your original group is still active',
    },
    elsewhereUndated: (laptops: readonly string[]): string => `Rejoin to write with ${list(laptops)}.`,
    elsewhereText: {
      behind: (laptops: readonly string[], time: string): string =>
        `${verb(laptops, 'has', 'have')} had newer notes since ${time}. Rejoin to get them.`,
      apart: (laptops: readonly string[], time: string): string =>
        `There have been two groups since ${time}. ${verb(laptops, 'is', 'are')} in the other one.`,
      original: (laptops: readonly string[], time: string): string =>
        `This laptop has been working separately since ${time}. Rejoin to write with ${list(laptops)} again.`,
    },
    update: {
      banner: 'Raftpad was updated',
      bannerText: 'Your notes are all here. There’s one more step before you can share them again.',
      bannerMore: 'Show me',
      title: 'Continue on one laptop, then rejoin from the others',
      lead: 'This update stores notes in a new format. Your changes are saved here until the group is back together.',
      steps: [
        'Update Raftpad on the other laptops too.',
        'Choose “Continue here” on one laptop only, ideally the one used most recently.',
        'Choose “Rejoin” on the others. Any text that exists only on those laptops is kept.',
      ],
      others: 'The other laptops',
      here: 'online and updated',
      away: 'offline or not updated yet',
      recover: 'Continue here…',
      recoverTitle: (group: string): string => `Continue ${group} on this laptop?`,
      recoverTwo:
        'Do this on one laptop only. If someone has already done it, wait until their laptop is nearby and rejoin.',
      recoverAction: 'Continue here',
      elsewhere: (by: string): string => `${by} continued the group after the update`,
      elsewhereText: 'Rejoin to write together.',
    },
    goOver: 'Rejoin',
    goOverTo: (by: string): string => `Rejoin ${by}`,
    goOverText: 'Your changes are merged with theirs. Anything that can’t be merged is kept for you to review.',
    stillWorks: 'This laptop’s group still works too. Agree on which side rejoins the other.',
    notNow: 'Not now',
    decide: 'Decide',
    rejoining: {
      title: (group: string): string => `Rejoining ${group}`,
      text: 'Your changes will be merged with the group’s notes.',
      takeBack: 'Keep the old notes',
      readMeanwhile: 'Read your notes while you wait',
      keptIn: 'Previous notes',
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
    rejoined: 'This laptop has rejoined',
    rejoinedText: 'Your previous notes are in Settings, under “Notes from earlier groups”.',
    allMergedText: 'All your changes are now in the group’s notes.',
    recoveredCount: (texts: number): string => `${count(texts, 'piece', 'pieces')} of recovered text`,
    recoveredShort: 'Decide what to keep.',
    showRecovered: 'Show',
    recoveredTitle: 'Recovered text',
    recoveredLead:
      'This text isn’t in the group’s notes. Add it as a note for everyone or delete it. It’s kept here until you decide.',
    recoveredNone: 'All done',
    recoveredNoneText: 'Nothing left to review.',
    recoveredFailed: 'The recovered text could not be loaded.',
    recoveredWhole: (group: string, time: string): string => `Whole note from ${group}, recovered ${time}`,
    recoveredPart: (group: string, time: string): string => `Part of a note from ${group}, recovered ${time}`,
    recoveredLegend: 'Highlighted text is only here. Struck-through text is only in the note.',
    recoveredCompare: 'Compare with the note',
    recoveredHideChanges: 'Hide differences',
    recoveredAll: 'Show all',
    recoveredAdd: 'Add as a note',
    recoveredAddNamed: (title: string): string => `Add as a note: ${title}`,
    recoveredAdding: 'Adding…',
    recoveredDiscard: 'Delete',
    recoveredDiscardNamed: (title: string): string => `Delete “${title}”`,
    recoveredDiscardTitle: (title: string): string => `Delete “${title}”?`,
    recoveredDiscardText: 'No other laptop has this text. It cannot be restored.',
    recoveredNoteTitle: (title: string, laptop: string, time: string): string => `${title} (from ${laptop}, ${time})`,
    back: 'Back to notes',
  },

  /** Notes that this laptop keeps from groups that it is no longer in. */
  copies: {
    screen: 'Archived notes',
    removedTitle: (group: string): string => `This laptop is no longer in ${group}`,
    removedBy: (by: string, time: string): string => `${by} removed it (${time}).`,
    removed: (time: string): string => `It was removed (${time}).`,
    left: (time: string): string => `You left the group (${time}).`,
    over: (time: string): string => `From before this laptop rejoined (${time}).`,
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
    readOnly: 'You can still read and copy your notes here.',
    waiting: (notes: number): string =>
      `${count(notes, 'note has', 'notes have')} changes that never synced. They are underlined.`,
    hasWaiting: 'not shared',
    askAgain: 'Ask to rejoin',
    asking: 'Asking…',
    elsewhere: 'Start or join another group',
    openNamed: (group: string, time: string): string => `Open notes from ${group}, ${time}`,
    open: 'Open',
    kept: 'Notes from earlier groups',
    all: (copies: number): string => `Show all ${number(copies)}`,
    keptIn: 'Folder',
    damaged: 'Unreadable',
    unreadable: 'These notes cannot be read. Their folder was moved, or the disk is damaged.',
    failed: 'These notes could not be read.',
    noNotes: 'There are no notes.',
    copyText: 'Copy text',
    copyWaiting: 'Copy underlined text',
    textWaiting: 'The underlined text never synced. It’s included in exported text files, but not in backups.',
    savedWaiting: (notes: number): string =>
      `The backup doesn’t include the underlined text in ${count(notes, 'note', 'notes')}. Copy it or export text files.`,
    delete: 'Delete…',
    deleteTitle: (group: string): string => `Delete the archived notes from ${group}?`,
    deleteNotes: (notes: number): string =>
      notes === 0
        ? 'This archive has no notes.'
        : `${count(notes, 'note', 'notes')} will be permanently deleted from this laptop.`,
    deleteWaiting: (notes: number): string =>
      `${count(notes, 'note has', 'notes have')} changes that no other laptop has. These will be lost.`,
    deleteKeepsRecovered: 'Recovered text you haven’t reviewed yet will be kept.',
    deleteUnread: 'The notes can’t be read right now. Whatever is left of them will be permanently deleted.',
    deleteElsewhere: 'Other laptops keep their notes.',
    deleteAlsoIn: (folder: string): string =>
      `Damaged files will remain in ${folder}. You can delete that folder yourself.`,
    deleteAction: 'Delete permanently',
    deleting: 'Deleting…',
    deleted: (group: string): string => `Deleted the archived notes from ${group}`,
    deletedPartly: (folder: string): string =>
      `Some files are still in ${folder}. Raftpad will delete them the next time it starts.`,
  },
};
