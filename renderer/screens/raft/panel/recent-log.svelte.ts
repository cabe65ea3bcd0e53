import type { Events, LogLine } from '../../../../src/api/contract.ts';
import type { AppState } from '../../../state/app-state.svelte.ts';
import { followerDelayMs, type PanelState } from './panel-state.ts';
import { watch } from '../../../ui/watch.svelte.ts';

/** Lets the editor paint a keystroke before its entry is drawn. */
const displayDelayMs = 150;
/** Limits redraws while someone types. */
const redrawMs = 100;

/**
 * This laptop's state and the end of its log, almost at present. Create it while a component is set up: the member sends
 * entries only until that is destroyed.
 */
export class RecentLog {
  #entries = $state.raw<readonly LogLine[] | null>(null);
  #shown = $state.raw<PanelState | null>(null);
  #waiting: { readonly state: PanelState; readonly dueMs: number }[] = [];

  constructor({ connection, member }: Pick<AppState, 'connection' | 'member'>) {
    $effect(() => {
      if (!member.connected) return undefined;
      const take = ({ entries }: Events['log']): void => void (this.#entries = entries);
      const unsubscribe = connection.on('log', take);
      // If this fails, the next event fills in the log.
      connection.call('log', {}).then(take, () => undefined);
      return unsubscribe;
    });
    watch(
      () => ({ cluster: member.cluster, newestFirst: this.#entries }),
      ({ cluster, newestFirst }) => {
        if (cluster === null || newestFirst === null) return;
        const { role, term, leader } = cluster;
        // The status and the log arrive separately, and no member has an entry from a term that it has not reached.
        if ((newestFirst[0]?.term ?? 0) > term) return;
        const commitIndex = newestFirst.find(({ committed }) => committed)?.index ?? cluster.commitIndex;
        this.#showLater({ role, term, leader, commitIndex, newestFirst });
      },
    );
  }

  /** Null until the log has arrived. */
  get state(): PanelState | null {
    return this.#shown;
  }

  #showLater(state: PanelState): void {
    const delayMs = displayDelayMs + (state.role === 'leader' ? 0 : followerDelayMs);
    if (this.#shown === null) this.#shown = state;
    this.#waiting.push({ state, dueMs: performance.now() + delayMs });
    if (this.#waiting.length === 1) setTimeout(() => this.#showDue(), displayDelayMs);
  }

  #showDue(): void {
    const due = this.#waiting.splice(0, this.#waiting.findLastIndex(({ dueMs }) => dueMs <= performance.now()) + 1);
    this.#shown = due.at(-1)?.state ?? this.#shown;
    if (this.#waiting.length > 0) setTimeout(() => this.#showDue(), redrawMs);
  }
}
