import type { BackupLine } from '../../../src/api/contract.ts';
import type { RecordingFile, Shell } from '../../../src/api/shell/shell.ts';
import { failureCode } from '../../client/failure.ts';
import { i18n } from '../../i18n/i18n.svelte.ts';
import type { MemberConnection } from '../../client/rpc.ts';
import type { ToastState } from '../../ui/feedback/toast-state.svelte.ts';
import type { BackupKeysState } from './backup-keys-state.svelte.ts';

export interface ChosenBackup {
  /** The value to pass as `path` in API calls. */
  readonly ticket: string;
  readonly backup: BackupLine;
}

interface OpeningWindow {
  readonly connection: Pick<MemberConnection, 'onConnected'>;
  readonly toast: ToastState;
  readonly backupKeys: Pick<BackupKeysState, 'inspect'>;
}

/** The backup or recording that a person opened. The app asks before it uses a backup. */
export class OpenedFilesState {
  readonly #backupKeys: OpeningWindow['backupKeys'];
  readonly #shell: Shell;
  readonly #toast: ToastState;
  #backup = $state.raw<ChosenBackup | null>(null);
  #isBackupNewer = $state(false);
  recording = $state.raw<RecordingFile | null>(null);

  constructor({ connection, toast, backupKeys }: OpeningWindow, shell: Shell) {
    this.#backupKeys = backupKeys;
    this.#shell = shell;
    this.#toast = toast;
    shell.onOpenedBackup(() => void this.#take());
    // A file that launched the app has to wait until the member connects.
    connection.onConnected(() => void this.#take());
    shell.onOpenedRecording(() => void this.#takeRecording());
    void this.#takeRecording();
  }

  get backup(): ChosenBackup | null {
    return this.#backup;
  }

  /** True if the file manager has opened a backup that only a newer version can read. */
  get isBackupNewer(): boolean {
    return this.#isBackupNewer;
  }

  /** Throws MemberError. */
  async open(ticket: string): Promise<void> {
    const backup = await this.#backupKeys.inspect(ticket);
    this.#backup = backup && { ticket, backup };
  }

  close(): void {
    this.#backup = null;
    this.#isBackupNewer = false;
  }

  chooseRecording(): void {
    void this.#shell.chooseRecording();
  }

  async saveRecording(name: string, bytes: ArrayBuffer): Promise<void> {
    const t = i18n.messages.live.file;
    try {
      if (await this.#shell.saveRecording({ name, bytes })) this.#toast.show(t.saved);
    } catch {
      this.#toast.show(t.notSaved);
    }
  }

  async #takeRecording(): Promise<void> {
    this.recording = (await this.#shell.takeOpenedRecording()) ?? this.recording;
  }

  async #take(): Promise<void> {
    try {
      const file = await this.#shell.takeOpenedBackup();
      if (file !== null) await this.open(file.ticket);
    } catch (error) {
      const code = failureCode(error);
      if (code === 'backup-newer') this.#isBackupNewer = true;
      else this.#toast.show(i18n.messages.failures[code]);
    }
  }
}
