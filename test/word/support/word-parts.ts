import { text } from 'node:stream/consumers';
import { promisify } from 'node:util';
import { decodeXML } from 'entities/decode';
import yauzl, { type Entry, type Options, type ZipFile } from 'yauzl';

/** The parts of a Word file, keyed by path. Images are stored as binary strings, one character per byte. */
export type WordParts = Readonly<Record<string, string>>;

export async function partsOf(bytes: Uint8Array): Promise<WordParts> {
  const zip = await promisify<Buffer, Options, ZipFile>(yauzl.fromBuffer)(Buffer.from(bytes), {});
  const entries: Entry[] = [];
  await new Promise((resolve) => zip.on('entry', (entry: Entry) => entries.push(entry)).on('end', resolve));
  const parts: Record<string, string> = {};
  for (const entry of entries) {
    const stream = await promisify<Entry, NodeJS.ReadableStream>(zip.openReadStream.bind(zip))(entry);
    parts[entry.fileName] = await text(stream.setEncoding(entry.fileName.includes('/media/') ? 'latin1' : 'utf8'));
  }
  return parts;
}

/** Returns all elements with this name. They must not be nested. */
export const elementsIn = (xml: string | undefined, name: string): string[] =>
  xml?.match(new RegExp(`<${name}(?: [^>]*)?(?:/>|(?<!/)>.*?</${name}>)`, 'gs')) ?? [];

/** Returns an attribute's value for every element with this name. */
export const valuesIn = (xml: string | undefined, name: string, attribute = 'w:val'): string[] =>
  Array.from(xml?.matchAll(new RegExp(`<${name}(?: [^>]*?)? ${attribute}="([^"]*)"`, 'g')) ?? [], ([, value]) =>
    decodeXML(value!),
  );

/** Returns the text of each paragraph, without equations. */
export const paragraphsIn = (xml: string | undefined): string[] => elementsIn(xml, 'w:p').map(textIn);

export function textIn(xml: string): string {
  const pieces = xml.matchAll(/<w:t(?: [^>]*)?>([^<]*)<\/w:t>|<w:(br|tab)\/>/g);
  return Array.from(pieces, ([, words, sign]) => (sign ? { br: '\n', tab: '\t' }[sign] : decodeXML(words!))).join('');
}

export const picturesIn = (parts: WordParts): Buffer[] =>
  Object.entries(parts).flatMap(([path, content]) => (path.includes('/media/') ? Buffer.from(content, 'latin1') : []));
