import { count, number, verb } from '../en/grammar.ts';
import type { Messages } from '../en/index.ts';
import type { Terms } from '../vocabulary.ts';
import { labTermsEn } from './lab/en.ts';

export const termsEn: Terms<Messages> = {
  welcome: {
    nearby: { cannotFind: 'Can’t find your cluster?', none: 'No cluster here yet' },
    create: { title: 'Start a cluster', term: '(this laptop becomes its first voter)', name: 'Name of the cluster' },
    kept: 'Notes of clusters that you left',
  },
  invite: {
    text: 'The first laptop that opens the link becomes a member, without an approval. Give it only to the person it is for.',
    reason: {
      'no-majority': () =>
        'A majority of the cluster is out of reach, so nobody can join. The invite still works later.',
      'cluster-full': () => 'The cluster has as many members as it can have. One has to leave first.',
    },
  },
  window: {
    savedHere: 'On this member',
    savedOnAll: (members) => `On all ${members} members`,
    savedOn: (holders, members) => `On ${holders} of ${members} members`,
    draftOn: (holders, members) => `Draft on ${holders} of ${members} members, not committed`,
    waitingHint: 'Connected members share a draft. Any of them brings it to the log when there is a majority.',
    safeHint: 'This text is committed.',
    sending: 'Not committed yet',
    waiting: 'Not committed: no majority',
  },
  lab: labTermsEn,
  live: {
    leads: (name, term) => `${name} leads term ${term}.`,
    upToDate: 'All members have the committed entries.',
    noLeader: (term) => `No leader is known in term ${term}.`,
    lostLeader: (name, leader, term) =>
      `${name} has lost the leader ${leader}, and asks for pre-votes for term ${term}.`,
    knowsNoLeader: (name, term) => `${name} knows no leader, and asks for pre-votes for term ${term}.`,
    alone: 'The cluster has no other member.',
    outOfReach: 'unreachable',
    learner: 'learner',
    entries: 'The latest entries',
    entry: 'An entry',
    charts: { majority: 'Commit latency', commands: 'Commands per second', disk: 'Disk latency' },
  },
  cluster: {
    members: 'Members',
    leave: 'Leave the cluster',
    noVote: 'learner',
    match: (matched, last) => `entry ${number(matched)} of ${number(last)}`,
    sendingSnapshot: (percent) => `sending it a snapshot: ${percent} %`,
    receivingSnapshot: (percent) => `receiving a snapshot: ${percent} %`,
  },
  log: {
    jointBegins: (what) => `Joint configuration: ${what}`,
    jointEnds: (what) => `Joint configuration ends: ${what}`,
  },
  repair: {
    what: {
      log: 'The log on this laptop was damaged.',
      snapshot: 'The snapshot on this laptop was damaged.',
      notes: 'The state machine of this laptop differed from the others.',
    },
    meanwhile: 'It does not vote until the others have sent the log again. Uncommitted changes follow afterwards.',
  },
  progress: {
    noMajority: (by) =>
      `${by} answers, but there is no majority. Open Raftpad on the other voters, and it goes on by itself.`,
  },
  condition: { otherDisksFullText: 'No majority can store new log entries. Your changes are kept here until then.' },
  recovery: {
    lost: (missing) =>
      missing.length === 0 ? 'No majority' : `No majority: ${verb(missing, 'is missing', 'are missing')}`,
    lostText: 'Nothing can be committed. Your changes are kept here until there is a majority.',
    lostTogether: 'Nothing can be committed. Connected members share drafts until there is a majority.',
    goneText: 'This laptop can start a new epoch of the cluster as its only voter, with the log that it has.',
    complete: 'There is a majority again',
    completeText: 'Your changes are being committed.',
  },
  copies: {
    waiting: (notes) => `${count(notes, 'note has', 'notes have')} uncommitted changes. They are underlined.`,
    hasWaiting: 'uncommitted',
  },
  failures: {
    'no-majority': 'There is no majority, so nothing was committed. Try again when more voters are here.',
    'not-a-voter': 'That laptop has no vote yet, so it cannot lead. Its log has to catch up first.',
    'successor-behind': 'The log of that laptop is still behind. Try again in a moment.',
    'not-elected': 'That laptop did not win the election in time. Try again, or choose another one.',
  },
};
