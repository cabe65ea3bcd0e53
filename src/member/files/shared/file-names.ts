import { safeFileName } from '../../../api/files/file-names.ts';

/** Returns the file name of a note, without a number and an extension. `untitled`: for notes without a usable title. */
export function noteFileStem(title: string, untitled: string): string {
  return safeFileName(title) || safeFileName(untitled) || 'Note';
}

/**
 * Returns the same value for names that some file systems treat as equal: with other case or another encoding of accents.
 */
export function comparable(name: string): string {
  return name.normalize('NFKC').toUpperCase().toLowerCase();
}
