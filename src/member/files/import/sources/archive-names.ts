/** Reads the names of the entries in a ZIP file. */
import { isAscii } from 'node:buffer';
import yauzl, { type Entry } from 'yauzl';
import { detectText } from '../../../../api/files/text-encoding.ts';
import { decodeUrl } from '../../../../markdown/places.ts';
import { decoderFor } from './code-pages.ts';
import { guessNameEncoding } from './name-encoding.ts';

export interface EntryName {
  readonly name: string;
  /** Null if the name is ASCII or UTF-8. */
  readonly guessedEncoding: string | null;
}

/** Returns null if the entry exceeds `maxBytes`. Throws if it is unreadable. */
type EntryReader = (entry: Entry, maxBytes: number) => Promise<Buffer | null>;

const sample = { notes: 20, bytesOfNote: 100_000 } as const;

export async function nameReader(entries: readonly Entry[], read: EntryReader): Promise<(entry: Entry) => EntryName> {
  const unclear = entries.filter(hasUnclearName).map(({ fileNameRaw }) => fileNameRaw);
  const encoding = unclear.length === 0 ? 'utf-8' : guessNameEncoding(unclear, await someText(entries, read));
  const decode = decoderFor(encoding);
  return (entry) => {
    const isUnclear = hasUnclearName(entry);
    const path = isUnclear
      ? decode(entry.fileNameRaw).replaceAll('\\', '/')
      : yauzl.getFileNameLowLevel(entry.generalPurposeBitFlag, entry.fileNameRaw, entry.extraFields, false);
    const name = path.replace(/^(?:\.\/)+/, '').replace(/\/{2,}/g, '/');
    return { name, guessedEncoding: isUnclear && encoding !== 'utf-8' ? encoding : null };
  };
}

/** Returns every way that 0.3 may have decoded the name, or undefined if it is unambiguous. */
export function legacyNamesOf(entry: Entry): string[] | undefined {
  if (!hasUnclearName(entry)) return undefined;
  const inCodePage437 = yauzl.getFileNameLowLevel(0, entry.fileNameRaw, [], false);
  const encodings = ['utf-8', 'gb18030', 'shift_jis', 'big5', 'euc-kr'];
  return [
    inCodePage437,
    ...encodings.map((encoding) => new TextDecoder(encoding).decode(entry.fileNameRaw).replaceAll('\\', '/')),
  ];
}

function hasUnclearName({ generalPurposeBitFlag, extraFields, fileNameRaw }: Entry): boolean {
  const declaresUnicode = (generalPurposeBitFlag & 0x800) !== 0 || extraFields.some(({ id }) => id === 0x7075);
  return !declaresUnicode && !isAscii(fileNameRaw);
}

/**
 * Samples the first few notes, with percent-escapes decoded. Skips any whose own encoding is a guess, which would prove
 * nothing.
 */
async function someText(entries: readonly Entry[], read: EntryReader): Promise<string> {
  const notes = entries.filter(({ fileNameRaw }) => /\.(?:md|markdown|txt)$/i.test(fileNameRaw.toString('latin1')));
  let text = '';
  for (const entry of notes.slice(0, sample.notes)) {
    const bytes = await read(entry, sample.bytesOfNote).catch(() => null); // the import reports the file
    const decoded = bytes === null ? null : detectText(bytes);
    if (decoded?.encoding.startsWith('utf-') === true) text += decoded.text;
  }
  return text.replace(/(?:%[89a-f][\da-f])+/gi, decodeUrl);
}
