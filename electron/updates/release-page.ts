import { net } from 'electron';
import type { ReleasePart } from '../../src/api/shell/shell.ts';
import { logger } from '../../src/system/logger.ts';
import { installerName } from '../../src/system/installers.ts';
import { installedRelease } from './installed-release.ts';
import { isNewer, type Updates } from './updates.ts';

/** Null in non-release builds, which never contact the internet. */
export const releasePage = process.env['RAFTPAD_RELEASE_PAGE'] ?? __RELEASE_PAGE__;

/** Delays the first check so that it does not compete with startup. */
const firstCheckMs = 3_000;
const intervalMs = 24 * 3_600_000;
/** The network is often not ready at login. */
const retryMs = 3_600_000;
const answerLimitMs = 30_000;

/** Asks the release page for its newest version: once a day if the user has agreed, and whenever they ask. */
export class ReleaseCheck {
  readonly #updates: Pick<Updates, 'found'>;
  /** The version that the page named last. */
  #published: string | null = null;
  #timer: NodeJS.Timeout | undefined;

  constructor(updates: Pick<Updates, 'found'>) {
    this.#updates = updates;
  }

  setEnabled(isEnabled: boolean): void {
    if (!isEnabled) {
      clearTimeout(this.#timer);
      this.#timer = undefined;
    } else if (this.#timer === undefined && releasePage !== null) this.#schedule(firstCheckMs);
  }

  /** Returns false if the page named no version. */
  async checkNow(): Promise<boolean> {
    if (releasePage === null) return false;
    try {
      this.#published = await latestVersion(releasePage);
      this.#updates.found(this.#published, null);
      return true;
    } catch (error) {
      logger.info(`The release page named no version: ${String(error)}`);
      return false;
    }
  }

  /** Returns the address of the latest release's installer or changes, or of its page if it is not an update. */
  async addressOf(part: ReleasePart): Promise<string | null> {
    if (releasePage === null) return null;
    // Only the page knows which files exist: a colleague may run a version that was never published.
    await this.checkNow();
    const version = this.#published;
    if (version === null || !isNewer(version, __APP_VERSION__)) return `${releasePage}/latest`;
    const format = installedRelease()?.format;
    return part === 'installer' && format !== undefined
      ? `${releasePage}/download/v${version}/${installerName(format, version, process.arch)}`
      : `${releasePage}/tag/v${version}`;
  }

  #schedule(delayMs: number): void {
    clearTimeout(this.#timer);
    this.#timer = setTimeout(() => void this.#checkAndRepeat(), delayMs);
  }

  async #checkAndRepeat(): Promise<void> {
    const isAnswered = await this.checkNow();
    if (this.#timer !== undefined) this.#schedule(isAnswered ? intervalMs : retryMs);
  }
}

/** `PAGE/latest` redirects to `PAGE/tag/v1.2.3`, so no content is downloaded. */
function latestVersion(page: string): Promise<string> {
  return new Promise((resolve, reject) => {
    // Use a separate session, because the window's blocks all requests. Unlike Node.js, Chromium uses the system proxy.
    const request = net.request({ url: `${page}/latest`, method: 'HEAD', partition: 'updates', credentials: 'omit' });
    request.on('redirect', (_status, _method, address) => {
      const version = /\/tag\/v([^/]+)$/.exec(address)?.[1];
      if (version === undefined) return;
      resolve(version);
      request.abort();
    });
    request.on('response', ({ statusCode }) => reject(new Error(`status ${statusCode}`)));
    request.on('error', reject);
    request.on('abort', () => reject(new Error('no answer')));
    setTimeout(() => request.abort(), answerLimitMs);
    request.end();
  });
}
