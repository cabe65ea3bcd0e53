import type { CheckedRun, CheckStage } from '../../../src/api/checked-run/checked-run.ts';
import {
  playedClients,
  type PlayAction,
  type PlayAnswer,
  type PlayRequest,
} from '../../../src/api/checked-run/play.ts';
import type { RunNetwork } from '../../../src/api/checked-run/run-network.ts';
import { i18n } from '../../i18n/i18n.svelte.ts';
import type { ToastState } from '../../ui/feedback/toast-state.svelte.ts';
import { readRun, type OpenedRun } from '../checked/read-run.ts';
import { callsUntil, type RunCall } from '../checked/run-calls.ts';
import { RunPlayer, type RunExtender } from '../checked/run-player.svelte.ts';
import { fetchCodeVersion, pollCode, sendPlayRequest } from './play-connection.ts';
import { verdictSince } from './replay-verdict.ts';
import { limitVersions, storedVersions, storeVersions, type ShownVersion, type Version } from './run-versions.ts';

/** An interactive run of a student's program, with its undo history. */
export class PlayState implements RunExtender {
  readonly command: string;
  readonly player: RunPlayer;
  readonly #toast: ToastState;
  #stages: readonly CheckStage[];
  #version: Version;
  #earlier = $state.raw<readonly ShownVersion[]>([]);
  /** The newest version of the student's code that has played a run here. */
  #codeVersion: string;
  #isReplaying = $state(false);
  #isConnected = $state(true);
  /** Serialises changes, so that each sees the result of the previous one. */
  #queue: Promise<unknown> = Promise.resolve();

  constructor({ command, stages, run, codeVersion }: PlayAnswer, toast: ToastState) {
    this.command = command;
    this.#toast = toast;
    this.#stages = $state.raw(stages);
    // The CLI knows only its latest run, which may be an undone one, or a replay that a syntax error has cut short.
    const { earlier, last } = storedVersions();
    this.#earlier = earlier;
    this.#version = $state.raw(last?.version ?? { run, original: run, codeVersion, remark: null });
    this.#codeVersion = $state(codeVersion);
    this.player = new RunPlayer(this.run, this);
    // The student knows the steps, and need not read each sentence.
    this.player.changeSpeed(2);
    this.player.show(last?.step ?? run.steps.length);
  }

  get run(): CheckedRun {
    return this.#version.run;
  }
  get remark(): Version['remark'] {
    return this.#version.remark;
  }
  get stages(): readonly CheckStage[] {
    return this.#stages;
  }
  /** The network at the current step. */
  get network(): RunNetwork {
    return this.player.replay.networkAt(this.player.shownStep);
  }
  /** The last call of each client, at the shown step. */
  get lastCalls(): RunCall[] {
    const calls = callsUntil(this.run, this.player.shownStep);
    return calls.filter(({ request }, at) =>
      calls.slice(at + 1).every((later) => later.request.client !== request.client),
    );
  }
  /** The first client with no outstanding call. */
  get idleClient(): (typeof playedClients)[number] | undefined {
    const waiting = this.lastCalls.filter(({ response }) => response === null).map(({ request }) => request.client);
    return playedClients.find((client) => !waiting.includes(client));
  }
  /** New calls keep the key of the last one, because calls on different keys cannot contradict each other. */
  get key(): string {
    return this.lastCalls.at(-1)?.request.key ?? 'x';
  }
  get isPast(): boolean {
    return this.player.shownStep < this.player.lastStep;
  }
  /** True if the run has ended at the shown step. Servers that make no progress can still get more steps. */
  get isOver(): boolean {
    const { damage, omittedSteps } = this.run;
    return !this.isPast && damage !== null && damage.kind !== 'progress' && omittedSteps === 0;
  }
  get canUndo(): boolean {
    return this.#earlier.length > 0;
  }
  get isReplaying(): boolean {
    return this.#isReplaying;
  }
  /** True if Undo has brought back a run of older code. */
  get isOutdated(): boolean {
    return this.#version.codeVersion !== this.#codeVersion;
  }
  get isConnected(): boolean {
    return this.#isConnected;
  }

  /** Performs actions at the current step, and discards later steps. `choose` runs once earlier actions have finished. */
  act(choose: (play: PlayState) => PlayAction[]): void {
    this.player.pause();
    void this.#inTurn(async () => {
      const { isPast } = this;
      const actions = choose(this);
      if (actions.length === 0 && !isPast) return;
      if (!(await this.#change({ type: 'act', run: this.run, step: this.player.shownStep, actions }))) return;
      this.player.show(this.player.lastStep);
      const t = i18n.messages.lab;
      if (isPast) this.#toast.show(t.forked, { label: t.return, run: () => this.undo() });
    });
  }

  continueFromHere(): void {
    this.act(() => []);
  }

  addStep(): Promise<boolean> {
    return this.#inTurn(async () => {
      const step = this.player.lastStep;
      await this.#change({ type: 'act', run: this.run, step, actions: [{ type: 'wait' }] });
      return this.player.lastStep > step;
    });
  }

  begin(setUp: Omit<Extract<PlayRequest, { type: 'begin' }>, 'type'>): void {
    this.player.pause();
    void this.#inTurn(() => this.#change({ type: 'begin', ...setUp }));
  }

  replay(run?: CheckedRun): void {
    if (!this.#isReplaying) void this.#inTurn(() => this.#replay(run ?? this.#version.original));
  }

  /** Replays the run whenever the student saves, until the returned function is called. */
  watch(): () => void {
    return pollCode(async () => {
      if (this.#isReplaying) return;
      await this.#inTurn(async () => {
        const saved = await fetchCodeVersion();
        this.#isConnected = saved !== null;
        if (saved !== null && saved !== this.#codeVersion) await this.#replay(this.#version.original);
      });
    });
  }

  /** Replays the steps from a link or file against the program. */
  async open(opened: OpenedRun): Promise<void> {
    const run = await readRun(opened);
    if (run === null) this.#toast.show(i18n.messages.lab.checked.invalid);
    else await this.#inTurn(() => this.#replay(run));
  }

  undo(): void {
    void this.#inTurn(() => {
      const last = this.#earlier.at(-1);
      if (last === undefined) return;
      this.#earlier = this.#earlier.slice(0, -1);
      this.#show(last.version);
      this.player.show(last.step);
    });
  }

  /** Call this before the page is unloaded. */
  store(): void {
    storeVersions(this.#versions);
  }

  get #versions(): readonly ShownVersion[] {
    return [...this.#earlier, { version: this.#version, step: this.player.shownStep }];
  }

  async #replay(original: CheckedRun): Promise<void> {
    this.player.pause();
    this.#isReplaying = true;
    await this.#change({ type: 'replay', run: original });
    this.#isReplaying = false;
    this.player.show(this.run.breach?.step ?? this.player.lastStep);
  }

  /** Returns false if nothing has changed. */
  async #change(request: PlayRequest): Promise<boolean> {
    const answer = await sendPlayRequest(request);
    this.#isConnected = answer !== null;
    if (answer === null) return false;
    const { run, stages, codeVersion } = answer;
    const isOwnReplay = request.type === 'replay' && request.run === this.#version.original;
    const remark =
      isOwnReplay && answer.remark?.type === 'replayed'
        ? { ...answer.remark, verdict: verdictSince(this.run, run, answer.remark.verdict) }
        : answer.remark;
    const isEmptyReplay = request.type === 'replay' && request.run.steps.length === 0;
    const isRefusal = remark?.type === 'refused';
    if (isRefusal) this.#toast.show(i18n.messages.lab.played.refusals[remark.reason]);
    if (isRefusal && request.type === 'act' && run.steps.length === request.step) return false;

    this.#stages = stages;
    this.#codeVersion = codeVersion;
    this.#earlier = limitVersions(this.#versions);
    this.#show({
      run,
      original: request.type === 'replay' ? request.run : run,
      codeVersion,
      remark: isRefusal || isEmptyReplay ? null : remark,
    });
    return true;
  }

  #show(version: Version): void {
    // An earlier toast's button would now undo the wrong change.
    if (this.#toast.shown?.action) this.#toast.close();
    this.#version = version;
    this.player.load(version.run);
  }

  #inTurn<Result>(change: () => Result | Promise<Result>): Promise<Result> {
    const result = this.#queue.then(change);
    this.#queue = result.catch(() => undefined);
    return result;
  }
}
