import type { Events, LogLine } from '../../../../src/api/contract.ts';
import type { AppState } from '../../../state/app-state.svelte.ts';

/** Lets the editor paint a keystroke before its entry is drawn, and limits redraws while someone types. */
const displayDelayMs = 150;

/** The end of this laptop's log. Create it while a component is set up: the member sends entries only until that is destroyed. */
export class RecentLog {
  #shown = $state.raw<readonly LogLine[]>([]);
  #latest: readonly LogLine[] = [];
  #isScheduled = false;

  constructor({ connection, member }: Pick<AppState, 'connection' | 'member'>) {
    $effect(() => {
      if (!member.connected) return undefined;
      const take = ({ entries }: Events['log']): void => this.#showLater(entries);
      const unsubscribe = connection.on('log', take);
      // If this fails, the next event fills in the log.
      connection.call('log', {}).then(take, () => undefined);
      return unsubscribe;
    });
  }

  get newestFirst(): readonly LogLine[] {
    return this.#shown;
  }

  #showLater(entries: readonly LogLine[]): void {
    this.#latest = entries;
    if (this.#isScheduled) return;
    this.#isScheduled = true;
    setTimeout(() => {
      this.#isScheduled = false;
      // Skipping straight to the latest state would hide the moment at which an entry is not yet committed.
      this.#shown = entries;
      if (this.#latest !== entries) this.#showLater(this.#latest);
    }, displayDelayMs);
  }
}
