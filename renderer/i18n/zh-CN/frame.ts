import type { appFrameEn, frameEn } from '../en/frame.ts';

export const frameZhCN: typeof frameEn = {
  app: {
    loading: '正在启动 Raftpad…',
    navigation: '界面',
    notes: '笔记',
    back: '返回',
    cancel: '取消',
    close: '关闭',
    copy: '复制',
    copied: '已复制',
    selectionCopied: '已复制所选内容',
    tryAgain: '重试',
    loadingShort: '正在加载…',
    details: '技术细节',
  },

  window: {
    here: (here, people) => {
      if (people === 1) return '只有你';
      return here === people ? `${people} 人均在线` : `${here}/${people} 人在线`;
    },
    leads: (name, term) => (name === null ? `没有领导者，任期 ${term}` : `领导者：${name}，任期 ${term}`),
    now: '刚刚',

    edited: (time, by) => `${by ?? '你'}${time === null ? '刚刚编辑过' : `编辑于${time}`}`,
    more: '更多',

    openHint: (shortcut) => `在左侧选择一篇，或按 ${shortcut} 搜索。`,

    deleted: (title) => `已删除“${title}”`,
    undo: '撤销',
  },

  search: {
    title: '搜索',
    placeholder: '搜索笔记或输入命令',
    results: '笔记和操作',
    notes: '笔记',
    recent: '最近修改',
    commands: '操作',
    found: (notes) => `${notes} 篇笔记`,
    none: (query) => `没有笔记包含“${query}”。`,
    choose: '选择',
    open: '打开',
    newNoteTitled: (title) => `新建笔记“${title}”`,
  },
};

export const appFrameZhCN: typeof appFrameEn = {
  help: {
    title: '帮助',
    needsGroup: '请先创建或加入一个小组。',
    inWindow: '通用',
    inText: '编辑笔记时',
    inLab: '在练习和实时视图中，按 ? 查看那里的快捷键。',
    keys: {
      tick: '勾选任务，或离开表格',
      openLink: '打开光标处的链接或标签，或保存文件',
      openBeside: '在旁边打开链接的笔记',
      showFile: '在文件夹中显示光标处的文件',
      moveUp: '上移这一行或列表项',
      moveDown: '下移这一行或列表项',
      lineBreak: '在同一列表项或单元格内换行',
      indent: '增加缩进，或移到下一个单元格',
      outdent: '减少缩进，或移到上一个单元格',
      undo: '撤销自己的上一次修改',
      redo: '重做',
      pasteText: '粘贴为纯文本',
    },
  },

  notices: {
    region: '消息',
    waiting: (notices) => `后面还有 ${notices} 条。`,
    closeAll: '全部关闭',
    editLost: (title) => `对“${title}”的一处修改未能应用`,
    editLostText: '该修改未写入笔记。内容如下：',
    copyText: '复制文字',
    peerMisbehaves: (peer) => `${peer}发来了无效的消息`,
    peerMisbehavesText: '内容没有丢失。如果对方的 Raftpad 版本不同，请更新。',
    approved: (name, by) => `${by}已同意${name}加入`,
    refused: (name, by) => `${by}拒绝了${name}的申请`,
    withdrawn: (name) => `${name}取消了加入申请`,
    notesDiffer: (name) => `${name}上的笔记曾与其他电脑不一致`,
    notesDifferText: '那台电脑正在重新获取。你的笔记没有问题。',
    ownNotesDiffer: '这台电脑上的笔记曾与其他电脑不一致',
    ownNotesDifferText: '正在重新获取。你自己的修改仍然保留。',
    ownNotesReloaded: '本机的笔记已恢复同步',
    notesDisputed: '各台电脑上的笔记不一致',
    notesDisputedText: '请互相核对，并先复制重要内容，再继续。',
    storageFailed: '无法写入这台电脑的磁盘',
    storageFailedText: (detail) => `请腾出空间或检查磁盘，然后重新启动 Raftpad。（${detail}）`,
    left: '这台电脑已退出小组',
    leftText: '笔记仍可在“已退出小组的笔记”中查看。',
    startedAnew: '所有可读取的笔记都已恢复到新小组',
    startedAnewText: '损坏的文件留在数据文件夹里。',
    failed: '操作失败',
    repaired: '这台电脑已修复',
    repairedText: '全部笔记均已恢复。',
    setAside: {
      outbox: '你的一些修改已损坏',
      snapshot: '一个损坏的文件已被替换',
    },
    setAsideText: {
      outbox: (folder) => `其他人还没有收到的修改可能缺失。剩下的部分在 ${folder}`,
      snapshot: (folder) => `内容没有丢失。损坏的文件位于 ${folder}`,
    },
  },

  closing: {
    title: '正在关闭…',
    others: '其他电脑正在接手。',
    alone: 'Raftpad 正在关闭文件。',
    nowText: '需要几秒钟。你的笔记不会丢失。',
    now: '立即关闭',
    unsaved: (notes) => (notes === 1 ? '有一篇笔记的最新修改尚未保存' : '有多篇笔记的最新修改尚未保存'),
    unsavedText: '请先复制文字，再关闭 Raftpad。如果磁盘已满，也可以先腾出空间。',
    stay: '暂不关闭',
    closeAnyway: '不保存并关闭',
  },

  process: {
    starting: 'Raftpad 正在启动',
    restarting: 'Raftpad 正在后台重新启动',
    failed: 'Raftpad 屡次停止运行',
    kept: '你的笔记都在这台电脑上，不会丢失。',
    restart: '重新启动',
    unsentUnreadable: '无法加载未发送的评论。请重新启动 Raftpad 后再试。',
  },

  outdated: {
    title: '请更新这台电脑上的 Raftpad',
    cluster: '其他电脑使用较新的 Raftpad，其中有本机还没有的功能。',
    file: '这台电脑上的笔记由较新的 Raftpad 保存。',
    kept: '内容不会丢失：更新之前，你的笔记和修改都会保留在本机。',
    version: '版本',
    found: '发现的问题',
  },
};
