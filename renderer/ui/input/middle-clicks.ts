/**
 * On Linux, releasing the middle button pastes the primary selection at the cursor, wherever the pointer is. This allows the
 * paste only if the press has placed the cursor: it was on editable text, and no link or control has handled it.
 */
export function guardMiddleClicks(): void {
  let pressOnText: MouseEvent | null = null;
  const pressed = (event: MouseEvent): void => {
    pressOnText = event.target instanceof Element && event.target.matches(':read-write') ? event : null;
  };
  const released = (event: MouseEvent): void => {
    if (isMiddleClick(event) && (pressOnText === null || pressOnText.defaultPrevented)) event.preventDefault();
  };
  addEventListener('mousedown', pressed, { capture: true });
  addEventListener('mouseup', released, { capture: true });
}

export function isMiddleClick({ button }: MouseEvent): boolean {
  return button === 1;
}
