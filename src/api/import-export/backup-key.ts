/** A backup key is an age identity: a prefix, the digit 1, and 58 characters of Bech32 in upper case. */
const classicPrefix = 'AGE-SECRET-KEY-';
/** `age-keygen` makes these by default. */
const postQuantumPrefix = 'AGE-SECRET-KEY-PQ-';
const dataLength = 58;

export const backupKeyPattern = /^AGE-SECRET-KEY-(?:PQ-)?1[0-9A-Z]{58}$/;
/** People confirm that they have saved a key by typing this many of its last characters. */
export const keyEndingLength = 6;
/** Trying every position is slow, so in a longer text, a key needs its prefix. */
const maxSlidingLength = 100_000;
/** How far a key may extend behind its prefix, with the spaces and line breaks in it. */
const maxSpreadLength = 1_000;
const lineNumber = /^[ \t]*\d{1,6}[.):、 \t]/gm;

const alphabet = 'QPZRY9X8GF2TVDW0S3JN54KHCE6MUA7L';
const generator = [0x3b6a57b2, 0x26508e6d, 0x1ea119fa, 0x3d4233dd, 0x2a1462b3];

/**
 * Finds the key in any text that has exactly one, such as a file from `age-keygen`, the printed page, or what someone has
 * typed from it, with or without the prefix. Its checksum tells a key from the words around it, and from a mistyped one.
 */
export function findBackupKey(text: string): string | null {
  const keys = keysIn(text);
  const [key = null, ...others] = keys.size > 1 ? keysInKeyFile(text) : keys;
  return others.length === 0 ? key : null;
}

export function isPostQuantumKey(key: string): boolean {
  return key.startsWith(postQuantumPrefix);
}

export function isEndingOf(key: string, typed: string): boolean {
  return asBech32(typed) === key.slice(-keyEndingLength);
}

/** Splits a key for reading aloud or typing. The last group is its ending. */
export function groupsOfKey(key: string): string[] {
  const middle = key.slice(-dataLength, -keyEndingLength);
  return [key.slice(0, -dataLength), ...(middle.match(/.{4}/g) ?? []), key.slice(-keyEndingLength)];
}

/** A key file may keep earlier keys as comments. In any other text, a line that begins with # may be a heading. */
function keysInKeyFile(text: string): Set<string> {
  const lines = text.split(/[\r\n]/).map((line) => line.trim());
  const bare = lines.filter((line) => line !== '' && !line.startsWith('#'));
  return bare.every((line) => backupKeyPattern.test(line)) ? keysIn(bare.join('\n')) : new Set();
}

function keysIn(text: string): Set<string> {
  const passages = new Set<string>();
  for (const reading of new Set([text, text.replace(lineNumber, '')])) {
    for (const rest of reading.split(new RegExp(classicPrefix, 'i')).slice(1))
      passages.add(asBech32(rest.slice(0, maxSpreadLength)).slice(0, 'PQ1'.length + dataLength));
    if (reading.length <= maxSlidingLength) passages.add(asBech32(reading));
  }
  return new Set([...passages].flatMap(keysAtAnyPosition));
}

function keysAtAnyPosition(characters: string): string[] {
  const values = Array.from(characters, (character) => alphabet.indexOf(character));
  const keys: string[] = [];
  for (const prefix of [classicPrefix, postQuantumPrefix]) {
    const start = checksumOfPrefix(prefix);
    for (let at = 0; at + dataLength <= values.length; at += 1) {
      const data = values.slice(at, at + dataLength);
      if (isPadded(data) && data.reduce(addToChecksum, start) === 1)
        keys.push(`${prefix}1${characters.slice(at, at + dataLength)}`);
    }
  }
  return keys;
}

/** Keeps only letters and digits. Bech32 has no B, I, O or 1, so each of those was misread. */
function asBech32(typed: string): string {
  const compact = typed
    .normalize('NFKC')
    .toUpperCase()
    .replace(/[^0-9A-Z]/g, '');
  return compact.replaceAll('O', '0').replaceAll('B', '8').replace(/[1I]/g, 'L');
}

/** The key's 256 bits end one bit into the last character before the checksum. */
function isPadded(data: readonly number[]): boolean {
  return (data.at(-keyEndingLength - 1) ?? 0) % 16 === 0;
}

/** This and the next function follow BIP 173. */
function checksumOfPrefix(prefix: string): number {
  const codes = Array.from(prefix.toLowerCase(), (character) => character.charCodeAt(0));
  return [...codes.map((code) => code >> 5), 0, ...codes.map((code) => code & 31)].reduce(addToChecksum, 1);
}

function addToChecksum(checksum: number, value: number): number {
  const shifted = ((checksum & 0x1ffffff) << 5) ^ value;
  return generator.reduce((sum, term, bit) => ((checksum >> (25 + bit)) & 1 ? sum ^ term : sum), shifted);
}
