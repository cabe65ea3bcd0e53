/** Imports a Word file as a new note, or as a review. All functions throw like `runWordJob`. */
import { stat } from 'node:fs/promises';
import { basename, parse } from 'node:path';
import type { ImportRemark, ImportReport, Results, WordSimplification } from '../../../api/contract.ts';
import { withSuffix } from '../../../notes/text/names.ts';
import { limits } from '../../../notes/types.ts';
import { withStoredPictures } from '../../../word/pending-pictures.ts';
import type { ConvertedNote } from '../../../word/word-note.ts';
import type { Cluster } from '../../cluster/cluster.ts';
import { addNotes, type ImportOptions } from './add-notes.ts';
import { ImportRemarks } from './import-remarks.ts';
import { ImportedAttachments, type AttachmentDestination } from './imported-attachments.ts';
import { originOf, type TitledText } from './imported-ids.ts';
import { listEntries } from './sources/source-archive.ts';
import { wordError } from './word/jobs.ts';
import { runWordJob } from './word/run-worker.ts';

/** Includes .doc files, which get an error that says what to do. */
export async function isWordFile(path: string): Promise<boolean> {
  return /\.doc[xm]?$/i.test(path) && (await stat(path).catch(() => null))?.isFile() === true;
}

/** The window reads a file up to three times: for its preview, for the sharing check, and to import it. */
let lastConversion: { readonly version: string; readonly note: ConvertedNote } | null = null;

/** Stores no pictures. */
export async function readWordNote(
  path: string,
  signal?: AbortSignal,
): Promise<TitledText & { remarks: ImportRemark[] }> {
  const title = withSuffix(
    parse(path)
      .name.normalize('NFC')
      .replace(/\p{Cc}/gu, ' ')
      .trim(),
    '',
  );
  const { size, ctimeMs } = await stat(path);
  const version = `${path} ${size} ${ctimeMs}`;
  if (lastConversion?.version !== version)
    lastConversion = { version, note: await runWordJob({ type: 'note', path, title }, signal) };
  const { text, simplified } = lastConversion.note;
  return { title, text, remarks: remarksOf(path, simplified) };
}

/** Also throws like `addNotes`. */
export async function importWordNote(cluster: Cluster, path: string, options: ImportOptions): Promise<ImportReport> {
  const note = await readWordNote(path, options.signal).catch((error: unknown) => {
    if (options.signal?.aborted !== true) throw error;
    return null;
  });
  lastConversion = null;
  if (note === null)
    return { imported: [], skipped: 0, images: 0, files: 0, remarks: [], omittedRemarks: 0, cancelled: true };
  const {
    texts: [text = ''],
    ...stored
  } = await storePictures(path, [note.text], cluster.parts.images);
  if (text.length > limits.noteLength) throw wordError('word-too-large');

  const file = basename(path);
  const imported: string[] = [];
  const remarks = [...note.remarks, ...stored.remarks];
  const incoming = {
    title: note.title,
    origin: originOf(file, Buffer.from(text)),
    text: () => Promise.resolve(text),
    created(title: string): void {
      imported.push(title);
      if (title !== note.title) remarks.push({ kind: 'renamed', file, detail: title });
    },
  };
  const { skipped } = await addNotes(cluster, [incoming], options);
  return { imported, skipped, ...stored, remarks, ...(imported.length + skipped === 0 && { cancelled: true }) };
}

export async function planWordReview(
  path: string,
  text: string,
  images: AttachmentDestination,
): Promise<Results['reviews.plan']> {
  const { splices, simplified, ...summary } = await runWordJob({ type: 'review', path, text });
  const { texts, remarks } = await storePictures(
    path,
    splices.map(({ insert }) => insert),
    images,
  );
  if (text.length + texts.join('').length > limits.noteLength) throw wordError('word-too-large');
  return {
    ...summary,
    remarks: [...remarksOf(path, simplified), ...remarks],
    splices: splices.map((splice, index) => ({ ...splice, insert: texts[index] ?? '' })),
  };
}

async function storePictures(path: string, pending: readonly string[], destination: AttachmentDestination) {
  const archive = await listEntries(path);
  try {
    const remarks = new ImportRemarks();
    const attachments = new ImportedAttachments(archive, remarks);
    const texts: string[] = [];
    for (const text of pending)
      texts.push(await withStoredPictures(text, (entry) => attachments.store(entry, destination)));
    return { texts, ...attachments.counts(), ...remarks.list() };
  } finally {
    await archive.close();
  }
}

const remarksOf = (path: string, simplified: readonly WordSimplification[]): ImportRemark[] =>
  simplified.map((detail) => ({ kind: 'simplified', file: basename(path), detail }));
