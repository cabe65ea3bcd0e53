import { execFileSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { expect, it } from 'vitest';
import { Random } from '../../../src/simulation/shared/random.ts';
import { applySnapshotChanges, changesSince } from '../../../src/storage/snapshot/snapshot-changes.ts';

const noise = (seed: string, outputLength: number): Buffer =>
  createHash('shake256', { outputLength }).update(seed).digest();
const inChunks = (bytes: Buffer, size: number): Buffer[] =>
  Array.from({ length: Math.ceil(bytes.length / size) }, (_, number) =>
    bytes.subarray(number * size, (number + 1) * size),
  );

const base = noise('base', 500_000);

function changesTo(later: Buffer): Buffer {
  return Buffer.concat([...changesSince(base, inChunks(later, 7_001))]);
}

it.each([
  ['nothing', base, 8],
  ['an insertion', Buffer.concat([base.subarray(0, 9_000), noise('new', 7), base.subarray(9_000)]), 40],
  ['a move', Buffer.concat([base.subarray(300_000), base.subarray(0, 300_000)]), 60],
  ['deleting everything', Buffer.alloc(0), 16],
  ['replacing everything', noise('other', 50_000), 51_000],
])('the changes for %s give the later snapshot, and are small', (_what, later, maxBytes) => {
  const changes = changesTo(later);
  expect(applySnapshotChanges(base, changes, Infinity)?.equals(later)).toBe(true);
  expect(changes.length).toBeLessThanOrEqual(maxBytes);
});

it('changes are rejected if they are cut short, need a longer base, or give too much', () => {
  const changes = changesTo(Buffer.concat([base, noise('end', 100)]));
  expect(applySnapshotChanges(base, changes.subarray(0, -1), Infinity)).toBeNull();
  expect(applySnapshotChanges(base.subarray(0, 1_000), changes, Infinity)).toBeNull();
  expect(applySnapshotChanges(base, changes, base.length)).toBeNull();
});

it('millions of tiny steps, which compress to almost nothing, do not exhaust the heap', () => {
  const source = new URL('../../../src/storage/snapshot/snapshot-changes.ts', import.meta.url);
  const script = `
    const { applySnapshotChanges } = await import(${JSON.stringify(source)});
    const copyFirstByte = Buffer.from([0, 0, 0, 0, 1, 0, 0, 0]);
    process.stdout.write(String(applySnapshotChanges(Buffer.from('a'), Buffer.alloc(16e6, copyFirstByte), Infinity).length));`;
  const output = execFileSync(process.execPath, ['--max-old-space-size=64', '--input-type=module', '--eval', script]);
  expect(output.toString()).toBe('2000000');
});

it('any mix of repeated, moved and new pieces is reproduced', () => {
  const random = new Random(1);
  for (let round = 0; round < 200; round += 1) {
    const piece = (): Buffer =>
      [Buffer.alloc(random.below(3_000)), noise(`${random.below(9)}`, random.below(3_000))][random.below(2)]!;
    const [earlier, later] = [0, 1].map(() => Buffer.concat(Array.from({ length: random.below(8) }, piece))) as [
      Buffer,
      Buffer,
    ];
    const changes = Buffer.concat([...changesSince(earlier, inChunks(later, 1 + random.below(5_000)))]);
    expect(applySnapshotChanges(earlier, changes, Infinity)?.equals(later), `round ${round}`).toBe(true);
  }
});
