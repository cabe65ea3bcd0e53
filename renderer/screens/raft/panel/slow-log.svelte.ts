import { traceDelayMs } from '../../../../src/api/cluster/trace.ts';
import type { AppState } from '../../../state/app-state.svelte.ts';
import { LiveRecorder } from '../live-recorder.svelte.ts';
import { HeldElection } from './held-election.ts';
import { followerDelayMs, isSameState, type PanelState } from './panel-state.ts';
import { RecentLog } from './recent-log.svelte.ts';
import { slowFrameAt, type Replayed, type SlowFrame } from './slow-motion.ts';
import { watch } from '../../../ui/watch.svelte.ts';

export interface PanelFrame {
  readonly state: PanelState;
  readonly replayed: Replayed | null;
}

const tickMs = 100;
/** A small group's trace usually arrives within 300 ms. */
const traceWaitMs = 600;
/** A trace that stands still for this long while the laptop moves on is no use, as after the clock was set back. */
const stalledMs = 5_000;

/** What the panel shows, in slow motion while `isSlow` holds. Create it while a component is set up. */
export class SlowLog {
  readonly #log: RecentLog;
  #frame = $state.raw<PanelFrame | null>(null);
  #isSettled = $state(false);
  #tracedCommitIndex = $state(0);
  #held: HeldElection | null = null;
  #isPaused = $state(false);
  /** Holds the election on the screen. Null if there is none. */
  #hold: (() => HeldElection) | null = null;

  constructor({ connection, member }: Pick<AppState, 'connection' | 'member'>, isSlow: () => boolean) {
    this.#log = new RecentLog({ connection, member });
    const tracedCluster = $derived(isSlow() && member.connected ? member.cluster?.id : undefined);
    watch(
      () => tracedCluster,
      (cluster) =>
        cluster === undefined ? undefined : this.#play(LiveRecorder.of(cluster, connection, member), member),
    );
  }

  /** Null until the log has arrived. */
  get frame(): PanelFrame | null {
    if (this.#frame !== null) return this.#frame;
    const { state } = this.#log;
    return state === null ? null : { state, replayed: null };
  }

  /** Whether the trace is arriving, and all of it has been shown. */
  get isSettled(): boolean {
    return this.#isSettled;
  }

  /** This laptop's commit index at the end of the trace that has arrived. */
  get tracedCommitIndex(): number {
    return this.#tracedCommitIndex;
  }

  get isPaused(): boolean {
    return this.#isPaused;
  }

  /** Pauses or resumes the replay of an election. */
  toggle(): void {
    const isPaused = !this.#isPaused;
    this.#control((held) => (held.isPaused = isPaused));
  }

  step(by: 1 | -1): void {
    this.#control((held) => held.step(by));
  }

  #control(change: (held: HeldElection) => void): void {
    this.#held ??= this.#hold?.() ?? null;
    if (this.#held !== null) change(this.#held);
    this.#isPaused = this.#held?.isPaused === true;
  }

  #release(): void {
    this.#held = null;
    this.#isPaused = false;
  }

  /** Plays until the returned function is called. */
  #play(recorder: LiveRecorder, member: AppState['member']): () => void {
    let momentMs = -Infinity;
    let shown = '';
    let levelAtMs = performance.now();
    const tick = (): void => {
      const members = member.cluster?.members ?? [];
      recorder.takeMembers(members);
      if (!recorder.isRecording) return;
      const { replay } = recorder.playback;
      const delayMs = traceWaitMs + traceDelayMs(members.length);
      const latestMs = Date.now() - delayMs;
      const dueMs = latestMs - (this.#frame?.state.role === 'leader' ? 0 : followerDelayMs);
      // A leader that steps down waits for the followers' moment instead of going back to it.
      momentMs = Math.min(latestMs, Math.max(momentMs, dueMs));
      this.#held?.advance(replay, tickMs);
      if (this.#held?.frame === null) this.#release();
      const heldFrame = this.#held?.frame ?? null;
      const slow = heldFrame === null ? slowFrameAt(replay, momentMs) : { ...heldFrame, isPlaying: true };
      const { replayed } = slow;
      this.#hold = replayed?.type === 'election' ? () => new HeldElection(replay, momentMs, replayed.stepNumber) : null;
      const frame = described(slow, recorder);
      const content = JSON.stringify(frame);
      const isLevel = this.#log.state !== null && isSameState(slow.state, this.#log.state);
      if (isLevel || slow.isPlaying || content !== shown) levelAtMs = performance.now();
      const isUsable = slow.isPlaying || slow.state.commitIndex !== null;
      if (!isUsable || performance.now() - levelAtMs > stalledMs + delayMs) this.#frame = null;
      else if (content !== shown || this.#frame === null) this.#frame = frame;
      shown = content;
      this.#isSettled = isLevel && !slow.isPlaying;
      this.#tracedCommitIndex = replay.last.members[0]?.commitIndex ?? 0;
    };
    recorder.start();
    const timer = setInterval(tick, tickMs);
    return () => {
      clearInterval(timer);
      recorder.stop();
      this.#release();
      this.#frame = null;
      this.#isSettled = false;
    };
  }
}

/** Adds what the entries hold, which is not in the trace. A compacted entry is left out. */
function described({ state, replayed }: SlowFrame, recorder: LiveRecorder): PanelFrame {
  const newestFirst = state.newestFirst.flatMap((entry) => {
    const line = recorder.entry(entry);
    return line === undefined ? [] : { ...line, committed: entry.index <= (state.commitIndex ?? 0) };
  });
  return { state: { ...state, newestFirst }, replayed };
}
