/** Rewrites the parts of a Notion page that are not Markdown: callouts, indented blocks, properties that name files, and unescaped paths. */
import { relativeAddressOf } from './app-page.ts';
import { namedFile, withValueLinks, type NotionPlace } from './notion-values.ts';

const maxCalloutDepth = 20;
const indentWidth = 4;

export function notionBlocks(text: string, place: NotionPlace): string {
  const page = new PageWriter(place);
  for (const line of text.split('\n')) page.add(line);
  return page.toString();
}

/** Notion writes a callout as `<aside>`, an optional icon, any blocks, and `</aside>`. */
class PageWriter {
  readonly #place: NotionPlace;
  readonly #lines: string[] = [];
  /** The indentation of each open callout, relative to the one around it. */
  readonly #callouts: string[] = [];
  /** What the innermost callout has so far, or `closed` directly after its end. */
  #progress: 'tag' | 'title' | 'text' | 'closed' = 'text';
  #fence: string | null = null;
  /** Whether the latest block at each level of indentation is a list item. */
  readonly #parents: boolean[] = [];
  /** How much of the current block's indentation is removed. */
  #outdent = 0;

  constructor(place: NotionPlace) {
    this.#place = place;
  }

  add(line: string): void {
    let rest = this.#outdented(line);
    for (const indent of this.#callouts)
      rest = rest.slice([indent, indent.trimEnd()].find((each) => rest.startsWith(each))?.length ?? 0);
    // Without an empty line, the next paragraph would continue the callout.
    if (this.#progress === 'closed' && /[^\s>]/.test(rest) && !rest.includes('</aside>')) this.#write('');
    if (this.#progress === 'closed') this.#progress = 'text';
    if (this.#fence === null) return this.#addBlock(rest);
    if (rest.replace(/^[\s>]*/, '').startsWith(this.#fence)) this.#fence = null;
    this.#write(rest);
  }

  toString(): string {
    return this.#lines.join('\n');
  }

  /** Notion indents the children of any block. Outside a list, Markdown would take them for code. */
  #outdented(line: string): string {
    const indent = line.search(/[^ ]|$/);
    const isItem = /^ *(?:[-*]|\d+\.) /.test(line);
    if (this.#fence === null && indent < line.length) {
      const level = Math.min(Math.floor(indent / indentWidth), this.#parents.length);
      const isNewBlock = isItem || level === this.#parents.length || !/[^\s>]/.test(this.#lines.at(-1) ?? '');
      if (isNewBlock) this.#parents.splice(level, Infinity, isItem);
      this.#outdent = indentWidth * this.#parents.slice(0, level).filter((isList) => !isList).length;
    }
    return line.slice(Math.min(indent, this.#outdent));
  }

  #addBlock(line: string): void {
    const [tag, indent = ''] = /^([ \t>]*)<aside>/.exec(line) ?? [];
    if (tag !== undefined && this.#callouts.length < maxCalloutDepth) {
      if (this.#progress === 'tag') this.#write('[!note]');
      this.#callouts.push(indent);
      this.#progress = 'tag';
      return this.#addBlock(line.slice(tag.length));
    }
    if (this.#callouts.length === 0 || !line.trimEnd().endsWith('</aside>')) return this.#addText(line);
    this.#addText(line.trimEnd().slice(0, -'</aside>'.length));
    if (this.#progress === 'tag') this.#write('[!note]');
    while (/^[\s>]*$/.test(this.#lines.at(-1) ?? '.')) this.#lines.pop();
    this.#callouts.pop();
    this.#progress = 'closed';
  }

  #addText(line: string): void {
    if (this.#progress !== 'text' && line.trim() === '') return;
    if (this.#progress === 'tag') return this.#addTitle(line.trim());
    this.#progress = 'text';
    this.#fence = /^[\s>]*(`{3,}(?!.*`)|~{3,})/.exec(line)?.[1] ?? null;
    this.#write(this.#fence === null ? withLinks(line, this.#place) : line);
  }

  /** The icon becomes the title. Notion's own icons are not in the export, and are dropped. */
  #addTitle(line: string): void {
    const [icon = '', path] =
      /^(?:<img src="([^"]*)"[^>]*>|\p{RGI_Emoji}|\p{Extended_Pictographic}\ufe0f?)/v.exec(line) ?? [];
    const file = path === undefined ? null : namedFile(path, this.#place);
    const picture = file === null ? '' : `![|20](${relativeAddressOf(file, this.#place.file)})`;
    this.#write(`[!note] ${path === undefined ? icon : picture}`.trimEnd());
    this.#progress = 'title';
    this.#addText(line.slice(icon.length).trimStart());
  }

  #write(line: string): void {
    const marks = this.#callouts.map((indent) => `${indent}> `).join('');
    this.#lines.push(line === '' ? marks.trimEnd() : marks + line);
  }
}

/**
 * A file or subpage has a line to itself. Its path may contain `#` or an unpaired bracket, which would end a Markdown
 * link. A property is `Name: value`.
 */
function withLinks(line: string, place: NotionPlace): string {
  const [, start, path = ''] = /^([\s>]*!?\[.{0,1000}?\]\()([^\s\]]{1,1000})\)$/.exec(line) ?? [];
  const file = namedFile(path, place);
  if (start !== undefined && file !== null) return `${start}${relativeAddressOf(file, place.file)})`;
  const [name] = /^[^\s>*+[|-][^:`]{0,200}: /.exec(line) ?? [];
  return name === undefined ? line : name + withValueLinks(line.slice(name.length), place, (text) => text);
}
