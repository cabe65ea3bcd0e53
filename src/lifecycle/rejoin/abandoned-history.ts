/** Finds the versions and merge warnings that a note has gained in the abandoned epoch. */
import { Text } from '@codemirror/state';
import { allVersionsOf, originKey, versionsOf, type PortableVersion } from '../../text/history/portable-versions.ts';
import { rebaseVersions } from '../../text/history/rebase-versions.ts';
import type { VersionHistory } from '../../notes/revisions/versions.ts';
import { combineDraftWarnings, transferWarnings } from '../../notes/stamps/draft-warnings.ts';
import type { StampedNote } from '../../notes/stamps/stamped-note.ts';
import { covers, newestStamp } from '../../notes/stamps/version-vector.ts';
import { parseAuthorId, withoutAlias } from '../../notes/text/author-ids.ts';
import type { NoteId } from '../../notes/types.ts';
import type { ArrivingHistory } from '../../notebook/editing/add-history.ts';
import type { AbandonedEpoch } from './abandoned-epoch.ts';
import { loggedVersion } from './stamp-translation.ts';

/**
 * Adds the new warnings of the abandoned log to a draft, so that they are committed with the text that they flag.
 *
 * @param settled the warnings that this laptop has reviewed, without having sent that yet
 */
export function withLoggedWarnings(
  note: NoteId,
  version: StampedNote,
  abandoned: AbandonedEpoch,
  settled: readonly number[],
): StampedNote {
  const known = new Set([...settled, ...deliveredWarnings(note, abandoned)]);
  const warnings = (abandoned.notes.find(note)?.warnings ?? []).filter(({ id }) => !known.has(id));
  const logged = warnings.length === 0 ? null : loggedVersion(note, abandoned);
  if (logged === null || !covers(version.vector, logged.vector)) return version;
  const stamp = newestStamp(logged.vector);
  const stamped = transferWarnings(warnings, logged, version).map((warning) => ({ ...warning, stamp }));
  return {
    ...version,
    warnings: combineDraftWarnings(stamped, version.warnings, version.text, newestStamp(version.vector)),
  };
}

/** Returns the warnings that the surviving side already has, or has reviewed. */
function deliveredWarnings(note: NoteId, { base, delivered, received }: AbandonedEpoch): number[] {
  return [base, delivered.notes, received.notes].flatMap(
    (notes) => notes?.find(note)?.warnings.map(({ id }) => id) ?? [],
  );
}

/**
 * Returns the versions that lead up to a note's merge, or null if there are none.
 *
 * @param removed the laptops whose writing the surviving side does not accept
 */
export function abandonedHistory(
  note: NoteId,
  abandoned: AbandonedEpoch,
  removed: ReadonlySet<string>,
): ArrivingHistory | null {
  const { notes, base, delivered, commonIndex } = abandoned;
  const own = notes.find(note)?.past() ?? null;
  if (own === null || (notes.find(note)?.changedIndex ?? 0) <= delivered.index) return null;
  const firstAfterFork = (base === null ? commonIndex : (base.find(note)?.past().revisions.newestIndex ?? 0)) + 1;
  return {
    source: notes,
    // The draft brings these.
    formerTitles: [],
    warnings: [],
    *plan(past) {
      const { start, versions: all } = yield* undeliveredVersions(note, own, abandoned);
      const versions = all.filter(({ authors }) => !authors.some(({ id }) => removed.has(parseAuthorId(id).editor)));
      const isArrival = wasWrittenDuring(versions);
      const sinceFork = yield* versionsOf(past, firstAfterFork);
      const first = sinceFork.findIndex(isArrival);
      const destination = { versions: first === -1 ? [] : sinceFork.slice(first), text: past.text, isArrival };
      const theirs = destination.versions[0]?.before ?? past.text;
      return { versions: yield* rebaseVersions(versions, start, theirs), destination };
    },
  };
}

/** `start` is the last text before these versions that the surviving side has. */
function* undeliveredVersions(
  note: NoteId,
  own: VersionHistory,
  { notes, base, delivered, received, commonIndex }: AbandonedEpoch,
): Generator<void, { start: Text; versions: PortableVersion[] }> {
  const known = delivered.notes ?? base;
  const knownPast = known?.find(note)?.past();
  if (known !== null && knownPast === undefined) return { start: Text.empty, versions: yield* allVersionsOf(own) };
  const first = (knownPast?.revisions.newestIndex ?? commonIndex) + 1;
  const versions = yield* versionsOf(own, first, true);
  const start = knownPast?.text ?? versions[0]?.before ?? own.text;
  const theirPast = received.index > commonIndex ? (received.notes?.find(note)?.past() ?? null) : null;
  const theirs = new Set((theirPast === null ? [] : yield* versionsOf(theirPast)).map(originKey));
  const hasWrittenSince = ({ id }: { readonly id: string }): boolean => {
    const { editor } = parseAuthorId(id);
    return notes.find(note)?.lastEditAtMs(editor) !== known?.find(note)?.lastEditAtMs(editor);
  };
  // The revision that was in progress at the fork may have continued after it.
  const sinceFork = versions.flatMap((version) => {
    if (version.index >= first) return version;
    return version.after.eq(start) ? [] : { ...version, authors: version.authors.filter(hasWrittenSince) };
  });
  return { start, versions: sinceFork.filter((version) => !theirs.has(originKey(version))) };
}

/** A merge dates its versions by their lines' edits, and nobody writes in two epochs at once. */
function wasWrittenDuring(versions: readonly PortableVersion[]): (version: PortableVersion) => boolean {
  const periods = versions.flatMap(({ authors, atMs, durationMs }) =>
    authors.map(({ id, startMs }) => ({ id, startMs, endMs: Math.max(atMs, startMs + durationMs) })),
  );
  return ({ authors }) =>
    authors.some(({ id, startMs: atMs }) =>
      periods.some((period) => period.id === withoutAlias(id) && period.startMs <= atMs && atMs <= period.endMs),
    );
}
