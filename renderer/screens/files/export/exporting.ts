/** Exports and prints the chosen notes, or all notes if `chosen` is null. */
import { countWarnings, isUnsettled, type UnsettledNote } from '../../../../src/api/import-export/open-questions.ts';
import { noteForOthers, type NoteForOthers } from '../../../../src/markdown/for-others.ts';
import { openQuestionsIn } from '../../../../src/markdown/open-questions.ts';
import { titleWithoutRemarks } from '../../../../src/markdown/remarks.ts';
import { runToCompletion } from '../../../../src/notes/text/run-to-completion.ts';
import type { WordLoss } from '../../../../src/word/types.ts';
import { linkLookup } from '../../../../src/text/link-owners.ts';
import type { AppState } from '../../../state/app-state.svelte.ts';
import type { ExportFormat } from '../../../state/files/files-state.svelte.ts';
import { i18n } from '../../../i18n/i18n.svelte.ts';
import { MemberError } from '../../../client/rpc.ts';
import { withGaps } from './markdown-export.ts';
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
  /** The number of notes with remarks, and with comments. */
  readonly remarks: number;
  readonly comments: number;
}

interface DocumentChoice {
  readonly format: Exclude<ExportFormat, 'markdown'>;
  readonly hasComments: boolean;
}

/** Prompts for a file and exports to it. Returns null if the user cancels. Throws MemberError. */
export async function exportDocument(
  app: AppState,
  chosen: readonly string[] | null,
  { format, hasComments }: DocumentChoice,
  { remarks, comments }: ExportChecks,
  signal: AbortSignal,
): Promise<ExportOutcome | null> {
  const t = i18n.messages;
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
  if (saved === null) return null;
  const omitted = { remarks, comments: hasComments ? 0 : comments, locations: 0 };
  return { sentence: withGaps(t.files.saved(saved.name), saved.missingImages, omitted), losses: [] };
}

/** Opens the system print dialog. Shows any error in a toast. */
export async function printNotes(
  app: AppState,
  chosen: readonly string[] | null,
  { unsettled, remarks, comments }: ExportChecks,
): Promise<void> {
  const t = i18n.messages;
  try {
    const html = await render(app, chosen, maxHtmlLength.pdf);
    const open = unsettled.length > 0 ? t.files.unsettledNotes(unsettled.length) : '';
    const notice = withGaps(open, 0, { remarks, comments, locations: 0 });
    if (notice !== '') app.toast.show(notice);
    await app.shell.printPage(html);
  } catch (error) {
    if (error instanceof MemberError) app.toast.show(t.failures[error.code]);
    else app.toast.show(t.files.printFailed, { label: t.files.exportPdf, run: () => app.files.export(chosen, 'pdf') });
  }
}

const notesCheckedAtOnce = 16;

/** Finds open questions, remarks, comments and unclear marks. Skips a note that cannot be read, which the export itself reports. */
export async function checkNotes(
  app: AppState,
  chosen: readonly string[] | null,
  signal?: AbortSignal,
): Promise<ExportChecks> {
  const check = async (note: string): Promise<UnsettledNote & Omit<NoteForOthers, 'text'>> => {
    const { title, text } = await app.connection.call('notes.read', { note, local: true });
    const questions = { doubts: await countWarnings(app.connection, note), ...openQuestionsIn(text) };
    const { hadRemarks, hadComments, unclearLine } = runToCompletion(noteForOthers({ title, text }));
    return { note, title: title || i18n.messages.notes.untitled, ...questions, hadRemarks, hadComments, unclearLine };
  };
  const waiting = [...(chosen ?? allNotes(app))];
  const checked = [];
  while (waiting.length > 0 && signal?.aborted !== true) {
    for (const result of await Promise.allSettled(waiting.splice(0, notesCheckedAtOnce).map(check)))
      if (result.status === 'fulfilled') checked.push(result.value);
  }
  return {
    unsettled: checked.filter(isUnsettled),
    unclear: checked.flatMap(({ note, title, unclearLine: line }) => (line === null ? [] : { note, title, line })),
    remarks: checked.filter(({ hadRemarks }) => hadRemarks).length,
    comments: checked.filter(({ hadComments }) => hadComments).length,
  };
}

export function exportTitle(app: AppState, chosen: readonly string[] | null): string {
  const [only] = chosen?.length === 1 ? chosen : [];
  const title = (only === undefined ? app.member.cluster?.name : app.notes.find(only)?.title) ?? '';
  return (only === undefined ? title : titleWithoutRemarks(title)) || i18n.messages.notes.untitled;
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
