/** The title that the app gives a new note, in each of its languages. */
export const untitledTitles = { en: 'Untitled note', 'zh-CN': '无标题笔记' };
