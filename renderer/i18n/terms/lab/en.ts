import { count, list, number } from '../../en/grammar.ts';
import type { Messages } from '../../en/index.ts';
import type { Terms } from '../../vocabulary.ts';
import { lessonTermsEn } from './lessons-en.ts';

const entry = (text: string, index: number): string => `entry ${number(index)}${text === '' ? '' : ` (“${text}”)`}`;

export const labTermsEn: Terms<Messages['lab']> = {
  lessons: lessonTermsEn,
  role: {
    leader: 'leader',
    candidate: 'candidate',
    'pre-candidate': 'pre-candidate',
    follower: 'follower',
    learner: 'learner',
    outside: 'no member',
    paused: 'paused',
    off: 'crashed',
  },
  kind: {
    heartbeat: 'Heartbeat',
    entries: 'AppendEntries',
    present: 'Heartbeat response',
    stored: 'AppendEntries success',
    conflict: 'AppendEntries conflict',
    'old-term': 'AppendEntries refused: old term',
    'no-pre-vote': 'Pre-vote refused',
    'pre-vote-request': 'Pre-vote request',
    'pre-vote': 'Pre-vote',
    'vote-request': 'RequestVote',
    vote: 'Vote',
    'no-vote': 'Vote refused',
    snapshot: 'InstallSnapshot',
    command: 'Proposal',
    'campaign-now': 'TimeoutNow',
  },
  safety: {
    title: 'Guarantees',
    holds: 'All guarantees hold',
    broken: 'A guarantee is broken',
    'election-safety': 'Election safety: at most one leader per term',
    'leader-append-only': 'Leader append-only: a leader never overwrites or deletes its entries',
    'log-matching': 'Log matching: the same index and term mean the same log up to there',
    'leader-completeness': 'Leader completeness: a committed entry is in the logs of the leaders of all later terms',
    'state-machine-safety': 'State machine safety: no two members apply different entries at an index',
    'exactly-once': 'Exactly once: no command is applied twice (dissertation §6.3)',
    'linearizable-reads': 'Linearizable reads: a read sees all earlier commits (§8)',
    progress: 'Progress: a follower without a leader campaigns (§5.2)',
  },
  menu: {
    stop: 'Crash',
    start: 'Restart',
    pause: 'Pause',
    resume: 'Resume',
    write: 'Propose an example entry',
    'time-out': 'End its election timeout',
    transfer: 'Transfer leadership to it',
    read: 'Linearizable read',
    'take-snapshot': 'Take a snapshot',
    remove: 'Remove from the cluster',
    add: 'Add as a learner',
    newLaptop: 'Add a member',
    writeAnywhere: 'Propose an example entry',
    'align-timers': 'Align election timeouts',
    'spread-timers': 'Spread election timeouts',
  },
  begin: (members, term) => `${count(members, 'follower', 'followers')} in term ${term}`,
  event: {
    preVote: (name, term) => `${name}’s election timer ends, and it asks for pre-votes for term ${term}.`,
    campaign: (name, term) => `${name} becomes a candidate in term ${term}.`,
    preVoteRefused: (name) => `${name} ends its pre-vote without a campaign.`,
    hearsLeader: (name, leader) => `${name} hears the leader ${leader}, and follows again.`,
    notElected: (name, term) => `${name} cannot get a majority in term ${term}, and gives up.`,
    splitVote: (names, term) => `Split vote: ${list(names)} campaigned, and nobody can win term ${term}.`,
    elected: (name, term, votes, voters) =>
      `${name} wins term ${term}${votes === null ? '' : ` with the first ${votes} of ${voters} votes`}.`,
    steppedDown: {
      'newer-term': (name, term) => `${name} sees the newer term ${term}, and steps down.`,
      'no-quorum': (name, term) => `${name} hears no quorum, and steps down in term ${term}.`,
      'disk-stalled': (name) => `${name} steps down, because its disk stalls.`,
      removed: (name) => `${name} is no longer a voter, and steps down.`,
    },
    appended: (name, text, index) => `${name} appends ${entry(text, index)}.`,
    committed: (name, text, index, stored, voters) =>
      `${name} commits ${entry(text, index)}${stored === null ? '' : `: it counts ${stored} of ${voters} copies`}.`,
    rolledBack: (name, _texts, from) => `${name} truncates its log from entry ${number(from)}.`,
    groupChanges: 'Joint configuration: entries need a majority of the old and of the new voters.',
    groupChanged: (voters, learners) =>
      `The leader appends a configuration with ${count(voters, 'voter', 'voters')}${learners > 0 ? ` and ${count(learners, 'learner', 'learners')}` : ''}.`,
    transfer: (name, to) => `${name} begins to transfer its leadership to ${to}.`,
    snapshotSent: (name, to, index) =>
      `${name} has compacted what ${to} needs, and sends the snapshot up to entry ${index}.`,
    snapshotTaken: (name, index) => `${name} takes a snapshot up to entry ${index}.`,
    snapshotInstalled: (name, index) => `${name} installs the snapshot up to entry ${index}.`,
  },
  did: {
    stop: (name) => `${name} crashes.`,
    start: (name) => `${name} restarts with the state on its disk.`,
    'take-snapshot': (name) => `${name} is asked to take a snapshot.`,
    'time-out': (name) => `The election timeout of ${name} ends.`,
    'align-timers': 'All running election timers now have the same time left.',
    'spread-timers': 'The running election timers are spread at equal distances.',
  },
};
