import { sharingLimits, type AnnouncedLink, type SharingReport } from '../../../network/types.ts';
import { fitName } from '../../../notes/text/names.ts';
import type { NotesState } from '../../../notes/state/state-machine.ts';
import type { NoteId } from '../../../notes/types.ts';
import type { MemberId } from '../../../raft/types.ts';
import type { LaptopClock } from '../../../system/clock.ts';
import type { Consensus } from '../../raft/consensus.ts';
import { Emitter } from '../../shared/emitter.ts';
import type { Presence } from '../editing/presence.ts';
import type { ConnectedPeers } from '../membership/peers/connected-peers.ts';
import type { TrustedPeers } from '../membership/peers/trusted-peers.ts';

export interface GroupLinksOptions {
  readonly clock: LaptopClock;
  readonly self: MemberId;
  readonly notes: Pick<NotesState, 'membersBelow' | 'featureLevel'>;
  readonly consensus: Pick<Consensus, 'status'>;
  readonly trusted: Pick<TrustedPeers, 'membershipOf'>;
  readonly connected: Pick<ConnectedPeers, 'has'>;
  readonly presence: Pick<Presence, 'tagsOfOthers'>;
}

/** The end of the link refers to the clock of this laptop. */
export type KeptLink = Omit<AnnouncedLink, 'expiresInMs'> & { readonly expiresAtMs: number };
export type KeptReport = Omit<SharingReport, 'links'> & { readonly links: readonly KeptLink[] };

/** A host of release 1aaf3fc names only its tags, so `access` and `expiresAtMs` are null. */
export interface GroupLink extends Omit<KeptLink, 'access' | 'expiresAtMs'> {
  readonly host: MemberId;
  readonly access: KeptLink['access'] | null;
  readonly expiresAtMs: number | null;
}

export interface TagLink {
  readonly visit: string;
  readonly host: MemberId;
  readonly tag: string;
  /** False for a host of release 1aaf3fc, which shares each note as soon as it has the tag. */
  readonly waits: boolean;
}

/** Laptops below this feature level neither send reports nor pass them on. */
const levelWithReports = 4;
const mostReports = 200;

/** The newest report of each member: its links for visitors, and the shared tags at which its cursor stands. */
export class GroupLinks {
  /** Emitted with a report that has changed. `isNewer` false: only its visitors have. */
  readonly reported = new Emitter<{ readonly report: KeptReport; readonly isNewer: boolean }>();
  readonly #options: GroupLinksOptions;
  readonly #reports: Map<MemberId, KeptReport>;
  /** The members whose report has arrived since the start. A saved one may lack the last moment before a crash. */
  readonly #heard = new Set<MemberId>();

  constructor(options: GroupLinksOptions, saved: readonly KeptReport[]) {
    this.#options = options;
    this.#reports = new Map(saved.map((report) => [report.member, report]));
  }

  /** Returns the running links of all members, also of this one and of those that are away. */
  all(): GroupLink[] {
    const { clock, self, trusted, connected } = this.#options;
    const reported = this.reports().flatMap(({ member: host, links }) =>
      links
        .filter(({ expiresAtMs }) => expiresAtMs > clock.dateMs())
        .map((link) => ({ ...link, host, visitors: host === self || connected.has(host) ? link.visitors : [] })),
    );
    return [...reported, ...this.#ofEarlierReleases()].filter(
      ({ host }) => host === self || trusted.membershipOf(host).type === 'member',
    );
  }

  forTags(): TagLink[] {
    return this.all().flatMap((link) => asTagLink(link) ?? []);
  }

  /** Also true for the link of a member that the log of this laptop does not name yet. */
  knows(visit: string): boolean {
    const isRunning = (link: KeptLink): boolean => link.expiresAtMs > this.#options.clock.dateMs();
    return this.reports().some(({ links }) => links.some((link) => link.visit === visit && isRunning(link)));
  }

  reports(): KeptReport[] {
    return [...this.#reports.values()];
  }

  reportOf(member: MemberId): KeptReport {
    return this.#reports.get(member) ?? { member, version: 0, appliedIndex: 0, links: [], watched: [], cursors: [] };
  }

  /** The report of a laptop that is away still counts. */
  hasCursorAt({ visit }: TagLink, note: NoteId): boolean {
    return this.reports().some(({ cursors }) => cursors.some((each) => each.visit === visit && each.note === note));
  }

  /** False for a member that runs an earlier release, or was away when the link was made. */
  isWatching(member: MemberId, { visit }: TagLink): boolean {
    return this.reportOf(member).watched.includes(visit);
  }

  /** True if the report of a member that is away describes the texts that this laptop has from it, and no later or earlier ones. */
  fitsTexts(member: MemberId): boolean {
    const { notes, consensus } = this.#options;
    const hasItsEdits = consensus.status().appliedIndex >= this.reportOf(member).appliedIndex;
    return hasItsEdits && this.#heard.has(member) && notes.featureLevel >= levelWithReports;
  }

  /** Changes the report of this laptop. */
  report(changes: Partial<Pick<KeptReport, 'links' | 'watched' | 'cursors'>>): void {
    const { clock, self, consensus } = this.#options;
    const before = this.reportOf(self);
    const after = { ...before, ...changes };
    if (JSON.stringify(after) === JSON.stringify(before)) return;
    const isNewer = JSON.stringify(withoutVisitors(after)) !== JSON.stringify(withoutVisitors(before));
    if (!isNewer) return this.#put(after, false);
    // With the date, the version also grows after the loss of the file.
    const version = Math.max(before.version + 1, Math.floor(clock.dateMs()));
    this.#put({ ...after, version, appliedIndex: consensus.status().appliedIndex }, true);
  }

  /** @param isCatchUp see `SharingNews` */
  take(report: SharingReport, from: MemberId, isCatchUp: boolean): void {
    const { clock, self } = this.#options;
    const { member, version } = report;
    if (member === self || (!this.#reports.has(member) && !this.#makeRoom())) return;
    const known = this.reportOf(member).version;
    if (version >= known) this.#heard.add(member);
    // On a new stream, a member has the last word about itself, even with a clock that went back.
    const isFirstHand = from === member && (isCatchUp || version === known);
    if (version <= known && !isFirstHand) return;
    const links = report.links.map(({ expiresInMs, visitors, ...link }) => ({
      ...link,
      expiresAtMs: clock.dateMs() + expiresInMs,
      visitors: visitors.map((visitor) => ({ ...visitor, name: fitName(visitor.name, '?') })),
    }));
    this.#put({ ...report, links }, version !== known);
  }

  /** Only a host tells who visits it. */
  forSending(report: KeptReport): SharingReport {
    const { clock, self } = this.#options;
    const { links } = report.member === self ? report : withoutVisitors(report);
    return {
      ...report,
      links: links.map(({ expiresAtMs, ...link }) => ({
        ...link,
        expiresInMs: Math.max(0, Math.ceil(expiresAtMs - clock.dateMs())),
      })),
      watched: report.watched.slice(0, sharingLimits.watched),
      cursors: report.cursors.slice(0, sharingLimits.cursors),
    };
  }

  #put(report: KeptReport, isNewer: boolean): void {
    this.#reports.set(report.member, report);
    this.reported.emit({ report, isNewer });
  }

  /** Forgets the first report of a former member if necessary. Returns false if there is no room. */
  #makeRoom(): boolean {
    if (this.#reports.size < mostReports) return true;
    const former = this.reports().find(({ member }) => this.#options.trusted.membershipOf(member).type !== 'member');
    return former !== undefined && this.#reports.delete(former.member);
  }

  #ofEarlierReleases(): GroupLink[] {
    const { notes, presence } = this.#options;
    const terms = { access: null, expiresAtMs: null, visitors: [] };
    return [...presence.tagsOfOthers].flatMap(([host, tags]) => {
      if (tags.length === 0 || !notes.membersBelow(levelWithReports).includes(host)) return [];
      // The log learns of an update only with a majority.
      const reported = this.reportOf(host).links.flatMap(({ scope }) => (scope.type === 'tag' ? scope.tag : []));
      const unreported = [...new Set(tags)].filter((tag) => !reported.includes(tag));
      return unreported.map((tag): GroupLink => ({
        visit: `${host}#${tag}`,
        host,
        scope: { type: 'tag', tag },
        ...terms,
      }));
    });
  }
}

/** Null: the link shares no tag. */
export function asTagLink({ visit, host, scope, access }: GroupLink): TagLink | null {
  return scope.type === 'tag' ? { visit, host, tag: scope.tag, waits: access !== null } : null;
}

export function withoutVisitors(report: KeptReport): KeptReport {
  return { ...report, links: report.links.map((link) => ({ ...link, visitors: [] })) };
}
