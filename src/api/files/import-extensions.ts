/** The files that the Import command offers. */
export const importExtensions = {
  markdown: ['md', 'markdown', 'txt'],
  word: ['docx', 'docm', 'doc'],
  archive: ['zip', 'bear2bk', 'bearbk', 'textpack'],
};

export const isArchiveName = (name: string): boolean =>
  importExtensions.archive.some((extension) => name.toLowerCase().endsWith(`.${extension}`));
