/** Takes versions out of one history, and finds their places in another. This runs on the proposing laptop. */
import { Text, type ChangeSet } from '@codemirror/state';
import {
  afterNewest,
  carriedVersionLimits,
  type CarriedVersion,
  type VersionOrigin,
} from '../../notes/state/carried-versions.ts';
import { walkRevisions, type VersionHistory } from '../../notes/revisions/versions.ts';
import { changeBetweenTexts } from '../../notes/stamps/difference.ts';
import { withoutAlias } from '../../notes/text/author-ids.ts';
import type { Splice } from '../../notes/text/splices.ts';
import { limits } from '../../notes/types.ts';

export interface PortableVersion extends VersionOrigin {
  /** Identifies the version in the history that it was read from. */
  readonly index: number;
  readonly before: Text;
  readonly after: Text;
  /** The change from `after` to `before`. */
  readonly back: ChangeSet;
}

/** The part of a history that versions are placed in. */
export interface TargetHistory {
  /** The newest versions, oldest first. */
  readonly versions: readonly PortableVersion[];
  readonly text: Text;
  /** True for a version that was made when the note arrived. The carried versions lead up to these. */
  readonly isArrival: (version: PortableVersion) => boolean;
}

/** Limits the text in one command, which every member applies in one step. */
const maxBatchLength = limits.noteLength;

/** Returns the versions with an index of at least `first`, oldest first, plus the one before them if `withPrevious`. */
export function* versionsOf(past: VersionHistory, first = 0, withPrevious = false): Generator<void, PortableVersion[]> {
  const versions: PortableVersion[] = [];
  for (const { revision, before, after, back } of walkRevisions(past)) {
    const { index, atMs, durationMs, kind } = revision;
    if (index < first && !withPrevious) break;
    const authors = revision.authors.flatMap(({ editor, startMs }) => {
      const id = past.editors[editor];
      return id === undefined ? [] : { id, startMs };
    });
    versions.push({ index, atMs, durationMs, isRestore: kind === 'restore', authors, before, after, back });
    if (index < first) break;
    yield;
  }
  return versions.reverse();
}

/** Like `versionsOf`, but starts from an empty text even if the oldest revisions have been evicted. */
export function* allVersionsOf(past: VersionHistory): Generator<void, PortableVersion[]> {
  const versions = yield* versionsOf(past);
  const oldest = versions[0]?.before ?? past.text;
  if (oldest.length === 0) return versions;
  const unknown = { index: 0, atMs: 0, durationMs: 0, isRestore: false, authors: [] };
  return [{ ...unknown, before: Text.empty, after: oldest, back: changeBetweenTexts(oldest, Text.empty) }, ...versions];
}

/** Equal for a version and its copies in other histories. */
export function originKey({ atMs, authors }: VersionOrigin): string {
  return [atMs, ...authors.map(({ id }) => withoutAlias(id)).sort()].join('\t');
}

/**
 * Places as many of `versions` as fit into one command, starting at `from` and skipping those that the destination
 * already has. `next` is where the following command starts.
 */
export function* placeVersions(
  versions: readonly PortableVersion[],
  from: number,
  destination: TargetHistory,
): Generator<void, { readonly placed: CarriedVersion[]; readonly next: number }> {
  const own = destination.versions;
  const positions = new Map<string, number[]>();
  for (const [at, version] of own.entries()) positions.getOrInsert(originKey(version), []).push(at);
  const arrivals = own.flatMap((version, at) => (destination.isArrival(version) ? { at, atMs: version.atMs } : []));
  const textBefore = (at: number): Text => own[at]?.before ?? destination.text;

  const placed: CarriedVersion[] = [];
  const places = new Set<number>();
  let place = 0;
  let text = textBefore(0);
  let length = 0;
  for (const [i, version] of versions.entries()) {
    yield;
    const isFull = placed.length === carriedVersionLimits.versions || places.size === carriedVersionLimits.places;
    if (isFull || length > maxBatchLength) return { placed, next: i };
    const same = positions.get(originKey(version))?.find((at) => at >= place && own[at]?.after.eq(version.after));
    if (same !== undefined) {
      place = same + 1;
      text = textBefore(same + 1);
    }
    if (same !== undefined || i < from) continue;

    const ahead = arrivals.filter(({ at }) => at >= place);
    const wanted = (ahead.find(({ atMs }) => atMs >= version.atMs) ?? ahead.at(-1))?.at ?? place;
    if (wanted !== place) {
      place = wanted;
      text = textBefore(wanted);
    }
    if (text.eq(version.after)) continue;
    const { atMs, durationMs, isRestore, authors } = version;
    const splices = splicesTo(version, text);
    placed.push({ atMs, durationMs, isRestore, authors, splices, precedes: own[place]?.index ?? afterNewest });
    places.add(place);
    length += splices.reduce((sum, { insert }) => sum + insert.length + 1, 0);
    text = version.after;
  }
  return { placed, next: versions.length };
}

function splicesTo({ before, after, back }: PortableVersion, text: Text): Splice[] {
  const splices: Splice[] = [];
  const changes = text.eq(before) ? back.invert(after) : changeBetweenTexts(text, after);
  changes.iterChanges((from, to, _fromB, _toB, inserted) => splices.push({ from, to, insert: inserted.toString() }));
  return splices;
}
