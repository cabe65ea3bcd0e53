/** Key bindings for editing and navigation, and the rules that keep Markdown marks intact. */
import {
  deleteCharBackward,
  deleteCharForward,
  deleteGroupBackward,
  deleteGroupForward,
  deleteLineBoundaryBackward,
  deleteLineBoundaryForward,
  deleteToLineEnd,
  simplifySelection,
  splitLine,
  standardKeymap,
  transposeChars,
} from '@codemirror/commands';
import type { Extension } from '@codemirror/state';
import { keymap } from '@codemirror/view';
import type { Command, KeyBinding } from '@codemirror/view';
import { keepDetails } from '../../src/markdown/typing/details-tags.ts';
import { pairFences } from '../../src/markdown/typing/fences.ts';
import { dropHardBreaks } from '../../src/markdown/typing/hard-breaks.ts';
import { preserveNodeKinds } from '../../src/markdown/typing/preserve-node-kinds.ts';
import { keepMarks } from '../../src/markdown/typing/keep-marks.ts';
import { closeRemarks } from '../../src/markdown/typing/remark-pairs.ts';
import { typingFilters } from '../../src/markdown/typing/syntax.ts';
import { keepTypedText } from '../../src/markdown/typing/typed-text.ts';
import { formattingKeys } from './commands/formatting.ts';
import { deleteFrame, deleteLineMark, enterKeys, skipMarksBeforeDelete, skipRemarkMark } from './commands/line-keys.ts';
import { listKeys } from './commands/list-keys.ts';
import { moveKeys } from './commands/move-lines.ts';
import { inputRules } from './commands/input-rules.ts';
import { afterTags } from './marks/behind-tags.ts';
import { balancedClipboardMarks } from './marks/clipboard.ts';
import { inputMethods } from './marks/composition.ts';
import { cursorInText, edgeKeys } from './marks/cursor.ts';
import { drops } from './marks/drops.ts';
import { protectHiddenText } from './marks/hidden-text.ts';
import { tripleClick } from './marks/line-clicks.ts';
import { protectInContext } from './paste/plain-text.ts';
import { backspaceIntoTable, separateTextFromTable } from './tables/table-edges.ts';
import { tableKeys } from './tables/table-keys.ts';
import { redoOnce, undoOnce } from './undo-once.ts';

const backward = [skipRemarkMark(-1), backspaceIntoTable, deleteLineMark, deleteFrame(-1), skipMarksBeforeDelete(-1)];
const forward = [skipRemarkMark(1), deleteFrame(1), skipMarksBeforeDelete(1)];

/** Mark-aware commands to try before each of CodeMirror's delete commands. */
const beforeDeleting = new Map<Command, readonly Command[]>([
  [deleteCharBackward, backward],
  [deleteGroupBackward, backward],
  [deleteLineBoundaryBackward, backward],
  [deleteCharForward, forward],
  [deleteGroupForward, forward],
  [deleteLineBoundaryForward, forward],
  [deleteToLineEnd, forward],
]);

function adapted(command: Command): Command {
  // Disable Ctrl+T and Ctrl+O on macOS, which would transpose and split marks.
  if (command === transposeChars || command === splitLine) return () => true;
  const commands = [...(beforeDeleting.get(command) ?? []), command];
  return (view) => commands.some((each) => each(view));
}

/**
 * The platform's standard text field shortcuts. CodeMirror's `defaultKeymap` and `historyKeymap` are designed for code:
 * they duplicate lines, add cursors, undo on Ctrl+U, and bind combinations that type characters on some keyboard
 * layouts.
 */
const textFieldKeys: readonly KeyBinding[] = [
  ...standardKeymap.map(({ run, shift, ...binding }) => ({
    ...binding,
    ...(run && { run: adapted(run) }),
    ...(shift && { shift: adapted(shift) }),
  })),
  { key: 'Escape', run: simplifySelection },
  // These also work on the find bar's buttons, where they would otherwise undo the typing in its fields.
  { key: 'Mod-z', run: undoOnce, shift: redoOnce, scope: 'editor search-button', preventDefault: true },
  { win: 'Ctrl-y', linux: 'Ctrl-y', run: redoOnce, scope: 'editor search-button', preventDefault: true },
];

/** Transaction filters run in reverse order. */
const rules: Extension = [
  protectHiddenText,
  dropHardBreaks,
  preserveNodeKinds,
  separateTextFromTable,
  afterTags,
  pairFences,
  keepDetails,
  keepTypedText,
  protectInContext,
  keepMarks,
  closeRemarks,
  inputMethods,
  drops,
  inputRules,
  cursorInText,
  tripleClick,
  balancedClipboardMarks,
  keymap.of([...tableKeys, ...enterKeys, ...listKeys, ...edgeKeys, ...moveKeys, ...formattingKeys, ...textFieldKeys]),
];

export const editing: Extension = [rules, typingFilters.of(rules)];
