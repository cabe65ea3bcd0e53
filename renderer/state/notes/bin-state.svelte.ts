import type { BinLine } from '../../../src/api/contract.ts';
import type { MemberConnection } from '../../client/rpc.ts';
import { Query } from '../query.svelte.ts';

/** The deleted notes, the last deleted first. Stays up to date from the first call of `load`. */
export class BinState extends Query<readonly BinLine[]> {
  readonly #connection: MemberConnection;

  constructor(connection: MemberConnection) {
    super(async () => (await connection.call('bin.list', {})).notes);
    this.#connection = connection;
    const refresh = (): void => {
      if (this.answer !== null) void this.load();
    };
    connection.on('bin', refresh);
    connection.onConnected(refresh);
  }

  /** Deletes all notes of the bin for ever. */
  async empty(): Promise<void> {
    await this.#connection.call('bin.empty', {});
    await this.load();
  }
}
