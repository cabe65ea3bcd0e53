/** Decides which note a title opens, for the editor, renames, imports, exports and visitors. */
import type { NoteId, NoteTitles } from '../notes/types.ts';
import { titleKey } from '../notes/text/tags-and-links.ts';

export interface LinkOwner {
  readonly note: NoteId;
  readonly isDeleted: boolean;
}

/** A note has held a title from one log index until another. */
interface TitleClaim extends LinkOwner {
  readonly key: string;
  readonly index: number;
  readonly untilIndex: number;
}

/** The rename at the log index `index`, which took a title away from `note`. */
export interface PastRename {
  readonly note: NoteId;
  readonly index: number;
}

/**
 * Maps each title key to the note that a link with that title leads to:
 *
 * - The note that has had the title longest. A note whose title belongs to another can't have its links updated, so it
 *   also keeps its previous title.
 * - Otherwise the last note to give up the title, by being renamed or moved to the bin.
 *
 * Ties between current titles go to the first note in the list.
 */
export function linkTargets(notes: readonly NoteTitles[]): Map<string, LinkOwner> {
  const claims = new Map<string, TitleClaim>();
  const keepOlder = (claim: TitleClaim | undefined): void => {
    if (claim !== undefined && claim.index < (claims.get(claim.key)?.index ?? Infinity)) claims.set(claim.key, claim);
  };
  const all = notes.map(claimsOf);
  const existing = all.filter((own) => own[0]?.isDeleted === false);
  for (const own of existing) keepOlder(own.at(-1));
  // No link can refer to an empty title.
  claims.delete('');
  const displaced = existing.filter((own) => own.slice(-1).some((claim) => claims.get(claim.key) !== claim));
  for (const own of displaced) keepOlder(own.at(-2));
  for (const claim of endedClaims(all.flat()).reverse()) if (!claims.has(claim.key)) claims.set(claim.key, claim);
  claims.delete('');
  return claims;
}

/** Like `linkTargets`, without the titles that lead to the bin. */
export function linkOwners(notes: readonly NoteTitles[]): Map<string, NoteId> {
  const owners = new Map<string, NoteId>();
  for (const [key, { note, isDeleted }] of linkTargets(notes)) if (!isDeleted) owners.set(key, note);
  return owners;
}

/** The result of `links.targets` for all notes. */
export interface LinkTable {
  readonly targets: readonly { readonly title: string; readonly note: NoteId }[];
  /** The links in `source` that keep a reused title's earlier note. Null if that is binned, or only some of them do. */
  readonly exceptions?: readonly { readonly source: NoteId; readonly title: string; readonly note: NoteId | null }[];
}

/** Returns the note that a link in `source` opens. An empty title means `source`. */
export type LinkLookup = (title: string, source: NoteId) => NoteId | undefined;

export function linkLookup({ targets, exceptions = [] }: LinkTable): LinkLookup {
  const owners = new Map(targets.map(({ title, note }) => [titleKey(title), note] as const).reverse());
  const earlierOwners = new Map(exceptions.map(({ source, title, note }) => [`${source} ${title}`, note]));
  return (title, source) => {
    const key = titleKey(title);
    const earlier = earlierOwners.get(`${source} ${key}`);
    if (earlier !== undefined) return earlier ?? undefined;
    return key === '' ? source : owners.get(key);
  };
}

export function targetsOf(owners: ReadonlyMap<string, NoteId>): LinkTable['targets'] {
  return Array.from(owners, ([title, note]) => ({ title, note }));
}

/**
 * Returns the title keys made obsolete by the last rename of `renamed`, or all former titles if it is null. Each maps
 * to the note whose current title should replace it in links.
 */
export function outdatedTitles(notes: readonly NoteTitles[], renamed: NoteId | null): Map<string, NoteId> {
  const after = linkTargets(notes);
  const withoutNewTitle = (each: NoteTitles): NoteTitles =>
    each.note === renamed && each.titles.length > 1 ? { ...each, titles: each.titles.slice(0, -1) } : each;
  const before = renamed === null ? after : linkTargets(notes.map(withoutNewTitle));
  const keys = new Map(notes.map((each) => [each.note, presentKey(each)]));
  const outdated = [...before].filter(([key, { note }]) => {
    const present = keys.get(note) ?? '';
    const isConcerned = renamed === null || note === renamed || before.get(present)?.note !== note;
    return isConcerned && key !== present && after.get(present)?.note === note;
  });
  return new Map(outdated.map(([key, { note }]) => [key, note]));
}

/** Returns the title keys that have passed to another note, each with the note that its links used to open. */
export function displacedTitles(before: readonly NoteTitles[], after: readonly NoteTitles[]): Map<string, NoteId> {
  const targets = linkTargets(after);
  const keys = new Map(after.map((each) => [each.note, presentKey(each)]));
  const displaced = [...linkTargets(before)].filter(
    ([key, { note }]) => targets.get(key)?.note !== note && targets.get(keys.get(note) ?? '')?.note === note,
  );
  return new Map(displaced.map(([key, { note }]) => [key, note]));
}

/**
 * Maps each title key to the renames that took it from the note that its links opened, oldest first. A link that was
 * written before one of them still means that note, whichever has the title now.
 */
export function pastRenames(notes: readonly NoteTitles[]): Map<string, PastRename[]> {
  const targets = linkTargets(notes);
  const keys = new Map(notes.map((each) => [each.note, presentKey(each)]));
  const byKey = new Map<string, TitleClaim[]>();
  for (const claim of notes.flatMap(claimsOf)) {
    const namesakes = byKey.get(claim.key) ?? [];
    byKey.set(claim.key, namesakes);
    namesakes.push(claim);
  }
  const renames = new Map<string, PastRename[]>();
  for (const [key, claims] of byKey) {
    const own: PastRename[] = [];
    let heldUntil = -1;
    for (const { note, index, untilIndex } of claims.sort((a, b) => a.index - b.index)) {
      // Links never opened a note that gave up the title while an older namesake still had it.
      const wasOwner = untilIndex > Math.max(heldUntil, index);
      heldUntil = Math.max(heldUntil, untilIndex);
      const present = keys.get(note) ?? '';
      if (wasOwner && present !== key && targets.get(present)?.note === note) own.push({ note, index: untilIndex });
    }
    if (key !== '' && own.length > 0) renames.set(key, own);
  }
  return renames;
}

export function formerKeys(notes: readonly NoteTitles[]): Set<string> {
  return new Set(notes.flatMap(({ titles }) => titles.slice(0, -1).map(({ title }) => titleKey(title))));
}

export function presentKey({ titles }: NoteTitles): string {
  return titleKey(titles.at(-1)?.title ?? '');
}

/** Returns a note's claims on titles. Renaming it to a title with the same key keeps the existing claim. */
function claimsOf({ note, titles, deletedIndex }: NoteTitles): TitleClaim[] {
  const isDeleted = deletedIndex !== null;
  return titles
    .map(({ title, index }) => ({ key: titleKey(title), index }))
    .filter(({ key }, i, all) => key !== all[i - 1]?.key)
    .map(({ key, index }, i, all) => ({
      note,
      isDeleted,
      key,
      index,
      untilIndex: all[i + 1]?.index ?? deletedIndex ?? Infinity,
    }));
}

/** Returns the claims that have ended, in the order in which they did. */
function endedClaims(claims: readonly TitleClaim[]): TitleClaim[] {
  const ended = claims.filter(({ untilIndex }) => untilIndex !== Infinity);
  return ended.sort((a, b) => a.untilIndex - b.untilIndex || a.index - b.index);
}
