import { execFileSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { mkdtemp, rm, symlink, truncate } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { FolderNotes } from '../../../src/import-export/import/folder-notes.ts';
import { openSource } from '../../../src/import-export/import/sources/open-source.ts';
import { fileReferencesIn } from '../../../src/import-export/shared/references.ts';
import { tagsAndLinksOf } from '../../../src/markdown/note-contents.ts';
import { identifyFile } from '../../../src/notebook/attachments/identify-image.ts';
import { ApiError } from '../../../src/rpc/errors.ts';
import { convertedNotes } from '../../support/members/converted-notes.ts';
import { icon, iconAddress, writeFolder, type FolderContents } from '../../support/members/folders.ts';

let parent: string;
beforeEach(async () => {
  parent = await mkdtemp(join(tmpdir(), 'raftpad-import-'));
});
afterEach(() => rm(parent, { recursive: true, force: true }));

const addressOf = (content: string, type: string): string =>
  `attachments/${createHash('sha256').update(content).digest('hex')}.${type}`;

async function convert(files: FolderContents, add?: Parameters<typeof convertedNotes>[1]) {
  return convertedNotes(await writeFolder(join(parent, 'vault'), files), add);
}

describe('An imported folder', () => {
  it('from Obsidian keeps working links and code, and gets unique titles', async () => {
    const kept =
      '---\ntitle: Another\n---\n[[plan#Day 1|the plan]] ![[Plan]] [[Later]] `![[map.png]]`\n```\n![](map.png)\n```\n';
    const result = await convert({
      'Home.md': `${kept}[[Work/Plan|work]] [[Plan.md]] ![[Map.png|300]] ![x](<Files/map.png> "Map") ![[a.pdf]]`,
      'Plan.md': '| [start](Home.md#Day%201) | ![](https://example.com/map.png) |\n|-|-|\n\n[m]: Files/map.png',
      'Work/Plan.md': '[[Cafe\u0301]]',
      'Cafe\u0301.md': '',
      'Files/map.png': icon,
      'Files/a.pdf': '%PDF',
      'Files/unused.pdf': '%PDF',
      '.obsidian/app.json': '{}',
    });
    expect(result).toEqual({
      notes: {
        Home: `${kept}[[Plan (Work)|work]] [[Plan]] ![Map|300](${iconAddress}) ![x](${iconAddress} "Map") [a.pdf](${addressOf('%PDF', 'pdf')})`,
        Plan: `| [[Home#Day 1\\|start]] | ![](https://example.com/map.png) |\n|-|-|\n\n[m]: ${iconAddress}`,
        'Plan (Work)': '[[Cafe\u0301]]',
        Café: '',
      },
      images: 1,
      remarks: [
        'converted Home.md',
        'converted Plan.md',
        'hidden .obsidian',
        'missing-target Home.md Later',
        'other-file Files/unused.pdf',
        'renamed Work/Plan.md Plan (Work)',
      ],
    });
  });

  it('tells relative paths from web addresses, whatever their names contain', { tags: 'posix' }, async () => {
    const web = '[e](example.com/Plan.md) [f](www.example.org) [g](tel:112)';
    const { notes, remarks } = await convert({
      'Home.md': `[a](Re:%20offer.md) [b](v1.2/Plan) [c](www.example.com.md) ![d](Q1:map.png) ${web}`,
      'Re: offer.md': '',
      'v1.2/Plan.md': '',
      'www.example.com.md': '',
      'Q1:map.png': icon,
    });
    expect(notes['Home']).toBe(`[[Re: offer|a]] [[Plan|b]] [[www.example.com|c]] ![d](${iconAddress}) ${web}`);
    expect(remarks).toEqual(['converted Home.md']);
  });

  it.each([
    ['', { 'logseq/config.edn': '{}', 'pages/assets/map.png': 'another file' }],
    ['Graphs/Work/', { 'Graphs/Work/logseq/config.edn': '{}', 'assets/map.png': 'another file' }],
    ['', {}],
  ])('from Logseq finds the assets of a page in a subfolder, with the root “%s” and %o', async (root, others) => {
    const page = { [`${root}pages/old/Hike.md`]: '- ![map](../assets/map.png)' };
    const { notes } = await convert({ ...page, [`${root}assets/map.png`]: icon, ...others });
    expect(notes['Hike']).toBe(`- ![map](${iconAddress})`);
  });

  it('resolves the notes and images that its properties refer to', async () => {
    const properties = (cover: string, banner: string, up: string): string =>
      `---\ncover: "${cover}"\nbanner: ${banner}\nup: "[[${up}]]"\nfile: lost.png\n---\n`;
    const text = properties('[[map.png]]', 'map.png', 'Work/Plan');
    const { notes, remarks } = await convert({ 'Work/Plan.md': text, 'map.png': icon });
    expect(notes).toEqual({ Plan: properties(iconAddress, iconAddress, 'Plan') });
    expect(remarks).toEqual(['converted Work/Plan.md']);
  });

  it('converts references in quotes and lists, and URLs with spaces', async () => {
    const text = '> - ![a](my map.png) ![[my map.png|b|20x10]]\n>\n> [m]: <my map.png>';
    const { notes } = await convert({ 'A.md': text, 'my map.png': icon });
    expect(notes['A']).toBe(`> - ![a](${iconAddress}) ![b|20x10](${iconAddress})\n>\n> [m]: ${iconAddress}`);
  });

  it('attaches files of any type, using the file name if there is no label', async () => {
    const text = '![[Trips.base#Place]] [[a.pdf|the offer]] [x](a.pdf#page=2) ![](logo.svg) ![[logo.svg|20]] [[empty]]';
    const files = { 'Trips.base': 'views:', 'a.pdf': '%PDF', 'logo.svg': '<svg/>', empty: '' };
    const pdf = addressOf('%PDF', 'pdf');
    const logo = `[logo.svg](${addressOf('<svg/>', 'svg')})`;
    expect((await convert({ 'A.md': text, ...files })).notes['A']).toBe(
      `[Trips.base](${addressOf('views:', 'base')}) [the offer](${pdf}) [x](${pdf}) ${logo} ${logo} [empty](${addressOf('', 'bin')})`,
    );
  });

  it('still has its text imported if there is no room for its attachments', async () => {
    const add = () => Promise.reject(new ApiError('images-full', 'Nothing was added.'));
    expect(await convert({ 'Map.md': '![[map.png]]', 'map.png': icon }, add)).toEqual({
      notes: { Map: '![[map.png]]' },
      images: 0,
      remarks: ['images-full map.png'],
    });
  });

  it('from Joplin gets full titles, tags and resized images', async () => {
    const head = "---\ntitle: 'Bo''s trip: why?'\nupdated: 2024-05-01 16:54:00Z\ntags:\n  - road trip\n---\n\n";
    const long = 'A title that is much longer than the fifty characters of a file name';
    const longHead = `---\ntitle: >-\n  ${long.replace(' of ', '\n  of ')}\n---\n`;
    const { notes, remarks } = await convert({
      'Travel/Bo_s trip_ why_.md': `${head}[<img width="32" src="../_resources/a1.png" alt="map"/>](https://example.com)`,
      [`Work/${long.slice(0, 50)}.md`]: `${longHead}[trip](../Travel/Bo_s%20trip_%20why_.md) [![a](../_resources/a1.png)](https://example.com)`,
      '_resources/a1.png': icon,
    });
    expect(notes).toEqual({
      "Bo's trip: why?": `${head}[![map|32](${iconAddress})](https://example.com)`,
      [long]: `${longHead}[[Bo's trip: why?|trip]] [![a](${iconAddress})](https://example.com)`,
    });
    expect(tagsAndLinksOf(notes["Bo's trip: why?"]!).tags).toEqual(['road-trip']);
    expect(remarks).toEqual(['converted Travel/Bo_s trip_ why_.md', `converted Work/${long.slice(0, 50)}.md`]);
  });

  it('from Notion has the IDs stripped from titles and links', async () => {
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
      'Wiki (draft)': `[[［计划］ A/B]]\n\n![Untitled](${iconAddress})`,
      '[计划] A/B': 'Owner: Bo\nTags: #Travel #Team-event\n\nTags: not these',
    });
    expect(remarks).toEqual([`converted ${wiki}.md`, `converted ${page}`, 'other-file Tasks_all.csv']);
  });

  it('from Notion gets a table for each database, whose rows link to their pages', async () => {
    const id = '0123456789abcdef'.repeat(2);
    const rows = `\ufeffName,Cost,Notes\r\nBoat (old),"1,200","a | *b*\r\nhttps://example.com/a_b"\r\nTent,5,Home (Home%20${id}.md)\r\n`;
    const { notes, remarks } = await convert({
      [`Home ${id}.md`]: `# Home\n\n[Tasks](Tasks%20${id}.csv)`,
      [`Tasks ${id}.csv`]: 'Name\nTent',
      [`Tasks ${id}_all.csv`]: rows,
      [`Tasks ${id}/Boat (old) ${id}.md`]: '# Boat (old)',
      [`Excel ${id}.CSV`]: 'Name;Cost\n;\nRope;1,5',
      [`Broken ${id}.csv`]: 'Name\n"Rope',
    });
    expect(notes).toEqual({
      Home: '[[Tasks]]',
      Tasks:
        '| Name | Cost | Notes |\n| --- | --- | --- |\n' +
        '| [[Boat (old)]] | 1,200 | a \\| \\*b\\*<br>https://example.com/a_b |\n| Tent | 5 | [[Home]] |\n',
      'Boat (old)': '',
      Excel: '| Name | Cost |\n| --- | --- |\n| Rope | 1,5 |\n',
    });
    expect(remarks).toContain(`unreadable Broken ${id}.csv`);
  });

  it('from Bear gets the titles of its bundles, and leaves the bin out', async () => {
    const info = (bear: object): string => JSON.stringify({ version: 2, 'net.shinyfrog.bear': bear });
    const { notes, remarks } = await convert({
      'Packing- list.textbundle/text.md': '# Packing: list\n![](assets/a.png) #road trip# `#a b#`',
      'Packing- list.textbundle/assets/a.png': icon,
      'Packing- list.textbundle/info.json': info({ uniqueIdentifier: 'AB-12' }),
      'Trip.textbundle/text.markdown':
        '[[Packing: list]] [[Packing: list/Tent]] [it](bear://x-callback-url/open-note?id=AB-12)',
      'Old.textbundle/text.md': '# Old',
      'Old.textbundle/info.json': info({ trashed: 1 }),
    });
    expect(notes).toEqual({
      'Packing: list': `![](${iconAddress}) #road-trip \`#a b#\``,
      Trip: '[[Packing: list]] [[Packing: list#Tent]] [[Packing: list|it]]',
    });
    expect(remarks).toContain('hidden Old.textbundle/text.md');
  });

  it('from Bear brings the attachments of version 1, and reports a note with a password', async () => {
    const { notes, remarks } = await convert({
      'Trip.textbundle/text.txt': '# Trip\n[assets/a b.png][file:AB-12/a.pdf] [assets/gone.png]',
      'Trip.textbundle/assets/a b.png': icon,
      'Trip.textbundle/assets/a.pdf': '%PDF',
      'Diary.textbundle/text.md': '',
      'Diary.textbundle/info.json': '{"net.shinyfrog.bear":{"encrypted":1}}',
    });
    expect(notes).toEqual({ Trip: `![](${iconAddress})[a.pdf](${addressOf('%PDF', 'pdf')}) [assets/gone.png]` });
    expect(remarks).toContain('encrypted Diary.textbundle/text.md');
  });

  it.each([
    ['Plan.md', '# Plan\n\nMonday', { Plan: 'Monday' }],
    ['plan.md', '\n# **Plan**\nMonday', { plan: 'Monday' }],
    ['Plan.md', 'Plan\n====\n\nMonday', { Plan: 'Monday' }],
    ['Plan.md', '---\na: b\n---\n\n# Plan\n\nMonday', { Plan: '---\na: b\n---\nMonday' }],
    ['Plan.md', '# Plan\n\n---\na: b\n---', { Plan: '\n---\na: b\n---' }],
    ['Who comes.md', '# Who comes?\nBo', { 'Who comes?': 'Bo' }],
    ['Trip.textbundle/text.md', '# Trip #travel\nTent', { 'Trip #travel': '#travel\n\nTent' }],
    ['Plan.md', '# Plan B\nMonday', { Plan: '# Plan B\nMonday' }],
    ['Plan.md', '# Plan %%draft%%\nMonday', { Plan: '# Plan %%draft%%\nMonday' }],
    ['Plan.md', '## Plan\nMonday', { Plan: 'Monday' }],
    [
      'Plan.md',
      '# <img src="https://example.com/a.png"> Plan',
      { Plan: '# <img src="https://example.com/a.png"> Plan' },
    ],
    ['List.md', '# List<T>', { List: '# List<T>' }],
    ['Plan.md', '# ~~Plan~~', { Plan: '# ~~Plan~~' }],
    ['Plan.md', '# **Plan: **', { Plan: '# **Plan: **' }],
    ['C++.md', '# C?', { 'C++': '# C?' }],
    ['2027-01-02.md', '# 2027/01/02', { '2027-01-02': '# 2027/01/02' }],
    ['Plan.md', 'Monday\n\n# Plan', { Plan: 'Monday\n\n# Plan' }],
  ])('shows the title of %s once, and loses nothing else of %j', async (file, text, expected) => {
    expect((await convert({ [file]: text })).notes).toEqual(expected);
  });

  it('stores no more attachments once the import is cancelled', async () => {
    const files = { 'A.md': '[](a.pdf)', 'B.md': '[](b.pdf)', 'a.pdf': '%PDF a', 'b.pdf': '%PDF b' };
    const cancellation = new AbortController();
    const folder = await FolderNotes.read(await openSource(await writeFolder(parent, files)), cancellation.signal);
    const addFile = vi.fn<typeof identifyFile>((...file) => {
      cancellation.abort();
      return identifyFile(...file);
    });
    await Promise.all(['A.md', 'B.md'].map((file) => folder.textOf(file, { addFile })));
    expect(addFile).toHaveBeenCalledOnce();
  });

  it('attaches a linked text file that cannot be a note', async () => {
    const log = 'x'.repeat(1_000_001);
    const { notes } = await convert({ 'Run.md': '[the log](log.txt)', 'log.txt': log });
    expect(notes).toEqual({ Run: `[the log](${addressOf(log, 'txt')})` });
  });

  it('from Logseq gets the titles of pages and journals, and links through aliases and blocks', async () => {
    const id = '01234567-89ab-cdef-0123-456789abcdef';
    const tent = `alias:: Shelter, Roof\n\n- Two **poles**\n  id:: ${id}`;
    const { notes } = await convert({
      'logseq/config.edn': '{;; :journal/page-title-format "yyyy"\n :journal/page-title-format "EEE, dd.MM.yyyy"}',
      'logseq/bak/pages/Who%3F.md': 'old',
      'pages/Gear___Tent.md': tent,
      'pages/Who%3F.md': `tags:: crew, road trip\n\n- [[roof]] [us]([[Who?]]) [[Mar 22nd, 2021]] ((${id})) \`((${id}))\``,
      'pages/first_aid.org': '#+TITLE: First aid\n\n** [[Who?][Crew]]\n*** Rope',
      'journals/2021_03_22.md': '- [[Gear/Tent]]',
      'journals/2021_03_04.md': '- Which month?',
    });
    expect(notes).toEqual({
      'Gear/Tent': tent,
      'Who?': `tags:: #crew, #road-trip\n\n- [[Gear/Tent|Roof]] [[Who?|us]] [[Mon, 22.03.2021|Mar 22nd, 2021]] [[Gear/Tent|Two poles]] \`((${id}))\``,
      'First aid': 'title:: First aid\n\n- [[Who?|Crew]]\n  - Rope',
      'Mon, 22.03.2021': '- [[Gear/Tent]]',
      '2021-03-04': '- Which month?',
    });
  });

  it('links to the nearest of several notes with the same name', async () => {
    const { notes } = await convert({ 'de/a/Plan.md': '', 'en/a/Plan.md': '', 'en/b/Home.md': '[[Plan]]' });
    expect(notes['Home']).toBe('[[Plan (a)]]');
  });

  it('may have stray spaces and extensions, and problem files are reported', async () => {
    const { notes, remarks } = await convert({
      ' Plan .MD': 'one\r\r\ntwo\x1a',
      'Home.md.txt': '[plan](plan.md)',
      'Bad.md': Buffer.from('Grüße\n你好吗').subarray(0, -1),
      'Late.md': '\n---\ntags: a\n---\n',
      'When.md': '---\nupdated: 01/02/2024\n---\n',
    });
    expect(notes).toMatchObject({ Plan: 'one\ntwo', Home: '[[Plan|plan]]', Bad: 'Grüße\n你好\ufffd' });
    expect(remarks.filter((remark) => !remark.startsWith('converted'))).toEqual([
      'bad-properties Late.md',
      'damaged-text Bad.md 2',
      'unclear-date When.md 01/02/2024',
    ]);
  });

  it('may have other encodings and line endings', async () => {
    const { notes, remarks } = await convert({
      'a.MD': '\ufeffone\r\ntwo\rthree \u001b[0m',
      'b.txt': Buffer.from('\ufeff帐篷', 'utf16le'),
      'c.md': Buffer.from('d6d0cec4bbe1d2e9bcc7c2bc', 'hex'),
      'd.md': Buffer.from('Le caf\xe9 co\xfbte 3 \x80 pr\xe8s de la gare.', 'latin1'),
      'e.md': icon,
    });
    expect(notes).toEqual({
      a: 'one\ntwo\nthree \u001b[0m',
      b: '帐篷',
      c: '中文会议记录',
      d: 'Le café coûte 3 € près de la gare.',
    });
    expect(remarks).toEqual([
      ...['a.MD', 'b.txt', 'c.md', 'd.md'].map((file) => `converted ${file}`),
      'not-text e.md',
      'other-encoding b.txt utf-16le',
      'other-encoding c.md gb18030',
      'other-encoding d.md windows-1252',
    ]);
  });

  it('cannot make the import read other folders, pipes or huge files', { tags: 'posix' }, async () => {
    await writeFolder(parent, {
      'secret.png': icon,
      'secret.md': 'secret',
      'vault/huge.md': '',
      'vault/huge.png': icon,
      'vault/huge.zip': '',
    });
    await symlink(parent, join(parent, 'vault/up'));
    await symlink(join(parent, 'secret.md'), join(parent, 'vault/link.md'));
    for (const file of ['huge.md', 'huge.png', 'huge.zip']) await truncate(join(parent, 'vault', file), 2 ** 33);
    execFileSync('mkfifo', [join(parent, 'vault/pipe.md')]);
    const outside = ['..', '%2e%2e', 'up', parent, `file://${parent}`].map((folder) => `![](${folder}/secret.png)`);
    const text = `${outside.join(' ')} ![[../secret.png]] ![](huge.png) [a](huge.zip) ![](%)`;
    const { notes, images, remarks } = await convert({
      'two\nlines.md': text,
      'long.md': 'x'.repeat(1_000_001),
    });
    expect({ notes, images }).toEqual({ notes: { 'two lines': text }, images: 0 });
    expect(remarks.filter((remark) => !remark.startsWith('missing-target'))).toEqual([
      'file-too-large huge.zip',
      'image-rejected huge.png',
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
      expect([...fileReferencesIn(part.repeat(1_000_000 / part.length))]).toEqual([]);
      // Quadratic work would take minutes.
      expect(process.cpuUsage(before).user).toBeLessThan(5_000_000);
    },
  );
});
