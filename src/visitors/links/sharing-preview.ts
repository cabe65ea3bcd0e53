/** Previews which notes an action (a `SharingStep`) would expose to any member's visitors. */
import { Text } from '@codemirror/state';
import type { GroupVisitLine, SharingPreview, SharingStep } from '../../api/contract.ts';
import { findTagsAndLinksIncrementally } from '../../markdown/note-contents.ts';
import { hasTag, isWithin, renamedTag } from '../../markdown/tags/tag-names.ts';
import { tagKey } from '../../notes/text/tags-and-links.ts';
import type { NoteId } from '../../notes/types.ts';
import { nextTurn } from '../../system/clock.ts';
import { sliceMs } from '../../notebook/catalog/local-texts.ts';
import type { ClusterParts } from '../../cluster/cluster-parts.ts';
import { notesIn, openBackup } from '../../lifecycle/open-backup.ts';
import { runInSlices } from '../../system/time-slices.ts';
import { groupLines } from './group-lines.ts';

export type SharingPreviewParts = Pick<
  ClusterParts,
  | 'clock'
  | 'connected'
  | 'directory'
  | 'documents'
  | 'noteIndex'
  | 'noteList'
  | 'notes'
  | 'self'
  | 'sharing'
  | 'storage'
  | 'tagEditor'
  | 'versions'
>;

/** A note as the step would leave it. */
interface NoteAfterStep {
  /** Null if the step creates the note. */
  readonly note: NoteId | null;
  readonly title: string;
  /** The keys of the tags that the step adds to the note. */
  readonly tags: readonly string[];
  /** True if the note is not currently in the note list. */
  readonly isAdded: boolean;
}

/** A step's `path` must be a real file path, not a ticket. */
export async function previewStep(parts: SharingPreviewParts, step: SharingStep): Promise<SharingPreview> {
  if (parts.sharing.links.all().length === 0) return { notes: [], visits: [] };
  const candidates = await notesAfter(parts, step);
  const gains = (await groupLines(parts)).map((link) => ({ link, notes: gainedBy(link, candidates) }));
  const gained = new Set(gains.flatMap(({ notes }) => notes));
  return {
    notes: candidates.filter((each) => gained.has(each)).map(({ note, title }) => ({ note, title })),
    visits: gains.filter(({ notes }) => notes.length > 0).map(({ link }) => link.visit),
  };
}

function gainedBy({ scope, notes }: GroupVisitLine, candidates: readonly NoteAfterStep[]): NoteAfterStep[] {
  const shared = new Set<NoteId | null>(notes === 'all' ? [] : notes);
  return candidates.filter(({ note, tags, isAdded }) => {
    if (scope.type === 'tag') return hasTag(tags, scope.tag) && !shared.has(note);
    return isAdded && (scope.type === 'all' || scope.note === note);
  });
}

async function notesAfter(parts: SharingPreviewParts, step: SharingStep): Promise<NoteAfterStep[]> {
  switch (step.type) {
    case 'add-tag':
      return [...new Set(step.notes)].flatMap((note) => changed(parts, note, [tagKey(step.tag)]));
    case 'move-tag':
      return [...new Set(step.notes)].flatMap((note) => changed(parts, note, [tagKey(step.to)]));
    case 'rename-tag':
      return afterRenaming(parts, step.tag, step.to);
    case 'undo-tags':
      return afterUndo(parts, step.change);
    case 'restore-version':
      return changed(parts, step.note, await tagsOf(parts, await parts.versions.read(step.note, step.index, true)));
    case 'restore-notes':
      return added(parts, fromBin(parts, step.notes));
    case 'new-notes':
      return added(parts, step.notes);
    case 'import-backup':
      return added(parts, fromBackup(parts, step.path, step.notes));
    case 'import': {
      const { readFolder } = await import('../../import-export/import/note-import.ts');
      return added(parts, readFolder(step.path, step));
    }
  }
}

/** Returns nothing if the note does not exist. */
function changed({ noteList }: SharingPreviewParts, note: NoteId, tags: readonly string[]): NoteAfterStep[] {
  const line = noteList.line(note);
  return line === null ? [] : [{ note, title: line.title, tags, isAdded: false }];
}

interface AddedText {
  readonly note?: NoteId;
  readonly title: string;
  readonly text: string;
}

async function added(
  parts: SharingPreviewParts,
  texts: Iterable<AddedText> | AsyncIterable<AddedText>,
): Promise<NoteAfterStep[]> {
  const notes: NoteAfterStep[] = [];
  for await (const { note = null, title, text } of texts)
    notes.push({ note, title, tags: await tagsOf(parts, text), isAdded: true });
  return notes;
}

/** A note only gains the shared tags that one of its renamed tags would fall under. */
async function afterRenaming(parts: SharingPreviewParts, from: string, to: string): Promise<NoteAfterStep[]> {
  const gained = new Map<NoteId, string[]>();
  for (const { tag } of parts.sharing.links.forTags()) {
    const becomesShared = (name: string): boolean => isWithin(name, from) && isWithin(renamedTag(name, from, to), tag);
    const texts = await parts.sharing.redactions.allForTags(parts.sharing.tagged.textsOf());
    for (const { note } of await parts.noteIndex.withTags((tags) => tags.some(becomesShared), texts))
      gained.getOrInsert(note, []).push(tag);
  }
  return [...gained].flatMap(([note, tags]) => changed(parts, note, tags));
}

async function afterUndo(parts: SharingPreviewParts, change: string): Promise<NoteAfterStep[]> {
  const notes: NoteAfterStep[] = [];
  for (const { note, before, after } of parts.tagEditor.previewUndo(change)) {
    const had = await tagsOf(parts, before);
    const has = await tagsOf(parts, after);
    const gained = has.filter((tag) => !had.includes(tag));
    notes.push(...changed(parts, note, gained));
  }
  return notes;
}

function fromBin({ notes, documents, noteList }: SharingPreviewParts, wanted: readonly NoteId[]): AddedText[] {
  return wanted.flatMap((note) => {
    // The deletion may not be committed yet.
    const title = documents.local(note)?.title ?? notes.find(note)?.title;
    return title === undefined || noteList.line(note) !== null ? [] : { note, title, text: noteList.textOf(note) };
  });
}

async function* fromBackup(
  { storage, clock }: SharingPreviewParts,
  path: string,
  only: readonly NoteId[] | undefined,
): AsyncGenerator<AddedText> {
  const source = await notesIn((await openBackup(path, storage)).file, clock);
  const chosen = only && new Set(only);
  for (const { note, title } of source.notes((each) => chosen?.has(each) ?? true))
    yield { title, text: source.note(note)?.text ?? '' };
}

async function tagsOf({ clock, sharing }: SharingPreviewParts, text: Text | string): Promise<readonly string[]> {
  await nextTurn(clock); // let heartbeats run between notes
  const counted = await sharing.redactions.forTags(typeof text === 'string' ? Text.of(text.split('\n')) : text);
  const contents = await runInSlices(clock, findTagsAndLinksIncrementally(counted.toString()), sliceMs, {});
  // Clone the tags, because a substring would keep the whole text in memory.
  return structuredClone(contents?.tags ?? []);
}
