/** 简体中文界面的全部文字。术语：成员、投票者、学习者、领导者、跟随者、候选者、任期、日志条目、索引、提交索引、法定多数、提案。 */
import type { ShownChange } from '../../cluster/shown-change.ts';
import type { Messages } from './en.ts';
import { filesZhCN } from './files-zh-CN.ts';
import { backupZhCN } from './backup-zh-CN.ts';
import { noticesZhCN } from './notices-zh-CN.ts';
import { closingZhCN } from './closing-zh-CN.ts';
import { shellZhCN } from './shell-zh-CN.ts';
import { windowZhCN } from './window-zh-CN.ts';
import { copiesZhCN } from './copies-zh-CN.ts';
import { editorZhCN } from './editor-zh-CN.ts';
import { imagesZhCN } from './images-zh-CN.ts';
import { presenceZhCN } from './presence-zh-CN.ts';
import { returnedNotesZhCN } from './returned-notes-zh-CN.ts';
import { historyZhCN } from './history-zh-CN.ts';
import { organizingZhCN } from './organizing-zh-CN.ts';
import { versionsZhCN } from './versions-zh-CN.ts';
import { inviteZhCN, joinZhCN } from './invite-zh-CN.ts';
import { failuresZhCN } from './failures-zh-CN.ts';
import { problemsZhCN } from './problems-zh-CN.ts';
import { recoveryZhCN } from './recovery-zh-CN.ts';
import { welcomeZhCN } from './welcome-zh-CN.ts';
import { labZhCN } from './lab-zh-CN.ts';
import { liveZhCN } from './live-zh-CN.ts';
import { networkZhCN } from './network-zh-CN.ts';
import { searchZhCN } from './search-zh-CN.ts';
import { settingsZhCN } from './settings-zh-CN.ts';

const number = (value: number): string => value.toLocaleString('zh-CN');
const list = (names: readonly string[]): string => new Intl.ListFormat('zh-CN').format(names);

export const zhCN: Messages = {
  app: {
    loading: '正在启动 Raftpad…',
    navigation: '界面',
    notes: '笔记',
    settings: '设置',
    back: '返回',
    light: '浅色',
    dark: '深色',
    cancel: '取消',
    close: '关闭',
    copy: '复制',
    copied: '已复制',
    tryAgain: '重试',
    loadingShort: '正在读取…',
    details: '技术细节',
  },

  ...problemsZhCN,

  welcome: welcomeZhCN,

  recovery: recoveryZhCN,
  window: windowZhCN,
  editor: editorZhCN,
  images: imagesZhCN,
  presence: presenceZhCN,
  history: historyZhCN,
  returnedNotes: returnedNotesZhCN,
  organizing: organizingZhCN,
  versions: versionsZhCN,

  search: searchZhCN,
  lab: labZhCN,
  live: liveZhCN,
  copies: copiesZhCN,
  closing: closingZhCN,
  ...shellZhCN,
  network: networkZhCN,
  notices: noticesZhCN,
  settings: settingsZhCN,
  backup: backupZhCN,
  files: filesZhCN,
  failures: failuresZhCN,

  invite: inviteZhCN,
  join: joinZhCN,

  notes: {
    list: '笔记列表',
    untitled: '无标题笔记',
    noText: '还没有内容',
    empty: '还没有笔记',
    none: '没有打开的笔记',
    title: '标题',
    text: '笔记正文',
    placeholder: '在这里书写，或输入 / 插入列表、标题和表格。',
    opening: '正在打开笔记…',
    reopening: '正在重新连接。可以继续输入，恢复后会自动发送。',
    failed: '没能打开这篇笔记。',
    unkept: '最近的修改只在这个窗口里：',
    refused: '刚才的修改已被撤销。',
    pendingMark: '已保存在这台电脑，还没有存到多数电脑',
    deleteAction: '删除',
    gone: '这篇笔记已被删除',
  },

  cluster: {
    standing: (voters, learners, spare) => {
      const who =
        learners === 0 ? `${number(voters)} 个投票者` : `${number(voters)} 个投票者，${number(learners)} 个暂无投票权`;
      if (voters === 1 && learners === 0) return `${who}：笔记只在这台电脑上。`;
      if (spare < 0) return `${who}：法定多数不可达。`;
      if (spare === 0) return `${who}：一个都不能突然离开。`;
      return `${who}：可以有 ${number(spare)} 个突然离开。`;
    },
    writable: '修改现在能到达法定多数。',
    notWritable: {
      'no-leader': '目前没有领导者：输入的内容先存在本机。',
      'leader-unreachable': '领导者不可达：在它回来之前，输入的内容先存在本机。',
      'no-room': '本机或太多其他电脑的磁盘没有空间：腾出空间之前，不接受新的内容。',
    },
    leave: '退出小组',
    leaveTitle: (cluster) => `退出${cluster}？`,
    leaveText: '这台电脑不再参与。笔记会留在数据目录的一个文件夹里，其他成员照常继续。',
    leaveLeader: '这台电脑现在是领导者：会先由另一台接任。',
    leaveWaiting: (edits) => `有 ${number(edits)} 处修改还在本机等待法定多数，其他成员将收不到它们。`,
    leaveLast: '这是最后一个成员，小组会随之结束。笔记会留在数据目录的一个文件夹里。',
    leaveAction: '退出',
    leaveForceText:
      '法定多数不可达，无法通知其他成员。如果仍要退出，他们会一直把这台电脑当作离线的成员，直到把它移除。',
    leaveForce: '仍要退出',
    members: '小组里的电脑',
    self: '本机',
    vote: '投票者',
    noVote: '无投票权',
    notConnected: '连接不上',
    differs: '笔记与多数不一致',
    diskFull: '磁盘已满',
    diskLow: '磁盘快满了',
    match: (matched, last) => `${number(matched)} / ${number(last)} 处修改`,
    matchUnknown: '还不清楚它的日志',
    sendingSnapshot: (percent) => `正在向它发送全部笔记：${percent} %`,
    receivingSnapshot: (percent) => `正在接收全部笔记：${percent} %`,
    snapshotOf: (name) => `${name}已有的笔记`,
    matchOf: (name) => `${name}已有的日志`,
    remove: '移除',
    removeNamed: (name) => `移除${name}`,
    removeTitle: (name) => `移除${name}？`,
    removeText: '它会停止参与并收到通知，它上面的笔记仍然保留，以后可以再次申请加入。',
    removeLeader: '它现在是领导者：会先由另一台电脑接任，大家可以继续书写。',
    removeAction: '移除',
    handOver: '移交领导权',
    handOverNamed: (name) => `移交领导权给${name}`,
    handOverHint: '领导者先让它的日志补齐，再由它领导。已写下的内容不会丢失。',
    handingOver: (name) => `正在把领导权移交给${name}…`,
    handedOver: (name) => `现在由${name}领导。`,
    takeOver: '接过领导权',
  },

  attendance: {
    resting: (names) => `${list(names)}已关闭，回来后恢复投票。`,
    silent: (names) => `${list(names)}没有音信，回来后恢复投票。`,
    missing: (names) => `${list(names)}不在，但仍算投票者。`,
    decidesHere: '现在由这台电脑单独决定：在另一台回来之前，新写的内容只在这台电脑上。',
    decidesThere: (name) => `现在由${name}单独决定：在另一台回来之前，新写的内容可能只在那台电脑上。`,
    waitsFor: (name) => `最后能写入的是${name}。它重新打开之前，你输入的内容先存在本机。`,
    closed: '已关闭',
    closing: '即将关闭',
    unheard: '没有音信，暂无投票权',
    returning: '已回来，追上进度后投票',
    stillCounts: '不在，仍算投票者',
    since: (time) => `自 ${time}`,
  },

  log: {
    noOp: (term) => `新的领导者开始任期 ${number(term)}`,
    configuration: (change: ShownChange, names) => {
      switch (change) {
        case 'create':
          return `${list(names)}新建了小组`;
        case 'recover':
          return `原来的法定多数已失去，${list(names)}继续运行`;
        case 'add-learner':
          return `${list(names)}加入，暂无投票权`;
        case 'promote':
          return `${list(names)}已追上进度，成为投票者`;
        case 'demote':
          return `${list(names)}留在小组里，但不再投票`;
        case 'resting':
          return `${list(names)}关闭，回来之前交出投票权`;
        case 'silent':
          return `${list(names)}没有音信，回来之前没有投票权`;
        case 'remove':
          return `${list(names)}不再是成员`;
      }
    },
    intended: (change, names) => {
      switch (change) {
        case 'demote':
          return `${list(names)}将不再投票`;
        case 'resting':
          return `${list(names)}关闭，将交出投票权`;
        case 'silent':
          return `${list(names)}没有音信，将失去投票权`;
        case 'remove':
          return `${list(names)}将离开`;
      }
    },
    also: (parts) => parts.join('；'),
    jointBegins: (what) => `小组正在变更：${what}`,
    jointEnds: (what) => `小组已变更：${what}`,
    jointHint: '这次变更结束之前，由旧投票者的多数和新投票者的多数共同决定。',
    createNote: (title) => `新建笔记“${title}”`,
    pinNote: (title, pinned) => `${pinned ? '置顶' : '取消置顶'}“${title}”`,
    renameNote: (title) => `笔记改名为“${title}”`,
    deleteNote: (title) => `删除笔记“${title}”`,
    editNote: (title, inserted, deleted) => {
      const removed = deleted === 0 ? '' : `删除 ${number(deleted)} 个字符`;
      return `${title}：${[inserted === '' ? '' : `“${inserted}”`, removed].filter((part) => part !== '').join('，')}`;
    },
    ownRegister: 'Raftpad 更新了小组的内部记录',
    setRegister: (name, bytes) => `寄存器 ${name} 设为 ${number(bytes)} 字节的值`,
    compareAndSetRegister: (name, bytes) => `寄存器 ${name} 比较后设为 ${number(bytes)} 字节的值`,
    introduceMember: (name) => `一个成员自称${name}`,
    nameCluster: (name) => `小组名为${name}`,
    invites: '邀请列表有变化',
    raiseFeatureLevel: (level) => `所有电脑都支持功能级别 ${level}，从此处开始使用`,
    digestMark: '所有电脑在此核对各自的笔记',
    digestReport: (mark, digest) => `它在第 ${mark} 条时的笔记：${digest}`,
    unknown: (bytes) => `一个本版本不认识的条目，${number(bytes)} 字节`,
  },
};
