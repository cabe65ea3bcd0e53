import { count } from './grammar.ts';

export const commentsEn = {
  thread: 'Comments on a passage',
  count: (threads: number) => `${count(threads, 'open comment', 'open comments')}.`,
  write: 'Add a comment',
  send: 'Comment',
  reply: 'Reply',
  unsent: (text: string) => `Not sent yet: ${text}`,
  edit: 'Edit this comment',
  save: 'Save',
  delete: 'Delete this comment',
  deleted: (undoKey: string) => `Deleted. ${undoKey} brings the comment back.`,
  open: (comments: number) => `Show ${count(comments, 'comment', 'comments')}`,
  resolve: 'Resolve',
  resolved: (undoKey: string) => `Resolved. ${undoKey} brings the comments back.`,
  resolvedMeanwhile: 'These comments were resolved meanwhile. What you send opens them again.',
  unsigned: 'Without a name',
  unseen: 'New comments',
  needsText:
    'No comment was started, so you are still typing in the note. Select text outside code blocks, formula blocks and properties.',
  inExport: 'Include comments',
  heading: 'Comments',
};
