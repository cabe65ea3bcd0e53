/** Decides whether another laptop's backups may be offered for deletion. In a shared folder, most are a colleague's. */
import type { Cluster } from '../../cluster/cluster.ts';
import { seriesTag } from '../../lifecycle/backup-format/backup-layout.ts';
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
  /** The same for those that are connected. */
  readonly connected: ReadonlySet<string | null>;
  readonly predecessor: ReplacedLaptop | null;
}

/** A running laptop saves a backup every week, even if nothing has changed. */
const silentDays = 7 * keptWeeks;

/** True if the laptop was removed or replaced, or has been silent for five weeks. */
export function isAbandoned(
  series: SeriesFacts,
  all: readonly SeriesFacts[],
  { removed, connected, predecessor }: OtherLaptops,
  today: number,
): boolean {
  if (removed.has(series.tag)) return true;
  const ofLaptop = series.laptop === null ? [series] : all.filter(({ laptop }) => laptop === series.laptop);
  if (ofLaptop.some(({ tag }) => connected.has(tag))) return false;
  // A laptop that has saved a backup since was not replaced: someone has only restored a copy of its notes.
  const isReplaced =
    predecessor?.laptop === series.laptop && ofLaptop.every(({ lastAtMs }) => lastAtMs <= predecessor.replacedAtMs);
  const isSilent = ofLaptop.every(({ lastDay }) => today - lastDay >= silentDays);
  return isReplaced || isSilent;
}

export function otherLaptopsOf(cluster: Cluster | null, predecessor: ReplacedLaptop | null): OtherLaptops {
  const others = { removed: new Set<string>(), connected: new Set<string>(), predecessor };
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
  }
  return others;
}
