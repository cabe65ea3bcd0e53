import { isName } from '../../notes/text/names.ts';
import { ApiError } from '../errors.ts';

/** Throws ApiError `invalid-request` if a laptop or a cluster cannot have this name. */
export function requireName(name: string): void {
  if (isName(name)) return;
  throw new ApiError(
    'invalid-request',
    'A name must be a single line of up to 80 characters, without control characters.',
  );
}

/**
 * Shortens a PeerId for people: the first four characters name the type of key, the last eight are about 46 random bits.
 * A name is only a claim, so every screen on which a person decides about trust shows the fingerprint too.
 */
export function fingerprint(member: string): string {
  return member.length <= 14 ? member : `${member.slice(0, 4)}…${member.slice(-8)}`;
}
