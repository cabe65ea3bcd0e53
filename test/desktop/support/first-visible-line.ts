import type { DesktopApp } from './desktop.ts';

/** Returns the topmost visible line, and its offset in pixels from the top of the editor. */
export function firstVisibleLine({ page }: DesktopApp): Promise<{ text: string; at: number }> {
  return page.evaluate<{ text: string; at: number }>(`(() => {
    const { top } = document.querySelector('.cm-scroller').getBoundingClientRect();
    const lines = [...document.querySelectorAll('.cm-line')];
    const line = lines.find((each) => each.getBoundingClientRect().bottom > top + 1);
    return { text: line.textContent, at: Math.round(line.getBoundingClientRect().top - top) };
  })()`);
}
