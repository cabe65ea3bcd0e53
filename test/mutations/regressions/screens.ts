import type { Regression } from './regression.ts';

/**
 * In the order of the draw, which also gave these commits.
 * No bug fix: 450c018d4.
 */
export const screens: readonly Regression[] = [
  {
    name: 'A Word review cannot be imported while suggesting',
    commit: '1693acc87',
    file: 'renderer/screens/files/import/ReviewImport.svelte',
    snippet: `const isApplied = applyStep(view, (state) =>
      commentTransaction(state, runToCompletion(rebaseReview(text, state.doc.toString(), plan.splices)) ?? []),
    );`,
    replacement: `const { state } = view;
    view.dispatch(commentTransaction(state, runToCompletion(rebaseReview(text, state.doc.toString(), plan.splices)) ?? []));
    const isApplied = view.state.doc.length !== state.doc.length;`,
    tests: [{ file: 'test/desktop/notes/import-export.test.ts', title: 'imported from a Word review' }],
  },
  {
    name: 'A note from a template does not get the cursor',
    commit: 'f43a06b17',
    file: 'renderer/screens/tags/TemplateDialog.svelte',
    snippet: 'focusEditorWhenReady(app, note, { cursor: firstBlankIn(text) });',
    replacement: '',
    tests: [{ file: 'test/desktop/notes/details.test.ts', title: 'made from a template' }],
  },
  {
    name: 'The notice about an outdated suggestion outlasts the next edit',
    commit: '1f1bc4771',
    file: 'renderer/screens/commands/suggestion-keys.ts',
    snippet: 'app.toast.showStep(t.outdated)',
    replacement: 'app.toast.show(t.outdated)',
    tests: [{ file: 'test/desktop/editor/review.test.ts' }],
  },
  {
    name: 'After a rejoin, the wrong notes are unread',
    commit: '52eb54d09',
    file: 'renderer/screens/group/recovery/Elsewhere.svelte',
    snippet: 'if (app.notes.notes !== null) app.unread.forgetIndexes(app.notes.notes);',
    replacement: '',
    tests: [{ file: 'test/desktop/group/rejoin-unread.test.ts' }],
  },
  {
    name: 'The log of an absent laptop is shown as empty',
    commit: '42a91a3c7',
    file: 'renderer/screens/raft/roles/RoleRow.svelte',
    snippet: 'member.matchIndex === 0 && !member.connected ? null : ',
    replacement: '',
    tests: [{ file: 'test/desktop/group/offline-members.test.ts' }],
  },
  {
    name: 'The lab’s top bar overflows a narrow window',
    commit: '846832c95',
    file: 'renderer/screens/raft/LabBar.svelte',
    snippet: 'flex-wrap: wrap;',
    replacement: '',
    tests: [{ file: 'test/desktop/lab/raft-panel.test.ts' }],
  },
  {
    name: 'The Chinese app writes a template’s dates in English',
    commit: 'b9c7b5c0c',
    file: 'renderer/state/organizing/templates.ts',
    snippet: "from 'moment/moment.js'",
    replacement: "from 'moment'",
    tests: [{ file: 'test/desktop/notes/tags-and-menus.test.ts', title: "dated in the app's language" }],
  },
  {
    name: 'The network page names a person once for each laptop',
    commit: '0cb0a184c',
    file: 'renderer/screens/group/network/connectivity-status.ts',
    snippet: '[...new Set(finding.names)]',
    replacement: 'finding.names',
    tests: [{ file: 'test/renderer/screens/group/network-names.test.ts' }],
  },
  {
    name: 'Typing in several places does not follow its line when that is moved',
    commit: '7ec2f40db',
    file: 'renderer/session/stranded-typing.ts',
    snippet: 'if (targets === undefined) return restore',
    replacement: 'if (targets === undefined || typing.gaps.length > 0) return restore',
    tests: [{ file: 'test/virtual/held-typing.test.ts', title: 'follow a moved line to two places' }],
  },
];
