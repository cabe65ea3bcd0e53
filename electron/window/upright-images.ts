/** Prepares attached images for the window, and for printing. */
import { typeOfAttachment } from '../../src/api/attachments/attachments.ts';
import { turnOf } from '../../src/api/files/orientation.ts';
import { blocksOf, withoutBlocks } from '../../src/api/files/photo-blocks.ts';
import { turnedImage, uprightImage, type Embed, type ServedImage } from '../../src/api/attachments/upright-image.ts';

const embed: Embed = ({ type, bytes }) => Promise.resolve(`data:${type};base64,${bytes.toBase64()}`);

export function imageForScreen(name: string, bytes: Uint8Array<ArrayBuffer>): Promise<ServedImage> {
  return uprightImage(name, bytes, embed);
}

const jfifStart = Buffer.from('ffd8ffe000104a46494600010100000100010000', 'hex');

/**
 * Chromium only embeds a JPEG in a PDF unchanged if it starts with a JFIF segment and needs no rotation. It stores any
 * other photo losslessly, which takes several times the space.
 */
export function imageForPrint(name: string, bytes: Uint8Array<ArrayBuffer>): Promise<ServedImage> {
  const blocks = blocksOf(bytes);
  // An Adobe segment can declare a colour space that JFIF does not allow.
  const isUsual = typeOfAttachment(name) === 'jpg' && !blocks.some(({ kind, data }) => kind === 'ee' && data[11] !== 1);
  if (!isUsual) return turnedImage(name, bytes, turnOf(bytes), embed);
  const plain = withoutBlocks(
    bytes,
    blocks.filter(({ kind }) => ['e0', 'e1', 'trailer'].includes(kind)),
  );
  return turnedImage(name, Buffer.concat([jfifStart, plain.subarray(2)]), turnOf(bytes), embed);
}
