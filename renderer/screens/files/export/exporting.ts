/** Exports and prints the chosen notes, or all notes if `chosen` is null. */
import { countWarnings, isUnsettled, type UnsettledNote } from '../../../../src/api/import-export/open-questions.ts';
import { openQuestionsIn } from '../../../../src/markdown/open-questions.ts';
import { titleBeforeRemark, unclearLineOf } from '../../../../src/markdown/remarks.ts';
import type { WordLoss } from '../../../../src/word/types.ts';
import { linkLookup } from '../../../../src/text/link-owners.ts';
import type { AppState } from '../../../state/app-state.svelte.ts';
import type { ExportFormat } from '../../../state/files/files-state.svelte.ts';
import { i18n } from '../../../i18n/i18n.svelte.ts';
import { MemberError } from '../../../client/rpc.ts';
import { maxHtmlLength } from './note-page.ts';
import { PageWriter } from './page-writer.ts';

export interface ExportOutcome {
  readonly sentence: string;
  /** What could not be represented in a Word file. */
  readonly losses: readonly WordLoss[];
}

/** A note whose export may include text that was meant as a remark. */
export interface UnclearNote {
  readonly note: string;
  readonly title: string;
  readonly line: number;
}

export interface ExportChecks {
  readonly unsettled: readonly UnsettledNote[];
  readonly unclear: readonly UnclearNote[];
}

/** Prompts for a destination and exports. Returns null if the user cancels. Throws MemberError. */
export async function exportNotes(
  app: AppState,
  chosen: readonly string[] | null,
  { format, hasComments }: { readonly format: ExportFormat; readonly hasComments: boolean },
  signal: AbortSignal,
): Promise<ExportOutcome | null> {
  const t = i18n.messages;
  const outcome = (sentence: string, missingImages: number): ExportOutcome => ({
    sentence: missingImages === 0 ? sentence : `${sentence} ${t.files.missingImages(missingImages)}`,
    losses: [],
  });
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
  const name = exportTitle(app, chosen);
  if (format === 'docx') {
    const { createWordFile } = await import('./word-export.ts');
    const file = await createWordFile(app, { title: name, chosen: chosen ?? allNotes(app), hasComments }, signal);
    if (file === null) return null;
    const saved = await app.shell.saveWordFile({ name, bytes: file.bytes }).catch(throwUnwritable);
    return saved === null ? null : { sentence: t.files.saved(saved), losses: file.losses };
  }
  const html = await render(app, chosen, maxHtmlLength[format], { hasComments, signal });
  if (signal.aborted) return null;
  const saved = await app.shell.savePage({ format, name, html }).catch(throwUnwritable);
  return saved === null ? null : outcome(t.files.saved(saved.name), saved.missingImages);
}

/** Opens the system print dialog. Shows any error in a toast. */
export async function printNotes(
  app: AppState,
  chosen: readonly string[] | null,
  unsettledNotes: number,
): Promise<void> {
  const t = i18n.messages;
  try {
    const html = await render(app, chosen, maxHtmlLength.pdf);
    if (unsettledNotes > 0) app.toast.show(t.files.unsettledNotes(unsettledNotes));
    await app.shell.printPage(html);
  } catch (error) {
    if (error instanceof MemberError) app.toast.show(t.failures[error.code]);
    else app.toast.show(t.files.printFailed, { label: t.files.exportPdf, run: () => app.files.export(chosen, 'pdf') });
  }
}

const notesCheckedAtOnce = 16;

/** Finds open suggestions, conflicts, merge warnings and unclear marks. Skips a note that cannot be read, which the export itself reports. */
export async function checkNotes(
  app: AppState,
  chosen: readonly string[] | null,
  signal?: AbortSignal,
): Promise<ExportChecks> {
  const check = async (note: string): Promise<UnsettledNote & { readonly line: number | null }> => {
    const { title, text } = await app.connection.call('notes.read', { note, local: true });
    const questions = { doubts: await countWarnings(app.connection, note), ...openQuestionsIn(text) };
    return { note, title: title || i18n.messages.notes.untitled, ...questions, line: unclearLineOf(text) };
  };
  const waiting = [...(chosen ?? allNotes(app))];
  const checked = [];
  while (waiting.length > 0 && signal?.aborted !== true) {
    for (const result of await Promise.allSettled(waiting.splice(0, notesCheckedAtOnce).map(check)))
      if (result.status === 'fulfilled') checked.push(result.value);
  }
  return {
    unsettled: checked.filter(isUnsettled),
    unclear: checked.flatMap(({ note, title, line }) => (line === null ? [] : { note, title, line })),
  };
}

export function exportTitle(app: AppState, chosen: readonly string[] | null): string {
  const [only] = chosen?.length === 1 ? chosen : [];
  const title = (only === undefined ? app.member.cluster?.name : app.notes.find(only)?.title) ?? '';
  return (only === undefined ? title : titleBeforeRemark(title)) || i18n.messages.notes.untitled;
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
): Promise<string> {
  const ids = new Set(chosen ?? allNotes(app));
  const notes = Array.from(ids, (note) => ({ note, title: exportTitle(app, [note]) }));
  const page = new PageWriter(notes, linkLookup(await app.connection.call('links.targets', {})));
  for (const line of notes) {
    // Someone may delete a note during a long export.
    if (chosen?.length !== 1 && app.notes.find(line.note) === null) continue;
    const { text } = await app.connection.call('notes.read', { note: line.note, local: true });
    await page.add(line, text, hasComments, signal);
    if (page.length > limit) throw new MemberError('page-too-long', 'The notes do not fit into one document.');
  }
  return page.html(exportTitle(app, chosen));
}
