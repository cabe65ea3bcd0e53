/** Extracts the data of pasted images. The app never fetches a URL or reads a path that the clipboard names. */
import type { Picture } from '../../../../src/markdown/writing/content.ts';

/** Word's HTML refers to temporary files, whose contents appear in the same order in its RTF. */
export function pictureFiles(pictures: readonly Picture[], rtf: string): Map<Picture, Uint8Array<ArrayBuffer>> {
  const temporary = pictures.filter(({ source }) => source.startsWith('file:'));
  const embedded = temporary.length === 0 ? [] : embeddedIn(rtf);
  // Drawn shapes are missing from the RTF. If the counts differ, drop the images rather than risk misplacing them.
  const files = new Map(embedded.length === temporary.length ? temporary.map((each, at) => [each, embedded[at]]) : []);
  for (const picture of pictures) files.set(picture, files.get(picture) ?? decoded(picture.source));
  return new Map([...files].flatMap(([picture, bytes]) => (bytes === undefined ? [] : [[picture, bytes] as const])));
}

function embeddedIn(rtf: string): Uint8Array<ArrayBuffer>[] {
  return Array.from(rtf.matchAll(/\\(?:png|jpeg)blip(?:\s*\\[a-z]+-?\d*|\s*\{[^{}]*\})*/g), (start) => {
    const from = start.index + start[0].length;
    const digits = rtf.slice(from, rtf.indexOf('}', from)).replace(/\s+/g, '');
    return new Uint8Array(digits.length >> 1).map((_, at) => Number.parseInt(digits.slice(2 * at, 2 * at + 2), 16));
  });
}

function decoded(source: string): Uint8Array<ArrayBuffer> | undefined {
  const start = /^data:[\w/+.-]*;base64,/.exec(source)?.[0];
  if (start === undefined) return undefined;
  try {
    const bytes = atob(source.slice(start.length));
    return new Uint8Array(bytes.length).map((_, at) => bytes.charCodeAt(at));
  } catch {
    return undefined;
  }
}
