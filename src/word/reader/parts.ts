/** Reads the parts of a Word file. Every target is looked up in the archive, so a file cannot refer to anything outside it. */
import { decodeUrl } from '../../markdown/places.ts';
import { limits } from '../../notes/types.ts';
import { findAll, readXml, type WordElement } from './xml.ts';

/** The ZIP file's entries by path. `read` returns null if the entry exceeds `maxBytes`. */
export type WordArchive = ReadonlyMap<string, { read(maxBytes: number): Promise<Uint8Array | null> }>;

export interface WordPart {
  readonly root: WordElement | undefined;
  readonly relationships: ReadonlyMap<string | undefined, Relationship>;
}

interface Relationship {
  /** The last segment of the type's URI, such as `styles`. */
  readonly type: string;
  readonly target: string;
  /** Null if the target is not in the archive. */
  readonly path: string | null;
}

export class OversizedWordFileError extends Error {}

/** The document is not blank, but none of its content could be converted. */
export class UnreadableWordFileError extends Error {}

/** Totals across all parts. Word stores some text twice, so the character limit is higher than a note's. */
const xmlLimits = { bytes: 32 * 2 ** 20, tags: 1_000_000, paragraphs: 100_000, characters: 2 * limits.noteLength };

export class WordParts {
  readonly #archive: WordArchive;
  readonly #remaining = { ...xmlLimits };

  constructor(archive: WordArchive) {
    this.#archive = archive;
  }

  /**
   * Reads a part, or the package root if `path` is empty. Throws OversizedWordFileError, or another error if the part
   * is corrupt.
   */
  async read(path: string): Promise<WordPart> {
    const list = await this.#xmlAt(path.replace(/[^/]*$/, '_rels/$&.rels'));
    const relationships = new Map<string | undefined, Relationship>();
    for (const { attributes } of findAll(list, 'Relationship')) {
      const { Id: id = '', Type: uri = '', Target: target = '', TargetMode: mode } = attributes;
      const type = uri.slice(uri.lastIndexOf('/') + 1);
      relationships.set(id, { type, target, path: mode === 'External' ? null : this.#resolve(path, target) });
    }
    return { root: await this.#xmlAt(path), relationships };
  }

  async relatedTo(part: WordPart, ...types: readonly string[]): Promise<WordPart[]> {
    const parts: WordPart[] = [];
    for (const { type, path } of part.relationships.values())
      if (types.includes(type) && path !== null) parts.push(await this.read(path));
    return parts;
  }

  #resolve(from: string, target: string): string | null {
    const segments = target.startsWith('/') ? [] : from.split('/').slice(0, -1);
    for (const segment of target.split('/')) {
      if (segment === '..') segments.pop();
      else if (segment !== '' && segment !== '.') segments.push(segment);
    }
    const path = segments.join('/');
    return [path, decodeUrl(path)].find((each) => this.#archive.has(each)) ?? null;
  }

  async #xmlAt(path: string): Promise<WordElement | undefined> {
    const bytes = await this.#archive.get(path)?.read(this.#remaining.bytes);
    if (bytes === undefined) return undefined;
    if (bytes === null) throw new OversizedWordFileError();
    const encoding = bytes[0] === 0xff ? 'utf-16le' : bytes[0] === 0xfe ? 'utf-16be' : 'utf-8';
    const source = new TextDecoder(encoding).decode(bytes);
    this.#remaining.bytes -= bytes.length;
    this.#measure(source);
    return readXml(source);
  }

  /** Refuses an oversized file before parsing it, which would take much more time and memory. */
  #measure(source: string): void {
    const remaining = this.#remaining;
    for (const [, name, text = ''] of source.matchAll(/<(?:\w+:)?(\w*)[^<>]*>?([^<]*)/g)) {
      remaining.tags -= 1;
      if (name === 'p') remaining.paragraphs -= 1;
      if (name === 't' || name === 'delText') remaining.characters -= text.length;
      if (Math.min(remaining.tags, remaining.paragraphs, remaining.characters) < 0) throw new OversizedWordFileError();
    }
  }
}
