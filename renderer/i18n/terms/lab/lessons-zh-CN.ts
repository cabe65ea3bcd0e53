import type { AllLessonStrings } from '../../en/lessons.ts';
import type { Terms } from '../../vocabulary.ts';

export const lessonTermsZhCN: Terms<AllLessonStrings> = {
  'first-election': {
    title: '第一次选举',
    tasks: {
      'watch-timeouts': {
        text: 'Raft 是一种一致性算法（也叫共识算法），从领导者选举开始。五个跟随者（Follower）从任期 1 开始。每份日志的条目 1 是最初的集群配置。每个跟随者的选举超时都是随机的：细环表示剩余的时间（§5.2）。',
        solve: '触发博雅的选举超时',
        statements: {
          'follower-asks': '一个跟随者选举超时，于是增加任期，投票给自己，成为候选者（Candidate）',
          'majority-elects':
            '一个候选者获得了五票中的三票，成为领导者（Leader），并追加一个空操作条目（★），颜色代表任期',
          'heartbeats-reset-timeouts': '领导者的每条 AppendEntries 都会重置接收方的计时器',
        },
      },
    },
  },
  'split-vote': {
    title: '选票瓜分',
    tasks: {
      'align-timeouts': {
        text: '安娜是领导者。让她崩溃。随后时间会停住，你可以对齐选举超时。',
        waiting: '安娜崩溃了。现在在日志下方选择“对齐选举超时”。',
        solve: '让安娜崩溃，对齐选举超时',
        statements: {
          'votes-are-split': '几个候选者都投给自己，谁也得不到多数派',
          'next-try-succeeds': '候选者重新随机选择超时时间，其中一个赢得了之后的任期',
        },
      },
      'spread-timeouts': {
        text: '安娜又是领导者了。让她崩溃。这一次，错开选举超时。',
        waiting: '安娜崩溃了。现在在日志下方选择“错开选举超时”。',
        solve: '让安娜崩溃，错开选举超时',
        statements: {
          'only-one-asks': '这个任期的第一个候选者当选。这就是选举超时要随机的原因',
        },
      },
    },
  },
  replication: {
    title: '日志复制',
    tasks: {
      write: {
        text: '安娜是领导者。点击她，选择“提出示例条目”。客户端会向她发送一条命令，然后等待。点击消息可以查看各个字段（§5.3）。',
        solve: '向安娜发送命令',
        statements: {
          'leader-appends': '安娜追加日志条目，发出 AppendEntries',
          'majority-commits': '安娜得知多数派已存好，提高自己的提交索引',
          'client-answered': '安娜把它应用到状态机，客户端得到答复',
          'followers-apply': '跟随者从之后的 AppendEntries 的 leaderCommit 得知提交，也应用了它',
        },
      },
      'write-without-one': {
        text: '让迪娜崩溃，然后再向安娜发送一条命令。',
        question: '没有迪娜，安娜会提交它吗？',
        solve: '让迪娜崩溃，再发送命令',
        statements: {
          'commits-without-one': '它被提交了，因为多数派就够了',
        },
      },
      'restart-follower': {
        text: '迪娜的日志落后了。点击安娜，看看迪娜的 matchIndex，然后重启迪娜。',
        solve: '重启迪娜',
        statements: {
          'leader-retries': '安娜不断重试，直到迪娜的日志与她的一致',
        },
      },
    },
  },
  'same-order': {
    title: '复制状态机',
    tasks: {
      'write-on-two': {
        text: '每个成员把自己的日志应用到自己的状态机，这就是复制状态机（§2）。在博雅那里提出一个示例条目，再在伊莱那里提出一个。',
        question: '五个状态机最终会相同吗？',
        solve: '同时在两处提出',
        statements: {
          'leader-orders': '领导者的日志给两条命令定下了顺序',
          'equal-results': '大家按同样的顺序应用了同样的命令。状态机是确定性的，所以日志的一致性带来状态的一致性',
        },
      },
      'catch-up': {
        text: '迪娜崩溃了，状态机因此清空，她还错过了两个条目。重启她。',
        solve: '重启迪娜',
        statements: {
          'same-log-same-result': '迪娜只收到了条目。应用日志之后，她得到了同样的状态',
        },
      },
    },
  },
  'leader-crash': {
    title: '领导者崩溃',
    tasks: {
      'stop-leader': {
        text: '安娜是任期 2 的领导者。让她崩溃。',
        solve: '让安娜崩溃',
        statements: {
          'heartbeats-missing': '没有了心跳，一个跟随者选举超时，成为候选者',
          'majority-elects': '多数派选出了新任期的领导者',
          'committed-entries-kept': '新领导者提交了自己的空操作条目，已提交的条目都还在（§5.4）',
        },
      },
      'restart-old-leader': {
        text: '重启安娜。她的磁盘上还是任期 2。',
        solve: '重启安娜',
        statements: {
          'follows-new-leader': '安娜看到更大的任期，跟随新的领导者',
          'log-repaired': '她补上了错过的日志条目',
        },
      },
    },
  },
  'quick-return': {
    title: '在选举超时之前回来',
    tasks: {
      'wake-leader': {
        text: '领导者安娜刚刚暂停，还没有谁选举超时。让她恢复。',
        question: '她会不经选举就继续领导吗？',
        solve: '恢复安娜',
        statements: {
          'nobody-noticed': '她的心跳重置了所有计时器，任期不变。短暂的停顿和网络变慢没有区别（§5.6）',
        },
      },
      'restart-leader': {
        text: '这一次，安娜刚刚崩溃。趁还没有谁选举超时，重启她。',
        question: '她会不经选举就继续领导吗？',
        solve: '重启安娜',
        statements: {
          'returns-as-follower': '角色不会持久化：安娜以跟随者身份启动，她的任期现在没有领导者（§5.2）',
          'election-follows': '只有新任期的选举才能产生领导者',
        },
      },
    },
  },
  partition: {
    title: '网络分区',
    tasks: {
      'write-to-majority': {
        text: '安娜和博雅与其他成员断开了。安娜仍是任期 2 的领导者，追加了“汤”。晨光是任期 3 的领导者。请向晨光发送一条命令。',
        solve: '向晨光发送命令',
        statements: {
          'majority-commits': '晨光凭五个成员中的三个提交。安娜只有两个，无法提交“汤”',
        },
      },
      'heal-links': {
        text: '两边在索引 6 的日志条目不同。在日志下方选择“全部修复”。',
        question: '“汤”最终会被提交吗？',
        solve: '修复分区',
        statements: {
          'old-leader-steps-down': '安娜看到更大的任期，退位（§5.1）',
          'conflict-rolled-back': '晨光的日志条目替换了她未提交的“汤”（§5.3）',
          'client-unanswered': '她的客户端得不到答复。Raft 不会重发“汤”，这要由客户端来做',
        },
      },
    },
  },
  'different-logs': {
    title: '图 7：不同的日志',
    tasks: {
      'long-log-asks': {
        text: '这是论文图 7 的日志：安娜对应最上面一份，博雅到高远对应 (a) 到 (f)。高远有 11 个日志条目。点击他，触发他的选举超时。',
        solve: '触发高远的选举超时',
        statements: {
          'all-refuse':
            '全部拒绝：他的 lastLogTerm 是 3，比其他成员的小，长度就不再重要。这条选举限制保证了安全性（§5.4.1）',
        },
      },
      'top-log-asks': {
        text: '还是图 7。迪娜和伊莱的日志比安娜的新。触发安娜的选举超时。',
        solve: '触发安娜的选举超时',
        statements: {
          'majority-is-enough': '迪娜和伊莱拒绝了，但七票中的四票足以赢得任期 8',
          'leader-steps-back': '高远的一致性检查失败，安娜降低他的 nextIndex。他的响应让她能一次跳过多个条目',
          'logs-repaired': '所有日志都与安娜的一致，删掉的只是未提交的条目',
        },
      },
    },
  },
  'older-term': {
    title: '图 8：较早的任期',
    tasks: {
      'replace-entry': {
        text: '图 8 (c)，安娜到伊莱对应 S1 到 S5：任期 2 的“绳子”在三块磁盘上。安娜领导过任期 4，没有提交它，现已崩溃。伊莱有任期 3 的“地图”。点击他，触发他的选举超时。',
        solve: '触发伊莱的选举超时',
        statements: {
          'newer-log-wins': '伊莱当选：他的 lastLogTerm 是 3，比投票给他的成员大',
          'majority-entry-replaced':
            '(d)：在博雅和晨光那里，“地图”替换了“绳子”。较早任期的条目即使在多数成员上，也不算提交',
        },
      },
      'watch-own-term': {
        text: '回到崩溃之前的 (c)。这一次让安娜继续，留意她在任期 4 的空操作条目。',
        statements: {
          'commits-in-own-term': '(e)：她本任期的条目到达多数派。她提交这个条目，“绳子”也随之提交（§5.4.2）',
        },
      },
      'fail-to-replace': {
        text: '这一次安娜到现在才崩溃，伊莱回来了。没有任何磁盘记下她的提交索引。再次触发伊莱的选举超时。',
        solve: '触发伊莱的选举超时',
        statements: {
          'no-majority': '博雅和晨光拒绝了，因为他们的日志止于任期 4。今后的领导者都不可能缺少“绳子”',
        },
      },
    },
  },
  snapshot: {
    title: '日志压缩：快照',
    tasks: {
      'take-snapshot': {
        text: '伊莱崩溃了，错过了四个日志条目。每应用十个条目，成员就会自行生成快照（§7）。再向安娜发送一条命令。',
        solve: '向安娜发送命令',
        statements: {
          'old-entries-deleted': '安娜的快照记下最后的索引、最后的任期和成员。她删掉的条目里，有些伊莱还需要',
        },
      },
      'start-lagging-member': {
        text: '重启伊莱。',
        question: '他会只靠 AppendEntries 补齐吗？',
        solve: '重启伊莱',
        statements: {
          'snapshot-sent': '他的 nextIndex 处的条目已被删除，安娜改发 InstallSnapshot',
          'snapshot-installed': '伊莱用快照替换了自己的日志和状态机',
        },
      },
    },
  },
  'latest-text': {
    title: '读请求：ReadIndex',
    tasks: {
      'ask-careless-leader': {
        text: '安娜被隔离了，仍是任期 2 的领导者。博雅是任期 3 的领导者，已提交“汤”。在这个实现里，领导者立即答复读请求。点击安娜，发起一次读。',
        solve: '向安娜发起读',
        statements: {
          'old-answer': '安娜答复“面包”：读到了过期的值',
        },
      },
      'ask-cut-off-laptop': {
        text: '还是同一时刻，但使用 ReadIndex：领导者答复之前，先确认自己仍是领导者（§8）。再向安娜发起一次读。',
        solve: '向安娜发起读',
        statements: {
          'no-old-answer': '她的心跳得不到多数派的响应，所以客户端得不到答复',
        },
      },
      'ask-new-leader': {
        text: '现在向博雅发起一次读。',
        solve: '向博雅发起读',
        statements: {
          'sends-round': '博雅记下自己的提交索引，发出一批新的心跳',
          'latest-answer': '多数派确认了他，于是他答复“汤”，不需要新的日志条目',
        },
      },
    },
  },
  'pre-vote': {
    title: 'PreVote：预投票',
    tasks: {
      'cut-off-without': {
        text: 'Raftpad 有四项扩展，每一课都先演示没有扩展的情形。点击伊莱，切断他的所有线路。',
        statements: {
          'term-grows': '伊莱一再参选，每次都增加任期',
        },
      },
      'heal-without': {
        statements: {
          'leader-deposed': '伊莱更大的任期迫使安娜退位，尽管她没有任何问题',
        },
      },
      'cut-off-follower': {
        text: '现在启用 PreVote 再来一次（博士论文 §9.6）。再次切断伊莱的所有线路。',
        statements: {
          'asks-first': '伊莱成为预候选者，只请求预投票',
        },
      },
    },
  },
  'check-quorum': {
    title: 'CheckQuorum：检查多数派',
    tasks: {
      'cut-off-without': {
        question: '安娜会自行退位吗？',
        statements: {
          'two-leaders': '两个成员同时领导，但任期不同。这是安全的，可安娜的客户端只能白等',
        },
      },
      'cut-off-with': {
        text: '现在启用 CheckQuorum 再来一次：领导者会清点谁还在响应（博士论文 §6.2）。再次切断安娜的所有线路。',
        statements: {
          'leader-steps-down': '一个选举超时之内没有多数派响应，安娜自行退位',
        },
      },
    },
  },
  'early-retries': {
    title: '提前重试',
    tasks: {
      'split-without': {
        text: '安娜崩溃了。在日志下方选择“对齐选举超时”，看看选票瓜分会持续多久。',
        solve: '对齐选举超时',
        statements: {
          'candidates-wait': '谁也赢不了，但要等一个完整的选举超时，下一个任期才开始',
        },
      },
      'split-with': {
        text: '现在启用提前重试再来一次，Raftpad 在刚失去领导者时这样做。再次对齐选举超时。',
        solve: '对齐选举超时',
        statements: {
          'retries-soon': '拒绝的响应表明选票已被瓜分，不等选举超时结束，下一个任期就开始了',
        },
      },
    },
  },
  resending: {
    title: '重发命令',
    tasks: {
      'lose-without': {
        text: '客户端把“汤”发给了博雅，博雅正把它转发给领导者安娜。点击途中的这个提案，丢弃它。',
        question: '“汤”还会被提交吗？',
        statements: {
          'client-gives-up': '“汤”没有进入任何日志，Raft 对它一无所知。客户端放弃了',
        },
      },
      'lose-with': {
        text: '在 Raftpad 里，成员会保留每条命令，直到它被应用。这是客户端的职责，不是 Raft 的规则。再次丢弃这个提案。',
        statements: {
          'sent-again': '等了一阵没有答复，博雅用同一个序号重发“汤”',
          'applied-once': '客户端得到了答复。有了序号，命令不会被应用两次（§8）',
        },
      },
    },
  },
  'new-members': {
    title: '成员变更：联合共识',
    tasks: {
      'free-disk': {
        text: '安娜、博雅和晨光是投票者，学习者迪娜和伊莱已经追上。可是博雅和晨光的磁盘满了，什么都无法提交。让博雅的磁盘恢复正常（§6）。',
        statements: {
          'both-majorities': '两个投票者同时加入，安娜追加 C_old,new。它需要原来三个中的两个，以及现在五个中的三个',
          'joint-committed': '两个多数派都已存好，安娜提交它，再追加 C_new',
          'new-majority': 'C_new 已提交。五个里的三个就是多数派',
        },
      },
      'add-another': {
        text: '在日志下方选择“添加成员”。',
        solve: '添加菲菲',
        statements: {
          'learns-first': '她的日志是空的，所以安娜先把她添加为学习者',
          'votes-later': '她追上之后，安娜把她提升为投票者。只增加一个投票者，不需要联合配置',
        },
      },
    },
  },
  'removed-leader': {
    title: '移除领导者',
    tasks: {
      'remove-leader': {
        text: '安娜是领导者。点击她，把她移出集群（§6）。',
        statements: {
          'leads-without-vote': '新的集群配置提交之前，安娜继续领导，但不把自己计入多数派',
          'successor-leads-at-once': '随后她退位并指定继任者，继任者不等选举超时就当选了',
        },
      },
      'add-again': {
        text: '点击安娜，重新添加她。',
        solve: '添加安娜',
        statements: {
          'learns-first': '领导者把她添加为学习者。她从领导者的任期开始，日志是空的',
          'votes-again': '她追上之后，领导者把她提升为投票者',
        },
      },
    },
  },
};
