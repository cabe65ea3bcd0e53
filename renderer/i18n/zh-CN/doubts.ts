import type { doubtsEn } from '../en/doubts.ts';

export const doubtsZhCN: typeof doubtsEn = {
  title: '请看一下此处',
  joined: '这里由断开期间的两处修改合并而成。',
  placed: '断开期间，周围的内容被修改了。它放在这里还合适吗？',
  isCut: '文字太长，卡片中无法完整显示。完整内容在历史记录中。',
  unknown: '某人',
  withoutLine: '没有这一行',
  take: '采用这个',
  takeOf: (name) => `采用这个：${name} 写的内容`,
  remove: '删除这一行',
  keep: '保持现状',
  taken: (undoKey) => `已替换。按 ${undoKey} 可恢复合并后的文字。`,
  kept: '已保持现状。所有人都不会再看到这个标记。',
  count: (doubts) => `${doubts} 处待确认`,
  forMe: '待确认的合并内容',
  mergedFrom: (names) => `${names.join(' 和 ')} 都修改过`,
  logEntry: (title) => `已确认“${title}”中的一处合并内容`,
};
