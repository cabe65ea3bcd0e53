import { afterEach, expect, it, vi } from 'vitest';
import { cachedTagTree, cacheTagTree } from '../../../renderer/state/organizing/cached-tag-tree.ts';
import { groupKey, remember, setStorageGroup } from '../../../renderer/ui/window-memory.ts';

afterEach(() => {
  setStorageGroup(null);
  vi.unstubAllGlobals();
});

it("a group's last tag tree is restored and marked incomplete, unless it is corrupt", () => {
  const stored = new Map<string, string>();
  vi.stubGlobal('localStorage', { getItem: stored.get.bind(stored), setItem: stored.set.bind(stored) });
  const child = { tag: 'trip/spain', name: 'Trip/Spain', notes: 1, children: [] };
  const tags = [{ tag: 'trip', name: 'Trip', notes: 2, children: [child] }];
  cacheTagTree({ tags, untagged: 3, isComplete: true });
  expect(cachedTagTree()).toMatchObject({ tags, isComplete: false });

  setStorageGroup('class');
  expect(cachedTagTree()).toBe(null);
  remember(groupKey('last-tags'), [{ ...child, children: [null] }]);
  expect(cachedTagTree()).toBe(null);
});
