import type { Messages } from '../en/index.ts';
import type { Terms } from '../vocabulary.ts';
import { list } from '../zh-CN/grammar.ts';
import { labTermsZhCN } from './lab/zh-CN.ts';

export const termsZhCN: Terms<Messages> = {
  welcome: {
    nearby: { cannotFind: '找不到你的集群？', none: '附近还没有集群' },
    create: { title: '新建集群', term: '（这台电脑是第一个投票者）', name: '集群名称' },
    kept: '已退出的集群的笔记',
  },
  invite: {
    text: '第一台打开链接的电脑会直接成为成员，无需批准。请只交给要邀请的那个人。',
    reason: {
      'no-majority': () => '集群缺少多数派，无法让任何电脑加入。邀请稍后仍然有效。',
      'cluster-full': () => '集群的成员数已达上限，要先有一个退出。',
    },
  },
  lab: labTermsZhCN,
  live: {
    leads: (name, term) => `${name}是任期 ${term} 的领导者。`,
    upToDate: '所有成员都有已提交的条目。',
    noLeader: (term) => `任期 ${term} 没有已知的领导者。`,
    lostLeader: (name, leader, term) => `${name}失去了领导者${leader}，请求任期 ${term} 的预投票。`,
    knowsNoLeader: (name, term) => `${name}不知道谁是领导者，请求任期 ${term} 的预投票。`,
    alone: '集群没有其他成员。',
    outOfReach: '不可达',
    learner: '学习者',
    entries: '最近的条目',
    entry: '一个条目',
    charts: { majority: '提交延迟', commands: '每秒命令数', disk: '磁盘延迟' },
  },
  people: {
    safety: {
      tooFew: () => '在线的电脑太少。你可以继续编辑，更多电脑上线后内容才算安全保存。',
      noSpare: () => '修改可以安全保存。如果再有电脑掉线，新的修改可能要等它上线。',
    },
  },
  cluster: {
    members: '成员',
    leave: '退出集群',
    noVote: '学习者',
    match: (matched, last) => `条目 ${matched} / ${last}`,
    sendingSnapshot: (percent) => `正在向它发送快照：${percent} %`,
    receivingSnapshot: (percent) => `正在接收快照：${percent} %`,
  },
  log: {
    jointBegins: (what) => `联合配置：${what}`,
    jointEnds: (what) => `联合配置结束：${what}`,
  },
  repair: {
    what: {
      log: '这台电脑上的日志损坏了。',
      snapshot: '这台电脑上的快照损坏了。',
      notes: '这台电脑的状态机与其他电脑不一致。',
    },
    meanwhile: '重新收到日志之前，它不参与投票。未提交的修改会随后发送。',
  },
  progress: {
    noMajority: (by) => `${by}有回应，但没有多数派。请在其他投票者上打开 Raftpad，之后会自动继续。`,
  },
  condition: { otherDisksFullText: '磁盘空间充足的成员未过半数，无法写入新的日志条目。你的修改会暂存在本机。' },
  recovery: {
    lost: (missing) => (missing.length === 0 ? '没有多数派' : `没有多数派：${list(missing)}不在线`),
    lostText: '现在无法提交任何内容。你的修改保留在这里，直到有多数派。',
    lostTogether: '现在无法提交任何内容。在有多数派之前，相连的成员共享草稿。',
    goneText: '这台电脑可以用它现有的日志，作为唯一的投票者开始集群的新纪元。',
    complete: '多数派已恢复',
    completeText: '你的修改正在提交。',
  },
  copies: {
    waiting: (notes) => `有 ${notes} 篇笔记里的修改还没有提交，用下划线标出。`,
    hasWaiting: '未提交',
  },
  failures: {
    'no-majority': '没有多数派，因此没有提交任何更改。等更多投票者上线后再试。',
    'not-a-voter': '那台电脑还没有投票权，不能领导。它的日志要先补齐。',
    'successor-behind': '那台电脑的日志还落后。请稍后再试。',
    'not-elected': '那台电脑没能及时赢得选举。请再试一次，或另选一台。',
  },
};
