/** The texts of a laptop without a group, and of the first minutes of a group. */
import { count, verb } from './english.ts';

const anyOf = new Intl.ListFormat('en', { type: 'disjunction' });

export const welcomeEn = {
  title: 'Notes for the people in the room',
  lead: 'No account, no server. Your notes live on your own laptops.',
  seenAs: 'They see you as',
  yourName: 'Your name',
  nearby: {
    title: 'Nearby',
    cannotFind: 'Can’t find your group?',
    none: 'No group here yet',
    noneHint: 'Start one below, and the others see it here. Or open Raftpad on a laptop that is in your group.',
    alone: (names: readonly string[]): string =>
      `${verb(names, 'has', 'have')} Raftpad open, without a group. Start one, and they see it.`,
    off: 'This laptop does not look around',
    offHint: 'An invite link or an address still works.',
    people: (names: readonly string[], more: number): string =>
      [...names, ...(more > 0 ? [count(more, 'other', 'others')] : [])].join(', '),
    ask: 'Ask to join',
    askNamed: (group: string): string => `Ask to join ${group}`,
    asking: 'Asking…',
  },
  create: {
    title: 'Start a group',
    term: '(a Raft cluster of your laptops)',
    name: 'Name of the group',
    namePlaceholder: 'Its name, such as Field team',
    action: 'Start',
    busy: 'Starting…',
  },
  ways: 'Other ways',
  address: {
    label: 'Invite link or address',
    placeholder: '192.168.1.20:47101',
    invite: 'This is an invite. You see whose it is before anything happens.',
    action: 'Join',
    open: 'Open',
    busy: 'One moment…',
  },
  backup: 'Start from a backup…',
  kept: 'Notes of groups that you left',
  asking: {
    title: (names: readonly string[]): string => `${anyOf.format(names)} can let you in`,
    titleOfGroup: (group: string): string =>
      group === '' ? 'Someone there can let you in' : `Anyone in ${group} can let you in`,
    connecting: 'Your request is on its way…',
    digits: 'Your request is on their screens now, with these six digits:',
    compare: 'Do they see the same? Then they press **Let in**. If the digits differ, cancel.',
    cancel: 'Cancel',
    ownFingerprint: 'Fingerprint of this laptop',
    viaFingerprint: (laptop: string): string => `Fingerprint of ${laptop}`,
    since: 'Asked',
  },
  refused: {
    title: (by: string): string => `${by} said no`,
    text: (group: string): string => `Talk to them. You can ask to join ${group} again at any time.`,
  },
  failed: {
    title: (group: string): string => (group === '' ? 'You are not in yet' : `You are not in ${group} yet`),
    reason: {
      unreachable: 'The other laptop did not answer. Is Raftpad open there, and is it on the same Wi-Fi?',
      'no-cluster': 'The other laptop is in no group. Start one here or there first.',
      'other-cluster': 'The other laptop is in another group now. Look under Nearby, or ask for a new address.',
      busy: 'The group could not decide just now. Ask again in a moment.',
      'timed-out': 'Nobody answered in time. Tell them that your question shows in their window, then ask again.',
    },
  },
  removed: {
    title: (group: string): string => `This laptop is no longer in ${group}`,
    text: (by: string, time: string): string => `${by} removed it, ${time}. To come back, ask to join again.`,
    unknownTime: (by: string): string => `${by} removed it. To come back, ask to join again.`,
    unknownBy: 'To come back, ask to join again.',
  },
  copied: {
    title: 'This folder is a copy',
    text: 'Two laptops cannot be the same one, so this one starts afresh. The copied files are kept.',
    keptIn: 'Kept in',
  },
  back: 'Back to the start',
  first: {
    title: 'Now invite the others',
    lead: (group: string): string => `They open Raftpad on this Wi-Fi, and see **${group}** under Nearby.`,
    nobody: 'Nobody has asked yet',
    inviteTitle: 'Can’t they see it?',
    invite: 'Let them scan a code, or send a link. It lets one laptop in, until tomorrow.',
    showCode: 'Show the code',
    notesTitle: 'Meanwhile, write the first note',
    together: 'Write the first note',
    togetherLead: (group: string): string => `Everyone in **${group}** sees it.`,
    notes: [
      { title: 'Hello, everyone', text: 'What we share here,\nand who is who\n' },
      { title: 'Monday meeting', text: '- [ ] Decisions\n- [ ] Who does what\n' },
      { title: 'Groceries', text: '- [ ] Milk\n- [ ] Bread\n' },
    ],
  },
};
