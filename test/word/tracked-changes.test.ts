import { describe, expect, it } from 'vitest';
import { markdownToHtml } from '../../renderer/screens/files/export/note-markdown.ts';
import { writeComment } from '../../src/notes/text/critic-marks.ts';
import { writeRewording } from '../../src/text/suggestions.ts';
import { comment, exported } from './support/exported.ts';
import { elementsIn, paragraphsIn, textIn, valuesIn } from './support/word-parts.ts';

/** Makes each `⟦old¦new⟧` a suggestion. Bo and Chen take turns. */
function withSuggestions(text: string): string {
  let count = 0;
  return text.replace(/⟦(.*?)¦(.*?)⟧/gs, (_all, before: string, after: string) => {
    count += 1;
    const signature = { name: count % 2 === 1 ? 'Bo' : 'Chen', time: '2026-03-14T09:30:00Z', thread: `aaaaa${count}` };
    return `{==${before}==}${writeComment(signature, writeRewording({ before, after }))}`;
  });
}

const reviewed = (text: string) => exported(withSuggestions(text), { hasComments: true });

const deletedMark = /<w:del [^>]*\/>/g;

/** Returns the paragraphs with `[-deleted-]` and `[+inserted+]` words. */
function changesIn(xml: string): string {
  const marked = xml
    .replace(deletedMark, '')
    .replace(/<w:del .*?>(.*?)<\/w:del>/g, '<w:t>[-</w:t>$1<w:t>-]</w:t>')
    .replace(/<w:ins .*?>(.*?)<\/w:ins>/g, '<w:t>[+</w:t>$1<w:t>+]</w:t>');
  return paragraphsIn(marked.replaceAll('w:delText', 'w:t'))
    .join('¶')
    .replace(/-\]\[-|\+\]\[\+/g, '');
}

describe('a suggestion in a Word file', () => {
  it.each([
    ['⟦at nine sharp¦at ten sharp⟧', 'at [-nine-][+ten+] sharp'],
    ['⟦Bring¦Bring all⟧ tents⟦ and rope¦⟧.', 'Bring [+all +]tents[- and rope-].'],
    ['⟦Teh cat sat on teh mat¦The cat sat on the mat⟧', '[-Teh-][+The+] cat sat on [-teh-][+the+] mat'],
    ['⟦It costs 3.50¦It costs 3.75⟧', 'It costs [-3.50-][+3.75+]'],
    ['⟦so very cold¦so **very** cold⟧', 'so [-very-][+very+] cold'],
    ['⟦tents¦All tents⟧', '[+All +]tents'],
    ['⟦Gone.¦⟧', '[-Gone.-]'],
    ['# ⟦Old¦New⟧\n\n- ⟦Milk¦Tea⟧\n- [ ] ⟦Call¦⟧', '[-Old-][+New+]¶[-Milk-][+Tea+]¶\t[-Call-]'],
    ['| ⟦a¦b⟧ | ⟦c¦⟧ |\n| - | - |', '[-a-][+b+]¶[-c-]¶'],
    ['| a | ⟦ ¦b ⟧|⟦ ¦ c⟧|\n| - | - | - |', 'a¶[+b+]¶[+c+]¶'],
    ['我们⟦九点¦十点⟧出发', '我们[-九-][+十+]点出发'],
    ['⟦**a b** c¦**a** d⟧', 'a[- b c-][+ d+]'],
    ['> ⟦one\n> two¦three⟧', '[-one\ntwo-][+three+]'],
    ['⟦a¦long⟧[^1] b[^1] $x$\n\n[^1]: c', '[-a-][+long+] b1 '],
    ['⟦CURRENT¦\\</w:t> & {bullets-0}⟧', '[-CURRENT-][+</w:t> & {bullets-0}+]'],
  ])('becomes a tracked change that covers only the differing words: %j', async (text, changes) => {
    const { paragraphs, body, lost } = await reviewed(text);
    expect([changesIn(paragraphs.join('')), lost]).toEqual([changes, {}]);
    expect(textIn(elementsIn(body, 'w:del').join('')).trim()).toBe('');
    expect(body).not.toContain('<w:comment');
  });

  it.each([
    ['- a\n- ⟦b¦⟧\n- c', [false, true, false]],
    ['1. ⟦a¦⟧\n2. b', [true, false]],
    ['# ⟦a¦⟧\n\nb', [true, false]],
    ['a\n\n⟦b¦⟧\n\nc', [false, true, false]],
    ['- ⟦a¦b⟧\n- c⟦ d¦⟧', [false, false]],
    ['- [ ] ⟦a¦⟧\n- [ ] b', [false, false]],
  ])('deletes the paragraph mark only if it deletes the whole paragraph: %j', async (text, expected) => {
    const { paragraphs } = await reviewed(text);
    expect(paragraphs.map((xml) => xml.match(deletedMark) !== null)).toEqual(expected);
  });

  it('keeps its author, and the formatting and links of the suggested text', async () => {
    const { body, addresses } = await reviewed('**so ⟦cold¦*warm*⟧ here** ⟦[map](example.org/a)¦[map](example.org/b)⟧');
    expect(elementsIn(body, 'w:ins')[0]).toMatch(/w:date="2026-03-1.*<w:b\/>.*<w:i\/>.*warm/);
    expect(valuesIn(body, 'w:ins', 'w:author')).toEqual(['Bo', 'Chen']);
    expect(addresses).toEqual(['https://example.org/a', 'https://example.org/b']);
  });

  it('does not affect an adjacent commented passage', async () => {
    const { paragraphs } = await reviewed(`⟦a¦b⟧ is un{==like==}${comment('Ana', 'x')}ly`);
    expect(changesIn(paragraphs[0]!)).toBe('[-a-][+b+] is unlikely');
  });

  it('keeps its replies as comments, even in a footnote', async () => {
    const { parts } = await reviewed(`a[^1]\n\n[^1]: ⟦nine¦ten⟧${comment('Ana', 'Why?', 'aaaaa1')}`);
    expect(changesIn(parts['word/footnotes.xml']!)).toContain('[-nine-][+ten+]');
    expect(paragraphsIn(parts['word/comments.xml'])).toEqual(['Why?']);
  });

  it.each([
    ['its passage has changed', `{==eight==}${comment('Bo', '"nine" → "ten"')}`],
    ['it joins paragraphs', '⟦a\n\nb¦c⟧'],
    ['it splits a paragraph', '⟦a b¦a\n\nb⟧'],
    ['it makes a heading', '⟦a¦# a⟧\n\n'],
    ['it changes a formula', '⟦$a$¦$b$⟧'],
    ['it adds a footnote', '⟦a¦a^[b]⟧'],
  ])('is exported as a comment if %s', async (_name, text) => {
    const { body, parts, lost } = await reviewed(`${text} and ⟦old¦new⟧`);
    expect([elementsIn(body, 'w:ins').map(textIn), lost]).toEqual([['new'], { suggestions: 1 }]);
    expect(paragraphsIn(parts['word/comments.xml'])).toEqual([expect.stringContaining('→')]);
  });

  it('is omitted from an export without comments, as it is from HTML', async () => {
    const text = withSuggestions('At ⟦nine¦ten⟧.');
    expect((await exported(text)).lines).toEqual(['At nine.']);
    expect(markdownToHtml(text).trim()).toBe('<p>At nine.</p>');
  });
});
