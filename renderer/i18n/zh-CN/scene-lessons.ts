import type { SceneName } from '../../../src/api/checked-run/scenes.ts';
import type { SceneStrings } from '../en/scene-lessons.ts';

export const sceneLessonsZhCN: Readonly<Record<SceneName, SceneStrings>> = {
  'two candidates of one term': {
    situation: 'Chen 和 Ana 都在任期 1 参选，Ana 凭 Bo 的选票当选。Bo 即将收到 Chen 的请求。',
    question: 'Bo 可以再投给 Chen 吗？',
    why: '任何两个多数派都有共同的服务器。只要每个服务器在一个任期只投一票并且记住它，这个任期就最多有一个领导者（§5.2）。',
  },
  'late and repeated votes': {
    situation: 'Ana 在任期 2 需要五票中的三票，现在有她本人和 Chen 的两票。Bo 在任期 1 投的票即将再次到达。',
    question: '这些选票够她当领导者吗？',
    why: '网络会重复和延迟响应。要数投票者而不是消息，而且只数当前任期的（§5.2）。',
  },
  'two halves': {
    situation: '四个服务器中，Ana 得到了 Bo 的选票，Chen 即将在同一任期收到 Dee 的选票。',
    question: '这个任期会有领导者吗？',
    why: '多数是指超过一半。两半没有共同的服务器，可能各选出一个领导者（§5.2）。',
  },
  'lost entries': {
    situation: '领导者 Ana 收到两条命令，但携带它们的消息全部丢失。',
    question: '没有新命令，她也必须提交它们吗？',
    why: '没有人会报告消息丢失。领导者要反复发送缺少的条目，直到每个跟随者都有（§5.3）。',
  },
  'lost replies': {
    situation: 'Bo 存下了一个条目，但他的响应丢失了，于是 Ana 重试。',
    question: '这个条目会在 Bo 的日志里出现两次吗？',
    why: '领导者分不清丢的是请求还是响应。所以重复的请求不能改变任何东西，而且要再次成功（§5.5）。',
  },
  'late requests and replies': {
    situation: 'Bo 已存下 Ana 的几条命令。她的一个旧请求即将到达，其中没有最新的条目。',
    question: 'Bo 可以按旧请求缩短日志吗？',
    why: 'Ana 已经把 Bo 的副本算进去了。只有冲突时才删除条目，而一个响应只确认它自己的请求里的条目（§5.3）。',
  },
  'an entry on half of the servers': {
    situation: 'Ana 领导四个服务器，只有 Bo 收到了她的新条目。',
    question: '她可以提交它吗？',
    why: 'Raft 要超过一半的服务器才提交。这样，今后任何多数投票者中都有服务器拥有这个条目（§5.3、§5.4）。',
  },
  'a long log': {
    situation: 'Ana 一次收到的命令越来越多，而且只能联系到 Bo。',
    question: '她可以分成几个短请求发送吗？',
    why: '每个请求都靠它前面的条目做一致性检查，所以多长都安全。成功只确认到这个请求的末尾，而不是领导者日志的末尾（§5.3）。',
  },
  'a stale entry behind a long prefix': {
    situation: 'Ana 的日志末尾有一个别人都没收到的条目，而新领导者 Bo 在这个索引提交了另一个。',
    question: 'Ana 必须删除她的条目吗？',
    why: '领导者拥有所有已提交的条目，所以与它冲突的条目从未提交。应用这样的条目会让状态机不一致（§5.3）。',
  },
  'a stale entry behind a long prefix, with refusals': {
    situation: 'Ana 有一个过期条目，她拒绝了新领导者 Chen 的请求，这些请求带着很大的 leaderCommit。',
    question: 'Ana 拒绝时可以提高 commitIndex 吗？',
    why: 'leaderCommit 是领导者日志里的索引。对没通过一致性检查的日志，它什么也说明不了（§5.3）。',
  },
  'a stale entry behind a long prefix, with a repeated refusal': {
    situation: 'Chen 多次收到 Ana 的同一条拒绝响应，所以他的下一个请求可能止于她的过期条目之前。',
    question: 'Ana 可以提交到请求的末尾之后吗？',
    why: '成功只说明两份日志到请求的最后一个条目为止是一致的。之后的条目都可能已过期（图 2）。',
  },
  'figure 8': {
    situation: 'Ana 再次成为领导者，即将把旧任期的条目复制给 Bo，而 Chen 有一个中间任期的条目。',
    question: '仅凭三份中的两份副本，就能提交这些旧条目吗？',
    why: 'Chen 仍可能赢得 Bo 的选票并替换它们。旧条目只能随当前任期的条目（例如空操作）一起提交（§5.4.2）。',
  },
  'figure 8, with a new command': {
    situation: 'Ana 再次成为领导者，在 Chen 参选之前，把旧条目和一条新命令复制给 Bo。',
    question: 'Bo 有了新条目之后，旧条目就安全了吗？',
    why: '这时 Bo 的日志比 Chen 的新，Chen 赢不了。提交新条目，也就提交了它之前的所有条目（§5.4.2）。',
  },
  'figure 7': {
    situation: '几任领导者之后，五个服务器的日志各有不同。Eli 参选，而他最后一个条目的任期最旧。',
    question: '只要日志够长，Eli 就能当选吗？',
    why: '先比较最后的任期，任期相同才比较长度。所以当选者拥有每个已提交的条目，可以修复其他日志（§5.4.1）。',
  },
  'a leader returns with another log': {
    situation: 'Ana 的条目被替换后，她再次成为领导者，这时 Bo 在她第一个任期的响应又到达了。',
    question: '她可以把 Bo 算作新条目的副本吗？',
    why: '同一个索引现在是另一个条目。每次当选后 matchIndex 从 0 开始，只有本任期的响应才能提高它（图 2）。',
  },
  'a follower behind the snapshot': {
    situation: 'Ana 做了日志压缩，丢弃了 Chen 从未收到的条目。',
    question: 'Chen 还能追上吗？',
    why: '快照代替了被丢弃的条目。Chen 必须保存它，而且它以后再次到达时绝不能退回去（§7）。',
  },
  'entries overtake a snapshot': {
    situation: '快照还在路上，延迟的请求就给 Chen 带来了其中的条目，外加两个。',
    question: 'Chen 必须保留快照之后的条目吗？',
    why: 'Chen 已经确认了它们，领导者可能把这些副本算进去。匹配的快照只替换日志的开头（图 13）。',
  },
  'commits overtake a snapshot': {
    situation: 'Chen 已应用三条命令，这时到来的快照只包含第一条。',
    question: 'Chen 可以用它恢复状态机吗？',
    why: '那是回滚：已应用的命令会消失，或者执行两次。状态机只能前进（§7）。',
  },
  'a snapshot meets stale entries': {
    situation: 'Ana 有五条未提交的命令。新领导者 Bo 即将发来一个较短的快照，其中是别的条目。',
    question: 'Ana 必须丢弃整个日志吗？',
    why: '她的日志在快照的末尾就不同，所以之后的条目都属于另一段历史（图 13）。',
  },
  'elections with empty logs': {
    situation: 'Ana 的条目全在快照里，而缺少其中一些条目的 Chen 向她请求投票。',
    question: 'Ana 可以投给 Chen 吗？',
    why: '快照保留最后一个条目的索引和任期，正是为了这种比较。没有它们，领导者就可能缺少已提交的条目（§7）。',
  },
  'a request reaches into a snapshot': {
    situation: 'Chen 的响应丢失了，他又生成了快照，所以 Ana 的下一个请求可能从快照内部开始。',
    question: 'Chen 已丢弃那个条目，还可以接受吗？',
    why: '快照里的条目都已提交，之后的每个领导者都有同样的条目。Chen 跳过它们，存下其余的（§7）。',
  },
  'a late reply to a snapshot': {
    situation: 'Chen 对第一个快照的响应到达时，Ana 已生成了第二个。',
    question: '她可以认为 Chen 有第二个快照吗？',
    why: '响应只确认它自己的请求，而且只在它自己的任期有效。matchIndex 过大，就会把不存在的副本算进去（§7）。',
  },
  'a retry at the next leader': {
    situation: '一次 append 进入了 Bo 的日志，但 Ana 始终没有答复，于是客户端向新领导者 Bo 重试。',
    question: '这次调用可以两次进入日志吗？',
    why: 'Raft 只给条目排序，不比较内容。每个存储记住每个客户端最后的调用，只执行一次（§8）。',
  },
  'a late copy of an old append': {
    situation: '客户端已完成两次 append，这时它第一个请求的副本到达了。',
    question: '存储可以执行它吗？',
    why: '客户端的编号只增不减。所以不大于最后编号的调用都已完成，而不只是最后那一次（§8）。',
  },
  'a late copy of an old put': {
    situation: '客户端已完成一次 put 和一次 append，这时 put 的副本到达了。',
    question: '再执行一次 put 有害吗？',
    why: '它会抹掉之后的 append。put 和其他写入一样，需要客户端表（§8）。',
  },
  'retries across snapshots': {
    situation: 'Chen 只从快照得知一次 append，成为领导者后又收到它的重试。',
    question: 'Chen 必须认出这是重试吗？',
    why: '客户端表是状态机的一部分。快照必须带上它，连同各个答复（§7、§8）。',
  },
  'clients of a deposed leader': {
    situation: 'Ana 不知道自己已被 Bo 取代，又收到一次读取和一次写入。',
    question: '她可以用自己的存储答复吗？',
    why: '她的存储已过期，她的条目也会被 Bo 的替换。要答复，就需要多数服务器确认这一次调用（§8）。',
  },
  'a read at a new leader': {
    situation: 'Ana 提交了一次写入，Bo 还没得知这次提交就当选，并收到一次读取。',
    question: 'Bo 必须先提交一个本任期的条目吗？',
    why: '新领导者拥有所有已提交的条目，却不知道是哪些。它自己的第一次提交才能告诉它（§8）。',
  },
  'a read at a leader that returns': {
    situation: 'Ana 处理过读取，Bo 在自己的任期提交了写入，随后 Ana 再次当选并收到读取。',
    question: '凭她第一个任期的提交就够答复吗？',
    why: '其他领导者可能提交了更多。每个任期都需要自己的提交，而且存储要先应用到那里，才能读值（§8）。',
  },
  'a read after all have crashed': {
    situation: '所有服务器重启后，Ana 当选并收到读取，而她的快照缺少两次已完成的写入。',
    question: '答复必须包含这两次写入吗？',
    why: '崩溃会丢失 commitIndex 和存储，但不会丢失日志。领导者要重新提交并应用日志，然后才读取（§8）。',
  },
  'a read with one follower of four': {
    situation: '五个服务器中的三个有了新领导者和新的写入。Ana 收到一次读取，接下来只有 Bo 会反复响应她。',
    question: 'Ana 可以答复吗？',
    why: '只有得到多数派确认，才能排除已有新领导者的可能。一个跟随者不管响应多少次，都只算一个（博士论文 §6.4）。',
  },
  'a read that meets a newer term': {
    situation: '已被取代的 Ana 收到读取，另外两个服务器都用更大的任期响应她的心跳。',
    question: '这些响应能确认这次读取吗？',
    why: '它们恰恰证明了相反的事。要先比较任期，退位时丢弃所有等待中的读取（博士论文 §6.4）。',
  },
  'a second read of one client': {
    situation: '客户端的读取在 Ana 那里等待，却从新领导者 Bo 得到了答复，于是它把下一次读取发给 Ana。',
    question: '新的读取可以顶替等待中的那一次吗？',
    why: '客户端已经见过更新的值。确认属于某一次调用，而不属于客户端（§8）。',
  },
  'a read that waits in vain': {
    situation: '已被取代的 Ana 收到读取，没有人响应她的心跳。',
    question: '她可以一直不答复这次读取吗？',
    why: '沉默什么也证明不了。没有多数时，Raft 宁可不答复，也不给过期的值，客户端会去试别的服务器（§8）。',
  },
  'a read after half a round': {
    situation: '五个服务器中，Chen 确认了 Ana 的第一次读取，随后取代了她，而 Bo 确认了第二次读取。',
    question: '对第二次读取，Ana、Bo 和 Chen 算多数吗？',
    why: 'Chen 是在那次读取到达之前响应的。每次读取都需要在它之后得到多数派的确认（博士论文 §6.4）。',
  },
  'a read behind a write': {
    situation: '已被取代的 Ana 收到读取，随后一个延迟的响应让她提交了较早的写入。',
    question: '这次提交能说明她仍是领导者吗？',
    why: '这个条目在读取到达之前就发出了，此后 Bo 又有写入。要看发送的时间，而不是响应到达的时间（博士论文 §6.4）。',
  },
  'a read before a write': {
    situation: '一次读取正在等待响应，这时 Ana 追加了一次谁也没收到的写入。',
    question: '这次读取可以返回那次写入吗？',
    why: '下一任领导者可能没有这个条目，之后的读取就会倒退。只能读已提交并应用的内容（§8）。',
  },
  'a read and replies of an earlier term': {
    situation: 'Ana 在第二个任期被取代，随后收到读取，以及对她第一个任期最后几次心跳的响应。',
    question: '这些响应可以确认这次读取吗？',
    why: '如果每个任期的轮次都重新计数，旧编号就会显得很新。还要比较请求的任期（博士论文 §6.4）。',
  },
  'a read and replies from before a crash': {
    situation: 'Ana 重启后再次当选又被取代，随后收到读取，以及对她崩溃之前的心跳的响应。',
    question: '她必须忽略这些响应吗？',
    why: '崩溃会重置轮次计数，却不会清空网络。只有请求的任期才能区分新旧轮次（博士论文 §6.4）。',
  },
  'a read and a late reply to a snapshot': {
    situation: '已被取代的 Ana 收到读取，随后收到 Chen 对她先前发出的快照的响应。',
    question: '这个响应可以确认这次读取吗？',
    why: '响应的种类无关紧要。它的请求必须是在读取到达之后发出的（博士论文 §6.4）。',
  },
};
