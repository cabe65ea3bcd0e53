import type { Extension } from '@codemirror/state';
import { commentsOnClipboard } from './clipboard.ts';
import { warningsField } from './merge-warnings.ts';
import { keepComments } from './keep-comments.ts';
import { activeField, draftsField, readingsField, threadsField } from './threads.ts';
import { conflictsField } from './conflicts.ts';

/**
 * Comment state and behaviour. The decorations are in `decorations.ts`.
 *
 * Threads are stored in the note's text as hidden CriticMarkup, so they sync, merge and undo like any other edit. These
 * extensions parse the threads, track unsent drafts and open questions, and keep the marks intact during editing.
 */
export const comments: Extension = [
  threadsField,
  readingsField,
  draftsField,
  warningsField,
  conflictsField,
  activeField,
  keepComments,
  commentsOnClipboard,
];
