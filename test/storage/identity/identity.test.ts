import {
  chmodSync,
  chownSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { IdentityDamagedError, NewerFormatError } from '../../../src/storage/errors.ts';
import { loadIdentity } from '../../../src/storage/identity/identity.ts';

let root: string;
let path: string;
const key = Uint8Array.from({ length: 68 }, (_, i) => i * 3);
const generate = async (): Promise<Uint8Array> => key;
const mustNotGenerate = (): Promise<Uint8Array> => Promise.reject(new Error('A new identity was made'));
const anyKey = (): void => undefined;

beforeEach(() => {
  root = mkdtempSync(join(tmpdir(), 'raftpad-identity-'));
  path = join(root, 'identity.key');
});
afterEach(() => rmSync(root, { recursive: true }));

async function expectRefused(message: RegExp): Promise<void> {
  const before = readFileSync(path);
  const error: unknown = await loadIdentity(path, mustNotGenerate, anyKey).catch((reason: unknown) => reason);
  expect(error).toBeInstanceOf(IdentityDamagedError);
  expect((error as Error).message).toMatch(message);
  expect((error as Error).message).toMatch(/Nothing was changed\. Put the file back/);
  expect(readFileSync(path)).toEqual(before);
  expect(readdirSync(root)).toContain('identity.key');
}

describe("a laptop's identity file", () => {
  it('is created once, and readable only by its owner', { tags: 'posix' }, async () => {
    expect(await loadIdentity(path, generate, anyKey)).toEqual(key);
    expect(statSync(path).mode & 0o777).toBe(0o600);
    expect(readdirSync(root)).toEqual(['identity.key']);
    expect(await loadIdentity(path, mustNotGenerate, anyKey)).toEqual(key);
  });

  it('is not saved if the new key fails its check', async () => {
    const refuse = (): void => {
      throw new Error('no key');
    };
    await expect(loadIdentity(path, generate, refuse)).rejects.toThrow('no key');
    expect(readdirSync(root)).toEqual([]);
  });

  it('is created again after an interrupted first attempt, without leftover files', async () => {
    writeFileSync(`${path}.0123456789ab.tmp`, 'half a key');
    await loadIdentity(path, generate, anyKey);
    expect(readdirSync(root)).toEqual(['identity.key']);
  });

  it('with any flipped bit is rejected and not replaced', async () => {
    await loadIdentity(path, generate, anyKey);
    const sound = readFileSync(path);
    for (let bit = 0; bit < sound.length * 8; bit += 1) {
      const flipped = Buffer.from(sound);
      flipped[bit >> 3]! ^= 1 << (bit & 7);
      writeFileSync(path, flipped);
      const error: unknown = await loadIdentity(path, mustNotGenerate, anyKey).catch((reason: unknown) => reason);
      // A flipped version number looks like a newer format, which is also rejected.
      expect(error instanceof IdentityDamagedError || error instanceof NewerFormatError).toBe(true);
      expect(readFileSync(path)).toEqual(flipped);
    }
  });

  it.each(['', 'garbage', 'raftpad identity 1\n', `raftpad identity 1\n\n${'0'.repeat(64)}\n`])(
    'containing %j is rejected',
    async (content) => {
      writeFileSync(path, content, { mode: 0o600 });
      await expectRefused(content === '' ? /the file is empty/ : /checksum/);
    },
  );

  it('that is incomplete is rejected', async () => {
    await loadIdentity(path, generate, anyKey);
    writeFileSync(path, readFileSync(path).subarray(0, 60));
    await expectRefused(/checksum/);
  });

  it('with an invalid key is rejected with the reason', async () => {
    await loadIdentity(path, generate, anyKey);
    const check = (): Promise<void> => Promise.reject(new Error('unknown key type'));
    await expect(loadIdentity(path, mustNotGenerate, check)).rejects.toThrow(/not valid \(unknown key type\)/);
  });

  it('from a newer Raftpad is not reported as damaged', async () => {
    writeFileSync(path, 'raftpad identity 2\nwhatever\n', { mode: 0o600 });
    await expect(loadIdentity(path, mustNotGenerate, anyKey)).rejects.toThrow(NewerFormatError);
  });

  it('is made private if other accounts can read it', { tags: 'posix' }, async () => {
    await loadIdentity(path, generate, anyKey);
    chmodSync(path, 0o644);
    expect(await loadIdentity(path, mustNotGenerate, anyKey)).toEqual(key);
    expect(statSync(path).mode & 0o777).toBe(0o600);
  });

  it('owned by another account is rejected if others can read it', { tags: 'root' }, async () => {
    await loadIdentity(path, generate, anyKey);
    chmodSync(path, 0o644);
    chownSync(path, 12345, 12345);
    await expect(loadIdentity(path, mustNotGenerate, anyKey)).rejects.toThrow('Make this account its owner');
    expect(statSync(path).mode & 0o777).toBe(0o644);
  });

  it('that is a dangling symlink is not treated as missing', { tags: 'posix' }, async () => {
    symlinkSync(join(root, 'elsewhere'), path);
    await expect(loadIdentity(path, mustNotGenerate, anyKey)).rejects.toThrow(IdentityDamagedError);
  });
});
