/** Makes a browser show a picture upright, losslessly and without decoding it. */
import { attachmentTypes, isImageType, typeOfAttachment } from './attachments.ts';
import { isTurned, noTurn, turnedSize, turnOf, withoutExif, type PixelSize, type Turn } from '../files/orientation.ts';

export interface ServedImage {
  /** The media type. */
  readonly type: string;
  readonly bytes: Uint8Array<ArrayBuffer>;
}

/** Returns a `data:` URL. Node and browsers each have their own fast way. */
export type Embed = (image: ServedImage) => Promise<string>;

/** Browsers turn JPEGs themselves, but not WebP images, and PNGs only in some versions. */
export function uprightImage(name: string, bytes: Uint8Array<ArrayBuffer>, embed: Embed): Promise<ServedImage> {
  return turnedImage(name, bytes, typeOfAttachment(name) === 'jpg' ? noTurn : turnOf(bytes), embed);
}

/** Wraps the image in an SVG that turns it. The SVG contains nothing from the file but numbers and base64. */
export async function turnedImage(
  name: string,
  bytes: Uint8Array<ArrayBuffer>,
  turn: Turn,
  embed: Embed,
): Promise<ServedImage> {
  const type = attachmentTypes[typeOfAttachment(name)] ?? '';
  const stored = isTurned(turn) ? await storedSizeOf(bytes) : null;
  if (stored === null) return { type, bytes };
  const { width, height } = turnedSize(stored, turn);
  const transform =
    `translate(${width / 2} ${height / 2}) rotate(${turn.degrees}) scale(${turn.isFlipped ? -1 : 1} 1) ` +
    `translate(${-stored.width / 2} ${-stored.height / 2})`;
  const svg =
    `<svg xmlns="http://www.w3.org/2000/svg" width="${width}" height="${height}" viewBox="0 0 ${width} ${height}">` +
    `<image width="${stored.width}" height="${stored.height}" transform="${transform}" ` +
    `href="${await embed({ type, bytes: withoutExif(bytes) })}"/></svg>`;
  return { type: 'image/svg+xml', bytes: new TextEncoder().encode(svg) };
}

/** Returns null if the file is corrupt, or if a visitor's page is offline and cannot load the library. */
async function storedSizeOf(bytes: Uint8Array): Promise<PixelSize | null> {
  try {
    const { imageSize, disableTypes, types } = await import('image-size');
    disableTypes(types.filter((type) => !isImageType(type)));
    return imageSize(bytes);
  } catch {
    return null;
  }
}
