import { describe, expect, it } from 'vitest';
import { findComments, readRemarks, titleBeforeRemark } from '../../src/markdown/remarks.ts';
import { writeComment } from '../../src/notes/text/critic-marks.ts';
import { runToCompletion } from '../../src/notes/text/run-to-completion.ts';
import type { TextRange } from '../../src/notes/text/text-range.ts';

const comment = (text: string): string =>
  writeComment({ name: 'Bo', time: '2026-03-14T09:30:00Z', thread: 'k3f9x2' }, text);

/** Checks that exactly the ranges between ‹ and › are found. */
function expectRanges(find: (text: string) => Generator<void, TextRange[]>, marked: string): void {
  const text = marked.replace(/[‹›]/g, '');
  const found = runToCompletion(find(text)).reduceRight(
    (rest, { from, to }) => `${rest.slice(0, from)}‹${rest.slice(from, to)}›${rest.slice(to)}`,
    text,
  );
  expect(found).toBe(marked);
}

function* findRemarks(text: string) {
  return (yield* readRemarks(text)).ranges;
}

function* commentRanges(text: string) {
  return (yield* findComments(text)).ranges;
}

describe('remarks', () => {
  it.each([
    ['are found in text', 'a ‹%%b%%› c ‹<!-- d -->› e'],
    ['are found in any block', '# a ‹%%b%%›\n\n> - [ ] c ‹%%d%%›\n\n| e |\n|---|\n| ‹%%f%%› |'],
    ['span paragraphs', 'a\n\n‹%%\nb\n\nc\n%%›\n\nd\n\n‹<!-- e\n\nf -->›'],
    ['are found in properties', '---\ntags: work\nprice: 900 ‹%%or 700%%›\nnext: ‹%%typing›\n---\na'],
    ['are found with a comment mark inside their own', `a ‹%{==%b==}${comment('c')}%%› d`],
    ['hide the rest of their paragraph until they are closed', 'a ‹%%b\nc›\n\nd ‹<!-- e›\n\nf'],
    ['hide the rest of their table row until they are closed', '| a | b |\n|---|---|\n| ‹%%c | d |›\n| e | f |'],
    ['hide the rest of the note while their block is open', 'a\n\n‹%%b\n\nc\n\nd›'],
    ['hide the rest of their list item while their block is open', '- ‹%%a\n\n  b›\n- c'],
    ['stay hidden while another is typed in front', 'a ‹%%new b %%old%% c›\n\nd'],
    ['stay hidden while a block is opened above', 'a\n\n‹%%new\n\n%%\nold\n%%\n\nb›'],
    ['stay hidden while code is typed in front', 'a `b ‹%%c%% `d` e›'],
    ['may follow an escaped sign', 'a \\‹%%%b›'],
    ['include a suggestion that adds one', `{==a==}‹${comment('"a" → "a %%b%%"')}›`],
    ['are not code', '`%%a%%` `<!--`\n\n```\n%% b\n\n<!-- c -->\n```\n\n    %%d%%'],
    ['are not formulas, addresses or escaped signs', '$a %% b$ [c](https://example.org/%%) \\%\\% \\<!-- 5%'],
    ['are not the words of a comment', `{==a==}${comment('Use %%this%% or <!-- that -->')}`],
  ])('%s', (_claim, marked) => expectRanges(findRemarks, marked));
});

describe('marks', () => {
  it.each([
    ['are unclear if one has no partner', 'a %%b%%\n\nc ‸%%d'],
    ['are unclear across list items', 'a ‸%%b\n- c\n%%'],
    ['are unclear across paragraphs', 'a ‸<!-- b\n\nc -->'],
    ['are unclear if an arrow is left over', '<!-- a -->\n\nb ‸-->'],
    ['are unclear across properties', '---\na: ‸%%b\nc: d%%\n---'],
    ['are unclear below an unclosed fence', 'a\n\n‸```\n\n%%b%%'],
    ['are unclear if a stray fence takes the opening of a later block', '‸```\n%%a%%\n```\ncode\n```'],
    ['are unclear if a stray fence takes the end of a later block', '‸```\n%%a%%\n```js\ncode\n```'],
    ['are clear in pairs', 'a %%b%% <!-- c -->\n\n%%\nd\n\ne\n%%'],
    ['are clear beside an arrow if there is no HTML remark', 'a --> b %%c%%'],
    ['are clear in closed code', '```mermaid\n%% a\nb --> c\n```\n\n<!-- d -->'],
    ['are clear above an unclosed fence', '%%a%%\n\n```\nb'],
  ])('%s', (_claim, marked) => {
    const { unclearAt } = runToCompletion(readRemarks(marked.replace('‸', '')));
    expect(unclearAt ?? -1).toBe(marked.indexOf('‸'));
  });

  it('end the title that visitors get', () => {
    const titles = ['Offer %%low%% 2', 'Offer <!-- low', '100% wool'];
    expect(titles.map(titleBeforeRemark)).toEqual(['Offer', 'Offer', '100% wool']);
  });
});

describe('comments', () => {
  it.each([
    ['are found with the marks of their passage', `a ‹{==›b‹==}${comment('c')}{>>d<<}› e`],
    ['hide the rest of their paragraph until they are closed', 'a ‹{>>b›\n\nc'],
    ['are found in code if they are signed', `\`\`\`\na‹${comment('b')}› {>>example<<}\n\`\`\``],
  ])('%s', (_claim, marked) => expectRanges(commentRanges, marked));
});
