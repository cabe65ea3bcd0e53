import { count, number, verb } from '../en/grammar.ts';
import type { Messages } from '../en/index.ts';
import type { Terms } from '../vocabulary.ts';
import { labTermsEn } from './lab/en.ts';

export const termsEn: Terms<Messages> = {
  welcome: {
    nearby: { cannotFind: 'Can’t find your cluster?', none: 'No clusters found yet' },
    create: { title: 'Start a cluster', term: '(this laptop becomes its first voter)', name: 'Cluster name' },
    kept: 'Notes from clusters you left',
  },
  invite: {
    text: 'The first laptop to open the link joins without approval, so share it only with the person you’re inviting.',
    reason: {
      'no-majority': () =>
        'A majority of the cluster is unreachable, so nobody can join right now. The invite will still work later.',
      'cluster-full': () => 'The cluster is full. A member has to leave first.',
    },
  },
  lab: labTermsEn,
  live: {
    leads: (name, term) => `${name} leads term ${term}.`,
    upToDate: 'All members have the committed entries.',
    noLeader: (term) => `Term ${term} has no known leader.`,
    lostLeader: (name, leader, term) =>
      `${name} has lost contact with the leader, ${leader}, and asks for pre-votes for term ${term}.`,
    knowsNoLeader: (name, term) => `${name} has no leader and asks for pre-votes for term ${term}.`,
    alone: 'The cluster has no other members.',
    outOfReach: 'unreachable',
    learner: 'learner',
    entries: 'Latest entries',
    entry: 'An entry',
    charts: { majority: 'Commit latency', commands: 'Commands per second', disk: 'Disk latency' },
  },
  people: {
    safety: {
      tooFew: () => 'Too few laptops are online. You can keep writing, and your text will be safe once more are back.',
      noSpare: () => 'Changes are being saved safely. If another laptop drops out, new ones may have to wait for it.',
    },
  },
  cluster: {
    members: 'Members',
    leave: 'Leave the cluster',
    noVote: 'learner',
    match: (matched, last) => `entry ${number(matched)} of ${number(last)}`,
    sendingSnapshot: (percent) => `sending a snapshot: ${percent}%`,
    receivingSnapshot: (percent) => `receiving a snapshot: ${percent}%`,
  },
  log: {
    jointBegins: (what) => `Joint configuration: ${what}`,
    jointEnds: (what) => `Joint configuration ends: ${what}`,
  },
  repair: {
    what: {
      log: 'The log on this laptop was damaged.',
      snapshot: 'The snapshot on this laptop was damaged.',
      notes: 'This laptop’s state machine had diverged from the others.',
    },
    meanwhile: 'It won’t vote until it has received the log again. Its uncommitted changes will be sent after that.',
  },
  progress: {
    noMajority: (by) =>
      `${by} is responding, but there is no majority. Open Raftpad on the other voters to continue automatically.`,
  },
  condition: {
    otherDisksFullText:
      'Too few members have disk space for new log entries. Your changes are kept here until space is freed.',
  },
  recovery: {
    lost: (missing) =>
      missing.length === 0 ? 'No majority' : `No majority: ${verb(missing, 'is missing', 'are missing')}`,
    lostText: 'Nothing can be committed. Your changes are kept here until there is a majority.',
    lostTogether: 'Nothing can be committed. Connected members share drafts until there is a majority.',
    goneText: 'This laptop can use its own log to start a new epoch as the cluster’s only voter.',
    complete: 'There is a majority again',
    completeText: 'Your changes are being committed.',
  },
  copies: {
    waiting: (notes) => `${count(notes, 'note has', 'notes have')} uncommitted changes. They are underlined.`,
    hasWaiting: 'uncommitted',
  },
  failures: {
    'no-majority': 'There is no majority, so nothing was committed. Try again when more voters are online.',
    'not-a-voter': 'That laptop has no vote yet, so it cannot lead. Its log has to catch up first.',
    'successor-behind': 'That laptop’s log is still behind. Try again in a moment.',
    'not-elected': 'That laptop did not win the election in time. Try again, or choose another one.',
  },
};
