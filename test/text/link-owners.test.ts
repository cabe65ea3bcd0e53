import { expect, it } from 'vitest';
import { linkOwners, outdatedTitles, linkTargets, pastRenames } from '../../src/text/link-owners.ts';
import type { NoteTitles } from '../../src/notes/types.ts';

/** `a:Plan b:Plan` gives the title “Plan” to the note `a`, and then to `b`. The note `bin` is deleted after its last title. */
function notesAfter(events: string): NoteTitles[] {
  const all = events
    .split(' ')
    .map((event, index) => ({ note: event.split(':')[0]!, title: event.split(':')[1]!, index }));
  return [...new Set(all.map(({ note }) => note))].map((note) => ({
    note,
    titles: all.filter((each) => each.note === note),
    deletedIndex: note === 'bin' ? all.findLast((each) => each.note === note)!.index : null,
  }));
}

it.each([
  ['an older note that takes the title', 'a:X b:Plan a:Plan', 'b'],
  ['a change of case', 'a:Plan b:Plan a:PLAN', 'a'],
  ['a former title', 'a:Plan a:Trip a:Tour', 'a'],
  ['a former title that another note has now', 'a:Plan a:Trip b:Plan', 'b'],
  ['a former title whose links could not be updated', 'c:Trip a:Plan a:Trip b:Plan', 'a'],
  ['a former title that a note had before it was deleted', 'bin:Plan a:Plan a:Trip', 'a'],
  ['a former title that a deleted note has', 'a:Plan a:Trip bin:Plan', undefined],
])('[[Plan]] resolves correctly given %s', (_name, events, owner) => {
  expect(linkOwners(notesAfter(events)).get('plan')).toBe(owner);
});

it.each([
  ['a rename to an unused title', 'b:X b:Y a:Plan a:Trip', { plan: 'a' }],
  ['a rename to a title in use', 'b:Trip a:Plan a:Trip', {}],
  ['a rename to a title in use, then to an unused one', 'b:Trip a:Plan a:Trip a:Tour', { plan: 'a' }],
  ['a rename that releases a shared title', 'a:Trip b:Plan b:Trip a:Tour', { trip: 'a', plan: 'b' }],
  ['a rename of the newer of two notes with the same title', 'b:Plan a:Plan a:Trip', {}],
])('identifies the links to update given %s', (_name, events, outdated) => {
  expect(Object.fromEntries(outdatedTitles(notesAfter(events), 'a'))).toEqual(outdated);
});

it.each(['bin:Plan', 'bin:Plan bin:Trip', 'a:Plan a:Tour bin:Plan'])('[[Plan]] leads to the bin after %s', (events) => {
  expect(linkTargets(notesAfter(events)).get('plan')).toMatchObject({ note: 'bin', isDeleted: true });
});

it.each([
  ['a title that passes from note to note', 'a:Plan a:March b:Plan b:April c:Plan', ['a', 'b']],
  ['a namesake that links never opened', 'a:Plan b:Plan b:Trip', undefined],
  ['a note that takes its title back', 'a:Plan a:Trip a:Plan', undefined],
  ['a new title that opens another note', 'b:Trip a:Plan a:Trip', undefined],
])('lists the renames that links to [[Plan]] may have missed, given %s', (_name, events, notes) => {
  expect(
    pastRenames(notesAfter(events))
      .get('plan')
      ?.map(({ note }) => note),
  ).toEqual(notes);
});
