/** Exports and prints the chosen notes, or all notes if `chosen` is null. */
import type { AppState } from '../../../state/app-state.svelte.ts';
import { i18n } from '../../../i18n/i18n.svelte.ts';
import { MemberError } from '../../../client/rpc.ts';
import { PageWriter } from './page-writer.ts';

export type ExportFormat = 'markdown' | 'html' | 'pdf';

/** In characters of HTML. Chromium lays out all pages of a PDF at once, so a PDF has a limit of some thousand pages. */
const maxLength = { html: 200_000_000, pdf: 10_000_000 };

/** Asks for a place and exports. Returns a sentence about the result, or null if the person cancels. Throws MemberError. */
export async function exportNotes(
  app: AppState,
  chosen: readonly string[] | null,
  { format, hasComments }: { readonly format: ExportFormat; readonly hasComments: boolean },
  signal: AbortSignal,
): Promise<string | null> {
  const t = i18n.messages;
  const outcome = (sentence: string, missingImages: number): string =>
    missingImages === 0 ? sentence : `${sentence} ${t.files.missingImages(missingImages)}`;
  if (format === 'markdown') {
    const parent = await app.shell.chooseFile({ purpose: 'export-notes', name: '' });
    if (parent === null) return null;
    const params = {
      path: parent.ticket,
      untitled: t.notes.untitled,
      notes: chosen === null ? undefined : [...chosen],
    };
    const { notes, folder, missingImages } = await app.connection.call('notes.export', params);
    return outcome(t.backup.exported(notes, folder), missingImages);
  }
  const html = await render(app, chosen, maxLength[format], { hasComments, signal });
  if (signal.aborted) return null;
  const saved = await app.shell.savePage({ format, name: exportTitle(app, chosen), html }).catch((error: unknown) => {
    throw new MemberError('file-unwritable', String(error));
  });
  return saved === null ? null : outcome(t.files.saved(saved.name), saved.missingImages);
}

/** Opens the print dialog of the system. Shows failures in a toast. */
export async function printNotes(app: AppState, chosen: readonly string[] | null): Promise<void> {
  const t = i18n.messages;
  try {
    if (chosen?.length !== 1) app.toast.show(t.files.preparing);
    await app.shell.printPage(await render(app, chosen, maxLength.pdf));
  } catch (error) {
    app.toast.show(error instanceof MemberError ? t.failures[error.code] : t.files.printFailed);
  }
}

export function exportTitle(app: AppState, chosen: readonly string[] | null): string {
  const [only] = chosen?.length === 1 ? chosen : [];
  const title = (only === undefined ? app.member.cluster?.name : app.notes.find(only)?.title) ?? '';
  return title === '' ? i18n.messages.notes.untitled : title;
}

async function render(
  app: AppState,
  chosen: readonly string[] | null,
  limit: number,
  { hasComments = false, signal }: { readonly hasComments?: boolean; readonly signal?: AbortSignal } = {},
): Promise<string> {
  const ids = new Set(chosen ?? app.notes.notes?.map(({ note }) => note));
  const notes = Array.from(ids, (note) => ({ note, title: exportTitle(app, [note]) }));
  const { targets } = await app.connection.call('links.targets', {});
  const page = new PageWriter(targets.filter(({ note }) => ids.has(note)));
  for (const line of notes) {
    // Someone may delete a note during a long export.
    if (chosen?.length !== 1 && app.notes.find(line.note) === null) continue;
    const { text } = await app.connection.call('notes.read', { note: line.note, local: true });
    await page.add(line, text, hasComments, signal);
    if (page.length > limit) throw new MemberError('page-too-long', 'The notes do not fit into one document.');
  }
  return page.html(exportTitle(app, chosen));
}
