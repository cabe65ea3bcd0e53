import { describe, expect, it } from 'vitest';
import { Ledger } from './days/ledger.ts';
import { judge } from './stories/judge.ts';
import { calmOrder } from './stories/orders.ts';
import type { Story } from './stories/story.ts';

const heading = '> **Bo · 2026-03-14 09:00**';

describe('the judge of stories', () => {
  const story: Story = {
    name: 'two times',
    base: 'Meet at nine\n',
    a: [{ after: 'at ', remove: 'nine', type: 'ten' }],
    b: [{ after: 'at ', remove: 'nine', type: 'eight' }],
    right: [],
    keep: ['at ten', 'at eight'],
  };
  const both = `Meet at ten\n${heading}\n> Meet at eight\n\n`;
  const ending = (text: string, isTold = true) => ({ text, isTold, fault: null, snapshotsSent: 0, trace: [] });

  it.each([
    ['two versions', ending(both), 'marked'],
    ['two versions in the other order', ending(`Meet at eight\n${heading}\n> Meet at ten\n\n`), 'marked'],
    ['two versions without a notice', ending(both, false), 'wrong'],
    ['a lost change', ending('Meet at ten\n'), 'wrong'],
    ['a version for a key', ending(`${both}${heading}\n> Meet at eigh\n\n`), 'wrong'],
    ['a repeated version', ending(`${both}${heading}\n> Meet at eight\n\n`), 'wrong'],
    ['other lines than in the calm return', ending('Meet at ten\nMeet at eight\n'), 'other text'],
  ])('judges %s', (_, result, verdict) => {
    expect(judge(story, calmOrder, result, ending(both)).type).toBe(verdict);
  });
});

describe('the ledger of words', () => {
  it.each([
    ['accepts all words', 'Bakul Demot', [], []],
    ['accepts two versions', `Bakul Dem\n${heading}\n> Bakul Demot\n`, [], []],
    ['finds a lost word', 'Bakul', ['Demot is lost'], []],
    ['finds a torn word', 'Bakul Demot mot', ['mot is torn'], []],
    ['counts a repeated word', 'Bakul Demot\nBakul', [], ['Bakul']],
    ['counts a stray beginning', 'Bakul Demot\nDem', [], ['Dem']],
  ])('%s', (_, text, problems, repeated) => {
    const ledger = new Ledger(2);
    ledger.acknowledge(['Bakul', 'Demot']);
    expect(ledger.audit([text])).toEqual({ problems, repeated, words: 2 });
  });
});
