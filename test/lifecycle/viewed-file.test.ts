import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { afterEach, expect, it } from 'vitest';
import { withViewedTexts } from '../../src/api/notes/viewed-limits.ts';
import { Laptops } from '../support/members/harness.ts';
import { writeNote } from '../support/members/notes.ts';

const laptops = new Laptops();
afterEach(() => laptops.close());

it("a note's last viewed text survives a crash and moving to the bin, but not emptying the bin or leaving the group", async () => {
  let ana = (await laptops.cluster('Ana'))[0]!;
  const bank = { note: await writeNote(ana, 'Bank', 'a'), text: 'PIN 4711' };
  const trip = { note: await writeNote(ana, 'Trip', 'b'), text: 'Tents' };
  const stored = () => readFile(join(ana.dataDirectory, 'viewed', 'texts.json'), 'utf8');
  await ana.call('viewed.write', { texts: [bank, trip] });
  await ana.call('notes.delete', { note: bank.note });
  await ana.end('SIGKILL');
  ana = await laptops.restart(ana);
  expect(await ana.call('viewed.read', {})).toEqual({ texts: [bank, trip] });

  await ana.call('bin.empty', {});
  await expect.poll(stored).not.toContain('PIN');
  await ana.call('viewed.write', { texts: [bank] });
  expect(JSON.parse(await stored())).toMatchObject({ texts: [trip] });

  await ana.call('leave', { force: true });
  await expect.poll(stored).not.toContain('Tents');
});

it('at most the fifty most recently viewed texts are kept, within a total size limit', () => {
  const texts = Array.from({ length: 51 }, (_, note) => ({ note: String(note), text: 'text' }));
  expect(withViewedTexts(texts, [texts[0]!])).toEqual([...texts.slice(2), texts[0]]);
  const long = { note: 'long', text: 'x'.repeat(999_995) };
  expect(withViewedTexts(texts, [long]).map(({ note }) => note)).toEqual(['50', 'long']);
});
