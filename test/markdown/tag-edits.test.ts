import { ChangeSet, Text } from '@codemirror/state';
import { expect, it } from 'vitest';
import { tagChanges, type TagEdit } from '../../src/markdown/tags/tag-edits.ts';
import { isTemplate, isWritableTag } from '../../src/markdown/tags/tag-names.ts';
import { runToCompletion } from '../../src/notes/text/run-to-completion.ts';
import { lateSplices } from '../../src/text/late-changes.ts';

const textOf = (source: string): Text => Text.of(source.split('\n'));

function edited(source: string, edit: TagEdit): string | undefined {
  return runToCompletion(tagChanges(textOf(source), edit))
    ?.apply(textOf(source))
    .toString();
}

const withProperties = (yaml: string): string => `---\n${yaml}\n---\nText`;
const comment = '{>>Ana · 2026-03-14T09:30:00Z · k3f9x2: a/b #trip<<}';

it.each([
  ['#trip and #Trip/Spain, not #trips or #old/trip', '#travel and #travel/Spain, not #trips or #old/trip'],
  ['`#trip` https://a.org/#trip [a](#trip) [[A#trip]] $x #trip$\n```\n#trip\n```\n\n    #trip', null],
  ['| a |\n| - |\n| **#trip** |', '| a |\n| - |\n| **#travel** |'],
  [`#{==trip==}${comment}/spain`, `#{==travel==}${comment}/spain`],
  ['#trip #travel #food', '#travel #food'],
  ['- [ ] Pack #trip\n- [ ] Book #travel', '- [ ] Pack #travel\n- [ ] Book #travel'],
])('renaming a tag turns %j into %j', (before, after) => {
  expect(edited(before, { type: 'rename', tag: 'trip', to: 'travel' })).toBe(after ?? before);
});

it.each([
  ['title: trip\ntags: [food, "Trip/New York"]', 'title: trip\ntags: [food, "travel/New York"]'],
  ['tags:\n  - trips\n  - trip # old', 'tags:\n  - trips\n  - travel # old'],
  ['tags: food trip', 'tags: food travel'],
  ['tag: roadtrip, trip', 'tag: roadtrip, travel'],
  ['tags: #food #trip', 'tags: #food #travel'],
  ['tags: [trip, travel]', 'tags: [travel]'],
])('renaming a tag turns the properties %j into %j', (before, after) => {
  expect(edited(withProperties(before), { type: 'rename', tag: 'trip', to: 'travel' })).toBe(withProperties(after));
});

it('a rename can change case, nest a tag under itself, and preserve a tag that follows a Chinese one', () => {
  expect(edited('#trip/spain', { type: 'rename', tag: 'trip', to: 'Trip' })).toBe('#Trip/spain');
  expect(edited('#a #a/b', { type: 'rename', tag: 'a', to: 'a/b' })).toBe('#a/b #a/b/b');
  expect(edited('#旅行#计划', { type: 'rename', tag: '旅行', to: 'trip' })).toBe('#trip #计划');
});

it('moving a note to another tag is idempotent, and is skipped if someone has already moved it elsewhere', () => {
  expect(edited('#travel', { type: 'move', tag: 'trip', to: 'home' })).toBeUndefined();
  expect(edited('#home', { type: 'move', tag: 'trip', to: 'home' })).toBe('#home');
});

it('a note is left alone if the edit would not produce the intended tags', () => {
  expect(edited('#a/child', { type: 'rename', tag: 'a', to: 'b'.repeat(99) })).toBeUndefined();
  expect(edited(withProperties('tags: "\\x61"'), { type: 'rename', tag: 'a', to: 'b' })).toBeUndefined();
});

it.each([
  ['Text\n\n#trip\n', 'Text\n'],
  ['Text\n\n#trip', 'Text'],
  ['#trip\n\nText', 'Text'],
  ['One\n\n#trip #trip/spain\n\nTwo', 'One\n\nTwo'],
  ['One\n- #trip\nTwo', 'One\n- trip\nTwo'],
  ['#food #trip #sun #trip/spain', '#food #sun'],
  ['- [ ] #trip Pack\n- [ ] Book #trip\n- [ ] #trip', '- [ ] trip Pack\n- [ ] Book trip\n- [ ] trip'],
  ['**#trip**\nText', '**trip**\nText'],
  [
    "#trip is near. #trip's map, #trip 3 times, #trip (gate 4)",
    "trip is near. trip's map, trip 3 times, trip (gate 4)",
  ],
  ['| a |\n| - |\n| #trip |\n\n#trip\n===', '| a |\n| - |\n| trip |\n\ntrip\n==='],
  ['去#旅行#trip 玩\n#旅行、#trip', '去#旅行 trip 玩\n#旅行'],
  ['Tags: #trip, #food, #trip/spain', 'Tags: #food'],
  ['- #trip - our plans\n\n#trip: far', '- trip - our plans\n\ntrip: far'],
  ['Our #trip begins. A long #trip. 下次#trip 带上', 'Our trip begins. A long trip. 下次trip 带上'],
  [`{==#trip==}${comment}`, `{==trip==}${comment}`],
  ['`#trip` #trips', '`#trip` #trips'],
])('removing a tag turns %j into %j', (before, after) => {
  expect(edited(before, { type: 'remove', tag: 'trip' })).toBe(after);
});

it.each([
  ['tags: [trip, food, "trip/a", \'#trip/b\']', 'tags: [food]'],
  ['tags: [trip]', 'tags: []'],
  ['tags:\n  - trip\n  - food\n  - "trip/a"\nday: 1', 'tags:\n  - food\nday: 1'],
  ['tags: "trip, food, trip/a"', 'tags: "food"'],
  ['tags: #trip #food', 'tags: #food'],
  ['tags: trip', 'tags:'],
  ['tags: trip food trip/a sun', 'tags: food sun'],
  ['tags: trip, New York, trip/a', 'tags: New-York'],
  ['tags: trip, New York, food', 'tags: New York, food'],
  ['tags: [trip, New York]', 'tags: [New York]'],
  ['tags: 旅行、trip、美食', 'tags: 旅行、美食'],
])('removing a tag turns the properties %j into %j', (before, after) => {
  expect(edited(withProperties(before), { type: 'remove', tag: 'trip' })).toBe(withProperties(after));
});

it.each([
  ['', '\n\n#trip\n'],
  ['Text\n\n', 'Text\n\n\n#trip\n'],
  ['Text #food', 'Text #food\n\n#trip\n'],
  ['Text\n\n#food #sun\n', 'Text\n\n#food #sun #trip\n'],
  ['Text\n\n#food', 'Text\n\n#food #trip\n'],
  ['```\ncode', '#trip\n\n```\ncode'],
  ['Our #Trip', 'Our #Trip'],
])('adding a tag turns %j into %j', (before, after) => {
  expect(edited(before, { type: 'add', tag: 'trip' })).toBe(after);
});

it.each([
  ['Text\n\n#food #trip/spain #trip #sun\n', 'home', 'Text\n\n#food #home #sun\n'],
  ['Text\n\n#trip', 'home', 'Text\n\n#home\n'],
  ['Our #trip was long.', 'home', 'Our trip was long.\n\n#home\n'],
  ['#trip #home/garden', 'home', '#home/garden'],
  ['#trip #trip/spain/food', 'trip/spain', '#trip/spain/food'],
  [withProperties('tags: [a, trip]'), 'trip/spain', withProperties('tags: [a, trip/spain]')],
])('moving the note %j to the tag %s produces %j', (before, to, after) => {
  expect(edited(before, { type: 'move', tag: 'trip', to })).toBe(after);
});

it.each([
  ['First\nGo #new and more', 'First\nGo #old and more'],
  ['Go #news', 'Go #news'],
  ['Go #n-ew', 'Go #n-ew'],
  ['Go', 'Go'],
])('a tag change computed for an older text turns %j into %j', (present, after) => {
  const earlier = textOf('Go #new');
  const splices = lateSplices(ChangeSet.of({ from: 4, to: 7, insert: 'old' }, 7), earlier, textOf(present));
  expect(ChangeSet.of(splices, present.length).apply(textOf(present)).toString()).toBe(after);
});

const add = { type: 'add', tag: 'trip' } as const;
const move = { type: 'move', tag: 'food', to: 'trip' } as const;
const remove = { type: 'remove', tag: 'trip' } as const;

it.each([
  ['Hello', add, 'Hello\n\n#trip\nMore', 'Hello\n\nMore'],
  ['Hello', add, 'Hello\nMore\n\n#trip\n', 'Hello\nMore\n\n'],
  ['Hello', add, 'Hello\n\nMore\n#trip\nLast', 'Hello\n\nMore\n\nLast'],
  ['Hello', add, 'Hello\n\nOur #trip\n', 'Hello\n\nOur #trip\n'],
  ['- a\n', add, '- a\n\n#trip\nMore', '- a\n\nMore'],
  ['Hello\n\n#food', add, 'Hello\n\n#food #trip\nMore', 'Hello\n\n#food\nMore'],
  ['Hello\n\n#food', move, 'Hello\n\n#trip\nMore', 'Hello\n\n#food\nMore'],
  ['#trip\n\nText', remove, 'My Text', '#trip\n\nMy Text'],
  ['#trip', remove, 'Call Bo', '#trip\nCall Bo'],
  ['#trip is near', remove, 'Our trip is near', 'Our #trip is near'],
])('after editing %j with %j, undo turns %j into %j', (before, edit, present, after) => {
  const changes = runToCompletion(tagChanges(textOf(before), edit))!;
  const splices = lateSplices(changes.invert(textOf(before)), changes.apply(textOf(before)), textOf(present));
  expect(ChangeSet.of(splices, present.length).apply(textOf(present)).toString()).toBe(after);
});

it('recognises templates, and which tag names can be written inline', () => {
  expect([['Template'], ['a', 'template/minutes'], ['templates']].map(isTemplate)).toEqual([true, true, false]);
  expect(['a/b', '旅行', '2024', 'a b', 'a/', 'a//b', '#a', ''].filter(isWritableTag)).toEqual(['a/b', '旅行']);
});
