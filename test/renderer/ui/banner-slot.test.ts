import { expect, it } from 'vitest';
import { BannerSlot } from '../../../renderer/ui/feedback/banner-slot.ts';

it('only the most urgent banner shows, and the others take their turns in order', () => {
  const slot = new BannerSlot();
  const ranks = { news: 'update', first: 'link-ends', second: 'link-ends', disk: 'trouble' } as const;
  const waiting = new Map(Object.entries(ranks).map(([banner, rank]) => [banner, slot.claim(banner, rank)]));
  for (const expected of ['disk', 'first', 'second', 'news']) {
    expect(Object.keys(ranks).filter((banner) => slot.shows(banner))).toEqual([expected]);
    waiting.get(expected)!();
  }
});

it.each(['backups', 'own-laptop', 'recovered-text'] as const)('an awaited update does not hide %s', (rank) => {
  const slot = new BannerSlot();
  slot.claim('update', 'awaited-update');
  slot.claim('other', rank);
  expect(slot.shows('other')).toBe(true);
});
