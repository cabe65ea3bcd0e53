import { diffArrays } from 'diff';

export interface RenderedRow {
  readonly key: string;
  readonly isVisible: boolean;
}

/**
 * Chooses the row that must keep its place on the screen when a list changes to `keys`: the first visible one that is
 * neither removed nor moved past its neighbours. Returns undefined if most of the visible rows are, as after sorting.
 */
export function scrollAnchorOf<Row extends RenderedRow>(
  rows: readonly Row[],
  keys: readonly string[],
): Row | undefined {
  const before = rows.map(({ key }) => key);
  const rendered = new Set(before);
  const after = keys.filter((key) => rendered.has(key));
  const unmoved = new Set(
    diffArrays(before, after).flatMap(({ added, removed, value }) => (added || removed ? [] : value)),
  );
  const visible = rows.filter(({ isVisible }) => isVisible);
  const candidates = visible.filter(({ key }) => unmoved.has(key));
  return 2 * candidates.length >= visible.length ? candidates[0] : undefined;
}
