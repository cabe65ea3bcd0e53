/** Inserts versions from another log between a note's own. No existing version is lost. */
import type { ChangeSet, Text } from '@codemirror/state';
import { changeBetweenTexts } from '../stamps/difference.ts';
import { applyChanges } from '../text/apply-changes.ts';
import { changesFromSplices, type Splice } from '../text/splices.ts';
import { keepsSurrogatePairs } from '../text/unicode.ts';
import { limits } from '../types.ts';
import { extendReverse, noChange } from '../revisions/reverse-change.ts';
import type { Revision } from '../revisions/revision-record.ts';
import { walkRevisions, type RevisionStep, type VersionHistory } from '../revisions/versions.ts';

/** Who wrote a version, and when. Unlike a `Revision`, it means the same in every note and log. */
export interface VersionOrigin extends Pick<Revision, 'atMs' | 'durationMs'> {
  readonly isRestore: boolean;
  /** `id` is an `authorId`. */
  readonly authors: readonly { readonly id: string; readonly startMs: number }[];
}

export interface CarriedVersion extends VersionOrigin {
  /** The index of the revision that this version goes before, or `afterNewest`. */
  readonly precedes: number;
  /** The change from the version before this one, which may be the note's own or another carried one. */
  readonly splices: readonly Splice[];
}

export const afterNewest = 0;

/** Each place costs a diff of the whole note, which blocks every member. */
export const carriedVersionLimits = { versions: 500, places: 32 } as const;

/** A revision of the new history. `origin` is null for the step from a last carried version back to the current text. */
type WovenRevision = Revision | { readonly origin: VersionOrigin | null; readonly reverse: Revision['reverse'] };

/**
 * Returns the revisions that replace the newest `replaced` ones, oldest first, or null if the versions do not fit the
 * history.
 */
export function weaveVersions(
  past: VersionHistory,
  versions: readonly CarriedVersion[],
): { readonly replaced: number; readonly revisions: readonly WovenRevision[] } | null {
  const places = new Set(versions.map(({ precedes }) => precedes));
  const steps = places.size > carriedVersionLimits.places ? null : stepsBackTo(past, places);
  if (steps === null) return null;
  const revisions: WovenRevision[] = [];
  for (const { revision, before, after } of [...steps, { revision: null, before: past.text, after: past.text }]) {
    let text = before;
    for (const origin of versions.filter(({ precedes }) => precedes === (revision?.index ?? afterNewest))) {
      const changes = validChanges(origin.splices, text);
      if (changes === null) return null;
      revisions.push({ origin, reverse: extendReverse(noChange, changes, text) });
      text = applyChanges(changes, text);
    }
    const reverse = text === before ? null : extendReverse(noChange, changeBetweenTexts(text, after), text);
    if (revision !== null) revisions.push(reverse === null ? revision : { ...revision, reverse, typed: [] });
    else if (reverse !== null) revisions.push({ origin: null, reverse });
  }
  return { replaced: steps.length, revisions };
}

/** @param numberOf returns the index that an `authorId` has within the note */
export function revisionOf(
  woven: WovenRevision,
  sender: { readonly editor: string; readonly atMs: number },
  numberOf: (id: string) => number,
): Revision {
  if (!('origin' in woven)) return woven;
  const { atMs, durationMs, isRestore, authors } = woven.origin ?? {
    atMs: sender.atMs,
    durationMs: 0,
    isRestore: false,
    authors: [{ id: sender.editor, startMs: sender.atMs }],
  };
  const starts = new Map(authors.map(({ id, startMs }) => [numberOf(id), startMs]));
  return {
    index: 0, // the lowest that is free
    atMs,
    durationMs,
    kind: isRestore ? 'restore' : 'writing',
    authors: Array.from(starts, ([editor, startMs]) => ({ editor, startMs })),
    reverse: woven.reverse,
    typed: [],
  };
}

/** Returns the steps from the oldest of the revisions in `places` on, or null if one of them does not exist. */
function stepsBackTo(past: VersionHistory, places: ReadonlySet<number>): RevisionStep[] | null {
  const wanted = new Set(places);
  wanted.delete(afterNewest);
  const steps: RevisionStep[] = [];
  for (const step of walkRevisions(past)) {
    if (wanted.size === 0) break;
    wanted.delete(step.revision.index);
    steps.push(step);
  }
  return wanted.size === 0 ? steps.reverse() : null;
}

function validChanges(splices: readonly Splice[], text: Text): ChangeSet | null {
  const result = changesFromSplices(splices, text.length);
  if (result.type === 'invalid') return null;
  const { changes } = result;
  return changes.newLength <= limits.noteLength && keepsSurrogatePairs(changes, text) ? changes : null;
}
