import jsQR from 'jsqr';
import { afterAll, beforeAll, beforeEach, describe, expect, it } from 'vitest';
import { Laptops, type MemberProcess } from '../member/support/harness.ts';
import { writeNote } from '../member/support/notes.ts';
import { Shell } from './support/shell.ts';

const laptops = new Laptops();
let shelf: MemberProcess;
let shell: Shell;

beforeAll(async () => {
  [shelf] = (await laptops.cluster('Shelf')) as [MemberProcess];
  shell = Shell.of(shelf);
  await writeNote(shelf, 'Shopping', 'Milk #home/food');
});
beforeEach(async () => {
  for (const { visit } of (await shelf.call('visits.list', {})).visits) await shelf.call('visits.end', { visit });
});
afterAll(() => laptops.close());

/** Reads the code as a camera reads a dark terminal: a character is two pixels high, and its blocks are light. */
function scan(output: string): string | undefined {
  const scale = 4;
  const lines = output.split('\n').filter((line) => line.startsWith('█') || line.startsWith('▀'));
  const [width, height] = [lines[0]!.length * scale, 2 * lines.length * scale];
  const pixels = new Uint8ClampedArray(4 * width * height).map((_, at) => {
    const [x, y] = [Math.floor(((at >> 2) % width) / scale), Math.floor((at >> 2) / width / scale)];
    return (y % 2 === 0 ? '█▀' : '█▄').includes(lines[y >> 1]![x]!) || at % 4 === 3 ? 255 : 0;
  });
  return jsQR(pixels, width, height, { inversionAttempts: 'dontInvert' })?.data;
}

describe('raftpad share', () => {
  it('prints a link, its QR code and what it gives away', async () => {
    const { stdout, stderr } = await shell.run('share', 'shopping', '--write', '--for', 'day');
    const [link] = (await shelf.call('visits.list', {})).visits;
    expect([link!.access, link!.expiresAtMs - link!.createdAtMs]).toEqual(['write', 86_400_000]);
    expect(stdout).toBe(`${link!.urls[0]}\n`);
    expect(scan(stderr)).toBe(link!.urls[0]);
    expect(stderr).toMatch(/can read and change this note[^]*tampers with this network[^]*under the name Shelf/);
  });

  it.each([
    [[], 64, 'Name one of'],
    [['Shopping', '--all'], 64, 'Name one of'],
    [['--all', '--for', 'month'], 64, 'hour, day or week'],
    [['--tag', ''], 64, 'tag'],
    [['Shoping'], 66, 'No note has the title'],
    [['--end', 'nothing'], 66, 'No link has the ID'],
  ])('shares nothing for %j', async (args, status, words) => {
    expect(await shell.run('share', ...args)).toMatchObject({ status, stderr: expect.stringContaining(words) });
    expect((await shelf.call('visits.list', {})).visits).toEqual([]);
  });
});
