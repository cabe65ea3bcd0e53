/** The worker thread that converts one Word file, or crops one picture. It has its own bundle, so a member loads none of this code at startup. */
import { createReadStream } from 'node:fs';
import { stat } from 'node:fs/promises';
import { buffer } from 'node:stream/consumers';
import { parentPort, workerData } from 'node:worker_threads';
import type { WordSimplification } from '../../../api/import-export/word-import.ts';
import { ApiError } from '../../../rpc/errors.ts';
import { fileError } from '../../../rpc/file-errors.ts';
import { isIoError } from '../../../storage/errors.ts';
import type { WordDocument } from '../../../word/reader/document.ts';
import { OversizedWordFileError, UnreadableWordFileError } from '../../../word/reader/parts.ts';
import { readDocument } from '../../../word/reader/read-document.ts';
import { planReview } from '../../../word/review/plan-review.ts';
import { maxWordFileBytes } from '../../../word/types.ts';
import { documentToNote } from '../../../word/word-note.ts';
import { listEntries } from '../sources/source-archive.ts';
import { cropPicture } from './crop-picture.ts';
import { wordError, type WordJobResponse, type WordJob } from './jobs.ts';

/** Both .doc files and encrypted .docx files are OLE compound files. */
const compoundSignature = 'd0cf11e0';
const zipSignature = '504b0304';
const encryptedStream = Buffer.from('EncryptedPackage', 'utf16le');
/**
 * Simplifications that only affect how the file's own text looks. A review does not import that text, so its report
 * omits them.
 */
const layoutSimplifications: readonly WordSimplification[] = [
  'formulas',
  'tables',
  'text-boxes',
  'links',
  'underlining',
];

void convert(workerData as WordJob)
  .catch(failureOf)
  .then((answer) => parentPort?.postMessage(answer));

async function convert(job: WordJob): Promise<WordJobResponse> {
  if (job.type === 'crop') return { result: cropPicture(Buffer.from(job.bytes), job.crop) };
  const facts = await stat(job.path);
  if (!facts.isFile()) throw wordError('word-damaged');
  if (facts.size > maxWordFileBytes) throw new OversizedWordFileError();
  await rejectOtherFormats(job.path);
  const document = await documentAt(job.path);
  const pictures = document.pendingPictures;
  if (job.type === 'note') return { result: { ...documentToNote(document, job.title, facts.mtime), pictures } };
  const plan = planReview(document, job.text, facts.mtime, job.closed);
  if (plan === null) throw wordError('no-place-for-review');
  const simplified = [...document.simplified].filter((kind) => !layoutSimplifications.includes(kind));
  return { result: { ...plan, simplified, pictures } };
}

async function rejectOtherFormats(path: string): Promise<void> {
  const signature = (await buffer(createReadStream(path, { end: 3 }))).toString('hex');
  if (signature === zipSignature) return;
  if (signature !== compoundSignature) throw wordError(/\.doc$/i.test(path) ? 'word-old-format' : 'word-damaged');
  // The names of streams are aligned to 128 bytes, so none spans two chunks.
  for await (const chunk of createReadStream(path) as AsyncIterable<Buffer>)
    if (chunk.includes(encryptedStream)) throw wordError('word-protected');
  throw wordError('word-old-format');
}

async function documentAt(path: string): Promise<WordDocument> {
  try {
    await using archive = await listEntries(path);
    return await readDocument(archive.files);
  } catch (error) {
    // This says nothing about the document itself.
    if (isIoError(error)) throw error;
    if (error instanceof UnreadableWordFileError) throw wordError('word-unreadable');
    const isTooLarge =
      error instanceof OversizedWordFileError || (error instanceof ApiError && error.code === 'too-many-files');
    throw wordError(isTooLarge ? 'word-too-large' : 'word-damaged');
  }
}

function failureOf(error: unknown): WordJobResponse {
  const known =
    error instanceof OversizedWordFileError ? wordError('word-too-large') : fileError(error, 'file-unreadable');
  if (!(known instanceof ApiError)) throw error;
  return { code: known.code, message: known.message };
}
