import {
  checkedRules,
  damageTitles,
  limitTitle,
  type CheckedRule,
  type DamageKind,
  type Demands,
} from '../../../src/api/checked-run/rules.ts';
import { count, fullList, verb } from './grammar.ts';

const names = ['Ana', 'Bo', 'Chen', 'Dee', 'Eli'];
/** The checker's sentences use these names in every language. */
export const serverName = (server: number): string => names[server] ?? String(server);

const damage = (kind: DamageKind, text: string): { title: string; text: string } => ({
  title: damageTitles[kind],
  text,
});

const theLines = (lines: readonly string[]): string =>
  lines.length === 1 ? `The link ${lines.join()} is` : `The links ${fullList(lines)} are`;

/** A run that `raftpad check` found. Its readers are implementing Raft, so both vocabularies use the paper's terms. */
export const checkedEn = {
  title: 'A run of your Raft',
  close: 'Back to the lessons',
  name: serverName,
  stages: {
    elections: 'elections',
    replication: 'replication',
    persistence: 'persistence',
    snapshots: 'snapshots',
    clients: 'clients',
  },
  origin: (stage: string, seed: number): string => `Stage: ${stage} · seed ${seed}`,
  steps: 'Steps',
  stepOf: (step: number, steps: number): string => `Step ${step} of ${steps}`,
  at: (step: number, finding: string): string => `${finding}, in step ${step}`,
  atOrLater: (step: number, finding: string): string => `${finding}, in step ${step} or later`,
  breach: (rule: string): string => `Broken rule: ${rule}`,
  damage: (guarantee: string): string => `Damage: ${guarantee}`,
  started: 'All servers have started.',
  hint: 'Click a server or a dot to see what your program reported',
  sentIn: (step: number): string => `The message was sent in step ${step}.`,
  calm: (servers: readonly string[]): string => `From here on, no messages between ${fullList(servers)} are lost.`,
  omitted: (steps: number): string =>
    `The recording omits ${count(steps, 'more step', 'more steps')}. A finding above may belong to one of them.`,
  sentences: (first: string, second: string): string => `${first} ${second}`.trim(),
  heartbeat: 'a heartbeat',
  entries: (from: number, to: number): string => (from === to ? `entry ${from}` : `entries ${from} to ${to}`),
  cause: {
    firstStart: (name: string): string => `${name} starts.`,
    start: (name: string): string => `${name} crashes and restarts.`,
    restart: (name: string): string => `${name} restarts.`,
    electionTimeout: (name: string): string => `${name}’s election timer fires.`,
    heartbeatTimeout: (name: string): string => `${name}’s heartbeat timer fires.`,
    command: (name: string, command: string): string => `${name} receives the command “${command}”.`,
    compact: (name: string, index: number): string => `${name} is asked for a snapshot up to entry ${index}.`,
    request: (name: string, client: number, number: number, call: string): string =>
      `${name} receives call ${number} of client ${client}: ${call}.`,
    install: (name: string, from: string, term: number, index: number): string =>
      `${name} receives a snapshot up to entry ${index} from ${from}, sent in term ${term}.`,
    installReply: (name: string, from: string, term: number): string =>
      `${name} receives ${from}’s reply to an InstallSnapshot from term ${term}.`,
    voteRequest: (name: string, from: string, term: number): string =>
      `${name} receives ${from}’s RequestVote for term ${term}.`,
    voteReply: (name: string, from: string, term: number, isGranted: boolean): string =>
      `${name} receives ${from}’s ${isGranted ? 'vote' : 'refusal to vote'} for term ${term}.`,
    append: (name: string, from: string, term: number, content: string): string =>
      `${name} receives ${content} from ${from}, sent in term ${term}.`,
    appendReply: (name: string, from: string, term: number, isSuccess: boolean): string =>
      `${name} hears that ${from} ${isSuccess ? 'accepted' : 'refused'} an AppendEntries from term ${term}.`,
  },
  fault: {
    drop: (messages: readonly string[]): string => `${count(messages.length, 'message is', 'messages are')} dropped.`,
    cut: (lines: readonly string[]): string => `${theLines(lines)} cut.`,
    heal: (lines: readonly string[]): string => `${theLines(lines)} restored.`,
    crash: (names: readonly string[]): string => `${verb(names, 'crashes', 'crash')}.`,
  },
  effect: {
    sentence: (name: string, parts: readonly string[]): string => `${name} ${fullList(parts)}.`,
    noAnswer: 'The program did not give a valid answer.',
    role: {
      follower: (term: number): string => `becomes a follower in term ${term}`,
      candidate: (term: number): string => `campaigns in term ${term}`,
      leader: (term: number): string => `leads term ${term}`,
    },
    term: (term: number): string => `moves to term ${term}`,
    votes: (name: string): string => `votes for ${name}`,
    forgetsVote: 'forgets its vote',
    refuses: 'refuses',
    sendsNoReply: 'leaves it unanswered',
    deletes: (entries: string): string => `deletes ${entries}`,
    appends: (entries: string): string => `appends ${entries}`,
    commitIndex: (index: number): string => `sets commitIndex to ${index}`,
    snapshot: (index: number): string => `has a snapshot up to entry ${index}`,
    losesSnapshot: 'loses its snapshot',
    restores: (index: number): string => `restores its state machine up to entry ${index}`,
    responds: (client: number, value: string): string => `responds “${value}” to client ${client}`,
    applies: (indexes: readonly number[]): string =>
      indexes.length === 1 ? `applies entry ${indexes.join()}` : `applies ${indexes.length} entries`,
  },
  calls: {
    title: 'Client calls',
    client: 'Client',
    call: 'Call',
    response: 'Response',
    steps: 'Steps',
    waits: 'none yet',
    values: (values: readonly string[]): string => values.map((value) => `“${value}”`).join(', '),
  },
  /** Takes one of the checker's English sentences. */
  finding: (text: string): string => text,
  limit: limitTitle,
  rules: checkedRules as Demands<CheckedRule>,
  damages: {
    'election-safety': damage('election-safety', 'A term has at most one leader.'),
    'leader-append-only': damage('leader-append-only', 'A leader never overwrites or deletes its own entries.'),
    'log-matching': damage(
      'log-matching',
      'If two logs have an entry with the same index and term, they are identical up to that entry.',
    ),
    'leader-completeness': damage('leader-completeness', 'A committed entry is in the log of every later leader.'),
    'state-machine-safety': damage('state-machine-safety', 'No two servers apply different entries at the same index.'),
    linearizability: damage('linearizability', 'Each call takes effect once, between its request and its response.'),
    progress: damage(
      'progress',
      'Without faults, a majority elects a leader, applies a command, and keeps its leader.',
    ),
    program: damage('program', 'The program answers each event with one valid line.'),
  } satisfies Demands<DamageKind>,
  copy: 'Copy a link to this run',
  copied: 'Copied. Paste the link into “Open a moment…” on any laptop.',
  file: 'Or open a file saved by raftpad check',
  invalid:
    'This run is incomplete or was saved by a newer version of Raftpad. Copy the whole link, or open the .raftrun file.',
};
