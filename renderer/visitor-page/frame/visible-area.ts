/** In pixels. A phone in landscape is shorter and wider than this, and its keyboard leaves a height of about 130. */
const sideways = { height: 320, width: 560 };

/**
 * Sets `--visible-top` and `--visible-height` to the area above the keyboard, and `data-sideways` if that area is short
 * and wide. A media query wouldn't work, because the iPhone keyboard covers the page instead of resizing it.
 */
export function trackVisualViewport(page: HTMLElement): () => void {
  const listening = new AbortController();
  const area = window.visualViewport;
  const measure = (): void => {
    // Zooming makes the area smaller too, and must not change the layout.
    if (area === null || Math.abs(area.scale - 1) > 0.01) return;
    page.style.setProperty('--visible-top', `${area.offsetTop}px`);
    page.style.setProperty('--visible-height', `${area.height}px`);
    page.toggleAttribute('data-sideways', area.height < sideways.height && area.width >= sideways.width);
  };
  const showField = (): void => page.querySelector(':is(input, textarea):focus')?.scrollIntoView({ block: 'nearest' });
  measure();
  for (const type of ['resize', 'scroll']) area?.addEventListener(type, measure, { signal: listening.signal });
  area?.addEventListener('resize', showField, { signal: listening.signal });
  return () => listening.abort();
}
