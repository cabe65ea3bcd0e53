import { safeFileName } from '../../api/files/file-names.ts';

/** Returns a note's file name, without a number or extension. `untitled` is the fallback for an unusable title. */
export function noteFileStem(title: string, untitled: string): string {
  return safeFileName(title) || safeFileName(untitled) || 'Note';
}

/** Folds case and Unicode normalisation, which some file systems ignore when comparing names. */
export function normalizeFileName(name: string): string {
  return name.normalize('NFKC').toUpperCase().toLowerCase();
}
