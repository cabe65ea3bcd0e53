import type { Text } from '@codemirror/state';

/**
 * Returns a cached test of whether any lines of a text match. Versions of a text share most of their tree, so a keystroke
 * only tests the lines around it.
 */
export function lineTest(matches: (lines: string) => boolean): (text: Text) => boolean {
  const results = new WeakMap<Text, boolean>();
  return function test(text: Text): boolean {
    const result = results.get(text) ?? text.children?.some(test) ?? matches(text.toString());
    results.set(text, result);
    return result;
  };
}
