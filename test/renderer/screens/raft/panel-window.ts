import { en } from '../../../../renderer/i18n/en/index.ts';
import { commitSentence } from '../../../../renderer/screens/raft/panel/commit-sentence.ts';
import { electionSentence } from '../../../../renderer/screens/raft/panel/election-sentence.ts';
import { slowFrameAt, type SlowFrame } from '../../../../renderer/screens/raft/panel/slow-motion.ts';
import { Recording } from '../../../../renderer/screens/raft/replay/recording.ts';
import type { TraceLine } from '../../../../src/api/contract.ts';
import { idOf, laptops, startMs } from './example-trace.ts';

/** One laptop's Raft panel. Times count from `startMs`. */
export class PanelWindow {
  readonly #recording: Recording;
  readonly #aheadMs: number;

  /**
   * @param aheadMs how far this laptop's clock is ahead of the times in the trace
   * @param reportedMs how much later than they happened a member's events are placed in the trace
   */
  constructor(
    self: number,
    trace: readonly TraceLine[],
    { members = 3, aheadMs = 0, reportedMs = (_member: string): number => 0 } = {},
  ) {
    const lines = trace.map(({ member, atMs, event }) => ({
      member,
      atMs: atMs + aheadMs + reportedMs(member),
      clock: { atMs, offsetMs: -aheadMs },
      event,
    }));
    this.#recording = new Recording([[idOf(self), ''], ...laptops(members)], lines);
    this.#aheadMs = aheadMs;
  }

  frameAt(ms: number): SlowFrame {
    return slowFrameAt(this.#recording.replay, startMs + this.#aheadMs + ms);
  }

  sentenceAt(ms: number): string {
    const { replayed } = this.frameAt(ms);
    const nameOf = (id: string): string => this.#recording.names.get(id)!;
    if (replayed === null) return '';
    if (replayed.type === 'commit') return commitSentence(en.live.panel.slowMotion, replayed, nameOf);
    return electionSentence(en.live.panel, replayed.step, nameOf);
  }

  /** Returns each different text that `read` gives between the two times. */
  watch(fromMs: number, toMs: number, read = (ms: number): string => this.sentenceAt(ms)): string[] {
    const texts: string[] = [];
    for (let ms = fromMs; ms <= toMs; ms += 100) {
      const text = read(ms);
      if (text !== texts.at(-1)) texts.push(text);
    }
    return texts;
  }
}
