import { checkedRules, figure2Rules, type CheckedRule, type DamageKind, type Demands } from '../rules.ts';

const ruleTexts: Readonly<Record<CheckedRule, string>> = {
  'persistent-state': '响应 RPC 之前先保存 currentTerm、votedFor 和日志，崩溃后用它们启动。',
  'current-term': 'currentTerm 从不降低。',
  'voted-for': 'votedFor 是在当前任期得到这一票的候选者。',
  'match-index': 'matchIndex 是已知跟随者拥有的最后一个条目。每次当选后它从 0 开始。',
  'request-vote-arguments': '候选者发送自己的任期和 id，以及最后一个条目的索引和任期。',
  'request-vote-results': '返回响应，其中带有 currentTerm。',
  'request-vote-1': '拒绝较早任期的请求。',
  'request-vote-2': '每个任期里，把票投给第一个日志至少和你一样新的候选者，不再投给别人。',
  'append-entries-arguments': '领导者发送自己的任期、id、commitIndex、一段日志，以及这段日志前一个条目的索引和任期。',
  'append-entries-results': '返回响应，其中带有 currentTerm。',
  'append-entries-1': '拒绝较早任期的请求。',
  'append-entries-2': '如果日志在 prevLogIndex 处有任期为 prevLogTerm 的条目就接受，否则拒绝。',
  'append-entries-3': '删除与新条目冲突的条目及其后的所有条目，别的都不删。',
  'append-entries-4': '追加日志里还没有的新条目。',
  'append-entries-5': '把 commitIndex 提高到 leaderCommit，但不超过请求里的最后一个条目。',
  'all-servers-1': '按日志顺序应用每个已提交的条目，每个只应用一次。',
  'all-servers-2': '请求或响应的任期更大时，采用这个任期，成为跟随者。任期相同或更小不是这样做的理由。',
  followers: '服务器启动时是跟随者，收到领导者的消息就重置选举计时器，计时器走完就发起选举。',
  'candidates-1': '发起选举时，增加 currentTerm，投票给自己，重置选举计时器，并向其他所有服务器请求投票。',
  'candidates-2': '在当前任期得到多数选票后，才成为领导者。',
  'candidates-3': '收到本任期领导者的 AppendEntries 时，成为跟随者。',
  'leaders-1': '只有领导者发送 AppendEntries，并把它作为心跳重复发送。',
  'leaders-2': '把命令连同 currentTerm 追加到自己的日志。',
  'leaders-3':
    '持续向每个跟随者发送它缺少的条目。成功后，把 matchIndex 设为那个请求的最后一个条目。被拒绝后，降低 nextIndex 并重试。',
  'leaders-4': '一旦确知多数服务器已存好 currentTerm 的某个条目，就把 commitIndex 提高到它。副本不足时绝不提交。',
  'leaders-4-term': '只对 currentTerm 的条目计算副本数。更早的条目随它一起提交。',
  compaction: '恰好丢弃到给定索引为止的条目。把最后一个条目的索引和任期同数据一起保留。',
  'snapshot-saving': '把新快照和缩短后的日志一起保存，崩溃后用两者启动。',
  'snapshot-sending': '跟随者需要已丢弃的条目时，向它发送快照。收到响应后，从那个请求的快照之后继续。',
  'install-snapshot-arguments': '领导者发送自己的任期、id、快照，以及快照中最后一个条目的索引和任期。',
  'install-snapshot-results': '返回响应，其中带有 currentTerm。',
  'install-snapshot-1': '不安装较早任期的请求里的快照。',
  'install-snapshot-5': '除非已有快照中的条目，否则先接收快照再响应。绝不退回更旧的快照。',
  'install-snapshot-6': '如果日志里有快照的最后一个条目，就保留它之后的条目。',
  'install-snapshot-7': '如果日志里没有快照的最后一个条目，就丢弃整个日志。',
  'install-snapshot-8': '快照比状态机新时，用它恢复状态机，崩溃后也一样，然后从快照之后继续。绝不回滚已应用的条目。',
  'client-responses': '领导者答复每次调用，重试也不例外。',
  'client-commit': '对写入日志的调用，要等它自己的条目提交之后才答复。',
  'client-once': '每次调用只执行一次，重试时重复原来的答复。在存储及其快照里保留每个客户端最后的编号和答复。',
  'client-reads': '通过日志读取。或者先提交一个本任期的条目，再让多数服务器响应你在请求之后发出的心跳。',
  'client-store': '存储包含每个客户端每次已应用调用的效果，快照之后也一样。',
  'own-state': '服务器之间不共享状态。除了保存的内容，启动之前的状态一概不保留。',
};

/** The other titles are the names of boxes in figures 2 and 13, so they are not translated. */
const ruleTitles: Readonly<Partial<Record<CheckedRule, string>>> = {
  compaction: '第 7 节，日志压缩',
  'snapshot-saving': '第 7 节，保存',
  'snapshot-sending': '第 7 节，发送',
  'client-responses': '第 8 节，答复',
  'client-commit': '第 8 节，提交',
  'client-once': '第 8 节，重试',
  'client-reads': '第 8 节，读取',
  'client-store': '第 8 节，存储',
  'own-state': '各自的状态',
};

export const rulesZhCN = Object.fromEntries(
  Object.entries(checkedRules).map(([rule, { title }]) => [
    rule,
    {
      title: ruleTitles[rule as CheckedRule] ?? `图 ${rule in figure2Rules ? 2 : 13} 的 ${title}`,
      text: ruleTexts[rule as CheckedRule],
    },
  ]),
) as Demands<CheckedRule>;

export const damagesZhCN: Demands<DamageKind> = {
  'election-safety': { title: '选举安全', text: '每个任期最多一个领导者。' },
  'leader-append-only': { title: '领导者只追加', text: '领导者从不覆盖或删除自己的条目。' },
  'log-matching': { title: '日志匹配', text: '两份日志的索引和任期相同，到那里为止就完全相同。' },
  'leader-completeness': { title: '领导者完备', text: '已提交的条目一定在之后每个领导者的日志里。' },
  'state-machine-safety': { title: '状态机安全', text: '不会有两个服务器在同一索引应用不同的条目。' },
  linearizability: { title: '线性一致性', text: '每次调用在请求和答复之间恰好生效一次。' },
  progress: { title: '活性', text: '没有故障时，多数服务器会选出领导者、应用命令，并保持这个领导者。' },
  program: { title: '程序', text: '程序对每个事件输出一行有效的内容。' },
};

export const limitTitleZhCN = '这是协议的限制，不是你的 Raft 有错';
