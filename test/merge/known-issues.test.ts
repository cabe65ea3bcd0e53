/** Reproduces the bugs in docs/reference/known-issues.md that need no members. See test/virtual/known-issues.test.ts. */
import { beforeAll, describe, expect, it } from 'vitest';
import type { StampedNote } from '../../src/notes/stamps/stamped-note.ts';
import { committed, mergedBy, replaced } from './apart.ts';
import { typed, type Action } from './typing.ts';

/** Line IDs break ties between new lines and differ in every run of a scene, so a single run could pass by luck. */
const runs = 40;

function knownIssue(claim: string, play: () => StampedNote, expectFixed: (note: StampedNote) => void): void {
  describe('a known issue', () => {
    let notes: StampedNote[];
    beforeAll(() => void (notes = Array.from({ length: runs }, play)));
    it.fails(claim, () => notes.forEach(expectFixed));
  });
}

const apart = (base: StampedNote, ofAna: Action[], ofBo: Action[]) =>
  [typed(base, 'Ana', ofAna), typed(base, 'Bo', ofBo)] as const;

knownIssue(
  'a new line stays below both parts of a line that was split and reworded',
  () => mergedBy('Chen', ...apart(committed('- milk and eggs'), ['milk{ and >\n- }'], ['eggs{>\n  - free range}'])),
  ({ text }) => expect(text.toString()).toBe('- milk\n- eggs\n  - free range'),
);

knownIssue(
  'a split paragraph merges cleanly after two laptops have merged the same versions',
  () => {
    const sides = apart(committed('We go at six. Be on time. Bring your boots.'), ['{six>ten}'], ['{boots>hat}']);
    const ana = typed(mergedBy('Chen', ...sides), 'Ana', ['time.{ >\n}']);
    const bo = typed(mergedBy('Dee', ...sides), 'Bo', ['your{> big}']);
    return mergedBy('Eva', ana, bo);
  },
  ({ text }) => expect(text.toString()).toBe('We go at ten. Be on time.\nBring your big hat.'),
);

knownIssue(
  'a new line stays between two lines that were both split',
  () => {
    const base = committed('We go at six. Be there.\nIt rains. Bring your boots.');
    const splits = ['six.{ >\n\n}', 'rains.{ >\n\n}', 'there.{>\n- jam}'];
    return mergedBy('Chen', ...apart(base, splits, ['there.{>\nCall.}']));
  },
  ({ text }) => expect(text.toString()).toContain('It rains.\n\nBring your boots.'),
);

const unsigned = (word: string): string => `{==${word}==}{>>Why?<<}`;

knownIssue(
  'a new unsigned comment is kept if its word swaps places with the passage of a removed one',
  () => {
    const base = committed(`Buy ${unsigned('tea')} and milk now.`);
    const ana = replaced(base, 'Ana', [`${unsigned('tea')} and milk`, `${unsigned('milk')} and tea`]);
    return mergedBy('Chen', ana, replaced(base, 'Bo', [unsigned('tea'), 'tea']));
  },
  ({ text }) => expect(text.toString()).toBe(`Buy ${unsigned('milk')} and tea now.`),
);

knownIssue(
  'an unsigned comment that both sides added appears once, although one of them changed its word',
  () => {
    const base = committed('Buy tea now.');
    const ana = replaced(base, 'Ana', ['tea', unsigned('tea')]);
    return mergedBy('Chen', ana, replaced(base, 'Bo', ['tea', unsigned('milk')]));
  },
  ({ text }) => expect(text.toString()).toBe(`Buy ${unsigned('milk')} now.`),
);
