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
import { withFlippedLink, type Pauses } from './pauses.ts';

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

/** A set of decisions, and the conversion to and from their form on the wire. */
interface Gossip {
  readonly store: Decisions;
  readonly convert: (decision: SharingDecision) => SharingDecision;
}

const saveIntervalMs = 500;

/**
 * Gossips reports, decisions and pauses between members, and persists them. They bypass the log, because they must work without
 * a majority. Each laptop forwards them immediately, and sends them all first on a new stream, so they reach a host
 * before the text that they concern, whichever route it takes.
 */
export class SharingExchange {
  readonly #options: SharingExchangeOptions;
  readonly #gossip: readonly Gossip[];
  readonly #saving: Throttle;
  readonly #writes = new SerialQueue();
  #isUnsaved = false;
  #isStopped = false;

  constructor(options: SharingExchangeOptions) {
    const { clock, self, links, decisions, pauses, held } = options;
    this.#options = options;
    this.#gossip = [
      { store: decisions, convert: (decision) => decision },
      { store: pauses.rounds, convert: withFlippedLink },
    ];
    this.#saving = new Throttle(clock, saveIntervalMs, () => void this.save());
    links.reported.listen(({ report, isNewer }) => {
      if (isNewer) this.#changed();
      if (isNewer || report.member === self) this.#sendReport(report);
    });
    held.changed.listen(() => this.#changed());
    for (const { store, convert } of this.#gossip)
      store.made.listen(({ decisions: made, origin }) => {
        this.#changed();
        // Save immediately, so that a crash cannot leave a closed note's text on disk without the decision.
        if (made.some(({ isShared }) => !isShared) && !this.#isStopped) void this.save();
        for (const news of inFrames(made.map(convert), origin === 'catch-up')) this.#broadcast(news, origin === 'here');
      });
  }

  connected(peer: MemberId): void {
    const { network, links } = this.#options;
    const decisions = this.#gossip.flatMap(({ store, convert }) => store.all().map(convert));
    const reports = links.reports().map((each) => ({ report: links.forSending(each), decisions: [], isCatchUp: true }));
    for (const news of [...reports, ...inFrames(decisions, true)]) network.send(peer, this.#frameOf(news));
  }

  received(from: MemberId, { report, decisions, isCatchUp }: SharingUpdate): void {
    const { links } = this.#options;
    if (report !== undefined) links.take(report, from, isCatchUp);
    for (const { store, convert } of this.#gossip) {
      const heard = decisions.map(convert);
      const running = new Set([...new Set(heard.map(({ visit }) => visit))].filter((linkId) => links.knows(linkId)));
      const known = heard.filter(({ visit }) => running.has(visit));
      store.take(this.#withLateSharing(store, known, isCatchUp), isCatchUp ? 'catch-up' : 'live');
    }
  }

  /** Resolves once all changes so far have been written, or the write has failed. */
  save(): Promise<void> {
    const { links, decisions, pauses, held, save } = this.#options;
    return this.#writes.run(async () => {
      if (!this.#isUnsaved) return;
      this.#isUnsaved = false;
      for (const { store } of this.#gossip) store.keepOnly((linkId) => links.knows(linkId));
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
    this.#broadcast({ report: links.forSending(report), decisions: [], isCatchUp: false }, report.member === self);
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

function inFrames(decisions: readonly SharingDecision[], isCatchUp: boolean): SharingUpdate[] {
  const size = sharingLimits.decisions;
  return Array.from({ length: Math.ceil(decisions.length / size) }, (_, index) => ({
    decisions: decisions.slice(index * size, (index + 1) * size),
    isCatchUp,
  }));
}
