/** In pixels. */
const gap = 12;
const keptClear = 'main :is(input:not([type=checkbox]), textarea, select, [data-keep-clear])';

/** Shifts a relatively positioned element up until it covers no input field, and nothing marked `data-keep-clear`. */
export function liftAboveFields(element: HTMLElement): void {
  element.style.bottom = '0';
  const { left, right, top, bottom } = element.getBoundingClientRect();
  const fields = Array.from(document.querySelectorAll(keptClear))
    .map((field) => field.getBoundingClientRect())
    .filter((field) => field.left < right && field.right > left)
    .sort((a, b) => b.top - a.top);
  let lift = 0;
  for (const field of fields)
    if (field.top < bottom - lift && field.bottom > top - lift) lift = bottom - field.top + gap;
  // While a page is loading, the element is above the viewport.
  const spaceAbove = Math.max(0, top);
  element.style.bottom = `${Math.min(lift, spaceAbove)}px`;
}
