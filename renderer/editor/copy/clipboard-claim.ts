/** Pictures take a moment to encode, so a copy may be finished late. It must never replace what the user has copied since. */

/** Resolves to false if the clipboard no longer has this text. Otherwise, it lets the page copy without a keystroke. */
export type MayCopyAgain = (text: string) => Promise<boolean>;

/** Resolves to whether the clipboard still has the copy that wrote this plain text. */
export type ClipboardClaim = (written: string) => Promise<boolean>;

/** Stands for a picture that has no caption, or is still being encoded. */
export const picturePlaceholder = '[🖼]';

let latest: AbortController | undefined;

/**
 * Call this on each copy. The claim ends with the next one, also in a form field. A page that can't ask about the clipboard
 * gives up as soon as the user could copy without its knowledge.
 */
export function claimClipboard(mayCopyAgain?: MayCopyAgain, page: EventTarget = window): ClipboardClaim {
  latest?.abort();
  const claim = new AbortController();
  const { signal } = claim;
  const end = (): void => claim.abort();
  latest = claim;
  for (const type of ['copy', 'cut']) page.addEventListener(type, end, { signal, capture: true });
  if (mayCopyAgain === undefined)
    for (const type of ['blur', 'contextmenu']) page.addEventListener(type, end, { signal });
  return async (written) => ((await mayCopyAgain?.(written)) ?? true) && !signal.aborted;
}
