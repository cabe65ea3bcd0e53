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
import { isLogWriter, type Stamp } from '../../notes/stamps/version-vector.ts';
import { isMechanical } from '../../notes/stamps/lines.ts';
import { stampedLinesOf } from '../../notes/stamps/stamped-note.ts';
import { tagKey, withParentTags } from '../../notes/text/tags-and-links.ts';
import {
  flagStructure,
  isTouchedBy,
  resultLines,
  textOn,
  type AlignedLines,
  type LinePlace,
} from '../places/places.ts';
import { mapSides, otherSide, sides, type PerSide, type Side } from '../words/sides.ts';
import { areRelated, countAsWord, editsBetween, maxChanges, renamesInDraft } from './tag-changes.ts';
import type { SideTagEdit, TagCounts } from './tag-changes.ts';

type LineTags = ReadonlyMap<LinePlace, TaggedLine | undefined>;

interface TagChanges {
  /** In the order in which they must be applied. */
  readonly edits: readonly SideTagEdit[];
  /** The remaining tags of merges that were ambiguous. */
  readonly guessed: readonly string[];
}

/** Returns the changes that `applyTagChanges` must make. */
export function setAsideTagEdits(alignment: AlignedLines): TagChanges {
  const { oldOrder, orders, stamp } = alignment;
  const touched = oldOrder.filter((place) => sides.some((side) => isTouchedBy(place, side)));
  const isAboutTags = ({ base, lines }: LinePlace): boolean =>
    mayHaveTags(base ?? '') || lines.some((line) => isMechanical(line?.edit ?? null));
  const mayHaveProperties = oldOrder[0]?.base?.startsWith('---') === true;
  if (!mayHaveProperties && !touched.some(isAboutTags)) return { edits: [], guessed: [] };
  const old = tagsByPlace(oldOrder, ({ base }) => base ?? '');
  const present = mapSides((side) => tagsByPlace(orders[side], (place) => textOn(place, side)));
  const counts = mapSides((side) => countTags(present[side]));

  const mechanical: SideTagEdit[] = [];
  for (const place of touched) {
    const isContested = sides.every((side) => isTouchedBy(place, side));
    for (const side of sides) {
      const line = place.lines[side];
      const before = old.get(place);
      const after = present[side].get(place);
      if (!line || !before || !after || !place.isChanged[side]) continue;
      if (!isMechanical(line.edit) || !differOnlyInTags(before, after)) continue;
      const edits = editsBetween(before, after, counts[side]);
      for (const edit of edits ?? []) mechanical.push({ edit, side, by: line.edit });
      // A `#` restored by undo merges like a word but, unlike a new tag, doesn't keep a deleted line alive.
      const isUndo = before.text.replaceAll('#', '') === after.text.replaceAll('#', '');
      if (isContested && (edits !== null || (isUndo && place.lines.includes(null)))) setAside(place, side, stamp);
    }
  }
  return withoutOpposites(alignment, [...mechanical, ...takenTags(countTags(old), counts)], counts);
}

export function applyTagChanges(alignment: AlignedLines, { edits, guessed }: TagChanges): void {
  const { places, notes, stamp } = alignment;
  for (const { edit, side, by } of edits) {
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
  for (const tag of new Set(guessed)) flagTag(alignment, tag);
}

/** Warns about the first line that has a tag. The warning shows each side's own line, with the edits that were set aside. */
function flagTag({ places, notes, histories }: AlignedLines, tag: string): void {
  const lines = resultLines(places);
  const tagged = taggedLines(lines.map(({ line }) => line.text));
  const place = lines[tagged.findIndex(({ tags }) => tags.some((each) => areRelated(each, tag)))]?.place;
  if (place === undefined) return;
  for (const side of sides) {
    const line = stampedLinesOf(notes[side]).find(({ id }) => id === place.id);
    // In a block list, a side's edit may have left this line alone and deleted another.
    const retag = notes[side].earlier.findLast(({ replacedBy }) => isMechanical(replacedBy))?.replacedBy;
    place.lines[side] = line === undefined ? null : { ...line, edit: retag ?? line.edit };
    place.isChanged[side] = line !== undefined && (retag !== undefined || !histories.isCommon(line.stamp));
  }
  flagStructure(place, 'merged');
}

/** Resets a side to the base, as if it hadn't changed the line. */
function setAside(place: LinePlace, side: Side, stamp: Stamp): void {
  const line = place.lines[side];
  const other = place.lines[otherSide(side)];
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
 * Cancels a merge of `a` into `b` if the other side merged `b` into `a`, since `#a #b` would otherwise lose both tags. Side
 * 1 yields first, because side 0 may be committed. If the other side removed `b`, then `a` goes with it.
 *
 * The log keeps only the result of a merge within a list. `#a` may therefore also mean that `b` was removed, and `#a #c`
 * that it was renamed. The first is taken for a merge and the second for a rename, and both get a warning.
 */
function withoutOpposites(alignment: AlignedLines, all: SideTagEdit[], counts: PerSide<TagCounts>): TagChanges {
  let changes = all;
  const guessed: string[] = [];
  for (const side of [1, 0] as const) {
    const other = otherSide(side);
    if (!changes.some((change) => change.side === other)) continue;
    const hasOnly = (owner: Side, tag: string): boolean =>
      counts[owner].has(tagKey(tag)) && !counts[otherSide(owner)].has(tagKey(tag));
    const visible = inOrder(changes).flatMap((each) =>
      each.side === side && each.edit.type === 'rename' ? each.edit : [],
    );
    const recorded = renamesInDraft(alignment, other, counts[other]);
    for (const { tag, to } of [...renamesInDraft(alignment, side, counts[side]), ...visible]) {
      // The first change is the mechanical one, if there is one.
      const rival = changes.find((change) => change.side === other && areRelated(change.edit.tag, to));
      if (rival === undefined || !hasOnly(other, tag) || !hasOnly(side, to)) continue;
      const renames = rival.edit.type === 'rename' ? [...recorded, rival.edit] : recorded;
      const target = renames.find((each) => areRelated(each.tag, to))?.to;
      const isVisible =
        target === undefined ? remainsAsWord(alignment, other, to) : visible.some((each) => each.tag === tag);
      const isCertain = isVisible || hasRecordedEdits(alignment, other, to);
      if (!isCertain) guessed.push(target ?? tag);
      if (target !== undefined && !areRelated(target, tag)) continue;
      const others = changes.filter((change) => change.side === other || !areRelated(change.edit.tag, tag));
      if (target === undefined && isCertain) {
        changes = [...others, { ...rival, side, edit: { type: 'remove', tag } }];
        continue;
      }
      const edit = { type: 'rename', tag: to, to: tag } as const;
      changes = [...others, { ...rival, edit }];
      editContestedLines(alignment.orders[side], side, edit);
    }
  }
  return { edits: inOrder(changes), guessed };
}

/** Removing a tag from a sentence leaves its name behind. */
function remainsAsWord({ oldOrder, notes }: AlignedLines, side: Side, tag: string): boolean {
  const lines = new Map(stampedLinesOf(notes[side]).map(({ id, text }) => [id, text]));
  return oldOrder.some(({ id, base }) => countAsWord(tag, lines.get(id) ?? '') > countAsWord(tag, base ?? ''));
}

/** Whether a side's earlier texts show each step by which a tag disappeared. Those of a committed note don't. */
function hasRecordedEdits({ oldOrder, histories }: AlignedLines, side: Side, tag: string): boolean {
  return oldOrder
    .filter(({ base }) => tagKey(base ?? '').includes(tagKey(tag)))
    .flatMap(({ id }) => histories.textsOf(id, side))
    .some(({ until, replacedBy }) => replacedBy !== null && !isLogWriter(until.writer) && !histories.isCommon(until));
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
  const distinct = [...Map.groupBy(changes, keyOf).values()].flatMap((equal) => equal.slice(0, 1));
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
