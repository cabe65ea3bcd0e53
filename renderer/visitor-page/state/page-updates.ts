import type { MemberConnection } from '../../client/rpc.ts';

/** The page reloads only after this time without a key or a touch. */
const quietMs = 3_000;
const checkMs = 250;
/** Not `input`: see `compositionCursor`. */
const activities = ['beforeinput', 'keydown', 'pointerdown'] as const;

/**
 * Reloads the page after an update of its host. The browser keeps the page for a week, but the host has only the files of its own
 * release, so the old page could not load a formula or another language.
 */
export class PageUpdates {
  readonly #isBusy: () => boolean;
  readonly #stopped = new AbortController();
  #usedAtMs = -Infinity;
  #timer: ReturnType<typeof setTimeout> | undefined;

  /** `isBusy`: returns true while a reload could cost a text or a photo. */
  constructor(connection: MemberConnection, isBusy: () => boolean) {
    this.#isBusy = isBusy;
    // See `reloadScript` in the member.
    document.documentElement.dataset['updatesItself'] = '';
    const options = { capture: true, signal: this.#stopped.signal };
    for (const type of activities) addEventListener(type, () => (this.#usedAtMs = performance.now()), options);
    // An update restarts the host, and a reload needs it.
    connection.onConnected(() => void this.#check().catch(() => undefined));
    connection.onDisconnected(() => clearTimeout(this.#timer));
  }

  stop(): void {
    this.#stopped.abort();
    clearTimeout(this.#timer);
  }

  /** The name of each file contains the hash of its content, and the script names all other files. */
  async #check(): Promise<void> {
    const page = await fetch(location.pathname, { cache: 'no-store', signal: this.#stopped.signal });
    const files = (await page.text()).match(/assets\/[\w.-]+/g) ?? [];
    if (files.some((file) => !document.head.innerHTML.includes(file))) this.#reloadWhenQuiet();
  }

  #reloadWhenQuiet(): void {
    clearTimeout(this.#timer);
    const isInUse = document.hidden || performance.now() - this.#usedAtMs < quietMs || this.#isBusy();
    if (isInUse) this.#timer = setTimeout(() => this.#reloadWhenQuiet(), checkMs);
    else location.reload();
  }
}
