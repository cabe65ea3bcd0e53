import type { Regression } from './regression.ts';

/**
 * In the order of the draw, which also gave these commits.
 * No bug fix: b6b3a4cb8, 6ac2e34e4, f4fa034a4, 136c3af58, 9aad8f091, bbc61da14, d405c250c, d5d122044 and b80bfbc8a.
 * No longer exists: 34489dae7.
 */
export const sharing: readonly Regression[] = [
  {
    name: 'A link shares a note that is rescued after the bin was emptied',
    commit: 'e4f0dd191',
    file: 'src/notebook/sharing/held-notes.ts',
    snippet: '[...inBin, ...rescued]',
    replacement: 'inBin',
    tests: [{ file: 'test/virtual/visitors/held-notes.test.ts', title: 'if the bin is emptied' }],
  },
  {
    name: 'Hiding the table buttons scrolls a visitor’s cursor off the screen',
    commit: '307dbbc82',
    file: 'renderer/visitor-page/touch.css',
    snippet: `height: 0;
  border: 0;
  overflow: hidden;
  visibility: hidden;`,
    replacement: 'display: none;',
    tests: [{ file: 'test/desktop/visitors/visitor-touch.test.ts', title: 'when a panel replaces the table buttons' }],
  },
  {
    name: 'A visitor’s banner has a space between Chinese sentences',
    commit: '51e010834',
    file: 'renderer/visitor-page/frame/TopBar.svelte',
    snippet: "{t.sentences(isFull ? '' : t.mayHaveEnded, hasUnsent ? whereabouts : '')}",
    replacement: "\"{isFull ? '' : t.mayHaveEnded} {hasUnsent ? whereabouts : ''}\"",
    tests: [{ file: 'test/desktop/visitors/visitor-banners.test.ts' }],
  },
  {
    name: 'A long toast is cut off',
    commit: 'cacc18906',
    file: 'renderer/ui/feedback/Toast.svelte',
    snippet: 'overflow-wrap: anywhere;',
    replacement: 'overflow: hidden; text-overflow: ellipsis; white-space: nowrap;',
    tests: [{ file: 'test/desktop/notes/details.test.ts', title: 'a long toast wraps' }],
  },
  {
    name: 'A reader of a paused note is told to keep writing',
    commit: '9253b5860',
    file: 'renderer/visitor-page/note/NoteScreen.svelte',
    snippet: 'view === null || !visit.canComment ? closed',
    replacement: 'view === null ? closed',
    tests: [{ file: 'test/desktop/visitors/visitor-remarks.test.ts', title: 'pauses a read-only link' }],
  },
  {
    name: 'A note opens without the cards of comments that came while it was closed',
    commit: '1dc54ba14',
    file: 'renderer/review/Comments.svelte',
    snippet: '() => isOpening,',
    replacement: '() => false,',
    tests: [{ file: 'test/desktop/notes/details.test.ts', title: 'while its note was closed' }],
  },
  {
    name: 'A note that is deleted and restored at once stays hidden from visitors',
    commit: '5cbee991e',
    file: 'src/notebook/sharing/local-edit-sharing.ts',
    snippet: 'sharesRestoredNote(edit) && decisions.roundOf(link, note) > 0',
    replacement: 'false',
    tests: [{ file: 'test/virtual/visitors/restored-notes.test.ts' }],
  },
  {
    name: 'A visitor cannot type a word that starts with a protected tag',
    commit: 'f324627fe',
    file: 'src/visitors/rights/visitor-edits.ts',
    snippet: 'yield* reviewTyping(edit, check)',
    replacement: '{ ...(yield* check(changes)), correction: null }',
    tests: [{ file: 'test/virtual/visitors/unfinished-words.test.ts', title: 'passes through a protected tag' }],
  },
  {
    name: 'A visitor who can write can test a guess of a former title',
    commit: '2c8592e51',
    file: 'src/visitors/rights/visitor-note-links.ts',
    snippet: "view.link.access === 'read' ? [...view.openNotes] : []",
    replacement: '[...view.openNotes]',
    tests: [{ file: 'test/virtual/visitors/remarks.test.ts', title: 'cannot test a guess of a former title' }],
  },
];
