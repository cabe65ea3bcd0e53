import { createHash } from 'node:crypto';
import { setImmediate as nextTurn } from 'node:timers/promises';
import { decodeUrl } from '../../markdown/places.ts';

/** The part of a `data:` URL before its content. */
const urlStart = /\bdata:\w{1,20}\/(\w{1,12})[\w+.;=-]{0,200},/gi;
const endOfBase64 = /[^\w+/=%-]|$/;
const endOfPlainContent = /[\s()"<>]|$/;
const placeholders = /embedded\/[0-9a-f]{32}\/\w+\.\w+/g;

/**
 * The files that a text embeds as `data:` URLs, which is how Google Docs exports images. A short placeholder path replaces each URL,
 * so the rest of the import treats it as a link to a file, and it does not count towards the length of the note.
 */
export class EmbeddedFiles {
  readonly #urls = new Map<string, string>();

  /** Returns the text with placeholders. The same URL always gets the same one. Yields between scanning and hashing, so that large images do not delay a heartbeat. */
  async extract(text: string): Promise<string> {
    let result = '';
    let end = 0;
    for (const { url, extension, index } of dataUrlsIn(text)) {
      await nextTurn();
      const hash = createHash('sha256').update(url).digest('hex').slice(0, 32);
      const path = `embedded/${hash}/${/^data:image/i.test(url) ? 'image' : 'file'}.${extension}`;
      this.#urls.set(path, url);
      result += text.slice(end, index) + path;
      end = index + url.length;
      await nextTurn();
    }
    return result + text.slice(end);
  }

  /** Restores the URLs that did not become attachments, such as those in code. */
  restore(text: string): string {
    return text.replace(placeholders, (path) => this.#urls.get(path) ?? path);
  }

  has(path: string): boolean {
    return this.#urls.has(path);
  }

  contentOf(path: string): Buffer {
    const url = this.#urls.get(path) ?? '';
    const comma = url.indexOf(',');
    const isBase64 = /;base64$/i.test(url.slice(0, comma));
    const data = url.slice(comma + 1);
    return Buffer.from(data.includes('%') ? decodeUrl(data) : data, isBase64 ? 'base64' : 'utf8');
  }
}

/**
 * Searches for the end of each URL instead of matching its content. V8 stops optimising regular expressions once a
 * process has compiled many, and a match of several megabytes then overflows the stack.
 */
function* dataUrlsIn(text: string): Generator<{ url: string; extension: string; index: number }> {
  let end = 0;
  for (const { 0: start, 1: extension = '', index } of text.matchAll(urlStart)) {
    if (index < end) continue;
    const contentAt = index + start.length;
    const length = text.slice(contentAt).search(/;base64,$/i.test(start) ? endOfBase64 : endOfPlainContent);
    end = contentAt + length;
    if (length > 0) yield { url: text.slice(index, end), extension, index };
  }
}
