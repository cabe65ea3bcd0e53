import { execFileSync } from 'node:child_process';
import { mkdtemp, rm, symlink, truncate } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { identifyImage } from '../../../src/member/attachments/identify-image.ts';
import { ApiError } from '../../../src/member/errors.ts';
import { FolderNotes } from '../../../src/member/folders/folder-notes.ts';
import { referencesIn } from '../../../src/member/folders/references.ts';
import { tagsAndLinksOf } from '../../../src/notes/text/tags-and-links.ts';
import { icon, iconAddress, writeFolder, type FolderContents } from '../support/folders.ts';

let parent: string;
beforeEach(async () => {
  parent = await mkdtemp(join(tmpdir(), 'raftpad-import-'));
});
afterEach(() => rm(parent, { recursive: true, force: true }));

async function convert(files: FolderContents, add = async (bytes: Uint8Array) => (await identifyImage(bytes)).name) {
  const path = await writeFolder(join(parent, 'vault'), files);
  const folder = await FolderNotes.read(path, { add });
  const notes: Record<string, string | null> = {};
  for (const [file, title] of folder.titles) notes[title] = await folder.textOf(file);
  const { images, remarks } = folder.finish();
  return { notes, images, remarks: remarks.map((remark) => Object.values(remark).join(' ')).sort() };
}

describe('An imported folder', () => {
  it('from Obsidian keeps working links and code, and gets unique titles', async () => {
    const kept =
      '---\ntitle: Another\n---\n[[plan#Day 1|the plan]] ![[Plan]] [[Later]] `![[map.png]]`\n```\n![](map.png)\n```\n';
    const result = await convert({
      'Home.md': `${kept}[[Work/Plan|work]] [[Plan.md]] ![[Map.png|300]] ![x](<Files/map.png> "Map") ![[a.pdf]]`,
      'Plan.md': '| [start](Home.md#Day%201) | ![](https://example.com/map.png) |\n\n[m]: Files/map.png',
      'Work/Plan.md': '[[Cafe\u0301]]',
      'Cafe\u0301.md': '',
      'Files/map.png': icon,
      'Files/a.pdf': '%PDF',
      '.obsidian/app.json': '{}',
    });
    expect(result).toEqual({
      notes: {
        Home: `${kept}[[Plan (Work)|work]] [[Plan]] ![Map](${iconAddress}) ![x](${iconAddress} "Map") ![[a.pdf]]`,
        Plan: `| [[Home#Day 1\\|start]] | ![](https://example.com/map.png) |\n\n[m]: ${iconAddress}`,
        'Plan (Work)': '[[Cafe\u0301]]',
        Café: '',
      },
      images: 1,
      remarks: [
        'converted Home.md',
        'converted Plan.md',
        'hidden .obsidian',
        'missing-target Home.md Later',
        'other-file Files/a.pdf',
        'renamed Work/Plan.md Plan (Work)',
      ],
    });
  });

  it('keeps its front matter', async () => {
    const text = '---\ncover: "[[map.png]]"\nup: "[[Work/Plan]]"\n---\n';
    const { notes, remarks } = await convert({ 'Work/Plan.md': text, 'map.png': icon });
    expect({ notes, remarks }).toEqual({ notes: { Plan: text }, remarks: ['other-file map.png'] });
  });

  it('gives its texts although the space for images is full', async () => {
    const add = () => Promise.reject(new ApiError('images-full', 'No space.'));
    expect(await convert({ 'Map.md': '![[map.png]]', 'map.png': icon }, add)).toEqual({
      notes: { Map: '![[map.png]]' },
      images: 0,
      remarks: ['images-full map.png'],
    });
  });

  it('from Joplin gets whole titles, tags and resized images', async () => {
    const head = "---\ntitle: 'Bo''s trip: why?'\nupdated: 2024-05-01 16:54:00Z\ntags:\n  - road trip\n---\n\n";
    const long = 'A title that is much longer than the fifty characters of a file name';
    const longHead = `---\ntitle: >-\n  ${long.replace(' of ', '\n  of ')}\n---\n`;
    const { notes, remarks } = await convert({
      'Travel/Bo_s trip_ why_.md': `${head}[<img width="32" src="../_resources/a1.png" alt="map"/>](https://example.com)`,
      [`Work/${long.slice(0, 50)}.md`]: `${longHead}[trip](../Travel/Bo_s%20trip_%20why_.md) [![a](../_resources/a1.png)](https://example.com)`,
      '_resources/a1.png': icon,
    });
    expect(notes).toEqual({
      "Bo's trip: why?": `${head}[![map](${iconAddress})](https://example.com)`,
      [long]: `${longHead}[[Bo's trip: why?|trip]] [![a](${iconAddress})](https://example.com)`,
    });
    expect(tagsAndLinksOf(notes["Bo's trip: why?"]!).tags).toEqual(['road-trip']);
    expect(remarks).toEqual(['converted Travel/Bo_s trip_ why_.md', `converted Work/${long.slice(0, 50)}.md`]);
  });

  it('from Notion loses the IDs in titles and links', async () => {
    const id = '0123456789abcdef'.repeat(2);
    const wiki = `Wiki (draft) ${id}`;
    const page = `${wiki}/计划 A B ${id}.md`;
    const { notes, remarks } = await convert({
      [`${wiki}.md`]: `# Wiki (draft)\n\n[[计划] A/B](${encodeURI(page)})\n\n![Untitled](${encodeURI(wiki)}/Untitled%201.png)`,
      [page]: '# [计划] A/B\n\nOwner: Bo\nTags: Travel, Team event\n\nTags: not these',
      [`${wiki}/Untitled 1.png`]: icon,
      'Tasks_all.csv': 'Name',
    });
    expect(notes).toEqual({
      'Wiki (draft)': `# Wiki (draft)\n\n[[［计划］ A/B]]\n\n![Untitled](${iconAddress})`,
      '[计划] A/B': '# [计划] A/B\n\nOwner: Bo\nTags: #Travel #Team-event\n\nTags: not these',
    });
    expect(remarks).toEqual([`converted ${wiki}.md`, `converted ${page}`, 'other-file Tasks_all.csv']);
  });

  it('may have other encodings and line endings', async () => {
    const { notes, remarks } = await convert({
      'a.MD': '\ufeffone\r\ntwo\rthree \u001b[0m',
      'b.txt': Buffer.from('\ufeff帐篷', 'utf16le'),
      'c.md': Buffer.from('d6d0cec4', 'hex'),
      'd.md': Buffer.from('caf\xe9 \x80', 'latin1'),
      'e.md': icon,
    });
    expect(notes).toEqual({ a: 'one\ntwo\nthree \u001b[0m', b: '帐篷', c: '中文', d: 'café €' });
    expect(remarks).toEqual([
      ...['a.MD', 'b.txt', 'c.md', 'd.md'].map((file) => `converted ${file}`),
      'not-text e.md',
      'other-encoding b.txt',
      'other-encoding c.md',
      'other-encoding d.md',
    ]);
  });

  it('cannot make the import read other folders, pipes or huge files', async () => {
    await writeFolder(parent, {
      'secret.png': icon,
      'secret.md': 'secret',
      'vault/huge.md': '',
      'vault/huge.png': icon,
    });
    await symlink(parent, join(parent, 'vault/up'));
    await symlink(join(parent, 'secret.md'), join(parent, 'vault/link.md'));
    for (const file of ['huge.md', 'huge.png']) await truncate(join(parent, 'vault', file), 2 ** 33);
    execFileSync('mkfifo', [join(parent, 'vault/pipe.md')]);
    const outside = ['..', '%2e%2e', 'up', parent, `file://${parent}`].map((folder) => `![](${folder}/secret.png)`);
    const text = `${outside.join(' ')} ![[../secret.png]] ![](huge.png) ![](svg.png) ![](%)`;
    const { notes, images, remarks } = await convert({
      'two\nlines.md': text,
      'svg.png': '<svg/>',
      'long.md': 'x'.repeat(1_000_001),
    });
    expect({ notes, images }).toEqual({ notes: { 'two lines': text }, images: 0 });
    expect(remarks.filter((remark) => !remark.startsWith('missing-target'))).toEqual([
      'image-rejected huge.png',
      'image-rejected svg.png',
      'other-file pipe.md',
      'symbolic-link link.md',
      'symbolic-link up',
      'too-long huge.md',
      'too-long long.md',
    ]);
  });

  it.each(['[', '[a](', '[[a]', '[a](()', '<img ', '` ``', '[a](b "'])(
    'is scanned quickly with a megabyte of %s',
    (part) => {
      const before = process.cpuUsage();
      expect([...referencesIn(part.repeat(1_000_000 / part.length))]).toEqual([]);
      // Quadratic work would take minutes.
      expect(process.cpuUsage(before).user).toBeLessThan(5_000_000);
    },
  );
});
