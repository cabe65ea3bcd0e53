import { randomBytes } from 'node:crypto';
import { describe, expect, test } from 'vitest';
import {
  commitmentTo,
  isCommittedTo,
  joinCode,
  type JoinParties,
} from '../../../src/network/join/verification-code.ts';
import { nonceBytes } from '../../../src/network/codec/frame-codec.ts';
import { asMemberId } from '../../../src/raft/types.ts';

const [ana, bo, eve] = ['Ana', 'Bo', 'Eve'].map(asMemberId) as [never, never, never];
const parties: JoinParties = { clusterId: 'c1', asker: bo, member: ana };
const nonce = (seed: number): Uint8Array => {
  const bytes = new Uint8Array(nonceBytes);
  new DataView(bytes.buffer).setUint32(0, seed);
  return bytes;
};
const nonces = { asker: nonce(1), member: nonce(2) };

describe('the verification digits', () => {
  test('match fixed six-digit test vectors, because other apps must compute the same ones', () => {
    expect(joinCode(parties, nonces)).toBe('209623');
    expect(joinCode(parties, { asker: nonce(20), member: nonce(7) })).toBe('472971');
  });

  test('change if the cluster, the laptops, their roles or the nonces change', () => {
    const others = [
      joinCode({ ...parties, clusterId: 'c2' }, nonces),
      joinCode({ ...parties, asker: eve }, nonces),
      joinCode({ ...parties, member: eve }, nonces),
      joinCode({ ...parties, asker: ana, member: bo }, nonces),
      joinCode(parties, { ...nonces, asker: nonce(3) }),
      joinCode(parties, { ...nonces, member: nonce(3) }),
      joinCode(parties, { asker: nonces.member, member: nonces.asker }),
    ];
    expect(new Set([joinCode(parties, nonces), ...others]).size).toBe(others.length + 1);
  });

  test('are evenly distributed', () => {
    const rounds = 10_000;
    const tenths = Array<number>(10).fill(0);
    for (let seed = 0; seed < rounds; seed += 1) {
      const code = joinCode(parties, { asker: nonce(seed), member: nonce(0) });
      expect(code).toMatch(/^[0-9]{6}$/);
      tenths[Number(code[0])]! += 1;
    }
    // A chi-squared test with nine degrees of freedom: random nonces would exceed 40 less than once in 100,000 runs.
    // These nonces are fixed.
    const expected = rounds / 10;
    const chiSquare = tenths.reduce((sum, count) => sum + (count - expected) ** 2 / expected, 0);
    expect(chiSquare).toBeLessThan(40);
  });
});

describe('a commitment', () => {
  test('matches only its own nonce, side and laptops', () => {
    const secret = randomBytes(nonceBytes);
    const commitment = commitmentTo(secret, 'asker', parties);
    expect(isCommittedTo(commitment, secret, 'asker', parties)).toBe(true);
    expect(isCommittedTo(commitment, nonce(1), 'asker', parties)).toBe(false);
    expect(isCommittedTo(commitment, secret, 'member', parties)).toBe(false);
    expect(isCommittedTo(commitment, secret, 'asker', { ...parties, member: eve })).toBe(false);
    expect(isCommittedTo(commitment, secret, 'asker', { ...parties, clusterId: 'c2' })).toBe(false);
    expect(isCommittedTo(commitment.subarray(1), secret, 'asker', parties)).toBe(false);
  });
});

/**
 * Eve relays Bo's request to Ana. She completes the exchange with Ana first and knows the digits on Ana's screen. After Bo
 * revealed his nonce, she searches for a nonce that gives the same digits on Bo's screen.
 */
function eveInBetween({ commitments }: { readonly commitments: boolean }): { readonly fooled: boolean; tries: number } {
  const onAnasScreen = joinCode({ ...parties, asker: eve }, { asker: nonce(100), member: nonce(200) });
  const withBo: JoinParties = { ...parties, member: eve };
  const bosNonce = nonce(1051);
  const committed = commitmentTo(nonce(0), 'member', withBo);
  // Bo's nonce is chosen so that Eve succeeds quickly. Otherwise she would need about a million attempts, which takes a
  // few seconds.
  for (let tries = 1; ; tries += 1) {
    const found = nonce(tries);
    if (joinCode(withBo, { asker: bosNonce, member: found }) !== onAnasScreen) continue;
    return { fooled: !commitments || isCommittedTo(committed, found, 'member', withBo), tries };
  }
}

describe('a machine in the middle', () => {
  test('could make the digits match if there were no commitments', () => {
    expect(eveInBetween({ commitments: false })).toMatchObject({ fooled: true });
  });

  test('cannot use a nonce that makes the digits match, because it has already committed to another', () => {
    expect(eveInBetween({ commitments: true })).toMatchObject({ fooled: false });
  });
});
