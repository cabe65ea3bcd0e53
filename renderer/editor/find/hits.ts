import type { SearchQuery } from '@codemirror/search';
import type { EditorState } from '@codemirror/state';

export interface HitCount {
  /** The number of the selected hit, from 1. */
  readonly current: number | null;
  readonly total: number;
  /** The note has more than `total` hits. */
  readonly hasMore: boolean;
}

const mostHits = 9_999;

export function countHits(state: EditorState, query: SearchQuery): HitCount {
  const { main } = state.selection;
  const cursor = query.getCursor(state);
  let current: number | null = null;
  let total = 0;
  for (let hit = cursor.next(); hit.done !== true; hit = cursor.next()) {
    if (total === mostHits) return { current, total, hasMore: true };
    total += 1;
    if (hit.value.from === main.from && hit.value.to === main.to) current = total;
  }
  return { current, total, hasMore: false };
}

/** Returns the first hit from the start of the selection on, or else the first one of the note. */
export function nearestHit(state: EditorState, query: SearchQuery): { from: number; to: number } | null {
  for (const start of [state.selection.main.from, 0]) {
    const hit = query.getCursor(state, start).next();
    if (hit.done !== true) return hit.value;
  }
  return null;
}
