/** Reads the title and text of a Markdown file, as Obsidian, Joplin and Notion write them. */
import { isUtf8 } from 'node:buffer';
import { posix } from 'node:path';
import { decodeText } from '../../api/text-encoding.ts';
import { frontMatterLength } from '../../notes/text/tags-and-links.ts';

export interface MarkdownFile {
  readonly title: string;
  /** Lines end with `\n`. */
  readonly text: string;
  readonly isEncodingGuessed: boolean;
  /** True if the text in UTF-8 differs from the file. */
  readonly isConverted: boolean;
}

const notionId = / [0-9a-f]{32}$/;
/** Joplin cuts file names at this length. */
const joplinNameLength = 50;

export function isMarkdownFile(path: string): boolean {
  return /\.(?:md|markdown|txt)$/i.test(path);
}

/** Returns null if the bytes are not text. */
export function parseMarkdownFile(path: string, bytes: Buffer): MarkdownFile | null {
  // Unlike `decodeText`, this accepts control characters, such as the colour codes in pasted terminal output.
  const isUnicode = isUtf8(bytes) && !bytes.includes(0);
  const text = (isUnicode ? new TextDecoder().decode(bytes) : decodeText(bytes))?.replace(/\r\n?/g, '\n');
  if (text === undefined) return null;
  const name = posix.parse(path).name.normalize('NFC');
  const note = notionId.test(name) ? notionPage(name, text) : { title: joplinTitle(name, text) ?? name, text };
  return { ...note, isEncodingGuessed: !isUnicode, isConverted: !bytes.equals(Buffer.from(note.text)) };
}

/** Returns the name of the folder that contains a file. Empty at the root. */
export function folderNameOf(path: string): string {
  return posix.basename(posix.parse(path).dir).replace(notionId, '');
}

/** Notion shortens file names. The first line has the whole title, and the next paragraph has the properties of the page. */
function notionPage(name: string, text: string): { title: string; text: string } {
  const [heading = '', title = name.replace(notionId, '')] = /^# (.+)\n*/.exec(text) ?? [];
  const body = text.slice(heading.length);
  const [properties = ''] = body.split('\n\n', 1);
  const tagged = properties.replace(/(?<=^(?:Tags|标签): ).+/m, (tags) =>
    tags
      .split(', ')
      .map((tag) => `#${tag.replace(/^#/, '').replaceAll(' ', '-')}`)
      .join(' '),
  );
  return { title, text: heading + tagged + body.slice(properties.length) };
}

/**
 * Returns the title in the front matter if the file name was derived from it. Otherwise the name is the title, as in
 * Obsidian.
 */
function joplinTitle(name: string, text: string): string | null {
  const value = /^title: +(?:>-)?(.*(?:\n +\S.*)*)/m.exec(text.slice(0, frontMatterLength(text)))?.[1] ?? '';
  const title = unquoted(value.replace(/\n +/g, ' ').trim());
  const letters = (each: string): string => each.replace(/[^\p{L}\p{N}]/gu, '');
  const isDerived = [title, title.slice(0, joplinNameLength)].some((each) => letters(each) === letters(name));
  return title !== '' && isDerived ? title : null;
}

function unquoted(value: string): string {
  if (/^'.*'$/.test(value)) return value.slice(1, -1).replaceAll("''", "'");
  return /^".*"$/.test(value) ? value.slice(1, -1).replace(/\\(["\\])/g, '$1') : value;
}
