/**
 * The condition "Mac". This script runs in a page before the app. The page then believes that it is on a Mac, and sees the keys of a
 * test as a person would press them there:
 *
 * | the test presses                              | the page sees |
 * | --------------------------------------------- | ------------- |
 * | Ctrl with ←, →, Backspace or Delete, by words | Option        |
 * | Ctrl with anything else                       | Cmd           |
 * | Alt with ← or →, for back and forward         | Cmd+Option    |
 * | Meta                                          | Ctrl          |
 *
 * The browser itself still sees the keys of its system, so it copies and pastes.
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

/** True if this run makes its pages believe that they are on a Mac. */
export const playsMac = process.env['RAFTPAD_AS_MAC'] === 'true' && process.platform !== 'darwin';

/** True if the pages of this run follow the design for macOS. */
export const isMac = playsMac || process.platform === 'darwin';
