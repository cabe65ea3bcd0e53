import type { LogLine, MemberLine } from '../../../src/api/contract.ts';
import { traceDelayMs, type TraceBatch } from '../../../src/api/cluster/trace.ts';
import type { MemberState } from '../../state/group/member-state.svelte.ts';
import type { MemberConnection } from '../../client/rpc.ts';
import { Playback } from './playback.svelte.ts';
import { memberIn } from './replay/cluster-state.ts';
import { Recording } from './replay/recording.ts';

const maxDescribedEntries = 5_000;
/** Long enough to open a note, type, and come back to replay the keystroke. */
const lingerMs = 60_000;

/** Records the events in this laptop's cluster. */
export class LiveRecorder {
  static #latest: { readonly cluster: string; readonly watch: LiveRecorder } | null = null;

  /** Returns the same instance while the laptop stays in its cluster, so that switching screens loses nothing. */
  static of(cluster: string, connection: MemberConnection, member: MemberState): LiveRecorder {
    const key = `${cluster} ${member.self ?? ''}`;
    if (LiveRecorder.#latest?.cluster !== key) {
      LiveRecorder.#latest?.watch.stop();
      LiveRecorder.#latest = { cluster: key, watch: new LiveRecorder(connection, member) };
    }
    return LiveRecorder.#latest.watch;
  }

  readonly playback: Playback;
  readonly #connection: MemberConnection;
  readonly #member: MemberState;
  /** Local log entries, by term and index. They are kept out of the recording, because they contain note text. */
  // eslint-disable-next-line svelte/prefer-svelte-reactivity -- the view changes once per frame, not once per entry
  readonly #entries = new Map<string, LogLine>();
  #lags = $state(false);
  #hasStarted = $state(false);
  /** The end of the recording when watching paused, or null while events are arriving. */
  #pausedAtMs: number | null = null;
  #subscriptions: (() => void)[] = [];
  #lingering: ReturnType<typeof setTimeout> | undefined;

  constructor(connection: MemberConnection, member: MemberState) {
    this.#connection = connection;
    this.#member = member;
    this.playback = new Playback(new Recording([[member.self ?? '', '']]));
  }

  get hasStarted(): boolean {
    return this.#hasStarted;
  }

  /** Whether events are arriving. After `start`, it takes a moment until they do. */
  get isRecording(): boolean {
    return this.#hasStarted && this.#pausedAtMs === null;
  }

  get lags(): boolean {
    return this.#lags;
  }

  entry({ term, index }: Pick<LogLine, 'term' | 'index'>): LogLine | undefined {
    void this.playback.revision;
    return this.#isCompacted(index) ? undefined : this.#entries.get(`${term} ${index}`);
  }

  /** All members send their events until the watch stops or loses its connection. */
  start(): void {
    clearTimeout(this.#lingering);
    if (this.#subscriptions.length > 0) return;
    this.#subscriptions = [
      this.#connection.onDisconnected(() => this.stop()),
      this.#connection.on('trace', (batch) => this.#takeEvents(batch)),
      this.#connection.on('log', ({ entries }) => this.#takeEntries(entries)),
    ];
    // If this fails, the entries are shown without a description.
    this.#connection.call('log', { limit: 200 }).then(
      ({ entries }) => this.#takeEntries(entries),
      () => undefined,
    );
  }

  stop(): void {
    clearTimeout(this.#lingering);
    for (const unsubscribe of this.#subscriptions.splice(0)) unsubscribe();
    if (this.#hasStarted) this.#pausedAtMs ??= this.playback.recording.replay.lastMs;
  }

  /** Keeps recording for a minute, and then stops unless `start` was called again. */
  linger(): void {
    this.#lingering = setTimeout(() => this.stop(), lingerMs);
  }

  takeMembers(members: readonly MemberLine[]): void {
    this.playback.delayMs = traceDelayMs(members.length);
    const { recording } = this.playback;
    for (const { member } of members) {
      const name = this.#member.distinctNameOf(member);
      if (recording.names.get(member) === name) continue;
      recording.name(member, name);
      this.playback.refresh();
    }
  }

  #takeEvents(batch: TraceBatch): void {
    const { recording, replay, atMs } = this.playback;
    recording.add(batch);
    if (!batch.isPast) this.#lags = batch.lags === true;
    if (batch.lines.some(({ member, event }) => event.type === 'state' && member === this.#member.self)) {
      this.#addPause();
      this.#addAbsences();
      this.#hasStarted = true;
    }
    if (recording.replay !== replay || batch.lines.some((line) => line.atMs <= atMs)) this.playback.refresh();
  }

  #addPause(): void {
    const atMs = this.#pausedAtMs;
    if (atMs === null) return;
    this.#pausedAtMs = null;
    const { recording } = this.playback;
    recording.add({ lines: [{ member: this.#member.self ?? '', atMs, event: { type: 'unwatched' } }], isPast: false });
    this.playback.skipPause();
  }

  /** The trace does not mention members that were away when it began. */
  #addAbsences(): void {
    const { recording } = this.playback;
    for (const { member, self, connected, awaySinceMs } of this.#member.cluster?.members ?? []) {
      const { last, lines, startMs } = recording.replay;
      if (self || connected || memberIn(last, member)?.isAwaited === true) continue;
      const known = lines.findLast((line) => line.member === member || line.event.type === 'unwatched');
      const atMs = Math.max(awaySinceMs ?? 0, known?.atMs ?? startMs);
      recording.add({ lines: [{ member, atMs, event: { type: 'lost' } }], isPast: false });
    }
  }

  #takeEntries(newestFirst: readonly LogLine[]): void {
    this.playback.refresh();
    for (const entry of [...newestFirst].reverse()) {
      this.#entries.set(`${entry.term} ${entry.index}`, entry);
    }
    for (const [key, { index }] of this.#entries) {
      if (this.#entries.size > maxDescribedEntries || this.#isCompacted(index)) this.#entries.delete(key);
    }
  }

  /** A compacted entry may contain text that was deleted permanently. */
  #isCompacted(index: number): boolean {
    return index < (this.#member.cluster?.firstIndex ?? 0);
  }
}
