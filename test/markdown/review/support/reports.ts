/** Random reports with headings, paragraphs, lists, tables, links and Chinese, and the edits that reviewers make to them. */
import { writeComment } from '../../../../src/notes/text/critic-marks.ts';
import type { Splice } from '../../../../src/notes/text/splices.ts';
import type { TextRange } from '../../../../src/notes/text/text-range.ts';
import { writeRewording } from '../../../../src/text/suggestions.ts';
import type { Random } from '../../../../src/simulation/shared/random.ts';

const english =
  'library council evening books budget visitors repair garden school winter opens costs lends the and for'.split(' ');
const chinese = ['图书馆', '周末', '开放', '家长', '希望', '三百五十', '预算', '孩子们'];

export const comment = (thread: string, text: string): string =>
  writeComment({ name: 'Bo', time: '2026-03-14T09:30:00Z', thread: thread.padStart(6, '0') }, text);

/** Makes each `⟦old¦new⟧` a suggestion, and each `«passage»` a comment. */
export function withThreads(text: string): string {
  const commented = (passage: string): string => passage.replace(/«(.*?)»/gs, `{==$1==}${comment('c', 'Why?')}`);
  return commented(
    text.replace(/⟦(.*?)¦(.*?)⟧/gs, (_all, passage: string, after: string, at: number) => {
      return `{==${passage}==}${comment(String(at), writeRewording({ before: passage.replace(/[«»]/g, ''), after }))}`;
    }),
  );
}

export const applySplices = (text: string, splices: readonly Splice[]): string =>
  splices.reduceRight((result, { from, to, insert }) => result.slice(0, from) + insert + result.slice(to), text);

const several = (random: Random, most: number, make: () => string): string[] =>
  Array.from({ length: 2 + random.below(most - 1) }, make);

const figure = (random: Random): string => `${1 + random.below(99)}${random.pick(['', '.50', ',200'])}`;

export const randomWord = (random: Random): string =>
  random.pick([random.pick(english), random.pick(english), random.pick(chinese), figure(random)]);

const phrase = (random: Random): string => several(random, 4, () => random.pick(english)).join(' ');

function sentence(random: Random): string {
  if (random.chance(0.25)) return `${several(random, 6, () => random.pick(chinese)).join('')}。`;
  const words = phrase(random);
  const middle = random.pick([words, figure(random), `**${words}**`, `[${words}](https://example.org/map)`]);
  return `${phrase(random)} ${middle} ${random.pick(english)}.`;
}

export function randomReport(random: Random): string {
  const row = (): string => `| ${phrase(random)} | ${figure(random)} | ${randomWord(random)} |`;
  const paragraph = (): string => several(random, 3, () => sentence(random)).join(' ');
  const marker = random.pick(['- ', '- [ ] ', '1. ']);
  const list = several(random, 4, () => marker + sentence(random)).join('\n');
  const table = [row(), '| --- | --- | --- |', ...several(random, 3, row)].join('\n');
  return [`# ${phrase(random)}`, paragraph(), list, `## ${phrase(random)}`, table, paragraph()].join('\n\n');
}

/** Returns the range of each visible word, including any trailing full stop. */
export function wordsIn(text: string): TextRange[] {
  const found = text.matchAll(/\{>>.*?<<\}|\]\(.*?\)|^\d\. |\[x\]|((?:[a-z]+|\d[\d.,]*|\p{sc=Han}{1,3})[.。]?)/gmu);
  return [...found].flatMap(({ 1: word, index }) => (word ? { from: index, to: index + word.length } : []));
}

/** Changes a word, or deletes, adds, moves or ticks a line, or splits a paragraph. */
export function randomEdit(random: Random, text: string): Splice[] {
  const word = random.pick(wordsIn(text));
  const lineOf = (at: number) => ({ from: text.lastIndexOf('\n', at) + 1, to: `${text}\n`.indexOf('\n', at) });
  const line = lineOf(word.from);
  const other = lineOf(random.pick(wordsIn(text)).from);
  const source = text.slice(line.from, line.to);
  const insertion = (at: number, insert: string): Splice => ({ from: at, to: at, insert });
  const deletion = { from: line.from - 1, to: line.to, insert: '' };
  const edits = [[{ ...word, insert: randomWord(random) }], [insertion(word.to, ` ${randomWord(random)}`)]];
  if (line.from > 0 && !text.startsWith('\n| ---', line.to)) {
    edits.push([deletion]);
    if (other.from !== line.from && text[other.from] === source[0] && !text.startsWith('\n| ---', other.to))
      edits.push([deletion, insertion(other.to, `\n${source}`)].sort((a, b) => a.from - b.from));
  }
  if (source.startsWith('- [ ]')) edits.push([{ from: line.from + 3, to: line.from + 4, insert: 'x' }]);
  if (source.startsWith('- ')) edits.push([insertion(line.to, `\n- ${sentence(random)}`)]);
  const stop = line.from + source.indexOf('. ') + 1;
  if (/^\p{L}.*\. /u.test(source)) edits.push([{ from: stop, to: stop + 1, insert: '\n\n' }]);
  return random.pick(edits);
}

export function randomlyEdited(random: Random, text: string): string {
  for (let edits = 1 + random.below(6); edits > 0; edits -= 1) text = applySplices(text, randomEdit(random, text));
  return text;
}
