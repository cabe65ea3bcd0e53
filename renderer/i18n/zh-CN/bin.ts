import type { binEn } from '../en/bin.ts';
import { fullList, list, number } from './grammar.ts';

const notes = (value: number): string => `${number(value)} 篇笔记`;

export const binZhCN: typeof binEn = {
  title: '回收站',
  lead: '小组里的每个人都可以恢复笔记及其历史。',
  privateLead: '你可以恢复笔记及其历史。',
  empty: '回收站是空的',
  emptyHint: '已删除的笔记会保留在这里，直到有人清除它们。',
  deletedBy: (by, time) => `${by ?? '你'}${time === null ? '刚刚删除' : `删除于${time}`}`,
  filter: '按标题、开头文字或姓名筛选',
  noMatch: '没有符合筛选条件的已删除笔记。',
  selectAll: '全选',
  select: (title) => `选择 ${title}`,
  restore: '恢复',
  restoreNamed: (title) => `恢复 ${title}`,
  restored: (restored) => `已恢复 ${notes(restored)}`,
  purgeNeedsSpace: '磁盘已满，已删除的笔记仍留在这台电脑上。腾出空间后会自动清除。',
  full: {
    partly: (deleted, kept) =>
      `已删除 ${notes(deleted)}。回收站已满，另有 ${number(kept)} 篇没有删除。请清空回收站以腾出空间。`,
    notice: (title) => `“${title}”没有删除`,
    noticeText: '回收站已满。腾出空间后，请再次删除这篇笔记。',
  },
  emptying: {
    open: '清空回收站…',
    title: '清空回收站？',
    nothingTitle: '暂时没有可清除的笔记',
    erases: (erased) => `${notes(erased)}会从小组的所有电脑上永久清除。离线的电脑会在重新连接后清除。`,
    erasesPrivate: (erased) => `${notes(erased)}会被永久清除。`,
    keeps: (kept, writers) =>
      `${notes(kept)}会留在回收站，因为其中有 ${list(writers)} 写的内容。他人写的内容会保留 30 天。如需提前清除，请选中笔记并选择“立即清除”。`,
    action: (erased) => `清除 ${notes(erased)}`,
    kept: (erased, kept, writers) => `已清除 ${notes(erased)}。保留了 ${list(writers)} 参与撰写的 ${number(kept)} 篇。`,
  },
  erasing: {
    title: (title) => `立即清除“${title}”？`,
    titleForSeveral: (erased) => `立即清除 ${notes(erased)}？`,
    text: () => '笔记及其历史会从所有电脑上清除。',
    privateText: () => '笔记及其历史会被永久清除。',
    writers: (names, erased) => `${fullList(names)} 参与撰写了${erased === 1 ? '这篇' : '这些'}笔记，会收到通知。`,
    action: '清除',
    done: (erased) => `已清除 ${notes(erased)}`,
  },
  copies: '备份和导出的文件中可能留有副本。',
  unseenChanges: '如果有人做了你还没看到的修改，对方会保留一份私人副本。',
  passwords: '泄露的密码请务必更换。',
  recovered: {
    origin: (name) => `${name} 清除了这篇笔记。你的版本只在这台电脑上。`,
    hidden: '内容可能涉及机密，已隐藏。',
    adding: (name) => `添加后会重新共享全文，${name} 也会收到通知。`,
    erasedBy: (name) => `已被 ${name} 清除`,
    review: '查看',
  },
  gone: {
    erased: (name) => `${name} 清除了一篇你打开的笔记`,
    typingKept: (title) => `你输入的内容未能写入“${title}”`,
  },
  forMe: {
    title: '被删除的笔记',
    deleted: (name, title) => `${name} 删除了“${title}”`,
    moved: (name, title) => `${name} 把“${title}”移出了小组`,
    erased: (name, erased) => `${name} 永久清除了你参与撰写的 ${notes(erased)}`,
    rescued: (title) => `你清除的一篇笔记又出现了：“${title}”`,
    notErased: (title) => `“${title}”没有清除，因为其他电脑修改或恢复过它`,
    backups: '查看备份',
    dismiss: '忽略',
    dismissAll: '全部忽略',
  },
};
