import { randomBytes } from 'node:crypto';
import { pureJsCrypto } from '@chainsafe/libp2p-noise';
import { Uint8ArrayList } from 'uint8arraylist';
import { expect, test } from 'vitest';
import { reuseKeys, type NoiseCipher } from '../../../src/network/transport/noise-cipher.ts';

const original: NoiseCipher = {
  encrypt: (text, nonce, ad, key) => pureJsCrypto.chaCha20Poly1305Encrypt(text.subarray(), nonce, ad, key).subarray(),
  decrypt: (text, nonce, ad, key) => pureJsCrypto.chaCha20Poly1305Decrypt(text.subarray(), nonce, ad, key).subarray(),
};
const patched = { ...original };
reuseKeys(patched);

const hex = (bytes: Uint8Array | Uint8ArrayList): string => Buffer.from(bytes.subarray()).toString('hex');

test.each([1, 1_183, 1_184, 1_199, 1_200, 65_519])(
  'a message of %i bytes is the same as in noise, with each key',
  (size) => {
    const keys = [randomBytes(32), randomBytes(32)];
    for (const key of [...keys, ...keys]) {
      const [text, nonce, ad] = [randomBytes(size), randomBytes(12), randomBytes(size % 2)];
      const sealed = original.encrypt(text, nonce, ad, key);
      const inPieces = new Uint8ArrayList(text.subarray(0, 12), text.subarray(12));
      for (const given of [text, inPieces]) expect(hex(patched.encrypt(given, nonce, ad, key))).toBe(hex(sealed));
      expect(hex(patched.decrypt(sealed, nonce, ad, key))).toBe(hex(text));
    }
  },
);

test.each([0, 2_015])('a large message with a change at byte %i is rejected', (at) => {
  const [key, nonce, ad] = [randomBytes(32), randomBytes(12), new Uint8Array(0)];
  const sealed = patched.encrypt(randomBytes(2_000), nonce, ad, key).subarray();
  sealed[at]! ^= 1;
  expect(() => patched.decrypt(sealed, nonce, ad, key)).toThrow('unable to authenticate');
});
