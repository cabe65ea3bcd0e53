/** The secret of a link, and all that both sides derive from it. Browsers offer no `crypto.subtle` over http, so the code is pure. */
import { pureJsCrypto } from '@chainsafe/libp2p-noise';
import { generateKeyPairFromSeed } from '@libp2p/crypto/keys';
import type { PrivateKey } from '@libp2p/interface';

export const secretBytes = 16;

export interface LinkKeys {
  /** Names the link in clear text. */
  readonly id: string;
  readonly host: PrivateKey;
  readonly visitor: PrivateKey;
  /** 32 bytes. The page encrypts with this key what it keeps in the browser. */
  readonly storage: Uint8Array;
}

/** A secret is 128 bits in base64url. It follows the `#` of a link, so a browser never sends it. */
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
