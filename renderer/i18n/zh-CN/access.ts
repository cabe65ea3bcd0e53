import type { Messages } from '../en/index.ts';
import { list } from './grammar.ts';

export const accessZhCN: Messages['access'] = {
  invitesEnd: (invites, inviters) =>
    `${list(inviters)}发出的 ${invites} 个仍然有效的邀请也会结束。尚未加入的人需要新的链接。`,
  why: {
    question: (name) => `${name}的电脑现在怎么样了？`,
    lost: { name: '丢失或被盗', description: '阻止它，并结束所有邀请' },
    away: { name: '不在附近或已损坏', description: '无需批准即可重新加入' },
  },
  earlier: {
    blocked: '发出申请的电脑曾被阻止，可能已被盗。请确认它已回到主人手中，再同意加入。',
    removed: '发出申请的电脑此前已退出小组或被移除。',
  },
  oldLaptop: {
    question: '你的旧电脑现在怎么样了？',
    lost: { name: '丢失、被盗或已损坏', description: '取消它的访问权限，不再同步新内容' },
    kept: { name: '还在我手上', description: '保留它的访问权限' },
    mayReturn: {
      title: '你以前的电脑仍可重新加入。它是否已丢失或停用？',
      text: '移除之前，拿到它的人都能获得最新的笔记。你在上面写的内容仍算作你的。',
    },
  },
  replacement: {
    title: (name, laptop) => `${name}丢失了电脑“${laptop}”`,
    titleOfUnknown: (name) => `${name}丢失了一台电脑`,
    compare: '对方的新电脑上也是这些数字吗？',
    which: '丢失的是哪一台？',
    online: '目前在线',
    offline: '已离线',
    lockedOut: '已无法访问小组',
    lostIsOnline: '丢失的电脑目前在线。',
    effect: '替换后，丢失的电脑将无法再访问小组，新电脑随即加入。',
    approve: '替换',
    done: '丢失的电脑已无法访问小组。',
  },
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
  },
  rejoin: {
    approval: '这台电脑需要批准或新的邀请才能重新加入。',
    refused: (by) => `${by === '' ? '对方' : by}拒绝了你的申请。本机会保留原有的笔记。`,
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
