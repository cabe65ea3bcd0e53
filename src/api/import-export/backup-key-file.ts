import { declaredEncodingOf } from '../files/encodings.ts';
import { findBackupKey } from './backup-key.ts';

/** Follows the name of the option. */
export const keyFileAdvice =
  'needs a file with one key, which begins with AGE-SECRET-KEY-. Check it for typing mistakes.';

/** Like `findBackupKey`, for a file's bytes. Windows PowerShell writes UTF-16 with a byte order mark. */
export async function findBackupKeyInFile(bytes: Uint8Array): Promise<string | null> {
  const encoding = declaredEncodingOf(bytes);
  // A key is ASCII, so the encoding of the words around it does not matter.
  if (encoding === null) return findBackupKey(new TextDecoder().decode(bytes));
  const { decodeAs } = await import('../files/text-encoding.ts');
  return findBackupKey(decodeAs(bytes, encoding)?.text ?? '');
}
