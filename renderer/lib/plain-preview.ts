/** Returns the preview of a note in one line, without Markdown marks. The items of a list are separated by commas. */
export function plainPreview(preview: string): string {
  let text = '';
  let wasItem = false;
  for (const line of preview.split('\n')) {
    const isItem = /^\s*(?:[-*+]|\d+[.)])\s/.test(line);
    const plain = withoutMarks(line);
    if (plain === '') continue;
    if (text !== '') text += isItem && wasItem ? ', ' : ' ';
    text += plain;
    wasItem = isItem;
  }
  return text;
}

function withoutMarks(line: string): string {
  // The line below the head of a table, a rule, or the border of a code block
  if (/^[\s|:=-]+$/.test(line) || /^\s*(?:```|~~~)/.test(line)) return '';
  return line
    .replace(/^\s*(?:#{1,6}|>|(?:[-*+]|\d+[.)])(?:\s+\[[ xX]\])?)\s+/, '')
    .replace(/\[\[(?:[^\]|]*\|)?([^\]]*)(?:\]\]|$)/g, '$1')
    .replace(/!?\[([^\]]*)\]\([^)\s]*(?:\)|$)/g, '$1') // the preview may end within a link
    .replace(/!\[[^\]]*\]?$/, '')
    .replace(/\*\*|~~|`+/g, '')
    .replace(/(?<![\w*])([*_])(?=\S)([^*_]*\S)\1(?!\w)/g, '$2')
    .replace(/^\s*\|\s*|\s*\|\s*$/g, '')
    .replace(/\s*\|\s*/g, ' ')
    .trim();
}
