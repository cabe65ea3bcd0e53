import { describe, expect, it } from 'vitest';
import { claimClipboard } from '../../../renderer/editor/copy/clipboard-claim.ts';

describe('a copy whose pictures are still being encoded', () => {
  const clipboardWith = (text: string) => (written: string) => Promise.resolve(written === text);

  it.each(['copy', 'cut', 'blur', 'contextmenu'])('gives up on the visitor page after a %s event', async (type) => {
    const page = new EventTarget();
    const claim = claimClipboard(undefined, page);
    expect(await claim('Map')).toBe(true);
    page.dispatchEvent(new Event(type));
    expect(await claim('Map')).toBe(false);
  });

  it('continues while the user is in another app, unless they copy something there', async () => {
    const page = new EventTarget();
    const claim = claimClipboard(clipboardWith('Map'), page);
    page.dispatchEvent(new Event('blur'));
    expect(await claim('Map')).toBe(true);
    expect(await claimClipboard(clipboardWith('Lake'), page)('Map')).toBe(false);
  });

  it('gives way to a later copy with the same text', async () => {
    const page = new EventTarget();
    const first = claimClipboard(clipboardWith('Map'), page);
    const second = claimClipboard(clipboardWith('Map'), page);
    expect([await first('Map'), await second('Map')]).toEqual([false, true]);
  });
});
