/** Global knowledge about a run that no single server has. The rules check each step against it. */
import type { CheckedEntry, CheckedState, CheckStage } from '../../api/checked-run/checked-run.ts';
import type { CheckedRule } from '../../api/checked-run/rules.ts';
import {
  hasSnapshots,
  isPositiveReply,
  type ProgramResponse,
  type ProgramEvent,
  type SavedState,
} from '../protocol/protocol.ts';
import { ClientCalls, type CallResponse } from './client-calls.ts';
import { commonLength, lastIncludedIndexOf } from './logs.ts';
import { mergeWitnesses, noWitnesses, type ReadWitnesses } from './read-witnesses.ts';

/** One event at one server, with the program's answer. Both logs start at index 1, so most rules can ignore snapshots. */
export interface Transition extends Omit<ProgramResponse, 'state'> {
  readonly me: number;
  readonly event: ProgramEvent;
  readonly before: CheckedState;
  readonly after: CheckedState;
  /** The length of the log prefix that the event left unchanged. */
  readonly keptEntries: number;
  /** The reply to a request. `isYes`: the server grants its vote, or has the entries or the snapshot. */
  readonly reply: { readonly term: number; readonly isYes: boolean } | null;
  /** The part of `responded` that reaches a client. */
  readonly responses: readonly CallResponse[];
}

/** A rule's name and a sentence about the step. A mistake marked `only delays` cannot violate any property in figure 3. */
export type RuleViolation = readonly [CheckedRule, string, 'only delays'?];
export type BrokenRules = Generator<RuleViolation>;

interface ServerFacts {
  state: CheckedState;
  saved: SavedState | null;
  /** The last index applied since the server started, excluding the current step. */
  lastApplied: number;
  highestCommitIndex: number;
  /** Whether the state machine was restored from a snapshot. */
  isRestored: boolean;
  /** Kept across crashes, because the program may have persisted what it learned. */
  witnesses: ReadWitnesses;
}

/** The facts about one server in one term. */
class TermFacts {
  /** The first vote that the server cast. */
  vote: number | null = null;
  /** The servers whose votes it has received. */
  readonly voters = new Set<number>();
  /** The servers whose success replies it has received. */
  readonly confirmers = new Set<number>();
  /** The log agrees with the leader's log up to this index, as far as the server can know. */
  acceptedIndex = 0;
  /** The server's most recent log while it was the leader of this term. */
  ledLog: readonly CheckedEntry[] | null = null;
}

export class ClusterFacts {
  readonly stage: CheckStage;
  readonly ids: readonly number[];
  readonly majority: number;
  /** Without crashes, a program need not save anything. */
  readonly hasCrashes: boolean;
  readonly hasSnapshots: boolean;
  readonly calls = new ClientCalls();
  /** The commands submitted by clients. Every other entry is a no-op. */
  readonly commands = new Set<string | null>();
  /** The data of each snapshot that a server has saved at `compact`. */
  readonly savedSnapshots = new Set<string>();
  /** Each entry below a `commitIndex`, with the server that committed it first. `Guarantees` extends the list. */
  readonly committed: (CheckedEntry & { readonly by: number; readonly inTerm: number })[] = [];
  readonly #servers: readonly ServerFacts[];
  readonly #terms = new Map<number, TermFacts>();

  constructor(servers: number, stage: CheckStage) {
    this.stage = stage;
    this.ids = Array.from({ length: servers }, (_, id) => id);
    this.majority = Math.floor(servers / 2) + 1;
    this.hasSnapshots = hasSnapshots(stage);
    this.hasCrashes = stage === 'persistence' || this.hasSnapshots;
    this.#servers = this.ids.map(() => ({
      state: { role: 'follower', currentTerm: 0, votedFor: null, log: [], commitIndex: 0 },
      saved: null,
      lastApplied: 0,
      highestCommitIndex: 0,
      isRestored: false,
      witnesses: noWitnesses,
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
    return this.#terms.getOrInsertComputed(key, () => new TermFacts());
  }

  /** Returns the persisted log, starting at index 1. */
  savedLog(id: number): readonly CheckedEntry[] {
    const { saved, state } = this.server(id);
    const log = saved?.log ?? [];
    return this.hasSnapshots && saved?.snapshot
      ? [...state.log.slice(0, saved.snapshot.lastIncludedIndex), ...log]
      : log;
  }

  /**
   * Returns the expected snapshot data in the `snapshots` stage, where the state machine is just a list of commands:
   * `2: bread milk`.
   */
  snapshotData(log: readonly CheckedEntry[], index: number): string {
    const commands = log.slice(0, index).filter(({ command }) => this.commands.has(command));
    return [`${index}:`, ...commands.map(({ command }) => command)].join(' ');
  }

  /** Always false in the `clients` stage, where only the program knows how its store is encoded. */
  isWrongData(data: string, log: readonly CheckedEntry[], index: number): boolean {
    return this.stage === 'snapshots' && data !== this.snapshotData(log, index);
  }

  addWitnesses(id: number, learned: ReadWitnesses): void {
    const server = this.server(id);
    server.witnesses = mergeWitnesses(id, server.witnesses, learned);
  }

  /** Records an answer and returns the transition for the rules to check. */
  record(event: ProgramEvent, { state, ...answer }: ProgramResponse, step: number): Transition {
    const { me } = event;
    const server = this.server(me);
    const before = server.state;
    const after = state.snapshot ? { ...state, log: [...this.#discarded(event, state), ...state.log] } : state;
    const keptEntries = commonLength(before.log, after.log);
    this.#recordClients(event, after.log.slice(keptEntries), step);
    const responses = this.calls.deliver(me, answer, step);
    const transition = { ...answer, me, event, before, after, keptEntries, reply: replyIn(answer.sent), responses };

    server.state = after;
    server.highestCommitIndex = Math.max(server.highestCommitIndex, before.commitIndex, lastIncludedIndexOf(after));
    if (answer.save !== null) server.saved = { ...server.saved, ...answer.save };
    if (event.event === 'compact' && answer.save?.snapshot?.data) this.savedSnapshots.add(answer.save.snapshot.data);
    if (event.event === 'start') server.lastApplied = 0;
    server.isRestored =
      (server.isRestored && event.event !== 'start') || answer.applied.some(({ isSnapshot }) => isSnapshot);
    this.#recordInTerm(transition);
    return transition;
  }

  /** Returns the entries that a snapshot replaced, taken from the server's previous log or from the sender's. */
  #discarded(event: ProgramEvent, state: CheckedState): CheckedEntry[] {
    const before = this.server(event.me).state;
    const isInstalled = event.event === 'InstallSnapshot' && lastIncludedIndexOf(state) !== lastIncludedIndexOf(before);
    const source = (isInstalled ? this.inTerm(event.from, event.args.term).ledLog : null) ?? before.log;
    // Only a faulty snapshot reaches beyond its source.
    const unknown = { term: state.snapshot?.lastIncludedTerm ?? 0, command: null };
    return Array.from({ length: lastIncludedIndexOf(state) }, (_, position) => source[position] ?? unknown);
  }

  #recordClients(event: ProgramEvent, appended: readonly CheckedEntry[], step: number): void {
    if (event.event === 'start') this.calls.disconnect(event.me);
    if (event.event === 'command') this.commands.add(event.command);
    if (event.event !== 'request') return;
    const call = this.calls.receive(event.me, event.request, { step, committedEntries: this.committed.length });
    if (call.request.op === 'get') this.addWitnesses(event.me, new Map([[call, new Set()]]));
    const unapplied = this.committed.slice(this.server(event.me).lastApplied);
    if (unapplied.some(({ command }) => command !== null)) call.staleServers.add(event.me);
    for (const command of appended.flatMap((entry) => entry.command ?? [])) {
      call.commands.add(command);
      this.commands.add(command);
    }
  }

  #recordInTerm({ me, event, after, reply }: Transition): void {
    const facts = this.inTerm(me, after.currentTerm);
    if (after.role === 'candidate') facts.vote ??= me;
    if (after.role === 'leader') facts.ledLog = after.log;
    if (!('args' in event) || event.args.term !== after.currentTerm) return;
    if (event.event === 'RequestVote' && reply?.isYes) facts.vote ??= event.from;
    if ('reply' in event && isPositiveReply(event))
      (event.event === 'RequestVoteReply' ? facts.voters : facts.confirmers).add(event.from);
    if (
      event.event === 'InstallSnapshot' &&
      (reply?.isYes || lastIncludedIndexOf(after) >= event.args.lastIncludedIndex)
    )
      facts.acceptedIndex = Math.max(facts.acceptedIndex, event.args.lastIncludedIndex);
    if (event.event === 'AppendEntries' && reply?.isYes)
      facts.acceptedIndex = Math.max(facts.acceptedIndex, event.args.prevLogIndex + event.args.entries.length);
  }
}

function replyIn([first]: ProgramResponse['sent']): Transition['reply'] {
  if (first === undefined || !('reply' in first.message)) return null;
  return { term: first.message.reply.term, isYes: isPositiveReply(first.message) };
}
