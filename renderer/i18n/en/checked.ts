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
/** The sentences of the checker have these names in every language. */
export const serverName = (server: number): string => names[server] ?? String(server);

const damage = (kind: DamageKind, text: string): { title: string; text: string } => ({
  title: damageTitles[kind],
  text,
});

const theLines = (lines: readonly string[]): string =>
  lines.length === 1 ? `The line ${lines.join()} is` : `The lines ${fullList(lines)} are`;

/** A run that `raftpad check` found. Its readers write a Raft, so both vocabularies use the terms of the paper. */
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
  sentIn: (step: number): string => `The message left in step ${step}.`,
  calm: (servers: readonly string[]): string => `From here on, no message between ${fullList(servers)} gets lost.`,
  omitted: (steps: number): string =>
    `The record leaves out ${count(steps, 'more step', 'more steps')}. A finding above may belong to one of them.`,
  sentences: (first: string, second: string): string => `${first} ${second}`.trim(),
  heartbeat: 'a heartbeat',
  entries: (from: number, to: number): string => (from === to ? `entry ${from}` : `entries ${from} to ${to}`),
  cause: {
    firstStart: (name: string): string => `${name} starts.`,
    start: (name: string): string => `${name} crashes, and restarts.`,
    restart: (name: string): string => `${name} restarts.`,
    electionTimeout: (name: string): string => `The election timer of ${name} ends.`,
    heartbeatTimeout: (name: string): string => `The heartbeat timer of ${name} ends.`,
    command: (name: string, command: string): string => `${name} gets the command “${command}”.`,
    compact: (name: string, index: number): string => `${name} is asked for a snapshot up to entry ${index}.`,
    request: (name: string, client: number, number: number, call: string): string =>
      `${name} gets call ${number} of client ${client}: ${call}.`,
    install: (name: string, from: string, term: number, index: number): string =>
      `${name} gets a snapshot up to entry ${index} from ${from}, sent in term ${term}.`,
    installReply: (name: string, from: string, term: number): string =>
      `${name} gets ${from}’s reply to an InstallSnapshot of term ${term}.`,
    voteRequest: (name: string, from: string, term: number): string =>
      `${name} gets ${from}’s RequestVote of term ${term}.`,
    voteReply: (name: string, from: string, term: number, isGranted: boolean): string =>
      `${name} gets ${from}’s ${isGranted ? 'vote' : 'refusal to vote'} for term ${term}.`,
    append: (name: string, from: string, term: number, content: string): string =>
      `${name} gets ${content} from ${from}, sent in term ${term}.`,
    appendReply: (name: string, from: string, term: number, isSuccess: boolean): string =>
      `${name} hears that ${from} ${isSuccess ? 'accepted' : 'refused'} an AppendEntries of term ${term}.`,
  },
  fault: {
    drop: (messages: readonly string[]): string => `${count(messages.length, 'message is', 'messages are')} dropped.`,
    cut: (lines: readonly string[]): string => `${theLines(lines)} cut.`,
    heal: (lines: readonly string[]): string => `${theLines(lines)} mended.`,
    crash: (names: readonly string[]): string => `${verb(names, 'crashes', 'crash')}.`,
  },
  effect: {
    sentence: (name: string, parts: readonly string[]): string => `${name} ${fullList(parts)}.`,
    noAnswer: 'The program gives no valid answer.',
    role: {
      follower: (term: number): string => `becomes a follower in term ${term}`,
      candidate: (term: number): string => `campaigns in term ${term}`,
      leader: (term: number): string => `leads term ${term}`,
    },
    term: (term: number): string => `moves to term ${term}`,
    votes: (name: string): string => `votes for ${name}`,
    forgetsVote: 'forgets its vote',
    refuses: 'refuses',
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
    title: 'The calls of the clients',
    client: 'Client',
    call: 'Call',
    response: 'Response',
    steps: 'Steps',
    waits: 'none yet',
    values: (values: readonly string[]): string => values.map((value) => `“${value}”`).join(', '),
  },
  /** Takes an English sentence of the checker. */
  finding: (text: string): string => text,
  limit: limitTitle,
  rules: checkedRules as Demands<CheckedRule>,
  damages: {
    'election-safety': damage('election-safety', 'A term has at most one leader.'),
    'leader-append-only': damage('leader-append-only', 'A leader never overwrites or deletes its own entries.'),
    'log-matching': damage('log-matching', 'Two logs with the same index and term are the same up to there.'),
    'leader-completeness': damage('leader-completeness', 'A committed entry is in the log of each later leader.'),
    'state-machine-safety': damage('state-machine-safety', 'No two servers apply different entries at one index.'),
    linearizability: damage('linearizability', 'Each call takes effect once, between its request and its response.'),
    progress: damage(
      'progress',
      'Without faults, a majority elects a leader, applies a command, and keeps its leader.',
    ),
    program: damage('program', 'The program answers each event with one valid line.'),
  } satisfies Demands<DamageKind>,
  copy: 'Copy a link to this run',
  copied: 'Copied. Paste the link into “Open a moment…” on any laptop.',
  file: 'Or open a file of raftpad check',
  invalid:
    'This is no complete run of raftpad check, or a newer Raftpad wrote it. Copy the whole link, or open the .raftrun file.',
};
