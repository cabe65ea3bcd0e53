import type { aloneEn } from '../en/alone.ts';
import { list, number } from './grammar.ts';

function arrival(absent: readonly string[], needed: number): string {
  if (needed < 1) return '重新连上';
  if (needed >= absent.length) return `${list(absent)} 上线`;
  if (needed === 1 && absent.length <= 4) return `${absent.join(' 或 ')} 上线`;
  return `${list(absent)} 中有 ${needed} 台上线`;
}

export const aloneZhCN: typeof aloneEn = {
  saving: '正在保存…',
  savedHere: '已保存在本机',
  safe: '已安全同步',
  reconnecting: '正在重新连接…',
  unsaved: '最近的修改还没有保存',
  raft: {
    uncommitted: '尚未提交',
    noMajority: '未提交：没有多数派',
    draft: (holders, members) => `草稿已同步到 ${holders}/${members} 个成员，未提交`,
    committed: (holders, members) => {
      if (holders === 1) return '已保存在本机';
      return holders === members ? `已保存到全部 ${members} 个成员` : `已保存到 ${holders}/${members} 个成员`;
    },
    upToEntry: (index) => `，条目 ${index}`,
  },

  details: '谁已收到这篇笔记',
  explanations: {
    unsaved: '这些修改只存在于此窗口中。请释放磁盘空间，或在关闭窗口前复制文字。',
    unknown: 'Raftpad 暂时无法确认你最近的修改。请保持窗口打开，你可以继续编辑。',
    saving: '正在保存最近的修改。',
    onlyLaptop: '这篇笔记保存在这台电脑上，其他人都没有。',
    onlyHere: '最近的修改已保存在这台电脑上。下次连上时，其他人就会收到。',
    withSome: '最近的修改已保存在不止一台电脑上，小组里的其他人稍后会收到。',
    sending: '最近的修改已保存在这台电脑上，正在发送给其他人。',
    slow: '最近的修改已保存在这台电脑上。其他电脑或网络正忙，同步需要一些时间。',
    files: '文字已同步给其他人，但还有附件没有同步完。',
    safe: '即使这台电脑丢失，最近的修改也不会丢。',
  },
  hasIt: '已收到',
  hasText: '已收到文字',
  lacksIt: '尚未收到',
  mayHaveIt: '无法确定',
  here: '在线',
  lastHere: (time) => `上次在线：${time}`,
  showOnlyHere: '显示只有我有的内容',
  onlyHere: '只在本机',
  nothingOnlyHere: '每篇笔记都已同步到其他电脑。',
  deletionsOnlyHere: (notes) => `有 ${number(notes)} 篇已删除的笔记目前只在本机的回收站里。`,
  openBin: '打开回收站',
  laptopLost: '电脑丢失了怎么办…',
  guide: { home: '在家工作', lost: '电脑丢失或被盗时' },

  reminder: (date) => `从 ${date}起，有些修改一直只保存在这台电脑上。`,
  reminderText: '请备份，或在家连接其他电脑。',
  backUp: '备份…',

  needs: {
    action: (absent, needed) => `此操作需要小组的多数电脑在线，${arrival(absent, needed)}后即可使用。`,
    history: (absent, needed) => `现在就可以导入笔记。${arrival(absent, needed)}后，才能连同历史一起导入。`,
    leaving: (absent, needed) => `${arrival(absent, needed)}后，小组才能记录你的退出。`,
  },
  importWaits: (notes) => `${number(notes)} 篇笔记已保存在本机。下次连上时，其他人就会收到。`,

  keepAwake: '为小组保持这台电脑不休眠',
  keepAwakeHint: '适合留在办公室的电脑：谁来都能从它获得最新的笔记。屏幕仍会关闭，合上盖子仍会休眠。',
};
