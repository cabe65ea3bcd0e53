/** Infers which tags a side renamed or removed, by comparing versions of a line. */
import type { TagEdit } from '../../markdown/tags/tag-edits.ts';
import { isWithin, renamedTag } from '../../markdown/tags/tag-names.ts';
import { taggedLines, tagsOnlyIn, type TaggedLine } from '../../markdown/tags/tagged-lines.ts';
import { isMechanical, type EditRef } from '../../notes/stamps/lines.ts';
import { tagKey } from '../../notes/text/tags-and-links.ts';
import type { AlignedLines } from '../places/places.ts';
import type { Side } from '../words/sides.ts';

/** The maximum number of tag changes, limited because each one rescans the whole note. */
export const maxChanges = 32;

/** A renamed or removed tag, which must apply to the lines of the other side too. */
export interface SideTagEdit {
  readonly edit: TagEdit;
  readonly side: Side;
  /** Null if a user removed the tag through an ordinary edit or deletion. */
  readonly by: EditRef | null;
}

/** The number of occurrences of each tag, by key. A nested tag also counts towards its parents. */
export type TagCounts = ReadonlyMap<string, number>;

interface TagRename {
  readonly tag: string;
  readonly to: string;
}

/** Returns true if the tags are the same, or one is nested under the other. */
export function areRelated(a: string, b: string): boolean {
  return isWithin(a, b) || isWithin(b, a);
}

/**
 * Infers the tag edits between two versions of a line, or returns null if it gained a tag. `remaining` holds the whole
 * note's tags afterwards: if `work` is not among them, `work/a` became `office/a` because `work` itself was renamed.
 */
export function editsBetween(before: TaggedLine, after: TaggedLine, remaining: TagCounts): TagEdit[] | null {
  const removed = tagsOnlyIn(before, after).filter(
    (tag) => countAsWord(tag, after.text) > countAsWord(tag, before.text),
  );
  const lost = tagsOnlyIn(before, after).filter((tag) => !removed.includes(tag));
  const gained = gainedTags(before, after);
  if (gained.length > lost.length) return null;
  // Renaming `a` and `a/x` in a list that already has `b` only adds `b/x`, so match tags by their last segment first.
  const lastLevel = (tag: string): string => tag.slice(tag.lastIndexOf('/') + 1);
  const levels = new Set(gained.map(lastLevel));
  if (gained.length < lost.length)
    lost.sort((a, b) => Number(levels.has(lastLevel(b))) - Number(levels.has(lastLevel(a))));
  return [...lost, ...removed].map((tag, i): TagEdit => {
    const from = tag.split('/');
    const to = gained[i]?.split('/');
    if (to === undefined) return { type: 'remove', tag };
    const isParentGone = (): boolean => !remaining.has(tagKey(from.slice(0, -1).join('/')));
    while (from.length > 1 && to.length > 1 && from.at(-1) === to.at(-1) && isParentGone()) {
      from.pop();
      to.pop();
    }
    return { type: 'rename', tag: from.join('/'), to: to.join('/') };
  });
}

/** Returns the renames found in a draft's earlier texts, each resolved to its final name. The log keeps no such texts. */
export function renamesInDraft({ oldOrder, histories }: AlignedLines, side: Side, remaining: TagCounts): TagRename[] {
  const steps = oldOrder.flatMap(({ id, lines }) =>
    histories.textsOf(id, side).flatMap(({ text, until, replacedBy }, i, texts) => {
      const next = texts[i + 1] ?? lines[side];
      if (next === null || !isMechanical(replacedBy) || histories.isCommon(until)) return [];
      const edits = editsBetween(taggedAlone(text), taggedAlone(next.text), remaining) ?? [];
      return edits.flatMap((edit) => (edit.type === 'rename' ? { ...edit, step: until.step } : []));
    }),
  );
  const distinct = new Map(steps.sort((a, b) => a.step - b.step).map((each) => [`${each.tag} ${each.to}`, each]));
  return [...distinct.values()].slice(0, maxChanges).map(({ tag, to }, i, all) => ({
    tag,
    to: all.slice(i + 1).reduce((name, later) => renamedTag(name, later.tag, later.to), to),
  }));
}

/**
 * A removed tag can remain as a word, so changing `idea #work` to `idea work #soon` is a removal plus a new tag, not a
 * rename.
 */
export function countAsWord(tag: string, text: string): number {
  return text.replace(/#[^\s,.，。、]+/g, '').split(tag).length - 1;
}

/** Includes tags that merely occur more often, as when `#a and #b` becomes `#b and #b`. */
function gainedTags(before: TaggedLine, after: TaggedLine): string[] {
  const old = Map.groupBy(before.tags, String);
  const present = Map.groupBy(after.tags, String);
  return [...present].flatMap(([tag, { length }]) => (length > (old.get(tag)?.length ?? 0) ? tag : []));
}

/**
 * Parses a line without its surrounding note. It is known to contain tags, so this tries it as body text, as a
 * property, and as a property's list item.
 */
function taggedAlone(text: string): TaggedLine {
  const notes = [[text.trim()], ['---', text, '---'], ['---', 'tags:', text, '---']];
  for (const lines of notes) {
    const tags = taggedLines(lines).flatMap((line) => line.tags);
    if (tags.length > 0) return { text, tags };
  }
  return { text, tags: [] };
}
