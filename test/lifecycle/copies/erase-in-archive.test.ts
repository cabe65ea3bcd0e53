import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, expect, it } from 'vitest';
import { saveErasures } from '../../../src/lifecycle/copies/archive-contents.ts';
import { eraseInArchive } from '../../../src/lifecycle/copies/erase-in-archive.ts';
import { systemStorage } from '../../../src/storage/data-directory.ts';
import { startFromFixture } from '../../compatibility/support/fixtures.ts';
import { releaseNames } from '../../compatibility/support/release-names.ts';
import { Laptops } from '../../support/members/harness.ts';

let laptops = new Laptops();
afterEach(async () => {
  await laptops.close();
  laptops = new Laptops();
});

it.each(releaseNames)(
  'an archive of release %s keeps its notes when it is rewritten, until they are erased',
  async (release) => {
    const eli = await startFromFixture(laptops, release, 'alone');
    const { copy, keptIn } = (await eli.call('copies.list', {})).copies[0]!;
    const place = { keptIn, notesIn: keptIn };
    const { notes } = await eli.call('copies.open', { copy });
    const { note } = notes[0]!;
    const content = await eli.call('copies.read', { copy, note });

    // Each archive has a single note, so resume the erasure of another one.
    await saveErasures(keptIn, { notes: ['other'], isCompacted: false, applied: '' }, systemStorage.files);
    await eraseInArchive(place, ['other'], systemStorage);
    expect(existsSync(join(keptIn, 'log'))).toBe(false);
    expect(await eli.call('copies.open', { copy })).toMatchObject({ notes, missing: [] });
    expect(await eli.call('copies.read', { copy, note })).toEqual(content);

    await eraseInArchive(place, ['other', note], systemStorage);
    expect(await eli.call('copies.open', { copy })).toMatchObject({ notes: [], missing: [] });
  },
);
