/**
 * The app's commands, in palette order. The menus, tooltips, key handler and shortcut sheet also use this list. The
 * commands are implemented in `renderer/screens/commands/commands.ts`.
 */
import type { Language } from './languages.ts';

type CommandName = Readonly<Record<Language, string>>;

export interface AppCommand {
  readonly name: CommandName;
  /** The name of a toggle while it is on. */
  readonly nameWhenOn?: CommandName;
  /** The name to use when several notes are selected. */
  readonly nameForSeveral?: CommandName;
  /** Additional search terms, in all languages. */
  readonly keywords?: string;
  /** Shortcuts in CodeMirror's notation, where `Mod` is Ctrl, or Cmd on macOS. Menus and tooltips show the first one. */
  readonly keys?: readonly string[];
  /** Replaces `keys` on macOS. */
  readonly macKeys?: readonly string[];
  /** What the command requires. A selected note may be hidden behind another screen, whereas an edited note is visible. */
  readonly needs?: 'group' | 'selected-note' | 'edited-note' | 'two-panes' | 'day';
  /** Which application menu lists the command. */
  readonly menu?: 'file' | 'view' | 'help';
  readonly inPalette?: false;
  readonly onMac?: false;
}

const declared = {
  'new-note': { name: { en: 'New note', 'zh-CN': '新笔记' }, keys: ['Mod-n'], needs: 'group', menu: 'file' },
  'from-template': {
    name: { en: 'New from a template…', 'zh-CN': '从模板新建…' },
    keywords: 'note minutes 笔记 会议纪要',
    needs: 'group',
    menu: 'file',
  },
  search: { name: { en: 'Search notes', 'zh-CN': '搜索笔记' }, keys: ['Mod-k'], menu: 'view', inPalette: false },
  beside: {
    name: { en: 'Open a note to the side…', 'zh-CN': '在旁边打开笔记…' },
    keywords: 'split pane second two beside 分屏 并排 分栏',
    keys: ['Mod-t'],
    needs: 'selected-note',
    menu: 'view',
  },
  'open-beside': { name: { en: 'Open to the side', 'zh-CN': '在旁边打开' }, needs: 'group', inPalette: false },
  'close-pane': {
    name: { en: 'Close this pane', 'zh-CN': '关闭这一侧' },
    keywords: 'split pane note 分屏 分栏 笔记',
    keys: ['Mod-Shift-t'],
    needs: 'two-panes',
  },
  today: {
    name: { en: 'Today', 'zh-CN': '今天' },
    keywords: 'daily note journal log diary calendar 每日笔记 日记 日志 日历',
    keys: ['Mod-d'],
    needs: 'group',
    menu: 'view',
  },
  'previous-day': { name: { en: 'Previous day', 'zh-CN': '前一天' }, keys: ['Alt-PageUp'], needs: 'day' },
  'next-day': { name: { en: 'Next day', 'zh-CN': '后一天' }, keys: ['Alt-PageDown'], needs: 'day' },
  'for-me': {
    name: { en: 'For me', 'zh-CN': '与我相关' },
    keywords: 'tasks todo mentions replies inbox 任务 待办 提及 回复',
    needs: 'group',
    menu: 'view',
  },
  laptops: {
    name: { en: 'Laptops', 'zh-CN': '电脑' },
    keywords: 'group cluster people members invites remove leave 小组 集群 成员 邀请 加入 移除 退出',
    needs: 'group',
    menu: 'view',
  },
  raft: {
    name: { en: 'Raft', 'zh-CN': 'Raft' },
    keywords: 'live view ring logs leadership present projector 实时视图 日志 领导权 演示 投影',
    needs: 'group',
    menu: 'view',
  },
  'raft-panel': {
    name: { en: 'Raft panel', 'zh-CN': 'Raft 面板' },
    nameWhenOn: { en: 'Hide the Raft panel', 'zh-CN': '隐藏 Raft 面板' },
    keywords: 'show log leader term commit index 显示 日志 领导者 任期 提交索引',
    needs: 'group',
    menu: 'view',
  },
  'private-notes': {
    name: { en: 'Private notes', 'zh-CN': '私人笔记' },
    keywords: 'switch personal 切换 个人',
    menu: 'view',
  },
  'another-group': {
    name: { en: 'Join or start a group…', 'zh-CN': '加入或创建小组…' },
    keywords: 'another second new cluster 另一个 新 集群',
    needs: 'group',
    menu: 'file',
  },
  bin: {
    name: { en: 'Bin', 'zh-CN': '回收站' },
    keywords: 'deleted trash restore 已删除 恢复 垃圾箱',
    needs: 'group',
    menu: 'view',
  },
  settings: {
    name: { en: 'Settings', 'zh-CN': '设置' },
    keywords: 'options preferences backup name 选项 偏好 备份 名称',
    keys: ['Mod-,'],
    needs: 'group',
    menu: 'view',
  },
  history: {
    name: { en: 'History', 'zh-CN': '历史' },
    keywords: 'versions revisions restore compare earlier 版本 修订 恢复 比较',
    keys: ['Mod-Shift-h'],
    needs: 'selected-note',
  },
  network: {
    name: { en: 'Network problems', 'zh-CN': '网络问题' },
    keywords: 'connection firewall find laptop Wi-Fi 连接 防火墙 找不到 电脑',
  },
  practice: {
    name: { en: 'Practice', 'zh-CN': '练习' },
    keywords: 'lab lessons learn simulation Raft election 实验 课程 学习 模拟 选举',
  },
  recording: { name: { en: 'Open a recording…', 'zh-CN': '打开记录…' } },
  'mark-read': {
    name: { en: 'Mark all as read', 'zh-CN': '全部标为已读' },
    keywords: 'unread new seen 未读',
    needs: 'group',
  },
  sidebar: {
    name: { en: 'Show the sidebar', 'zh-CN': '显示侧边栏' },
    nameWhenOn: { en: 'Hide the sidebar', 'zh-CN': '隐藏侧边栏' },
    keywords: 'small narrow window 小 窄 窗口',
    keys: ['Mod-\\', 'F9'],
    needs: 'group',
  },
  'next-part': {
    name: { en: 'Focus the next area (sidebar, list, note or message)', 'zh-CN': '转到侧边栏、列表、各篇笔记或消息' },
    keys: ['F6'],
    needs: 'group',
    inPalette: false,
  },
  'previous-part': {
    name: { en: 'Focus the previous area', 'zh-CN': '转到上一个区域' },
    keys: ['Shift-F6'],
    needs: 'group',
    inPalette: false,
  },
  scheme: {
    name: { en: 'Dark theme', 'zh-CN': '深色' },
    nameWhenOn: { en: 'Light theme', 'zh-CN': '浅色' },
    keywords: 'mode colours colors 主题 模式 颜色',
  },
  words: {
    name: { en: 'Show Raft terms', 'zh-CN': '显示 Raft 术语' },
    nameWhenOn: { en: 'Use plain language', 'zh-CN': '使用日常用语' },
    keywords: 'technical vocabulary words consensus 术语 词汇 共识',
  },
  language: { name: { en: '简体中文', 'zh-CN': 'English' }, keywords: 'language 语言' },
  back: {
    name: { en: 'Back', 'zh-CN': '后退' },
    keywords: 'previous return 返回 上一篇',
    keys: ['Alt-ArrowLeft'],
    macKeys: ['Mod-Alt-ArrowLeft'],
  },
  forward: { name: { en: 'Forward', 'zh-CN': '前进' }, keys: ['Alt-ArrowRight'], macKeys: ['Mod-Alt-ArrowRight'] },
  find: { name: { en: 'Find and replace', 'zh-CN': '查找和替换' }, keys: ['Mod-f'], needs: 'edited-note' },
  outline: {
    name: { en: 'Outline', 'zh-CN': '大纲' },
    keywords: 'headings contents 标题 目录',
    keys: ['Mod-Shift-o'],
    needs: 'edited-note',
  },
  fold: {
    name: { en: 'Fold or unfold', 'zh-CN': '折叠或展开' },
    keywords: 'collapse expand section 收起',
    keys: ['Mod-j'],
    needs: 'edited-note',
  },
  'fold-all': {
    name: { en: 'Fold or unfold all', 'zh-CN': '全部折叠或展开' },
    keywords: 'collapse expand sections 收起',
    keys: ['Mod-Shift-j'],
    needs: 'edited-note',
  },
  comment: {
    name: { en: 'Add a comment', 'zh-CN': '添加评论' },
    keywords: 'reply remark annotate 回复 批注',
    keys: ['Mod-Shift-m'],
    needs: 'edited-note',
  },
  'next-comment': { name: { en: 'Next comment', 'zh-CN': '下一条评论' }, keys: ['F8'], needs: 'edited-note' },
  suggest: {
    name: { en: 'Suggest a change', 'zh-CN': '建议修改' },
    keywords: 'review propose track 审阅 修订',
    keys: ['Mod-Shift-s'],
    needs: 'edited-note',
  },
  'next-suggestion': {
    name: { en: 'Next suggestion', 'zh-CN': '下一条建议' },
    keywords: 'review accept all reject 审阅 全部接受 拒绝',
    keys: ['F7'],
    needs: 'edited-note',
  },
  'previous-suggestion': {
    name: { en: 'Previous suggestion', 'zh-CN': '上一条建议' },
    keys: ['Shift-F7'],
    needs: 'edited-note',
    inPalette: false,
  },
  'accept-suggestion': {
    name: { en: 'Accept the suggestion', 'zh-CN': '接受建议' },
    // With Caps Lock, the editor would take Mod-Shift-a for “select all”.
    keys: ['Mod-Shift-l'],
    needs: 'edited-note',
    inPalette: false,
  },
  'reject-suggestion': {
    name: { en: 'Reject the suggestion', 'zh-CN': '拒绝建议' },
    keys: ['Mod-Shift-d'],
    needs: 'edited-note',
    inPalette: false,
  },
  rename: { name: { en: 'Rename', 'zh-CN': '重命名' }, keys: ['F2'], needs: 'edited-note' },
  insert: {
    name: { en: 'Insert image, table, file…', 'zh-CN': '插入图片、表格、文件…' },
    keywords: 'format diagram formula code footnote 格式 图表 公式 代码 脚注',
    needs: 'edited-note',
  },
  image: { name: { en: 'Insert an image…', 'zh-CN': '插入图片…' }, needs: 'edited-note' },
  file: {
    name: { en: 'Attach a file…', 'zh-CN': '添加附件…' },
    keywords: 'pdf document attachment 文件',
    needs: 'edited-note',
  },
  pin: {
    name: { en: 'Pin for everyone', 'zh-CN': '为所有人置顶' },
    nameWhenOn: { en: 'Unpin', 'zh-CN': '取消置顶' },
    needs: 'edited-note',
    inPalette: false,
  },
  tag: { name: { en: 'Add tag', 'zh-CN': '添加标签' }, needs: 'edited-note', inPalette: false },
  authors: {
    name: { en: 'Who wrote this?', 'zh-CN': '谁写的？' },
    nameWhenOn: { en: 'Hide who wrote this', 'zh-CN': '隐藏作者' },
    keywords: 'authors blame colours margin 作者 颜色',
    needs: 'edited-note',
  },
  duplicate: { name: { en: 'Duplicate', 'zh-CN': '创建副本' }, keywords: 'copy note 复制 笔记', needs: 'edited-note' },
  copy: { name: { en: 'Copy as Markdown', 'zh-CN': '复制为 Markdown' }, needs: 'edited-note', menu: 'file' },
  'copy-link': {
    name: { en: 'Copy link to this note', 'zh-CN': '复制笔记链接' },
    keywords: 'address URL e-mail calendar 地址 邮件 日历',
    needs: 'edited-note',
  },
  transfer: {
    name: { en: 'Copy or move to another group…', 'zh-CN': '复制或移动到其他小组…' },
    keywords: 'private 私人',
    needs: 'edited-note',
  },
  share: {
    name: { en: 'Share with a browser…', 'zh-CN': '分享到浏览器…' },
    keywords: 'phone tablet visitor QR code link web 手机 访客 二维码 链接',
    needs: 'edited-note',
  },
  'share-all': {
    name: { en: 'Share all notes with a browser…', 'zh-CN': '把全部笔记分享到浏览器…' },
    keywords: 'phone tablet visitor QR code link web 手机 访客 二维码 链接',
    needs: 'group',
    menu: 'file',
  },
  shares: {
    name: { en: 'Browser links', 'zh-CN': '浏览器链接' },
    keywords: 'shared shares visitors phone end stop 分享 访客 手机 结束',
    menu: 'view',
  },
  export: {
    name: { en: 'Export this note…', 'zh-CN': '导出这篇笔记…' },
    nameForSeveral: { en: 'Export these notes…', 'zh-CN': '导出这些笔记…' },
    keywords: 'save Markdown HTML PDF 另存',
    needs: 'edited-note',
  },
  print: {
    name: { en: 'Print this note…', 'zh-CN': '打印这篇笔记…' },
    nameForSeveral: { en: 'Print these notes…', 'zh-CN': '打印这些笔记…' },
    keys: ['Mod-p'],
    needs: 'edited-note',
  },
  // Kept out of the palette, so that searching for this word cannot change the note for everyone. The same goes for
  // pins and tags.
  delete: { name: { en: 'Delete', 'zh-CN': '删除' }, needs: 'edited-note', inPalette: false },
  erase: {
    name: { en: 'Erase now…', 'zh-CN': '立即清除…' },
    keywords: 'permanently delete note password secret 永久 删除 笔记 密码',
    needs: 'edited-note',
    menu: 'file',
  },
  'export-all': {
    name: { en: 'Export all notes…', 'zh-CN': '导出全部笔记…' },
    keywords: 'save Markdown HTML PDF 另存',
    needs: 'group',
    menu: 'file',
  },
  import: {
    name: { en: 'Import…', 'zh-CN': '导入…' },
    keywords:
      'Markdown ZIP Word docx file document archive folder vault Obsidian Joplin Notion Logseq Bear 文件夹 文档 压缩包 仓库',
    needs: 'group',
    menu: 'file',
  },
  // Only macOS has a dialog that accepts both files and folders.
  'import-folder': {
    name: { en: 'Import a folder…', 'zh-CN': '导入文件夹…' },
    keywords: 'Markdown Obsidian Joplin Notion Logseq Bear vault 仓库',
    needs: 'group',
    menu: 'file',
    onMac: false,
  },
  'import-review': {
    name: { en: 'Import review from Word…', 'zh-CN': '从 Word 导入审阅意见…' },
    keywords: 'docx tracked 修订',
    needs: 'edited-note',
    menu: 'file',
  },
  mirror: {
    name: { en: 'Mirror the notes to a folder…', 'zh-CN': '把笔记镜像到文件夹…' },
    keywords: 'sync git grep Markdown 同步',
    needs: 'group',
  },
  guide: { name: { en: 'Guide', 'zh-CN': '使用指南' }, keywords: 'help manual 帮助 手册', menu: 'help' },
  shortcuts: {
    name: { en: 'Keyboard shortcuts', 'zh-CN': '快捷键' },
    keywords: 'help keys 帮助 键盘',
    keys: ['F1', 'Mod-/'],
    menu: 'help',
  },
} satisfies Record<string, AppCommand>;

export type AppCommandId = keyof typeof declared;
export const appCommands: Readonly<Record<AppCommandId, AppCommand>> = declared;
export const appCommandIds = Object.keys(declared) as readonly AppCommandId[];

/** Whether the app has the command on this kind of system. */
export const isOffered = (id: AppCommandId, isMac: boolean): boolean => !isMac || appCommands[id].onMac !== false;

/**
 * The commands that the application menu sends to the page. Electron's Undo and Redo roles do not reach the editor's
 * history.
 */
export type MenuCommand = AppCommandId | 'undo' | 'redo';
