import { sharedFolders } from '../../../src/api/shell/groups.ts';
import type { groupsEn } from '../en/groups.ts';

export const groupsZhCN: typeof groupsEn = {
  menu: '小组',
  menuNeedsYou: '小组：另一个小组需要你处理',
  needsYou: '需要你处理',
  former: '归档笔记',
  unnamed: '尚未打开的小组',
  left: (group) => `你已退出${group}。归档笔记在「小组」菜单里。`,
  full: `这台电脑加入的小组已达上限（${sharedFolders.length} 个）。请先退出一个。`,
  joinsBeside: '你的其他笔记保持不变，这个小组看不到它们。',

  private: '私人笔记',
  justWrite: '直接开始写',
  justWriteHint: '（私人笔记，只在这台电脑上）',
  onlyHere: '只在这台电脑上',
  privateLead: '私人笔记不会通过网络传输，其他电脑上没有副本。设置里的自动备份可以保护它们。',
  notEncrypted: '私人笔记未加密，任何能访问你文件的人都可以查看。',
  firstPrivate: '你的私人笔记',
  writeFirst: '写一篇笔记',
  privateName: '你在评论中的名字',
  pinPrivate: '置顶',
  copied: {
    title: '你的私人笔记来自另一台电脑',
    text: '恢复笔记及其历史和文件，然后在这里继续写。另一台电脑上的笔记不受影响。',
    restore: '恢复我的笔记',
    startEmpty: '不恢复，重新开始',
  },

  unkept: {
    text: '这些文字仅存在于此窗口中。请在切换前复制下来。',
    stay: '留在这里',
    proceed: '放弃并切换',
  },
  importing: {
    title: '在导入期间切换？',
    text: '导入会继续进行，但你将无法查看列出未导入内容的报告。',
    proceed: '切换',
  },
  guestsIn: (group) => `这些访客在${group}里。`,

  oneNote: (title) => `“${title}”`,
  severalNotes: (notes) => ` ${notes} 篇笔记`,
  copyOrMove: '复制或移动',
  copy: {
    title: (subject) => `把${subject}复制到`,
    action: '复制',
    busy: '正在复制…',
  },
  move: {
    title: (subject) => `把${subject}移动到`,
    action: '移动',
    busy: '正在移动…',
  },
  outcomes: {
    copied: (group) => `已复制到${group}。`,
    moved: (group) => `已移动到${group}。`,
    changed: (group) => `已复制到${group}。有人刚刚修改了原笔记，所以它仍留在这里。`,
    undeleted: (group) => `已复制到${group}。这里的原笔记未能删除。`,
  },
  movedAway: {
    title: '这篇笔记已被移走',
    text: (by) => `${by === null ? '你' : `${by} `}已把它移到其他小组或私人笔记。在这里恢复会多出一份副本。`,
    inBin: (by, time) => `${by ?? '你'}${time === null ? '刚刚' : `于${time}`}移走了这篇笔记`,
    link: (title) => `“${title}”已从这里移走`,
    byGuest: (guest, title) => `${guest} 把“${title}”移出了这个小组`,
  },
  notMoved: '没有移动任何内容。所有笔记都还在这里。',
  target: '目标',
  everyoneReads: '这个小组的所有人都能阅读',
  noTarget: '这台电脑还不在任何小组里。请在“私人笔记”旁的菜单中选择“加入或创建小组…”。',
  included: '包含文字、未关闭的评论、图片和文件。',
  duplicated: '已创建副本。',
  staysBehind: {
    sentence: (parts) => `不包含：${parts}。`,
    parts: {
      history: '历史记录',
      closedThreads: '已关闭的评论',
      warnings: '待检查的合并',
      lineAuthors: '每行的作者',
      formerTitles: '曾用标题',
      changedAtMs: '日期',
      pinned: '置顶状态',
    },
  },
  originalInBin: (group) => `原笔记会放进${group}的回收站，那里的所有人都能恢复它。`,
  originalInOwnBin: '原笔记会放进私人笔记的回收站。',
  show: '查看',

  search: '搜索其他小组',
  searching: '正在搜索…',
  nothingFound: '未找到结果',
};
