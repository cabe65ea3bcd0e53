/** The terms of Raft in the lessons. */
import type { Language } from '../../../src/api/languages.ts';
import type { AllLessonWords } from './lessons-en.ts';

export const lessonsTerms: { readonly [L in Language]: AllLessonWords } = {
  en: {
    'first-election': {
      title: 'First election',
      tasks: {
        'watch-timeouts': {
          text: 'Each follower has an election timeout of its own. The thin ring shows the time that is left of it.',
          solve: 'End one timeout',
          statements: {
            'follower-asks': 'The first timeout ends, and that follower asks for pre-votes',
            'majority-elects': 'A majority votes for it in the new term',
            'heartbeats-reset-timeouts': 'Heartbeats of the leader reset all timeouts',
          },
        },
      },
    },
    'split-vote': {
      title: 'Split vote',
      tasks: {
        'align-timeouts': {
          text: 'Ana leads. Crash it. Time then stands still, so that you can align the election timeouts.',
          waiting:
            'Ana has crashed. Now open the marked “⋯” at the top right of the members, and choose “Align election timeouts”. The others then campaign at the same time.',
          solve: 'Crash Ana, align timeouts',
          statements: {
            'votes-are-split': 'Several candidates vote for themselves, and none has a majority',
            'next-try-succeeds': 'Random new timeouts: one candidate wins a later term',
          },
        },
        'spread-timeouts': {
          text: 'Restart Ana, and crash the new leader. This time, spread the election timeouts.',
          waiting: 'The leader has crashed. Now open the marked “⋯”, and choose “Spread election timeouts”.',
          solve: 'Again, with spread timeouts',
          statements: { 'only-one-asks': 'The first candidate wins its term' },
        },
      },
    },
    replication: {
      title: 'Log replication',
      tasks: {
        write: {
          text: 'Ana leads. Click a follower, such as Chen, and propose an example entry. Chen forwards the proposal to the leader. Follow AppendEntries.',
          solve: 'Propose on Bo',
          statements: {
            'leader-appends': 'The leader appends the entry to its log',
            'majority-commits': 'A majority has the entry: committed',
            'all-logs-match': 'All logs match',
          },
        },
        'write-without-one': {
          text: 'Cut the link between Ana and Dee. Then propose another entry at Ana. Dee times out and asks for pre-votes. The others still hear the leader, so they refuse.',
          solve: 'Cut it, and propose',
          statements: { 'commits-without-one': 'The entry is committed without Dee' },
        },
        'heal-link': {
          text: 'Dee’s log is behind, and its pre-votes keep failing. Heal the link.',
          solve: 'Heal the link',
          statements: { 'leader-retries': 'The leader sends the missing entries' },
        },
      },
    },
    'leader-crash': {
      title: 'Leader crash',
      tasks: {
        'stop-leader': {
          text: 'Ana leads. Crash the leader.',
          solve: 'Crash Ana',
          statements: {
            'heartbeats-missing': 'No heartbeats: an election timeout ends',
            'majority-elects': 'A majority elects a new leader',
            'committed-entries-kept': 'The new leader has all committed entries',
          },
        },
        'restart-old-leader': {
          text: 'Restart Ana. Which role does it take?',
          solve: 'Restart Ana',
          statements: {
            'follows-new-leader': 'It sees the newer term, and follows',
            'log-repaired': 'The leader repairs its log',
          },
        },
      },
    },
    partition: {
      title: 'Partition and rollback',
      tasks: {
        'write-to-majority': {
          text: 'A partition separates Ana and Bo from the other three. Ana has appended “soup”, but could not commit it. Propose an entry on Chen.',
          solve: 'Propose to the majority',
          statements: {
            'majority-commits': 'The majority commits the entry',
            'minority-waits': '“soup” stays uncommitted: two of five are no majority',
          },
        },
        'heal-links': {
          text: 'Heal all links. The logs conflict. Which entries stay?',
          solve: 'Heal all links',
          statements: {
            'conflict-rolled-back': 'The committed ones. Ana truncates “soup”',
            'text-sent-again': 'Ana proposes “soup” again, and the new leader commits it',
          },
        },
      },
    },
    'different-logs': {
      title: 'The logs of figure 7',
      tasks: {
        'start-all': {
          text: 'Leaders crashed at bad moments, and the logs differ as in figure 7 of the Raft paper. Restart all members.',
          solve: 'Restart all',
          statements: {
            'no-vote-for-older-log': 'No member votes for a candidate with an older log',
            'logs-repaired': 'Followers truncate conflicts, and get the missing entries',
            'no-text-lost': 'Truncated commands are proposed again, and commit',
          },
        },
        'stop-leader': {
          text: 'Crash the leader. What does the next leader have to repair?',
          solve: 'Crash the leader',
          statements: { 'nothing-to-repair': 'Nothing: the logs matched' },
        },
      },
    },
    'older-term': {
      title: 'Figure 8: entries of older terms',
      tasks: {
        'start-last-leader': {
          text: '“rope”, of term 2, is on Ana, Bo and Chen: a majority. Ana led term 4, but did not commit it by counting. Restart Eli, and see why.',
          solve: 'Restart Eli',
          statements: {
            'newer-log-wins': 'Eli’s last entry is of term 3, so Bo and Dee vote for it',
            'majority-entry-replaced': 'Bo truncates “rope”, although it was on a majority',
          },
        },
        'start-others': {
          text: 'Restart Ana and Chen. Ana still has to propose “rope”.',
          solve: 'Restart both',
          statements: {
            'commits-in-own-term': 'Now “rope” is of the leader’s own term, and a majority commits it',
          },
        },
      },
    },
    snapshot: {
      title: 'Snapshot for a lagging member',
      tasks: {
        'take-snapshot': {
          text: 'Eli has crashed, and lacks six entries. Take a snapshot on Ana, the leader.',
          solve: 'Take a snapshot',
          statements: { 'old-entries-deleted': 'Ana’s compacted log begins after the next entry that Eli needs' },
        },
        'start-lagging-member': {
          text: 'Restart Eli. How does it catch up?',
          solve: 'Restart Eli',
          statements: {
            'snapshot-installed': 'Eli installs the leader’s snapshot',
            'all-notes-there': 'Its log ends like the leader’s',
          },
        },
      },
    },
    'new-members': {
      title: 'Joint configuration',
      tasks: {
        'free-disk': {
          text: 'The learners Dee and Eli have caught up. But Bo and Chen cannot store “rope”, so nothing commits, and no new change can start. Give Bo a normal disk.',
          solve: 'Make space on Bo’s disk',
          statements: {
            'both-majorities': 'Two votes change at once: both the old and the new majority must agree',
            'new-majority': 'The new configuration commits: three of five',
          },
        },
        'add-another': {
          text: 'Add one more member.',
          solve: 'Add Fay',
          statements: {
            'learns-first': 'Fay is a learner until its log has caught up',
            'votes-later': 'Then it is a voter: the majority is four of six',
          },
        },
      },
    },
    'removed-leader': {
      title: 'Removing the leader',
      tasks: {
        'remove-leader': {
          text: 'Ana leads. Remove it from the cluster.',
          solve: 'Remove Ana',
          statements: {
            'leads-without-vote': 'Ana leads until its removal commits, without counting itself',
            'successor-leads-at-once': 'It names a successor, which campaigns without waiting for a timeout',
          },
        },
        'add-again': {
          text: 'Add Ana again. Which role does it take?',
          solve: 'Add Ana',
          statements: {
            'learns-first': 'It is a learner with an empty log',
            'votes-again': 'After it has caught up, it is a voter',
          },
        },
      },
    },
    'latest-text': {
      title: 'Linearizable reads',
      tasks: {
        'ask-cut-off-laptop': {
          text: 'Ana is isolated, and its last command is “bread”. The others have committed “soup” since. Read on Ana.',
          solve: 'Read on Ana',
          statements: { 'no-old-answer': 'No leader confirms the read, so Ana returns no stale value' },
        },
        'heal-links': {
          text: 'Heal the links of Ana.',
          solve: 'Heal its links',
          statements: {
            'latest-answer': 'The leader returns its commit index. Ana applies the log up to there, and answers “soup”',
          },
        },
      },
    },
    'pre-vote': {
      title: 'PreVote',
      tasks: {
        'cut-off-follower': {
          text: 'Ana leads. Isolate Eli.',
          solve: 'Isolate Eli',
          statements: {
            'asks-first': 'Eli’s timeout ends, and it asks for pre-votes',
            'term-stays': 'Without a majority of them, it never increments its term',
          },
        },
        'heal-links': {
          text: 'Heal the links of Eli. Does Ana have to step down?',
          solve: 'Heal its links',
          statements: { 'leader-stays': 'No: Eli has no newer term, and follows' },
        },
      },
    },
  },
  'zh-CN': {
    'first-election': {
      title: '首次选举',
      tasks: {
        'watch-timeouts': {
          text: '每个跟随者都有自己的选举超时。细圈表示还剩多少时间。',
          solve: '结束一个超时',
          statements: {
            'follower-asks': '第一个超时结束，该跟随者请求预投票',
            'majority-elects': '法定多数在新任期投票给它',
            'heartbeats-reset-timeouts': '领导者的心跳重置所有超时',
          },
        },
      },
    },
    'split-vote': {
      title: '选票瓜分',
      tasks: {
        'align-timeouts': {
          text: '安娜是领导者。让它崩溃。时间随后会停住，方便你对齐选举超时。',
          waiting: '安娜已崩溃。现在点开成员右上方标出的“⋯”，选择“对齐选举超时”。这样其他成员会同时竞选。',
          solve: '让安娜崩溃，对齐超时',
          statements: {
            'votes-are-split': '几个候选者都投给自己，谁都没有法定多数',
            'next-try-succeeds': '重新随机超时：一个候选者在之后的任期胜出',
          },
        },
        'spread-timeouts': {
          text: '重启安娜，再让新的领导者崩溃。这次错开选举超时。',
          waiting: '领导者已崩溃。现在点开标出的“⋯”，选择“错开选举超时”。',
          solve: '再来一次，错开超时',
          statements: { 'only-one-asks': '第一个候选者赢得它的任期' },
        },
      },
    },
    replication: {
      title: '日志复制',
      tasks: {
        write: {
          text: '安娜是领导者。点击一个跟随者，比如晨光，提出示例条目。晨光把提案转发给领导者。跟着 AppendEntries 看。',
          solve: '在博文上提案',
          statements: {
            'leader-appends': '领导者把条目追加到日志',
            'majority-commits': '法定多数有了该条目：已提交',
            'all-logs-match': '所有日志一致',
          },
        },
        'write-without-one': {
          text: '切断安娜和迪娜之间的链路，然后在安娜那里提案。迪娜会超时并请求预投票。其他成员还听得到领导者，所以会拒绝。',
          solve: '切断并提案',
          statements: { 'commits-without-one': '没有迪娜，条目仍然提交' },
        },
        'heal-link': {
          text: '迪娜的日志落后了，预投票也一直失败。修复链路。',
          solve: '修复链路',
          statements: { 'leader-retries': '领导者补发缺少的条目' },
        },
      },
    },
    'leader-crash': {
      title: '领导者崩溃',
      tasks: {
        'stop-leader': {
          text: '安娜是领导者。让领导者崩溃。',
          solve: '让安娜崩溃',
          statements: {
            'heartbeats-missing': '没有心跳：一个选举超时结束',
            'majority-elects': '法定多数选出新的领导者',
            'committed-entries-kept': '新领导者拥有所有已提交的条目',
          },
        },
        'restart-old-leader': {
          text: '重启安娜。它会是什么角色？',
          solve: '重启安娜',
          statements: {
            'follows-new-leader': '它看到更新的任期，成为跟随者',
            'log-repaired': '领导者修复它的日志',
          },
        },
      },
    },
    partition: {
      title: '分区与回滚',
      tasks: {
        'write-to-majority': {
          text: '分区把安娜和博文与另外三个成员隔开。安娜追加了“soup”，但无法提交。请在晨光上提案。',
          solve: '向多数一侧提案',
          statements: {
            'majority-commits': '法定多数提交该条目',
            'minority-waits': '“soup”仍未提交：五个中的两个不是多数',
          },
        },
        'heal-links': {
          text: '修复所有链路。日志有冲突。哪些条目会留下？',
          solve: '修复所有链路',
          statements: {
            'conflict-rolled-back': '已提交的条目。安娜截断“soup”',
            'text-sent-again': '安娜再次提案“soup”，新的领导者提交它',
          },
        },
      },
    },
    'different-logs': {
      title: '图 7 的日志',
      tasks: {
        'start-all': {
          text: '领导者们在不凑巧的时刻崩溃，日志就像 Raft 论文图 7 那样各不相同。重启所有成员。',
          solve: '全部重启',
          statements: {
            'no-vote-for-older-log': '没有成员投票给日志更旧的候选者',
            'logs-repaired': '跟随者截断冲突，并得到缺少的条目',
            'no-text-lost': '被截断的命令再次提案，并得到提交',
          },
        },
        'stop-leader': {
          text: '让领导者崩溃。下一个领导者需要修复什么？',
          solve: '让领导者崩溃',
          statements: { 'nothing-to-repair': '什么也不用：日志本来就一致' },
        },
      },
    },
    'older-term': {
      title: '图 8：较早任期的条目',
      tasks: {
        'start-last-leader': {
          text: '任期 2 的“rope”在安娜、博文和晨光上：已是多数。安娜领导任期 4 时，却没有靠计数提交它。重启伊莱，看看为什么。',
          solve: '重启伊莱',
          statements: {
            'newer-log-wins': '伊莱的最后条目属于任期 3，所以博文和迪娜投票给它',
            'majority-entry-replaced': '虽然“rope”曾在多数成员上，博文仍把它截断',
          },
        },
        'start-others': {
          text: '重启安娜和晨光。安娜还要为“rope”提案。',
          solve: '重启这两个',
          statements: { 'commits-in-own-term': '现在“rope”属于领导者自己的任期，由法定多数提交' },
        },
      },
    },
    snapshot: {
      title: '给落后成员的快照',
      tasks: {
        'take-snapshot': {
          text: '伊莱崩溃了，缺少六个条目。请在领导者安娜上生成快照。',
          solve: '生成快照',
          statements: { 'old-entries-deleted': '安娜压缩后的日志，已没有伊莱需要的下一个条目' },
        },
        'start-lagging-member': {
          text: '重启伊莱。它怎么赶上进度？',
          solve: '重启伊莱',
          statements: {
            'snapshot-installed': '伊莱安装领导者的快照',
            'all-notes-there': '它的日志结尾与领导者相同',
          },
        },
      },
    },
    'new-members': {
      title: '联合配置',
      tasks: {
        'free-disk': {
          text: '学习者迪娜和伊莱已赶上进度。但博文和晨光存不下“rope”，所以什么都无法提交，也不能开始新的变更。请让博文的磁盘恢复正常。',
          solve: '给博文的磁盘腾出空间',
          statements: {
            'both-majorities': '两张选票同时变化：新旧配置的多数都要同意',
            'new-majority': '新配置已提交：五个中的三个',
          },
        },
        'add-another': {
          text: '再添加一个成员。',
          solve: '添加菲菲',
          statements: {
            'learns-first': '日志赶上之前，菲菲是学习者',
            'votes-later': '然后它成为投票者：多数是六个中的四个',
          },
        },
      },
    },
    'removed-leader': {
      title: '移除领导者',
      tasks: {
        'remove-leader': {
          text: '安娜是领导者。把它移出集群。',
          solve: '移除安娜',
          statements: {
            'leads-without-vote': '移除提交之前，安娜继续领导，但不计入自己',
            'successor-leads-at-once': '它指定继任者，继任者不等超时就竞选',
          },
        },
        'add-again': {
          text: '再次添加安娜。它会是什么角色？',
          solve: '添加安娜',
          statements: {
            'learns-first': '它是日志为空的学习者',
            'votes-again': '赶上进度之后，它成为投票者',
          },
        },
      },
    },
    'latest-text': {
      title: '线性一致读',
      tasks: {
        'ask-cut-off-laptop': {
          text: '安娜被隔离，它最后的命令是“bread”。其他成员后来提交了“soup”。请在安娜上读取。',
          solve: '在安娜上读取',
          statements: { 'no-old-answer': '没有领导者确认这次读取，所以安娜不返回旧值' },
        },
        'heal-links': {
          text: '修复安娜的链路。',
          solve: '修复它的链路',
          statements: { 'latest-answer': '领导者返回提交索引。安娜应用到那里的日志，回答“soup”' },
        },
      },
    },
    'pre-vote': {
      title: 'PreVote（预投票）',
      tasks: {
        'cut-off-follower': {
          text: '安娜是领导者。隔离伊莱。',
          solve: '隔离伊莱',
          statements: {
            'asks-first': '伊莱的选举超时结束，请求预投票',
            'term-stays': '没有得到多数预投票，它就不增加任期',
          },
        },
        'heal-links': {
          text: '修复伊莱的链路。安娜需要退位吗？',
          solve: '修复它的链路',
          statements: { 'leader-stays': '不需要：伊莱没有更新的任期，继续跟随' },
        },
      },
    },
  },
};
