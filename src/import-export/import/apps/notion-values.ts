/** Notion writes a property's value in the same way in a page and in a database's CSV file. */
import { posix } from 'node:path';
import { decodeUrl } from '../../../markdown/places.ts';
import { imageExtension } from '../../shared/references.ts';
import type { SourceFiles } from '../sources/source-files.ts';
import { relativeAddressOf } from './app-page.ts';

/** The file that paths are relative to. */
export interface NotionPlace {
  readonly file: string;
  readonly source: SourceFiles;
}

const maxPathLength = 1_000;
/** A relation is `Title (path.md)`. The path has no spaces, but may have brackets. */
const relation = /^(.+) \((\S+\.md)\)$/;

/** Returns the file that a path names, or null. Some files have their URL-encoded name on disk too. */
export function namedFile(path: string, place: NotionPlace): string | null {
  if (path.length > maxPathLength || !/\.\w+$|\/./.test(path) || path.includes('://')) return null;
  const { file, source } = place;
  const exact = source.resolve(file, decodeUrl(path)) ?? source.resolve(file, path);
  // Notion encodes the spaces in a path, so this may be a sentence or a list that only ends in one.
  return exact ?? (/\s/.test(path) ? null : movedFile(decodeUrl(path), place));
}

/** In an export of part of a workspace, or without folders, paths still start with the folders that were left out. */
function movedFile(path: string, { file, source }: NotionPlace): string | null {
  // The ID makes a page's name unique. A link to a database may end in `.md`.
  const [, page] = /([^/]* [0-9a-f]{32})\.md$/.exec(path) ?? [];
  if (page !== undefined) return source.resolve(file, `${page}.md`) ?? source.resolve(file, `${page}.csv`);
  const names = path.split('/');
  const tails = names.map((_, start) => posix.join(posix.dirname(file), ...names.slice(start)));
  return tails.find((tail) => source.files.has(tail)) ?? null;
}

/** Turns the files and relations in a value into links. `textOf` converts everything else. */
export function withValueLinks(value: string, place: NotionPlace, textOf: (text: string) => string): string {
  const whole = value.includes(', ') ? fileLink(value, place) : null;
  const linkOf = (item: string): string | null => relationLink(item, place) ?? fileLink(item, place);
  return (
    whole ??
    value
      .split(', ')
      .map((item) => linkOf(item) ?? textOf(item))
      .join(', ')
  );
}

function fileLink(path: string, place: NotionPlace): string | null {
  const file = namedFile(path, place);
  if (file === null) return null;
  return imageExtension.test(file)
    ? `![${labelOf(posix.parse(file).name)}](${relativeAddressOf(file, place.file)})`
    : `[](${relativeAddressOf(file, place.file)})`;
}

/** A page that was not exported keeps its path, so that the report names it. */
function relationLink(item: string, place: NotionPlace): string | null {
  const [, title, path] = (item.length > 2 * maxPathLength ? null : relation.exec(item)) ?? [];
  if (title === undefined || path === undefined) return null;
  const file = namedFile(path, place);
  // Without an ID, this is a sentence such as `Read the manual (README.md)`.
  if (file === null && !/%20(?:[0-9a-f]{32}|[0-9a-f]{5})\.md$/.test(path)) return null;
  return `[${labelOf(title)}](${file === null ? `<${path}>` : relativeAddressOf(file, place.file)})`;
}

const labelOf = (text: string): string => text.replace(/[[\]|\\]/g, ' ');
