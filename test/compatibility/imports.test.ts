/** A script imports the same files before and after an update. */
import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { afterAll, describe, expect, it } from 'vitest';
import { importFolder } from '../../src/import-export/import/note-import.ts';
import { NotesState } from '../../src/notes/state/state-machine.ts';
import { clusterOfOne } from '../support/members/cluster-of-one.ts';
import { Laptops } from '../support/members/harness.ts';
import { releaseNames } from './support/release-names.ts';
import { importsOf, mark, samples, type RecordedImport } from './support/import-samples.ts';

const laptops = new Laptops();
afterAll(() => laptops.close());

// Earlier releases gave imported notes random IDs, which say nothing about their files.
const releases = releaseNames.slice(releaseNames.indexOf('0.5'));

describe.each(releases)('After an import with %s', (release) => {
  const recorded = importsOf(release);

  it.each(recorded)('importing $sample again creates no duplicates (folder tags: $folderTags)', async (earlier) => {
    const path = await samples[earlier.sample]!(await laptops.folder());
    expect(await importAfter(earlier, path)).toEqual([]);
  });

  it("a file is reimported if a word, a link's target or label, or an image has changed", async () => {
    const path = await samples['vault']!(await laptops.folder());
    const change = async (file: string, old: string, changed: string): Promise<void> =>
      writeFile(join(path, file), (await readFile(join(path, file), 'utf8')).replace(old, changed));
    await change('Links/Html.md', 'the costs', 'the price');
    await change('Links/Defined.md', '[1]: ../Budget.md', '[1]: ../Plan.md');
    await change('Links/Labels.md', ' [*Budget', ', [*Budget');
    await change('Links/Sizes.md', '![[map.png]]', '![[logo.svg]]');
    const earlier = recorded.find(({ sample }) => sample === 'vault')!;
    expect(await importAfter(earlier, path)).toEqual(
      ['Defined', 'Html', 'Labels', 'Sizes'].map((title) => title + mark),
    );
  });
});

/** Imports `path` on top of the notes from a recorded import, and returns the titles of the new notes. */
async function importAfter({ notes, folderTags }: RecordedImport, path: string): Promise<readonly string[]> {
  const cluster = clusterOfOne(new NotesState());
  for (const { note, title, text } of notes) {
    await cluster.run({ type: 'create-note', note, title }, '', 0);
    await cluster.parts.documents.edit(note, [{ from: 0, to: 0, insert: text }], null);
  }
  return (await importFolder(cluster, path, { mark, folderTags, timeoutMs: 1, progress: () => undefined })).imported;
}
