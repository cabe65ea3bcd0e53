/** Notion appends an ID to each name. A database is exported as a CSV file, plus a folder with one page per row. */
import { posix } from 'node:path';
import { setImmediate as nextTurn } from 'node:timers/promises';
import { splitIntoTables } from '../../../markdown/grammar/tables.ts';
import { tagNameOf } from '../folder-tags.ts';
import { firstHeading, type AppPage } from './app-page.ts';
import { csvRows } from './csv-rows.ts';

const notionId = / [0-9a-f]{32}(?:_all)?$/i;

export function isNotionName(name: string): boolean {
  return notionId.test(name);
}

export function isNotionTable(file: string): boolean {
  const { name, ext } = posix.parse(file);
  return ext.toLowerCase() === '.csv' && isNotionName(name);
}

/** Returns the name of the file with all of a database's rows. The file without `_all` only covers one view. */
export function completeTableOf(file: string): string {
  return file.replace(/(?:_all)?(\.csv)$/i, '_all$1');
}

/** Strips Notion's IDs from a folder path, along with the top-level folder that wraps the export. */
export function withoutNotionIds(folder: string): string {
  return folder
    .split('/')
    .filter((name) => !/^Export-[0-9a-f-]{36}/.test(name))
    .map((name) => name.replace(notionId, ''))
    .join('/');
}

/**
 * Reads a Notion page. File names are truncated, so the full title comes from the first line. The next paragraph holds
 * the page's properties.
 */
export function notionPage(file: string, name: string, text: string): AppPage {
  const [heading = ''] = /^\s*# .+\n*/.exec(text) ?? [];
  const body = text.slice(heading.length);
  const [properties = ''] = body.split('\n\n', 1);
  const tagged = properties.replace(/(?<=^(?:Tags|标签): ).+/im, (tags) =>
    tags
      .split(',')
      .flatMap((tag) => (tag.trim() === '' ? [] : `#${tagNameOf(tag)}`))
      .join(' '),
  );
  return {
    title: firstHeading(heading) ?? name.replace(notionId, ''),
    text: heading + tagged + body.slice(properties.length),
    folder: withoutNotionIds(posix.parse(file).dir),
    updated: /^(?:Last edited(?: time)?|Updated|上次编辑时间): (.+)/im.exec(properties)?.[1],
    created: /^(?:Created(?: time)?|创建时间): (.+)/im.exec(properties)?.[1],
  };
}

/**
 * Converts a database into a note with a table. If the file is skipped, returns the kind of remark to report.
 *
 * @param pageOf looks up a page's file by folder and title
 */
export async function notionTable(
  file: string,
  csv: string,
  pageOf: (folder: string, title: string) => string | undefined,
): Promise<AppPage | 'too-long' | 'unreadable'> {
  const rows = await csvRows(csv);
  if (typeof rows === 'string') return rows;
  const { dir, name } = posix.parse(file);
  const [title, folder] = [name.replace(notionId, ''), withoutNotionIds(dir)];
  const [head, ...body] = rows;
  if (head === undefined) return { title, text: '', folder };
  const lineOf = (cells: readonly string[]): string => `| ${cells.join(' | ')} |\n`;
  const lines: string[] = [];
  for (const [first = '', ...others] of body) {
    const page = pageOf(posix.join(folder, title), first.trim());
    const link = page === undefined ? cellOf(first) : `[](/${encodeURIComponent(page).replace(/[()]/g, '\\$&')})`;
    lines.push(lineOf([link, ...others.map(cellOf)]));
    if (lines.length % 200 === 0) await nextTurn(); // a long table must not delay a heartbeat
  }
  const top = lineOf(head.map(cellOf)) + lineOf(head.map(() => '---'));
  const tables = splitIntoTables(lines, head.length).map((part) => top + part.join(''));
  return { title, text: tables.join('\n'), folder };
}

/**
 * Converts a CSV cell to Markdown. Cells are plain text, except for URLs and for relations, which Notion writes as
 * `Title (path.md)`.
 */
function cellOf(cell: string): string {
  return cell
    .trim()
    .replace(
      /(?<=^|, )([^,\n]{1,200}) \((\S{1,1000}\.md)\)(?=$|, )|https?:\/\/[^\s|]+|[\\`*_[\]<|$~{]|#(?=\S)|=(?==)|&(?=#?\w{1,32};)/g,
      (found, title?: string, path?: string) => {
        if (title !== undefined && path !== undefined) return `[${title.replace(/[[\]|\\]/g, ' ')}](<${path}>)`;
        return found.length === 1 ? `\\${found}` : found;
      },
    )
    .replaceAll('\n', '<br>');
}
