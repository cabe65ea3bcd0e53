import type { AllLessonWords, LessonWords } from './lessons-en.ts';

export const lessonsZhCN: Readonly<Record<string, LessonWords>> = {
  'first-election': {
    title: '选出领导者',
    tasks: {
      'watch-timeouts': {
        text: '即使部分电脑出故障，Raft 也能让所有电脑上的笔记保持一致。领导者负责给修改排序。每台电脑都会随机等待领导者一段时间，外面的细圈表示还剩多少时间。',
        solve: '不等了',
        statements: {
          'follower-asks': '有一台等够了，开始询问其他电脑',
          'majority-elects': '五台中有三台投票给它',
          'heartbeats-reset-timeouts': '它说“我在”，其他电脑重新开始等待',
        },
      },
    },
  },
  'split-vote': {
    title: '大家同时请求投票',
    tasks: {
      'align-timeouts': {
        text: '安娜在领导。点击她的电脑，把它关掉。时间随后会停住，方便你让其他电脑同时结束等待。',
        waiting: '安娜已关机。现在点开电脑右上方标出的“⋯”，选择“让等待同时结束”。这样其他电脑会在同一时刻请求投票。',
        solve: '关掉安娜的电脑，同时结束等待',
        statements: {
          'votes-are-split': '有几台都投给自己，没有谁得到三票：这叫选票瓜分（split vote）',
          'next-try-succeeds': '每台再随机等待一段时间，直到有一台抢先',
        },
      },
      'spread-timeouts': {
        text: '再打开安娜的电脑，关掉新的领导者。这次在“⋯”里选择“让等待先后结束”。',
        waiting: '领导者已关机。现在点开标出的“⋯”，选择“让等待先后结束”。',
        solve: '再来一次，先后结束等待',
        statements: { 'only-one-asks': '有一台比其他电脑先请求，得到了它们的票' },
      },
    },
  },
  replication: {
    title: '一处修改的旅程',
    tasks: {
      write: {
        text: '安娜在领导。点击另一台电脑，比如晨光的，选择“写一个示例词”。晨光把这个词交给领导者，再由领导者发给所有电脑。看黄点怎么走。',
        solve: '在博文的电脑上写',
        statements: {
          'leader-appends': '安娜先记下来',
          'majority-commits': '五台中有三台存好了：现在算数了',
          'all-logs-match': '很快所有电脑都有了',
        },
      },
      'write-without-one': {
        text: '切断安娜和迪娜之间的线，然后在安娜的电脑上写。迪娜听不到安娜，会请求领导。其他电脑还听得到安娜，所以会拒绝。',
        solve: '切断，然后写',
        statements: { 'commits-without-one': '虽然有一台没收到，修改仍然算数' },
      },
      'heal-link': {
        text: '迪娜会一直请求领导，直到再次听到安娜。点击这条线，把它修好。',
        solve: '修好这条线',
        statements: { 'leader-retries': '安娜补发错过的内容' },
      },
    },
  },
  'leader-crash': {
    title: '领导者不见了',
    tasks: {
      'stop-leader': {
        text: '安娜在领导。点击她的电脑，把它关掉。',
        solve: '关掉安娜的电脑',
        statements: {
          'heartbeats-missing': '其他电脑听不到她的“我在”',
          'majority-elects': '五台中有三台选出新的领导者',
          'committed-entries-kept': '算数的修改一处也没有丢',
        },
      },
      'restart-old-leader': {
        text: '再打开安娜的电脑。她还能继续领导吗？',
        solve: '打开安娜的电脑',
        statements: {
          'follows-new-leader': '不能：安娜跟随新的领导者',
          'log-repaired': '她补上了错过的内容',
        },
      },
    },
  },
  partition: {
    title: '网络断成两半',
    tasks: {
      'write-to-majority': {
        text: '安娜和博文连不上另外三台：这叫网络分区。安娜写了“soup”，但还不算数。请在晨光的电脑上写点东西。',
        solve: '在多数那边写',
        statements: {
          'majority-commits': '五台中有三台存好了：算数了',
          'minority-waits': '“soup”还在等，因为五台中只有两台，不够',
        },
      },
      'heal-links': {
        text: '点开“⋯”，选择“全部修好”。两边的列表现在不同了。谁的修改会留下？',
        solve: '修好所有的线',
        statements: {
          'conflict-rolled-back': '算数的那些。安娜去掉“soup”',
          'text-sent-again': '她的电脑再次发送“soup”，这次算数了',
        },
      },
    },
  },
  'different-logs': {
    title: '七份不同的列表',
    tasks: {
      'start-all': {
        text: '这些电脑关机的时刻都不凑巧：有的缺少修改，有的多出从未算数的修改。Raft 论文的图 7 画的就是这样的日志。请把所有电脑都打开。',
        solve: '全部打开',
        statements: {
          'no-vote-for-older-log': '列表比自己的旧，就不投票给它',
          'logs-repaired': '大家都改用领导者的列表',
          'no-text-lost': '去掉的文字会再次发送，所以一处也不少',
        },
      },
      'stop-leader': {
        text: '现在关掉领导者。下一个领导者需要修复什么？',
        solve: '关掉领导者',
        statements: { 'nothing-to-repair': '什么也不用：列表本来就相同' },
      },
    },
  },
  'older-term': {
    title: '多数都有，但太旧了',
    tasks: {
      'start-last-leader': {
        text: '安娜、博文和晨光的第 3 处修改是“rope”，伊莱的却是另一处。“rope”来自较早的任期（term），在上次选举之前，所以安娜没有让它算数。打开伊莱的电脑，看看为什么。',
        solve: '打开伊莱的电脑',
        statements: {
          'newer-log-wins': '伊莱的列表以较新的任期结尾，所以博文和迪娜投票给他',
          'majority-entry-replaced': '虽然三个磁盘上有过“rope”，博文还是得去掉它',
        },
      },
      'start-others': {
        text: '把安娜和晨光的电脑也打开。安娜的电脑还记得“rope”。',
        solve: '打开这两台',
        statements: {
          'commits-in-own-term': '它再次发送“rope”。现在它属于伊莱自己的任期，多数存好就算数',
        },
      },
    },
  },
  snapshot: {
    title: '休息之后补上进度',
    tasks: {
      'take-snapshot': {
        text: '伊莱的电脑关着，错过了六处修改。点击安娜的电脑，让它只保留笔记。Raft 把这叫做快照。',
        solve: '只保留笔记',
        statements: { 'old-entries-deleted': '伊莱错过的修改，安娜那里已经不全了' },
      },
      'start-lagging-member': {
        text: '打开伊莱的电脑。他怎么补上进度？',
        solve: '打开伊莱的电脑',
        statements: {
          'snapshot-installed': '安娜把全部笔记一次发给他',
          'all-notes-there': '现在安娜有的，他都有了',
        },
      },
    },
  },
  'new-members': {
    title: '更多电脑',
    tasks: {
      'free-disk': {
        text: '迪娜和伊莱已经有了全部笔记，正等着得到投票权。但博文和晨光的磁盘满了，新的内容都无法算数。请让博文的磁盘恢复正常。',
        solve: '给博文的磁盘腾出空间',
        statements: {
          'both-majorities': '有一会儿，原来的三台和新的五台各自都要有多数同意：这叫联合配置',
          'new-majority': '从现在起，五台中有三台同意就行',
        },
      },
      'add-another': {
        text: '再添加一台电脑。',
        solve: '添加菲菲的电脑',
        statements: {
          'learns-first': '菲菲先得到全部笔记，还不能投票',
          'votes-later': '然后她也能投票：六台中要有四台同意',
        },
      },
    },
  },
  'removed-leader': {
    title: '领导者离开',
    tasks: {
      'remove-leader': {
        text: '安娜在领导。把她移出小组。',
        solve: '移出安娜',
        statements: {
          'leads-without-vote': '在其他电脑存好这件事之前，安娜继续领导，但不再算上自己',
          'successor-leads-at-once': '然后她马上让另一台来领导：这叫领导权转移',
        },
      },
      'add-again': {
        text: '再让安娜加入。她现在领导吗？',
        solve: '让安娜加入',
        statements: {
          'learns-first': '不：她从空的磁盘开始，先得到全部笔记',
          'votes-again': '然后她和大家一样，有一票',
        },
      },
    },
  },
  'latest-text': {
    title: '读到最新的文字',
    tasks: {
      'ask-cut-off-laptop': {
        text: '安娜连不上其他电脑。她知道的最后一段文字是“bread”，但其他人后来写了“soup”。请向安娜询问最新的文字。',
        solve: '询问安娜',
        statements: { 'no-old-answer': '她无法知道“bread”是不是最新的，所以先不回答' },
      },
      'heal-links': {
        text: '修好安娜的线。',
        solve: '修好她的线',
        statements: { 'latest-answer': '现在她能询问领导者，回答“soup”：这叫线性一致读' },
      },
    },
  },
  'pre-vote': {
    title: '选举之前先问一问',
    tasks: {
      'cut-off-follower': {
        text: '安娜在领导。切断伊莱电脑的所有线，让他听不到安娜。',
        solve: '切断伊莱的线',
        statements: {
          'asks-first': '伊莱先问其他电脑会不会投票给他：这叫预投票（pre-vote）',
          'term-stays': '没有谁回答。他再问，但不发起选举',
        },
      },
      'heal-links': {
        text: '修好伊莱的线。他会打扰其他电脑吗？',
        solve: '修好他的线',
        statements: { 'leader-stays': '不会：安娜继续领导，谁也不用重新投票' },
      },
    },
  },
} satisfies AllLessonWords;
