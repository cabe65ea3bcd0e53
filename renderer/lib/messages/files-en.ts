import type { ImportRemarkKind } from '../../../src/api/contract.ts';
import { count, number } from './english.ts';

export const filesEn = {
  title: 'Import and export',
  hint: 'Bring in a folder of Markdown files: an Obsidian vault, or an unpacked export of Joplin or Notion.',
  importFolder: 'Import a Markdown folder…',
  importKeywords: 'Obsidian Joplin Notion vault',
  importing: (folder: string): string => `Importing ${folder}…`,
  importStopped: 'The import stopped',
  importAgain: 'Notes that were imported already are kept, and are not imported twice.',
  imported: (notes: number, images: number): string =>
    notes === 0
      ? 'No notes were imported'
      : `Imported ${count(notes, 'note', 'notes')}${images === 0 ? '' : ` and ${count(images, 'image', 'images')}`}`,
  noMarkdown: 'This folder has no readable Markdown files. If the export is a ZIP file, unpack it first.',
  newNotes: 'New notes',
  remarks: {
    renamed: 'Renamed, because the title was in use',
    converted: 'Changed: links, images, tags or the text format were converted',
    'other-encoding': 'Not UTF-8: check special characters',
    'missing-target': 'Links to files that are not in the folder',
    unreadable: 'Left out: could not be read',
    'not-text': 'Left out: not text',
    'too-long': 'Left out: over a million characters',
    'image-rejected': 'Left out: too large, or not PNG, JPEG, GIF or WebP',
    'images-full': 'Left out: the group’s space for images is full',
    'other-file': 'Left out: other files and unused images',
    'symbolic-link': 'Left out: symbolic links',
    hidden: 'Left out: hidden files and folders',
  } satisfies Record<ImportRemarkKind, string>,
  omitted: (entries: number): string => `These lists are shortened by ${count(entries, 'entry', 'entries')}.`,

  export: 'Export…',
  exportNote: 'Export this note…',
  exportAll: 'Export all notes…',
  exportKeywords: 'save Markdown HTML PDF',
  exportNoteTitle: (title: string): string => `Export “${title}”`,
  exportAllTitle: 'Export all notes',
  format: 'Format',
  formats: {
    markdown: 'A new folder with text files and images, for other note apps',
    html: 'One web page that includes its images',
    pdf: 'One document, ready to send or print',
  },
  preparing: 'Preparing the notes…',
  saved: (file: string): string => `Saved as ${file}.`,
  missingImages: (images: number): string =>
    `Images that this laptop does not have yet are missing: ${number(images)}.`,
  print: 'Print…',
  printNote: 'Print this note…',
  printAll: 'Print all notes…',
  printFailed: 'Nothing was printed. Check the printer, or export a PDF.',

  mirror: 'Mirror',
  mirrorCommand: 'Mirror the notes to a folder…',
  mirrorKeywords: 'sync git grep Markdown',
  mirrorHint:
    'Keeps a folder up to date with all notes as Markdown files, for grep, git and backups. Changes in the folder do not come back.',
  mirrorStart: 'Choose a folder…',
  mirrorStop: 'Stop mirroring',
  mirrorChecking: 'Updating the folder…',
  mirrorCurrent: 'Up to date',
  mirrorFailing: 'The folder is missing, full or read-only. The mirror continues as soon as it can.',
  mirrorChanged: (files: number): string =>
    `Up to date, except for ${count(files, 'file', 'files')} that someone changed`,
  mirrorChangedHint: 'Raftpad leaves these files alone. Move or delete a file to get the current note again.',
};

export type FilesMessages = typeof filesEn;
