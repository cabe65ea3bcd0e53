/** Shown when an import finds nothing that it can read. */
export const conversionAdvice =
  "Convert notes from Evernote, OneNote, Apple Notes or Google Keep to Markdown first, for example with Obsidian's importer.";
