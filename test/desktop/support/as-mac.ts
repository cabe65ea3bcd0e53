/**
 * Implements the "Mac" condition. This script runs in the page before the app, makes it believe that it is on macOS,
 * and translates a test's keys into what a Mac user would press:
 *
 * | the test presses                              | the page sees |
 * | --------------------------------------------- | ------------- |
 * | Ctrl with ←, →, Backspace or Delete, by words | Option        |
 * | Ctrl with anything else                       | Cmd           |
 * | Alt with ← or →, for back and forward         | Cmd+Option    |
 * | Meta                                          | Ctrl          |
 *
 * The browser itself still sees the real keys, so copy and paste keep working.
 */
export const asMacScript = `{
  Object.defineProperty(navigator, 'platform', { value: 'MacIntel' });
  for (const { prototype } of [KeyboardEvent, MouseEvent]) {
    const [ctrl, alt, meta] = ['ctrlKey', 'altKey', 'metaKey'].map((name) => {
      const { get } = Object.getOwnPropertyDescriptor(prototype, name);
      return (event) => get.call(event);
    });
    const isSideways = ({ key }) => key === 'ArrowLeft' || key === 'ArrowRight';
    const isByWords = (event) => ctrl(event) && (isSideways(event) || event.key === 'Backspace' || event.key === 'Delete');
    Object.defineProperties(prototype, {
      ctrlKey: { get() { return meta(this); } },
      altKey: { get() { return alt(this) || isByWords(this); } },
      metaKey: { get() { return (ctrl(this) && !isByWords(this)) || (alt(this) && isSideways(this)); } },
    });
  }
}`;

/** Whether this run simulates macOS in its pages. */
export const simulatesMac = process.env['RAFTPAD_AS_MAC'] === 'true' && process.platform !== 'darwin';

/** Whether this run's pages behave as on macOS, real or simulated. */
export const isMac = simulatesMac || process.platform === 'darwin';
