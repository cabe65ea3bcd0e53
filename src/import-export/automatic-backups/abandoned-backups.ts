/** Decides whether another laptop's backups may be offered for deletion. In a shared folder, most are a colleague's. */
import type { Cluster } from '../../cluster/cluster.ts';
import { localDay, seriesTag } from '../../lifecycle/backup-format/backup-layout.ts';
import { withoutAlias } from '../../notes/text/author-ids.ts';
import { asMemberId } from '../../raft/types.ts';
import type { ReplacedLaptop } from '../restore/predecessor.ts';
import { keptWeeks } from './retention.ts';

/** One laptop's backups of one group, with one key. */
export interface SeriesFacts {
  /** The ID in the laptop's marker. Here and below, null if it is unknown. */
  readonly laptop: string | null;
  /** See `seriesTag`. */
  readonly tag: string | null;
  readonly lastDay: number;
  readonly lastAtMs: number;
}

export interface OtherLaptops {
  /** The `seriesTag` of each laptop that the group has removed or blocked. */
  readonly removed: ReadonlySet<string | null>;
  /** The same for the group's current members, and for those of them that are connected. */
  readonly members: ReadonlySet<string | null>;
  readonly connected: ReadonlySet<string | null>;
  readonly predecessor: ReplacedLaptop | null;
}

/** A running laptop saves a backup every week, even if nothing has changed. */
const weekDays = 7;
const silentDays = weekDays * keptWeeks;

/** True if the laptop was removed or replaced, or has been silent for five weeks. */
export function isAbandoned(
  series: SeriesFacts,
  all: readonly SeriesFacts[],
  { removed, connected, predecessor }: OtherLaptops,
  today: number,
): boolean {
  if (removed.has(series.tag)) return true;
  const ofLaptop = ofSameLaptop(series, all);
  if (ofLaptop.some(({ tag }) => connected.has(tag))) return false;
  const isSilent = ofLaptop.every(({ lastDay }) => today - lastDay >= silentDays);
  return isSilent || (predecessor !== null && isReplaced(ofLaptop, predecessor, today));
}

/** The files of release 0.9 name no laptop, but share their tag with the stores that have followed them. */
function ofSameLaptop(series: SeriesFacts, all: readonly SeriesFacts[]): SeriesFacts[] {
  const ofTag = series.tag === null ? [series] : all.filter(({ tag }) => tag === series.tag);
  const laptops = new Set(ofTag.flatMap(({ laptop }) => laptop ?? []));
  return [...ofTag, ...all.filter(({ laptop }) => laptop !== null && laptops.has(laptop))];
}

/** Someone may only have restored a copy of a colleague's notes, so a laptop gets a week to show that it still runs. */
function isReplaced(ofLaptop: readonly SeriesFacts[], predecessor: ReplacedLaptop, today: number): boolean {
  const { laptop, replacedAtMs, isLost } = predecessor;
  if (!ofLaptop.some((each) => each.laptop === laptop)) return false;
  if (ofLaptop.some(({ lastAtMs }) => lastAtMs > replacedAtMs)) return false;
  return isLost || today - localDay(replacedAtMs) > weekDays;
}

export function otherLaptopsOf(cluster: Cluster | null, predecessor: ReplacedLaptop | null): OtherLaptops {
  const others = { removed: new Set<string>(), members: new Set<string>(), connected: new Set<string>(), predecessor };
  if (cluster === null) return others;
  const { notes, admissions, connected } = cluster.parts;
  const members = new Set(cluster.members());
  for (const { member } of notes.roster()) {
    const laptop = asMemberId(withoutAlias(member));
    const tag = seriesTag(laptop, cluster.id);
    // A laptop that a recovery has left behind may still rejoin.
    const isRemoved = !members.has(laptop) && !admissions.former.has(laptop);
    if (isRemoved) others.removed.add(tag);
    else if (connected.has(laptop)) others.connected.add(tag);
    if (members.has(laptop)) others.members.add(tag);
  }
  return others;
}
