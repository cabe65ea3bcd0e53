/** Exports and prints the chosen notes, or all notes if `chosen` is null. */
import type { AppState } from '../../../state/app-state.svelte.ts';
import { i18n } from '../../../i18n/i18n.svelte.ts';
import { MemberError } from '../../../client/rpc.ts';
import { painter } from '../../../editor/diagrams/window-painter.ts';
import { NoteDiagrams } from './note-diagrams.ts';
import { NotePage } from './note-page.ts';
import style from './note-page.css?inline';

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
  const exported = targets.filter(({ note }) => ids.has(note));
  let formulas: typeof import('./note-formulas.ts') | undefined;
  const diagrams = new NoteDiagrams(painter, i18n.messages.diagrams);
  const page = new NotePage(exported, (tex) => formulas?.formulaWidth(tex) ?? 0, diagrams);
  const commentWords = { heading: i18n.messages.comments.heading, time: (atMs: number) => i18n.time(atMs) };
  for (const line of notes) {
    // Someone may delete a note during a long export.
    if (chosen?.length !== 1 && app.notes.find(line.note) === null) continue;
    const { text } = await app.connection.call('notes.read', { note: line.note, local: true });
    if (formulas === undefined && text.includes('$')) {
      formulas = await import('./note-formulas.ts');
      await formulas.loadFormulaFonts();
    }
    await diagrams.drawAllIn(text, signal);
    page.add(line, text, hasComments ? commentWords : null);
    if (page.length > limit) throw new MemberError('page-too-long', 'The notes do not fit into one document.');
  }
  const formulaStyle = page.hasFormulas ? (formulas?.formulaStyle ?? '') : '';
  return page.html({ title: exportTitle(app, chosen), language: i18n.language, style: formulaStyle + style });
}
