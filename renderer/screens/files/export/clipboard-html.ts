import { markdownToHtml } from './note-markdown.ts';

/**
 * Formats Markdown as the export does, for programs that get no style sheet and no files. The renderer escapes the text of the
 * note, so every tag here is one of its own.
 */
export function clipboardHtml(markdown: string): string {
  return (
    markdownToHtml(markdown)
      .replaceAll('<table>', '<table border="1" cellpadding="6" style="border-collapse:collapse">')
      .replace(/<span class="box">(✓?)<\/span>/g, (_box, tick) => (tick === '' ? '☐ ' : '☑ '))
      .replaceAll('<details', '<details open')
      // Only Raftpad can load the images of a note.
      .replace(/<img [^>]*><span class="caption">(.*?)<\/span>/gs, (_image, caption: string) => `[${caption || '🖼'}]`)
      // A few words join the paragraph into which they are pasted.
      .replace(/^<p(?: dir="rtl")?>((?:(?!<\/p>).)*)<\/p>\s*$/s, '$1')
  );
}
