import { rmSync } from 'node:fs';
import path from 'node:path';
import { z } from 'zod';
import { groupFolders, privateFolder } from '../../src/api/shell/groups.ts';
import {
  restoreChoice,
  type RestoreAction,
  type RestoreChoice,
  type RestoreProgress,
  type RestoreStepState,
} from '../../src/api/shell/guided-restore.ts';
import { schemaBuilders } from '../../src/api/shell/schema-builders.ts';
import { logger } from '../../src/system/logger.ts';
import { readJsonFile, writeJsonFile } from '../json-file.ts';
import type { Messages } from '../messages.ts';
import { BackupRestorer, failureOf, type RestoringGroups } from './backup-restorer.ts';

const storedStep = z.object({
  choice: restoreChoice(schemaBuilders),
  /** The backup's absolute path. */
  path: z.string(),
  /** The backup keys that the user has entered. Absent up to release 0.10. */
  keys: z.array(z.string()).default([]),
  /** The folder in which a new group was about to be started. */
  startedIn: z.enum(groupFolders).optional(),
  /** The folder that has the notes already, while their missing attachments are tried again. */
  restoredIn: z.enum(groupFolders).optional(),
});

type Step = z.output<typeof storedStep> & { state: RestoreStepState };

interface GuidedRestoreOptions {
  readonly profileFolder: string;
  readonly groups: RestoringGroups;
  readonly messages: () => Messages;
  readonly onChange: (progress: RestoreProgress) => void;
}

/**
 * Works through the backups that the user has chosen to restore, one at a time. The unfinished steps are stored in
 * `restore.json`, because a colleague may only let this laptop in days later.
 */
export class GuidedRestore {
  readonly #options: GuidedRestoreOptions;
  readonly #restorer: BackupRestorer;
  #steps: Step[];
  #isPostponed = false;
  #isRunning = false;

  constructor(options: GuidedRestoreOptions) {
    this.#options = options;
    this.#restorer = new BackupRestorer(options.groups, options.messages);
    const found = readJsonFile(this.#file, z.array(storedStep));
    this.#steps = (found.type === 'read' ? found.value : []).map((step) => ({ ...step, state: { type: 'waiting' } }));
  }

  get progress(): RestoreProgress {
    return { steps: this.#steps.map(({ choice, state }) => ({ ...choice, state })), isPostponed: this.#isPostponed };
  }

  /** Adds steps, which replace any waiting ones for the same groups. */
  begin(choices: readonly RestoreChoice[], pathOf: (file: string) => string, keys: string[]): void {
    const runs = ({ state }: Step): boolean => state.type === 'running';
    const isChosen = ({ choice }: Step): boolean => choices.some(({ clusterId }) => clusterId === choice.clusterId);
    const kept = this.#steps.filter((step) => runs(step) || !isChosen(step));
    const added = choices
      .filter(({ clusterId }) => !kept.some(({ choice }) => choice.clusterId === clusterId))
      .map((choice): Step => ({ choice, path: pathOf(choice.file), keys, state: { type: 'waiting' } }));
    this.#steps = [...kept, ...added];
    this.resume();
  }

  /** Tries a step again, perhaps in another way. Null drops it. */
  decide(clusterId: string, action: RestoreAction | null): void {
    this.#steps = this.#steps.flatMap((step): Step[] => {
      if (step.choice.clusterId !== clusterId || step.state.type === 'running') return [step];
      const restoredIn = step.state.type === 'done' ? step.state.folder : step.restoredIn;
      return action === null
        ? []
        : [{ ...step, restoredIn, choice: { ...step.choice, action }, state: { type: 'waiting' } }];
    });
    this.resume();
  }

  /** Records an answer about the old laptop for each group that is still to be joined. */
  answer(answer: Pick<RestoreChoice, 'isOldLaptopLost' | 'vouch'>): void {
    for (const step of this.#steps)
      if (step.choice.action === 'join' && step.state.type === 'waiting') step.choice = { ...step.choice, ...answer };
    this.#changed();
  }

  resume(): void {
    this.#isPostponed = false;
    this.#changed();
    this.advance();
  }

  /** Forgets the finished steps, and stops asking about the others until the next launch. */
  postpone(): void {
    this.#steps = this.#steps.filter(({ state }) => state.type !== 'done');
    this.#isPostponed = true;
    this.#changed();
  }

  /** Runs every step that can run. Call this whenever the list of groups changes. */
  advance(): void {
    if (this.#isRunning) return;
    const step = this.#steps.find(({ choice, state }) => state.type === 'waiting' && this.#canRun(choice));
    if (step === undefined) return;
    this.#isRunning = true;
    step.state = { type: 'running' };
    this.#changed();
    void this.#run(step).then((state) => {
      step.state = state;
      this.#isRunning = false;
      // A failure must not stay hidden behind an earlier “Later”.
      if (state.type === 'failed') this.#isPostponed = false;
      this.#changed();
      this.advance();
    });
  }

  #canRun({ action, clusterId }: RestoreChoice): boolean {
    return action !== 'join' || this.#restorer.folderOf(clusterId) !== undefined;
  }

  async #run(step: Step): Promise<RestoreStepState> {
    const { choice, startedIn, restoredIn } = step;
    try {
      // The group may also have been joined in the ordinary way, or be this laptop's own.
      const joined = this.#restorer.folderOf(choice.clusterId);
      if (joined !== undefined) await this.#restorer.reportOldLaptop(joined, choice);
      const folder = joined ?? restoredIn;
      if (folder !== undefined)
        return { type: 'done', folder, ...(await this.#restorer.recover(folder, choice, step)) };
      if (choice.action !== 'start')
        return { type: 'done', folder: privateFolder, ...(await this.#restorer.restorePrivately(choice, step)) };
      // The app may have quit just after the group was started.
      const earlier = this.#options.groups.list.lines.find(({ folder }) => folder === startedIn);
      if (earlier?.state === 'open' && earlier.name === choice.groupName)
        return {
          type: 'done',
          folder: earlier.folder,
          ...(await this.#restorer.recover(earlier.folder, choice, step)),
        };
      const started = await this.#restorer.startGroup(choice, step, (free) => {
        step.startedIn = free;
        this.#changed();
      });
      return { type: 'done', ...started };
    } catch (error) {
      return { type: 'failed', code: failureOf(error) };
    }
  }

  get #file(): string {
    return path.join(this.#options.profileFolder, 'restore.json');
  }

  #changed(): void {
    const unfinished = this.#steps.flatMap(({ state, ...step }) => (state.type === 'done' ? [] : step));
    try {
      if (unfinished.length > 0) writeJsonFile(this.#file, unfinished);
      else rmSync(this.#file, { force: true });
    } catch (error) {
      logger.warn(`The steps of the restore could not be saved: ${String(error)}`);
    }
    this.#options.onChange(this.progress);
  }
}
