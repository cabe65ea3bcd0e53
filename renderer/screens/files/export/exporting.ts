/** Exports and prints the chosen notes, or all notes if `chosen` is null. */
import { countDoubts, isUnsettled, type UnsettledNote } from '../../../../src/api/import-export/open-questions.ts';
import { openQuestionsIn } from '../../../../src/notes/markdown/open-questions.ts';
import type { WordLoss } from '../../../../src/word/types.ts';
import type { AppState } from '../../../state/app-state.svelte.ts';
import type { ExportFormat } from '../../../state/files/files-state.svelte.ts';
import { i18n } from '../../../i18n/i18n.svelte.ts';
import { MemberError } from '../../../client/rpc.ts';
import { PageWriter } from './page-writer.ts';

export interface ExportOutcome {
  readonly sentence: string;
  /** The things that a Word file does not carry. */
  readonly losses: readonly WordLoss[];
  readonly unsettled: readonly UnsettledNote[];
}

/** In characters of HTML. Chromium lays out all pages of a PDF at once, so a PDF has a limit of some thousand pages. */
const maxLength = { html: 200_000_000, pdf: 10_000_000 };

/** Asks for a place and exports. Returns null if the person cancels. Throws MemberError. */
export async function exportNotes(
  app: AppState,
  chosen: readonly string[] | null,
  { format, hasComments }: { readonly format: ExportFormat; readonly hasComments: boolean },
  signal: AbortSignal,
): Promise<ExportOutcome | null> {
  const t = i18n.messages;
  const outcome = (
    sentence: string,
    missingImages: number,
    unsettled: readonly UnsettledNote[] = [],
  ): ExportOutcome => ({
    sentence: missingImages === 0 ? sentence : `${sentence} ${t.files.missingImages(missingImages)}`,
    losses: [],
    unsettled,
  });
  if (format === 'markdown') {
    const parent = await app.shell.chooseFile({ purpose: 'export-notes', name: '' });
    if (parent === null) return null;
    const params = {
      path: parent.ticket,
      untitled: t.notes.untitled,
      notes: chosen === null ? undefined : [...chosen],
    };
    const { notes, folder, missingImages, unsettled } = await app.connection.call('notes.export', params);
    return outcome(t.backup.exported(notes, folder), missingImages, unsettled);
  }
  const name = exportTitle(app, chosen);
  if (format === 'docx') {
    const { makeWordFile } = await import('./word-export.ts');
    const file = await makeWordFile(app, { title: name, chosen: chosen ?? allNotes(app), hasComments }, signal);
    if (file === null) return null;
    const saved = await app.shell.saveWordFile({ name, bytes: file.bytes }).catch(throwUnwritable);
    return saved === null ? null : { sentence: t.files.saved(saved), losses: file.losses, unsettled: file.unsettled };
  }
  const { html, unsettled } = await render(app, chosen, maxLength[format], { hasComments, signal });
  if (signal.aborted) return null;
  const saved = await app.shell.savePage({ format, name, html }).catch(throwUnwritable);
  return saved === null ? null : outcome(t.files.saved(saved.name), saved.missingImages, unsettled);
}

/** Opens the print dialog of the system. Shows failures in a toast. */
export async function printNotes(app: AppState, chosen: readonly string[] | null): Promise<void> {
  const t = i18n.messages;
  try {
    if (chosen?.length !== 1) app.toast.show(t.files.preparing);
    const { html, unsettled } = await render(app, chosen, maxLength.pdf);
    if (unsettled.length > 0) app.toast.show(t.files.unsettledNotes(unsettled.length));
    await app.shell.printPage(html);
  } catch (error) {
    if (error instanceof MemberError) app.toast.show(t.failures[error.code]);
    else app.toast.show(t.files.printFailed, { label: t.files.exportPdf, run: () => app.files.export(chosen, 'pdf') });
  }
}

export function exportTitle(app: AppState, chosen: readonly string[] | null): string {
  const [only] = chosen?.length === 1 ? chosen : [];
  const title = (only === undefined ? app.member.cluster?.name : app.notes.find(only)?.title) ?? '';
  return title === '' ? i18n.messages.notes.untitled : title;
}

const allNotes = (app: AppState): string[] => app.notes.notes?.map(({ note }) => note) ?? [];

function throwUnwritable(error: unknown): never {
  throw new MemberError('file-unwritable', String(error));
}

async function render(
  app: AppState,
  chosen: readonly string[] | null,
  limit: number,
  { hasComments = false, signal }: { readonly hasComments?: boolean; readonly signal?: AbortSignal } = {},
): Promise<{ readonly html: string; readonly unsettled: readonly UnsettledNote[] }> {
  const ids = new Set(chosen ?? allNotes(app));
  const notes = Array.from(ids, (note) => ({ note, title: exportTitle(app, [note]) }));
  const { targets } = await app.connection.call('links.targets', {});
  const page = new PageWriter(targets.filter(({ note }) => ids.has(note)));
  const questions: UnsettledNote[] = [];
  for (const line of notes) {
    // Someone may delete a note during a long export.
    if (chosen?.length !== 1 && app.notes.find(line.note) === null) continue;
    const { text } = await app.connection.call('notes.read', { note: line.note, local: true });
    await page.add(line, text, hasComments, signal);
    questions.push({ ...line, doubts: await countDoubts(app.connection, line.note), ...openQuestionsIn(text) });
    if (page.length > limit) throw new MemberError('page-too-long', 'The notes do not fit into one document.');
  }
  return { html: page.html(exportTitle(app, chosen)), unsettled: questions.filter(isUnsettled) };
}
