import type { Results } from '../../../src/api/contract.ts';
import type { MemberConnection } from '../../client/rpc.ts';
import { Query } from '../../ui/query.svelte.ts';

/** The deleted notes, most recent first. Kept up to date after the first call to `load`. */
export class BinState extends Query<Results['bin.list']> {
  /** The deleted note whose preview is open. */
  previewed = $state<string | null>(null);
  /** The notes, deleted or not, whose erasure awaits confirmation. */
  erasing = $state.raw<readonly string[] | null>(null);

  constructor(connection: MemberConnection) {
    super(() => connection.call('bin.list', {}));
    const refresh = (): void => {
      if (this.answer !== null) void this.load();
    };
    connection.on('bin', refresh);
    connection.onConnected(refresh);
  }

  find(note: string): Results['bin.list']['notes'][number] | undefined {
    return this.answer?.notes.find((line) => line.note === note);
  }
}
