import { markdownToHtml } from './note-markdown.ts';

/**
 * Renders Markdown like the export, but for pasting into apps that get no style sheet or files. The note's text is
 * escaped, so every tag matched here comes from the renderer.
 */
export function clipboardHtml(markdown: string): string {
  return (
    markdownToHtml(markdown)
      .replaceAll('<table>', '<table border="1" cellpadding="6" style="border-collapse:collapse">')
      .replace(/<span class="box">(✓?)<\/span>/g, (_box, tick) => (tick === '' ? '☐ ' : '☑ '))
      .replaceAll('<details', '<details open')
      // Only Raftpad can load the images of a note.
      .replace(/<img [^>]*><span class="caption">(.*?)<\/span>/gs, (_image, caption: string) => `[${caption || '🖼'}]`)
      .replace(/<(t[dh])\b([^>]*)>(.*?)<\/\1>/gs, spreadsheetCell)
      // Unwrap a single paragraph, so that it is pasted inline.
      .replace(/^<p(?: dir="rtl")?>((?:(?!<\/p>).)*)<\/p>\s*$/s, '$1')
  );
}

/** The only content that every spreadsheet shows unchanged in every locale. From 12 digits, Excel shows an exponent. */
const wholeNumber = /^(?:0|-?[1-9]\d{0,10})$/;

/**
 * Marks a cell as text, because a spreadsheet would otherwise run `=1+1`, shorten `007` and turn `3.4` into a date. Calc
 * reads `sdnum`, and Excel reads `mso-number-format`.
 */
function spreadsheetCell(cell: string, name: string, attributes: string, content: string): string {
  if (wholeNumber.test(content.replace(/<[^>]*>/g, '').trim())) return cell;
  const [style = '', declarations] = / style="([^"]*)"/.exec(attributes) ?? [];
  const styles = [declarations, String.raw`mso-number-format:'\@'`].filter(Boolean).join('; ');
  return `<${name}${attributes.replace(style, '')} sdnum="1033;0;@" style="${styles}">${content}</${name}>`;
}
