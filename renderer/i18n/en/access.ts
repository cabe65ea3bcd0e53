/** The ends of access: invites that stay open, laptops that a recovery left out, and the text of removed laptops. */
import { list, verb } from './grammar.ts';

export const accessEn = {
  endInvites: {
    room: (invites: number): string =>
      invites === 1 ? 'Also end the open invite for a room' : `Also end the ${invites} open invites for a room`,
    single: (invites: number): string =>
      invites === 1 ? 'Also end the open invite for one laptop' : `Also end the ${invites} open invites for one laptop`,
  },
  endInvitesHint:
    'An open invite does not let a removed laptop back in. But with the link, a person can join from another laptop or profile.',
  former: {
    since: (by: string, time: string): string => `${by} went on without some laptops (${time}).`,
    mayReturn: 'can join again by itself',
    needsApproval: 'guest, needs an approval or a new invite',
    here: 'here now',
    bar: 'Bar…',
    barNamed: (name: string): string => `Bar ${name}`,
    barAll: 'Bar all…',
    barTitle: (names: readonly string[]): string => `Bar ${list(names)}?`,
    barText: 'A barred laptop keeps its old notes. It gets newer ones only with an approval or a new invite.',
    barAction: 'Bar',
    returned: (names: readonly string[]): string => `Back since then: ${list(names)}.`,
    cameBack: (name: string): string => `${name} is back in the group`,
    guests: 'Guests need an approval or a new invite to join again.',
  },
  rejoin: {
    approval: 'This laptop needs an approval or a new invite to join again.',
    refused: (by: string): string => `${by} said no. This laptop keeps its old notes.`,
    invited: (inviter: string): string =>
      `The group went on without this laptop, and ${inviter} invites it back. Your changes will be merged.`,
  },
  withheld: {
    notice: (title: string): string => `Changes to “${title}” were kept out`,
    noticeText: (names: readonly string[]): string =>
      `${verb(names, 'was', 'were')} removed from the group, and may have made them after that.`,
    origin: (names: readonly string[], time: string): string =>
      `Kept out of this note, ${time}: ${verb(names, 'was', 'were')} removed, and may have written this after that.`,
    discardText: 'This deletes the text on this laptop. The others decide for themselves.',
    logEntry: (title: string): string => `Changes of a removed laptop were kept out of “${title}”`,
  },
};
