/**
 * Implements figures 2 and 13 of the Raft paper over the `raftpad check` protocol, with switches for valid
 * implementation styles and for one planted mistake.
 */
import type { CheckedEntry, CheckedState } from '../../../src/api/checked-run/checked-run.ts';
import type {
  AppendArgs,
  InstallArgs,
  ProgramEvent,
  SavedState,
  VoteArgs,
} from '../../../src/check/protocol/protocol.ts';
import { ModelSnapshots } from './model-snapshots.ts';
import type { Mistake, Style } from './variations.ts';

interface Disk extends SavedState {
  readonly commitIndex?: number;
  readonly lastApplied?: number;
}

interface AppendReply {
  readonly term: number;
  readonly success: boolean;
  readonly retryAt?: number;
}

export class ModelServer {
  readonly #me: number;
  readonly #servers: readonly number[];
  readonly #peers: readonly number[];
  readonly #switches: ReadonlySet<Style | Mistake>;
  readonly #snapshots: ModelSnapshots;
  #role: CheckedState['role'] = 'follower';
  #term: number;
  #votedFor: number | null;
  /** Starts at index 1. Compacted entries are placeholders without a valid term. */
  #log: CheckedEntry[];
  #savedLength: number;
  #commitIndex: number;
  #lastApplied: number;
  #votes: number[] = [];
  #nextIndex: number[];
  #matchIndex: number[];
  #silentHeartbeats = 0;
  #send: { to: number; rpc: string; args: object }[] = [];
  #resetsTimer = false;

  constructor(me: number, servers: readonly number[], disk: Disk | null, switches: ReadonlySet<Style | Mistake>) {
    this.#me = me;
    this.#servers = servers;
    this.#peers = servers.filter((id) => id !== me);
    this.#switches = switches;
    this.#term = disk?.currentTerm ?? 0;
    this.#votedFor = this.#has('does not load its vote') || disk?.votedFor === -1 ? null : (disk?.votedFor ?? null);
    this.#snapshots = new ModelSnapshots(disk?.snapshot, switches);
    this.#log = this.#snapshots.before(disk?.log ?? []);
    this.#savedLength = this.#log.length;
    this.#commitIndex = Math.min(disk?.commitIndex ?? 0, this.#log.length);
    if (!this.#has('leaves commitIndex behind its snapshot'))
      this.#commitIndex = Math.max(this.#commitIndex, this.#snapshots.index);
    this.#lastApplied = disk?.lastApplied ?? 0;
    this.#nextIndex = servers.map(() => 1);
    this.#matchIndex = servers.map(() => 0);
  }

  get hasCommittedInOwnTerm(): boolean {
    return this.#termAt(this.#commitIndex) === this.#term;
  }

  answer(event: ProgramEvent) {
    this.#send = [];
    this.#resetsTimer = false;
    const appliesUpTo = this.#commitIndex;
    const reply = this.#handle(event);
    const apply = this.#apply(this.#has('applies late') ? appliesUpTo : this.#commitIndex);
    const save = this.#save(event);
    const state = {
      role: this.#role,
      currentTerm: this.#term,
      votedFor: this.#writtenVote(),
      log: this.#writtenLog(),
      snapshot: this.#snapshots.latest,
      commitIndex: this.#commitIndex,
      ...(this.#has('hides its indexes') ? {} : { nextIndex: this.#nextIndex, matchIndex: this.#matchIndex }),
    };
    return { reply, send: this.#writtenList(this.#send), apply, save, state, resetElectionTimer: this.#resetsTimer };
  }

  #handle(event: ProgramEvent): object | null {
    if (event.event === 'electionTimeout') this.#campaign();
    if (event.event === 'heartbeatTimeout') this.#heartbeat();
    if (event.event === 'command') this.#command(event.command);
    if (event.event === 'compact') this.#log = this.#snapshots.compact(this.#log, event, this.#term, this.#lastApplied);
    if (!('args' in event) || (this.#has('ignores old messages') && event.args.term < this.#term)) return null;

    const earlierTerm = this.#term;
    if (!('reply' in event)) this.#seeTerm(event.args.term);
    else if (!this.#has('misses the term of a reply')) this.#seeTerm(event.reply.term);
    const term = this.#has('replies with the earlier term') ? earlierTerm : this.#term;
    switch (event.event) {
      case 'RequestVote': {
        const voteGranted = this.#vote(event.args);
        return this.#has('returns nothing to RequestVote') ? null : { term, voteGranted };
      }
      case 'AppendEntries': {
        const success = this.#append(event.args);
        if (success && this.#has('returns nothing after it appends')) return null;
        const conflict = Math.min(event.args.prevLogIndex, this.#firstIndexOfTermAt(event.args.prevLogIndex));
        const retryAt = Math.max(conflict, this.#snapshots.index + 1);
        return { term: this.#has('echoes the term of the request') ? event.args.term : term, success, retryAt };
      }
      case 'RequestVoteReply':
        this.#countVote(event.from, event.args, event.reply.voteGranted);
        return null;
      case 'AppendEntriesReply':
        this.#track(event.from, event.args, event.reply);
        return null;
      case 'InstallSnapshot':
        this.#install(event.args);
        return { term };
      case 'InstallSnapshotReply':
        this.#trackSnapshot(event.from, event.args);
        return null;
    }
  }

  #seeTerm(term: number): void {
    if (term === this.#term && this.#has('steps down at an equal term')) this.#role = 'follower';
    if (term <= this.#term) return;
    this.#term = term;
    if (!this.#has('keeps its vote in a new term')) this.#votedFor = null;
    if (!(this.#has('stays leader in a higher term') && this.#role === 'leader')) this.#role = 'follower';
  }

  #campaign(): void {
    this.#resetsTimer = !this.#has('does not reset the timer to campaign');
    if (this.#has('campaigns only once') && this.#role === 'candidate') return;
    if (!this.#has('stays follower when it campaigns')) this.#role = 'candidate';
    this.#term += 1;
    this.#votedFor = this.#has('does not vote for itself') ? null : this.#me;
    if (this.#votes.length === 0 || !this.#has('keeps the votes of its last campaign')) this.#votes = [this.#me];
    const lastLogIndex = this.#log.length;
    const isMisdated = this.#has('sends currentTerm as lastLogTerm') && lastLogIndex > 0;
    const lastLogTerm = isMisdated ? this.#term : this.#lastTerm('campaigns without its snapshot');
    const args = { term: this.#term, candidateId: this.#me, lastLogIndex, lastLogTerm };
    for (const to of this.#peers) this.#send.push({ to, rpc: 'RequestVote', args });
  }

  #vote(args: VoteArgs): boolean {
    const isCurrent = args.term === this.#term || this.#has('grants old requests');
    const isFree = this.#votedFor === null || this.#votedFor === args.candidateId || this.#has('votes twice');
    const isGranted = isCurrent && isFree && this.#isUpToDate(args);
    if (isGranted && !this.#has('does not note its vote')) this.#votedFor = args.candidateId;
    this.#resetsTimer = isGranted || this.#has('resets the timer at a refusal');
    return isGranted;
  }

  #isUpToDate({ lastLogIndex, lastLogTerm }: VoteArgs): boolean {
    const longerBy = lastLogIndex - this.#log.length;
    const newerBy = lastLogTerm - this.#lastTerm('votes without its snapshot');
    if (this.#has('compares only the length of logs')) return longerBy >= 0;
    if (this.#has('compares only the last term of logs')) return newerBy >= 0;
    if (this.#has('wants a newer and a longer log')) return newerBy >= 0 && longerBy >= 0;
    if (this.#has('wants a newer or a longer log')) return newerBy > 0 || longerBy >= 0;
    if (newerBy !== 0) return newerBy > 0;
    return this.#has('wants a better log than its own') ? longerBy > 0 : longerBy >= 0;
  }

  #countVote(from: number, args: VoteArgs, isGranted: boolean): void {
    if (this.#role !== 'candidate') return;
    if (args.term !== this.#term && !this.#has('counts old votes')) return;
    if (!isGranted && !this.#has('counts refusals')) return;
    if (!this.#votes.includes(from) || this.#has('counts a vote twice')) this.#votes.push(from);
    const size = this.#servers.length;
    if (this.#has('needs all votes') && this.#votes.length < size) return;
    if (this.#votes.length * 2 > size || (this.#has('wins with half of the votes') && this.#votes.length * 2 === size))
      this.#lead();
  }

  #lead(): void {
    this.#role = 'leader';
    this.#silentHeartbeats = 0;
    this.#nextIndex = this.#servers.map(() => this.#log.length + 1);
    if (!this.#has('keeps matchIndex after an election')) this.#matchIndex = this.#servers.map(() => 0);
    if (this.#has('no-op')) this.#log.push({ term: this.#term, command: null });
    this.#replicate(this.#peers);
  }

  #command(command: string): void {
    if (this.#has('refuses early commands') && !this.hasCommittedInOwnTerm) return;
    this.#log.push({ term: this.#term, command });
    this.#replicate(this.#peers);
  }

  #heartbeat(): void {
    this.#silentHeartbeats += 1;
    if (this.#has('steps down without replies') && this.#silentHeartbeats > 4) this.#role = 'follower';
    else if (!this.#has('sends no heartbeats'))
      for (const to of this.#peers) this.#sendEntries(to, this.#has('empty heartbeats') ? 0 : Infinity);
  }

  #replicate(peers: readonly number[]): void {
    if (!this.#has('sends only at heartbeats')) for (const to of peers) this.#sendEntries(to, Infinity);
  }

  #sendEntries(to: number, limit: number): void {
    const prevLogIndex = this.#nextIndex[to]! - 1;
    const isOffByOne =
      prevLogIndex > 0 && prevLogIndex === this.#snapshots.index && this.#has('sends its snapshot once too often');
    if (prevLogIndex < this.#snapshots.index || isOffByOne) return this.#sendSnapshot(to);
    const batch = this.#has('single entries') ? 1 : this.#has('ten entries') ? 10 : Infinity;
    const entries = this.#log.slice(prevLogIndex, prevLogIndex + Math.min(limit, batch));
    const isMisdated = this.#has('sends currentTerm as prevLogTerm') && prevLogIndex > 0;
    const args = {
      term: this.#term,
      leaderId: this.#me,
      prevLogIndex,
      prevLogTerm: isMisdated ? this.#term : this.#termAt(prevLogIndex),
      entries: this.#writtenList(entries),
      leaderCommit: this.#commitIndex,
    };
    this.#send.push({ to, rpc: 'AppendEntries', args });
    if (this.#has('pipelining')) this.#nextIndex[to] = prevLogIndex + entries.length + 1;
  }

  #sendSnapshot(to: number): void {
    if (this.#has('never sends its snapshot')) return;
    const args = { term: this.#term, leaderId: this.#me, ...this.#snapshots.latest! };
    if (this.#has('sends commitIndex as lastIncludedIndex')) args.lastIncludedIndex = this.#commitIndex;
    this.#send.push({ to, rpc: 'InstallSnapshot', args });
  }

  #install(args: InstallArgs): void {
    if (args.term < this.#term && !this.#has('installs from an old leader')) return;
    this.#role = 'follower';
    this.#resetsTimer = true;
    this.#log = this.#snapshots.install(this.#log, args, this.#commitIndex);
    if (!this.#has('leaves commitIndex behind its snapshot'))
      this.#commitIndex = Math.max(this.#commitIndex, args.lastIncludedIndex);
  }

  #trackSnapshot(from: number, args: InstallArgs): void {
    if (this.#role !== 'leader' || this.#has('ignores the reply to its snapshot')) return;
    if (args.term !== this.#term && !this.#has('trusts an old reply to its snapshot')) return;
    const match = this.#has('takes matchIndex from its newest snapshot')
      ? this.#snapshots.index
      : args.lastIncludedIndex;
    this.#silentHeartbeats = 0;
    this.#matchIndex[from] = Math.max(this.#matchIndex[from]!, match);
    this.#nextIndex[from] = Math.max(this.#nextIndex[from]!, match + 1);
  }

  #append(args: AppendArgs): boolean {
    if (args.term < this.#term && !this.#has('accepts an old leader')) return false;
    if (!this.#has('stays candidate under a leader')) this.#role = 'follower';
    if (this.#has('forgets its vote at a heartbeat')) this.#votedFor = null;
    if (this.#has('notes the leader as its vote')) this.#votedFor = args.leaderId;
    this.#resetsTimer = !this.#has('does not reset the timer at a heartbeat');
    if (args.prevLogIndex < this.#snapshots.index) {
      if (this.#has('refuses requests into its snapshot') || this.#has('points behind its snapshot')) return false;
      if (this.#has('skips requests into its snapshot')) return true;
    } else if (!this.#matches(args)) {
      if (this.#has('commits at a refusal'))
        this.#commitIndex = Math.max(this.#commitIndex, Math.min(args.leaderCommit, this.#log.length));
      if (this.#has('deletes at a refusal')) this.#log.splice(args.prevLogIndex - 1);
      return false;
    }
    this.#store(args);
    this.#followCommit(args);
    return true;
  }

  #matches({ prevLogIndex, prevLogTerm, entries }: AppendArgs): boolean {
    if (this.#has('does not check the log at a heartbeat') && entries.length === 0) return true;
    if (this.#has('does not compare prevLogTerm')) return prevLogIndex <= this.#log.length;
    return this.#termAt(prevLogIndex) === prevLogTerm;
  }

  #store({ prevLogIndex, entries }: AppendArgs): void {
    if (this.#has('appends entries twice') && this.#termAt(this.#log.length) === this.#term)
      return void this.#log.push(...entries);
    if (this.#has('always truncates')) this.#log.splice(prevLogIndex);
    for (const [offset, entry] of entries.entries()) {
      const position = prevLogIndex + offset;
      if (position < this.#snapshots.index) continue;
      const own = this.#log[position];
      if (own !== undefined && (own.term === entry.term || this.#has('never truncates'))) continue;
      if (!this.#has('overwrites without truncating')) this.#log.splice(position);
      this.#log[position] = entry;
    }
  }

  #followCommit({ prevLogIndex, entries, leaderCommit }: AppendArgs): void {
    if (leaderCommit <= this.#commitIndex || this.#has('never commits as a follower')) return;
    if (entries.length === 0 && this.#has('commits only with new entries')) return;
    const confirmed =
      this.#has('commits to the end of its log') || this.#has('commits to the end of its log, in small requests')
        ? this.#log.length
        : prevLogIndex + entries.length;
    const index = this.#has('takes leaderCommit as it is') ? leaderCommit : Math.min(leaderCommit, confirmed);
    this.#commitIndex = this.#has('falling commitIndex') ? index : Math.max(index, this.#commitIndex);
  }

  #track(from: number, args: AppendArgs, reply: AppendReply): void {
    if (this.#role !== 'leader') return;
    if (args.term !== this.#term && !(this.#has('trusts old replies') && reply.success)) return;
    this.#silentHeartbeats = 0;
    if (reply.success) {
      const takesOwnLength =
        this.#has('takes matchIndex from its own log') || this.#has('takes matchIndex from its own log, unseen');
      const match = takesOwnLength
        ? this.#log.length
        : Math.min(args.prevLogIndex + args.entries.length, this.#log.length);
      const added = this.#has('adds each success to matchIndex') ? args.entries.length : 0;
      if (!this.#has('never raises matchIndex'))
        this.#matchIndex[from] = Math.max(this.#matchIndex[from]! + added, match);
      this.#nextIndex[from] = Math.max(this.#nextIndex[from]!, match + 1);
      this.#advanceCommit();
    } else if (this.#has('never lowers nextIndex')) return;
    else this.#nextIndex[from] = Math.max(1, this.#retryIndex(from, args, reply));
    if (reply.success && this.#has('repeats entries only with a command')) return;
    if (this.#has('answers each reply with heartbeats')) this.#replicate(this.#peers);
    else if (this.#nextIndex[from] <= this.#log.length) this.#replicate([from]);
  }

  #retryIndex(from: number, args: AppendArgs, reply: AppendReply): number {
    if (this.#has('fast backtracking')) {
      const pointsAhead = reply.retryAt! > args.prevLogIndex;
      // A delayed rejection must not undo backtracking. With pipelining, every heartbeat could otherwise restart the
      // repair.
      return pointsAhead ? reply.retryAt! : Math.min(reply.retryAt!, this.#nextIndex[from]!);
    }
    return this.#has('steps back at each refusal') ? this.#nextIndex[from]! - 1 : args.prevLogIndex;
  }

  #advanceCommit(): void {
    const size = this.#servers.length;
    for (let index = this.#commitIndex + 1; index <= this.#log.length; index += 1) {
      const ownCopy = this.#has('saves after sending') && index > this.#savedLength ? 0 : 1;
      const copies = ownCopy + this.#peers.filter((id) => this.#matchIndex[id]! >= index).length;
      const needed = this.#has('commits only what all have') ? size : Math.floor(size / 2) + 1;
      const isHalf = this.#has('commits with half of the servers') && copies * 2 === size;
      const isEnough = isHalf || copies >= (this.#has('commits without a majority') ? needed - 1 : needed);
      const ignoresTerm = this.#has('commits old entries') || this.#has('commits old entries, with no-ops');
      const checkedIndex = this.#has('checks the term of its last entry') ? this.#log.length : index;
      const isSafe =
        this.#termAt(checkedIndex) === this.#term || (this.#has('commits what all have') && copies === size);
      if (isEnough && (isSafe || ignoresTerm)) this.#commitIndex = index;
    }
  }

  #apply(committed: number): { index: number; command?: string | null; data?: string }[] {
    const restored = this.#snapshots.restore(this.#lastApplied);
    this.#lastApplied = restored[0]?.index ?? Math.max(this.#lastApplied, this.#snapshots.index);
    const last = Math.min(this.#has('applies before it commits') ? Infinity : committed, this.#log.length);
    const due = this.#log
      .map(({ command }, position) => ({ index: position + 1, command }))
      .slice(this.#lastApplied, last);
    this.#lastApplied = Math.max(this.#lastApplied, last);
    if (this.#has('never applies')) return [];
    if (this.#has('applies only the newest entry')) return due.slice(-1);
    return [...restored, ...(this.#has('pipelining') ? due.filter(({ command }) => command !== null) : due)];
  }

  #save({ event }: ProgramEvent): object {
    const isLeader = this.#role === 'leader';
    const snapshot = this.#snapshots.toSave();
    const postponesLog =
      (isLeader && this.#has('saves after sending') && event !== 'heartbeatTimeout' && snapshot === undefined) ||
      (snapshot !== undefined && this.#has('saves its snapshot without the log')) ||
      (isLeader && this.#has('does not save as a leader')) ||
      (this.#has('saves the log only when it grows') && this.#log.length <= this.#savedLength);
    if (!postponesLog) this.#savedLength = this.#log.length;
    return {
      currentTerm: this.#has('does not save its term') ? undefined : this.#term,
      votedFor: this.#has('does not save its vote') ? undefined : this.#writtenVote(),
      log: postponesLog ? undefined : this.#writtenLog(),
      snapshot,
      commitIndex: this.#has('saves commitIndex') ? this.#commitIndex : undefined,
      lastApplied: this.#has('saves lastApplied') ? this.#lastApplied : undefined,
    };
  }

  #termAt(index: number): number | undefined {
    return index === 0 ? 0 : this.#log[index - 1]?.term;
  }

  #lastTerm(blindness: Mistake): number {
    const isEmpty = this.#log.length === this.#snapshots.index;
    return isEmpty && this.#has(blindness) ? 0 : this.#termAt(this.#log.length)!;
  }

  #firstIndexOfTermAt(index: number): number {
    return this.#log.findIndex(({ term }) => term === this.#termAt(index)) + 1 || this.#log.length + 1;
  }

  #writtenVote(): number | null {
    return this.#votedFor ?? (this.#has('writes like Go') ? -1 : null);
  }

  #writtenLog(): CheckedEntry[] | null {
    return this.#writtenList(this.#log.slice(this.#snapshots.index));
  }

  #writtenList<Item>(items: Item[]): Item[] | null {
    return items.length === 0 && this.#has('writes like Go') ? null : items;
  }

  #has(name: Style | Mistake): boolean {
    return this.#switches.has(name);
  }
}
