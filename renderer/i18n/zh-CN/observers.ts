import type { observersEn } from '../en/observers.ts';
import { list } from './grammar.ts';

export const observersZhCN: typeof observersEn = {
  choice: '访客参与决定',
  choiceOff: '访客和大家一样写作，但没有投票权，可以直接离开。',
  choiceOn: '适合讲解 Raft 的课堂。访客可以邀请和移除电脑；在你移除他们之前，小组需要他们在场。',
  unsupported: (names) => `在${list(names)}更新 Raftpad 之前，这个小组的访客有投票权。请在他们离开前移除他们。`,

  role: '访客，无投票权',
  roleAway: '访客，不在',
  others: (guests) => `${guests} 位访客没有投票权，可以随时来去。`,
  self: '这台电脑是访客：你可以写作，但不能邀请或移除别人。',
  decidesHere: '由这台电脑单独决定。',
  decidesThere: (name) => `由${name}单独决定。`,
  waitsFor: (name) => `${name}不在。你可以继续写，等那台电脑回来，文字就安全了。`,

  savedOn: (holders) => `已保存在 ${holders} 台电脑上`,
  safeHint: '有投票权的电脑已确认这段文字。访客不计在内。',
  waitingHint: '在场的人都可以继续写。足够多有投票权的电脑收到后，文字就安全了。访客不计在内。',

  offerText: '他们没有投票权，每次回来都会收到全部笔记。',
  removeReason: '被移除的访客不会再收到修改。他们的邀请也会同时结束。',
  leaveText: '这台电脑是访客，可以直接离开。笔记会留在数据目录的一个文件夹里。',
  leaveHost: '剩下的都是访客，所以小组会结束。每台电脑都会保留一份笔记。',

  bin: '这台电脑是访客。只有有投票权的电脑才能清空回收站。',
  deleted: (guest, title) => `${guest} 删除了“${title}”`,
  deletedText: '这位访客把笔记放进了回收站。你可以恢复它及其历史。',

  absent: {
    full: '小组已满。',
    outdated: '小组的更新在等待不在场的访客。',
    text: (guests) => `有 ${guests} 位访客不在。`,
    ask: '移除不在的访客…',
    title: (guests) => `移除 ${guests} 位不在的访客？`,
    kept: '他们会保留一份笔记，需要新的邀请才能回来。',
  },

  own: {
    text: '访客不能接着运行这个小组，但你可以用这台电脑上的笔记新建自己的小组。',
    ask: '新建小组…',
    title: (group) => `用${group}的笔记新建小组？`,
    leaves: (group) => `这台电脑会离开${group}。其他人留在原来的小组，不会再收到你的修改。`,
    name: '新小组的名称',
    action: '新建小组',
  },
};
