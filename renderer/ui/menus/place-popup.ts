/** The space between a pop-up and the edge of the viewport, in pixels. */
const marginPx = 8;
const buttonGapPx = 6;

/**
 * Moves a pop-up's top left corner as close to a point as the viewport allows. The limits are in CSS, so they still hold
 * when the pop-up grows or the phone turns. Its styles can add their own with `--widest` and `--tallest`.
 */
export function placePopup(popup: HTMLElement, x: number, y: number): void {
  const left = Math.max(marginPx, Math.round(x));
  const top = Math.max(marginPx, Math.round(y));
  Object.assign(popup.style, {
    left: `${left}px`,
    top: `${top}px`,
    maxWidth: `min(var(--widest, 100vw), 100vw - ${2 * marginPx}px)`,
    maxHeight: `min(var(--tallest, 100dvh), 100dvh - ${2 * marginPx}px)`,
    // These percentages refer to the pop-up's own size.
    translate: `min(0px, 100vw - ${left + marginPx}px - 100%) min(0px, 100dvh - ${top + marginPx}px - 100%)`,
  });
}

/** Puts a pop-up below its button if it fits there, and otherwise on the side with more room. */
export function placeAtButton(popup: HTMLElement, button: HTMLElement): void {
  const { top, right, bottom } = button.getBoundingClientRect();
  const below = innerHeight - bottom - buttonGapPx - marginPx;
  const above = top - buttonGapPx - marginPx;
  const isBelow = popup.scrollHeight <= below || below >= above;
  const height = Math.min(popup.scrollHeight, above);
  popup.style.setProperty('--tallest', `${isBelow ? below : above}px`);
  placePopup(popup, right - popup.offsetWidth, isBelow ? bottom + buttonGapPx : top - buttonGapPx - height);
}
