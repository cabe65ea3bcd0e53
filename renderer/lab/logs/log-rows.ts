import { smallClusterSize } from '../../../src/raft/small-cluster.ts';
import { leaderIn, type EntryView, type MemberView } from '../../../src/simulation/lab/view/view.ts';

/** One row of the logs. It shows the log of its first member. */
export interface LogRow {
  readonly members: readonly [number, ...number[]];
  readonly shown: MemberView;
}

/** Returns a row per member. In a large cluster, the leader comes first, and followers with identical logs share a row. */
export function logRows(members: readonly MemberView[]): LogRow[] {
  if (members.length <= smallClusterSize) return members.map((shown, member) => ({ members: [member], shown }));
  const leader = leaderIn({ members });
  const rows = new Map<string, { members: [number, ...number[]]; shown: MemberView }>();
  members.forEach((shown, member) => {
    const { power, lastIndex, commitIndex, log } = shown;
    const key = member === leader ? 'leader' : `${power} ${lastIndex} ${log.at(-1)?.term ?? 0} ${commitIndex}`;
    const row = rows.get(key);
    if (row === undefined) rows.set(key, { members: [member], shown });
    else row.members.push(member);
  });
  const rank = (row: LogRow): number => (row.members[0] === leader ? Infinity : row.members.length);
  return [...rows.values()].sort((a, b) => rank(b) - rank(a) || b.shown.lastIndex - a.shown.lastIndex);
}

/** Returns the indexes at which members have committed different entries. Only a bug causes them. */
export function conflictingIndexes(members: readonly MemberView[]): Set<number> {
  const first = new Map<number, EntryView>();
  const indexes = new Set<number>();
  for (const { log, commitIndex } of members) {
    for (const entry of log.filter(({ index }) => index <= commitIndex)) {
      const other = first.get(entry.index) ?? entry;
      first.set(entry.index, other);
      if (other.term !== entry.term || other.text !== entry.text) indexes.add(entry.index);
    }
  }
  return indexes;
}

/** The narrowest box, including its gap, in which a word of five letters is legible. */
const narrowestCell = 25;
/** A longer log scrolls. */
const longestFittedLog = 14;

/** Whether a log can be shown whole in this width. */
export function fitsWhole(entries: number, width: number): boolean {
  return entries <= longestFittedLog && entries * narrowestCell <= width;
}

/** Returns the width of a box, including its gap. Short logs shrink to fit, and longer ones scroll. */
export function cellWidthFor(entries: number, width: number, hasWords: boolean): number {
  const [widest, scrolling] = hasWords ? [62, 50] : [44, 36];
  const fitting = width / entries;
  return Math.floor(Math.min(widest, fitsWhole(entries, width) ? fitting : Math.max(fitting, scrolling)));
}
