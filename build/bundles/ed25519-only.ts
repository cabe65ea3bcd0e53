import type { Plugin } from 'vite';

/**
 * Leaves out libp2p's other kinds of key. Both ends of a visit derive Ed25519 keys from the link's secret, so a
 * handshake with any other key fails anyway.
 */
export function ed25519Only(): Plugin {
  return {
    name: 'ed25519-only',
    enforce: 'pre',
    transform: {
      filter: { id: '**/@libp2p/crypto/dist/src/keys/{ecdsa,rsa,secp256k1}/utils.js' },
      handler(source) {
        const names = Array.from(source.matchAll(/^export (?:async )?function (\w+)/gm), ([, name]) => name);
        const code = `function refuse() { throw new Error('Only Ed25519 keys are supported.'); }
          export { ${names.map((name) => `refuse as ${name}`).join()} };`;
        return { code, map: null };
      },
    },
  };
}
