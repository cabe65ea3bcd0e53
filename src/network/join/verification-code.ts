/**
 * Calculates the six digits that both screens show while a laptop asks to join. Equal digits prove that no machine in the
 * middle relays the request, because both screens mean the same two PeerIds.
 *
 * The digits depend on a nonce of each side. A side that chose its nonce last could try nonces until the digits match,
 * within about a second. Each side therefore first sends a hash of its nonce (the commitment), and reveals the nonce only
 * after it received the other commitment. A machine in the middle has one exchange with each side, and the digits of the two
 * match once in a million.
 */
import { createHash, timingSafeEqual } from 'node:crypto';
import type { MemberId } from '../../raft/types.ts';

/** Swapped sides, another cluster or other PeerIds give other digits. */
export interface JoinParties {
  readonly clusterId: string;
  readonly asker: MemberId;
  /** The member that received the request. */
  readonly member: MemberId;
}
type JoinSide = 'asker' | 'member';

/** Returns the hash that `side` sends before it reveals `nonce`. */
export function commitmentTo(nonce: Uint8Array, side: JoinSide, { clusterId, asker, member }: JoinParties): Uint8Array {
  return digest('raftpad join commitment', clusterId, asker, member, side, nonce);
}

export function isCommittedTo(
  commitment: Uint8Array,
  nonce: Uint8Array,
  side: JoinSide,
  parties: JoinParties,
): boolean {
  const expected = commitmentTo(nonce, side, parties);
  return commitment.byteLength === expected.byteLength && timingSafeEqual(commitment, expected);
}

/** Returns six digits. Each value is equally likely. */
export function joinCode(
  { clusterId, asker, member }: JoinParties,
  nonces: { readonly asker: Uint8Array; readonly member: Uint8Array },
): string {
  for (let attempt = 0; ; attempt += 1) {
    const hash = digest('raftpad join code', clusterId, asker, member, nonces.asker, nonces.member, String(attempt));
    const number = new DataView(hash.buffer, hash.byteOffset).getUint32(0);
    // Skip the part of 2^32 after the last full million, which would make small numbers more likely.
    if (number < 4_294_000_000) return String(number % 1_000_000).padStart(6, '0');
  }
}

/** SHA-256 over `parts`. Each part follows its length, so that different lists never give the same bytes. */
function digest(...parts: readonly (string | Uint8Array)[]): Uint8Array {
  const hash = createHash('sha256');
  for (const part of parts) {
    const bytes = typeof part === 'string' ? Buffer.from(part, 'utf8') : part;
    const length = new Uint8Array(4);
    new DataView(length.buffer).setUint32(0, bytes.byteLength);
    hash.update(length).update(bytes);
  }
  return new Uint8Array(hash.digest());
}
