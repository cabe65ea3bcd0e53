import type { commentsEn } from '../en/comments.ts';

export const commentsZhCN: typeof commentsEn = {
  thread: '这段文字的评论',
  count: (threads) => `${threads} 条未解决的评论。`,
  write: '添加评论',
  send: '评论',
  reply: '回复',
  unsent: (text) => `尚未发送：${text}`,
  edit: '编辑这条评论',
  save: '保存',
  delete: '删除这条评论',
  deleted: (undoKey) => `已删除。按 ${undoKey} 可恢复评论。`,
  open: (comments) => `显示 ${comments} 条评论`,
  resolve: '标记为已解决',
  resolved: (undoKey) => `已解决。按 ${undoKey} 可恢复评论。`,
  resolvedMeanwhile: '这些评论刚被标记为已解决。发送后会重新打开。',
  unsigned: '未署名',
  unseen: '有新评论',
  needsText: '未能添加评论，现在输入的文字仍会写入笔记。请选择代码块、公式块和属性以外的文字。',
  inExport: '包含评论',
  heading: '评论',
};
