/** Notion appends an ID to each name. A database is exported as a CSV file, plus a folder with one page per row. */
import { posix } from 'node:path';
import { tagNameOf } from '../folder-tags.ts';
import type { SourceFiles } from '../sources/source-files.ts';
import { firstHeading, type AppPage } from './app-page.ts';
import { notionBlocks } from './notion-blocks.ts';

const longId = / [0-9a-f]{32}(?:_all)?$/i;
const shortId = / [0-9a-f]{5}(?:_all)?$/;

/** Recognises the files of a Notion export by their names. */
export class NotionNames {
  readonly #hasShortIds: boolean;

  constructor(source: SourceFiles) {
    this.#hasShortIds = hasShortIds([...source.files.keys()]);
  }

  /** A short ID that is also in the heading is part of the title, as in `Order 5f3a1`. */
  isPage(name: string, text: string): boolean {
    if (longId.test(name)) return true;
    return this.withoutId(name) !== name && firstHeading(text)?.includes(name.slice(-5)) === false;
  }

  isTable(file: string): boolean {
    const { name, ext } = posix.parse(file);
    return ext.toLowerCase() === '.csv' && this.withoutId(name) !== name;
  }

  withoutId(name: string): string {
    return name.replace(this.#hasShortIds && !longId.test(name) ? shortId : longId, '');
  }

  /** Strips the IDs from a folder path, along with the top-level folder that wraps the export. */
  folderOf(path: string): string {
    return path
      .split('/')
      .filter((name) => !/^Export-[0-9a-f-]{36}/.test(name))
      .map((name) => this.withoutId(name))
      .join('/');
  }
}

/**
 * Some exports have IDs of five digits. `Invoice 10432` looks the same, so most names must have one, and something must
 * tell them from numbers and words: letters in them, or the folder that Notion puts beside a page.
 */
function hasShortIds(files: readonly string[]): boolean {
  const stems = files.filter((file) => /\.(?:md|csv)$/i.test(file)).map((file) => file.replace(/(?:_all)?\.\w+$/, ''));
  const named = new Set(stems.filter((stem) => shortId.test(stem)));
  if (named.size <= new Set(stems).size / 2) return false;
  const lettered = [...named].map((stem) => stem.slice(-5)).filter((id) => /[a-f]/.test(id));
  return (
    lettered.length > 1 ||
    lettered.some((id) => /\d/.test(id)) ||
    [...named].some((stem) => named.has(posix.dirname(stem)))
  );
}

/** Returns the name of the file with all of a database's rows. The file without `_all` only covers one view. */
export function completeTableOf(file: string): string {
  return file.replace(/(?:_all)?(\.csv)$/i, '_all$1');
}

/**
 * Reads a Notion page. File names are truncated, so the full title comes from the first line. The next paragraph holds
 * the page's properties.
 */
export function notionPage(file: string, name: string, text: string, source: SourceFiles, names: NotionNames): AppPage {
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
    title: firstHeading(heading) ?? names.withoutId(name),
    text: heading + notionBlocks(tagged + body.slice(properties.length), { file, source }),
    folder: names.folderOf(posix.parse(file).dir),
    updated: /^(?:Last edited(?: time)?|Updated|上次编辑时间): (.+)/im.exec(properties)?.[1],
    created: /^(?:Created(?: time)?|创建时间): (.+)/im.exec(properties)?.[1],
  };
}
