/** One run of a program. Loss, delay and partitions need no special moves: they are just messages that no move delivers. */
import type { CheckedBreach, CheckedRequest, CheckedRun, CheckStage } from '../../api/checked-run/checked-run.ts';
import type { CheckedRule } from '../../api/checked-run/rules.ts';
import {
  ProgramEndedError,
  ProgramError,
  ProtocolLimitError,
  type ProgramEvent,
  type RaftProgram,
  type RpcMessage,
} from '../protocol/protocol.ts';
import { parseResponse } from '../protocol/parse-response.ts';
import { ClusterFacts, type Transition } from '../rules/cluster-facts.ts';
import { brokenRules } from '../rules/broken-rules.ts';
import { Guarantees } from '../rules/guarantees.ts';
import { nthCommand, lastIncludedIndexOf } from '../rules/logs.ts';
import { adviceFor } from '../rules/omissions.ts';
import type { ReadWitnesses } from '../rules/read-witnesses.ts';
import { rejectChunkedSnapshots } from '../rules/snapshot-chunks.ts';

export interface TrialSetup {
  readonly stage: CheckStage;
  readonly servers: number;
}

/** A message on the network. It is kept after delivery so that it can be duplicated. */
export interface InFlightMessage {
  /** The position in `Trial.letters`. */
  readonly id: number;
  /** The label of the move that sent it. */
  readonly cause: number;
  /** Its position among the messages that the same move sent to the same recipient. */
  readonly rank: number;
  readonly from: number;
  readonly to: number;
  readonly message: RpcMessage;
  readonly witnesses: ReadWitnesses;
  isDelivered: boolean;
}

export type TrialMove =
  | { readonly type: 'electionTimeout' | 'heartbeatTimeout' | 'command' | 'start'; readonly me: number }
  /**
   * The snapshot ends at `index` if possible, or else at the last applied entry, which is the only state that a
   * program's store has.
   */
  | { readonly type: 'compact'; readonly me: number; readonly index: number }
  | { readonly type: 'request'; readonly me: number; readonly request: CheckedRequest }
  | { readonly type: 'deliver'; readonly letter: InFlightMessage };

export interface TrialViolation extends CheckedBreach {
  readonly onlyDelays?: boolean;
}

export interface TrialStep {
  readonly move: TrialMove;
  /** A stable identifier that survives the removal of other steps, so that a replay can still find this step's messages. */
  readonly label: number;
  readonly event: ProgramEvent;
  /** Null if the program gave no valid answer. */
  readonly transition: Transition | null;
  readonly letters: readonly InFlightMessage[];
  readonly prints: string;
}

/** Limits repeated reports, because corrupt state can break the same rule at every step. */
const maxBreachesOfRule = 10;

export class Trial {
  readonly setUp: TrialSetup;
  readonly facts: ClusterFacts;
  readonly starts: TrialStep[] = [];
  readonly steps: TrialStep[] = [];
  readonly letters: InFlightMessage[] = [];
  readonly advice = new Set<string>();
  readonly breaches: TrialViolation[] = [];
  /** The rule among `breaches` that explains a lack of progress. */
  omission: CheckedRule | null = null;
  damage: CheckedRun['damage'] = null;
  /** The liveness phase. `seed` lets it be rerun after a different sequence of steps. */
  calm: (NonNullable<CheckedRun['calm']> & { readonly seed: number }) | null = null;
  hasProgramEnded = false;
  readonly #program: RaftProgram;
  readonly #guarantees: Guarantees;
  #nextLabel = 0;

  private constructor(program: RaftProgram, setUp: TrialSetup) {
    this.#program = program;
    this.setUp = setUp;
    this.facts = new ClusterFacts(setUp.servers, setUp.stage);
    this.#guarantees = new Guarantees(this.facts);
  }

  /** Starts all servers with empty disks. */
  static async begin(program: RaftProgram, setUp: TrialSetup): Promise<Trial> {
    const trial = new Trial(program, setUp);
    for (const me of trial.facts.ids)
      if (trial.damage === null) trial.starts.push(await trial.#handle({ type: 'start', me }, -1 - me, 0));
    return trial;
  }

  get hasCommands(): boolean {
    return this.setUp.stage !== 'elections';
  }

  get hasClients(): boolean {
    return this.setUp.stage === 'clients';
  }

  get announcedStages(): readonly CheckStage[] {
    return this.starts[0]?.transition?.announcedStages ?? [];
  }

  get breach(): CheckedBreach | null {
    return this.breaches[0] ?? null;
  }

  get hasFailed(): boolean {
    return this.damage !== null || this.breach !== null;
  }

  /** Returns null if the move is impossible now, or if the program gave no valid answer. */
  async perform(move: TrialMove, label = this.#nextLabel): Promise<Transition | null> {
    if (this.damage !== null || !this.#isPossible(move)) return null;
    this.#nextLabel = Math.max(this.#nextLabel, label + 1);
    const step = await this.#handle(move, label, this.steps.length + 1);
    this.steps.push(step);
    return step.transition;
  }

  #isPossible(move: TrialMove): boolean {
    const { facts } = this;
    switch (move.type) {
      case 'deliver':
      case 'start':
        return true;
      case 'electionTimeout':
        return !facts.leads(move.me);
      case 'heartbeatTimeout':
        return facts.leads(move.me);
      case 'command':
        return facts.leads(move.me) && !this.hasClients;
      case 'compact':
        return facts.hasSnapshots && this.#endOfSnapshot(move) > lastIncludedIndexOf(facts.server(move.me).state);
      case 'request':
        return this.hasClients && facts.calls.admits(move.request);
    }
  }

  #endOfSnapshot({ me, index }: Extract<TrialMove, { type: 'compact' }>): number {
    const { lastApplied } = this.facts.server(me);
    return this.hasClients ? lastApplied : Math.min(index, lastApplied);
  }

  async #handle(move: TrialMove, label: number, position: number): Promise<TrialStep> {
    const event = this.#eventOf(move);
    if (move.type === 'deliver') {
      move.letter.isDelivered = true;
      this.facts.addWitnesses(event.me, move.letter.witnesses);
    }
    let transition: Transition | null = null;
    try {
      const answer = parseResponse(await this.#program.ask(event), event, this.facts);
      transition = this.facts.record(event, answer, position);
      this.#judge(transition, position);
    } catch (error) {
      if (!(error instanceof ProgramError)) throw error;
      this.damage = { kind: 'program', step: position, text: error.message };
      if (error instanceof ProtocolLimitError) this.damage.isLimit = true;
      this.hasProgramEnded = error instanceof ProgramEndedError;
    }
    const letters = transition === null ? [] : this.#post(transition, label);
    return { move, label, event, transition, letters, prints: this.#program.takePrints() };
  }

  #eventOf(move: TrialMove): ProgramEvent {
    switch (move.type) {
      case 'deliver':
        return { me: move.letter.to, from: move.letter.from, ...move.letter.message };
      case 'start': {
        const { ids, stage } = this.facts;
        const { saved } = this.facts.server(move.me);
        return { me: move.me, event: 'start', servers: ids, saved, stage };
      }
      case 'compact': {
        const index = this.#endOfSnapshot(move);
        const data = this.facts.snapshotData(this.facts.server(move.me).state.log, index);
        return { me: move.me, event: 'compact', index, ...(!this.hasClients && { data }) };
      }
      case 'request':
        return { me: move.me, event: 'request', request: move.request };
      case 'command':
        return { me: move.me, event: 'command', command: nthCommand(this.facts.commands.size) };
      case 'electionTimeout':
      case 'heartbeatTimeout':
        return { me: move.me, event: move.type };
    }
  }

  #judge(transition: Transition, step: number): void {
    const broken = [...brokenRules(transition, this.facts)];
    rejectChunkedSnapshots(transition, broken, this.facts);
    for (const [rule, text, effect] of broken) {
      const earlier = this.breaches.filter((each) => each.rule === rule);
      const isNew = earlier.every((each) => each.step !== step && each.text !== text);
      if (isNew && earlier.length < maxBreachesOfRule)
        this.breaches.push({ rule, step, text, onlyDelays: effect !== undefined });
    }
    const [damage] = this.#guarantees.check(transition);
    if (damage !== undefined) this.damage = { kind: damage[0], step, text: damage[1] };
    const advice = adviceFor(transition);
    if (advice !== null) this.advice.add(advice);
  }

  #post({ me, sent }: Transition, cause: number): InFlightMessage[] {
    const letters: InFlightMessage[] = [];
    for (const { to, message } of sent) {
      const rank = letters.filter((earlier) => earlier.to === to).length;
      letters.push({
        id: this.letters.length + letters.length,
        cause,
        rank,
        from: me,
        to,
        message,
        witnesses: this.facts.server(me).witnesses,
        isDelivered: false,
      });
    }
    this.letters.push(...letters);
    return letters;
  }
}
