import type { ChosenFile, Shell } from '../../../src/api/shell/shell.ts';

export type ExportFormat = 'markdown' | 'docx' | 'html' | 'pdf';

/** A null `notes` means all notes. */
export type FileTask =
  | { readonly type: 'import'; readonly source: ChosenFile }
  | { readonly type: 'review'; readonly source: ChosenFile; readonly note: string }
  | { readonly type: 'export'; readonly notes: readonly string[] | null; readonly format: ExportFormat }
  | { readonly type: 'print'; readonly notes: readonly string[] | null };

/** The import, export or print that the user has started. `RunningTask.svelte` carries it out. */
export class FilesState {
  /** Imports keep running when the user starts another task. */
  runningImports = 0;
  /** Set until the settings screen has loaded and focused the mirror switch. */
  isMirrorWanted = $state(false);
  /** Likewise for the Backups section. */
  areBackupsWanted = $state(false);
  #task = $state.raw<FileTask | null>(null);
  readonly #shell: Shell;

  constructor(shell: Shell) {
    this.#shell = shell;
  }

  get task(): FileTask | null {
    return this.#task;
  }

  async import(purpose: 'import-notes' | 'import-folder'): Promise<void> {
    const source = await this.#shell.chooseFile({ purpose, name: '' });
    if (source !== null) this.importFrom(source);
  }

  importFrom(source: ChosenFile): void {
    this.#task = { type: 'import', source };
  }

  async importReview(note: string): Promise<void> {
    const source = await this.#shell.chooseFile({ purpose: 'import-word', name: '' });
    if (source !== null) this.#task = { type: 'review', source, note };
  }

  export(notes: readonly string[] | null, format: ExportFormat = 'markdown'): void {
    this.#task = { type: 'export', notes, format };
  }

  print(notes: readonly string[] | null): void {
    this.#task = { type: 'print', notes };
  }

  /** A task may finish after the user has started the next one. */
  end(task: FileTask): void {
    if (this.#task === task) this.#task = null;
  }
}
