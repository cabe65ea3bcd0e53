/** Strips the location from a photo, preserving its pixels, orientation, colours and date. */
import crc32 from 'crc-32';
import {
  blocksOf,
  ExifData,
  exifIn,
  photoFormatOf,
  textOf,
  viewOf,
  withoutBlocks,
  type PhotoBlock,
} from './photo-blocks.ts';

/** Matches XMP properties that describe a location. */
const placeInXmp = /:(?:GPS|\w*(?:Latitude|Longitude)|(?:Sub)?Location|City|State|Country)/i;
/** An embedded picture has its own Exif data, and an embedded video stores its location in one of the other forms. */
const placeInTrailer = /Exif\0|©xyz|ISO6709|GPSL/;
/** The numbers of the IPTC fields from "content location" to "country". */
const iptcPlaces = [26, 27, 90, 92, 95, 100, 101];

const isHeif = (bytes: Uint8Array): boolean => /^ftyp(?:hei[cxms]|m[is]f1|avif)/.test(textOf(bytes.subarray(4, 12)));

/** Whether `withoutLocation` handles a file's format. Reads only the first 12 bytes. */
export const mayHaveLocation = (bytes: Uint8Array): boolean => isHeif(bytes) || photoFormatOf(bytes) !== null;

/** Handles JPEG, PNG, WebP, HEIC and AVIF. Other files, and photos without a location, are returned unchanged. */
export function withoutLocation<Bytes extends Uint8Array>(original: Bytes): Bytes | Uint8Array<ArrayBuffer> {
  if (!mayHaveLocation(original)) return original;
  const bytes = new Uint8Array(original);
  if (isHeif(bytes)) return eraseInHeif(bytes);
  const blocks = blocksOf(bytes);
  const erased = blocks.filter((block) => exifIn(block)?.eraseLocation() === true);
  for (const { kind, from, to } of erased)
    if (kind === 'eXIf') viewOf(bytes).setInt32(to - 4, crc32.buf(bytes.subarray(from + 4, to - 4)));
  // Long XMP data spans several blocks, which must be removed together.
  const xmp = blocks.filter(isXmp);
  const removed = new Set([
    ...(xmp.some(({ data }) => placeInXmp.test(textOf(data))) ? xmp : []),
    ...blocks.filter(mayTellPlace),
  ]);
  if (erased.length === 0 && removed.size === 0) return original;
  return withoutBlocks(
    bytes,
    blocks.filter((block) => removed.has(block) || isOfTrailer(block)),
  );
}

function isXmp({ kind, data }: PhotoBlock): boolean {
  return kind === 'XMP ' || (kind === 'e1' && textOf(data.subarray(0, 20)) === 'http://ns.adobe.com/');
}

function mayTellPlace({ kind, data }: PhotoBlock): boolean {
  switch (kind) {
    case 'trailer':
      return placeInTrailer.test(textOf(data));
    case 'ed':
      return data.some((byte, at) => byte === 0x1c && data[at + 1] === 2 && iptcPlaces.includes(data[at + 2] ?? 0));
    case 'tEXt':
    case 'zTXt':
    case 'iTXt': {
      // Compressed and hex-encoded metadata is removed without being inspected.
      const text = textOf(data);
      const isPlain = kind === 'tEXt' || text.startsWith('XML:com.adobe.xmp\0\0');
      if (text.startsWith('XML:com.adobe.xmp\0')) return !isPlain || placeInXmp.test(text);
      return /^(?:Raw profile type (?!ic)|exif:GPS)/i.test(text);
    }
    default:
      return false;
  }
}

/** The `MPF` block lists the pictures in the trailer. */
function isOfTrailer({ kind, data }: PhotoBlock): boolean {
  return kind === 'trailer' || (kind === 'e2' && textOf(data.subarray(0, 4)) === 'MPF\0');
}

/** HEIF uses offsets throughout, so we find the metadata by its signature and overwrite it in place. */
function eraseInHeif(bytes: Uint8Array<ArrayBuffer>): Uint8Array<ArrayBuffer> {
  const text = textOf(bytes);
  for (const { index } of text.matchAll(/MM\0\*\0\0\0[\b]|II\*\0[\b]\0\0\0/g))
    new ExifData(bytes.subarray(index)).eraseLocation();
  for (let from = text.indexOf('<rdf:RDF'); from >= 0;) {
    const end = text.indexOf('</rdf:RDF>', from);
    if (end < 0) break;
    if (placeInXmp.test(text.slice(from, end))) bytes.fill(0x20, from, end + '</rdf:RDF>'.length);
    from = text.indexOf('<rdf:RDF', end);
  }
  return bytes;
}
