/**
 * Keys and proofs of `/raftpad/invite/3`. See "invite" in docs/development/protocol.md.
 *
 * The secret of a link is the seed of an Ed25519 key pair. The cluster stores only the public key, which can check a
 * newcomer's signature but cannot create one. A stolen log, disk or backup therefore admits nobody. A member proves to a
 * newcomer that it knows the public key, which is only in the cluster's log.
 */
import { createHash, createHmac, timingSafeEqual } from 'node:crypto';
import { generateKeyPairFromSeed, publicKeyFromRaw } from '@libp2p/crypto/keys';
import type { Ed25519PrivateKey } from '@libp2p/interface';
import type { InviteKind } from '../types.ts';

/** Lengths in bytes. */
export const inviteBytes = { secret: 16, id: 16, publicKey: 32, nonce: 32, memberProof: 32, signature: 64 } as const;

const domain = 'raftpad/invite/1';

/** Identifies one exchange. A proof is valid only for this exchange and direction. */
export interface InviteExchange {
  readonly clusterId: string;
  readonly inviteId: Uint8Array;
  /** PeerIds, as authenticated by the connection. */
  readonly newcomer: string;
  readonly member: string;
  readonly newcomerNonce: Uint8Array;
  readonly memberNonce: Uint8Array;
}

/** Derives a link's key pair. The same secret yields a different key for a different cluster or inviter. */
export async function inviteKey(secret: Uint8Array, clusterId: string, inviter: string): Promise<Ed25519PrivateKey> {
  const seed = createHmac('sha256', secret)
    .update(joined([domain, 'key', clusterId, inviter]))
    .digest();
  return await generateKeyPairFromSeed('Ed25519', seed);
}

/**
 * Returns an invite's ID, as used on the wire and in the invite list. It does not reveal the public key. It depends on
 * the kind of invite, so editing a link cannot turn a single-use invite into a room invite, or give an observer a vote.
 */
export function inviteIdOf(publicKey: Uint8Array, { isForRoom, isForObservers }: InviteKind = {}): Uint8Array {
  const roomLabel = isForObservers ? 'observers-id' : 'room-id';
  const hash = createHash('sha256')
    .update(joined([domain, isForRoom ? roomLabel : 'id', publicKey]))
    .digest();
  return new Uint8Array(hash.subarray(0, inviteBytes.id));
}

/** Proves that a member knows the public key. Only others who know the key can check this. */
export function memberProof(publicKey: Uint8Array, exchange: InviteExchange): Uint8Array {
  const key = createHmac('sha256', publicKey)
    .update(joined([domain, 'member-key']))
    .digest();
  return new Uint8Array(createHmac('sha256', key).update(transcript('member', exchange)).digest());
}

export function isMemberProof(proof: Uint8Array, publicKey: Uint8Array, exchange: InviteExchange): boolean {
  const expected = memberProof(publicKey, exchange);
  return proof.byteLength === expected.byteLength && timingSafeEqual(proof, expected);
}

/** Proves that the newcomer has the link. */
export async function newcomerProof(key: Ed25519PrivateKey, exchange: InviteExchange): Promise<Uint8Array> {
  return await key.sign(transcript('newcomer', exchange));
}

export async function isNewcomerProof(
  signature: Uint8Array,
  publicKey: Uint8Array,
  exchange: InviteExchange,
): Promise<boolean> {
  try {
    return await publicKeyFromRaw(publicKey).verify(transcript('newcomer', exchange), signature);
  } catch {
    return false; // invalid key or signature
  }
}

function transcript(prover: 'member' | 'newcomer', exchange: InviteExchange): Uint8Array {
  const { clusterId, inviteId, newcomer, member, newcomerNonce, memberNonce } = exchange;
  return joined([domain, prover, clusterId, inviteId, newcomer, member, newcomerNonce, memberNonce]);
}

/** Concatenates the parts with length prefixes, so that different lists never produce the same bytes. */
function joined(parts: readonly (string | Uint8Array)[]): Uint8Array {
  const pieces: Uint8Array[] = [];
  for (const part of parts) {
    const bytes = typeof part === 'string' ? Buffer.from(part, 'utf8') : part;
    const length = Buffer.alloc(4);
    length.writeUInt32BE(bytes.byteLength);
    pieces.push(length, bytes);
  }
  return Buffer.concat(pieces);
}
