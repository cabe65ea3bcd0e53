import { createHash } from 'node:crypto';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, expect, it, onTestFinished } from 'vitest';
import { convertedNotes } from '../../support/members/converted-notes.ts';
import { icon, iconAddress, writeFolder, type FolderContents } from '../../support/members/folders.ts';

const id = (digit: string): string => digit.repeat(32);
const pdf = `attachments/${createHash('sha256').update('%PDF').digest('hex')}.pdf`;

async function convert(files: FolderContents): ReturnType<typeof convertedNotes> {
  const folder = await mkdtemp(join(tmpdir(), 'raftpad-notion-'));
  onTestFinished(() => rm(folder, { recursive: true }));
  return await convertedNotes(await writeFolder(folder, files));
}

describe('A Notion export', () => {
  it('brings the files that cells and properties name', async () => {
    const folder = `Meetings%20${id('a')}`;
    const { notes, remarks } = await convert({
      [`Meetings ${id('a')}.csv`]: `Name,Files\nKickoff,"${folder}/route_(1).pdf, ${folder}/map.png, gone.pdf"\n`,
      [`Meetings ${id('a')}/Kickoff ${id('b')}.md`]:
        '# Kickoff\n\nFiles: route_(1).pdf, ../%E5%9B%BE.png\nSite: example.com\n\n```\nFiles: map.png\n```',
      [`Meetings ${id('a')}/route_(1).pdf`]: '%PDF',
      [`Meetings ${id('a')}/map.png`]: icon,
      '图.png': icon,
    });
    const route = `[route\\_(1).pdf](${pdf})`;
    expect(notes).toEqual({
      Meetings: `| Name | Files |\n| --- | --- |\n| [[Kickoff]] | ${route}, ![map](${iconAddress}), gone.pdf |\n`,
      Kickoff: `Files: ${route}, ![图](${iconAddress})\nSite: example.com\n\n\`\`\`\nFiles: map.png\n\`\`\``,
    });
    expect(remarks.filter((remark) => !remark.startsWith('converted'))).toEqual([]);
  });

  it.each(['1) Plan', 'Plan (dra', 'C# notes'])(
    'brings the files of a page whose folder is called “%s”',
    async (name) => {
      const folder = `${name} ${id('a')}`;
      const { notes } = await convert({
        [`${folder}.md`]: `# Plan\n\n[a.pdf](${folder.replaceAll(' ', '%20')}/a.pdf)`,
        [`${folder}/a.pdf`]: '%PDF',
      });
      expect(notes).toEqual({ Plan: `[a.pdf](${pdf})` });
    },
  );

  it('of part of a workspace finds its files, although their paths start further up', async () => {
    const { notes } = await convert({
      [`Gear ${id('a')}.csv`]: `Name,Manual,Owner\nTent,Camp%20${id('c')}/a.pdf,Bo (../People/Bo%20${id('b')}.md)\n`,
      [`Bo ${id('b')}.md`]: `# Bo\n\n[Gear](Camp%20${id('c')}/Gear%20${id('a')}.md)`,
      'a.pdf': '%PDF',
    });
    expect(notes['Gear']).toContain(`| Tent | [a.pdf](${pdf}) | [[Bo]] |`);
    expect(notes['Bo']).toBe('[[Gear]]');
  });

  it('tells files with one name apart, and leaves a sentence that ends in a path', async () => {
    const { notes } = await convert({
      [`Gear/Tent ${id('a')}.md`]: '# Tent\n\nManual: ../a.pdf\nHint: see old/a.pdf',
      'Gear/a.pdf': 'another file',
      'a.pdf': '%PDF',
    });
    expect(notes['Tent']).toBe(`Manual: [a.pdf](${pdf})\nHint: see old/a.pdf`);
  });

  it('leaves a sentence that ends in the name or address of a Markdown file', async () => {
    const text = 'Setup: read [this](https://example.com) first (README.md)\nSource: ours (https://example.com/a.md)';
    expect((await convert({ [`Tent ${id('a')}.md`]: `# Tent\n\n${text}` })).notes['Tent']).toBe(text);
  });

  it('links the relations among a page’s properties', async () => {
    const { notes } = await convert({
      [`Tent ${id('a')}.md`]: `# Tent\n\nOwner: Bo (Bo%20${id('b')}.md), Cy (old) (Cy%20(old)%20${id('c')}.md)`,
      [`Bo ${id('b')}.md`]: '# Bo',
      [`Cy (old) ${id('c')}.md`]: '# Cy (old)',
    });
    expect(notes['Tent']).toBe('Owner: [[Bo]], [[Cy (old)]]');
  });

  it.each([`Meetings ${id('a')}/`, 'Meetings/', ''])(
    'links each row to its own page in “%s”, whichever column has the name',
    async (folder) => {
      const { notes } = await convert({
        [`Meetings ${id('a')}_all.csv`]: 'Day,After,Name\nMon,Kickoff,Weekly\nTue,Kickoff,Weekly\nWed,,Kickoff\n',
        [`${folder}Weekly ${id('b')}.md`]: '# Weekly\n\nDay: Tue\nAfter: Kickoff',
        [`${folder}Weekly ${id('c')}.md`]: '# Weekly\n\nDay: Mon\nAfter: Kickoff',
        [`${folder}Kickoff ${id('d')}.md`]: '# Kickoff\n\nDay: Wed',
      });
      const rows = [...notes['Meetings']!.matchAll(/^\| (\w+) \|.*\| \[\[(.+)\]\] \|$/gm)];
      expect(rows.map(([, day, title]) => [day, notes[title!]?.slice(0, 8)])).toEqual(
        ['Mon', 'Tue', 'Wed'].map((day) => [day, `Day: ${day}`]),
      );
    },
  );

  it.each([
    ['<aside>\n💡 Bring boots.\n\n</aside>\n\nAfter', '> [!note] 💡\n> Bring boots.\n\nAfter'],
    ['<aside>\n⚠️\n\nOne\n\n- Two\n</aside>\nAfter', '> [!note] ⚠️\n> One\n>\n> - Two\n\nAfter'],
    ['<aside>Plain</aside>', '> [!note]\n> Plain'],
    ['<aside>\n<img src="/icons/a.svg" alt="/icons/a.svg" width="40px" /> Own\n\n</aside>', '> [!note]\n> Own'],
    ['<aside>\n<img src="a.png" width="40px" /> Mine\n\n</aside>', `> [!note] ![|20](${iconAddress})\n> Mine`],
    ['- Item\n    \n    <aside>\n    💡 In\n    \n    </aside>', '- Item\n    \n    > [!note] 💡\n    > In'],
    [
      '<aside>\n💡 Out\n\n<aside>\n📌 In\n\n</aside>\n\nOut\n\n</aside>',
      '> [!note] 💡\n> Out\n>\n> > [!note] 📌\n> > In\n>\n> Out',
    ],
    ['<aside>\n```html\n</aside>\n```\n</aside>', '> [!note]\n> ```html\n> </aside>\n> ```'],
    ['```html\n<aside>\n</aside>\n```', '```html\n<aside>\n</aside>\n```'],
  ])('converts the callouts in %j', async (text, expected) => {
    const { notes } = await convert({ [`Page ${id('a')}.md`]: `# Page\n\n${text}`, 'a.png': icon });
    expect(notes['Page']).toBe(expected);
  });

  it('brings the files that are indented below a paragraph, and keeps lists and code indented', async () => {
    const { notes } = await convert({
      [`Page ${id('a')}.md`]:
        '# Page\n\nLunch\n\n    ![](a.png)\n\n    - One\n    and more\n        - Two\n\n    ```\n    if a:\n        b\n    ```',
      'a.png': icon,
    });
    expect(notes['Page']).toBe(
      `Lunch\n\n![](${iconAddress})\n\n- One\nand more\n    - Two\n\n\`\`\`\nif a:\n    b\n\`\`\``,
    );
  });

  it('is recognised by IDs of five digits', async () => {
    const { notes } = await convert({
      'Getting St 5f3a1.md': '# Getting Started\n\n[Tasks](Getting%20St%205f3a1/Tasks%2012345.csv)',
      'Getting St 5f3a1/Tasks 12345.csv': 'Name\nPack the tent\n',
      'Getting St 5f3a1/Tasks 12345/Pack the t 00c4e.md': '# Pack the tent\n\nToday',
    });
    expect(notes).toEqual({
      'Getting Started': '[[Tasks]]',
      Tasks: '| Name |\n| --- |\n| [[Pack the tent]] |\n',
      'Pack the tent': 'Today',
    });
  });

  it.each<FolderContents>([
    { 'Invoice 10432.md': '# Invoice', 'Invoice 10433.md': '# Invoice' },
    { 'Coffee decaf.md': '# Coffee' },
    { 'Order 5f3a1.md': '# Order 5f3a1', 'Order 5f3a2.md': 'Tents' },
    { 'Commit 5f3a1.md': '# Commit', 'Plan.md': '' },
  ])('is not mistaken for other names that end in five digits: %o', async (files) => {
    const titles = Object.keys(files).map((file) => file.replace('.md', ''));
    expect(Object.keys((await convert(files)).notes).sort()).toEqual(titles);
  });
});
