/** Many apps keep a note's title in its first heading. Raftpad shows the title above the text, so an import removes that heading. */
import { frontMatterOf } from '../../markdown/grammar/front-matter.ts';
import { isOneOf } from '../../markdown/node-kinds.ts';
import { ParsedNote } from '../../markdown/parsed-note.ts';
import { titleKey } from '../../notes/text/tags-and-links.ts';
import { limits } from '../../notes/types.ts';
import { toPlainLabel } from './imported-links.ts';

const leadingHeading = /^\n*(?:#[ \t]+(\S.*)|(\S.*)\n=+[ \t]*)(?:\n+|$)/;

/** Keeps the heading's tags, links and pictures, which a title cannot have, and any heading that is too long for a title. */
export function withoutTitleHeading(title: string, text: string): string {
  const head = frontMatterOf(text)?.source ?? '';
  const [source, marked, underlined] = leadingHeading.exec(text.slice(head.length)) ?? [];
  const heading = (marked ?? underlined ?? '').trim();
  if (source === undefined || heading.length > limits.titleLength) return text;
  const isTitle = (written: string): boolean => titleKey(written) === titleKey(title);
  // A comment or a remark is not among the visible words, and would be lost.
  if (!isTitle(heading) && (/%%|<!--|\{>>/.test(heading) || !isTitle(toPlainLabel(heading)))) return text;
  const blocks = [referencesOf(heading), text.slice(head.length + source.length)].filter((block) => block !== '');
  const result = (head === '' || head.endsWith('\n') ? head : `${head}\n`) + blocks.join('\n\n');
  // A rule below the heading must not become the start of front matter.
  return head === '' && result.startsWith('---') ? `\n${result}` : result;
}

function referencesOf(heading: string): string {
  if (!/[#[]/.test(heading)) return '';
  const note = ParsedNote.of(`# ${heading}`);
  const found: string[] = [];
  note.tree.iterate({
    enter({ node }) {
      const isReference = isOneOf(node.name, ['NoteTag', 'NoteLink', 'Link', 'Image']);
      if (isReference) found.push(note.textOf(node));
      return !isReference;
    },
  });
  return found.join(' ');
}
