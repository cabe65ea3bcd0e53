/**
 * Adds, moves, renames and removes tags in a note's text. Edits are kept minimal, so that they merge well with
 * concurrent typing.
 */
import { ChangeSet, Text } from '@codemirror/state';
import { applyChanges } from '../../notes/text/apply-changes.ts';
import { splicesOf } from '../../text/allowed-part.ts';
import { criticMarksIn } from '../../notes/text/critic-marks.ts';
import type { Splice } from '../../notes/text/splices.ts';
import { tagKey } from '../../notes/text/tags-and-links.ts';
import { frontMatterOf } from '../grammar/front-matter.ts';
import { tagAt } from '../grammar/tag-spelling.ts';
import { positionedTags, type PositionedTag } from './lines-of-tags.ts';
import { isWithin, renamedTag } from './tag-names.ts';
import { removalSplices } from './tag-removal.ts';
import { findTagOccurrences, type TagOccurrence } from './tag-occurrences.ts';

/**
 * Every edit except `add` also applies to the children of `tag`. Renaming to an existing tag merges the two. A move is
 * a removal plus an addition, so it never changes the wording: `We love #Lisbon` does not become `We love #Porto`.
 */
export type TagEdit =
  | { readonly type: 'add'; readonly tag: string }
  | { readonly type: 'remove'; readonly tag: string }
  | { readonly type: 'rename' | 'move'; readonly tag: string; readonly to: string };

/** Returns the names of a note's tags after an edit. */
export function applyTagEdit(names: readonly string[], edit: TagEdit): string[] {
  switch (edit.type) {
    case 'add':
      return [...names, edit.tag];
    case 'remove':
      return names.filter((name) => !isWithin(name, edit.tag));
    case 'rename':
      return names.map((name) => renamedTag(name, edit.tag, edit.to));
    case 'move': {
      const kept = names.filter((name) => !isLeftBehind(name, edit.tag, edit.to));
      return kept.some((name) => isWithin(name, edit.to)) ? kept : [...kept, edit.to];
    }
  }
}

/** Whether a move removes this tag. Moving a note from `trip` to `trip/spain` keeps its `trip/spain/food`. */
function isLeftBehind(name: string, from: string, to: string): boolean {
  return isWithin(name, from) && !(isWithin(to, from) && isWithin(name, to));
}

interface TagEditPlan {
  readonly changes: ChangeSet;
  /** The same changes, split into draft steps. */
  readonly steps: readonly Splice[][];
}

/** Returns only the changes of `planTagEdit`. */
export function* tagChanges(text: Text, edit: TagEdit): Generator<void, ChangeSet | null> {
  return (yield* planTagEdit(text, edit))?.changes ?? null;
}

/**
 * Plans a tag edit. Returns null if the result would not have exactly the wanted tags, for example because a name would
 * be too long.
 */
export function* planTagEdit(text: Text, edit: TagEdit): Generator<void, TagEditPlan | null> {
  const source = text.toString();
  const tags = yield* findTagOccurrences(source);
  if (hasGoneElsewhere(tags, edit)) return null;
  const changes = ChangeSet.of(yield* splicesFor(source, tags, edit), text.length);
  yield;
  const namesOf = (written: readonly TagOccurrence[]): string[] => written.map(({ name }) => name);
  const wanted = new Set(applyTagEdit(namesOf(tags), edit).map(tagKey));
  const found = new Set(namesOf(yield* findTagOccurrences(applyChanges(changes, text).toString())).map(tagKey));
  const hasWantedTags = found.size === wanted.size && [...found].every((key) => wanted.has(key));
  return hasWantedTags ? { changes, steps: stepsOf(source, tags, edit, changes) } : null;
}

/**
 * Splits an edit's `changes` into steps. In a list, merging two tags would look like removing one, so the first step
 * renames the redundant tag, and the draft keeps that text for later merges: `#trip #travel`, `#travel #travel`,
 * `#travel`.
 */
function stepsOf(text: string, tags: readonly TagOccurrence[], edit: TagEdit, changes: ChangeSet): Splice[][] {
  const splices = splicesOf(changes);
  if (edit.type !== 'rename') return [splices];
  const twice = twiceAfterRename(text, positionedTags(text, tags), edit.tag, edit.to);
  // Without the space, the second step could delete the wrong one of two identical lines.
  const first = twice.map(({ from, to, name }) => ({ from, to, insert: `${renamedTag(name, edit.tag, edit.to)} ` }));
  const moved = ChangeSet.of(first, text.length);
  const second = splices.map(({ from, to, insert }) => ({ from: moved.mapPos(from), to: moved.mapPos(to), insert }));
  return first.length === 0 ? [splices] : [first, second];
}

/** Whether someone else has already renamed the tag or moved the note. Moving it now would leave it in two folders. */
function hasGoneElsewhere(tags: readonly TagOccurrence[], edit: TagEdit): boolean {
  return edit.type === 'move' && !tags.some(({ name }) => isWithin(name, edit.tag) || isWithin(name, edit.to));
}

/**
 * Appends the tag as a new paragraph, leaving any empty last line alone in case someone is about to type there. If the
 * text ends inside code or a formula, prepends it instead.
 */
export function* tagParagraph(text: string, tag: string): Generator<void, Splice> {
  const gap = text.endsWith('\n') ? '\n' : '\n\n';
  const last = insertion(text.length, `${gap}#${tag}\n`);
  if (!/```|~~~|\$\$|%%|<[!a-z]/i.test(text)) return last;
  if ((yield* findTagOccurrences(text + last.insert)).some(({ name }) => tagKey(name) === tagKey(tag))) return last;
  const head = frontMatterOf(text)?.source ?? '';
  return head === '' ? insertion(0, `#${tag}\n\n`) : insertion(head.length, `\n#${tag}\n`);
}

const insertion = (position: number, insert: string): Splice => ({ from: position, to: position, insert });

function* splicesFor(text: string, tags: readonly TagOccurrence[], edit: TagEdit): Generator<void, Splice[]> {
  const placed = positionedTags(text, tags);
  switch (edit.type) {
    case 'add':
      if (tags.some(({ name }) => tagKey(name) === tagKey(edit.tag))) return [];
      return [joinLastTags(text, placed, edit.tag) ?? (yield* tagParagraph(text, edit.tag))];
    case 'remove':
      return removalSplices(text, placed, ({ name }) => isWithin(name, edit.tag));
    case 'rename':
      return renames(text, placed, edit.tag, edit.to);
    case 'move':
      return yield* moves(text, placed, edit.tag, edit.to);
  }
}

/** Returns the splices for a move. The new tag replaces the first old one that isn't part of a sentence. */
function* moves(text: string, tags: readonly PositionedTag[], from: string, to: string): Generator<void, Splice[]> {
  const goes = ({ name }: PositionedTag): boolean => isLeftBehind(name, from, to);
  if (tags.some((tag) => !goes(tag) && isWithin(tag.name, to))) return removalSplices(text, tags, goes);
  const replaced = tags.find((tag) => goes(tag) && !tag.isWord);
  const removals = removalSplices(text, tags, (tag) => goes(tag) && tag !== replaced);
  if (replaced === undefined) return [...removals, joinLastTags(text, tags, to) ?? (yield* tagParagraph(text, to))];
  const renamed = replaceLevels(text, replaced, Infinity, to);
  return [...renamed, ...removals, insertion(replaced.to, lineEndAt(text, replaced.to))];
}

/** If the note ends with a line of tags, appends the new tag to it. */
function joinLastTags(text: string, tags: readonly PositionedTag[], tag: string): Splice | null {
  const last = tags.at(-1);
  if (last === undefined || last.isProperty || last.isWord || text.slice(last.to).trim() !== '') return null;
  return insertion(last.to, ` #${tag}${lineEndAt(text, last.to)}`);
}

/** Adds a final newline, so that typing at the end of the note doesn't extend the new tag. */
const lineEndAt = (text: string, position: number): string => (position === text.length ? '\n' : '');

/** Returns the splices for a rename, removing any resulting duplicates from lists: `#trip #travel` becomes `#travel`. */
function renames(text: string, tags: readonly PositionedTag[], from: string, to: string): Splice[] {
  const twice = new Set(twiceAfterRename(text, tags, from, to));
  const renamed = tags.filter((tag) => isWithin(tag.name, from) && !twice.has(tag));
  return [
    ...renamed.flatMap((tag) => replaceLevels(text, tag, from.split('/').length, to)),
    ...removalSplices(text, tags, (tag) => twice.has(tag)),
  ];
}

function twiceAfterRename(text: string, tags: readonly PositionedTag[], from: string, to: string): PositionedTag[] {
  const lines = Text.of(text.split('\n'));
  const entryOf = (tag: PositionedTag, name: string): string =>
    `${tag.isProperty ? 0 : lines.lineAt(tag.from).number} ${tagKey(name)}`;
  const staying = new Set(tags.filter(({ name }) => !isWithin(name, from)).map((tag) => entryOf(tag, tag.name)));
  return tags.filter(
    (tag) => isWithin(tag.name, from) && !tag.isWord && staying.has(entryOf(tag, renamedTag(tag.name, from, to))),
  );
}

/** Replaces the first `levels` segments of a tag, preserving any comment marks inside them. */
function replaceLevels(text: string, tag: PositionedTag, levels: number, name: string): Splice[] {
  const source = text.slice(tag.from, tag.to);
  const marks = criticMarksIn(source);
  // Masking the marks preserves positions and hides any slashes in comments.
  const bare = marks.reduce((rest, mark) => rest.replace(mark.source, '\n'.repeat(mark.source.length)), source);
  const old = bare.split('/').slice(0, levels).join('/');
  if (old === name) return [];
  const splices = Array.from(old.matchAll(/.+/g), ({ 0: piece, index }, count) => {
    const from = tag.from + index;
    return { from, to: from + piece.length, insert: count === 0 ? name : '' };
  });
  // In `#旅行#计划`, the second tag counts only because it follows a Chinese character.
  const needsSpace = !tag.isProperty && text[tag.to] === '#' && !/\p{sc=Han}$/u.test(name + bare.slice(old.length));
  return needsSpace && tagAt(text, tag.to) !== null ? [...splices, insertion(tag.to, ' ')] : splices;
}
