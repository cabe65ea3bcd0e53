/**
 * Chooses what *Accept all* accepts. A pasted rewrite or a Word review is divided into corrections, and some of those
 * without the rest can reverse a sentence's meaning. So one reviewer's suggestions in one sentence apply together or not at all.
 */
import { countLeading } from '../raft/binary-search.ts';
import { CommentFreeText } from './comment-free-text.ts';
import { compatibleSuggestions } from './suggestion-sets.ts';
import type { Suggestion } from './suggestions.ts';

interface WholeSentences {
  /** In document order. They are compatible with each other. */
  readonly accepted: readonly Suggestion[];
  /** The number of suggestions that could be accepted, but not with the rest of their sentence. */
  readonly leftAlone: number;
}

/**
 * @param all the suggestions of `note`, in document order
 * @param excluded those among them that must stay open
 */
export function wholeSentences(
  all: readonly Suggestion[],
  note: string,
  excluded: ReadonlySet<Suggestion> = new Set(),
): WholeSentences {
  // Drop these first, so that they cannot displace another reviewer's suggestions.
  let sentences = groupBySentence(all, note).filter((sentence) =>
    sentence.every((each) => each.changes.length > 0 && !excluded.has(each)),
  );
  for (;;) {
    const candidates = new Set(sentences.flat());
    const compatible = new Set(compatibleSuggestions(all, candidates));
    const accepted = all.filter((each) => compatible.has(each));
    const isSettled = (each: Suggestion): boolean =>
      compatible.has(each) || accepted.some((other) => standsInFor(other, each));
    const whole = sentences.filter((sentence) => sentence.every(isSettled));
    if (whole.length === sentences.length)
      return { accepted, leftAlone: compatibleSuggestions(all).filter((each) => !candidates.has(each)).length };
    sentences = whole;
  }
}

/** Whether accepting `accepted` leaves nothing of `other` missing: it makes the same change, or is its author's alternative. */
function standsInFor(accepted: Suggestion, other: Suggestion): boolean {
  const a = accepted.changes[0];
  const b = other.changes[0];
  if (a === undefined || a.from !== b?.from || a.to !== b.to) return false;
  return a.insert === b.insert || authorOf(accepted) === authorOf(other);
}

const authorOf = ({ thread }: Suggestion): string => thread.comments[0]?.signature?.name ?? '';

/**
 * When in doubt, the sentence continues: after `Prof.`, `J.` or `p.m.`, before a lower-case letter or a figure, and
 * after a Chinese quotation.
 */
const fullStop =
  /(?<!\b\p{Lu}\p{Ll}{0,3}|\.\p{L}?|\bvs|\bcf)[.!?]["'”’)\]*_]{0,4}\s(?![^\p{L}\p{N}]{0,6}[\p{Ll}\p{N}])|[。！？](?![”’」』）])/gu;
/** A line break alone may only wrap a sentence. These lines cannot continue one: blank ones, items, headings and rows. */
const blockStart = /^[ >]*(?:$|(?:#+|[*+-]|\d+[.)]) |\|)/gm;
const headingOrRow = /^[ >]*(?:#+ |\|).*/gm;
const cellEnd = /(?<!\\)\||$/g;

function sentenceStartsIn(text: string): number[] {
  const endsOf = (pattern: RegExp, source: string, offset = 0): number[] =>
    Array.from(source.matchAll(pattern), ({ 0: match, index }) => offset + index + match.length);
  return [
    ...endsOf(fullStop, text),
    ...Array.from(text.matchAll(blockStart), ({ index }) => index),
    ...[...text.matchAll(headingOrRow)].flatMap(({ 0: line, index }) => endsOf(cellEnd, line, index)),
  ].sort((a, b) => a - b);
}

/** Groups each reviewer's suggestions by sentence. A suggestion that spans several sentences joins them. */
function groupBySentence(all: readonly Suggestion[], note: string): Suggestion[][] {
  const bare = new CommentFreeText(note);
  const starts = sentenceStartsIn(bare.text);
  const sentenceAt = (position: number): number => countLeading(starts.length, (i) => (starts[i] ?? 0) <= position);
  const groups: Suggestion[][] = [];
  const latest = new Map<string, { readonly group: Suggestion[]; readonly sentence: number }>();
  for (const suggestion of all) {
    const [place] = suggestion.thread.places;
    const from = bare.positionOf(place.from);
    const to = bare.positionOf(place.to);
    const previous = latest.get(authorOf(suggestion));
    const group = previous !== undefined && sentenceAt(from) <= previous.sentence ? previous.group : [];
    if (group.length === 0) groups.push(group);
    group.push(suggestion);
    const sentence = Math.max(previous?.sentence ?? 0, sentenceAt(Math.max(from, to - 1)));
    latest.set(authorOf(suggestion), { group, sentence });
  }
  return groups;
}
