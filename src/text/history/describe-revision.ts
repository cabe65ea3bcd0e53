import type { Text } from '@codemirror/state';
import { mayHaveCriticMarks, withoutCriticMarks } from '../../notes/text/critic-marks.ts';
import type { Splice } from '../../notes/text/splices.ts';
import { surrogateSafeLength } from '../../notes/text/unicode.ts';
import { wordSplices } from '../word-diff.ts';

/** The fields that a `RevisionStep` shares with a draft's version. */
interface DescribedStep {
  readonly revision: { readonly reverse: { readonly splices: readonly Splice[] } };
  readonly after: Text;
}

/** `start` is the beginning of the text as Markdown, and `lines` counts its non-blank lines. */
interface Excerpt {
  readonly start: string;
  readonly lines: number;
}

/** Consecutive changed lines of the text after a revision, without comments. */
interface ChangedLines {
  /** The position of the first line in the note. */
  readonly start: number;
  readonly text: string;
  /** The splices that turn `text` back into the earlier lines. */
  readonly splices: readonly Splice[];
}

const excerptLength = 100;
/** How many lines to search upwards for a heading. A more distant one says little about the change. */
const linesToHeading = 100;
/**
 * Patterns for widening a change to whole words. They exclude Chinese and Japanese, which have no spaces between words,
 * and treat a figure such as 1,200.50 as one word.
 */
const wordStart = /(?:[\p{Lu}\p{Ll}\p{N}]|(?<=\d)[.,:](?=\d|$))*$/u;
const wordEnd = /^(?:[\p{Lu}\p{Ll}\p{N}]|(?<=^|\d)[.,:](?=\d))*/u;
const wordLength = 30;

/** Describes a revision by its largest change, in whole words and without comments. `heading` is the heading above this change, or ''. */
export function describeRevision(step: DescribedStep): {
  readonly heading: string;
  readonly added: Excerpt;
  readonly removed: Excerpt;
  readonly otherPlaces: number;
  readonly sameText?: true;
} {
  const changes = changedLines(step).flatMap(({ splices, ...lines }) =>
    splices.map((splice) => ({ ...lines, ...splice })),
  );
  if (changes.length === 0)
    return { heading: '', added: excerptOf(''), removed: excerptOf(''), otherPlaces: 0, sameText: true };
  const { start, text, from, to, insert } = changes.reduce((largest, each) =>
    sizeOf(each) > sizeOf(largest) ? each : largest,
  );
  const texts = [text.slice(from, to), insert] as const;
  const startsInWord = texts.some((each) => matchOf(wordEnd, each.slice(0, 1)) !== '');
  const endsInWord = texts.some((each) => matchOf(wordStart, each.slice(-1)) !== '');
  const left = startsInWord ? matchOf(wordStart, text.slice(Math.max(0, from - wordLength), from)) : '';
  const right = endsInWord ? matchOf(wordEnd, text.slice(to, to + wordLength)) : '';
  const line = step.after.lineAt(start).number + text.slice(0, from).split('\n').length - 1;
  return {
    heading: headingAbove(step.after, line),
    added: excerptOf(left + texts[0] + right),
    removed: excerptOf(left + texts[1] + right),
    otherPlaces: changes.length - 1,
  };
}

/** Returns how much longer a revision makes the text, not counting comments. */
export function growthOf(step: DescribedStep): number {
  const splices = changedLines(step).flatMap((lines) => lines.splices);
  return splices.reduce((sum, { from, to, insert }) => sum + to - from - insert.length, 0);
}

function changedLines({ revision, after }: DescribedStep): ChangedLines[] {
  const groups: { start: number; end: number; splices: Splice[] }[] = [];
  for (const { from, to, insert } of revision.reverse.splices) {
    let group = groups.at(-1);
    if (group === undefined || group.end < from)
      groups.push((group = { start: after.lineAt(from).from, end: 0, splices: [] }));
    group.end = after.lineAt(to).to;
    group.splices.push({ from: from - group.start, to: to - group.start, insert });
  }
  return groups.map(({ start, end, splices }) =>
    withoutComments({ start, text: after.sliceString(start, end), splices }),
  );
}

/**
 * Strips the comments from changed lines. Such lines are diffed again, because their splices may cut through markup, or
 * replace a passage with itself.
 */
function withoutComments(lines: ChangedLines): ChangedLines {
  const { start, text, splices } = lines;
  const parts = splices.map(({ from, insert }, i) => text.slice(splices[i - 1]?.to ?? 0, from) + insert);
  const earlier = parts.join('') + text.slice(splices.at(-1)?.to);
  if (!mayHaveCriticMarks(text) && !mayHaveCriticMarks(earlier)) return lines;
  const bare = withoutCriticMarks(text);
  return { start, text: bare, splices: wordSplices(bare, withoutCriticMarks(earlier)) };
}

function sizeOf({ from, to, insert }: Splice): number {
  return to - from + insert.length;
}

function matchOf(pattern: RegExp, text: string): string {
  return pattern.exec(text)?.[0] ?? '';
}

function excerptOf(text: string): Excerpt {
  return { start: shortened(text.trim()), lines: text.split('\n').filter((line) => line.trim() !== '').length };
}

function headingAbove(text: Text, number: number): string {
  let heading = '';
  for (const line of text.iterLines(Math.max(1, number - linesToHeading), number + 1))
    if (/^#{1,6} /.test(line)) heading = line;
  return shortened(withoutCriticMarks(heading).replace(/^#+ +/, ''));
}

function shortened(text: string): string {
  return text.slice(0, surrogateSafeLength(text, excerptLength));
}
