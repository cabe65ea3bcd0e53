import type {
  RestoreAction,
  RestoreChoice,
  RestoreProgress,
  RestoreStep,
} from '../../../src/api/shell/guided-restore.ts';
import type { Shell } from '../../../src/api/shell/shell.ts';
import type { ClosingState } from '../closing-state.svelte.ts';
import type { GroupsState } from '../group/groups-state.svelte.ts';

interface RestoreWindow {
  readonly groups: Pick<GroupsState, 'free' | 'shown' | 'openOthers'>;
  readonly closing: Pick<ClosingState, 'switchTo'>;
}

/** The guided restore, which the shell runs. Its steps are shown in a folder that has no group yet, ready for joining one. */
export class RestoreState {
  readonly #shell: Shell;
  readonly #window: RestoreWindow;
  #progress = $state.raw<RestoreProgress>({ steps: [], isPostponed: false });

  constructor(shell: Shell, window: RestoreWindow) {
    this.#shell = shell;
    this.#window = window;
    shell.onRestoreProgress((progress) => (this.#progress = progress));
    void shell.restoreProgress().then((progress) => (this.#progress = progress));
  }

  get steps(): readonly RestoreStep[] {
    return this.#progress.steps;
  }

  get unfinished(): readonly RestoreStep[] {
    return this.steps.filter(({ state }) => state.type !== 'done');
  }

  get isShown(): boolean {
    return this.steps.length > 0 && !this.#progress.isPostponed;
  }

  /** @param ticket that of the chosen backup or folder */
  async begin(ticket: string, choices: readonly RestoreChoice[]): Promise<void> {
    await this.#shell.beginRestore({ ticket, choices: [...choices] });
    await this.showSteps();
  }

  async showSteps(): Promise<void> {
    const { groups, closing } = this.#window;
    await this.#shell.resumeRestore();
    if (groups.free !== null && groups.free !== groups.shown) await closing.switchTo(groups.free, { type: 'start' });
  }

  /** Without an action, the step is dropped. */
  decide({ clusterId }: RestoreStep, action?: RestoreAction): void {
    void this.#shell.decideRestore({ clusterId, ...(action !== undefined && { action }) });
  }

  answerOldLaptop(isLost: boolean): void {
    void this.#shell.answerOldLaptop({ isLost });
  }

  answerVouch(vouch: boolean): void {
    void this.#shell.answerVouch({ vouch });
  }

  postpone(): Promise<void> {
    return this.#shell.postponeRestore();
  }

  /** Leaves the steps for the notes that are back, if there are any. */
  async leave(): Promise<void> {
    const { groups, closing } = this.#window;
    const [folder = groups.openOthers[0]] = this.steps.flatMap(({ state }) =>
      state.type === 'done' ? state.folder : [],
    );
    await this.postpone();
    if (folder !== undefined) await closing.switchTo(folder);
  }
}
