/** Builds a Word file in the renderer, which can draw diagrams and convert pictures. Only load this file for an export. */
import { attachmentAddress } from '../../../../src/api/attachments/attachments.ts';
import { paperFor } from '../../../../src/api/shared/region.ts';
import { diagramAddress } from '../../../../src/api/shell/diagram-address.ts';
import { diagramSourcesIn, withoutDiagramRemarks } from '../../../../src/markdown/diagrams.ts';
import { ParsedNote } from '../../../../src/markdown/parsed-note.ts';
import { readNotesToExport, readPictures } from '../../../../src/word/read-source.ts';
import {
  TooLargeForWordError,
  type WordDiagram,
  type WordFile,
  type WordNote,
  type WordPicture,
  type WordSource,
} from '../../../../src/word/types.ts';
import { MemberError } from '../../../client/rpc.ts';
import { descriptionOf } from '../../../editor/diagrams/diagram-strings.ts';
import { painter } from '../../../editor/diagrams/window-painter.ts';
import { i18n } from '../../../i18n/i18n.svelte.ts';
import type { AppState } from '../../../state/app-state.svelte.ts';
import { rasterise } from '../../../ui/raster.ts';
import type { WordWorkerResponse } from './word-worker.ts';
import WordWorker from './word-worker.ts?worker';

interface WordChoice {
  readonly title: string;
  readonly chosen: readonly string[];
  readonly hasComments: boolean;
}

/** The long side of an A4 page at 300 dpi. */
const maxSidePixels = 3_500;
/** Keeps diagram text sharp in print. */
const diagramScale = 3;

/** Returns null if `signal` aborts the work. Throws MemberError. */
export async function createWordFile(
  { connection }: AppState,
  { title, chosen, hasComments }: WordChoice,
  signal: AbortSignal,
): Promise<WordFile | null> {
  try {
    const { notes, links } = await readNotesToExport(connection, chosen, i18n.messages.notes.untitled);
    const pictures = await readPictures(connection, notes, (name) => pixelsOf(attachmentAddress(name), 'jpg', 1));
    const diagrams = await drawDiagrams(notes, signal);
    if (signal.aborted) return null;
    const paper = paperFor(i18n.systemLocale);
    return await inWorker({ title, notes, links, pictures, diagrams, hasComments, paper }, signal);
  } catch (error) {
    throw error instanceof TooLargeForWordError ? new MemberError('page-too-long', error.message) : error;
  }
}

async function drawDiagrams(notes: readonly WordNote[], signal: AbortSignal): Promise<WordSource['diagrams']> {
  const diagrams = new Map<string, WordDiagram>();
  const sources = notes.flatMap(({ text }) => (/mermaid/i.test(text) ? diagramSourcesIn(ParsedNote.of(text)) : []));
  for (const source of new Set(sources)) {
    const drawing = await painter.draw({ source: withoutDiagramRemarks(source), scheme: 'light' }, signal);
    if (drawing?.type !== 'picture') continue;
    const { encodedSvg, width, height, background } = drawing;
    const picture = await pixelsOf(diagramAddress(encodedSvg), 'png', diagramScale, { width, height, background });
    const description = descriptionOf(source, i18n.messages.diagrams);
    if (picture !== null) diagrams.set(source, { ...picture, description });
  }
  return diagrams;
}

/** Rasterises an image on an opaque background. Returns null if it fails to load. */
async function pixelsOf(
  address: string,
  type: 'png' | 'jpg',
  wantedScale: number,
  look?: { readonly width: number; readonly height: number; readonly background: string },
): Promise<WordPicture | null> {
  const raster = await rasterise(address, {
    type: type === 'png' ? 'image/png' : 'image/jpeg',
    scaleOf: ({ width, height }) => Math.min(wantedScale, maxSidePixels / Math.max(width, height)),
    background: 'white',
    ...look,
  });
  if (raster === null) return null;
  const { blob, width, height } = raster;
  return { type, bytes: new Uint8Array(await blob.arrayBuffer()), width, height };
}

async function inWorker(source: WordSource, signal: AbortSignal): Promise<WordFile | null> {
  const worker = new WordWorker();
  const answer = await new Promise<WordWorkerResponse | null>((resolve) => {
    worker.onmessage = ({ data }: MessageEvent<WordWorkerResponse>) => resolve(data);
    worker.onerror = () => resolve('failed');
    signal.addEventListener('abort', () => resolve(null), { once: true });
    worker.postMessage(source);
  }).finally(() => worker.terminate());
  if (answer === 'too-large') throw new TooLargeForWordError();
  if (answer === 'failed') throw new MemberError('internal', 'The Word file could not be made.');
  return answer;
}
