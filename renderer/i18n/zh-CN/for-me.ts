import type { forMeEn } from '../en/for-me.ts';

export const forMeZhCN: typeof forMeEn = {
  forMe: {
    mine: '我的任务',
    mentions: '提及和回复',
    others: '其他未完成的任务',
    reading: '正在读取较早的笔记…',
    empty: '现在没有需要你处理的事。',
    emptyHint: (name) => `所有笔记中未完成的任务，以及写有 @${name} 的行，都会显示在这里。`,
    more: (hidden) => `显示更多（${hidden}）`,
    ticked: (task) => `已完成：${task}`,
    overdue: '已逾期',
    wrote: { comment: (name) => `${name} 评论`, reply: (name) => `${name} 回复` },
    people: '成员',
    unread: '其他人修改过',
    notify: '有人提到我时通知我',
    notifyHint: '有人写下 @ 和你的名字时，通知一次。',
  },
  space: {
    title: '图片和文件',
    used: (used, limit, files) => `${files} 个文件，已用 ${used}，共 ${limit}`,
    hint: '要释放空间，请删除带有大文件的笔记并清空回收站。只从笔记中删掉的文件仍保留在它的历史里。',
    largest: '最大的文件',
    inNoNote: '不在现有的笔记中',
    freeing: (size) => `已清空的笔记还有 ${size} 的文件没有释放。`,
    away: (names) => `正在等待 ${names} 确认没有草稿需要它们。`,
    outdated: (names) => `这些电脑上的 Raftpad 太旧，无法确认：${names}。`,
    needs: (names) => `这些电脑的草稿或窗口仍在显示其中一些文件：${names}。`,
    stopWaiting: '不再等待…',
    stopTitle: '不再等待，直接释放空间？',
    stopWarning: (names) =>
      `没有回答的电脑（${names}）只保留它已经有的文件。如果它的草稿还需要其中别的文件，那个文件将永远丢失。`,
    stopAction: '释放空间',
  },
  sidebarRail: '已隐藏的侧边栏',
};
