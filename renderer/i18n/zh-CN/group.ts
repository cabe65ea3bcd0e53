import type { ShownChange } from '../../client/shown-change.ts';
import type { groupEn } from '../en/group.ts';
import { list, number } from './grammar.ts';

export const groupZhCN: typeof groupEn = {
  cluster: {
    standing: (voters, learners, spare, keepsVotes) => {
      const who =
        learners === 0 ? `${number(voters)} 个投票者` : `${number(voters)} 个投票者，${number(learners)} 个暂无投票权`;
      if (voters === 1 && learners === 0) return `${who}：笔记只在这台电脑上。`;
      if (spare < 0) return `${who}：法定多数不可达。`;
      if (keepsVotes) return `${who}：${spare === 0 ? '在场的一个都不能少' : `在场的可以再少 ${number(spare)} 个`}。`;
      if (spare === 0) return `${who}：一个都不能突然离开。`;
      return `${who}：可以有 ${number(spare)} 个突然离开。`;
    },
    writable: '修改现在能到达法定多数。',
    notWritable: {
      'no-leader': '目前没有领导者：可以继续书写，有了领导者之后文字才算安全。',
      'leader-unreachable': '领导者不可达：可以继续书写，它回来之后文字才算安全。',
      'no-room': '本机或太多其他电脑的磁盘没有空间：腾出空间之前，不接受新的内容。',
    },
    leave: '退出小组',
    leaveTitle: (cluster) => `退出${cluster}？`,
    leaveText: '这台电脑不再参与。它会保留一份笔记副本供阅读和导出，其他成员照常继续。',
    leaveLeader: '这台电脑现在是领导者：会先由另一台接任。',
    leaveWaiting: '你最近的修改还在等待法定多数，其他成员可能收不到它们。',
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
    unseen: (names) => `已经两周没有见到${list(names)}了。`,
    unseenText: '小组越小，让文字安全所需的在场电脑就越少。',
    removeUnseen: (laptops) => (laptops === 1 ? '移除它…' : '移除它们…'),
    removeUnseenText: '被移除的电脑会保留笔记，但它最后的修改不会进入小组。它以后可以再次申请加入。',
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
    waitsFor: (name) => `${name}最后关闭，是唯一的投票者。可以继续书写，它重新打开之后文字才算安全。`,
    through: (carrier) => `经由${carrier}`,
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
        case 'add-observer':
          return `${list(names)}以访客身份加入，没有投票权`;
        case 'promote':
          return `${list(names)}已追上进度，成为投票者`;
        case 'keep-votes':
          return `${list(names)}选择：不在的电脑保留投票权`;
        case 'shrink-votes':
          return `${list(names)}选择：不在的电脑暂时放弃投票权`;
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
    withdrawn: '一次修改已撤回，因为它已成为草稿的一部分',
    digestMark: '所有电脑在此核对各自的笔记',
    digestReport: (mark, digest) => `它在第 ${mark} 条时的笔记：${digest}`,
    unknown: (bytes) => `一个本版本不认识的条目，${number(bytes)} 字节`,
  },

  repair: {
    title: (group) => `正在修复这台电脑上的${group}`,
    what: {
      log: '这台电脑上的文件损坏了。',
      snapshot: '这台电脑上的文件损坏了。',
      notes: '这台电脑上的笔记与其他人的不一致。',
      restored: '这台电脑上的 Raftpad 数据文件夹被换成了较旧的副本。',
    },
    meanwhile: '其他电脑会重新送来全部笔记。只有你才有的修改，随后再送出。',
    nobodyKnown: '这台电脑已不知道其他成员是谁。请退出小组，再重新申请加入。',
    noMajorityTwo: (by) =>
      `小组里只有两台电脑吗？请在${by}上选择“我能做什么？”，不等这台电脑，继续使用。之后它可以重新加入。`,
    keptIn: '损坏的文件',
    found: '发现的问题',
    since: '开始时间',
    leave: '退出小组…',
    leaveTitle: (group) => `不修复就退出${group}？`,
    leaveText:
      '损坏的文件，以及只有这台电脑才有的修改，都留在数据文件夹里。在其他人移除这台电脑之前，他们会看到它不在。',
    leaveAction: '退出',
  },

  progress: {
    looking: (names) => `正在寻找${list(names)}。请在那边打开 Raftpad，并连接到这个网络。`,
    asking: (by) => `正在询问${by}…`,
    noMajority: (by) => `${by}有回应，但在场的电脑太少。请在其他电脑上打开 Raftpad，之后会自动继续。`,
    receiving: '正在接收笔记…',
    receivingPart: (percent) => `正在接收笔记：${percent} %`,
  },

  readOnly: {
    title: (group) => `这台电脑上的${group}已损坏`,
    meanwhile: '其他电脑都无法修复这些笔记。请用还能读出的内容重新开始。',
    allRead: '所有笔记都能读出。',
    someMissing: '有些修改无法读出。',
    startAnew: '用这些笔记重新开始…',
    startTitle: (group) => `重新开始${group}？`,
    startText: '这台电脑会用所有能读出的内容新建一个小组。如果有备份，请随后导入。',
    startKept: '损坏的文件留在数据文件夹里，也许有人能从中读出更多。',
    startAction: '重新开始',
    entries: '日志条目',
    entriesRead: (complete, reached) => `到 ${number(complete)} 为止完整，已知到 ${number(reached)}`,
    noNotes: '没有能读出的笔记。',
  },

  condition: {
    reloading: '正在重新获取笔记',
    reloadingText: '它们曾与其他人的不一致。你自己的修改仍然保留。',
    reloadingWaits: '等待另一台存有这些笔记的电脑',
    diskFull: '这台电脑的磁盘满了',
    diskFullText: '新的修改无法保存。腾出空间后会自动继续。',
    otherDisksFull: (names) => `${names}的磁盘满了`,
    otherDisksFullText: '你的修改已存在这里。等那边有空间后，其他人就会收到。',
    diskLow: (free) => `这台电脑的磁盘只剩 ${free}`,
    diskLowText: '请尽快腾出空间。磁盘满了就无法保存修改。',
  },

  recovery: {
    lost: (missing) => (missing.length === 0 ? '在场的电脑太少' : `${list(missing)}不在`),
    lostText: '请继续书写。你的修改存在这里，其他人稍后会收到。',
    lostTogether: '请继续一起书写。其他人稍后会收到你们的修改。',
    needsMajority: (missing) => `这需要更多电脑在场，而${list(missing)}不在。没有做任何更改。`,
    lostMore: '我能做什么？',
    screen: '不在的电脑',
    wait: '请在那边打开 Raftpad，并连接到这个网络。在那之前可以继续书写。',
    missing: '不在的电脑',
    missingSince: (time) => `${time}之前在场`,
    missingUnseen: 'Raftpad 在这里启动后还没有见到',
    outOfReach: (missing) => `这台电脑连不上${missing.length === 0 ? '领导者' : list(missing)}`,
    passedOn: (neighbour) => `请继续书写。${neighbour}会转交双方的文字。`,
    worksElsewhere: '小组仍在正常工作',
    worksElsewhereText: (neighbour) => `${neighbour}能连上其他人。如果不等他们而单独继续，会把小组一分为二。`,
    gone: '不会再回来了？',
    goneText: '这台电脑可以用它现有的笔记，单独继续。',
    recover: (missing) => (missing.length === 1 ? `不等${missing[0]}，继续…` : '不等它们，继续…'),
    recoverTitle: (group) => `只用这台电脑继续${group}？`,
    recoverWarning: (missing) =>
      `${missing.length === 0 ? '其他所有电脑' : list(missing)}会被留在外面。只有那边才有的修改，这里将不再有。`,
    recoverNotNeeded: '离线工作不需要这一步。',
    recoverOnlyIfLost: '照常书写即可，重新连接后修改会自动合并。仅在其他电脑丢失或损坏时才继续。',
    recoverTwo: '如果其他电脑仍在别处使用，就会有两个小组，直到一方重新加入。',
    recoverReturn: '以后回来的电脑可以重新加入，其修改会自动合并。',
    recoverType: (group) => `请输入小组名称以确认：${group}`,
    recoverAction: '单独继续',
    together: {
      goneText: '这台电脑可以不等它们，用现有的笔记继续。',
      follow: (here) => `${list(here)}在场，点一下就能跟上。`,
      once: '只在一台电脑上这样做。',
      recoverTitle: (group) => `不等不在的电脑，继续${group}？`,
      recoverAction: '继续',
    },
    recovering: '正在处理…',
    complete: '在场的电脑又够了',
    completeText: '其他人正在收到你的修改。',
    recovered: (by) => `${by}没有等其他电脑，继续了`,
    recoveredHere: '可以继续书写了',
    recoveredText: (time) => `从${time}起，小组不等这些电脑，继续使用。`,
    former: '留在外面的电脑',
    elsewhere: {
      behind: (by) => `${by}没有等这台电脑，继续了`,
      apart: (by) => `${by}在别处单独继续了`,
      original: () => '你原来的小组仍在使用',
    },
    elsewhereText: {
      behind: (laptops, time) => `从${time}起，${list(laptops)}有较新的笔记。重新加入就能得到。`,
      apart: (laptops, time) => `从${time}起有两个小组。${list(laptops)}在另一个小组里。`,
      original: (laptops, time) => `这台电脑从${time}起单独使用。重新加入即可继续与${list(laptops)}协作。`,
    },
    update: {
      banner: 'Raftpad 已更新',
      bannerText: '你的笔记都在。再做一步，就能重新共享。',
      bannerMore: '查看做法',
      title: '一台电脑继续，其他电脑加入它',
      lead: '这次更新改变了笔记的存储方式。在小组重新连上之前，你的修改都存在这里。',
      steps: [
        '在其他电脑上也更新 Raftpad。',
        '只在一台电脑上选择“在这里继续”，最好是最后用过的那一台。',
        '其他电脑随后会显示“重新加入”。各自独有的文字都会保留。',
      ],
      others: '其他电脑',
      here: '在场，已更新',
      away: '不在，或者还没有更新',
      recover: '在这里继续…',
      recoverTitle: (group) => `在这台电脑上继续${group}？`,
      recoverTwo: '只在一台电脑上这样做。如果另一台已经继续了，请等它在附近时加入它。',
      recoverReturn: '其他电脑随时可以加入，不需要批准。',
      recoverAction: '在这里继续',
      elsewhere: (by) => `${by}已在更新后继续`,
      elsewhereText: '重新加入，就能一起书写。',
    },
    goOver: '重新加入',
    goOverTo: (by) => `重新加入${by}`,
    goOverText: '双方的修改会自动合并。无法合并的内容会保留下来，供你查看。',
    stillWorks: '这台电脑所在的小组也仍在使用。请商量由哪一方重新加入。',
    notNow: '以后再说',
    decide: '去决定',
    rejoining: {
      title: (group) => `正在重新加入${group}`,
      text: '你的修改将合并到小组的笔记中。',
      takeBack: '留着原来的笔记',
      keptIn: '之前的笔记',
    },
    proposedRemoval: {
      title: (name) => `要将${name}移出小组吗？`,
      text: (name, by) => `小组分开期间，${by}一方已移除${name}。你做出决定后，${by}即可重新加入。`,
      remove: '移除',
      keep: '保留',
      waiting: (names) =>
        `这一方已移除${list(names)}。请让小组成员在自己的电脑上确认或拒绝。在此之前，你的修改只保存在本机。`,
    },
    rejoined: '这台电脑已重新加入',
    rejoinedText: '之前的笔记在“设置”的“以前小组的笔记”中。',
    found: (texts) => `有 ${number(texts)} 段文字不在笔记里`,
    foundShort: '请决定保留哪些。',
    foundShow: '查看',
    foundTitle: '这些文字不在笔记里',
    foundLead: '可以添加为大家的笔记，也可以删除。在你决定之前，都保留在这里。',
    foundNone: '全部处理完了',
    foundNoneText: '已没有等待决定的文字。',
    foundFailed: '没能读出这些文字。',
    foundWhole: (group, time) => `来自${group}的整篇笔记，${time}发现`,
    foundPart: (group, time) => `写在${group}的一篇笔记里，${time}发现`,
    foundCompare: '与笔记对比',
    foundHideChanges: '隐藏差异',
    foundAll: '显示全文',
    foundAdd: '添加为笔记',
    foundAddNamed: (title) => `添加为笔记：${title}`,
    foundAdding: '正在添加…',
    foundDiscard: '删除',
    foundDiscardNamed: (title) => `删除“${title}”`,
    foundDiscardTitle: (title) => `删除“${title}”？`,
    foundDiscardText: '其他电脑都没有这段文字，删除后无法恢复。',
    foundNoteTitle: (title, laptop, time) => `${title}（来自${laptop}，${time}）`,
    back: '返回笔记',
  },

  copies: {
    screen: '保留的笔记',
    removedTitle: (group) => `这台电脑已不在${group}里`,
    removedBy: (by, time) => `${by}移除了它（${time}）。`,
    removed: (time) => `它被移除了（${time}）。`,
    left: (time) => `你离开了它（${time}）。`,
    over: (time) => `这台电脑重新加入之前的笔记（${time}）。`,
    copied: (time) => `从另一台电脑或文件夹复制而来（${time}）。`,
    moved: {
      nearby: '对小组来说这是一台新电脑，需要一位成员批准。加入后会合并你尚未发送的修改。',
      away: (group) => `附近没有${group}的成员。请等他们在附近时再加入，或使用邀请。加入后会合并你尚未发送的修改。`,
      otherWays: '其他加入方式',
      startNew: '用这些笔记新建小组',
    },
    previous: {
      title: '你的旧电脑仍在小组中。',
      text: '如果不再使用，请将它移除。',
      remove: '移除…',
      keep: '保留',
      removeTitle: '移除你的旧电脑？',
    },
    readOnly: '你的笔记留在这里，可以阅读和复制。',
    waiting: (notes) => `有 ${number(notes)} 篇笔记里的修改，其他人没有收到。这些修改带有下划线。`,
    hasWaiting: '未送出',
    askAgain: '再次申请加入',
    asking: '正在申请…',
    elsewhere: '新建或加入其他小组',
    openNamed: (group, time) => `打开${group}的笔记，${time}`,
    open: '打开',
    kept: '以前小组的笔记',
    all: (copies) => `显示全部 ${number(copies)} 份`,
    keptIn: '文件夹',
    damaged: '无法读出的内容',
    unreadable: '这些笔记无法读取。文件夹被移走了，或磁盘已损坏。',
    failed: '没能读出这些笔记。',
    noNotes: '里面没有笔记。',
    copyText: '复制全文',
    copyWaiting: '复制带下划线的文字',
    textWaiting: '其他人没有收到带下划线的文字。文本文件里有，备份里没有。',
    savedWaiting: (notes) => `${number(notes)} 篇笔记里带下划线的文字不在备份里。请复制，或导出为文本文件。`,
    delete: '删除…',
    deleteTitle: (group) => `删除保留的${group}笔记？`,
    deleteNotes: (notes) => (notes === 0 ? '里面没有笔记。' : `${number(notes)} 篇笔记将从这台电脑上永久删除。`),
    deleteWaiting: (notes) => `其中 ${number(notes)} 篇笔记里的修改，其他电脑都没有，将会丢失。`,
    deleteFound: '还等你决定去留的文字会保留。',
    deleteUnread: '这些笔记现在无法读取。剩下的内容将永久删除。',
    deleteElsewhere: '其他电脑上的笔记不受影响。',
    deleteAlsoIn: (folder) => `损坏的文件仍留在 ${folder}。你可以自行删除该文件夹。`,
    deleteAction: '永久删除',
    deleting: '正在删除…',
    deleted: (group) => `已删除保留的${group}笔记`,
    deletedPartly: (folder) => `有些文件仍在 ${folder}。Raftpad 下次启动时会删除它们。`,
  },
};
