import { expect, it } from 'vitest';
import { replaceUuid } from '../../build/installers/mach-o.ts';

const arm64 = 0x0100000c;
const x64 = 0x01000007;
const uuidAt = 56;

/** Builds a minimal Mach-O file: a header, a 16-byte load command, the UUID command and some code. */
function executable(processor: number, uuidFilling: number, secondCommand = 0x1b): Buffer {
  const words = [0xfeedfacf, processor, 0, 2, 2, 40, 0, 0, ...[0x2a, 16, 0, 0], ...[secondCommand, 24]];
  return Buffer.concat([
    Buffer.from(Uint32Array.from(words).buffer),
    Buffer.alloc(16, uuidFilling),
    Buffer.from('code'),
  ]);
}

function newUuid(file: Buffer, appId: string): string {
  replaceUuid(file, appId);
  return file.toString('hex', uuidAt, uuidAt + 16);
}

it("the Mac app's UUID depends on the app and architecture, but not on the Electron version", () => {
  const own = newUuid(executable(arm64, 1), 'raftpad');
  expect(own).toMatch(/^.{12}8.{3}[89ab]/);
  expect(newUuid(executable(arm64, 2), 'raftpad')).toBe(own);
  expect(newUuid(executable(x64, 1), 'raftpad')).not.toBe(own);
  expect(newUuid(executable(arm64, 1), 'other')).not.toBe(own);
});

it('replacing the UUID changes no other byte of the executable', () => {
  const file = executable(arm64, 1);
  replaceUuid(file, 'raftpad');
  expect(file.fill(1, uuidAt, uuidAt + 16)).toEqual(executable(arm64, 1));
});

it('a file that is not Mach-O, or has no UUID, fails the build', () => {
  expect(() => replaceUuid(Buffer.alloc(100), 'raftpad')).toThrow(/no 64-bit Mach-O/);
  expect(() => replaceUuid(executable(arm64, 1, 0x2a), 'raftpad')).toThrow(/no UUID/);
});
