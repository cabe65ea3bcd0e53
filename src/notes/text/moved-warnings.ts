/**
 * A change that both moves and rewords flagged text looks like its deletion, which would hide the merge warning. The state
 * machine depends on this file from feature level 8 on, so changing its results requires a new level.
 */
import type { ChangeSet, Text } from '@codemirror/state';
import { mayHaveCriticMarks } from './critic-marks.ts';
import { mapWarnings, truncateWarning, type MergeWarning } from './merge-warnings.ts';
import type { TextRange } from './text-range.ts';

interface Sentence extends TextRange {
  readonly words: readonly string[];
}

/** Avoids Unicode property escapes, which differ between runtimes. Each Chinese or Japanese character counts as a word. */
const word = /[\w\u00c0-\u1fff]+|[\u3040-\ud7a3]/g;
const sentence = /[^ ].*?(?:[.!?](?= )|[。！？]|$)/gs;
/** The share of their words that two texts must have in common to count as the same passage. */
const minLikeness = 0.5;
/** Bounds the work for one change. */
const maxSearchedLength = 200_000;

/** Like `mapWarnings`, but a warning that loses most of its words moves to the most similar sentences that the change wrote. */
export function followWarnings<Each extends MergeWarning>(
  warnings: readonly Each[],
  changes: ChangeSet,
  after: Text,
  rules = { splitsWarnings: true },
): readonly Each[] {
  if (warnings.length === 0) return warnings;
  const originals = new Map(warnings.filter(({ from }) => from !== null).map(({ id, text }) => [id, text]));
  let written: Sentence[][] | undefined;
  return mapWarnings(warnings, changes, after, rules).map((warning) => {
    const original = originals.get(warning.id);
    const remaining = warning.from === null ? '' : warning.text;
    if (original === undefined || remaining.includes(original)) return warning;
    const sought = original.split('\n').flatMap((line) => sentencesIn(line, 0));
    const inPlace = { from: 0, to: 0, words: remaining.match(word) ?? [] };
    if (bestMatch(sought, [[inPlace]]) !== null) return warning;
    const match = bestMatch(sought, (written ??= writtenSentences(changes, after)));
    if (match === null) return warning;
    return truncateWarning({ ...warning, from: match.from, text: after.sliceString(match.from, match.to) });
  });
}

/** Returns the consecutive sentences of one run that are most like `sought`, or null if none are similar enough. */
function bestMatch(sought: readonly Sentence[], runs: readonly (readonly Sentence[])[]): TextRange | null {
  const words = sought.flatMap((each) => each.words);
  const known = new Set(words);
  let best: (TextRange & { readonly likeness: number }) | null = null;
  for (const run of runs) {
    const hits = run.map((each) => each.words.filter((one) => known.has(one)).length);
    const count = Math.min(sought.length, run.length);
    let shared = 0;
    let length = 0;
    for (const [i, { to, words: own }] of run.entries()) {
      shared += (hits[i] ?? 0) - (hits[i - count] ?? 0);
      length += own.length - (run[i - count]?.words.length ?? 0);
      const from = run[i + 1 - count]?.from;
      const likeness = (2 * Math.min(shared, words.length)) / (words.length + length);
      if (from !== undefined && likeness >= minLikeness && likeness > (best?.likeness ?? 0))
        best = { from, to, likeness };
    }
  }
  return best;
}

/** Returns the sentences that each insertion has written or changed. */
function writtenSentences(changes: ChangeSet, after: Text): Sentence[][] {
  const runs: Sentence[][] = [];
  let searched = 0;
  changes.iterChangedRanges((_fromA, _toA, from, to) => {
    if (from === to) return;
    const run: Sentence[] = [];
    for (let at = from; at < to && searched < maxSearchedLength;) {
      const line = after.lineAt(at);
      for (const each of sentencesIn(line.text, line.from)) if (each.from < to && from < each.to) run.push(each);
      searched += line.length + 1;
      at = line.to + 1;
    }
    runs.push(run);
  });
  return runs;
}

/** A line with comments counts as one sentence, so that a warning never ends inside a comment. */
function sentencesIn(line: string, start: number): Sentence[] {
  return Array.from(line.matchAll(mayHaveCriticMarks(line) ? /.+/gs : sentence), ({ 0: text, index }) => ({
    from: start + index,
    to: start + index + text.length,
    words: text.match(word) ?? [],
  }));
}
