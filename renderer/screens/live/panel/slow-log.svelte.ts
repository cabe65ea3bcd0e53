import { untrack } from 'svelte';
import { traceDelayMs } from '../../../../src/api/cluster/trace.ts';
import type { AppState } from '../../../state/app-state.svelte.ts';
import { LiveRecorder } from '../live-recorder.svelte.ts';
import { RecentLog } from './recent-log.svelte.ts';
import { SlowMotion, type SlowFrame } from './slow-motion.ts';

const tickMs = 100;
/** A small group's trace usually arrives within 300 ms. */
const traceWaitMs = 1_500;

/** The end of this laptop's log, in slow motion while `isSlow` holds. Create it while a component is set up. */
export class SlowLog {
  readonly #log: RecentLog;
  #frame = $state.raw<SlowFrame | null>(null);
  #isSettled = $state(false);

  constructor({ connection, member }: Pick<AppState, 'connection' | 'member'>, isSlow: () => boolean) {
    this.#log = new RecentLog({ connection, member });
    const tracedCluster = $derived(isSlow() && member.connected ? member.cluster?.id : undefined);
    $effect(() => {
      const cluster = tracedCluster;
      if (cluster === undefined) return undefined;
      return untrack(() => this.#play(LiveRecorder.of(cluster, connection, member), member));
    });
  }

  get frame(): SlowFrame {
    return this.#frame ?? { newestFirst: this.#log.newestFirst, replayed: null };
  }

  /** Whether the trace is arriving, and all of it has been shown. */
  get isSettled(): boolean {
    return this.#isSettled;
  }

  /** Plays until the returned function is called. */
  #play(recorder: LiveRecorder, member: AppState['member']): () => void {
    const slowMotion = new SlowMotion(member.self ?? '');
    const tick = (): void => {
      const members = member.cluster?.members ?? [];
      recorder.takeMembers(members);
      this.#frame = slowMotion.frameAt(performance.now(), {
        newestFirst: this.#log.newestFirst,
        commits: recorder.playback.replay.commits.latest,
        traceWaitMs: recorder.isRecording ? traceWaitMs + traceDelayMs(members.length) : 0,
      });
      this.#isSettled = recorder.isRecording && this.#frame.newestFirst === this.#log.newestFirst;
    };
    recorder.start();
    tick();
    const timer = setInterval(tick, tickMs);
    return () => {
      clearInterval(timer);
      recorder.stop();
      this.#frame = null;
      this.#isSettled = false;
    };
  }
}
