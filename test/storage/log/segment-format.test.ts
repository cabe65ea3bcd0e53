import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { mask, padByte, padOf } from '../../../src/storage/log/segment-format.ts';

it('masking XORs each byte with the pad byte for its file offset, and leaves the surrounding bytes unchanged', async () => {
  const contents = fc.uint8Array({ maxLength: 1_100, size: 'max' });
  await fc.assert(
    fc.property(contents, fc.nat(1_000), fc.integer(), (content, offsetWords, salt) => {
      const offset = 4 * offsetWords;
      const pad = padOf(salt);
      const margin = [1, 2, 3, 4];
      const buffer = Uint8Array.from([...margin, ...content, ...margin]);
      mask(buffer.subarray(margin.length, -margin.length), offset, pad);
      const expected = content.map((byte, at) => byte ^ padByte(pad, offset + at));
      expect([...buffer]).toEqual([...margin, ...expected, ...margin]);
    }),
  );
});
