/**
 * Encrypts large messages of noise with Node's ChaCha20-Poly1305, as libp2p does, but prepares each key only once. Node 26
 * needs 45 µs to start a cipher from the bytes of a key, and 4 µs from a `KeyObject`. Without this, the main thread of a follower needs 18 %
 * more time (`bench commit`, 512 writes in flight).
 */
import { createCipheriv, createDecipheriv, createSecretKey, getCiphers, type KeyObject } from 'node:crypto';
import type { Uint8ArrayList } from 'uint8arraylist';

type NoiseBytes = Uint8Array | Uint8ArrayList;
type CipherFunction = (
  text: NoiseBytes,
  nonce: Uint8Array,
  ad: Uint8Array,
  key: Uint8Array,
  into?: Uint8Array,
) => NoiseBytes;

/** Internals of noise. `ad` is data that is authenticated, but not encrypted. */
export interface NoiseCipher {
  encrypt: CipherFunction;
  decrypt: CipherFunction;
}

const algorithm = 'chacha20-poly1305';
const authTagLength = 16;
/** Below this size, the WebAssembly of noise is faster. */
const largeBytes = 1_200;

export function reuseKeys(cipher: NoiseCipher): void {
  // Electron lacks the algorithm, and always uses WebAssembly.
  if (!getCiphers().includes(algorithm)) return;
  const { encrypt, decrypt } = cipher;
  cipher.encrypt = (text, ...rest) => (text.byteLength < largeBytes ? encrypt : encryptLarge)(text, ...rest);
  cipher.decrypt = (text, ...rest) => (text.byteLength < largeBytes ? decrypt : decryptLarge)(text, ...rest);
}

export function isNoiseCipher(cipher: unknown): cipher is NoiseCipher {
  return typeof cipher === 'object' && cipher !== null && 'encrypt' in cipher && 'decrypt' in cipher;
}

const encryptLarge: CipherFunction = (plaintext, nonce, ad, key) => {
  const cipher = createCipheriv(algorithm, prepared(key), nonce, { authTagLength });
  cipher.setAAD(ad, { plaintextLength: plaintext.byteLength });
  const parts = plaintext instanceof Uint8Array ? [plaintext] : [...plaintext];
  return Buffer.concat([...parts.map((part) => cipher.update(part)), cipher.final(), cipher.getAuthTag()]);
};

/** Throws if the message was changed. */
const decryptLarge: CipherFunction = (ciphertext, nonce, ad, key) => {
  const plaintextLength = ciphertext.byteLength - authTagLength;
  const decipher = createDecipheriv(algorithm, prepared(key), nonce, { authTagLength });
  decipher.setAAD(ad, { plaintextLength });
  decipher.setAuthTag(ciphertext.subarray(plaintextLength));
  const plaintext = decipher.update(ciphertext.subarray(0, plaintextLength));
  decipher.final();
  return plaintext;
};

const preparedKeys = new WeakMap<Uint8Array, KeyObject>();

function prepared(key: Uint8Array): KeyObject {
  const keyObject = preparedKeys.get(key) ?? createSecretKey(key);
  preparedKeys.set(key, keyObject);
  return keyObject;
}
