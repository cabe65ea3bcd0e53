import type { MembershipChangeView } from '../../client/membership-change-view.ts';
import type { groupEn } from '../en/group.ts';
import { list, number } from './grammar.ts';

export const groupZhCN: typeof groupEn = {
  cluster: {
    standing: (voters, learners, spare, keepsVotes) => {
      const who =
        learners === 0 ? `${number(voters)} 个投票者` : `${number(voters)} 个投票者，${number(learners)} 个暂无投票权`;
      if (voters === 1 && learners === 0) return `${who}：笔记只在这台电脑上。`;
      if (spare < 0) return `${who}：无法连接到多数派。`;
      if (keepsVotes) return `${who}：${spare === 0 ? '在线的投票者缺一不可' : `还允许 ${number(spare)} 个离线`}。`;
      if (spare === 0) return `${who}：要保持多数派，在线的投票者缺一不可。`;
      return `${who}：允许 ${number(spare)} 个意外掉线。`;
    },
    writable: '修改可以正常同步到多数派。',
    notWritable: {
      'no-leader': '目前没有领导者。你可以继续编辑，选出领导者后内容才算安全保存。',
      'leader-unreachable': '无法连接领导者。你可以继续编辑，连接恢复后内容才算安全保存。',
      'no-room': '本机或多台其他电脑的磁盘已满，腾出空间后才能保存新内容。',
    },
    leave: '退出小组',
    leaveTitle: (cluster) => `退出${cluster}？`,
    leaveText: '这台电脑将停止同步，并保留一份可供阅读和导出的笔记副本。其他成员不受影响。',
    leaveLeader: '这台电脑现在是领导者：会先由另一台接任。',
    leaveWaiting:
      '你有些修改还没有安全同步。如果现在退出，其他人将收不到只有你有的内容，它们只会留在本机的笔记副本里。',
    leaveLast: '这是最后一个成员，小组会随之结束。笔记会留在数据目录的一个文件夹里。',
    leaveAction: '退出',
    leaveUnheard: '响应的电脑太少，无法记录你的退出。',
    leaveForceText: '如果仍要退出，其他成员会一直把这台电脑当作离线的成员，直到把它移除。',
    leaveForce: '仍要退出',
    members: '小组里的电脑',
    self: '本机',
    vote: '投票者',
    noVote: '无投票权',
    notConnected: '无法连接',
    differs: '笔记与多数电脑不一致',
    diskFull: '磁盘已满',
    diskLow: '磁盘快满了',
    match: (matched, last) => `${number(matched)} / ${number(last)} 处修改`,
    matchUnknown: '同步进度未知',
    sendingSnapshot: (percent) => `正在向它发送全部笔记：${percent}%`,
    receivingSnapshot: (percent) => `正在接收全部笔记：${percent}%`,
    snapshotOf: (name) => `${name}的笔记接收进度`,
    matchOf: (name) => `${name}的同步进度`,
    remove: '移除',
    removeNamed: (name) => `移除${name}`,
    removeTitle: (name) => `移除${name}？`,
    removeText: '该电脑将停止同步并收到通知。其中的笔记仍会保留，以后可以再次申请加入。',
    removeLeader: '它现在是领导者：会先由另一台电脑接任，大家可以继续编辑。',
    removeAction: '移除',
    unseen: (names) => `${list(names)}已有两周未上线。`,
    unseenText: '小组越小，安全保存所需的在线电脑就越少。',
    removeUnseen: (laptops) => (laptops === 1 ? '移除…' : '全部移除…'),
    removeUnseenText: '被移除的电脑会保留笔记，但未发送的修改不会同步到小组。以后可以再次申请加入。',
    handOver: '移交领导权',
    handOverNamed: (name) => `移交领导权给${name}`,
    handOverHint: '先将该电脑同步到最新，再由它担任领导者。内容不会丢失。',
    handingOver: (name) => `正在把领导权移交给${name}…`,
    handedOver: (name) => `${name}已成为领导者。`,
    takeOver: '接任领导者',
  },

  attendance: {
    resting: (names) => `${list(names)}已关闭，重新上线后恢复投票权。`,
    silent: (names) => `${list(names)}无响应，重新上线后恢复投票权。`,
    missing: (names) => `${list(names)}已离线，但仍计为投票者。`,
    decidesHere: '本机是唯一的投票者。其他电脑上线之前，新内容只保存在本机。',
    decidesThere: (name) => `${name}是唯一的投票者。其他电脑上线之前，新内容可能只保存在那台电脑上。`,
    waitsFor: (name) => `${name}最后一个关闭，是唯一的投票者。你可以继续编辑，该电脑上线后内容才算安全保存。`,
    through: (carrier) => `经${carrier}中转`,
    closed: '已关闭',
    closing: '即将关闭',
    unheard: '无响应，暂无投票权',
    returning: '已上线，同步完成后恢复投票权',
    stillCounts: '离线，仍计为投票者',
  },

  log: {
    noOp: (term) => `新的领导者开始任期 ${number(term)}`,
    configuration: (change: MembershipChangeView, names) => {
      switch (change) {
        case 'create':
          return `${list(names)}新建了小组`;
        case 'recover':
          return `${list(names)}在失去多数派后恢复了小组`;
        case 'add-learner':
          return `${list(names)}加入，暂无投票权`;
        case 'add-observer':
          return `${list(names)}以访客身份加入，没有投票权`;
        case 'promote':
          return `${list(names)}已追上进度，成为投票者`;
        case 'keep-votes':
          return `${list(names)}已设置：电脑离线时保留投票权`;
        case 'shrink-votes':
          return `${list(names)}已设置：电脑离线时暂停投票权`;
        case 'demote':
          return `${list(names)}留在小组里，但不再投票`;
        case 'resting':
          return `${list(names)}已关闭，暂时交出投票权`;
        case 'silent':
          return `${list(names)}无响应，暂停投票权`;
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
          return `${list(names)}无响应，将失去投票权`;
        case 'remove':
          return `${list(names)}将离开`;
      }
    },
    also: (parts) => parts.join('；'),
    jointBegins: (what) => `小组正在变更：${what}`,
    jointEnds: (what) => `小组已变更：${what}`,
    jointHint: '变更完成之前，每项决定都需要新旧两组投票者各自的多数派同意。',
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
    introduceMember: (name) => `成员名称设为${name}`,
    nameCluster: (name) => `小组名称设为${name}`,
    invites: '邀请列表有变化',
    raiseFeatureLevel: (level) => `从此处开始使用功能级别 ${level}`,
    withdrawn: '一次修改已撤回，因为它已成为草稿的一部分',
    digestMark: '所有电脑在此核对各自的笔记',
    digestReport: (mark, digest) => `条目 ${mark} 处的笔记校验值：${digest}`,
    unknown: (bytes) => `当前版本无法识别的条目（${number(bytes)} 字节）`,
  },

  repair: {
    title: (group) => `正在修复这台电脑上的${group}`,
    what: {
      log: '这台电脑上的文件损坏了。',
      snapshot: '这台电脑上的文件损坏了。',
      notes: '这台电脑上的笔记与其他人的不一致。',
      restored: '这台电脑上的 Raftpad 数据文件夹被换成了较旧的副本。',
    },
    meanwhile: '将从其他电脑重新下载全部笔记，随后同步你尚未发送的修改。',
    nobodyKnown: '本机的成员列表已丢失。请退出小组，再重新申请加入。',
    noMajorityTwo: (by) =>
      `如果小组只有两台电脑，请在${by}上打开电脑页面，选择“电脑丢失了怎么办…”，排除本机后继续使用。之后本机可以重新加入。`,
    keptIn: '损坏的文件',
    found: '发现的问题',
    since: '开始时间',
    leave: '退出小组…',
    leaveTitle: (group) => `不修复就退出${group}？`,
    leaveText: '损坏的文件和未发送的修改会保留在数据文件夹中。在被移除之前，这台电脑在小组中会显示为离线。',
    leaveAction: '退出',
  },

  progress: {
    looking: (names) => `正在查找${list(names)}。请确认对方已打开 Raftpad 并连接到同一网络。`,
    asking: (by) => `正在询问${by}…`,
    noMajority: (by) => `${by}有响应，但在线的电脑太少。请在其他电脑上打开 Raftpad，之后会自动继续。`,
    receiving: '正在接收笔记…',
    receivingPart: (percent) => `正在接收笔记：${percent}%`,
  },

  readOnly: {
    title: (group) => `这台电脑上的${group}已损坏`,
    meanwhile: '其他电脑都无法修复这些笔记。请用还能读取的内容重新开始。',
    allRead: '所有笔记都能读取。',
    someMissing: '有些修改无法读取。',
    startAnew: '用这些笔记重新开始…',
    startTitle: (group) => `重建${group}？`,
    startText: '这台电脑会用所有能读取的内容新建一个小组。如果有备份，请随后导入。',
    startKept: '损坏的文件会保留在数据文件夹中，以便日后尝试恢复更多内容。',
    startAction: '重新开始',
    entries: '日志条目',
    entriesRead: (complete, reached) => `到 ${number(complete)} 为止完整，已知到 ${number(reached)}`,
    noNotes: '没有能读取的笔记。',
  },

  condition: {
    reloading: '正在重新获取笔记',
    reloadingText: '本机的笔记与其他电脑不一致。你自己的修改会保留。',
    reloadingWaits: '等待另一台存有这些笔记的电脑',
    openFiles: '这台电脑打开的文件过多',
    openFilesText: '新的修改无法保存。关闭其他程序后会自动继续。',
    diskFull: '这台电脑的磁盘已满',
    diskFullText: '新的修改无法保存。腾出空间后会自动继续。',
    otherDisksFull: (names) => `${names}的磁盘已满`,
    otherDisksFullText: '你的修改已保存在本机，对方腾出空间后会自动同步。',
    diskLow: (free) => `这台电脑的磁盘只剩 ${free}`,
    diskLowText: '请尽快腾出空间。磁盘写满后将无法保存修改。',
  },

  recovery: {
    lost: (missing) => (missing.length === 0 ? '在线的电脑太少' : `${list(missing)}已离线`),
    lostText: '你可以继续编辑。修改已保存在本机，稍后会自动同步。',
    lostTogether: '你们可以继续协作，修改稍后会同步给其他人。',
    needsMajority: (missing) => `此操作需要更多电脑在线，但${list(missing)}已离线。未做任何更改。`,
    lostMore: '我该怎么办？',
    screen: '离线的电脑',
    wait: '请在离线的电脑上打开 Raftpad，并连接到同一网络。在此期间你可以继续编辑。',
    missing: '离线的电脑',
    missingSince: (time) => `上次在线：${time}`,
    missingUnseen: '本次启动后未曾上线',
    outOfReach: (missing) => `这台电脑连不上${missing.length === 0 ? '领导者' : list(missing)}`,
    passedOn: (neighbour) => `你可以继续编辑，${neighbour}正在为双方中转修改。`,
    worksElsewhere: '小组仍在正常工作',
    worksElsewhereText: (neighbour) => `${neighbour}仍能连接其他人。此时排除他们会使小组一分为二。`,
    gone: '这些电脑不会再上线？',
    goneText: '这台电脑可以基于现有的笔记单独继续使用。',
    recover: (missing) => (missing.length === 1 ? `排除${missing[0]}并继续…` : '排除离线电脑并继续…'),
    recoverTitle: (group) => `仅在这台电脑上继续使用${group}？`,
    recoverWarning: (missing) =>
      `${missing.length === 0 ? '其他所有电脑' : list(missing)}将被排除。本机将缺少对方尚未同步的修改。`,
    recoverNotNeeded: '离线工作不需要这一步。',
    recoverType: (group) => `请输入小组名称以确认：${group}`,
    recoverAction: '单独继续',
    together: {
      goneText: '可以排除离线的电脑，基于本机现有的笔记继续使用。',
      follow: (here) => `${list(here)}在线，可一键重新加入。`,
      once: '请只在一台电脑上执行此操作。',
      recoverTitle: (group) => `排除离线电脑，继续使用${group}？`,
      recoverAction: '继续',
    },
    recovering: '正在处理…',
    complete: '已有足够的电脑恢复在线',
    completeText: '正在同步你的修改。',
    recovered: (by) => `${by}已排除其他电脑并继续使用`,
    recoveredHere: '可以继续编辑了',
    recoveredText: (time) => `自${time}起，以下电脑已被排除在小组之外。`,
    former: '已排除的电脑',
    elsewhere: {
      behind: (by) => `${by}已排除本机并继续使用`,
      apart: (by) => `${by}已另行恢复小组`,
      original: () => '你原来的小组仍在使用',
    },
    elsewhereUndated: (laptops) => `重新加入即可与${list(laptops)}协作。`,
    elsewhereText: {
      behind: (laptops, time) => `自${time}起，${list(laptops)}上的笔记已有更新。重新加入即可同步。`,
      apart: (laptops, time) => `从${time}起有两个小组。${list(laptops)}在另一个小组里。`,
      original: (laptops, time) => `这台电脑从${time}起单独使用。重新加入即可继续与${list(laptops)}协作。`,
    },
    update: {
      banner: 'Raftpad 已更新',
      bannerText: '你的笔记都在。再做一步，就能重新共享。',
      bannerMore: '查看做法',
      title: '先在一台电脑上继续，再让其他电脑重新加入',
      lead: '这次更新改变了笔记的存储方式。在小组重新连上之前，你的修改都存在这里。',
      steps: [
        '在其他电脑上也更新 Raftpad。',
        '只在一台电脑上选择“在这里继续”，最好是最后用过的那一台。',
        '其他电脑随后会显示“重新加入”。各自独有的文字都会保留。',
      ],
      others: '其他电脑',
      here: '在线，已更新',
      away: '离线或尚未更新',
      recover: '在这里继续…',
      recoverTitle: (group) => `在这台电脑上继续使用${group}？`,
      recoverTwo: '请只在一台电脑上执行此操作。如果已有人操作过，请等对方在附近时重新加入。',
      recoverAction: '在这里继续',
      elsewhere: (by) => `${by}已在更新后恢复小组`,
      elsewhereText: '重新加入即可继续协作。',
    },
    goOver: '重新加入',
    goOverTo: (by) => `重新加入${by}`,
    goOverText: '双方的修改会自动合并。无法合并的内容会保留下来，供你查看。',
    stillWorks: '这台电脑所在的小组也仍在使用。请商量由哪一方重新加入。',
    notNow: '以后再说',
    decide: '去处理',
    rejoining: {
      title: (group) => `正在重新加入${group}`,
      text: '你的修改将合并到小组的笔记中。',
      takeBack: '保留原有笔记',
      readMeanwhile: '先查看我的笔记',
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
    allMergedText: '你的所有修改都已合并到小组的笔记中。',
    recoveredCount: (texts) => `找回了 ${number(texts)} 段文字`,
    recoveredShort: '请决定保留哪些。',
    showRecovered: '查看',
    recoveredTitle: '找回的文字',
    recoveredLead: '这些文字不在小组的笔记中。你可以将其添加为共享笔记或删除，处理之前会一直保留在这里。',
    recoveredNone: '全部处理完了',
    recoveredNoneText: '没有待处理的内容。',
    recoveredFailed: '未能读取这些文字。',
    recoveredWhole: (group, time) => `来自${group}的整篇笔记，找回于${time}`,
    recoveredPart: (group, time) => `来自${group}的笔记片段，找回于${time}`,
    recoveredLegend: '高亮的文字只在这里有，带删除线的文字只在笔记中有。',
    recoveredCompare: '与笔记对比',
    recoveredHideChanges: '隐藏差异',
    recoveredAll: '显示全文',
    recoveredAdd: '添加为笔记',
    recoveredAddNamed: (title) => `添加为笔记：${title}`,
    recoveredAdding: '正在添加…',
    recoveredDiscard: '删除',
    recoveredDiscardNamed: (title) => `删除“${title}”`,
    recoveredDiscardTitle: (title) => `删除“${title}”？`,
    recoveredDiscardText: '其他电脑都没有这段文字，删除后无法恢复。',
    recoveredNoteTitle: (title, laptop, time) => `${title}（来自${laptop}，${time}）`,
    back: '返回笔记',
  },

  copies: {
    screen: '归档笔记',
    removedTitle: (group) => `这台电脑已不在${group}里`,
    removedBy: (by, time) => `已被${by}移除（${time}）。`,
    removed: (time) => `已被移除（${time}）。`,
    left: (time) => `你已退出该小组（${time}）。`,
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
    readOnly: '你仍可在这里阅读和复制笔记。',
    waiting: (notes) => `有 ${number(notes)} 篇笔记包含未同步的修改，已用下划线标出。`,
    hasWaiting: '未同步',
    askAgain: '再次申请加入',
    asking: '正在申请…',
    elsewhere: '新建或加入其他小组',
    openNamed: (group, time) => `打开${group}的笔记，${time}`,
    open: '打开',
    kept: '以前小组的笔记',
    all: (copies) => `显示全部 ${number(copies)} 份`,
    keptIn: '文件夹',
    damaged: '无法读取的内容',
    unreadable: '这些笔记无法读取。文件夹被移走了，或磁盘已损坏。',
    failed: '未能读取这些笔记。',
    noNotes: '暂无笔记。',
    copyText: '复制全文',
    copyWaiting: '复制带下划线的文字',
    textWaiting: '带下划线的文字未曾同步。导出的文本文件会包含这些文字，备份则不包含。',
    savedWaiting: (notes) => `${number(notes)} 篇笔记里带下划线的文字不在备份里。请复制，或导出为文本文件。`,
    delete: '删除…',
    deleteTitle: (group) => `删除${group}的归档笔记？`,
    deleteNotes: (notes) => (notes === 0 ? '里面没有笔记。' : `${number(notes)} 篇笔记将从这台电脑上永久删除。`),
    deleteWaiting: (notes) => `其中 ${number(notes)} 篇笔记里的修改，其他电脑都没有，将会丢失。`,
    deleteKeepsRecovered: '找回后尚未处理的文字会保留。',
    deleteUnread: '这些笔记现在无法读取。剩下的内容将永久删除。',
    deleteElsewhere: '其他电脑上的笔记不受影响。',
    deleteAlsoIn: (folder) => `损坏的文件仍留在 ${folder}。你可以自行删除该文件夹。`,
    deleteAction: '永久删除',
    deleting: '正在删除…',
    deleted: (group) => `已删除${group}的归档笔记`,
    deletedPartly: (folder) => `有些文件仍在 ${folder}。Raftpad 下次启动时会删除它们。`,
  },
};
