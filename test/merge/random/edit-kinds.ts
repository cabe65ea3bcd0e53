/** The editing actions ("deeds") that random stories are made of. None of them touches an unresolved conflict. */
import type { Text } from '@codemirror/state';
import { tagChanges, type TagEdit } from '../../../src/markdown/tags/tag-edits.ts';
import { splicesOf } from '../../../src/text/allowed-part.ts';
import type { Splice } from '../../../src/notes/text/splices.ts';
import { Random } from '../../../src/simulation/shared/random.ts';
import { countedWord, type PhraseGenerator } from './phrase-generator.ts';

/** A deed's edits, in order, or null if the deed is not possible at this word. */
type Edits = readonly (readonly Splice[])[] | null;

interface Span {
  readonly from: number;
  readonly to: number;
  readonly text: string;
}

interface Cursor {
  readonly note: Text;
  readonly word: Span;
  readonly line: Span;
  /** The other lines that the person may change, in a random order. */
  readonly others: readonly Span[];
  readonly phrases: PhraseGenerator;
  readonly random: Random;
}

const deeds = {
  'adds words': ({ word, phrases }) =>
    isTag(word) ? null : typing(word.to, phrases.signs.space + phrases.phrase(1, 2)),
  'adds a sentence': ({ line, phrases }) =>
    isParagraph(line) ? typing(line.to, phrases.signs.space + phrases.sentence()) : null,
  'adds a line': ({ note, line, phrases }) => {
    if (isHead(line, note)) return null;
    if (isRow(line)) return typing(line.to, `\n${phrases.row(line.text.split('|').length - 2)}`);
    return typing(line.to, isItem(line) ? nextItem(line) + phrases.phrase() : `\n\n${phrases.sentence()}`);
  },
  'replaces a word': ({ word, phrases }) => [deletion(word), ...typing(word.from, phrases.word())],
  rewords: ({ word, line, phrases }) => {
    const last = wordsOf(line).find(({ from }) => from > word.from);
    if (last === undefined || isRow(line)) return null;
    return [deletion({ from: word.from, to: last.to }), ...typing(word.from, phrases.phrase())];
  },
  'deletes a word': (cursor) => {
    const space = spaceBefore(cursor);
    return space && [deletion({ from: space.from, to: cursor.word.to })];
  },
  'deletes a sentence': (cursor) => {
    const sentence = oneOfSeveralSentences(cursor);
    return sentence && [deletion(sentence)];
  },
  'deletes a line': ({ note, line }) => (isHead(line, note) ? null : [deletion(withBreak(line, note))]),
  splits: (cursor) => {
    const space = spaceBefore(cursor);
    const { line, word, random } = cursor;
    if (space === null) return null;
    if (isItem(line)) return [[{ ...space, insert: nextItem(line) }]];
    const startsSentence = oneOfSeveralSentences(cursor)?.from === word.from;
    return startsSentence ? [[{ ...space, insert: random.pick(['\n', '\n\n']) }]] : null;
  },
  joins: ({ note, line, others, phrases: { signs } }) => {
    const next = others.find(({ from }) => from > line.to && note.sliceString(line.to, from).trim() === '');
    if (next === undefined || ![isItem, isParagraph].some((isOfKind) => [line, next].every(isOfKind))) return null;
    return [
      [{ from: line.to, to: next.from + markerOf(next).length, insert: isItem(line) ? signs.comma : signs.space }],
    ];
  },
  'moves a line': ({ note, line, others }) => {
    const above = others.find((other) => isRow(other) === isRow(line) && !isHead(other, note));
    if (above === undefined || isHead(line, note)) return null;
    return cutAndPaste(withBreak(line, note), above.to, (isParagraph(line) ? '\n\n' : '\n') + line.text);
  },
  'moves a sentence': (cursor) => {
    const sentence = oneOfSeveralSentences(cursor);
    const target = cursor.others.find(isParagraph);
    if (sentence === null || target === undefined) return null;
    return cutAndPaste(sentence, target.to, cursor.phrases.signs.space + sentence.text.trim());
  },
  ticks: ({ line }) =>
    markerOf(line) === '- [ ] ' ? [[{ from: line.from + 3, to: line.from + 4, insert: 'x' }]] : null,
  'adds a column': ({ note, line, phrases }) => {
    if (!isHead(line, note)) return null;
    const [table] = spansOf(/^(?:\|.*\|\n?)+/g, { from: line.from, text: note.sliceString(line.from) });
    const cells = [phrases.word(), '---'];
    return [spansOf(/.+/g, table!).map(({ to }, i) => ({ from: to, to, insert: ` ${cells[i] ?? ''} |` }))];
  },
  'adds a tag': ({ line, phrases }) => (isItem(line) ? typing(line.to, ` #${phrases.word()}`) : null),
  'renames a tag': ({ note, word, phrases }) =>
    isTag(word) ? retagging(note, { type: 'rename', tag: word.text.slice(1), to: phrases.word() }) : null,
  'removes a tag': ({ note, word }) =>
    isTag(word) ? retagging(note, { type: 'remove', tag: word.text.slice(1) }) : null,
} satisfies Record<string, (cursor: Cursor) => Edits>;

export type EditKind = keyof typeof deeds;

export const everydayEdits: readonly EditKind[] = [...(Object.keys(deeds) as EditKind[]), 'adds words', 'adds a line'];
export const structuralEdits = [1, 2, 3, 4].flatMap((): EditKind[] => ['splits', 'joins', 'moves a line']);
export const mechanicalEdits: readonly EditKind[] = ['renames a tag', 'removes a tag'];

/** The seed ranks words rather than positions, so that a deed keeps targeting the same word as the story shrinks. */
export function editsOf(deed: EditKind, seed: number, note: Text, phrases: PhraseGenerator): NonNullable<Edits> {
  const random = new Random(seed);
  const lines = spansOf(/^[^>\n].*$(?!\n>)/gm, { from: 0, text: note.toString() });
  // Break ties between identical words by taking the first or the last.
  if (random.chance(0.5)) lines.reverse();
  const rankOf = ({ text }: Span): number =>
    Array.from(text).reduce((rank, letter) => Math.imul(rank ^ letter.charCodeAt(0), 0x9e3779b1), seed);
  const places = lines
    .flatMap((line) => wordsOf(line).map((word) => ({ line, word, rank: rankOf(word) })))
    .sort((a, b) => a.rank - b.rank);
  const ranked = [...new Set(places.map(({ line }) => line))];
  for (const { line, word } of places) {
    const edits = deeds[deed]({ note, word, line, others: ranked.filter((other) => other !== line), phrases, random });
    if (edits !== null) return edits;
  }
  return [];
}

/** Splits the text into edits of a few characters each, as an editor would send them. */
function typing(at: number, text: string): Splice[][] {
  return spansOf(/\n|.{1,4}/g, { from: at, text }).map(({ from, text: insert }) => [{ from, to: from, insert }]);
}

function deletion({ from, to }: Omit<Span, 'text'>): Splice[] {
  return [{ from, to, insert: '' }];
}

function cutAndPaste(cut: Omit<Span, 'text'>, target: number, insert: string): Edits {
  const at = target > cut.from ? target - (cut.to - cut.from) : target;
  return [deletion(cut), [{ from: at, to: at, insert }]];
}

function retagging(note: Text, edit: TagEdit): Edits {
  const steps = tagChanges(note, edit);
  let step = steps.next();
  while (step.done !== true) step = steps.next();
  return step.value && [splicesOf(step.value)];
}

/** Returns the range of the space before the word, or null if the word starts its line. */
function spaceBefore({ note, word, line }: Cursor): Omit<Span, 'text'> | null {
  if (word.from === wordsOf(line)[0]!.from) return null;
  return { from: word.from - Number(note.sliceString(word.from - 1, word.from) === ' '), to: word.from };
}

function oneOfSeveralSentences({ word, line }: Cursor): Span | null {
  const sentences = isParagraph(line) ? spansOf(/[^.。]+[.。] ?/g, line) : [];
  return sentences.length > 1 ? (sentences.find(({ to }) => to > word.from) ?? null) : null;
}

function spansOf(pattern: RegExp, within: Omit<Span, 'to'>): Span[] {
  return Array.from(within.text.matchAll(pattern), ({ 0: text, index }) => {
    const from = within.from + index;
    return { from, to: from + text.length, text };
  });
}

const wordOrTag = new RegExp(`#?(?:${countedWord.source})`, 'g');
const wordsOf = (line: Span): Span[] => spansOf(wordOrTag, line);
const withBreak = (line: Span, note: Text): Span => ({ ...line, to: Math.min(note.length, line.to + 1) });
const markerOf = ({ text }: Span): string => /^(?:- (?:\[.\] )?|#+ |\| )?/.exec(text)![0];
const nextItem = (line: Span): string => `\n${markerOf(line).replace('x', ' ')}`;
const isTag = ({ text }: Span): boolean => text.startsWith('#');
const isItem = ({ text }: Span): boolean => text.startsWith('- ');
const isRow = ({ text }: Span): boolean => text.startsWith('|');
const isHead = (line: Span, note: Text): boolean => isRow(line) && note.sliceString(line.to, line.to + 4) === '\n| -';
const isParagraph = (line: Span): boolean => markerOf(line) === '';
