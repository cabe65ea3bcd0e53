/** Finds the attachments that notes refer to. Results are cached by the immutable objects that they came from. */
import type { Text } from '@codemirror/state';
import { attachmentsBeforeCut, attachmentsIn, maxAddressLength } from '../../api/attachments/attachments.ts';
import { earlierPassages, type VersionHistory } from '../../notes/revisions/versions.ts';
import type { NotesState } from '../../notes/state/state-machine.ts';
import type { NoteId } from '../../notes/types.ts';
import type { Clock } from '../../system/clock.ts';
import { runInSlices } from '../../system/time-slices.ts';

/** An incremental scan, which yields the attachment names found in each short step. */
export type ReferenceScan = Generator<readonly string[], void>;

/** How long to run before yielding to heartbeats and keystrokes. */
const sliceMs = 4;
const none: readonly string[] = [];
const cache = new WeakMap<Text | VersionHistory['revisions'], readonly string[]>();

/** Runs a scan in time slices. Given `candidates`, looks only for those, and stops once it has found them all. */
export async function collectReferences(
  clock: Clock,
  scan: ReferenceScan,
  candidates?: ReadonlySet<string>,
): Promise<Set<string>> {
  const found = new Set<string>();
  await runInSlices(clock, scan, sliceMs, {
    each: (names) => {
      for (const name of names) if (candidates?.has(name) ?? true) found.add(name);
    },
    until: () => found.size === candidates?.size,
  });
  return found;
}

/**
 * Returns the attachments that a text refers to. Cached per node of the `Text` tree, so only the changed branch is
 * rescanned after an edit.
 */
export function referencesIn(text: Text): readonly string[] {
  return cache.get(text) ?? remember(text, text.children?.flatMap(referencesIn) ?? attachmentsIn(text.toString()));
}

/** Scans the current text of the given notes, by default all outside the bin. */
export function* referencesInTexts(state: NotesState, notes?: readonly { readonly note: NoteId }[]): ReferenceScan {
  for (const { text } of notes?.flatMap(({ note }) => state.document(note) ?? []) ?? state.texts())
    yield referencesIn(text);
}

/** Scans every version of the given notes, as of the start of the scan. */
export function* referencesInHistory(state: NotesState, notes: readonly { readonly note: NoteId }[]): ReferenceScan {
  yield* referencesInVersionHistories(notes.flatMap(({ note }) => state.find(note)?.past() ?? []));
}

export function* referencesInVersionHistories(pasts: readonly VersionHistory[]): ReferenceScan {
  for (const past of pasts) {
    yield referencesIn(past.text);
    yield cache.get(past.revisions) ?? (yield* scanRevisions(past));
  }
}

function* scanRevisions(past: VersionHistory): Generator<readonly string[], readonly string[]> {
  const names = new Set<string>();
  // Only the character after an address shows where its type ends.
  for (const { text, isCut } of earlierPassages(past, maxAddressLength + 1)) {
    for (const name of isCut ? attachmentsBeforeCut(text) : attachmentsIn(text)) names.add(name);
    yield none;
  }
  return remember(past.revisions, [...names]);
}

function remember(source: Text | VersionHistory['revisions'], names: readonly string[]): readonly string[] {
  cache.set(source, names.length === 0 ? none : names);
  return names;
}
