import { withoutIsolation } from '../../../src/api/shared/isolation.ts';

/** Keeps the marks around right-to-left names off the clipboard. Fields and notes hold the user's own text, which is copied as it is. */
export function copyWithoutIsolation(): void {
  window.addEventListener('copy', (event) => {
    const isField = event.target instanceof HTMLInputElement || event.target instanceof HTMLTextAreaElement;
    if (event.defaultPrevented || isField) return;
    const selected = getSelection()?.toString() ?? '';
    const plain = withoutIsolation(selected);
    if (plain === selected) return;
    event.clipboardData?.setData('text/plain', plain);
    event.preventDefault();
  });
}
