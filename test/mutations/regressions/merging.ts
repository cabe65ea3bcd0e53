import type { Regression } from './regression.ts';

/**
 * In the order of the draw, which also gave these commits.
 * No bug fix: 37ec301e8 and dbab72e7c. No longer exists: 44c24a0df.
 */
export const merging: readonly Regression[] = [
  {
    name: 'An untouched line inside a split line changes its author',
    commit: '69a0a3722',
    file: 'src/merge/passages/settle-passage.ts',
    snippet: 'editsByText([...lines[otherSide(first)], ...lines[first]])',
    replacement: 'editsByText(passage.places.flatMap((place) => sides.flatMap((side) => newLine(place, side) ?? [])))',
    tests: [{ file: 'test/merge/split-lines.test.ts', title: 'keeps its author' }],
  },
  {
    name: 'Choosing a side deletes a sentence whose words recur in another changed line',
    commit: '5d312d18d',
    file: 'src/merge/warnings/lossy-choices.ts',
    snippet: 'this.#add(`|${clause}|`, true);',
    replacement: '',
    tests: [{ file: 'test/merge/merge-warnings.test.ts', title: 'no choice deletes a sentence' }],
  },
  {
    name: 'A comment on a short passage moves to unrelated new text',
    commit: '5a4e2e158',
    file: 'src/markdown/review/find-passage.ts',
    snippet: 'if (added > 0 && keptNeighbours.length === 0 && kept <= commonWeight) return true;',
    replacement: '',
    tests: [{ file: 'test/merge/ignoring-comments.test.ts', title: 'does not move from the deleted item' }],
  },
  {
    name: 'An insertion is dropped if the other side’s ends the same way',
    commit: '55f9c3547',
    file: 'src/merge/words/change-groups.ts',
    snippet: 'if (hasWords(short) && long.startsWith(short)) {',
    replacement: `const startsAtEntry = separator.test(short) || /[.!?。！？]$/.test(long.slice(0, -short.length).trimEnd());
      if (hasWords(short) && long.endsWith(short) && startsAtEntry) return long;
      if (hasWords(short) && long.startsWith(short)) {`,
    tests: [{ file: 'test/merge/no-guesses.test.ts', title: 'an insertion is not dropped' }],
  },
  {
    name: 'The line IDs of a conflict from a join depend on who merges',
    commit: '21220f022',
    file: 'src/merge/lines/joins.ts',
    snippet: 'line.stamp === stamp ? derivedId(line.id, line.text) : ',
    replacement: '',
    tests: [{ file: 'test/merge/repeated-merges.test.ts', title: 'the same IDs to a conflict' }],
  },
  {
    name: 'A merge resolves a thread that was reopened',
    commit: 'ca2848894',
    file: 'src/merge/resolved-comments.ts',
    snippet: ' && histories.commonStepAfter(base) === undefined',
    replacement: '',
    tests: [{ file: 'test/merge/ignoring-comments.test.ts', title: 'a colleague has reopened it' }],
  },
  {
    name: 'Choosing opposite sides of a merge warning runs both texts together',
    commit: 'a544015ef',
    file: 'src/text/interference.ts',
    snippet: 'contestedWords(other, edits.changes, text).length > 0',
    replacement: 'false',
    tests: [{ file: 'test/virtual/crossing-decisions.test.ts', title: 'choosing opposite sides' }],
  },
  {
    name: 'A new line inside a split line changes its author',
    commit: '77e0a4ed7',
    file: 'src/merge/passages/settle-passage.ts',
    snippet: 'edit: authors.get(text) ?? edit,',
    replacement: 'edit,',
    tests: [{ file: 'test/merge/split-lines.test.ts', title: 'keeps its author' }],
  },
  {
    name: 'A merge outdates a suggestion in an empty first cell',
    commit: '5b3e32544',
    file: 'src/merge/passages/comments.ts',
    snippet: '(?: (?!\\|))?',
    replacement: ' ?',
    tests: [{ file: 'test/merge/ignoring-comments.test.ts', title: 'stays in the empty cell' }],
  },
];
