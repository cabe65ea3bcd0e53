import { allExtensions } from '../../raft/extensions.ts';
import { SimulatedCluster } from '../members/cluster.ts';
import { Random } from '../shared/random.ts';
import { faultFreeSettings } from '../shared/settings.ts';
import { Violation } from '../shared/violation.ts';
import { maxTextLength } from './actions.ts';
import { labBugs } from './bugs.ts';
import { Clients } from './clients.ts';
import { figures, figureWriter } from './figures.ts';
import { Ballots } from './view/ballots.ts';
import { coreEventsOf } from './view/core-events.ts';
import { ViolationDetector } from './view/violation-detector.ts';
import { isSameView, viewMember } from './view/member-view.ts';
import { maxLabMs } from './moment.ts';
import { applyCoreEvent, Narrator } from './view/narrator.ts';
import { actOnMember, actOnTimers } from './perform.ts';
import { Recording } from './view/recording.ts';
import { Resends } from './view/resends.ts';
import { StateMachines } from './view/state-machines.ts';
import { Traffic } from './view/traffic.ts';
import type { Effect, Input } from '../../raft/types.ts';
import type { Raft } from '../../raft/raft.ts';
import type { CoreModule } from '../shared/core-module.ts';
import type { WorldSettings } from '../shared/settings.ts';
import type { LabAction, TimedLabAction } from './actions.ts';
import type { LabMoment, LabSetup } from './moment.ts';
import type { NarratedMember } from './view/narrator.ts';
import type { BrokenRule, LabEvent, LabTimeline, LabView, PastMessage } from './view/view.ts';

/**
 * The election timeout is twelve times the message latency, so that both are easy to watch. With slower messages, most
 * elections would have several candidates.
 */
const labSettings: WorldSettings = {
  ...faultFreeSettings,
  heartbeatMs: 50,
  electionTimeoutMs: 180,
  delayMs: [12, 18],
  diskMs: [1, 4],
  // Never demote silent voters or slow down idle heartbeats. Both would be hard to explain.
  awayMs: 1e9,
  trailingEntries: 2,
  snapshotEveryEntries: 10,
};

function settingsOf({ members, extensions = allExtensions, takesSnapshots, figure }: LabSetup): WorldSettings {
  return {
    ...labSettings,
    members,
    extensions,
    faults: new Set(takesSnapshots === true ? ['snapshot'] : []),
    entriesPerMessage: figure === undefined ? Infinity : figures[figure].entriesPerMessage,
  };
}

const noHarms = [] as const;

/**
 * A simulated cluster that the user can watch, rewind and inject faults into.
 *
 * ```ts
 * const lab = new Lab(core, { seed: 7, members: 5, actions: [], atMs: 0 });
 * lab.advance(400);
 * lab.act({ type: 'stop', member: 2 });
 * lab.advance(900);
 * lab.view().members[2]?.power; // 'off'
 * lab.view(300).members[2]?.power; // 'on'
 * ```
 *
 * Real time does not matter: the same moment always leads to the same state.
 */
export class Lab {
  readonly #core: CoreModule;
  readonly setUp: LabSetup;
  readonly #cluster: SimulatedCluster;
  readonly #recording = new Recording();
  readonly #narrator = new Narrator();
  readonly #ballots = new Ballots();
  readonly #resends = new Resends();
  readonly #stateMachines = new StateMachines();
  /** Tracks the damage done by a bug. Null for the correct core, which is checked by the invariants instead. */
  readonly #harms: ViolationDetector | null;
  readonly #clients: Clients;
  readonly #traffic: Traffic;
  readonly #actions: TimedLabAction[] = [];
  #broken: (BrokenRule & { readonly atMs: number }) | null = null;

  /**
   * Runs the simulation up to the given moment, at about 100,000 events per second. `core` must be the build that
   * contains the moment's bug.
   */
  constructor(core: CoreModule, { actions, atMs, ...setUp }: LabMoment) {
    const { seed, bug, figure } = setUp;
    const settings = settingsOf(setUp);
    this.#core = core;
    this.setUp = setUp;
    this.#cluster = new SimulatedCluster({ core, settings, random: new Random(seed), isUnchecked: bug !== undefined });
    this.#harms = bug === undefined ? null : new ViolationDetector(2 * settings.electionTimeoutMs);
    this.#clients = new Clients(this.#cluster, this.#recording);
    this.#traffic = new Traffic(this.#cluster, this.#recording);
    this.#cluster.observer = {
      changed: (member) => this.#record(member),
      stepped: (member, input, effects) => this.#stepped(member, input, effects),
      answered: (member, request, text) => this.#answered(member, request, text ?? ''),
      carry: (message, arrivesAtMs, arrive) => this.#traffic.carry(message, arrivesAtMs, arrive),
      lost: (message) => this.#traffic.lose(message),
    };
    this.#guard(() => {
      this.#cluster.start(figure === undefined ? undefined : figureWriter(figures[figure]));
      return true;
    });
    for (const { atMs: actionMs, action } of actions) {
      this.advance(actionMs);
      this.act(action);
    }
    this.advance(atMs);
  }

  get nowMs(): number {
    return this.#cluster.nowMs;
  }

  /** True after `maxLabMs`, or once the bug has caused its violation. */
  get hasEnded(): boolean {
    return this.#broken !== null || this.nowMs >= maxLabMs;
  }

  /** Runs all events up to this time. */
  advance(toMs: number): void {
    const untilMs = Math.min(toMs, maxLabMs);
    while (this.#broken === null && this.#guard(() => this.#cluster.next(untilMs)));
    if (this.#broken === null) this.#cluster.nowMs = Math.max(this.nowMs, untilMs);
  }

  /** Runs until the next visible change. */
  step(): void {
    const { changes } = this.#recording;
    while (this.#recording.changes === changes && !this.hasEnded && this.#guard(() => this.#cluster.next(maxLabMs)));
  }

  /** Performs an action at the next whole millisecond. Returns false if it is impossible at that point. */
  act(action: LabAction): boolean {
    this.advance(Math.ceil(this.nowMs));
    const isTextInvalid = 'text' in action && (action.text === '' || action.text.length > maxTextLength);
    if (this.hasEnded || isTextInvalid) return false;
    // Always record the action, because even a request that the core rejects affects the simulation.
    this.#actions.push({ atMs: this.nowMs, action });
    // Narrate it first, so that it appears before its consequences.
    this.#recording.tell(this.nowMs, { type: 'action', action });
    const told = this.#recording.events.last;
    const isPossible = this.#guard(() => this.#perform(action));
    if (!isPossible && this.#recording.events.last === told) this.#recording.events.removeLast();
    // A laptop that is off reports no change by itself.
    if ('member' in action && action.member < this.#recording.members.length) this.#record(action.member);
    // Nor does one whose clock has jumped.
    if (action.type === 'align-timers' || action.type === 'spread-timers')
      for (const number of this.#recording.members.keys()) this.#record(number);
    // Show the immediate consequences, even while time is paused.
    this.advance(this.nowMs);
    return isPossible;
  }

  /** Returns the state at the current time, or any earlier one. */
  view(atMs = this.nowMs): LabView {
    const broken = this.#broken !== null && this.#broken.atMs <= atMs ? this.#broken : null;
    const found = this.#harms?.found ?? noHarms;
    const harms = found.every((harm) => harm.atMs <= atMs) ? found : found.filter((harm) => harm.atMs <= atMs);
    return { ...this.#recording.at(atMs), harms, broken };
  }

  /** Returns the messages that were in flight at any point between `fromMs` and `toMs`, as they were at `toMs`. */
  messagesBetween(fromMs: number, toMs: number): readonly PastMessage[] {
    return this.#recording.messagesBetween(fromMs, toMs);
  }

  /** Returns the events after this time. */
  events(afterMs: number): readonly LabEvent[] {
    return this.#recording.events.between(afterMs, Infinity);
  }

  timeline(): LabTimeline {
    return this.#recording.timeline(this.nowMs);
  }

  /** Returns a shareable description of the run up to `atMs`. */
  moment(atMs = this.nowMs): LabMoment {
    // A violation happens between two whole milliseconds, so round up to include it.
    const round = this.#broken !== null && atMs >= this.nowMs ? Math.ceil : Math.floor;
    const untilMs = round(Math.min(atMs, this.nowMs));
    return { ...this.setUp, actions: this.#actions.filter((action) => action.atMs <= untilMs), atMs: untilMs };
  }

  /** Returns a new lab at an earlier moment, from which the user can try something different. */
  rewound(toMs: number): Lab {
    return new Lab(this.#core, this.moment(toMs));
  }

  #perform(action: LabAction): boolean {
    const cluster = this.#cluster;
    const traffic = this.#traffic;
    const clients = this.#clients;
    if ('message' in action) return traffic.intervene(action.type, action.message);
    if (action.type === 'split') return traffic.split(action.from, action.to);
    if ('from' in action) return traffic.changeLink(action.type, action.from, action.to);
    if (!('member' in action))
      return action.type === 'heal-all' ? traffic.healAll() : actOnTimers(cluster, action.type);
    if (action.type !== 'write' && action.type !== 'read') return actOnMember(cluster, action.type, action.member);
    const member = cluster.all[action.member];
    return member !== undefined && ('text' in action ? clients.write(member, action.text) : clients.read(member));
  }

  #stepped(number: number, input: Input, effects: readonly Effect[]): void {
    const member = this.#cluster.numbered(number);
    const { run } = member;
    if (run === null) return;
    const verdict = run.raft.verdict();
    if (input.type === 'message') {
      const termBefore = this.#recording.members[number]?.last?.term ?? 0;
      const isTermAdopted = input.message.term > termBefore && input.message.term === run.raft.status().term;
      this.#traffic.received(input, verdict, isTermAdopted, effects);
    }
    const resends = this.#resends.stepped(member.id, run.raft, effects);
    this.#narrate(number, run.raft, input, effects);
    for (const event of resends) this.#recording.tell(this.nowMs, event);
    this.#stateMachines.stepped(run, effects);
    this.#clients.stepped(member, effects);
    this.#harms?.stepped(this.nowMs, number, input, verdict, effects);
  }

  #narrate(number: number, raft: Raft, input: Input, effects: readonly Effect[]): void {
    const recording = this.#recording;
    const before = recording.members[number]?.last;
    const events = effects.flatMap((effect) => (effect.type === 'trace' ? [effect.event] : []));
    if (before === undefined || events.length === 0) return;
    const members: NarratedMember[] = recording.latest;
    for (const event of events) {
      this.#ballots.note(number, before, input, event);
      const { group } = members[number] ?? before;
      for (const happening of coreEventsOf(event, { ...before, group }, raft)) {
        for (const told of this.#narrator.tell(number, happening, members))
          recording.tell(this.nowMs, this.#resends.attribute(told, raft));
        // One step may change the role or the configuration more than once.
        members[number] = applyCoreEvent(number, members[number] ?? before, happening);
      }
    }
  }

  #answered(number: number, key: number, text: string): void {
    const request = this.#clients.answerRead(number, key, text);
    if (request !== null)
      this.#harms?.answered(this.nowMs, request, this.#cluster.numbered(number).status?.appliedIndex ?? 0);
  }

  #record(number: number): void {
    const cluster = this.#cluster;
    const recording = this.#recording;
    const harms = this.#harms;
    const nowMs = this.nowMs;
    const member = cluster.numbered(number);
    const previous = recording.members[number]?.last;
    const view = this.#ballots.addTo(number, viewMember(cluster, member, this.#stateMachines.of(member.run), previous));
    if (previous === undefined || !isSameView(view, previous)) recording.setMember(nowMs, number, view);
    if (member.run === null) this.#clients.stopped(number);
    if (harms === null || this.setUp.bug === undefined) return;
    harms.changed(nowMs, number, previous, recording.latest);
    const named = labBugs[this.setUp.bug].harm;
    const harm = harms.found.find(({ kind }) => kind === named);
    if (harm !== undefined) this.#broken ??= { harm, description: '', atMs: nowMs };
  }

  /** Returns false if a check in the core or the simulation fails. */
  #guard(run: () => boolean): boolean {
    try {
      return run();
    } catch (error) {
      if (!(error instanceof Violation)) throw error;
      this.#broken = { harm: null, description: error.message, atMs: this.nowMs };
      // The step was interrupted before the member reported its new state.
      for (const number of this.#recording.members.keys()) this.#record(number);
      return false;
    }
  }
}
