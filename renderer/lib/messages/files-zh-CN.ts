import type { FilesMessages } from './files-en.ts';

const number = (value: number): string => new Intl.NumberFormat('zh-CN').format(value);

export const filesZhCN: FilesMessages = {
  title: '导入与导出',
  hint: '导入存放 Markdown 文件的文件夹：Obsidian 仓库，或解压后的 Joplin、Notion 导出内容。',
  importFolder: '导入 Markdown 文件夹…',
  importKeywords: 'import Obsidian Joplin Notion 仓库',
  importing: (folder) => `正在导入 ${folder}…`,
  importStopped: '导入已中断',
  importAgain: '已导入的笔记会保留，也不会重复导入。',
  imported: (notes, images) =>
    notes === 0
      ? '没有导入任何笔记'
      : `已导入 ${number(notes)} 篇笔记${images === 0 ? '' : `和 ${number(images)} 张图片`}`,
  noMarkdown: '这个文件夹里没有可读取的 Markdown 文件。如果导出的是 ZIP 文件，请先解压。',
  newNotes: '新笔记',
  remarks: {
    renamed: '标题已被占用，已改名',
    converted: '有改动：已转换链接、图片、标签或文本格式',
    'other-encoding': '不是 UTF-8 编码：请检查是否有乱码',
    'missing-target': '链接指向的文件不在此文件夹中',
    unreadable: '未导入：无法读取',
    'not-text': '未导入：不是文本',
    'too-long': '未导入：超过一百万个字符',
    'image-rejected': '未导入：过大，或不是 PNG、JPEG、GIF、WebP',
    'images-full': '未导入：小组的图片空间已满',
    'other-file': '未导入：其他文件和未使用的图片',
    'symbolic-link': '未导入：符号链接',
    hidden: '未导入：隐藏的文件和文件夹',
  },
  omitted: (entries) => `另有 ${number(entries)} 项未列出。`,

  export: '导出…',
  exportNote: '导出这篇笔记…',
  exportAll: '导出全部笔记…',
  exportKeywords: 'export 另存 Markdown HTML PDF',
  exportNoteTitle: (title) => `导出“${title}”`,
  exportAllTitle: '导出全部笔记',
  format: '格式',
  formats: {
    markdown: '包含文本文件和图片的新文件夹，可用于其他笔记应用',
    html: '内含图片的单个网页',
    pdf: '单个文档，可直接发送或打印',
  },
  preparing: '正在整理笔记…',
  saved: (file) => `已保存为 ${file}。`,
  missingImages: (images) => `缺少 ${number(images)} 张这台电脑尚未收到的图片。`,
  print: '打印…',
  printNote: '打印这篇笔记…',
  printAll: '打印全部笔记…',
  printFailed: '未能打印。请检查打印机，或导出为 PDF。',

  mirror: '镜像',
  mirrorCommand: '把笔记镜像到文件夹…',
  mirrorKeywords: 'mirror 同步 git grep Markdown',
  mirrorHint: '把全部笔记以 Markdown 文件持续更新到一个文件夹，便于 grep、git 和备份。文件夹中的修改不会同步回来。',
  mirrorStart: '选择文件夹…',
  mirrorStop: '停止镜像',
  mirrorChecking: '正在更新文件夹…',
  mirrorCurrent: '已是最新',
  mirrorFailing: '文件夹不存在、已满或只读。恢复后镜像会自动继续。',
  mirrorChanged: (files) => `除 ${number(files)} 个被人修改过的文件外，均已是最新`,
  mirrorChangedHint: 'Raftpad 不会改动这些文件。移走或删除文件后，会重新写入最新的笔记。',
};
