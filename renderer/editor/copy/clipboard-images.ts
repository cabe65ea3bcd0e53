/** Turns attached images and diagrams into pixels for other apps. These carry no metadata, and so no location. */
import { rasterise, type Raster } from '../../ui/raster.ts';
import { painter } from '../diagrams/window-painter.ts';
import { setLastPassage, type CopiedPassage } from '../paste/references/copied-passage.ts';
import { imageTag, maxEmbeddedBytes, type CopiedPicture, type EmbeddedImage } from './clipboard-html.ts';

/** In pixels. The height is free, so that a long screenshot stays readable. */
const maxEmbeddedWidth = 1_600;
/** Keeps a diagram's text sharp on a dense screen. */
const diagramScale = 2;
const maxDiagramSide = 8_000;
/** The clipboard takes only PNG, in which a larger photo needs over 50 MB. */
const maxCopiedPixels = 25_000_000;

/** Resolves to false once the user has copied something else. */
export type IsLatest = () => Promise<boolean>;

interface ImageAddresses {
  ofAttachment(name: string): string | null;
  ofDiagram(encodedSvg: string): string;
}

/** Returns an image for each picture up to the limit, or null for one that is missing or can't be drawn. */
export async function embedPictures(
  pictures: readonly CopiedPicture[],
  addresses: ImageAddresses,
): Promise<{ images: (EmbeddedImage | null)[]; isOverLimit: boolean }> {
  const images: (EmbeddedImage | null)[] = [];
  let bytes = 0;
  for (const { type, source } of pictures) {
    const raster = await (type === 'diagram'
      ? diagramRaster(source, (encodedSvg) => addresses.ofDiagram(encodedSvg))
      : reducedRaster(addresses.ofAttachment(source), source.endsWith('.jpg')));
    bytes += raster?.blob.size ?? 0;
    if (bytes > maxEmbeddedBytes) return { images, isOverLimit: true };
    images.push(raster && (await embedded(raster)));
  }
  return { images, isOverLimit: false };
}

/** Draws a diagram for a white page, whatever the theme. Returns null if it has a mistake. */
export async function diagramRaster(source: string, addressOf: (encodedSvg: string) => string): Promise<Raster | null> {
  const drawing = await painter.draw({ source, scheme: 'light' });
  if (drawing?.type !== 'picture') return null;
  const { encodedSvg, width, height, background } = drawing;
  const scaleOf = (): number => Math.min(diagramScale, maxDiagramSide / Math.max(width, height));
  return await rasterise(addressOf(encodedSvg), { type: 'image/png', scaleOf, width, height, background });
}

/**
 * Copies an attached image. Pasted into a note, it becomes `passage` instead of a second attachment.
 * Returns false if that fails, as it does on the visitor page, which has no `navigator.clipboard`.
 */
export function copyAttachedImage(address: string, passage: CopiedPassage, isLatest: IsLatest): Promise<boolean> {
  return copyImage(['image/png', 'text/html'], isLatest, async () => {
    const imageId = crypto.randomUUID();
    const [full, reduced] = await Promise.all([
      rasterise(address, {
        type: 'image/png',
        scaleOf: ({ width, height }) => Math.min(1, Math.sqrt(maxCopiedPixels / (width * height))),
      }),
      reducedRaster(address, address.endsWith('.jpg')),
    ]);
    const html = imageTag(await embedded(loaded(reduced)), ` id="${imageId}"`);
    const blobs = [loaded(full).blob, new Blob([html], { type: 'text/html' })];
    return { blobs, passage: { ...passage, imageId } };
  });
}

/** Returns false if that fails. */
export const copyDiagram = (raster: Promise<Raster | null>, isLatest: IsLatest): Promise<boolean> =>
  copyImage(['image/png'], isLatest, async () => ({ blobs: [loaded(await raster).blob], passage: null }));

interface EncodedImage {
  /** One for each type. */
  readonly blobs: readonly Blob[];
  readonly passage: CopiedPassage | null;
}

/** Starts writing before the image is encoded, because the window must have the focus, and the user may be about to leave it. */
async function copyImage(
  types: readonly string[],
  isLatest: IsLatest,
  encode: () => Promise<EncodedImage>,
): Promise<boolean> {
  if (!isSecureContext) return false;
  const ready = encode().then(async ({ blobs, passage }) => {
    if (!(await isLatest())) throw new Error('Something else has been copied.');
    setLastPassage(passage);
    return blobs;
  });
  const entries = types.map((type, index) => [type, ready.then((blobs) => blobs[index] ?? '')] as const);
  try {
    const written = navigator.clipboard.write([new ClipboardItem(Object.fromEntries(entries))]);
    await Promise.all([written, ...entries.map(([, blob]) => blob)]);
    return true;
  } catch {
    return false;
  }
}

function loaded(raster: Raster | null): Raster {
  if (raster === null) throw new Error('The image could not be drawn.');
  return raster;
}

/** Mail programs and word processors know only some formats, so anything but a JPEG becomes a PNG. */
async function reducedRaster(address: string | null, isJpeg: boolean): Promise<Raster | null> {
  if (address === null) return null;
  return await rasterise(address, {
    type: isJpeg ? 'image/jpeg' : 'image/png',
    scaleOf: ({ width }) => Math.min(1, maxEmbeddedWidth / width),
  });
}

async function embedded({ blob, width, height }: Raster): Promise<EmbeddedImage> {
  const reader = new FileReader();
  await new Promise((resolve) => {
    reader.onloadend = resolve;
    reader.readAsDataURL(blob);
  });
  return { dataUrl: typeof reader.result === 'string' ? reader.result : '', width, height };
}
