import type { Extension } from '@codemirror/state';
import { commentsOnClipboard } from './clipboard.ts';
import { doubtsField } from './doubts.ts';
import { keepComments } from './keep-comments.ts';
import { activeField, draftsField, threadsField } from './threads.ts';
import { versionsField } from './two-versions.ts';

/** All that an editor needs to hold comments, without their look. */
export const comments: Extension = [
  threadsField,
  draftsField,
  doubtsField,
  versionsField,
  activeField,
  keepComments,
  commentsOnClipboard,
];
