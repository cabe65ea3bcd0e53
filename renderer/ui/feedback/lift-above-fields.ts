/** In pixels. */
const gap = 12;
const keptClear = 'main :is(input:not([type=checkbox]), textarea, select, [data-keep-clear])';

/**
 * Shifts a relatively positioned element up until it covers no input field, nothing marked `data-keep-clear`, and not
 * the line being typed.
 */
export function liftAboveFields(element: HTMLElement): void {
  element.style.bottom = '0';
  const { left, right, top, bottom, height } = element.getBoundingClientRect();
  const fields = Array.from(document.querySelectorAll(keptClear))
    .map((field) => field.getBoundingClientRect())
    .filter((field) => field.left < right && field.right > left)
    .concat(lineBeingTyped().filter((line) => line.top >= height + gap))
    .sort((a, b) => b.top - a.top);
  let lift = 0;
  for (const field of fields)
    if (field.top < bottom - lift && field.bottom > top - lift) lift = bottom - field.top + gap;
  // While a page is loading, the element is above the viewport.
  const spaceAbove = Math.max(0, top);
  element.style.bottom = `${Math.min(lift, spaceAbove)}px`;
}

/** Returns the cursor's box, if it is in an editor. */
function lineBeingTyped(): DOMRect[] {
  const { focusNode, focusOffset = 0 } = getSelection() ?? {};
  const parent = focusNode instanceof HTMLElement ? focusNode : focusNode?.parentElement;
  if (!focusNode || !parent?.isContentEditable) return [];
  const cursor = new Range();
  cursor.setStart(focusNode, focusOffset);
  // A cursor has no box of its own outside text, as on an empty line.
  const box = cursor.getClientRects()[0] ?? parent.closest('.cm-line')?.getBoundingClientRect();
  return box === undefined ? [] : [box];
}
