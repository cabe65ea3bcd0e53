/** Serves the built pages to browsers. Assets are looked up in a directory listing, so no other file can be requested. */
import { randomBytes } from 'node:crypto';
import { readdir, readFile } from 'node:fs/promises';
import type { OutgoingHttpHeaders } from 'node:http';
import { extname, join } from 'node:path';
import { promisify } from 'node:util';
import { gzip } from 'node:zlib';
import { mediaTypes } from '../../api/files/media-types.ts';

/** The page folders next to the member's bundle. */
export type PageName = 'visitor-page' | 'lab';

export interface PageRequest {
  readonly page: PageName;
  /** Relative to the page's folder. Empty for the page itself. */
  readonly file: string;
  /** The verified `Host` header. */
  readonly host: string;
  readonly acceptsGzip: boolean;
}

export interface PageResponse {
  readonly headers: OutgoingHttpHeaders;
  readonly body: Buffer;
}

interface LoadedFile {
  readonly plain: Buffer;
  readonly compressed: Buffer;
}

const closedPolicy = "base-uri 'none'; form-action 'none'; frame-ancestors 'none'";
/** Lets a new tab load from the cache while the host is offline, and show any unsent text. */
const pageCaching = 'max-age=604800';
/** Assets can be cached indefinitely, because their names contain a content hash. */
const assetCaching = 'max-age=31536000, immutable';

/**
 * Served in place of a script from another release. Such requests come from a cached page, which would otherwise stay
 * blank or lack its formulas for a week. A running page from this release reloads itself when it can do so without
 * losing text (`page-updates.ts`).
 */
const reloadScript = `if (!('updatesItself' in document.documentElement.dataset) && !(Date.now() - sessionStorage.reloadedAtMs < 10000)) {
  sessionStorage.reloadedAtMs = Date.now();
  location.reload();
}
throw new Error('This script belongs to another release of Raftpad.');
`;

export class PageFiles {
  readonly #root: string;
  readonly #assetNames = new Map<PageName, Promise<string[]>>();
  readonly #files = new Map<string, Promise<LoadedFile | null>>();

  constructor(root: string) {
    this.#root = root;
  }

  /** Resolves to null if there is no such file. */
  answer(request: PageRequest): Promise<PageResponse | null> {
    return request.file === '' ? this.#page(request) : this.#asset(request);
  }

  async #page({ page, host }: PageRequest): Promise<PageResponse | null> {
    const file = await this.#load(join(page, 'index.html'));
    if (file === null) return null;
    const nonce = randomBytes(16).toString('base64');
    const headers = {
      'Content-Type': 'text/html; charset=utf-8',
      'Content-Security-Policy': `${page === 'lab' ? labPolicy : visitorPolicy(host, nonce)}; ${closedPolicy}`,
      'Cache-Control': pageCaching,
    };
    // The editor creates styles at run time. The page gives the editor this nonce, so that the policy allows them.
    return { headers, body: Buffer.from(file.plain.toString('utf8').replaceAll('%CSP_NONCE%', nonce)) };
  }

  async #asset({ page, file, acceptsGzip }: PageRequest): Promise<PageResponse | null> {
    const name = (await this.#assetsOf(page)).find((each) => `assets/${each}` === file);
    if (name === undefined && /^assets\/[\w.-]+\.js$/.test(file))
      return {
        headers: { 'Content-Type': mediaTypes['.js'], 'Cache-Control': 'no-store' },
        body: Buffer.from(reloadScript),
      };
    const type = name === undefined ? undefined : mediaTypes[extname(name)];
    const loaded = name === undefined || type === undefined ? null : await this.#load(join(page, 'assets', name));
    if (loaded === null) return null;
    const isCompressed = acceptsGzip && loaded.compressed.length < loaded.plain.length;
    const headers = {
      'Content-Type': type,
      'Content-Security-Policy': `default-src 'none'; script-src 'self'; ${closedPolicy}`,
      'Cache-Control': assetCaching,
      Vary: 'Accept-Encoding',
      ...(isCompressed && { 'Content-Encoding': 'gzip' }),
    };
    return { headers, body: isCompressed ? loaded.compressed : loaded.plain };
  }

  #assetsOf(page: PageName): Promise<string[]> {
    const names = this.#assetNames.getOrInsertComputed(page, () => readdir(join(this.#root, page, 'assets')));
    return names.catch(() => {
      this.#assetNames.delete(page);
      return [];
    });
  }

  /** Reads and compresses each file once, off the main thread. */
  #load(path: string): Promise<LoadedFile | null> {
    const read = async (): Promise<LoadedFile | null> => {
      try {
        const plain = await readFile(join(this.#root, path));
        return { plain, compressed: await promisify(gzip)(plain, { level: 9 }) };
      } catch {
        this.#files.delete(path);
        return null;
      }
    };
    return this.#files.getOrInsertComputed(path, read);
  }
}

const labPolicy = "default-src 'self'; worker-src blob:; connect-src 'none'";

function visitorPolicy(host: string, nonce: string): string {
  return [
    "default-src 'none'",
    "script-src 'self'",
    `style-src 'self' 'nonce-${nonce}'`,
    "font-src 'self'",
    "img-src 'self' blob: data:",
    "worker-src 'self'",
    // CSP has no syntax for IPv6 addresses.
    host.startsWith('[') ? "connect-src 'self'" : `connect-src 'self' ws://${host}`,
  ].join('; ');
}
