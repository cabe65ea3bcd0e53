/**
 * The operations that scenes are written in. Programs differ, so each operation tries for a while and then gives up.
 * Every move is one that a real network could cause, so a scene that goes off script may find fewer bugs but never
 * fails a correct program.
 */
import type { CheckedRequest } from '../../api/checked-run/checked-run.ts';
import type { SceneName } from '../../api/checked-run/scenes.ts';
import type { RpcMessage } from '../protocol/protocol.ts';
import { LivenessPhase, steadySeed } from '../runs/liveness-phase.ts';
import type { InFlightMessage, Trial } from '../runs/trial.ts';
import { LessonMarks } from './lesson-marks.ts';

export const ana = 0;
export const bo = 1;
export const chen = 2;
export const dee = 3;
export const eli = 4;

export interface PreparedScene {
  readonly name: SceneName;
  readonly servers: number;
  play(director: SceneDirector, habits: ProgramTraits): Promise<void>;
}

/** What earlier scenes have learned about the program, for use in later ones. */
export interface ProgramTraits {
  /** A log of this length does not fit into one request, if the program limits its requests. */
  longLog: number;
}

interface ExchangeOptions {
  readonly until?: () => boolean;
  /** Messages of this kind are not delivered. */
  readonly holds?: RpcMessage['event'];
}

const maxTimeouts = 20;
const maxMovesOfExchange = 600;
const maxRepeatedLetters = 100;

export class SceneDirector {
  readonly trial: Trial;
  readonly mark: LessonMarks;

  constructor(trial: Trial) {
    this.trial = trial;
    this.mark = new LessonMarks(trial);
  }

  commitIndexOf(server: number): number {
    return this.trial.facts.server(server).state.commitIndex;
  }

  lastIndexOf(server: number): number {
    return this.trial.facts.server(server).state.log.length;
  }

  /** Returns all messages of one kind from one server to another, oldest first. */
  letters(kind: RpcMessage['event'], from: number, to: number): InFlightMessage[] {
    return this.trial.letters.filter((each) => each.message.event === kind && each.from === from && each.to === to);
  }

  async deliver(letters: readonly InFlightMessage[]): Promise<void> {
    for (const letter of letters) await this.trial.perform({ type: 'deliver', letter });
  }

  /** Delivers or redelivers the most recent messages, newest first. The replies are lost. */
  async deliverLate(): Promise<void> {
    await this.deliver(this.trial.letters.slice(-maxRepeatedLetters).reverse());
  }

  async timeOut(me: number): Promise<void> {
    await this.trial.perform({ type: 'electionTimeout', me });
  }

  /** Delivers a candidate's latest RequestVote to each voter, and then the reply. */
  async askForVotes(candidate: number, voters: readonly number[]): Promise<void> {
    for (const voter of voters) {
      await this.deliver(this.letters('RequestVote', candidate, voter).slice(-1));
      await this.deliver(this.trial.steps.at(-1)?.letters.filter(({ message }) => 'reply' in message) ?? []);
    }
  }

  /** Makes a server campaign in a term that is new to the voters, without replicating any entries. */
  async campaign(candidate: number, voters: readonly number[]): Promise<void> {
    if (this.trial.facts.leads(candidate)) await this.#depose(candidate);
    await this.timeOut(candidate);
    await this.#outbid(candidate, voters);
    await this.askForVotes(candidate, voters);
  }

  async elect(candidate: number, voters: readonly number[]): Promise<void> {
    await this.campaign(candidate, voters);
    if (this.trial.facts.leads(candidate)) return;
    // Some programs only vote after their own election timer has fired.
    for (const voter of voters) await this.timeOut(voter);
    await this.campaign(candidate, voters);
  }

  /** Elects a leader, and lets it reach its voters. */
  async lead(leader: number, followers: readonly number[]): Promise<void> {
    await this.elect(leader, followers);
    await this.exchange(leader, followers);
  }

  /** Submits commands to a server without delivering the resulting messages. */
  async command(me: number, count: number): Promise<void> {
    for (let given = 0; given < count; given += 1) await this.trial.perform({ type: 'command', me });
  }

  /** Submits commands to a leader and lets it replicate them to some followers. */
  async replicate(leader: number, followers: readonly number[], count: number): Promise<void> {
    await this.command(leader, count);
    await this.exchange(leader, followers);
  }

  async heartbeat(me: number): Promise<void> {
    await this.trial.perform({ type: 'heartbeatTimeout', me });
  }

  /**
   * Exchanges messages between a leader and some followers until two heartbeats change nothing. Earlier messages are
   * not delivered.
   */
  async exchange(leader: number, followers: readonly number[], { until, holds }: ExchangeOptions = {}): Promise<void> {
    const group = [leader, ...followers];
    const travels = ({ from, to, message, isDelivered }: InFlightMessage) =>
      !isDelivered && group.includes(from) && group.includes(to) && message.event !== holds;
    const firstLetter = this.trial.letters.length;
    const maxIdleMoves = 2 * (1 + 2 * followers.length);
    let idleMoves = 0;
    for (let moves = 0; moves < maxMovesOfExchange && idleMoves < maxIdleMoves && !until?.(); moves += 1) {
      const letter = this.trial.letters.slice(firstLetter).find(travels);
      const step = await this.trial.perform(
        letter ? { type: 'deliver', letter } : { type: 'heartbeatTimeout', me: leader },
      );
      if (step === null) return;
      const { before, after, keptEntries } = step;
      const isRefusal = letter?.message.event === 'AppendEntriesReply' && !letter.message.reply.success;
      const hasChanged = keptEntries < after.log.length || after.commitIndex > before.commitIndex;
      idleMoves = isRefusal || hasChanged ? 0 : idleMoves + 1;
    }
  }

  /** Crashes and restarts the servers. Does nothing in a stage without crashes. */
  async restart(...servers: readonly number[]): Promise<void> {
    if (this.trial.facts.hasCrashes) for (const me of servers) await this.trial.perform({ type: 'start', me });
  }

  /** Asks for a snapshot of all applied entries, except for the last `spared` ones. */
  async compact(me: number, spared = 0): Promise<void> {
    await this.trial.perform({ type: 'compact', me, index: this.trial.facts.server(me).lastApplied - spared });
  }

  /** Returns the next request of a client, for the key `x`. */
  call(client: number, op: CheckedRequest['op']): CheckedRequest {
    return this.trial.facts.calls.next(client, op, 'x');
  }

  async request(me: number, request: CheckedRequest): Promise<void> {
    await this.trial.perform({ type: 'request', me, request });
  }

  /** Sends a request to a leader, and connects the leader with some followers until it responds. */
  async serve(leader: number, followers: readonly number[], request: CheckedRequest): Promise<void> {
    const responses = () => this.trial.facts.calls.find(request)?.responses.length ?? 0;
    const earlier = responses();
    await this.request(leader, request);
    await this.exchange(leader, followers, { until: () => responses() > earlier });
  }

  /**
   * Triggers a request and a heartbeat on a leader, and delivers the resulting messages to some followers. Returns
   * their undelivered replies.
   */
  async beginRound(leader: number, followers: readonly number[], request: CheckedRequest): Promise<InFlightMessage[]> {
    const { letters } = this.trial;
    const first = letters.length;
    await this.request(leader, request);
    await this.heartbeat(leader);
    const requests = letters.slice(first);
    for (const follower of followers) await this.deliver(requests.filter(({ to }) => to === follower));
    return letters.slice(first).filter(({ to }) => to === leader);
  }

  /** Returns all replies that were ever sent to a server, the oldest first. */
  repliesTo(server: number): InFlightMessage[] {
    return this.trial.letters.filter(({ to, message }) => to === server && 'reply' in message);
  }

  /** Ends the faults. The servers must then make progress. */
  async checkLiveness(): Promise<void> {
    if (!this.trial.hasFailed) await new LivenessPhase(this.trial, steadySeed).run();
  }

  /** Makes a leader step down by sending it a RequestVote with a higher term. The reply is dropped. */
  async #depose(leader: number): Promise<void> {
    const rival = this.trial.facts.ids.find((id) => !this.trial.facts.leads(id));
    if (rival === undefined) return;
    await this.timeOut(rival);
    await this.#outbid(rival, [leader]);
    await this.deliver(this.letters('RequestVote', rival, leader).slice(-1));
  }

  async #outbid(candidate: number, others: readonly number[]): Promise<void> {
    const termOf = (id: number) => this.trial.facts.server(id).state.currentTerm;
    const highest = Math.max(...others.map(termOf));
    for (let count = 0; count < maxTimeouts && termOf(candidate) <= highest; count += 1) await this.timeOut(candidate);
  }
}
