import type { Messages } from '../en/index.ts';
import { list } from './grammar.ts';

export const accessZhCN: Messages['access'] = {
  endInvites: {
    room: (invites) => (invites === 1 ? '同时结束仍然有效的多人邀请' : `同时结束 ${invites} 个仍然有效的多人邀请`),
    single: (invites) =>
      invites === 1 ? '同时结束仍然有效的单台电脑邀请' : `同时结束 ${invites} 个仍然有效的单台电脑邀请`,
  },
  endInvitesHint: '被移除的电脑无法通过现有邀请重新加入，但持有链接的人仍可换用其他电脑或配置加入。',
  former: {
    since: (by, time) => `${by} 已排除部分电脑并继续使用（${time}）。`,
    mayReturn: '可以自行重新加入',
    needsApproval: '访客，需要批准或新的邀请',
    here: '当前在线',
    bar: '阻止…',
    barNamed: (name) => `阻止 ${name} 自行加入`,
    barAll: '全部阻止…',
    barTitle: (names) => `阻止 ${list(names)} 自行加入？`,
    barText: '被阻止的电脑会保留原有笔记，但需获得批准或新的邀请才能恢复同步。',
    barAction: '阻止',
    returned: (names) => `此后重新加入的电脑：${list(names)}。`,
    cameBack: (name) => `${name} 已回到小组`,
    guests: '访客需要批准或新的邀请才能重新加入。',
  },
  rejoin: {
    approval: '这台电脑需要批准或新的邀请才能重新加入。',
    refused: (by) => `${by} 拒绝了你的申请。本机会保留原有的笔记。`,
    invited: (inviter) => `本机此前已被小组排除，${inviter} 邀请你重新加入。你的修改会自动合并。`,
  },
  withheld: {
    notice: (title) => `对“${title}”的一些修改未被采纳`,
    noticeText: (names) => `${list(names)} 已被移出小组，这些修改可能是在那之后做的。`,
    origin: (names, time) => `未写入这篇笔记（${time}）：${list(names)} 已被移出小组，这些文字可能是在那之后写的。`,
    discardText: '只会从本机删除这段文字，其他人可自行决定是否保留。',
    logEntry: (title) => `已移除的电脑对“${title}”的修改未被采纳`,
  },
};
