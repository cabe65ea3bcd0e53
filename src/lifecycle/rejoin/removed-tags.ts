import { taggedLines } from '../../markdown/tags/tagged-lines.ts';
import { walkRevisions } from '../../notes/revisions/versions.ts';
import { stampedLinesOf } from '../../notes/stamps/stamped-note.ts';
import { hasSeen } from '../../notes/stamps/version-vector.ts';
import type { NotesState } from '../../notes/state/state-machine.ts';
import type { NoteId } from '../../notes/types.ts';
import type { RecoveredTextRecord } from '../../storage/recovered-text-store.ts';
import type { ClusterParts } from '../../cluster/cluster-parts.ts';
import type { AbandonedEpoch } from './abandoned-epoch.ts';
import { loggedVersion, translateVersion } from './stamp-translation.ts';

/** Removing a tag can hide a note from visitors, so it carries over even if the rest of the text becomes recovered text. */
export async function replayTagRemovals(
  unmerged: readonly Pick<RecoveredTextRecord, 'note' | 'text' | 'isWhole'>[],
  abandoned: AbandonedEpoch,
  { notes, tagEditor }: Pick<ClusterParts, 'notes' | 'tagEditor'>,
): Promise<void> {
  for (const { note, text } of unmerged.filter(({ isWhole }) => isWhole)) {
    for (const tag of removedTags(note, text, abandoned, notes))
      await tagEditor.edit({ type: 'remove', tag }, [note], () => undefined);
  }
}

/** Returns the tags of the surviving note that the abandoned side once had, and that `ownText` lacks. */
function removedTags(note: NoteId, ownText: string, abandoned: AbandonedEpoch, surviving: NotesState): Set<string> {
  const theirs = surviving.document(note)?.text.toJSON() ?? [];
  const kept = tagsIn(ownText.split('\n'));
  const lacking = tagsIn(theirs).filter((tag) => !kept.includes(tag));
  if (lacking.length === 0) return new Set();
  const former = new Set([...tagsInSeenLines(note, abandoned, surviving), ...tagsInHistory(note, abandoned.notes)]);
  return new Set(lacking.filter((tag) => former.has(tag)));
}

function tagsInSeenLines(note: NoteId, abandoned: AbandonedEpoch, surviving: NotesState): string[] {
  const own = loggedVersion(note, abandoned);
  const theirs = surviving.find(note)?.stamped() ?? null;
  if (own === null || theirs === null) return [];
  const { vector } = translateVersion(note, own, abandoned, surviving);
  const tagged = taggedLines(theirs.text.toJSON());
  return stampedLinesOf(theirs).flatMap(({ stamp }, i) => (hasSeen(vector, stamp) ? (tagged[i]?.tags ?? []) : []));
}

function tagsInHistory(note: NoteId, notes: NotesState): string[] {
  const past = notes.find(note)?.past() ?? null;
  return past === null
    ? []
    : [past.text, ...Array.from(walkRevisions(past), ({ before }) => before)].flatMap((text) => tagsIn(text.toJSON()));
}

function tagsIn(lines: readonly string[]): string[] {
  return taggedLines(lines).flatMap(({ tags }) => tags);
}
