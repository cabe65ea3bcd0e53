import { Text } from '@codemirror/state';
import { expect, it } from 'vitest';
import { isAtTag } from '../../src/markdown/tags/tag-at-cursor.ts';

/** `|` marks the cursor. */
function isAtWork(marked: string): boolean {
  const head = marked.indexOf('|');
  return isAtTag(Text.of(marked.replace('|', '').split('\n')), { anchor: head, head }, 'work');
}

const properties = (tags: string): string => `---\ntags: ${tags}\n---\nText`;

it.each([
  ...['#|work', 'a\n#wo|rk b', '#a #Work|', '#work-|', '#work/|', '#work/plan|', '**#work|**', '计划#work|'],
  ...['work|', '[a, wo|rk]', '[work |]', 'work pl|', '\n  - work|'].map(properties),
])('the tag in %j counts as still being typed', (marked) => {
  expect(isAtWork(marked)).toBe(true);
});

it.each([
  ...['|#work', '#work |', '#work.|', '#work\n|', '#works|', '#work #a|', 'work|'],
  ...['[work, |]', '[work]|', '[|a, work]'].map(properties),
])('the cursor has left the tag in %j', (marked) => {
  expect(isAtWork(marked)).toBe(false);
});
