/** Many apps keep a note's title in its first heading. Raftpad shows the title above the text, so an import removes that heading. */
import { dayOfTitle } from '../../markdown/agenda/written-dates.ts';
import { frontMatterOf } from '../../markdown/grammar/front-matter.ts';
import { isOneOf } from '../../markdown/node-kinds.ts';
import { ParsedNote } from '../../markdown/parsed-note.ts';
import { titleKey } from '../../notes/text/tags-and-links.ts';
import { limits } from '../../notes/types.ts';
import { toPlainLabel } from './imported-links.ts';

const leadingHeading = /^\n*(?:#{1,6}[ \t]+(\S.*)|(\S.*)\n=+[ \t]*)(?:\n+|$)/;

/** Keeps the heading's tags, links and pictures, which a title cannot have, and any heading that is too long for a title. */
export function withoutTitleHeading(title: string, text: string): string {
  const head = frontMatterOf(text)?.source ?? '';
  const [source, marked, underlined] = leadingHeading.exec(text.slice(head.length)) ?? [];
  const heading = (marked ?? underlined ?? '').trim();
  if (source === undefined || heading.length > limits.titleLength) return text;
  const isTitle = (written: string): boolean => titleKey(written) === titleKey(title);
  // The plain words lack remarks, comments and HTML, and do not show that they were struck out.
  if (!isTitle(heading) && (/%%|<|~~/.test(heading) || !isTitle(toPlainLabel(heading)))) return text;
  const blocks = [referencesOf(heading), text.slice(head.length + source.length)].filter((block) => block !== '');
  const result = (head === '' || head.endsWith('\n') ? head : `${head}\n`) + blocks.join('\n\n');
  // A rule below the heading must not become the start of front matter.
  return head === '' && result.startsWith('---') ? `\n${result}` : result;
}

/** Whether `name` is the heading as a file name, which cannot have some characters. A day keeps the spelling of its name. */
export function isShortenedHeading(name: string, heading: string): boolean {
  const bare = (text: string): string => text.replace(/[\s:/?"|_-]/g, '');
  return /[:/?"|]/.test(heading) && bare(heading) === bare(name) && dayOfTitle(name) === null;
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
