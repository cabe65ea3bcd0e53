import type { TitleRecord, NoteId } from '../notes/types.ts';
import { titleKey } from '../notes/text/tags-and-links.ts';

/** `titles` is oldest first, ending with the current title. */
export interface NoteTitles {
  readonly note: NoteId;
  readonly titles: readonly TitleRecord[];
  readonly isDeleted?: boolean;
}

interface TitleClaim {
  readonly note: NoteId;
  readonly key: string;
  readonly index: number;
}

/**
 * Maps each title key to the note that a link with that title opens:
 *
 * - The note that has had the title longest. A note whose title belongs to another can't have its links updated, so it
 *   also keeps its previous title.
 * - Otherwise none, if a note in the bin has the title.
 * - Otherwise the last note to have had the title, for links written before their author knew of the rename.
 *
 * Ties go to the first note in the list.
 */
export function linkOwners(notes: readonly NoteTitles[]): Map<string, NoteId> {
  const claims = new Map<string, TitleClaim>();
  const renamed: TitleClaim[][] = [];
  const inBin = new Set<string>();
  const keepOlder = (claim: TitleClaim | undefined): void => {
    if (claim === undefined || claim.key === '') return;
    if (claim.index < (claims.get(claim.key)?.index ?? Infinity)) claims.set(claim.key, claim);
  };
  for (const note of notes) {
    if (note.isDeleted === true) inBin.add(presentKey(note));
    const own = note.isDeleted === true ? [] : claimsOf(note);
    keepOlder(own.at(-1));
    if (own.length > 1) renamed.push(own);
  }
  const displaced = renamed.filter((own) => own.slice(-1).some((claim) => claims.get(claim.key) !== claim));
  for (const own of displaced) keepOlder(own.at(-2));
  for (const claim of newestFirst(renamed.flat()))
    if (!claims.has(claim.key) && !inBin.has(claim.key)) claims.set(claim.key, claim);
  // No link can refer to an empty title.
  claims.delete('');
  const owners = new Map<string, NoteId>();
  claims.forEach(({ note }, key) => owners.set(key, note));
  return owners;
}

/**
 * Returns the title keys made obsolete by the last rename of `renamed`, or all former titles if it is null. Each maps
 * to the note whose current title should replace it in links.
 */
export function outdatedTitles(notes: readonly NoteTitles[], renamed: NoteId | null): Map<string, NoteId> {
  const after = linkOwners(notes);
  const withoutNewTitle = (each: NoteTitles): NoteTitles =>
    each.note === renamed && each.titles.length > 1 ? { ...each, titles: each.titles.slice(0, -1) } : each;
  const before = renamed === null ? after : linkOwners(notes.map(withoutNewTitle));
  const keys = new Map(notes.map((each) => [each.note, presentKey(each)]));
  return new Map(
    [...before].filter(([key, note]) => {
      const present = keys.get(note) ?? '';
      const isConcerned = renamed === null || note === renamed || before.get(present) !== note;
      return isConcerned && key !== present && after.get(present) === note;
    }),
  );
}

function presentKey({ titles }: NoteTitles): string {
  return titleKey(titles.at(-1)?.title ?? '');
}

/** Returns a note's claims on titles. Renaming it to a title with the same key keeps the existing claim. */
function claimsOf({ note, titles }: NoteTitles): TitleClaim[] {
  return titles
    .map(({ title, index }) => ({ note, key: titleKey(title), index }))
    .filter(({ key }, i, all) => key !== all[i - 1]?.key);
}

function newestFirst(claims: TitleClaim[]): TitleClaim[] {
  return claims.sort((a, b) => a.index - b.index).reverse();
}
