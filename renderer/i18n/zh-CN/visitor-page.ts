import type { visitorPageEn } from '../en/visitor-page.ts';

const laptop = (host: string): string => (/^\p{L}+$/u.test(host) ? `“${host}”的电脑` : `“${host}”`);

export const visitorPageZhCN: typeof visitorPageEn = {
  name: {
    title: '你叫什么名字？',
    lead: '其他人会在你的光标和评论旁看到它。这个浏览器会记住它。',
    label: '你的名字',
    open: '打开',
    change: '名字和语言',
    save: '保存',
  },
  connecting: '正在连接…',
  obstacles: {
    'bad-link': { title: '链接不完整', text: '请重新扫码，或复制完整的链接，包括 # 后面的全部内容。' },
    unreachable: {
      title: '没有回应',
      text: '那台电脑可能已合上，或链接已结束。请连接同一个 Wi-Fi，并关闭移动数据。此页面会继续尝试。',
    },
    ended: { title: '此链接已失效', text: '链接已结束，或者有错误。请索取新的二维码。' },
    full: { title: '访客太多', text: '有人离开后，此页面会自动打开。' },
    replaced: { title: '此链接已在另一个标签页中打开', text: '你的文字会在那里继续。' },
    unshared: { title: '这篇笔记已不再分享', text: '它已被删除，或此链接不再包含它。' },
  },
  continueHere: '在这里继续',
  allNotes: '全部笔记',
  sharedBy: (host) => `分享自${laptop(host)}`,
  search: '搜索这些笔记',
  noNotes: '目前没有分享的笔记。',
  showMore: '显示更多',
  saved: {
    onHost: (host) => `已保存在${laptop(host)}`,
    notSent: '尚未发送',
    notConnected: '未连接',
    readOnly: '只读',
  },
  away: (host) => `${laptop(host)}没有回应。`,
  keepWriting: '你可以继续书写。',
  unsent: {
    title: '未发送的文字',
    kept: '这个浏览器会保留你的文字，直到可以发送。',
    notKept: '你的文字只在这个标签页里，请不要关闭它。',
    copyIt: '如果还需要这些文字，请复制。',
    doubtful: '笔记里可能缺少这些文字。请复制还需要的部分。',
    show: '查看',
    discard: '丢弃',
    onlyDeletions: '你只删除了文字。',
  },
  bar: { label: '撤销和格式', undo: '撤销', redo: '重做', indent: '增加缩进', outdent: '减少缩进' },
  nextComment: '下一条评论',
  removed: { deleted: '评论已删除。', resolved: '评论已解决。' },
  noFiles: '访客不能添加图片或文件。',
  tooMuch: '一次改动的内容太多。请分几次粘贴或删除。',
  linkNotShared: (title) => `“${title}”不在分享的笔记中。`,
  fileMissing: '不可用',
  fileFailed: '文件加载失败，请重试。',
};
