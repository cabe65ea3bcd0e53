import { isValidName } from '../notes/text/names.ts';
import { ApiError } from './errors.ts';

/** Throws ApiError `invalid-request` unless this is a valid laptop or cluster name. */
export function requireName(name: string): void {
  if (isValidName(name)) return;
  throw new ApiError(
    'invalid-request',
    'A name must be a single line of up to 80 characters, without control characters.',
  );
}

/**
 * Abbreviates a PeerId for display. The first four characters identify the key type, and the last eight carry about 46
 * random bits. Anyone can claim any name, so with Raft terms, every screen that asks for a trust decision shows it too.
 */
export function fingerprint(member: string): string {
  return member.length <= 14 ? member : `${member.slice(0, 4)}…${member.slice(-8)}`;
}
