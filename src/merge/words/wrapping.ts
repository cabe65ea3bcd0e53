/**
 * Treats the line breaks in a hard-wrapped paragraph as spaces, so that one side can rewrap it while the other changes
 * a word:
 *
 *     base                side 0                 side 1              result
 *     We meet at the      We meet at the gate    We meet at the      We meet at the door
 *     gate at nine.       at nine.               door at nine.       at nine.
 */
import { hasWords, isCjkToken, tokensOf, wordsOf } from '../../text/tokens.ts';
import type { DiffBudget } from './diff-budget.ts';
import { isReplaced } from './likeness.ts';
import {
  definedLabel,
  endsWithPunctuation,
  isBlank,
  isFence,
  isHeading,
  isListItem,
  isRow,
  splitMarker,
} from './line-syntax.ts';
import { cleanMerge, isCleanMerge, conflictingMerge, type MergedText } from './merged-text.ts';
import { mapSides, otherSide, sides, type PerSide } from './sides.ts';
import { smallestChanges, splicesOfWordChanges } from './word-changes.ts';

/** No editor wraps text narrower than this. */
const leastWidth = 30;

/** A text with each paragraph on one line, plus the removed line breaks (and surrounding spaces) by position. */
interface Unwrapped {
  readonly text: string;
  readonly breaks: LineBreaks;
}

type LineBreaks = ReadonlyMap<number, string>;

/** Returns true if a line can be part of a paragraph. */
export function isParagraphLine(line: string): boolean {
  const { body } = splitMarker(line);
  const isRule = /^[-=*_ ]+$/.test(body);
  return !isBlank(body) && !isRule && !isHeading(line) && !isRow(line) && !isFence(line);
}

/** Returns true if two lines belong to one paragraph. */
export function continuesParagraph(above: string, line: string): boolean {
  const quoteDepth = (text: string): number => splitMarker(text).marker[0].split('>').length;
  const beginsBlock =
    isListItem(line) || definedLabel(line) !== undefined || (isListItem(above) && !/^[\s>]/.test(line));
  return isParagraphLine(above) && isParagraphLine(line) && !beginsBlock && quoteDepth(above) === quoteDepth(line);
}

/**
 * Distinguishes a hard-wrapped paragraph from a list without bullets: at least one line ends a sentence, and one breaks
 * mid-sentence.
 */
export function isHardWrapped(lines: readonly string[]): boolean {
  const endsSentence = (line: string): boolean => endsWithPunctuation(line) || /[:：]\s*$/.test(line.slice(-9));
  const breaksSentence = (above: string, line: string): boolean => {
    const { body } = splitMarker(line);
    const isField = /^[^\s:：]{1,20}(?:: |：)/.test(body);
    const width = above.length + Array.from(above).filter(isCjkToken).length;
    const isCut = width >= leastWidth || (/^\p{Ll}/u.test(body) && wordsOf(above).length > 2);
    return isCut && !isField && !endsSentence(above);
  };
  return lines.some(endsSentence) && lines.some((line, i) => i > 0 && breaksSentence(lines[i - 1] ?? '', line));
}

export function unwrapLines(text: string): string {
  return unwrap(text).text;
}

/**
 * Merges the texts with their hard wrapping removed. The other side's words are never merged into a rewritten
 * paragraph.
 */
export function mergeWrapped(
  base: string,
  texts: PerSide<string>,
  merge: (base: string, texts: PerSide<string>) => MergedText,
  budget: DiffBudget,
): MergedText {
  if (texts[0] === texts[1]) return cleanMerge(texts[0]);
  const old = unwrap(base);
  const parts = mapSides((side) => unwrap(texts[side]));
  const plain = mapSides((side) => parts[side].text);
  const isRewritten = plain.some((text) => isReplaced(old.text, text));
  if (isRewritten && new Set([old.text, ...plain]).size === 3) return conflictingMerge(texts);
  const merged = merge(old.text, plain);
  if (!isCleanMerge(merged)) {
    const versions = mapSides((side) =>
      wrap(merged.versions[side], movedBreaks(parts[side], merged.versions[side], budget)),
    );
    return { ...merged, versions };
  }
  const [text] = merged.versions;
  const breaks = mergeBreaks(
    movedBreaks(old, text, budget),
    mapSides((side) => movedBreaks(parts[side], text, budget)),
  );
  return { ...merged, ...cleanMerge(wrap(text, breaks)), needsReading: merged.needsReading };
}

/** Applies both sides' added and removed line breaks. If both moved the same break, side 0's wrapping wins. */
function mergeBreaks(old: LineBreaks, breaks: PerSide<LineBreaks>): LineBreaks {
  const isNewOnlyOn = mapSides((side) =>
    [...breaks[side].keys()].some((at) => !old.has(at) && !breaks[otherSide(side)].has(at)),
  );
  const haveRemovedSame = [...old.keys()].some((at) => sides.every((side) => !breaks[side].has(at)));
  if (haveRemovedSame && !isNewOnlyOn.includes(false)) return breaks[0];
  const isKept = (at: number): boolean => !old.has(at) || sides.every((side) => breaks[side].has(at));
  const all = [...breaks[1], ...breaks[0]].filter(([at]) => isKept(at));
  const changed = all.filter(([at, source]) => old.get(at) !== source);
  return new Map([...all, ...changed]);
}

function unwrap(source: string): Unwrapped {
  const breaks = new Map<number, string>();
  const [first = '', ...lines] = source.split('\n');
  const done: string[] = [];
  let length = 0;
  let last = first;
  let above = first;
  for (const line of lines) {
    const isSoft = continuesParagraph(above, line);
    const [head, indent] = isSoft ? [last.trimEnd(), splitMarker(line).marker[0]] : [last, ''];
    const rest = line.slice(indent.length);
    if (isSoft) breaks.set(length + head.length, `${last.slice(head.length)}\n${indent}`);
    const space = needsSpace(head, rest) ? ' ' : '';
    done.push(head + (isSoft ? space : '\n'));
    length += done.at(-1)?.length ?? 0;
    last = rest;
    above = line;
  }
  return { text: done.join('') + last, breaks };
}

/** Whether joining two wrapped lines needs a space. Chinese and Japanese wrap between any two characters, without one. */
function needsSpace(left: string, right: string): boolean {
  return ![left.slice(-1), right.slice(0, 1)].some(
    (end) => isCjkToken(end) || /[\u3000-\u303f\uff00-\uffef]/.test(end),
  );
}

/** Maps the line breaks into a changed text. A break that followed a changed word still follows it. */
function movedBreaks({ text, breaks }: Unwrapped, after: string, budget: DiffBudget): LineBreaks {
  const tokens = tokensOf(text);
  const splices = splicesOfWordChanges(tokens, smallestChanges(tokens, tokensOf(after), budget));
  const positionOf = (at: number): number => {
    let shift = 0;
    for (const { from, to, insert } of splices) {
      if (at < from || (at === from && from < to)) break;
      shift += insert.length - (Math.min(at, to) - from);
    }
    return at + shift;
  };
  return new Map(Array.from(breaks, ([at, source]) => [positionOf(at), source]));
}

/** Reinserts the line breaks, skipping any whose space was deleted, or that would create an empty line or a list item. */
function wrap(text: string, breaks: LineBreaks): string {
  let result = '';
  let done = 0;
  for (const [position, source] of [...breaks].sort(([a], [b]) => a - b)) {
    const at = text[position] !== ' ' && text[position - 1] === ' ' ? position - 1 : position;
    const next = text[at] === ' ' ? at + 1 : at;
    const before = text.slice(done, at);
    const [after = ''] = text.slice(next, next + leastWidth).split('\n');
    const hasPlace = next > at || !needsSpace(before, after);
    if (!hasPlace || !hasWords(before.split('\n').at(-1) ?? '') || isBlank(after) || splitMarker(after).body !== after)
      continue;
    result += before + source;
    done = next;
  }
  return result + text.slice(done);
}
