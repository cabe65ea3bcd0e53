import { prefersReducedMotion } from 'svelte/motion';
import type { Player } from '../../lab/time/player.ts';
import { countUntil } from './replay/search.ts';
import type { Recording } from './replay/recording.ts';
import type { Replay } from './replay/replay.ts';

/** A message takes less than a millisecond, so only the lowest speed shows its true duration. */
const speeds = [0.001, 0.01, 0.1, 0.25, 1, 2, 10] as const;
const normalSpeed = speeds.indexOf(1);
/** How far the live view lags, to let every member's events arrive. */
const liveDelayMs = 300;
/** The frame interval while no messages are moving. People may leave this view open all day. */
const restMs = 100;
/** Throttles slow frames, so that a busy laptop still has time for its member and for input. */
const pausePerWork = 4;
const longestPauseMs = 1_500;
const timelineEveryMs = 250;
/** Caps the time per frame, so that playback does not jump ahead after the window was hidden or busy. */
const longestFrameMs = 2_000;

/** The playback state of a recording. Times are in milliseconds since 1970. */
export class Playback implements Player {
  readonly recording: Recording;
  /** Whether the recording is still growing. */
  readonly isLive: boolean;
  /** The extra delay with which a large group's events arrive. */
  delayMs = 0;
  #revision = $state(0);
  #atMs = $state(0);
  #endMs = $state(0);
  #isPlaying = $state(false);
  #isFollowing = $state(false);
  #speed = $state(normalSpeed);
  #frameMs = 0;
  #isStale = false;
  /** The live position is never earlier than this. */
  #resumedAtMs = 0;

  /** @param endMs the end of a saved recording */
  constructor(recording: Recording, endMs?: number) {
    this.recording = recording;
    this.isLive = endMs === undefined;
    this.#atMs = this.#endMs = endMs ?? 0;
    if (this.isLive) this.follow();
  }

  /** Changes in the frame after `refresh`. */
  get revision(): number {
    return this.#revision;
  }
  get replay(): Replay {
    void this.#revision;
    return this.recording.replay;
  }
  get names(): ReadonlyMap<string, string> {
    void this.#revision;
    return this.recording.names;
  }
  get atMs(): number {
    return Math.max(this.#atMs, this.replay.startMs);
  }
  /** Only advances a few times a second, so that the timeline is not redrawn on every frame. */
  get endMs(): number {
    return Math.max(this.#endMs, this.replay.startMs);
  }
  get isPlaying(): boolean {
    return this.#isPlaying;
  }
  /** Whether the view is following live events. */
  get isFollowing(): boolean {
    return this.#isFollowing;
  }
  get speed(): number {
    return speeds[this.#speed] ?? 1;
  }
  /** Whether to hide moving messages, for reduced motion. */
  get isStill(): boolean {
    return prefersReducedMotion.current && this.#isPlaying;
  }

  /** Call this when the recording's names or past events change. The next frame picks them up. */
  refresh(): void {
    this.#isStale = true;
  }

  /** Call this when events resume. Otherwise, the live delay would show the end of the pause, which has no logs. */
  skipPause(): void {
    this.#resumedAtMs = this.recording.replay.lastMs;
  }

  /** Advances playback until the returned function is called. `isMoving` says whether anything is being animated. */
  run(isMoving: () => boolean): () => void {
    let frame = 0;
    let timer: ReturnType<typeof setTimeout> | undefined;
    const next = (): void => {
      this.#advance();
      // This timer runs after the frame was painted.
      timer = setTimeout(() => {
        const isSmooth = this.#isPlaying && !this.isStill && (!this.#isFollowing || isMoving());
        const pauseMs = Math.min(longestPauseMs, pausePerWork * (performance.now() - this.#frameMs));
        timer = setTimeout(request, Math.max(pauseMs, isSmooth ? 0 : restMs));
      });
    };
    const request = (): void => void (frame = requestAnimationFrame(next));
    next();
    return () => {
      cancelAnimationFrame(frame);
      clearTimeout(timer);
    };
  }

  follow(): void {
    this.#speed = normalSpeed;
    this.#isFollowing = this.#isPlaying = true;
  }

  toggle(): void {
    if (!this.isLive && this.#atMs >= this.#endMs) return this.beginAgain();
    this.#isPlaying = !this.#isPlaying;
    this.#isFollowing = false;
  }

  seek(atMs: number): void {
    this.#isFollowing = this.#isPlaying = false;
    this.#atMs = atMs;
  }

  step(isBack = false): void {
    const { story, startMs } = this.replay;
    const { atMs, endMs } = this;
    if (isBack) this.seek(story.events.findLast((event) => event.atMs < atMs)?.atMs ?? startMs);
    else this.seek(story.events[countUntil(story.events, atMs)]?.atMs ?? Math.max(atMs, endMs));
  }

  beginAgain(): void {
    this.seek(this.replay.startMs);
    this.#isPlaying = true;
  }

  changeSpeed(steps: number): void {
    this.#speed = Math.max(0, Math.min(speeds.length - 1, this.#speed + steps));
    this.#isFollowing = false;
  }

  #advance(): void {
    if (this.#isStale) this.#revision += 1;
    this.#isStale = false;
    const passedMs = Math.min(longestFrameMs, performance.now() - this.#frameMs);
    this.#frameMs = performance.now();
    // The last event can be in the future if the clock was set back.
    const { lastMs } = this.replay;
    const lastShownMs = !this.isLive
      ? this.#endMs
      : lastMs > Date.now() + liveDelayMs
        ? lastMs
        : Math.max(Date.now() - liveDelayMs - this.delayMs, this.#resumedAtMs);
    if (lastShownMs - this.#endMs >= timelineEveryMs) this.#endMs = lastShownMs;
    if (!this.#isPlaying) return;
    this.#atMs = this.#isFollowing ? lastShownMs : Math.min(lastShownMs, this.atMs + passedMs * this.speed);
    if (this.#atMs < lastShownMs) return;
    if (this.isLive) this.follow();
    else this.#isPlaying = false;
  }
}
