/** Starting a group, joining one, and inviting others. */
import type { InviteFailure } from '../../../src/api/contract.ts';
import { count, list, number, verb } from './grammar.ts';

const anyOf = new Intl.ListFormat('en', { type: 'disjunction' });

export const welcomeEn = {
  /** The texts of a laptop without a group, and of the first minutes of a group. */
  welcome: {
    title: 'Notes for the people in the room',
    lead: 'No account, no server. Your notes live on your own laptops.',
    seenAs: 'Others see you as',
    yourName: 'Your name',
    nearby: {
      title: 'Nearby',
      cannotFind: 'Can’t find your group?',
      none: 'No group nearby yet',
      alone: (names: readonly string[]): string =>
        `${verb(names, 'has', 'have')} Raftpad open, without a group. Start one, and they see it.`,
      off: 'This laptop does not look around',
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
        'cluster-full': 'The group is full. It holds 40 laptops, or nine while one of them needs an update.',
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
        { title: 'Monday meeting', text: '- [ ] Decisions\n- [ ] Who does what\n- [ ] ' },
        { title: 'Groceries', text: '- [ ] Milk\n- [ ] Bread\n- [ ] ' },
      ],
    },
  },

  invite: {
    action: 'Invite',
    title: (group: string): string => `Invite someone to ${group}`,
    text: 'The first laptop that opens the link is in, and nobody is asked. Give it only to the person it is for.',
    kind: 'Who the invite is for',
    kinds: {
      one: { name: 'One laptop', description: 'A colleague who stays' },
      room: { name: 'A whole room', description: 'Guests of a class or workshop' },
    },
    room: {
      title: (group: string): string => `Invite a room to ${group}`,
      text: 'Every laptop that opens the link is in, up to 40 in the group. Guests can read, change and delete all notes.',
      unsupported: (names: readonly string[]): string =>
        `Update Raftpad on ${list(names)} first. Until then, the group holds nine laptops, with one invite for each.`,
      until: (time: string): string => `It lets everyone in until ${time}, or until you end it.`,
      end: 'End the invite',
      ended: (name: string): string => `${name} ended it`,
      line: (guests: number): string => `for a room, ${count(guests, 'guest', 'guests')}`,
    },
    goodFor: 'Good for',
    periods: { tenMinutes: '10 minutes', hour: 'an hour', day: 'a day', week: 'a week' },
    make: 'Create an invite',
    making: 'Creating it…',
    another: 'Create another one',
    link: 'Invite link',
    copy: 'Copy the link',
    qr: 'QR code of the invite link',
    qrHint: 'Let them scan this, or send the link.',
    until: (time: string): string => `It lets one laptop in, until ${time}. Nobody can see it again once this closes.`,
    list: 'Open invites',
    by: (name: string, time: string): string => `From ${name}, until ${time}`,
    claimed: (name: string): string => `${name} is coming in`,
    ended: 'Earlier invites',
    usedBy: (name: string): string => `${name} is in`,
    revoked: (name: string): string => `${name} took it back`,
    expired: 'Expired',
    revoke: 'Take back',
    revokeNamed: (name: string, time: string): string => `Take back the invite from ${name}, until ${time}`,

    invited: (group: string): string => `You are invited to ${group}`,
    invitedText: (inviter: string): string =>
      `${inviter} invites you. You can read and change all notes there, and this laptop keeps a copy.`,
    fingerprint: (name: string): string => `Fingerprint of ${name}`,
    join: 'Join',
    notNow: 'Not now',
    sameTitle: (group: string): string => `You are in ${group} already`,
    sameText: 'The invite still works for another laptop.',
    unreadableTitle: 'This invite does not work',
    joining: (group: string): string => `Joining ${group}`,
    joiningText: (name: string): string => `Showing the invite to ${name}. This takes a few seconds.`,
    cancel: 'Cancel',
    failed: (group: string): string => `You are not in ${group} yet`,
    reason: {
      expired: (name: string): string => `The invite has expired. Ask ${name} for a new one.`,
      used: (name: string): string =>
        `The invite has been used, and does not let this laptop in. Ask ${name} for a new one.`,
      revoked: (name: string): string =>
        `The invite was taken back, or is older than this laptop’s removal. Ask ${name} for a new one.`,
      'not-known': (name: string): string => `The group does not know this invite any more. Ask ${name} for a new one.`,
      unreachable: (name: string): string =>
        `No laptop of the group answers. Is Raftpad open on ${name}, on the same Wi-Fi? The invite still works.`,
      'no-majority': () => 'Too few of their laptops are open to let anyone in. The invite still works later.',
      'cluster-full': () => 'The group is full. It holds 40 laptops, or nine while one of them needs an update.',
      busy: () => 'The group was busy. Open the invite again in a moment: it still works.',
    } satisfies Record<InviteFailure, (inviter: string) => string>,
  },

  guests: {
    list: 'Guests',
    arrived: (guests: number): string =>
      guests === 0 ? 'Nobody has come in yet' : `${count(guests, 'guest', 'guests')} came in`,
    offer: (guests: number, host: string): string =>
      `${count(guests, 'laptop is a guest', 'laptops are guests')} of ${host}.`,
    offerText: 'Remove guests before they go, or too few laptops may be left to decide anything.',
    ask: 'Remove the guests…',
    title: (guests: number): string =>
      guests === 1 ? 'Remove the guest from the group?' : `Remove the ${guests} guests from the group?`,
    reason:
      'The group needs more than half of its laptops to decide anything, and guests count too. Remove them while they are still here. This also ends their invite.',
    notes:
      'What they wrote stays in the group. Each guest keeps a copy of the notes to read and export, and any text that has not reached the group yet.',
    keep: 'Keep them',
    remove: 'Remove the guests',
    removing: 'Removing them…',
    keepAndClose: 'Keep them and close',
    removeAndClose: 'Remove them and close',
    staying: (guests: number): string => `${count(guests, 'guest stays', 'guests stay')} for now`,
    stayingText:
      'Without them, too few laptops of the group would be here. Remove them on the page of the laptops when your own laptops are back. The guests need not be there for that.',
  },

  join: {
    region: 'Requests to join',
    asks: (name: string): string => `${name} asks to join`,
    several: (requests: number): string => `${count(requests, 'laptop asks', 'laptops ask')} to join`,
    compare: 'Does their screen show the same?',
    compareSeveral: 'Tick the ones whose screen shows the same digits.',
    compared: (name: string): string => `The screen of ${name} shows the same digits`,
    approve: 'Let in',
    approveTicked: (ticked: number): string => (ticked < 2 ? 'Let in' : `Let ${number(ticked)} in`),
    approving: 'Letting in…',
    refuse: 'No',
    refuseNamed: (name: string): string => `No, not ${name}`,
    spoken: (code: string): string => `Six digits: ${code.split(/(?=\d)/).join(' ')}`,
    fingerprint: 'Fingerprint',
  },
};
