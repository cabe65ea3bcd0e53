import type { Messages } from '../en/index.ts';
import { list } from './grammar.ts';

export const accessZhCN: Messages['access'] = {
  endInvites: {
    room: (invites) => (invites === 1 ? '同时结束仍然有效的房间邀请' : `同时结束 ${invites} 个仍然有效的房间邀请`),
    single: (invites) =>
      invites === 1 ? '同时结束仍然有效的单台电脑邀请' : `同时结束 ${invites} 个仍然有效的单台电脑邀请`,
  },
  endInvitesHint: '仍然有效的邀请不会让被移除的电脑回来。但持有链接的人可以用另一台电脑或另一个配置加入。',
  former: {
    since: (by, time) => `${by} 在缺少部分电脑的情况下继续了（${time}）。`,
    mayReturn: '可以自行重新加入',
    needsApproval: '访客，需要批准或新的邀请',
    here: '现在在场',
    bar: '禁止…',
    barNamed: (name) => `禁止 ${name} 自行加入`,
    barAll: '全部禁止…',
    barTitle: (names) => `禁止 ${list(names)} 自行加入？`,
    barText: '被禁止的电脑保留原有的笔记。只有得到批准或新的邀请，它才能获得更新的笔记。',
    barAction: '禁止',
    returned: (names) => `此后回来的电脑：${list(names)}。`,
    cameBack: (name) => `${name} 已回到小组`,
    guests: '访客需要批准或新的邀请才能重新加入。',
  },
  rejoin: {
    approval: '这台电脑需要批准或新的邀请才能重新加入。',
    refused: (by) => `${by} 拒绝了。这台电脑保留原有的笔记。`,
    invited: (inviter) => `小组已在没有这台电脑的情况下继续，${inviter} 邀请它回来。你的修改会自动合并。`,
  },
  withheld: {
    notice: (title) => `对“${title}”的一些修改未被采纳`,
    noticeText: (names) => `${list(names)} 已被移出小组，这些修改可能是在那之后做的。`,
    origin: (names, time) => `未写入这篇笔记（${time}）：${list(names)} 已被移出小组，这些文字可能是在那之后写的。`,
    discardText: '这只会删除这台电脑上的这段文字。其他人各自决定。',
    logEntry: (title) => `已移除的电脑对“${title}”的修改未被采纳`,
  },
};
