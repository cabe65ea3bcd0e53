/** Rewrites Logseq's own syntax for outlines, tasks and image sizes. Code is left alone. */
import { ParsedNote } from '../../../markdown/parsed-note.ts';

/** Maps Logseq's task keywords to checkboxes. Keywords that carry extra meaning are kept as text. */
const checkboxes: Readonly<Record<string, string>> = {
  TODO: '[ ]',
  LATER: '[ ]',
  NOW: '[ ] NOW',
  DOING: '[ ] DOING',
  'IN-PROGRESS': '[ ] IN-PROGRESS',
  WAIT: '[ ] WAIT',
  WAITING: '[ ] WAITING',
  DONE: '[x]',
  CANCELED: '[x] CANCELED',
  CANCELLED: '[x] CANCELLED',
};
const headingWithChildren = /^(#{1,6} .*(?:\n(?![\t#-]).*){0,20})(\n\t-[^]*?)(?=\n[^\t\n]|(?![^]))/gm;
const task = /^([ \t]*- )([A-Z-]+)( .*)((?:\n[ \t]*(?:SCHEDULED:|DEADLINE:|[\w-]+::).*){0,20})/gm;
const sizedImage = /!\[([^\]\n]{0,500})\](\([^\n{[]{1,1000}\))\{:height \d+,? :width (\d{1,4})\}/g;

export function asStandardMarkdown(page: string): string {
  return withTasks(withImageSizes(withTopLevelLists(page)));
}

/** Logseq writes a top-level heading without a bullet but still indents its children, which Markdown would read as code. */
function withTopLevelLists(text: string): string {
  const isCode = codeTestFor(text);
  return text.replace(headingWithChildren, (written, heading: string, children: string, at: number) =>
    isCode(at) ? written : heading + children.replaceAll('\n\t', '\n'),
  );
}

function withTasks(text: string): string {
  const isCode = codeTestFor(text);
  return text.replace(task, (written, bullet: string, keyword: string, words: string, details: string, at: number) => {
    const checkbox = checkboxes[keyword];
    if (checkbox === undefined || isCode(at + bullet.length)) return written;
    const day = (/DEADLINE: <([\d-]{10})/.exec(details) ?? /SCHEDULED: <([\d-]{10})/.exec(details))?.[1];
    return bullet + checkbox + words + (day === undefined ? '' : ` 📅 ${day}`) + details;
  });
}

function withImageSizes(text: string): string {
  const isCode = codeTestFor(text);
  return text.replace(sizedImage, (written, label: string, target: string, width: string, at: number) => {
    const isInTable = /^[\s-]*\|/.test(text.slice(text.lastIndexOf('\n', at) + 1, at));
    return isCode(at) ? written : `![${label}${isInTable ? '\\|' : '|'}${width}]${target}`;
  });
}

/** Parses the text on first use, because most pages need no rewriting. */
function codeTestFor(text: string): (position: number) => boolean {
  let note: ParsedNote | undefined;
  return (position) => {
    note ??= ParsedNote.of(text);
    return note.tree.resolveInner(position, 1).name.includes('Code');
  };
}
