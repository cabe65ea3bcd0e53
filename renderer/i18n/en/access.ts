/** Revoking access: invites that are still open, laptops left out of a recovery, and text from removed laptops. */
import { list, verb } from './grammar.ts';

export const accessEn = {
  invitesEnd: (invites: number, inviters: readonly string[]): string =>
    `This also ends ${invites === 1 ? 'the open invite' : `all ${invites} open invites`} from ${list(inviters)}. Anyone who hasn’t joined yet needs a new link.`,
  why: {
    question: (name: string): string => `What happened to ${name}?`,
    lost: { name: 'Lost or stolen', description: 'Block it, and end all open invites' },
    away: { name: 'Away or broken', description: 'It can rejoin without approval' },
  },
  /** On a request to join. */
  earlier: {
    blocked: 'The laptop that is asking was blocked, and may be stolen. Let it in only if its owner has it back.',
    removed: 'The laptop that is asking left the group, or was removed from it.',
  },
  /** In the guided restore. */
  oldLaptop: {
    question: 'What happened to your old laptop?',
    lost: { name: 'Lost, stolen or broken', description: 'Lock it out, so that it gets nothing new' },
    kept: { name: 'I still have it', description: 'It keeps its access' },
    mayReturn: {
      title: 'Your earlier laptop can still rejoin. Lost or retired?',
      text: 'Whoever has it gets the latest notes until you remove it. What you wrote on it stays yours.',
    },
  },
  /** A colleague's card. */
  replacement: {
    title: (name: string, laptop: string): string => `${name} has lost the laptop ${laptop}`,
    titleOfUnknown: (name: string): string => `${name} has lost a laptop`,
    compare: 'Does their new laptop show the same digits?',
    which: 'Which one is lost?',
    online: 'Online right now',
    offline: 'Offline',
    lockedOut: 'Already locked out',
    lostIsOnline: 'The lost laptop is online right now.',
    effect: 'Replacing locks the lost laptop out, and lets the new one in.',
    approve: 'Replace it',
    done: 'The lost laptop is locked out.',
  },
  former: {
    since: (by: string, time: string): string => `${by} continued without some laptops (${time}).`,
    mayReturn: 'can rejoin without approval',
    needsApproval: 'guest, needs approval or a new invite',
    here: 'here now',
    bar: 'Block…',
    barNamed: (name: string): string => `Block ${name}`,
    barAll: 'Block all…',
    barTitle: (names: readonly string[]): string => `Block ${list(names)}?`,
    barText: 'A blocked laptop keeps its old notes, but needs approval or a new invite to sync again.',
    barAction: 'Block',
    returned: (names: readonly string[]): string => `Rejoined since then: ${list(names)}.`,
    cameBack: (name: string): string => `${name} is back in the group`,
  },
  rejoin: {
    approval: 'This laptop needs approval or a new invite to rejoin.',
    refused: (by: string): string =>
      `${by === '' ? 'Your request was declined' : `${by} declined your request`}. This laptop keeps its old notes.`,
    invited: (inviter: string): string =>
      `The group continued without this laptop, and ${inviter} has invited it back. Your changes will be merged.`,
  },
  withheld: {
    notice: (title: string): string => `Changes to “${title}” were held back`,
    noticeText: (names: readonly string[]): string =>
      `${verb(names, 'was', 'were')} removed from the group and may have made these changes afterwards.`,
    origin: (names: readonly string[], time: string): string =>
      `Held back from this note (${time}): ${verb(names, 'was', 'were')} removed and may have written this afterwards.`,
    discardText: 'This deletes the text from this laptop only. The others can still keep their copies.',
    logEntry: (title: string): string => `A removed laptop’s changes to “${title}” were held back`,
  },
};
