/** Converts a Notion database into a note with a table, whose rows link to their pages. */
import { posix } from 'node:path';
import { setImmediate as nextTurn } from 'node:timers/promises';
import { splitIntoTables } from '../../../markdown/grammar/tables.ts';
import { titleKey } from '../../../notes/text/tags-and-links.ts';
import { maxNoteBytes } from '../../shared/user-files.ts';
import type { SourceFiles } from '../sources/source-files.ts';
import { relativeAddressOf, type AppPage } from './app-page.ts';
import { csvRows } from './csv-rows.ts';
import { withValueLinks, type NotionPlace } from './notion-values.ts';
import type { NotionNames } from './notion.ts';

/** The files of a folder's pages, by `titleKey`. */
export type PagesByTitle = ReadonlyMap<string, readonly string[]>;

export interface TableContext {
  readonly source: SourceFiles;
  readonly notion: NotionNames;
  /** By the folder's path in the source, which is `.` at the root. */
  readonly pagesByFolder: ReadonlyMap<string, PagesByTitle>;
}

type Row = readonly string[];

const rowsPerTurn = 200;
const maxComparedPages = 50;

/** If the file is skipped, returns the kind of remark to report. */
export async function notionTable(
  file: string,
  csv: string,
  context: TableContext,
): Promise<AppPage | 'too-long' | 'unreadable'> {
  const rows = await csvRows(csv);
  if (typeof rows === 'string') return rows;
  const { source, notion } = context;
  const { dir, name } = posix.parse(file);
  const title = notion.withoutId(name);
  const folder = notion.folderOf(dir);
  const [head, ...body] = rows;
  if (head === undefined) return { title, text: '', folder };
  const pages = new RowPages(pagesOf(file, context), head, body, source);
  const lineOf = (cells: Row): string => `| ${cells.join(' | ')} |\n`;
  const lines: string[] = [];
  for (const row of body) {
    const cells = row.map((cell) => cellOf(cell, { file, source }));
    const page = await pages.take(row);
    lines.push(
      lineOf(page === undefined ? cells : cells.with(pages.nameColumn, `[](${relativeAddressOf(page, file)})`)),
    );
    if (lines.length % rowsPerTurn === 0) await nextTurn(); // a long table must not delay a heartbeat
  }
  const top = lineOf(head.map((cell) => escaped(cell.trim()))) + lineOf(head.map(() => '---'));
  const tables = splitIntoTables(lines, head.length).map((part) => top + part.join(''));
  return { title, text: tables.join('\n'), folder };
}

/** The rows' folder has the database's name, with or without its ID. In an export without folders, they are beside it. */
function pagesOf(file: string, { notion, pagesByFolder }: TableContext): PagesByTitle {
  const { dir, name } = posix.parse(file);
  const folders = [name.replace(/_all$/, ''), notion.withoutId(name), '.'];
  return folders.map((folder) => pagesByFolder.get(posix.join(dir, folder))).find(Boolean) ?? new Map();
}

/** Finds each row's page. */
class RowPages {
  /** The CSV file does not say which column has the names, so this is the one that names the most pages. */
  readonly nameColumn: number;
  readonly #pages: PagesByTitle;
  readonly #head: Row;
  readonly #source: SourceFiles;
  readonly #namesakes = new Map<string, Namesakes>();

  constructor(pages: PagesByTitle, head: Row, body: readonly Row[], source: SourceFiles) {
    this.#pages = pages;
    this.#head = head;
    this.#source = source;
    const sample = pages.size === 0 ? [] : body.slice(0, rowsPerTurn);
    const counts = head.map(
      (_, column) => new Set(sample.map((row) => titleKey(row[column] ?? '')).filter((key) => pages.has(key))).size,
    );
    this.nameColumn = counts.indexOf(Math.max(...counts));
  }

  async take(row: Row): Promise<string | undefined> {
    const key = titleKey(row[this.nameColumn] ?? '');
    const files = this.#pages.get(key) ?? [];
    if (files.length <= 1) return files[0];
    const namesakes = this.#namesakes.get(key) ?? (await Namesakes.read(files, this.#source));
    this.#namesakes.set(key, namesakes);
    return namesakes.take(row.map((cell, column) => `${this.#head[column] ?? ''}: ${cell}`.trim()));
  }
}

/** Tells apart pages with the same title, such as weekly meetings, by the properties below their headings. */
class Namesakes {
  /** The properties of the pages that no row has taken yet. */
  readonly #left = new Map<string, ReadonlySet<string>>();
  readonly #byProperty = new Map<string, Set<string>>();

  static async read(files: readonly string[], source: SourceFiles): Promise<Namesakes> {
    const namesakes = new Namesakes();
    for (const file of files) {
      const bytes = await source.files
        .get(file)
        ?.read(maxNoteBytes)
        .catch(() => null);
      const [, properties = ''] = (bytes?.toString() ?? '').split(/\r?\n\r?\n/, 2);
      namesakes.#add(file, new Set(structuredClone(properties).split(/\r?\n/)));
    }
    return namesakes;
  }

  /** Returns the page that shares the most properties, among those with the rarest one. */
  take(properties: readonly string[]): string | undefined {
    const groups = properties.flatMap((each) => this.#byProperty.get(each) ?? []).filter(({ size }) => size > 0);
    const [rarest = this.#left] = groups.sort((a, b) => a.size - b.size);
    const shared = (file: string): number => properties.filter((each) => this.#left.get(file)?.has(each)).length;
    const candidates: string[] = [];
    for (const file of rarest.keys()) if (candidates.push(file) === maxComparedPages) break;
    const [best] = candidates.sort((a, b) => shared(b) - shared(a));
    if (best === undefined) return undefined;
    for (const property of this.#left.get(best) ?? []) this.#byProperty.get(property)?.delete(best);
    this.#left.delete(best);
    return best;
  }

  #add(file: string, properties: ReadonlySet<string>): void {
    this.#left.set(file, properties);
    for (const each of properties) this.#byProperty.getOrInsertComputed(each, () => new Set()).add(file);
  }
}

function cellOf(cell: string, place: NotionPlace): string {
  return withValueLinks(cell.trim(), place, escaped);
}

/** Cells are plain text, except for URLs. */
function escaped(text: string): string {
  return text
    .replace(/https?:\/\/[^\s|]+|[\\`*_[\]<|$~{]|#(?=\S)|=(?==)|&(?=#?\w{1,32};)/g, (found) =>
      found.length === 1 ? `\\${found}` : found,
    )
    .replaceAll('\n', '<br>');
}
