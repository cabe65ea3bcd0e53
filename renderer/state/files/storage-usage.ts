import type { Results } from '../../../src/api/contract.ts';
import type { MemberConnection } from '../../client/rpc.ts';
import { Query } from '../../ui/query.svelte.ts';

/** Reloads are throttled, because files can be added and deleted by the hundred. */
const delayMs = 300;

/** The storage used by attachments, kept up to date until `stop` is called. */
export class StorageUsage extends Query<Results['files.space']> {
  readonly #listeners: readonly (() => void)[];
  #timer: ReturnType<typeof setTimeout> | undefined;

  constructor(connection: MemberConnection) {
    super(() => connection.call('files.space', {}));
    const loadSoon = (): void => {
      this.#timer ??= setTimeout(() => {
        this.#timer = undefined;
        void this.load();
      }, delayMs);
    };
    const topics = ['bin', 'files', 'images'] as const;
    this.#listeners = [connection.onConnected(loadSoon), ...topics.map((topic) => connection.on(topic, loadSoon))];
    void this.load();
  }

  stop(): void {
    clearTimeout(this.#timer);
    for (const remove of this.#listeners) remove();
  }
}
