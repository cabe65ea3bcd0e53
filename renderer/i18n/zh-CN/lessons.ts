import type { AllLessonStrings } from '../en/lessons.ts';

export const lessonsZhCN: AllLessonStrings = {
  'first-election': {
    title: '选出领导者',
    tasks: {
      'watch-timeouts': {
        text: '即使有电脑出故障，Raft 也能让所有电脑上的笔记保持一致。领导者把修改排好顺序，一格一格写进日志，第一格记录小组里有谁。每台电脑都随机等待领导者一段时间：细环表示剩余的等待时间。',
        solve: '不等了',
        statements: {
          'follower-asks': '一台电脑等待超时，进入下一个任期并请求投票',
          'majority-elects': '有一台获得了五票中的三票，成为领导者，并添上一格 ★，颜色代表它的任期',
          'heartbeats-reset-timeouts': '领导者的每条消息都表示“我在”，其他电脑于是重新开始等待',
        },
      },
    },
  },
  'split-vote': {
    title: '大家同时参选',
    tasks: {
      'align-timeouts': {
        text: '安娜是领导者。点击她的电脑，把它关机。随后时间会停住，你可以让其他电脑的等待同时结束。',
        waiting: '安娜关机了。现在在日志下方选择“让等待同时结束”。',
        solve: '关掉安娜，让等待同时结束',
        statements: {
          'votes-are-split': '好几台都投给自己，谁也得不到三票：这叫选票瓜分',
          'next-try-succeeds': '每台都重新随机决定等多久，其中一台赢得了之后的任期',
        },
      },
      'spread-timeouts': {
        text: '安娜又是领导者了。把她关机。这一次，在日志下方选择“让等待先后结束”。',
        waiting: '安娜关机了。现在在日志下方选择“让等待先后结束”。',
        solve: '关掉安娜，让等待先后结束',
        statements: {
          'only-one-asks': '有一台抢先请求投票，赢得了选举',
        },
      },
    },
  },
  replication: {
    title: '一处修改的旅程',
    tasks: {
      write: {
        text: '安娜是领导者。点击她的电脑，选择“写一个示例词”。客户端会把这个词发给她，然后等待答复。点击圆点可以查看消息。',
        solve: '在安娜的电脑上写',
        statements: {
          'leader-appends': '安娜把它写进日志，再发送出去',
          'majority-commits': '安娜得知多数电脑已存好：现在它生效了，Raft 称之为“已提交”',
          'client-answered': '安娜把这个词写入结果，客户端得到答复',
          'followers-apply': '安娜之后的消息告诉其他电脑：它生效了',
        },
      },
      'write-without-one': {
        text: '把迪娜关机，然后在安娜的电脑上写一个词。',
        question: '没有迪娜，这个词会生效吗？',
        solve: '关掉迪娜，再写一个词',
        statements: {
          'commits-without-one': '它生效了，因为多数就够了',
        },
      },
      'restart-follower': {
        text: '迪娜的日志落后了。让她重新开机。',
        solve: '让迪娜开机',
        statements: {
          'leader-retries': '安娜补发了迪娜错过的内容',
        },
      },
    },
  },
  'same-order': {
    title: '顺序相同，结果相同',
    tasks: {
      'write-on-two': {
        text: '每台电脑都根据自己的日志，独自算出结果。在博雅的电脑上写一个示例词，再在伊莱的电脑上写一个。',
        question: '五台电脑的最后一个词会相同吗？',
        solve: '同时在两台上写',
        statements: {
          'leader-orders': '领导者给两个词排好了顺序',
          'equal-results': '大家按同样的顺序处理了同样的词，所以结果相同',
        },
      },
      'catch-up': {
        text: '迪娜关机了。她的结果没了，还错过了两个词。让她开机。',
        solve: '让迪娜开机',
        statements: {
          'same-log-same-result': '没有人把结果发给迪娜。她根据日志算出了同样的结果',
        },
      },
    },
  },
  'leader-crash': {
    title: '领导者不见了',
    tasks: {
      'stop-leader': {
        text: '安娜是领导者。点击她的电脑，把它关机。',
        solve: '关掉安娜',
        statements: {
          'heartbeats-missing': '听不到她的“我在”，有一台开始请求投票',
          'majority-elects': '五台里的三台选出了新的领导者',
          'committed-entries-kept': '它的 ★ 格生效了，之前生效的修改也都还在',
        },
      },
      'restart-old-leader': {
        text: '让安娜重新开机。',
        question: '她会重新成为领导者吗？',
        solve: '让安娜开机',
        statements: {
          'follows-new-leader': '安娜收到新领导者的消息，成为跟随者',
          'log-repaired': '她补上了错过的内容',
        },
      },
    },
  },
  'quick-return': {
    title: '领导者马上回来',
    tasks: {
      'wake-leader': {
        text: '安娜是领导者，可她的电脑刚刚休眠了。其他电脑还没有超时。点击她，把她唤醒。',
        question: '她会不经选举就继续领导吗？',
        solve: '唤醒安娜',
        statements: {
          'nobody-noticed': '她的“我在”及时到达。大家重新开始等待，任期没变',
        },
      },
      'restart-leader': {
        text: '这一次，安娜刚刚关机了。趁大家还没有超时，让她开机。',
        question: '她会不经选举就继续领导吗？',
        solve: '让安娜开机',
        statements: {
          'returns-as-follower': '她的磁盘记着任期和日志，却不记得她是领导者。现在没有领导者',
          'election-follows': '要经过新任期的选举，才又有了领导者',
        },
      },
    },
  },
  partition: {
    title: '网络断成两半',
    tasks: {
      'write-to-majority': {
        text: '安娜和博雅联系不上另外三台，那三台已经选出了晨光。安娜并不知情，所以现在有两个领导者。她的客户端写了“汤”。请在晨光的电脑上写一个词。',
        solve: '在晨光的电脑上写',
        statements: {
          'majority-commits': '晨光的词生效了。“汤”不生效，因为五台里的两台太少',
        },
      },
      'heal-links': {
        text: '两边的日志不一样。谁的修改会留下？在日志下方选择“全部修复”。',
        question: '“汤”最终会生效吗？',
        solve: '恢复所有线路',
        statements: {
          'old-leader-steps-down': '安娜得知更新的任期，不再领导',
          'conflict-rolled-back': '她删掉“汤”，改用晨光的日志',
          'client-unanswered': '她的客户端等不到答复，放弃了。从来没有人告诉它“汤”已保存',
        },
      },
    },
  },
  'different-logs': {
    title: '七份不同的日志',
    tasks: {
      'long-log-asks': {
        text: '经历多次故障之后，有的电脑缺少修改，有的留着从未生效的修改。每一格的颜色和数字表示任期。高远的日志很长。点击他，让他立即超时。',
        question: '高远会当选吗？',
        solve: '让高远立即超时',
        statements: {
          'all-refuse': '大家都拒绝了：他的日志止于任期 3，其他日志的任期都更晚',
        },
      },
      'top-log-asks': {
        text: '还是同样的日志。迪娜和伊莱的日志比安娜的新。让安娜立即超时。',
        question: '安娜会当选吗？',
        solve: '让安娜立即超时',
        statements: {
          'majority-is-enough': '迪娜和伊莱拒绝了，但七票中有四票就够了',
          'leader-steps-back': '高远说他的日志不一样，安娜于是往前回退，寻找两份日志一致的地方',
          'logs-repaired': '所有电脑都有了安娜的日志，删掉的只是从未生效的修改',
        },
      },
    },
  },
  'older-term': {
    title: '已过半数，但任期太旧',
    tasks: {
      'replace-entry': {
        text: '安娜、博雅和晨光都有任期 2 的“绳子”。安娜领导过任期 4，却没有让“绳子”生效，现在她关机了。伊莱有任期 3 的“地图”。点击伊莱，让他立即超时。',
        question: '五台里有三台存着“绳子”。它还会被替换吗？',
        solve: '让伊莱立即超时',
        statements: {
          'newer-log-wins': '伊莱当选，因为他的日志末尾的任期比投票给他的电脑更晚',
          'majority-entry-replaced': '在博雅和晨光那里，“地图”替换了“绳子”。可见安娜等待是对的',
        },
      },
      'watch-own-term': {
        text: '回到安娜关机之前。这一次让她继续，留意她在任期 4 的 ★ 格。',
        solve: '让安娜继续',
        statements: {
          'commits-in-own-term': '多数电脑存好了她本任期的那一格。它生效了，前面的“绳子”也随之生效',
        },
      },
      'fail-to-replace': {
        text: '这一次安娜到现在才关机，伊莱回来了。只有安娜知道“绳子”已经生效。再次让伊莱立即超时。',
        question: '伊莱会当选吗？',
        solve: '让伊莱立即超时',
        statements: {
          'no-majority': '博雅和晨光拒绝了，因为他们的日志止于任期 4。“绳子”安全了',
        },
      },
    },
  },
  snapshot: {
    title: '离线后追赶进度',
    tasks: {
      'take-snapshot': {
        text: '伊莱关机了，错过了四个词。每满十格，每台电脑都会把全部笔记存成一份，这叫快照。在安娜的电脑上再写一个词。',
        solve: '在安娜的电脑上写',
        statements: {
          'old-entries-deleted': '安娜存下快照，删除了旧的格子，其中有些正是伊莱错过的',
        },
      },
      'start-lagging-member': {
        text: '让伊莱开机。',
        question: '他会一格一格地收到错过的内容吗？',
        solve: '让伊莱开机',
        statements: {
          'snapshot-sent': '安娜已经没有全部的格子了，于是发送自己的快照',
          'snapshot-installed': '伊莱接收了快照，结果和安娜的一样了',
        },
      },
    },
  },
  'latest-text': {
    title: '读到最新的文字',
    tasks: {
      'ask-careless-leader': {
        text: '安娜被隔离了，却仍以为自己是领导者。其他电脑已选出博雅，并写入了“汤”。假设领导者被问到就直接答复。点击安娜，询问最新的文字。',
        question: '客户端会得到“汤”吗？',
        solve: '问安娜',
        statements: {
          'old-answer': '安娜答复“面包”，这已经过时了',
        },
      },
      'ask-cut-off-laptop': {
        text: '还是同一时刻，但现在领导者会先确认自己仍在领导。再问安娜一次。',
        solve: '问安娜',
        statements: {
          'no-old-answer': '没有电脑响应她的“我在”，所以她不答复客户端',
        },
      },
      'ask-new-leader': {
        text: '现在向博雅询问最新的文字。',
        solve: '问博雅',
        statements: {
          'sends-round': '博雅让客户端等着，先向所有电脑发出“我在”',
          'latest-answer': '多数电脑仍在跟随他，于是他答复“汤”',
        },
      },
    },
  },
  'pre-vote': {
    title: '选举之前先问一问',
    tasks: {
      'cut-off-without': {
        text: 'Raftpad 在论文之外加了四条规则。先看看没有这一条会怎样。点击伊莱，切断他的所有线路。',
        solve: '隔离伊莱',
        statements: {
          'term-grows': '伊莱一次又一次发起选举，任期不断增加',
        },
      },
      'heal-without': {
        text: '恢复伊莱的线路。其他电脑仍在跟随安娜。',
        question: '安娜会不受打扰地继续领导吗？',
        solve: '恢复他的线路',
        statements: {
          'leader-deposed': '安娜得知伊莱更大的任期，只好不再领导',
        },
      },
      'cut-off-follower': {
        text: '现在启用 PreVote 再来一次：电脑发起选举之前先问一问。再次切断伊莱的所有线路。',
        solve: '隔离伊莱',
        statements: {
          'asks-first': '伊莱只是询问其他电脑会不会投票给他',
          'term-stays': '没有响应。他再问一次，任期保持不变',
        },
      },
      'heal-links': {
        text: '恢复伊莱的线路。',
        question: '安娜会不受打扰地继续领导吗？',
        solve: '恢复他的线路',
        statements: {
          'leader-stays': '伊莱重新跟随安娜，没有发生任何选举',
        },
      },
    },
  },
  'check-quorum': {
    title: '领导者清点人数',
    tasks: {
      'cut-off-without': {
        text: '安娜是领导者，规则与论文一致。点击她，切断她的所有线路。',
        question: '安娜会自行停止领导吗？',
        solve: '隔离安娜',
        statements: {
          'two-leaders': '其他电脑选出了新的领导者，安娜却还在领导。她的客户端只能白等',
        },
      },
      'cut-off-with': {
        text: '现在启用 CheckQuorum 再来一次：领导者会清点谁还在响应。再次切断安娜的所有线路。',
        solve: '隔离安娜',
        statements: {
          'leader-steps-down': '安娜一段时间内联系不上多数电脑，便主动退位',
        },
      },
    },
  },
  'early-retries': {
    title: '早点再试',
    tasks: {
      'split-without': {
        text: '安娜关机了。在日志下方选择“让等待同时结束”，看看选票瓜分会持续多久。',
        solve: '让等待同时结束',
        statements: {
          'candidates-wait': '谁也赢不了，但要等到有电脑再次超时，才会开始下一次选举',
        },
      },
      'split-with': {
        text: '现在启用提前重试再来一次：赢不了的电脑很快就会再试。让等待同时结束。',
        solve: '让等待同时结束',
        statements: {
          'retries-soon': '选票瓜分之后，有一台早早就发起了下一次选举',
        },
      },
    },
  },
  resending: {
    title: '再发一次',
    tasks: {
      'lose-without': {
        text: '客户端在博雅的电脑上写了“汤”，博雅正把它转给安娜。点击从博雅飞向安娜的圆点，丢弃它。',
        question: 'Raft 还会保存“汤”吗？',
        solve: '丢弃这条消息',
        statements: {
          'client-gives-up': '“汤”没有进入任何日志，Raft 无从保存。客户端放弃了',
        },
      },
      'lose-with': {
        text: '在 Raftpad 里，电脑会保留每处修改，直到它生效。再次丢弃同一条消息。',
        solve: '丢弃这条消息',
        statements: {
          'sent-again': '博雅等了一会儿，再次发送“汤”',
          'applied-once': '客户端得到了答复。每处修改都有编号，所以不会算两次',
        },
      },
    },
  },
  'new-members': {
    title: '更多电脑',
    tasks: {
      'free-disk': {
        text: '安娜、博雅和晨光有投票权。迪娜和伊莱已有全部笔记，正等着获得投票权。可是博雅和晨光的磁盘满了，新的修改都不能生效。让博雅的磁盘恢复正常。',
        solve: '给博雅的磁盘腾出空间',
        statements: {
          'both-majorities': '两台电脑同时获得投票权。在此期间，每一格都需要原来三台中的两台，以及现在五台中的三台',
          'joint-committed': '两个多数派都存好了。安娜再添一格，里面只有新的小组',
          'new-majority': '这一格也生效了。从现在起，五台里的三台就能决定',
        },
      },
      'add-another': {
        text: '在日志下方选择“添加一台电脑”。',
        question: '菲菲会马上获得投票权吗？',
        solve: '添加菲菲的电脑',
        statements: {
          'learns-first': '她的日志是空的，所以安娜先让她加入，但不给投票权',
          'votes-later': '她补齐了日志，安娜给了她投票权：六台里的四台才能决定',
        },
      },
    },
  },
  'removed-leader': {
    title: '领导者离开',
    tasks: {
      'remove-leader': {
        text: '安娜是领导者。点击她，把她移出小组。',
        solve: '移出安娜',
        statements: {
          'leads-without-vote': '在这处修改生效之前，安娜继续领导，但不再把自己算进去',
          'successor-leads-at-once': '随后她请另一台来领导，谁都不用等待',
        },
      },
      'add-again': {
        text: '点击安娜，让她重新加入。',
        question: '她会重新成为领导者吗？',
        solve: '让安娜加入',
        statements: {
          'learns-first': '她的日志是空的，也没有投票权。领导者只告诉了她当前的任期',
          'votes-again': '她补齐了日志，领导者给了她投票权',
        },
      },
    },
  },
};
