/**
 * Field validation shared by all decoders. protons leaves missing `optional` fields undefined and accepts any number or
 * string, so these helpers check them and throw a DecodeError with the reason.
 */

/** Invalid bytes. The message contains the field and the reason, never the content. */
export class DecodeError extends Error {
  override readonly name = 'DecodeError';
}

/** Runs a decoder of untrusted bytes, and turns every error into a DecodeError. */
export function guardDecode<T>(what: string, decode: () => T): T {
  try {
    return decode();
  } catch (error) {
    if (error instanceof DecodeError) throw error;
    // protons throws RangeError, MaxLengthError and plain Errors. Deeply nested groups overflow the stack.
    throw new DecodeError(`${what} is damaged: ${error instanceof Error ? error.message : String(error)}`);
  }
}

export function required<T>(value: T | undefined, field: string): T {
  if (value === undefined) throw new DecodeError(`${field} is missing`);
  return value;
}

/** Upper limit for numbers. Large enough for every counter, and far below 2^53, where arithmetic is no longer exact. */
export const numberLimit = 2 ** 48;

/** Accepts whole numbers from 0 to below `numberLimit`. */
export function wholeNumber(value: number | undefined, field: string): number {
  const number = required(value, field);
  if (!Number.isInteger(number) || number < 0 || number >= numberLimit)
    throw new DecodeError(`${field} is out of range`);
  return number;
}

/** @param maxLength in UTF-16 code units */
export function text(value: string | undefined, maxLength: number, field: string): string {
  const string = required(value, field);
  if (string.length > maxLength) throw new DecodeError(`${field} is longer than ${maxLength} characters`);
  return string;
}

export function checkStrings(
  values: readonly string[],
  maxCount: number,
  maxLength: number,
  field: string,
): readonly string[] {
  if (values.length > maxCount) throw new DecodeError(`${field} has more than ${maxCount} items`);
  for (const value of values) text(value, maxLength, field);
  return values;
}

/** Looks up an enum value of the schema in `table`. */
export function lookUpEnum<K extends string, T>(
  table: Partial<Readonly<Record<K, T>>>,
  key: K | undefined,
  field: string,
): T {
  const value = table[required(key, field)];
  if (value === undefined) throw new DecodeError(`${field} is unknown`);
  return value;
}
