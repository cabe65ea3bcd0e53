/**
 * A mechanical edit is not a person's writing. So the merge sets it aside wherever the other side has touched the line, and makes it
 * again in the result. And a tag that a side took from the note stays away, because a tag can share the note with visitors.
 *
 *     base            side 0                    side 1               result
 *     - idea #work    renames work to office    deletes the line
 *     - idea #work    renames work to office    - good idea #work    - good idea #office
 *     - idea #work    deletes the line          - good idea #work    - good idea
 */
import type { TagEdit } from '../../markdown/tags/tag-edits.ts';
import { isWithin } from '../../markdown/tags/tag-names.ts';
import { differOnlyInTags, linesAfter, taggedLines, type TaggedLine } from '../../markdown/tags/tagged-lines.ts';
import { mayHaveTags } from '../../markdown/tags/written-tags.ts';
import { isMechanical, type EditName } from '../../stamps/lines.ts';
import { tagKey, withParentTags } from '../../text/tags-and-links.ts';
import { groupBy } from '../places/group-by.ts';
import {
  doubtStructure,
  isTouchedBy,
  resultLines,
  textOn,
  type AlignedLines,
  type LinePlace,
} from '../places/places.ts';
import { forBoth, otherSide, sides, type Side } from '../words/sides.ts';

/** Each change reads the whole note again. */
const mostChanges = 32;

/** A renamed or removed tag, which must apply to the lines of the other side too. */
export interface SideTagEdit {
  readonly edit: TagEdit;
  readonly side: Side;
  /** Null: a person has taken the tag, by any change or deletion. */
  readonly by: EditName | null;
}

/** Returns the changes that `applyTagChanges` must make, in their order. */
export function setAsideTagEdits({ oldOrder, orders, stamp }: AlignedLines): SideTagEdit[] {
  const touched = oldOrder.filter((place) => sides.some((side) => isTouchedBy(place, side)));
  const mayHaveProperties = oldOrder[0]?.base?.startsWith('---') === true;
  if (!mayHaveProperties && !touched.some(({ base }) => mayHaveTags(base ?? ''))) return [];
  const old = tagsByPlace(oldOrder, ({ base }) => base ?? '');
  const present = forBoth((side) => tagsByPlace(orders[side], (place) => textOn(place, side)));
  const [oldCounts, counts] = [countTags(old), forBoth((side) => countTags(present[side]))];

  const retagged = sides.flatMap((side) =>
    touched.flatMap((place) => {
      const [line, before, after] = [place.lines[side], old.get(place), present[side].get(place)];
      if (!line || !before || !after || !isMechanical(line.edit) || !differOnlyInTags(before, after)) return [];
      const edits = editsBetween(before.tags, after.tags, counts[side]);
      const isContested = isTouchedBy(place, otherSide(side));
      return edits.length === 0 ? [] : { place, side, line, edits, isContested };
    }),
  );
  for (const { place, side, line } of retagged.filter(({ isContested }) => isContested)) {
    const other = place.lines[otherSide(side)];
    place.lines[side] = { ...line, text: place.base ?? '' };
    place.isChanged[side] = false;
    place.result = other === null ? [] : [place.isChanged[otherSide(side)] ? other : { ...other, stamp }];
  }

  const mechanical = retagged.flatMap(({ side, line, edits }) => edits.map((edit) => ({ edit, side, by: line.edit })));
  const taken = sides.flatMap((side) =>
    [...oldCounts]
      // A side that has the tag more often than before has written it anew.
      .filter(([tag, count]) => !counts[side].has(tag) && (counts[otherSide(side)].get(tag) ?? 0) <= count)
      .map(([tag]): SideTagEdit => ({ edit: { type: 'remove', tag }, side, by: null })),
  );
  return inOrder([...mechanical, ...taken.filter(({ edit }) => counts.some((each) => each.has(edit.tag)))]);
}

export function applyTagChanges({ places, notes, stamp }: AlignedLines, changes: readonly SideTagEdit[]): void {
  for (const { edit, side, by } of changes) {
    const lines = resultLines(places);
    const texts = linesAfter(
      lines.map(({ line }) => line.text),
      edit,
    );
    // The lines of the side itself are done: `#work/old` must not become `#work/old/old`.
    const own = new Set(notes[side].text.iterLines());
    for (const [i, { line, place }] of lines.entries()) {
      const text = texts[i] ?? null;
      if (text === line.text || own.has(line.text)) continue;
      const edited = text === null ? [] : [{ ...line, text, stamp, edit: by ?? line.edit }];
      place.result = place.result.flatMap((each) => (each === line ? edited : each));
      if (place.appended.includes(line)) place.appended.splice(place.appended.indexOf(line), 1, ...edited);
      if (by === null && place.base === null) doubtStructure(place);
    }
  }
}

/** Of one side, the rename of a tag counts rather than its removal. Between the sides, a removal wins, and else the later rename. */
function inOrder(changes: readonly SideTagEdit[]): SideTagEdit[] {
  const isRename = ({ edit }: SideTagEdit): number => Number(edit.type === 'rename');
  const renamesFirst = [...changes].sort((a, b) => isRename(b) - isRename(a));
  const distinct = [...groupBy(renamesFirst, ({ side, edit }) => `${side} ${tagKey(edit.tag)}`).values()].flatMap(
    (all) => all.slice(0, 1),
  );
  const renames = distinct.filter(isRename);
  const isRenamed = ({ edit, side }: SideTagEdit): boolean =>
    renames.some(
      (each) => each.side === side && (isWithin(edit.tag, each.edit.tag) || isWithin(each.edit.tag, edit.tag)),
    );
  const removals = distinct.filter((change) => !isRename(change) && !isRenamed(change));
  const keyOf = ({ edit }: SideTagEdit): string => JSON.stringify(edit);
  const laterFirst = (a: SideTagEdit, b: SideTagEdit): number =>
    (b.by?.atMs ?? 0) - (a.by?.atMs ?? 0) || (keyOf(a) < keyOf(b) ? -1 : 1);
  return [...removals, ...renames.sort(laterFirst)].slice(0, mostChanges);
}

/** `remaining`: the tags that the whole note has afterwards. If it has no `work`, then `work/a` became `office/a` because `work` was renamed. */
function editsBetween(
  before: readonly string[],
  after: readonly string[],
  remaining: ReadonlyMap<string, number>,
): TagEdit[] {
  const [lost, gained] = [before.filter((tag) => !after.includes(tag)), after.filter((tag) => !before.includes(tag))];
  if (new Set(gained).size > new Set(lost).size) return [];
  const names = [...new Set(gained)];
  return [...new Set(lost)].map((tag, i): TagEdit => {
    const [from, to] = [tag.split('/'), names[i]?.split('/')];
    if (to === undefined) return { type: 'remove', tag };
    const isParentGone = (): boolean => !remaining.has(tagKey(from.slice(0, -1).join('/')));
    while (from.length > 1 && to.length > 1 && from.at(-1) === to.at(-1) && isParentGone()) {
      from.pop();
      to.pop();
    }
    return { type: 'rename', tag: from.join('/'), to: to.join('/') };
  });
}

function tagsByPlace(
  order: readonly LinePlace[],
  textOf: (place: LinePlace) => string,
): Map<LinePlace, TaggedLine | undefined> {
  const lines = taggedLines(order.map(textOf));
  return new Map(order.map((place, i) => [place, lines[i]]));
}

/** Counts by key. A child counts for its parents too. */
function countTags(lines: ReadonlyMap<LinePlace, TaggedLine | undefined>): Map<string, number> {
  const keys = [...lines.values()].flatMap((line) => line?.tags ?? []).flatMap((tag) => withParentTags([tagKey(tag)]));
  return new Map(
    Array.from(
      groupBy(keys, (key) => key),
      ([key, all]) => [key, all.length],
    ),
  );
}
