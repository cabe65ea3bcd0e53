/**
 * An export lists hashes of its comments and tracked changes in custom document properties. A review import skips those, even if
 * their threads were resolved in the meantime. IDs would not work, because Word and LibreOffice renumber them.
 */
import { Hasher } from '../notes/encoding/hash128.ts';

export const fingerprintProperty = 'RaftpadThreads';

/** Returns a hash in the format of a thread ID. */
export function shortHash(...parts: readonly string[]): string {
  const [hash] = new Hasher().text(parts.join('\0')).finish();
  return ((hash >>> 0) % 36 ** 6).toString(36).padStart(6, '0');
}

export type AnnotationType = 'comment' | 'ins' | 'del';

/** A tracked change gets one fingerprint per word or symbol, because word processors split and merge its runs. */
export function fingerprintsOf(type: AnnotationType, author: string, time: string, text: string): string[] {
  const words = text.match(/[\p{L}\p{N}]+|\S/gu) ?? [''];
  const minute = time.slice(0, 16);
  return (type === 'comment' ? [words.join('')] : words).map((part) => shortHash(type, author, minute, part));
}

/** Splits the fingerprints across several custom properties, because Word limits each to 255 characters. */
export function fingerprintProperties(fingerprints: ReadonlySet<string>): { name: string; value: string }[] {
  const values = [...fingerprints].join(' ').match(/\w+(?: \w+){0,35}/g) ?? [];
  return values.map((value, index) => ({ name: `${fingerprintProperty}${index + 1}`, value }));
}
