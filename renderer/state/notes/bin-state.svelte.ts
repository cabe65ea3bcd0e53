import type { Results } from '../../../src/api/contract.ts';
import type { MemberConnection } from '../../client/rpc.ts';
import { Query } from '../query.svelte.ts';

/** The deleted notes, the last deleted first. Stays up to date from the first call of `load`. */
export class BinState extends Query<Results['bin.list']> {
  readonly #connection: MemberConnection;

  constructor(connection: MemberConnection) {
    super(() => connection.call('bin.list', {}));
    this.#connection = connection;
    const refresh = (): void => {
      if (this.answer !== null) void this.load();
    };
    connection.on('bin', refresh);
    connection.onConnected(refresh);
  }

  /** Permanently deletes the notes that the list had at the index `upTo`. */
  async empty(upTo: number): Promise<void> {
    await this.#connection.call('bin.empty', { upTo });
    await this.load();
  }
}
