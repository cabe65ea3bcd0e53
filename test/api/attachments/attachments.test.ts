import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { attachmentsIn, fileMarkdown, savedFileName, typeOfFile } from '../../../src/api/attachments/attachments.ts';
import { isProgram, shownTypeOf } from '../../../src/api/attachments/file-kinds.ts';
import { ParsedNote } from '../../../src/markdown/parsed-note.ts';
import { VisibleText } from '../../../src/markdown/visible-text.ts';
import { tagsAndLinksOf } from '../../../src/markdown/note-contents.ts';
import { sampleSize } from '../../support/thorough.ts';

const named = (type: string): string => `${'0'.repeat(64)}.${type}`;

it.each([
  ['Offer.PDF', 'pdf'],
  ['notes.tar.gz', 'gz'],
  ['Makefile', 'bin'],
  ['v1.2/README', 'bin'],
  ['计划.文档', 'bin'],
  ['too large.png', 'bin'],
  ['a.constructor', 'constructor'],
])('the file %s gets the type %s', (file, type) => {
  expect(typeOfFile(file)).toBe(type);
});

it.each([
  ['pdf', 'Offer.PDF', 'Offer.PDF'],
  ['pdf', 'the offer, v1.2', 'the offer, v1.2.pdf'],
  ['jpg', 'Beach.jpeg', 'Beach.jpeg'],
  ['bin', 'poster.png', 'poster.png'],
  ['bin', 'Makefile', 'Makefile'],
  ['pdf', '../../.profile', 'profile.pdf'],
  ['pdf', 'CON.pdf', '_CON.pdf'],
  ['pdf', '', 'Raftpad.pdf'],
  ['url', 'Offer.pdf', 'Offer.pdf.url.download'],
  ['ini', 'Desktop.ini', 'Desktop.ini.download'],
  ['bin', 'Photos.library-ms. ', 'Photos.library-ms.download'],
])('a %s with the label %j is saved as %j', (type, label, file) => {
  expect(savedFileName(named(type), label)).toBe(file);
});

it.each([
  ['exe', 'Offer\u202efdp.exe', 'EXE', true],
  ['exe', 'Offer.pdf', 'EXE', true],
  ['bin', 'Offer.pdf.Cmd. ', 'CMD', true],
  ['pdf', 'setup.exe', 'PDF', false],
  ['lnk', 'Offer.pdf', 'LNK', false],
  ['bin', 'Makefile', '', false],
])('a %s with the label %j shows the type %j', (type, label, shown, isRun) => {
  const fileName = savedFileName(named(type), label);
  expect([shownTypeOf(fileName), isProgram(fileName)]).toEqual([shown, isRun]);
});

it('Markdown syntax in a file name is shown literally in the note', async () => {
  const marks = [
    '**',
    '_',
    '__',
    '[[',
    ']]',
    '](',
    '`',
    '<b>',
    '$',
    '==',
    '~~',
    '%%',
    ' #tag',
    '&amp;',
    '{++',
    '++}',
    '^',
    '\\',
    '|',
  ];
  const labels = fc.array(fc.constantFrom(...marks, 'a', '1', ' b', '.pdf', '!', '帐'), { minLength: 1 });
  const property = fc.property(labels, (parts) => {
    const label = parts.join('').trim();
    const text = fileMarkdown(named('pdf'), label);
    expect(new VisibleText(ParsedNote.of(text)).text).toBe(label);
    expect(tagsAndLinksOf(text)).toMatchObject({ tags: [], links: [] });
    expect(attachmentsIn(text)).toEqual([named('pdf')]);
  });
  await fc.assert(property, { numRuns: sampleSize(2_500), seed: 1 });
  expect(fileMarkdown(named('exe'), 'my_a\u202efdp.exe')).toBe(`[my_a fdp.exe](attachments/${named('exe')})`);
});
