/** A Logseq graph consists of `pages/` and `journals/`. A page's first block holds its properties, as `key:: value`. */
import { posix } from 'node:path';
import { dayOfTitle } from '../../../markdown/agenda/written-dates.ts';
import { decodeUrl } from '../../../markdown/places.ts';
import { tagNameOf } from '../folder-tags.ts';
import { propertyOf } from '../note-dates.ts';
import type { SourceFiles } from '../sources/source-files.ts';
import type { AppPage } from './app-page.ts';
import { asStandardMarkdown } from './logseq-syntax.ts';

export interface LogseqGraph {
  /** The date format for journal titles. */
  readonly dayFormat: string;
  /** The folders that contain a `logseq/config.edn`, deepest first. Each ends with `/`, unless it is the top one. */
  readonly roots: readonly string[];
}

const defaultDayFormat = 'MMM do, yyyy';
const configFile = 'logseq/config.edn';
const maxConfigBytes = 1_000_000;
const journalName = /^(\d{4})[_-](\d\d)[_-](\d\d)$/;

/** Detects a Logseq graph, or returns null. A `pages` folder alone is not enough, since other apps have one too. */
export async function findLogseqGraph({ files }: SourceFiles): Promise<LogseqGraph | null> {
  const paths = [...files.keys()];
  const configs = paths.filter((file) => `/${file}`.endsWith(`/${configFile}`));
  const config = files.get(configs[0] ?? '');
  const isTypical = (file: string): boolean =>
    /(?:^|\/)(?:journals\/\d{4}_\d\d_\d\d\.|pages\/[^/]*(?:___|%[2-7][\dA-F]))/.test(file);
  if (config === undefined && !paths.some(isTypical)) return null;
  const settings = String(await config?.read(maxConfigBytes).catch(() => null));
  return {
    dayFormat: /^[ \t{]*:journal\/page-title-format\s+"([^"]{1,40})"/m.exec(settings)?.[1] ?? defaultDayFormat,
    roots: configs.map((file) => file.slice(0, -configFile.length)).reverse(),
  };
}

/**
 * Returns the paths to try for a link in the file `from`. Logseq writes `../assets/` however deep the page is, and reads
 * it from the graph's root. If this may not be a graph, that is only the second guess.
 */
export function logseqPaths(from: string, path: string, graph: LogseqGraph | null): string[] {
  const asset = /^(?:\.{0,2}\/)*((?:assets|draws)\/.+)/.exec(path)?.[1];
  const root = graph?.roots.find((each) => from.startsWith(each)) ?? /^(|.*?\/)(?:pages|journals)\//.exec(from)?.[1];
  if (asset === undefined || root === undefined) return [path];
  const fromRoot = posix.relative(`/${posix.dirname(from)}`, `/${root}${asset}`);
  return graph === null ? [path, fromRoot] : [fromRoot, path];
}

export function isLogseqBackup(file: string): boolean {
  return /(?:^|\/)logseq\/(?:bak|version-files)\//.test(file);
}

/** Recognises a Logseq page that is imported without its graph. */
export function hasLogseqTitle(text: string): boolean {
  return /^(?:- )?(?:title|alias):: /im.test(firstBlock(text));
}

export function logseqPage(file: string, name: string, source: string, graph: LogseqGraph | null): AppPage {
  const text = /\.org$/i.test(file) ? orgAsMarkdown(source) : source;
  const head = firstBlock(text);
  const property = (key: string): string | undefined =>
    new RegExp(`^(?:- | *)${key}:: *(\\S.*)`, 'im').exec(head)?.[1]?.trim() ??
    propertyOf(text, new RegExp(`^${key}$`, 'i'));
  const day = /(?:^|\/)journals\//.test(file) && journalName.test(name) ? name.replaceAll('_', '-') : undefined;
  const days = day === undefined ? [] : [graph?.dayFormat, defaultDayFormat].map((format) => dayTitle(day, format));
  // The calendar finds a journal by its title, and could not tell which day `03-04-2027` is.
  const journalTitle = dayOfTitle(days[0] ?? '') === day ? days[0] : day;
  const fileTitle = journalTitle ?? decodeUrl(name.replaceAll('___', '/'));
  const names = [fileTitle, ...days, day ?? '', ...listOf(property('alias') ?? '').map(withoutBrackets)];
  return {
    title: property('title') ?? fileTitle,
    text: asStandardMarkdown(withTags(head) + text.slice(head.length)),
    folder: posix
      .parse(file)
      .dir.replace(/(?:^|\/)pages(?=\/|$)/, '')
      .replace(/^\//, ''),
    linksByTitle: true,
    aliases: [...names.map((alias) => ({ name: alias })), ...blockAliases(text)],
    updated: day,
  };
}

function firstBlock(text: string): string {
  return /^(?:(?:- | *)[\w-]+::.*(?:\n|$))*/.exec(text.slice(0, 10_000))?.[0] ?? '';
}

function listOf(value: string): string[] {
  return (value.match(/\[\[.*?\]\]|[^,，\s][^,，]*/g) ?? []).map((item) => item.trim());
}

function withoutBrackets(name: string): string {
  return name.replace(/^\[\[(.*)\]\]$/, '$1');
}

/** Converts the `tags::` property to tags, unless it already contains tags or links. */
function withTags(head: string): string {
  return head.replace(/(?<=^(?:- | *)tags:: ).+/im, (tags) =>
    /^[^#[]+$/.test(tags)
      ? listOf(tags)
          .map((tag) => `#${tagNameOf(tag)}`)
          .join(', ')
      : tags,
  );
}

/**
 * `((uuid))` refers to the block with the property `id:: uuid`. It becomes a link to the page, labelled with the
 * block's first line.
 */
function blockAliases(text: string): { name: string; label: string }[] {
  let label = '';
  return text.split('\n').flatMap((line) => {
    label = /^\s*- +(?:#+ )?(.*)/.exec(line)?.[1] ?? label;
    const id = /^\s*id:: *([0-9a-f-]{36})/.exec(line)?.[1];
    if (id === undefined) return [];
    return {
      name: `((${id}))`,
      label: Array.from(label.replace(/\[\[|\]\]|[*`]/g, ''))
        .slice(0, 200)
        .join(''),
    };
  });
}

/** Formats a journal page's title. `day` is an ISO date, and `format` uses date-fns tokens. */
function dayTitle(day: string, format = defaultDayFormat): string {
  const date = new Date(`${day}T00:00Z`);
  if (Number.isNaN(date.getTime())) return day;
  const named = (options: Intl.DateTimeFormatOptions): string =>
    date.toLocaleDateString('en-US', { ...options, timeZone: 'UTC' });
  const number = date.getUTCDate();
  return format.replace(/yyyy|M{1,4}|do|dd?|E{1,4}/g, (token) => {
    if (token === 'yyyy') return day.slice(0, 4);
    if (token === 'do')
      return `${number}${(number < 10 || number > 20 ? ['st', 'nd', 'rd'][(number % 10) - 1] : null) ?? 'th'}`;
    if (token.startsWith('d')) return String(number).padStart(token.length, '0');
    if (token.startsWith('E')) return named({ weekday: token.length === 4 ? 'long' : 'short' });
    return named({ month: (['numeric', '2-digit', 'short', 'long'] as const)[token.length - 1] });
  });
}

/** Converts the properties, outline, links and code of an Org mode page. Other markup is left as plain text. */
function orgAsMarkdown(text: string): string {
  let isInCode = false;
  let indent = '';
  const lines = text.split('\n').map((line) => {
    const [, edge, language = ''] = /^\s*#\+(begin|end)_src\b *(\w*)/i.exec(line) ?? [];
    if (edge !== undefined) isInCode = edge.toLowerCase() === 'begin';
    if (edge !== undefined || isInCode) return indent + (edge === undefined ? line : `\`\`\`${language}`);
    const linked = line.replace(/\[\[([^[\]]+)\]\[([^[\]]+)\]\]/g, (_link, target: string, label: string) =>
      /^[a-z]+:|^\.\.?\//i.test(target) ? `[${label}](<${target.replace(/^file:/, '')}>)` : `[[${target}|${label}]]`,
    );
    const [, stars, content = ''] = /^(\*{1,20})(?: +(.*)|$)/.exec(linked) ?? [];
    if (stars === undefined)
      return linked === ''
        ? ''
        : indent + linked.replace(/^#\+(\w+): */, (_all, key: string) => `${key.toLowerCase()}:: `);
    // A list item is at most one level below the item before it.
    const outer = ' '.repeat(Math.min(2 * (stars.length - 1), indent.length));
    indent = `${outer}  `;
    return `${outer}- ${content}`;
  });
  return lines.join('\n');
}
