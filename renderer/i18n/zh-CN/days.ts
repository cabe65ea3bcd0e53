import type { datesEn, daysEn } from '../en/days.ts';

export const daysZhCN: typeof daysEn = {
  days: {
    bar: '每日笔记',
    goToToday: '回到今天',
    open: (day) => `打开${day}`,
    placeholder: '写下这一天的第一行。给一篇笔记加上 #template/daily 标签，就能把它用作每天的模板。',
    periods: { overdue: '已逾期', today: '今天', thisWeek: '本周', later: '以后', undated: '没有日期' },
    filters: '按编辑者和编辑时间筛选',
    chips: { mine: '我编辑过的', today: '今天', thisWeek: '本周', lastWeek: '上周' },
  },
  noteAddress: {
    forMembers: '要发给小组里的人？',
    forYourself: '要放进自己的日历？',
    copied: '已复制链接。小组成员可以用它打开这篇笔记。',
    copiedPrivate: '已复制链接。它只能在这台电脑上打开这篇笔记。',
    damaged: '这个笔记链接不完整，请重新复制。',
    otherGroup: '这台电脑不在这个链接所属的小组中。请向发送者索取邀请。',
    missing: '这台电脑上没有这篇笔记。它可能还没有同步过来，或者已被永久删除。',
  },
};

export const datesZhCN: typeof datesEn = {
  calendar: '日历',
  previousMonth: '上个月',
  nextMonth: '下个月',
  withNote: (day) => `${day}，有笔记`,
  pick: '选择日期…',
  due: (day) => `设为 ${day} 到期`,
};
