/**
 * Chromium keeps one undo history for all fields of a page, so Undo could change a field that was edited earlier, such as
 * a note's title. This confines it to the focused field. The editor has a history of its own.
 */
export function guardFieldUndo(): void {
  const refuseElsewhere = (event: InputEvent): void => {
    if (!event.inputType.startsWith('history') || event.target === focusedField()) return;
    event.preventDefault();
    event.stopPropagation();
  };
  addEventListener('beforeinput', refuseElsewhere, { capture: true });
}

export function focusedField(): Element | null {
  return document.activeElement?.closest('input, textarea') ?? null;
}
