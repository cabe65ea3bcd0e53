/** Reproduces the bugs in docs/limits.md that need no members. See test/virtual/known-issues.test.ts. */
import { beforeAll, describe, expect, it } from 'vitest';
import type { StampedNote } from '../../src/notes/stamps/stamped-note.ts';
import { committed, mergedBy, replaced } from './apart.ts';

/** Line IDs break ties between new lines and differ in every run of a scene, so a single run could pass by luck. */
const runs = 40;

function knownIssue(claim: string, play: () => StampedNote, expectFixed: (note: StampedNote) => void): void {
  describe('a known issue', () => {
    let notes: StampedNote[];
    beforeAll(() => void (notes = Array.from({ length: runs }, play)));
    it.fails(claim, () => notes.forEach(expectFixed));
  });
}

const unsigned = (word: string): string => `{==${word}==}{>>Why?<<}`;

knownIssue(
  'an unsigned comment that both sides added appears once, although one of them changed its word',
  () => {
    const base = committed('Buy tea now.');
    const ana = replaced(base, 'Ana', ['tea', unsigned('tea')]);
    return mergedBy('Chen', ana, replaced(base, 'Bo', ['tea', unsigned('milk')]));
  },
  ({ text }) => expect(text.toString()).toBe(`Buy ${unsigned('milk')} now.`),
);
