import type { Regression } from './regression.ts';

/**
 * In the order of the draw, which also gave these commits.
 * No bug fix: 43db6498a, 9310931da, b8893d701 and f662dcb4d.
 */
export const editor: readonly Regression[] = [
  {
    name: 'A formula that defines a macro is rendered',
    commit: '2aa3557d5',
    file: 'src/markdown/formulas.ts',
    snippet: 'definesMacro.test(tex) || ',
    replacement: '',
    tests: [{ file: 'test/markdown/formulas.test.ts' }],
  },
  {
    name: 'Replacing arrows reveals a remark',
    commit: 'a389d3a46',
    file: 'renderer/editor/find/revealed-remarks.ts',
    snippet: 'mayHaveRemarks(query.search)',
    replacement: '/%%|<!--|-->/.test(query.search)',
    tests: [{ file: 'test/renderer/editor/replace-near-remarks.test.ts', title: 'refuses to show the remark' }],
  },
  {
    name: 'Text that is dragged in from another app loses its stars',
    commit: 'e3bad176e',
    file: 'renderer/editor/paste/pasted-content.ts',
    snippet: 'handlers, droppedText()]',
    replacement: 'handlers]',
    tests: [{ file: 'test/desktop/editor/ordinary-text.test.ts', title: 'dragged in from another app' }],
  },
  {
    name: '“For me” opens no card in a note that is still opening',
    commit: '3a423880f',
    file: 'renderer/review/Comments.svelte',
    snippet: 'let hasOpenedFound = false;',
    replacement: 'let hasOpenedFound = true;',
    tests: [{ file: 'test/desktop/notes/for-me.test.ts' }],
  },
  {
    name: 'After Enter in an empty item, the next line still belongs to the list',
    commit: '3ddc8c0c7',
    file: 'renderer/editor/commands/line-keys.ts',
    snippet: 'isInItemOrQuote(state, line.from - 1)',
    replacement: 'false',
    tests: [{ file: 'test/renderer/editor/keys.test.ts' }],
  },
  {
    name: 'A formatting button reveals the marks that it adds',
    commit: 'a8f8a5061',
    file: 'renderer/editor/preview/live-preview.ts',
    snippet: "each.isUserEvent('input.format')",
    replacement: 'false',
    tests: [{ file: 'test/desktop/editor/editor.test.ts', title: 'shows the toolbar only for a selection' }],
  },
  {
    name: 'A clicked task box shows no tick',
    commit: 'ba85f3db9',
    file: 'renderer/editor/preview/list-items.ts',
    snippet: 'if (!toggleTask(view, view.posAtDOM(element))) event',
    replacement: 'toggleTask(view, view.posAtDOM(element)); event',
    tests: [{ file: 'test/desktop/editor/editor.test.ts', title: 'ticks a task on click' }],
  },
  {
    name: 'An accepted suggestion that grew in two steps is suggested again',
    commit: '0fd0d8b3b',
    file: 'renderer/editor/suggesting/crossed-acceptance.ts',
    snippet: `      ...bare.splicesFor({ from: wording.from + from, to: wording.from + to, insert }),
      ...removalOf(suggestion.thread),
    ];
  });
  return splices.length === 0 ? null : ChangeSet.of(splices, doc.length);
}`,
    replacement: `      ...changedWords(base.doc, [wording]).flatMap((splice) => bare.splicesFor(splice)),
      ...removalOf(suggestion.thread),
    ];
  });
  return splices.length === 0 ? null : ChangeSet.of(splices, doc.length);
}
import { changedWords } from './text-changes.ts';`,
    tests: [{ file: 'test/renderer/editor/withheld-edits.test.ts', title: 'grew in two steps' }],
  },
  {
    name: 'An unsent comment loses its passage among the marks of other comments',
    commit: '1b8a7e913',
    file: 'renderer/editor/comments/kept-drafts.ts',
    snippet: 'criticMarksIn(state.doc.toString()).map(({ from, to }) => ({ from, to }))',
    replacement: '[]',
    tests: [{ file: 'test/renderer/editor/kept-drafts.test.ts' }],
  },
];
