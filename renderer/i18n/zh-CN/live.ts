import type { liveEn } from '../en/live.ts';

const few = (names: readonly string[]): string => (names.length > 4 ? `${names.length} 台电脑` : names.join('、'));

export const liveZhCN: typeof liveEn = {
  leads: (name) => `${name}在领导。`,
  noLeader: () => '不知道谁在领导。',
  lostLeader: (name, leader) => `${name}失去了领导者${leader}，先问其他电脑会不会投票给${name}。`,
  knowsNoLeader: (name) => `${name}不知道谁在领导，先问其他电脑会不会投票给${name}。`,
  sentences: (first, second) => first + second,
  lags: '小组繁忙，此视图有延迟。笔记优先传送。',
  upToDate: '大家都有最新的修改。',
  alone: '小组里没有其他电脑。',
  away: (names) => `${few(names)}联系不上。`,
  behind: (names) => `${few(names)}正在补齐。`,
  back: (name) => `${name}回来了。`,
  outOfReach: '联系不上',
  learner: '没有投票权',
  formerLaptop: '以前的电脑',

  silent: '收不到事件，笔记不受影响。请关闭其他正在观看这台电脑的程序。',
  hint: '圆点是真实的消息，已放慢显示',
  sampleHint: '圆点是真实的消息，已放慢显示：选举的消息，以及每十处修改中一处的消息',
  stillHint: '暂停后可以看到消息',
  entries: '最近的修改',
  noLogs: '只在有人观看时才记录日志。',
  noTexts: '记录里没有任何笔记的文字。',
  textsHidden: '为了投影，笔记的标题和文字已隐藏。',
  present: '隐藏笔记，用于投影',
  hidden: {
    title: '笔记已为投影隐藏',
    text: '你所有小组的笔记标题都不会出现。有关笔记的消息会等你显示笔记后再出现。',
    toLaptops: '回到电脑页面',
    toPractice: '回到练习',
    show: '显示笔记',
  },
  hiddenNote: (number) => `已隐藏的标题 ${number}`,
  entry: '一处修改',
  now: '实时',
  toNow: '回到现在',
  unplug: '让这台电脑断开 20 秒',
  unplugged: (seconds) => `已断开，${seconds} 秒后恢复`,

  keystroke: {
    title: '看看你敲的字如何复制',
    text: '离开本页后，记录还会持续一分钟。在笔记里打个字，再回到这里，按 ← 退回到你的修改。',
  },
  differences: {
    title: '与 Raft 论文的不同之处',
    idle: '空闲一分钟后，心跳会从每 150 毫秒一次放慢到每 5 秒一次，以节省电量。领导者会事先通知，所以不会引发选举。',
    timeout: '磁盘写入慢、网络延迟大或选举失败时，选举超时会从 0.6 秒延长，最长 10 秒，之后再逐渐缩短。',
    slowLeader: '领导者在 30 秒内卡顿三次就会移交领导权，除非其他电脑也很慢。所以即使没有崩溃，领导者也可能更换。',
  },

  charts: {
    majority: '到达多数电脑的时间',
    commands: '每秒修改数',
    elections: '选举次数',
    disk: '存入磁盘的时间',
    ms: (ms) => `${ms} 毫秒`,
    mean: '平均',
    peak: '最高',
    total: '这段时间内',
    empty: '这段时间没有修改',
  },

  file: {
    save: '保存记录…',
    saved: '已保存。记录里有电脑的名字，没有笔记。',
    notSaved: '没能保存记录。请另选一个文件夹，或腾出磁盘空间。',
    invalid: '无法打开这个文件',
    invalidText: '文件已损坏，或者不是记录。没有做任何更改。',
    newerText: '它是更新的 Raftpad 保存的。请更新这台电脑上的 Raftpad。',
  },
};
