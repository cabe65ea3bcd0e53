/** A backup key is an age identity: this prefix, and 58 characters of Bech32 in upper case. */
const prefix = 'AGE-SECRET-KEY-1';

export const backupKeyPattern = /^AGE-SECRET-KEY-1[0-9A-Z]{58}$/;
/** People confirm that they have saved a key by typing this many of its last characters. */
export const keyEndingLength = 6;

/**
 * Finds the key in a file from `age-keygen`, or in what someone has typed from paper, with or without its prefix. Does
 * not verify the checksum.
 */
export function findBackupKey(text: string): string | null {
  const compact = text
    .replace(/^\s*#.*/gm, '')
    .normalize('NFKC')
    .toUpperCase()
    .replace(/[\s\p{Pd}]/gu, '');
  const data = /^(?:AGESECRETKEY[1IL])?([0-9A-Z]{58})$/.exec(compact)?.[1];
  return data === undefined ? null : prefix + asBech32(data);
}

export function isEndingOf(key: string, typed: string): boolean {
  return asBech32(typed.normalize('NFKC').toUpperCase().replace(/\s/g, '')) === key.slice(-keyEndingLength);
}

/** Splits a key for reading aloud or typing. The last group is its ending. */
export function groupsOfKey(key: string): string[] {
  return [prefix, ...(key.slice(prefix.length, -keyEndingLength).match(/.{4}/g) ?? []), key.slice(-keyEndingLength)];
}

/** Bech32 has no B, I, O or 1, so each of those was misread. */
function asBech32(typed: string): string {
  return typed.replaceAll('O', '0').replaceAll('B', '8').replace(/[1I]/g, 'L');
}
