/**
 * A link's secret, and the keys that both sides derive from it. This uses pure JavaScript, because `crypto.subtle` is
 * unavailable over HTTP.
 */
import { pureJsCrypto } from '@chainsafe/libp2p-noise';
import { generateKeyPairFromSeed } from '@libp2p/crypto/keys';
import type { PrivateKey } from '@libp2p/interface';

export const secretBytes = 16;

export interface LinkKeys {
  /** Identifies the link, and is sent unencrypted. */
  readonly id: string;
  readonly host: PrivateKey;
  readonly visitor: PrivateKey;
  /** The 32-byte key with which the page encrypts what it stores in the browser. */
  readonly storage: Uint8Array;
}

/** A secret is 128 bits in base64url. It goes in the URL fragment, which browsers never send. */
export function isSecret(text: string): boolean {
  return /^[\w-]{22}$/.test(text);
}

export async function linkKeys(secret: string): Promise<LinkKeys> {
  const id = derive(secret, 'id').subarray(0, 16);
  return {
    id: Array.from(id, (byte) => byte.toString(16).padStart(2, '0')).join(''),
    host: await generateKeyPairFromSeed('Ed25519', derive(secret, 'host')),
    visitor: await generateKeyPairFromSeed('Ed25519', derive(secret, 'visitor')),
    storage: derive(secret, 'storage'),
  };
}

/** Returns 32 bytes of HKDF-SHA256, with the purpose as the salt. */
function derive(secret: string, purpose: string): Uint8Array {
  const encoder = new TextEncoder();
  const [key] = pureJsCrypto.getHKDF(encoder.encode(`raftpad visit 1 ${purpose}`), encoder.encode(secret));
  return key.slice();
}
