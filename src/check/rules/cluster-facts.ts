/** The facts of a run that no single server knows. The rules judge each step by them. */
import type { CheckedEntry, CheckedState } from '../../api/checked-run/checked-run.ts';
import type { CheckedRule } from '../../api/checked-run/rules.ts';
import type { ProgramAnswer, ProgramEvent, SavedState } from '../protocol/protocol.ts';
import { commonLength } from './logs.ts';

/** One event at one server, with the program's answer. */
export interface Transition extends Omit<ProgramAnswer, 'state'> {
  readonly me: number;
  readonly event: ProgramEvent;
  readonly before: CheckedState;
  readonly after: CheckedState;
  /** The number of entries at the start of the log that the event left as they were. */
  readonly keptEntries: number;
  /** The reply to a request. `isYes` is `voteGranted` or `success`. */
  readonly reply: { readonly term: number; readonly isYes: boolean } | null;
}

/** Each rule yields its name, and a sentence about the step. */
export type BrokenRules = Generator<readonly [CheckedRule, string]>;

interface ServerFacts {
  state: CheckedState;
  saved: SavedState | null;
  /** The last index in `apply` since the start, before the current step. */
  lastApplied: number;
  highestCommitIndex: number;
}

/** The facts about one server in one term. */
class TermFacts {
  /** The first vote that the server gave. */
  vote: number | null = null;
  /** The servers whose votes have arrived here. */
  readonly voters = new Set<number>();
  /** The servers whose successes have arrived here. */
  readonly confirmers = new Set<number>();
  /** The log agrees with the leader's log up to this index, as far as the server can know. */
  acceptedIndex = 0;
  /** The newest log of the server as the leader of the term. */
  ledLog: readonly CheckedEntry[] | null = null;
}

export class ClusterFacts {
  readonly ids: readonly number[];
  readonly majority: number;
  /** Without crashes, a program need not save anything. */
  readonly hasCrashes: boolean;
  /** The commands of clients. Every other entry is a no-op. */
  readonly commands = new Set<string | null>();
  /** Each entry below a `commitIndex`, with the server that committed it first. `Guarantees` extends the list. */
  readonly committed: (CheckedEntry & { readonly by: number; readonly inTerm: number })[] = [];
  readonly #servers: readonly ServerFacts[];
  readonly #terms = new Map<number, TermFacts>();

  constructor(servers: number, hasCrashes: boolean) {
    this.ids = Array.from({ length: servers }, (_, id) => id);
    this.majority = Math.floor(servers / 2) + 1;
    this.hasCrashes = hasCrashes;
    this.#servers = this.ids.map(() => ({
      state: { role: 'follower', currentTerm: 0, votedFor: null, log: [], commitIndex: 0 },
      saved: null,
      lastApplied: 0,
      highestCommitIndex: 0,
    }));
  }

  server(id: number): ServerFacts {
    const server = this.#servers[id];
    if (server === undefined) throw new RangeError(`The run has no server ${id}.`);
    return server;
  }

  leads(id: number): boolean {
    return this.server(id).state.role === 'leader';
  }

  inTerm(id: number, term: number): TermFacts {
    const key = term * this.ids.length + id;
    let facts = this.#terms.get(key);
    if (facts === undefined) this.#terms.set(key, (facts = new TermFacts()));
    return facts;
  }

  /** Takes in an answer, and returns the step for the rules. */
  record(event: ProgramEvent, { state: after, ...answer }: ProgramAnswer): Transition {
    const { me } = event;
    const server = this.server(me);
    const before = server.state;
    const keptEntries = commonLength(before.log, after.log);
    const transition = { ...answer, me, event, before, after, keptEntries, reply: replyIn(answer.sent) };

    server.state = after;
    server.highestCommitIndex = Math.max(server.highestCommitIndex, before.commitIndex);
    if (answer.save !== null) server.saved = { ...server.saved, ...answer.save };
    if (event.event === 'start') server.lastApplied = 0;
    if (event.event === 'command') this.commands.add(event.command);
    this.#recordInTerm(transition);
    return transition;
  }

  #recordInTerm({ me, event, after, reply }: Transition): void {
    const facts = this.inTerm(me, after.currentTerm);
    if (after.role === 'candidate') facts.vote ??= me;
    if (after.role === 'leader') facts.ledLog = after.log;
    if (!('args' in event) || event.args.term !== after.currentTerm) return;
    if (event.event === 'RequestVote' && reply?.isYes) facts.vote ??= event.from;
    if (event.event === 'RequestVoteReply' && event.reply.voteGranted) facts.voters.add(event.from);
    if (event.event === 'AppendEntriesReply' && event.reply.success) facts.confirmers.add(event.from);
    if (event.event === 'AppendEntries' && reply?.isYes)
      facts.acceptedIndex = Math.max(facts.acceptedIndex, event.args.prevLogIndex + event.args.entries.length);
  }
}

function replyIn([first]: ProgramAnswer['sent']): Transition['reply'] {
  if (first === undefined || !('reply' in first.message)) return null;
  const { event, reply } = first.message;
  return { term: reply.term, isYes: event === 'RequestVoteReply' ? reply.voteGranted : reply.success };
}
