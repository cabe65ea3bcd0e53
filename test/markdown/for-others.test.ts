import { describe, expect, it } from 'vitest';
import { NotePage } from '../../renderer/screens/files/export/note-page.ts';
import { noteForOthers } from '../../src/markdown/for-others.ts';
import { writeComment } from '../../src/notes/text/critic-marks.ts';
import { runToCompletion } from '../../src/notes/text/run-to-completion.ts';
import { unclearPlaces } from '../../src/word/read-source.ts';
import { png } from '../support/members/images.ts';
import { comment, exported } from '../word/support/exported.ts';

const forOthers = (text: string, title = 'Offer') => runToCompletion(noteForOthers({ title, text }));
const secretComment = comment('Bo', 'secret');

describe('a note for other people', () => {
  it.each([
    ['- a\n%%b%%\n- c', '- a\n- c', { hadRemarks: true, hadComments: false }],
    ['a<!-- b\nc -->d', 'ad', { hadRemarks: true }],
    ['---\nprice: 9 %%7%%\n---\na', '---\nprice: 9 \n---\na', { hadRemarks: true }],
    ['{==Rope==}{>>"Rope" → "Cord"<<}', 'Rope', { hadRemarks: false, hadComments: true }],
    ['```mermaid\n%%{init: {}}%%\npie\n  %% b\n```', '```mermaid\n%%{init: {}}%%\npie\n```', { hadRemarks: true }],
    ['`%%a%%`\n\n```c\n%% b %%\n```', '`%%a%%`\n\n```c\n%% b %%\n```', { hadRemarks: false, hadComments: false }],
    ['See [[Offer %%7%% for Acme]] now.', 'See [[Offer for Acme]] now.', { hadRemarks: true, unclearLine: null }],
    ['`[[a %%b%%]]`', '`[[a %%b%%]]`', { hadRemarks: false }],
    ['a\n\nb %%c', 'a\n\nb ', { unclearLine: 3 }],
    ['```mermaid\n %%{a} %%\nA["9%% up"] %% "b"\n```', '```mermaid\n %%{a} %%\nA["9%% up"]\n```', { hadRemarks: true }],
    ['```mermaid\n%%{a}\n%% b\npie\n```', '```mermaid\npie\n```', { hadRemarks: true }],
    ['```mermaid\nA-->B %% b\n%%{ c\n```', '```mermaid\nA-->B\n```', { hadRemarks: true, unclearLine: null }],
    ['> ```mermaid\n> %%{\n> a\n> }%% %% b\n> ```', '> ```mermaid\n> %%{\n> a\n> }%%\n> ```', { hadRemarks: true }],
  ])('turns %j into %j', (source, text, found) => {
    expect(forOthers(source)).toMatchObject({ text, ...found });
  });

  it.each([
    ['Offer %%7,000%%', 'Offer'],
    ['Offer %%x%% for <!-- y --> Acme 2027', 'Offer for Acme 2027'],
    ['Offer %%new %%old%% for Acme', 'Offer'],
  ])('turns the title %j into %j', (source, title) => {
    expect(forOthers('', source)).toMatchObject({ title, hadRemarks: true });
  });

  it.each([
    [`a\n{==9,000==}${secretComment.replace('<<}', '<}')} and the rest`, 2],
    [`a\n\n${secretComment.replace('{>>', '{>')} and the rest`, 3],
    ['Use {>> to open a comment. Ordinary rest\n\nb %%c', 1],
    ['a {>>first\n\nsecret<<} b', 1],
    [`\`{>>\` {>>#k3f9x2<<}{==a==}${secretComment} %%{>>%%\n\n\`<<}\``, null],
  ])('finds an unpaired comment mark in %j in line %j', (text, line) => {
    expect(forOthers(text).unclearLine).toBe(line);
    expect(unclearPlaces([{ note: 'n', title: 'Plan', text }])[0]?.line ?? null).toBe(line);
  });
});

describe('no format tells other people', () => {
  const picture = png();
  const pictures = new Map([
    [picture.name, { type: 'png', bytes: new Uint8Array(picture.content), width: 4, height: 3 } as const],
  ]);

  const suggestion = (before: string, after: string): string =>
    writeComment({ name: 'Bo', time: '2026-03-14T09:30:00Z', thread: 'k3f9x2' }, `"${before}" → "${after}"`);

  async function expectNoSecret(text: string, hasComments: boolean): Promise<void> {
    const page = new NotePage([], () => 0);
    page.add({ note: 'n', title: 'Plan' }, text, hasComments ? { heading: 'Comments', time: String } : null);
    const html = page.html({ title: 'Plan', language: 'en', style: '' });
    const word = Object.values((await exported(text, { pictures, hasComments })).parts).join();
    for (const [format, content] of Object.entries({ markdown: forOthers(text).text, html, word }))
      expect([format, content.includes('Tents'), content.includes('secret')]).toEqual([format, true, false]);
  }

  it.each([
    ['a comment in running text', `{==Tents==}${secretComment}`],
    ['a comment whose paragraph has become code', `\`\`\`\n{==Tents==}${secretComment}\n\`\`\``],
  ])('%s', (_what, text) => expectNoSecret(text, false));

  describe.each([false, true])('with comments: %s', (hasComments) => {
    it.each([
      ['remarks in running text', 'Tents %%secret%% <!-- secret -->'],
      ['a remark in malformed properties', '---\nTents: [1 %%secret%%\n---\n'],
      ['a remark in the title that a link quotes', '[[Tents %%secret%% 2]] ![[Map <!--secret-->]] [[a|b %%secret%%]]'],
      ['a remark in the description of an image', `![Tents %%secret%%](attachments/${picture.name})`],
      ['a remark in a diagram that is not drawn', '```mermaid\nTents %% secret\n%% secret\n```'],
      ['a remark in a commented passage', `{==Tents %%secret%%==}${comment('Bo', 'Two?')}`],
      ['a thread in a remark', `Tents %%{==secret==}${secretComment}%% b`],
      ['a suggestion that adds a remark', `{==Tents==}${suggestion('Tents', 'Tents %%secret%%')}`],
      ['a suggestion that quotes a remark', `{==Tents %%secret%%==}${suggestion('Tents %%secret%%', 'Huts')}`],
      ['such a suggestion in code', `\`\`\`\n{==Tents==}${suggestion('Tents', 'Tents %%secret%%')}\n\`\`\``],
    ])('%s', (_what, text) => expectNoSecret(text, hasComments));
  });
});

describe('a Word export reports', () => {
  it.each([
    ['a comment in code', `\`\`\`\na${secretComment}\n\`\`\``, { comments: 1 }],
    ['a remark in malformed properties', '---\nTents: [1 %%secret%%\n---\n', { remarks: 1 }],
  ])('%s', async (_what, text, lost) => {
    expect((await exported(text)).lost).toEqual(lost);
  });
});
