import { visitorOf } from './client-ids.ts';
import { ownClientIds } from './local-document.ts';
import type { LocalUpdate } from './local-document.ts';

/**
 * How many of a window's changes the local text contains. Saved with the pending edits, because after a crash the
 * window must know exactly which changes to resend (too few would lose text, too many would duplicate it), and where
 * its last insertion ended.
 */
export interface ReceivedUpdates {
  readonly clientId: string;
  readonly count: number;
  /** The position after the last insertion. */
  readonly end: number;
}

/** How many windows are tracked per laptop or visitor. This is more than anyone has open at once. */
const maxWindows = 8;
/** The limit across all visitors. A phone may reconnect after many others have made edits. */
const maxVisitorWindows = 128;

/** Reads the entries from a saved session (`NoteSession.toSave`). */
export function parseReceivedUpdates(saved: unknown): readonly ReceivedUpdates[] {
  const received = typeof saved === 'object' && saved !== null && 'received' in saved ? saved.received : null;
  const isEntry = (each: unknown): each is ReceivedUpdates =>
    typeof each === 'object' &&
    each !== null &&
    'clientId' in each &&
    typeof each.clientId === 'string' &&
    'count' in each &&
    Number.isSafeInteger(each.count) &&
    'end' in each &&
    Number.isSafeInteger(each.end);
  return Array.isArray(received) ? received.filter(isEntry) : [];
}

/** Returns the entries after one more update of the local text. */
export function recordReceivedUpdate(
  received: readonly ReceivedUpdates[],
  { clientId, changes }: Pick<LocalUpdate, 'clientId' | 'changes'>,
): readonly ReceivedUpdates[] {
  const moved = received.map((each) => ({ ...each, end: changes.mapPos(Math.min(each.end, changes.length), -1) }));
  if (ownClientIds.has(clientId)) return moved;
  const before = moved.find((each) => each.clientId === clientId) ?? { clientId, count: 0, end: 0 };
  let { end } = before;
  changes.desc.iterChangedRanges((_fromA, _toA, fromB, toB) => {
    if (fromB < toB) end = toB;
  });
  const others = moved.filter((each) => each.clientId !== clientId);
  const entries = [...others, { clientId, count: before.count + 1, end }];
  return others.length < moved.length ? entries : withoutOldest(entries, visitorOf(clientId));
}

/** Makes room for a new window of `owner`. The windows of visitors never displace those of the laptop. */
function withoutOldest(entries: readonly ReceivedUpdates[], owner: string | null): readonly ReceivedUpdates[] {
  const ofOwner = entries.filter(({ clientId }) => visitorOf(clientId) === owner);
  const ofVisitors = entries.filter(({ clientId }) => visitorOf(clientId) !== null);
  const oldest = ofOwner.length > maxWindows ? ofOwner.slice(0, -maxWindows) : ofVisitors.slice(0, -maxVisitorWindows);
  return entries.filter((entry) => !oldest.includes(entry));
}
