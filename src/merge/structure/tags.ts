/**
 * A mechanical edit (a tag rename or removal) isn't something a user wrote, so the merge sets it aside wherever the
 * other side touched the line, and reapplies it to the result. A tag that one side removed stays removed, because a tag
 * can share the note with visitors.
 *
 *     base            side 0                    side 1               result
 *     - idea #work    renames work to office    deletes the line
 *     - idea #work    renames work to office    - good idea #work    - good idea #office
 *     - idea #work    deletes the line          - good idea #work    - good idea work
 */
import type { TagEdit } from '../../markdown/tags/tag-edits.ts';
import {
  differOnlyInTags,
  applyTagEditToLines,
  taggedLines,
  type TaggedLine,
} from '../../markdown/tags/tagged-lines.ts';
import { mayHaveTags } from '../../markdown/tags/tag-occurrences.ts';
import type { Stamp } from '../../notes/stamps/version-vector.ts';
import { isMechanical } from '../../notes/stamps/lines.ts';
import { tagKey, withParentTags } from '../../notes/text/tags-and-links.ts';
import { groupBy } from '../places/group-by.ts';
import {
  flagStructure,
  isTouchedBy,
  resultLines,
  textOn,
  type AlignedLines,
  type LinePlace,
} from '../places/places.ts';
import { mapSides, otherSide, sides, type PerSide, type Side } from '../words/sides.ts';
import { areRelated, editsBetween, maxChanges, renamesInDraft } from './tag-changes.ts';
import type { SideTagEdit, TagCounts } from './tag-changes.ts';

type LineTags = ReadonlyMap<LinePlace, TaggedLine | undefined>;

/** Returns the changes that `applyTagChanges` must make, in their order. */
export function setAsideTagEdits(alignment: AlignedLines): SideTagEdit[] {
  const { oldOrder, orders, stamp } = alignment;
  const touched = oldOrder.filter((place) => sides.some((side) => isTouchedBy(place, side)));
  const isAboutTags = ({ base, lines }: LinePlace): boolean =>
    mayHaveTags(base ?? '') || lines.some((line) => isMechanical(line?.edit ?? null));
  const mayHaveProperties = oldOrder[0]?.base?.startsWith('---') === true;
  if (!mayHaveProperties && !touched.some(isAboutTags)) return [];
  const old = tagsByPlace(oldOrder, ({ base }) => base ?? '');
  const present = mapSides((side) => tagsByPlace(orders[side], (place) => textOn(place, side)));
  const counts = mapSides((side) => countTags(present[side]));

  const mechanical: SideTagEdit[] = [];
  for (const place of touched) {
    const isContested = sides.every((side) => isTouchedBy(place, side));
    for (const side of sides) {
      const [line, before, after] = [place.lines[side], old.get(place), present[side].get(place)];
      if (!line || !before || !after || !place.isChanged[side]) continue;
      if (!isMechanical(line.edit) || !differOnlyInTags(before, after)) continue;
      const edits = editsBetween(before, after, counts[side]);
      for (const edit of edits ?? []) mechanical.push({ edit, side, by: line.edit });
      // A `#` restored by undo merges like a word but, unlike a new tag, doesn't keep a deleted line alive.
      const isUndo = before.text.replaceAll('#', '') === after.text.replaceAll('#', '');
      if (isContested && (edits !== null || (isUndo && place.lines.includes(null)))) setAside(place, side, stamp);
    }
  }
  return inOrder(withoutOpposites(alignment, [...mechanical, ...takenTags(countTags(old), counts)], counts));
}

export function applyTagChanges({ places, notes, stamp }: AlignedLines, changes: readonly SideTagEdit[]): void {
  for (const { edit, side, by } of changes) {
    const lines = resultLines(places);
    const texts = applyTagEditToLines(
      lines.map(({ line }) => line.text),
      edit,
    );
    // The side's own lines are already renamed: `#work/old` must not become `#work/old/old`.
    const own = new Set(notes[side].text.iterLines());
    for (const [i, { line, place }] of lines.entries()) {
      const text = texts[i] ?? null;
      if (text === line.text || own.has(line.text)) continue;
      const edited = text === null ? [] : [{ ...line, text, stamp, edit: by ?? line.edit }];
      place.result = place.result.flatMap((each) => (each === line ? edited : each));
      if (place.appended.includes(line)) place.appended.splice(place.appended.indexOf(line), 1, ...edited);
      if (edit.type === 'remove' && by === null && place.base === null) flagStructure(place, 'tag');
    }
  }
}

/** Resets a side to the base, as if it hadn't changed the line. */
function setAside(place: LinePlace, side: Side, stamp: Stamp): void {
  const [line, other] = [place.lines[side], place.lines[otherSide(side)]];
  place.lines[side] = line && { ...line, text: place.base ?? '' };
  place.isChanged[side] = false;
  place.result = other === null ? [] : [place.isChanged[otherSide(side)] ? other : { ...other, stamp }];
}

/**
 * Returns the old tags that only one side still has. Skips any that occur more often than before, because that side
 * added them again.
 */
function takenTags(old: TagCounts, counts: PerSide<TagCounts>): SideTagEdit[] {
  return sides.flatMap((side) =>
    [...old].flatMap(([tag, count]): SideTagEdit[] => {
      const left = counts[otherSide(side)].get(tag) ?? 0;
      return !counts[side].has(tag) && left > 0 && left <= count
        ? [{ edit: { type: 'remove', tag }, side, by: null }]
        : [];
    }),
  );
}

/**
 * Cancels a merge of `b` into `a` if the other side merged `a` into `b` or removed `a`, since `#a #b` would otherwise
 * lose both tags. The note keeps `b`, which nobody removed. Side 1 yields first, because side 0 may be committed.
 */
function withoutOpposites(alignment: AlignedLines, all: SideTagEdit[], counts: PerSide<TagCounts>): SideTagEdit[] {
  let changes = all;
  for (const side of [1, 0] as const) {
    const other = otherSide(side);
    if (!changes.some((change) => change.side === other)) continue;
    const hasOnly = (owner: Side, tag: string): boolean =>
      counts[owner].has(tagKey(tag)) && !counts[otherSide(owner)].has(tagKey(tag));
    const visible = inOrder(changes).flatMap((each) =>
      each.side === side && each.edit.type === 'rename' ? each.edit : [],
    );
    for (const { tag, to } of [...renamesInDraft(alignment, side, counts[side]), ...visible]) {
      // The first change is the mechanical one, if there is one.
      const rival = changes.find((change) => change.side === other && areRelated(change.edit.tag, to));
      if (rival === undefined || !hasOnly(other, tag) || !hasOnly(side, to)) continue;
      const others = changes.filter((change) => change.side === other || !areRelated(change.edit.tag, tag));
      if (rival.edit.type === 'rename' && !areRelated(rival.edit.to, tag)) {
        // In a list, merging `a` into `b` and adding a tag also turns `#a #b` into `#b #c`, which only looks like a
        // rename.
        const isInList = !visible.some((each) => each.tag === tag);
        if (isInList) changes = others;
        continue;
      }
      const edit = { type: 'rename', tag: to, to: tag } as const;
      changes = [...others, { ...rival, edit }];
      editContestedLines(alignment.orders[side], side, edit);
    }
  }
  return changes;
}

/**
 * Applies an edit to the lines that have yet to be merged by word or as a list, where each side would appear to delete
 * one tag.
 */
function editContestedLines(order: readonly LinePlace[], side: Side, edit: TagEdit): void {
  const texts = applyTagEditToLines(
    order.map((place) => textOn(place, side)),
    edit,
  );
  for (const [i, place] of order.entries()) {
    const line = place.lines[side];
    if (line !== null && isTouchedBy(place, otherSide(side)))
      place.lines[side] = { ...line, text: texts[i] ?? line.text };
  }
}

/**
 * Within one side, a renamed tag doesn't also count as removed. Between sides, a removal wins, and then the later
 * rename.
 */
function inOrder(changes: readonly SideTagEdit[]): SideTagEdit[] {
  const keyOf = ({ edit, side }: SideTagEdit): string => `${JSON.stringify(edit)} ${side}`;
  const distinct = [...groupBy(changes, keyOf).values()].flatMap((equal) => equal.slice(0, 1));
  const renames = distinct.filter(({ edit }) => edit.type === 'rename').slice(0, maxChanges);
  const isRenamed = ({ edit: { tag }, side }: SideTagEdit): boolean =>
    renames.some((each) => each.side === side && areRelated(tag, each.edit.tag));
  const removals = distinct.filter((change) => change.edit.type === 'remove' && !isRenamed(change));
  renames.sort((a, b) => (b.by?.atMs ?? 0) - (a.by?.atMs ?? 0) || (keyOf(a) < keyOf(b) ? -1 : 1));
  return [...removals.slice(0, maxChanges), ...renames];
}

function tagsByPlace(order: readonly LinePlace[], textOf: (place: LinePlace) => string): LineTags {
  const lines = taggedLines(order.map(textOf));
  return new Map(order.map((place, i) => [place, lines[i]]));
}

function countTags(lines: LineTags): TagCounts {
  const counts = new Map<string, number>();
  for (const tag of [...lines.values()].flatMap((line) => line?.tags ?? []))
    for (const key of withParentTags([tagKey(tag)])) counts.set(key, (counts.get(key) ?? 0) + 1);
  return counts;
}
