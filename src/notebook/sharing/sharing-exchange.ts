import { tagQuietMs } from '../../api/visits/visits.ts';
import type { Network } from '../../network/network.ts';
import { sharingLimits, type PeerFrame, type SharingDecision, type SharingUpdate } from '../../network/types.ts';
import type { MemberId } from '../../raft/types.ts';
import type { Clock } from '../../system/clock.ts';
import type { Disk } from '../../replica/disk/disk.ts';
import type { NotesConsensus } from '../../replica/raft/notes-consensus.ts';
import type { ConnectedPeers } from '../../consensus/connected-peers.ts';
import { Throttle } from '../../system/emitter.ts';
import { SerialQueue } from '../../system/serial-queue.ts';
import type { Decisions } from './decisions.ts';
import type { GroupLinks, StoredReport, SavedReports } from './group-links.ts';
import type { HeldNotes, SavedHolds } from './held-notes.ts';
import { pauseOf, roundOf, type Pauses } from './pauses.ts';

export interface SavedSharing extends SavedReports {
  readonly decisions: readonly SharingDecision[];
  readonly pauses?: readonly SharingDecision[] | undefined;
  readonly holds?: SavedHolds | undefined;
}

export interface SharingExchangeOptions {
  readonly clock: Clock;
  readonly self: MemberId;
  readonly network: Pick<Network, 'send'>;
  readonly connected: Pick<ConnectedPeers, 'broadcast' | 'areMany'>;
  readonly consensus: Pick<NotesConsensus, 'read'>;
  readonly disk: Pick<Disk, 'status'>;
  readonly links: GroupLinks;
  readonly decisions: Decisions;
  readonly pauses: Pauses;
  readonly held: HeldNotes;
  /** Never rejects. */
  readonly save: (saved: SavedSharing) => Promise<void>;
}

const saveIntervalMs = 500;
const noNews: SharingUpdate = { decisions: [], pauses: [], isCatchUp: false };

/**
 * Gossips reports, decisions and pauses between members, and persists them. They bypass the log, because they must work without
 * a majority. Each laptop forwards them immediately, and sends them all first on a new stream, so they reach a host
 * before the text that they concern, whichever route it takes.
 */
export class SharingExchange {
  readonly #options: SharingExchangeOptions;
  readonly #saving: Throttle;
  readonly #writes = new SerialQueue();
  #isUnsaved = false;
  #isStopped = false;

  constructor(options: SharingExchangeOptions) {
    const { clock, self, links, decisions, pauses, held } = options;
    this.#options = options;
    this.#saving = new Throttle(clock, saveIntervalMs, () => void this.save());
    links.reported.listen(({ report, isNewer }) => {
      if (isNewer) this.#changed();
      if (isNewer || report.member === self) this.#sendReport(report);
    });
    held.changed.listen(() => this.#changed());
    for (const store of [decisions, pauses.rounds])
      store.made.listen(({ decisions: made, origin }) => {
        this.#changed();
        // Save immediately, so that a crash cannot leave a closed note's text on disk without the decision.
        if (made.some(({ isShared }) => !isShared) && !this.#isStopped) void this.save();
        const isCatchUp = origin === 'catch-up';
        const updates = store === decisions ? inFrames(made, [], isCatchUp) : inFrames([], made, isCatchUp);
        for (const news of updates) this.#broadcast(news, origin === 'here');
      });
  }

  connected(peer: MemberId): void {
    const { network, links, decisions, pauses } = this.#options;
    const reports = links.reports().map((each) => ({ ...noNews, report: links.forSending(each), isCatchUp: true }));
    for (const news of [...reports, ...inFrames(decisions.all(), pauses.rounds.all(), true)])
      network.send(peer, this.#frameOf(news));
  }

  received(from: MemberId, { report, decisions, pauses, isCatchUp }: SharingUpdate): void {
    if (report !== undefined) this.#options.links.take(report, from, isCatchUp);
    this.#take(this.#options.decisions, decisions, isCatchUp);
    this.#take(this.#options.pauses.rounds, pauses.map(roundOf), isCatchUp);
  }

  /** Resolves once all changes so far have been written, or the write has failed. */
  save(): Promise<void> {
    const { links, decisions, pauses, held, save } = this.#options;
    return this.#writes.run(async () => {
      if (!this.#isUnsaved) return;
      this.#isUnsaved = false;
      for (const store of [decisions, pauses.rounds]) store.keepOnly((linkId) => links.knows(linkId));
      await save({ ...links.toSave(), decisions: decisions.all(), pauses: pauses.rounds.all(), holds: held.toSave() });
    });
  }

  stop(): Promise<void> {
    this.#isStopped = true;
    this.#saving.stop();
    // The clock may have been corrected since the links' expiry times were saved.
    this.#isUnsaved ||= this.#options.links.all().length > 0;
    return this.save();
  }

  #take(store: Decisions, heard: readonly SharingDecision[], isCatchUp: boolean): void {
    const { links } = this.#options;
    const running = new Set([...new Set(heard.map(({ visit }) => visit))].filter((linkId) => links.knows(linkId)));
    const known = heard.filter(({ visit }) => running.has(visit));
    store.take(this.#withLateSharing(store, known, isCatchUp), isCatchUp ? 'catch-up' : 'live');
  }

  /**
   * A decision can reach the host before its text, and the host's older text may contain words that were deleted before
   * sharing. The host therefore keeps such a round closed until the text has had time to arrive.
   */
  #withLateSharing(store: Decisions, heard: readonly SharingDecision[], isCatchUp: boolean): SharingDecision[] {
    const { clock, self, consensus, links } = this.#options;
    const own = new Set(links.reportOf(self).links.map(({ visit }) => visit));
    // Only an earlier round can have left the tag in an older text.
    const mayLackText = ({ visit, round, isShared }: SharingDecision): boolean =>
      isShared && own.has(visit) && (isCatchUp || round > 0);
    const late = heard.filter(mayLackText);
    if (late.length > 0) {
      const share = (): void => store.take(late);
      clock.after(tagQuietMs, share).unref();
      // A live decision has already waited for its text to commit (see `LocalEditSharing`). Without a majority, fall back on
      // the timer.
      if (!isCatchUp) consensus.read(tagQuietMs).then(share, () => undefined);
    }
    return heard.map((decision) => (mayLackText(decision) ? { ...decision, isShared: false } : decision));
  }

  #changed(): void {
    this.#isUnsaved = true;
    if (!this.#isStopped) this.#saving.ask();
  }

  #sendReport(report: StoredReport): void {
    const { self, links } = this.#options;
    this.#broadcast({ ...noNews, report: links.forSending(report) }, report.member === self);
  }

  /** In a large cluster, second-hand news is only forwarded to hosts. */
  #broadcast(news: SharingUpdate, isFirstHand: boolean): void {
    const { connected, links } = this.#options;
    const needsIt = (peer: MemberId): boolean =>
      isFirstHand || !connected.areMany || links.reportOf(peer).links.length > 0;
    if (!this.#isStopped) connected.broadcast(this.#frameOf(news), needsIt);
  }

  #frameOf(sharing: SharingUpdate): PeerFrame {
    return { type: 'condition', disk: this.#options.disk.status().state, sharing };
  }
}

function inFrames(
  decisions: readonly SharingDecision[],
  pauseRounds: readonly SharingDecision[],
  isCatchUp: boolean,
): SharingUpdate[] {
  const frames = Math.max(decisions.length / sharingLimits.decisions, pauseRounds.length / sharingLimits.pauses);
  return Array.from({ length: Math.ceil(frames) }, (_, i) => ({
    decisions: decisions.slice(i * sharingLimits.decisions, (i + 1) * sharingLimits.decisions),
    pauses: pauseRounds.slice(i * sharingLimits.pauses, (i + 1) * sharingLimits.pauses).map(pauseOf),
    isCatchUp,
  }));
}
