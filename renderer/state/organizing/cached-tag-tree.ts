/** Caches the last tag tree, so that the sidebar can show it immediately while the member scans the notes. */
import type { Results, TagBranch } from '../../../src/api/contract.ts';
import { groupKey, remember, remembered } from '../../ui/window-memory.ts';

type TagTree = Results['tags.tree'];

export function cacheTagTree({ tags }: TagTree): void {
  remember(groupKey('last-tags'), tags);
}

/** Returns null if no tags are cached. */
export function cachedTagTree(): TagTree | null {
  const tags = remembered(groupKey('last-tags'));
  return areBranches(tags) && tags.length > 0 ? { tags, untagged: 0, isComplete: false } : null;
}

function areBranches(value: unknown): value is TagBranch[] {
  return Array.isArray(value) && value.every(isBranch);
}

function isBranch(value: unknown): boolean {
  const { tag, name, notes, children } = (value ?? {}) as Partial<Record<keyof TagBranch, unknown>>;
  return typeof tag === 'string' && typeof name === 'string' && typeof notes === 'number' && areBranches(children);
}
