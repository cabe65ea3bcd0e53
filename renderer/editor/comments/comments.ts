import type { Extension } from '@codemirror/state';
import { commentsOnClipboard } from './clipboard.ts';
import { doubtsField } from './doubts.ts';
import { keepComments } from './keep-comments.ts';
import { activeField, draftsField, threadsField } from './threads.ts';

/** All that an editor needs to hold comments, without their look. */
export const comments: Extension = [
  threadsField,
  draftsField,
  doubtsField,
  activeField,
  keepComments,
  commentsOnClipboard,
];
