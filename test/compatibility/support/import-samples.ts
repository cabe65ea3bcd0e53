/** Sample files to import, and the notes that each release produced from them. Add a file here for every new conversion. */
import { existsSync, readFileSync } from 'node:fs';
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { brotliCompressSync, brotliDecompressSync } from 'node:zlib';
import { zipWithRawNames } from '../../support/members/archives.ts';
import { writeFolder, type FolderContents } from '../../support/members/folders.ts';
import { CallError, type Laptops } from '../../support/members/harness.ts';
import { longTimeout, writeNote } from '../../support/members/notes.ts';
import { fixturePath } from './fixtures.ts';

export interface RecordedImport {
  readonly sample: string;
  readonly folderTags: boolean;
  /** Includes a pre-existing note called `Plan`, so that clashing titles and links get a suffix. */
  readonly notes: readonly { readonly note: string; readonly title: string; readonly text: string }[];
}

export const mark = ' (imported)';

const fileName = 'imports.json.br';
const pixel = Buffer.from(
  'iVBORw0KGgoAAAANSUhEUgAAAAEAAAABCAYAAAAfFcSJAAAADUlEQVR42mNk+M9QDwADhgGAWjR9awAAAABJRU5ErkJggg==',
  'base64',
);
const notionId = (digit: number): string => String(digit).repeat(32);
const hex = (digits: string): Buffer => Buffer.from(digits, 'hex');

const vault: FolderContents = {
  'Plan.md': 'Monday\n',
  'Budget.md': 'Bus: 300\n',
  'map.png': pixel,
  'logo.svg': '<svg xmlns="http://www.w3.org/2000/svg"/>',
  'Offer.pdf': '%PDF-1.7\n',
  'Links/Plain.md': '[the plan](../Plan.md) [[Plan#Day 1|first]] [[Work/Plan]] [gone](Gone.md) ![](../Budget.md)\n',
  'Links/Defined.md':
    'See [the costs][1], [Budget] and ![map][2]\n\n[1]: ../Budget.md\n[Budget]: ../Budget.md\n[2]: ../map.png\n',
  'Links/Html.md':
    '<a href="../Budget.md">the costs</a> <img src="../map.png" width="300"> <video src="../Offer.pdf"></video>\n',
  'Links/Labels.md':
    '[**the** `costs` &amp; [more]](../Budget.md) [*Budget*](../Budget.md) [two\nlines](../Budget.md) [a\\_b](../Budget.md)\n',
  'Links/Nested.md':
    '[![Cover](../map.png)](../Offer.pdf)\n\n[![Cover](../map.png)](../Budget.md)\n\n[<img src="../map.png">](../Budget.md)\n',
  'Links/Web.md': '![](../map.png?raw=true) [costs](../Budget.html) [trips](../Trips/)\n',
  'Links/Sizes.md':
    '![[map.png|300]] ![[map.png|Day 2|300x200]] ![[map.png]]\n\n| a |\n| - |\n| ![[map.png\\|40]] [x](../Budget.md) |\n',
  'Links/Files.md': '![[Offer.pdf]] [offer](../Offer.pdf) [](../Offer.pdf) ![logo](../logo.svg)\n',
  'Links/Properties.md': '---\nup: "[[Plan]]"\ncover: ../map.png\n---\nText\n```\n[code](../Budget.md)\n',
  'Links/Unlinked.md':
    '    [code](../Budget.md)\n\n$[a](../Budget.md)$ %%[remark](../Budget.md)%%\n\n<!-- ![](../map.png) -->\n',
  'Trips/README.md': 'Trips\n',
  'Work/Plan.md': 'Work on Monday\n',
  'Work/Old/Index.md': '[[Plan]] and [the other](../../Plan.md)\n',
  'Notepad.md.txt': 'Saved with Notepad\r\n',
  'Line ends.md': 'one\r\r\ntwo\r\r\n\x1a',
  'Russian.txt': Buffer.concat(
    Array.from({ length: 4 }, () => hex('cfeeebed20e4ebff20efeee5e7e4eae820ede020eceef0e520e820e220e3eef0fb2e0a')),
  ),
  'Empty.md': '',
};

const notion: FolderContents = {
  [`Camp ${notionId(1)}.md`]: `# Camp\n\nTags: C++, road trip, 2024\n\n[Tasks](Tasks%20${notionId(2)}.csv)\n`,
  [`Late ${notionId(4)}.md`]: '\n# A late heading\n\ntags: a,b\n',
  [`Tasks ${notionId(2)}.csv`]: 'Name,Done\nTent,Yes\n',
  [`Tasks ${notionId(2)}/Tent ${notionId(3)}.md`]: '# Tent\n\nDone: Yes\n',
  [`Large ${notionId(5)}.csv`]: `${'a,'.repeat(99)}a\n`.repeat(501),
};

const bear: FolderContents = {
  'Trip.textbundle/text.md': '# Trip\n\n#road trip# [[Gear/Tent]] ![](assets/map.png)\n',
  'Trip.textbundle/assets/map.png': pixel,
  'Gear.textbundle/text.md': '# Gear\n\n## Tent\n',
};

const logseq: FolderContents = {
  'pages/Gear___Tent.md':
    'tags:: camping, road trip\nalias:: Tent\n\n- Two poles\n  id:: 00000000-0000-0000-0000-000000000001\n',
  'pages/short.md': 'title:: A longer title\n\n- [tent](Gear___Tent.md)\n',
  'pages/Outline.org': '* One\n** [[Tent][the tent]]\n',
  'journals/2021_03_22.md': '- [[Tent]] ((00000000-0000-0000-0000-000000000001)) [[short]]\n',
};

/** Each function writes its sample into a folder, and returns the path to import. */
export const samples: Readonly<Record<string, (folder: string) => Promise<string>>> = {
  vault: (folder) => writeFolder(folder, vault),
  notion: (folder) => writeFolder(folder, notion),
  bear: (folder) => writeFolder(folder, bear),
  logseq: (folder) => writeFolder(folder, logseq),
  // Поездка/План, in the code page used by Russian Windows.
  archive: async (folder) => {
    const names = [hex('8faea5a7a4aaa02f8faba0ad'), hex('81eea4a6a5e2')];
    await writeFile(join(folder, 'notes.zip'), await zipWithRawNames(names, 'Поездка, план и бюджет\n'));
    return join(folder, 'notes.zip');
  },
};

/** Imports every supported sample with a release's member. */
export async function recordImports(laptops: Laptops, bundle: string, folder: string): Promise<void> {
  const member = await laptops.start({ name: 'Ana', bundle });
  const recorded: RecordedImport[] = [];
  for (const [sample, write] of Object.entries(samples)) {
    const path = await write(await laptops.folder());
    for (const folderTags of [false, true]) {
      await member.call('create', { clusterName: 'Camp' });
      await writeNote(member, 'Plan', 'Our own plan');
      try {
        await member.call('notes.import', { path, mark, ...(folderTags && { folderTags }), ...longTimeout });
        const lines = (await member.call('notes.list', {})).notes;
        const read = await Promise.all(lines.map(({ note }) => member.call('notes.read', { note })));
        recorded.push({ sample, folderTags, notes: read.map(({ note, title, text }) => ({ note, title, text })) });
      } catch (error) {
        const isUnsupported =
          error instanceof CallError && /unknown-method|invalid-request|file-unreadable/.test(error.code);
        if (!isUnsupported) throw error;
      }
      await member.call('leave', {});
    }
  }
  if (recorded.length > 0) await writeFile(join(folder, fileName), brotliCompressSync(JSON.stringify(recorded)));
}

export function importsOf(release: string): RecordedImport[] {
  const path = fixturePath(release, fileName);
  return existsSync(path) ? (JSON.parse(brotliDecompressSync(readFileSync(path)).toString()) as RecordedImport[]) : [];
}
