/**
 * Keeps a right-to-left name or title from reordering the sentence around it (Unicode Standard Annex 9). Other text is left
 * as it is. The marks are only for display, so call `withoutIsolation` before storing a sentence.
 */

const mayReorder = /[\p{Bidi_Control}\u0590-\u08ff\ufb1d-\ufdff\ufe70-\ufefc\u{10800}-\u{10fff}\u{1e800}-\u{1efff}]/u;
/**
 * LEFT-TO-RIGHT MARK and FIRST STRONG ISOLATE. The former keeps the sentence left-to-right wherever its first letter decides,
 * as in `dir="auto"` and system notifications.
 */
const start = '\u200e\u2068';
/** POP DIRECTIONAL ISOLATE. */
const end = '\u2069';
const ourMarks = /\u200e?\u2068|\u2069/g;

export const isolate = (text: string): string => (mayReorder.test(text) ? start + balanced(text) + end : text);

export const withoutIsolation = (text: string): string => text.replace(ourMarks, '');

/** Returns a copy of a catalogue in which every message isolates the strings that it is given. */
export function isolatingValues<Catalogue>(catalogue: Catalogue): Catalogue {
  return mapLeaves(catalogue, (message) => {
    if (typeof message !== 'function') return message;
    const format = message as (...values: unknown[]) => unknown;
    return (...values: unknown[]) =>
      format(...mapLeaves(values, (value) => (typeof value === 'string' ? isolate(value) : value)));
  });
}

function mapLeaves<Tree>(tree: Tree, map: (leaf: unknown) => unknown): Tree {
  if (Array.isArray(tree)) return tree.map((each: unknown) => mapLeaves(each, map)) as Tree;
  if (typeof tree !== 'object' || tree === null || Object.getPrototypeOf(tree) !== Object.prototype)
    return map(tree) as Tree;
  return Object.fromEntries(Object.entries(tree).map(([key, each]) => [key, mapLeaves(each, map)])) as Tree;
}

/** A file name can contain isolates of its own, which must neither end ours early nor outlast it. */
function balanced(text: string): string {
  let depth = 0;
  const paired = text.replace(/[\u2066-\u2069]/g, (mark) => {
    if (mark === end && depth === 0) return '';
    depth += mark === end ? -1 : 1;
    return mark;
  });
  return paired + end.repeat(depth);
}
