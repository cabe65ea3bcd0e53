/** `raftpad export --format docx`. The CLI generates the file itself, so that members never have to load the library. */
import { rm, writeFile } from 'node:fs/promises';
import path from 'node:path';
import { numbered, safeFileName } from '../../api/files/file-names.ts';
import type { UnsettledNote } from '../../api/import-export/open-questions.ts';
import { paperFor } from '../../api/shared/region.ts';
import { markOrigin } from '../../storage/files/origin-mark.ts';
import { makeUserFolder, syncUserFolder } from '../../storage/files/user-folders.ts';
import { readNotesToExport, readPictures, unclearPlaces } from '../../word/read-source.ts';
import { TooLargeForWordError, type WordFile, type WordLoss, type WordLossKind } from '../../word/types.ts';
import { buildWordFile } from '../../word/word-file.ts';
import type { RunningMember } from '../members/running-member.ts';
import { CommandFailure } from '../shared/failure.ts';
import { oneLine, type Terminal } from '../shared/terminal.ts';
import { reportUnresolved } from './unsettled-notes.ts';

export interface WordRequest {
  /** A folder, or a file with the extension `.docx`. */
  readonly target: string;
  /** The notes to export, or undefined for all. */
  readonly chosen: readonly string[] | undefined;
  readonly groupName: string;
  /** The title to use for untitled notes. */
  readonly untitled: string;
  readonly hasComments: boolean;
  /** Whether to export notes with unclear remarks without asking. */
  readonly isConfirmed: boolean;
}

const ending = '.docx';
const maxNamedNotes = 3;
const unclearWarning =
  'A remark’s or comment’s mark, or a code fence, has no partner, so the file may include text that was meant as a remark or comment:';

const lossWords: Readonly<Record<WordLossKind, string>> = {
  'missing-pictures': 'images that this member has not received: left out',
  'unconverted-pictures': 'WebP images: left out. Export from the app to convert them',
  'web-pictures': 'web images: exported as links',
  files: 'attached files: names only',
  diagrams: 'diagrams: exported as source. Export from the app to render them',
  formulas: 'formulas that Word cannot show: exported as source',
  links: 'broken links and links to notes outside the file: exported as plain text',
  comments: 'comments: left out. Use --comments to include them',
  suggestions: 'suggestions that cannot be tracked changes: exported as comments',
  remarks: 'hidden remarks: left out',
  properties: 'properties: left out',
};

/** Throws CommandFailure. */
export async function exportToWord(member: RunningMember, terminal: Terminal, request: WordRequest): Promise<void> {
  terminal.progress('Exporting…');
  const { title, notes, bytes, losses, unsettled } = await convert(member, terminal, request).catch(
    (error: unknown) => {
      if (!(error instanceof TooLargeForWordError)) throw error;
      throw new CommandFailure('refused', `${error.message} Choose fewer with --note, or export Markdown.`);
    },
  );
  const { target } = request;
  const namesFile = target.toLowerCase().endsWith(ending);
  const stem = namesFile ? target.slice(0, -ending.length) : path.join(target, safeFileName(title) || 'Raftpad');
  const file = await writeNewFile(stem, bytes).catch((error: unknown) => {
    throw new CommandFailure('cannotWrite', `Nothing was saved. Choose another folder. (${String(error)})`);
  });
  terminal.result({ path: file, notes, losses, ...(unsettled.length > 0 && { unsettled }) }, [file]);
  if (losses.length > 0) terminal.remark('Some content could not be fully exported to Word:');
  for (const loss of losses) terminal.remark(oneLine(lossLine(loss, notes > 1)));
  reportUnresolved(terminal, unsettled, request.untitled);
}

async function convert(
  member: RunningMember,
  terminal: Terminal,
  { chosen, groupName, untitled, hasComments, isConfirmed }: WordRequest,
): Promise<
  WordFile & { readonly title: string; readonly notes: number; readonly unsettled: readonly UnsettledNote[] }
> {
  const wanted = chosen ?? (await member.call('notes.list', {})).notes.map(({ note }) => note);
  const { notes, links, unsettled } = await readNotesToExport(member, wanted, untitled);
  const unclear = unclearPlaces(notes);
  const places = unclear.map(({ title, line }) => `  ${oneLine(title)}, line ${line}`);
  if (unclear.length > 0) await terminal.confirm([unclearWarning, ...places].join('\n'), isConfirmed, { unclear });
  const pictures = await readPictures(member, notes);
  const title = (chosen !== undefined && notes.length === 1 ? notes[0]?.title : undefined) ?? groupName;
  const paper = paperFor(paperLocale());
  const file = await buildWordFile({ title, notes, links, pictures, diagrams: new Map(), hasComments, paper });
  return { ...file, title, notes: notes.length, unsettled };
}

/** `Intl` reports a server without a locale as American. */
function paperLocale(): string {
  const { LC_ALL, LC_PAPER, LANG } = process.env;
  return process.platform === 'linux'
    ? LC_ALL || LC_PAPER || LANG || 'C'
    : new Intl.DateTimeFormat().resolvedOptions().locale;
}

/**
 * Writes durably to the first unused name and returns it. `stem` is the preferred path without its extension. Throws system
 * errors.
 */
async function writeNewFile(stem: string, bytes: Uint8Array): Promise<string> {
  const folder = path.dirname(stem + ending);
  await makeUserFolder(folder);
  for (let count = 1; ; count += 1) {
    const file = numbered(stem, count) + ending;
    try {
      await writeFile(file, bytes, { flag: 'wx', flush: true });
      await markOrigin(file);
      await syncUserFolder(folder);
      return file;
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code === 'EEXIST') continue;
      await rm(file, { force: true }).catch(() => undefined); // report the first error
      throw error;
    }
  }
}

function lossLine({ kind, count, notes }: WordLoss, namesNotes: boolean): string {
  const titles = [...notes.slice(0, maxNamedNotes), ...(notes.length > maxNamedNotes ? ['…'] : [])];
  return `  ${count} × ${lossWords[kind]}${namesNotes ? ` (in ${titles.join(', ')})` : ''}`;
}
