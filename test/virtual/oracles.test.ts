import { describe, expect, it } from 'vitest';
import { Ledger, unmarkedWords } from './days/ledger.ts';
import { judge } from './stories/judge.ts';
import { defaultOrder } from './stories/orders.ts';
import type { Story } from './stories/story.ts';

const heading = '> **Bo · 2026-03-14 09:00**';

describe('the story judge', () => {
  const story: Story = {
    name: 'two times',
    base: 'Meet at nine\n',
    a: [{ after: 'at ', remove: 'nine', type: 'ten' }],
    b: [{ after: 'at ', remove: 'nine', type: 'eight' }],
    right: [],
    keep: ['at ten', 'at eight'],
  };
  const twoLines = 'Meet at ten\nMeet at eight\n';
  const both = `Meet at ten\n${heading}\n> Meet at eight\n\n`;
  const ending = (text: string, isTold = true, warnings: string[] = []) => ({
    text,
    isTold,
    warnings,
    fault: null,
    isCorrected: false,
    snapshotsSent: 0,
    trace: [],
  });

  it.each([
    ['a conflict', ending(both), 'marked'],
    ['a conflict created by the gate', { ...ending(both), isCorrected: true }, 'wrong'],
    ['a conflict with its versions swapped', ending(`Meet at eight\n${heading}\n> Meet at ten\n\n`), 'marked'],
    ['a conflict without a notice', ending(both, false), 'wrong'],
    ['a lost change', ending('Meet at ten\n'), 'wrong'],
    ['an extra version with a half-typed word', ending(`${both}${heading}\n> Meet at eigh\n\n`), 'wrong'],
    ['a repeated version', ending(`${both}${heading}\n> Meet at eight\n\n`), 'wrong'],
    ['lines that differ from the calm order', ending(twoLines, true, ['Meet at ten']), 'other text'],
    ['incorrect text with only a notice', ending(twoLines), 'wrong'],
  ])('gives the right verdict for %s', (_, result, verdict) => {
    expect(judge(story, defaultOrder, result, ending(both)).type).toBe(verdict);
  });

  it('accepts a merge warning on wrong text, but not on correct text', () => {
    const flagged = ending(twoLines, true, ['Meet at ten']);
    expect(judge(story, defaultOrder, flagged, flagged).type).toBe('marked');
    expect(judge({ ...story, right: [twoLines] }, defaultOrder, flagged, flagged).type).toBe('needless mark');
  });
});

describe('the word ledger', () => {
  it.each([
    ['accepts a text with all its words', 'Bakul Demot', [], []],
    ['accepts a conflict', `Bakul Dem\n${heading}\n> Bakul Demot\n`, [], []],
    ['finds a lost word', 'Bakul', ['Demot is lost'], []],
    ['finds a torn word', 'Bakul Demot mot', ['mot is torn'], []],
    ['counts a repeated word', 'Bakul Demot\nBakul', [], ['Bakul']],
    ['counts a stray word prefix', 'Bakul Demot\nDem', [], ['Dem']],
  ])('%s', (_, text, problems, repeated) => {
    const ledger = new Ledger(2);
    ledger.acknowledge(['Bakul', 'Demot']);
    expect(ledger.audit([text])).toEqual({ problems, repeated, words: 2 });
  });
});

it('a repeated word counts as flagged only if it is in a merge warning or a conflict', () => {
  const text = `Bakul Demot\n${heading}\n> Bakul Fisan\n\nDemot Gorul\nGorul Kemap\nKemap Lunit\nLunit`;
  expect(unmarkedWords(['Demot', 'Gorul', 'Kemap', 'Lunit'], [{ text, warnings: ['Gorul Kemap'] }])).toEqual(['Lunit']);
});
