import { describe, expect, it } from 'vitest';
import { findPassage, SearchableText } from '../../../src/markdown/review/find-passage.ts';

/** Searches `after` for the first `rope` of `before`, whose position has been lost. Returns the line of the match. */
function lineFound(before: string, after: string): string | null {
  const from = before.indexOf('rope');
  const versions = [new SearchableText(before), new SearchableText(after)] as const;
  const found = findPassage({ from, to: from + 4 }, ...versions, { from: 0, to: 0 });
  return found === null ? null : after.split('\n')[after.slice(0, found.from).split('\n').length - 1]!;
}

describe('a passage whose words also appear on another line', () => {
  const before = '- long rope\n- long rope for the tent';

  it('is found after being split off its line, if the other line still has its own match', () => {
    expect(lineFound(before, '- long\n- rope\n- long rope for the tent')).toBe('- rope');
  });

  it('does not move to an unrelated line that has just got the same words', () => {
    expect(lineFound('- Ana: rope\n- Bo: rope\n- Chen: maps', '- Bo: rope\n- Chen: rope')).toBeNull();
  });

  it('does not move to the other line when its own is deleted', () => {
    expect(lineFound(before, '- long rope for the tent')).toBeNull();
  });

  it('does not move to the other line when that is reworded as well', () => {
    expect(lineFound(before, '- a rope for the tent')).toBeNull();
  });
});
