/**
 * Sets `--visible-top` and `--visible-height` to the part of the screen above the keyboard. The keyboard of an iPhone covers the page
 * instead of making it smaller.
 */
export function followVisibleArea({ style }: HTMLElement): () => void {
  const listening = new AbortController();
  const area = window.visualViewport;
  const measure = (): void => {
    // Zooming makes the area smaller too, and must not change the layout.
    if (area === null || Math.abs(area.scale - 1) > 0.01) return;
    style.setProperty('--visible-top', `${area.offsetTop}px`);
    style.setProperty('--visible-height', `${area.height}px`);
  };
  for (const type of ['resize', 'scroll']) area?.addEventListener(type, measure, { signal: listening.signal });
  return () => listening.abort();
}
