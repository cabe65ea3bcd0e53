import { basename } from 'node:path';
import { isEditable, withStoredPictures, type PendingPicture } from '../../../word/pending-pictures.ts';
import { ImportRemarks } from '../import-remarks.ts';
import { ImportedAttachments, type AttachmentDestination } from '../imported-attachments.ts';
import { listEntries } from '../sources/source-archive.ts';
import { runWordJob } from './run-worker.ts';
import { turnInDocument, withTurn } from './turn-picture.ts';

interface PendingTexts {
  readonly texts: readonly string[];
  readonly pictures: readonly PendingPicture[];
}

/** Stores the pictures in these texts as Word displays them: rotated and flipped, and without cropped areas or location metadata. */
export async function storePictures(
  path: string,
  pending: PendingTexts,
  destination: AttachmentDestination,
  signal?: AbortSignal,
) {
  await using archive = await listEntries(path);
  const remarks = new ImportRemarks();
  const attachments = new ImportedAttachments(archive, remarks);

  async function store(index: number): Promise<string | null> {
    const picture = pending.pictures[index];
    if (picture === undefined || signal?.aborted === true) return null;
    return await attachments.storeVariant(picture.path, JSON.stringify(picture), destination, (bytes) =>
      asShown(bytes, picture),
    );
  }

  async function asShown(bytes: Uint8Array, picture: PendingPicture): Promise<Uint8Array> {
    const { crop } = picture;
    const part = crop === null ? bytes : await runWordJob({ type: 'crop', bytes, crop }, signal);
    const turned = withTurn(part, await turnInDocument(bytes, picture));
    // The reader only knows the picture's format from its extension.
    if (turned === null && isEditable(picture.path))
      remarks.add({ kind: 'simplified', file: basename(path), detail: 'image-effects' });
    return turned ?? part;
  }

  const texts: string[] = [];
  for (const text of pending.texts) texts.push(await withStoredPictures(text, store));
  return { texts, ...attachments.counts(), ...remarks.list() };
}
