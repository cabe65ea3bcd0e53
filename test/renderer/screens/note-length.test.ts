import { expect, it } from 'vitest';
import { lengthOf } from '../../../renderer/screens/notes/note-length.ts';

it.each([
  ['', 0, 0],
  ['**Raft** 很好。', 3, 8],
  ['用Raft同步', 4, 7],
  ['---\ntags: a\n---\n# Plan\n\n1. [x] don’t [go](https://example.org)', 3, 12],
  ['{==nine==}{>>Ana · 2026-03-14T09:30:00Z · k3f9x2: Too early?<<} %%ask%%', 1, 4],
  ['|a|b|\n|-|-|\n|c|d|', 4, 6],
  ['cafe\u0301 👩‍💻', 1, 6],
])('%j has %i words and %i characters', (text, words, characters) => {
  expect(lengthOf(text)).toEqual({ words, characters });
});
