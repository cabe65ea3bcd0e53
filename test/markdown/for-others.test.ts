import { describe, expect, it } from 'vitest';
import { NotePage } from '../../renderer/screens/files/export/note-page.ts';
import { noteForOthers } from '../../src/markdown/for-others.ts';
import { runToCompletion } from '../../src/notes/text/run-to-completion.ts';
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
    ['a\n\nb %%c', 'a\n\nb ', { unclearLine: 3 }],
  ])('turns %j into %j', (source, text, found) => {
    expect(forOthers(source)).toMatchObject({ text, ...found });
  });

  it('loses the remark in its title', () => {
    expect(forOthers('', 'Offer %%7,000%%')).toMatchObject({ title: 'Offer', hadRemarks: true });
  });
});

describe('no format tells other people', () => {
  const picture = png();
  const pictures = new Map([
    [picture.name, { type: 'png', bytes: new Uint8Array(picture.content), width: 4, height: 3 } as const],
  ]);

  it.each([
    ['remarks and comments in running text', `Tents %%secret%% <!-- secret --> {==and rope==}${secretComment}`],
    ['a remark in malformed properties', '---\nTents: [1 %%secret%%\n---\n'],
    ['a remark in the description of an image', `![Tents %%secret%%](attachments/${picture.name})`],
    ['a remark in a diagram that is not drawn', '```mermaid\nTents\n%% secret\n```'],
    ['a comment whose paragraph has become code', `\`\`\`\n{==Tents==}${secretComment}\n\`\`\``],
  ])('%s', async (_what, text) => {
    const page = new NotePage([], () => 0);
    page.add({ note: 'n', title: 'Plan' }, text);
    const html = page.html({ title: 'Plan', language: 'en', style: '' });
    const word = Object.values((await exported(text, { pictures })).parts).join();
    for (const [format, content] of Object.entries({ markdown: forOthers(text).text, html, word }))
      expect([format, content.match(/Tents|secret/g)?.at(0), content.includes('secret')]).toEqual([
        format,
        'Tents',
        false,
      ]);
  });
});
