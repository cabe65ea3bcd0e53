import type { Params, Results } from '../../../../src/api/contract.ts';
import type { ExportOmissions, ExportPurpose } from '../../../../src/api/import-export/folders.ts';
import { failureCode } from '../../../client/failure.ts';
import { i18n } from '../../../i18n/i18n.svelte.ts';
import type { AppState } from '../../../state/app-state.svelte.ts';

/** `purpose-needed` and `unclear-remarks` are the member's questions for the user. */
type MarkdownOutcome = Results['notes.export'] | 'cancelled' | 'purpose-needed' | 'unclear-remarks';

/** One Markdown export, which may take several attempts. */
export class MarkdownExport {
  readonly #app: Pick<AppState, 'shell' | 'connection'>;
  readonly #subject: Pick<Params<'notes.export'>, 'notes' | 'copy'>;
  /** The folder that the user chose before the last question. */
  #ticket: string | undefined;

  constructor(app: Pick<AppState, 'shell' | 'connection'>, subject: Pick<Params<'notes.export'>, 'notes' | 'copy'>) {
    this.#app = app;
    this.#subject = subject;
  }

  /** Prompts for a folder if necessary. Throws MemberError. */
  async attempt(purpose: ExportPurpose, allowUnclear = false): Promise<MarkdownOutcome> {
    const { shell, connection } = this.#app;
    const path = this.#ticket ?? (await shell.chooseFile({ purpose: 'export-notes', name: '' }))?.ticket;
    this.#ticket = undefined;
    if (path === undefined) return 'cancelled';
    const { untitled } = i18n.messages.notes;
    try {
      return await connection.call('notes.export', { ...this.#subject, path, untitled, purpose, allowUnclear });
    } catch (error) {
      const code = failureCode(error);
      if (code !== 'purpose-needed' && code !== 'unclear-remarks') throw error;
      this.#ticket = path;
      return code;
    }
  }
}

export function exportedSentence({ notes, folder, missingImages, omitted }: Results['notes.export']): string {
  return withGaps(i18n.messages.backup.exported(notes, folder), missingImages, omitted);
}

/** Appends what an export lacks to the sentence that reports it. */
export function withGaps(sentence: string, missingImages: number, omitted?: ExportOmissions): string {
  const t = i18n.messages.files;
  const kinds = (['remarks', 'comments', 'locations'] as const).flatMap((kind) =>
    omitted === undefined || omitted[kind] === 0 ? [] : t.omissions[kind](omitted[kind]),
  );
  return [sentence, kinds.length > 0 ? t.leftOut(kinds) : '', missingImages > 0 ? t.missingImages(missingImages) : '']
    .filter((part) => part !== '')
    .join(' ');
}
