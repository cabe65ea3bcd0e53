import type { Text } from '@codemirror/state';
import type { Splice } from '../text/splices.ts';
import { wholePairsLength } from '../text/unicode.ts';

/** The part of a `RevisionStep` that a version of a draft has too. */
interface DescribedStep {
  readonly revision: { readonly reverse: { readonly splices: readonly Splice[] } };
  readonly after: Text;
}

/** `start`: the beginning of the text, as Markdown. `lines`: the number of lines that are not empty. */
interface Excerpt {
  readonly start: string;
  readonly lines: number;
}

const excerptLength = 100;
/** A heading further above says little about the change. */
const linesToHeading = 100;
/** Chinese and Japanese have no spaces between words, so their changes are not widened. */
const wordStart = /[\p{Lu}\p{Ll}\p{N}]*$/u;
const wordEnd = /^[\p{Lu}\p{Ll}\p{N}]*/u;
const wordLength = 30;

/** Describes a revision by its largest change, in whole words. `heading`: the heading above this change, or ''. */
export function describeRevision({ revision, after }: DescribedStep): {
  readonly heading: string;
  readonly added: Excerpt;
  readonly removed: Excerpt;
  readonly otherPlaces: number;
} {
  const { splices } = revision.reverse;
  const { from, to, insert } = splices.reduce((largest, each) => (sizeOf(each) > sizeOf(largest) ? each : largest), {
    from: 0,
    to: 0,
    insert: '',
  });
  const texts = [after.sliceString(from, to), insert] as const;
  const startsInWord = texts.some((text) => matchOf(wordEnd, text.slice(0, 1)) !== '');
  const endsInWord = texts.some((text) => matchOf(wordStart, text.slice(-1)) !== '');
  const left = startsInWord ? matchOf(wordStart, after.sliceString(Math.max(0, from - wordLength), from)) : '';
  const right = endsInWord ? matchOf(wordEnd, after.sliceString(to, to + wordLength)) : '';
  return {
    heading: headingAbove(after, from),
    added: excerptOf(left + texts[0] + right),
    removed: excerptOf(left + texts[1] + right),
    otherPlaces: Math.max(0, splices.length - 1),
  };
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

function headingAbove(text: Text, position: number): string {
  const { number } = text.lineAt(position);
  let heading = '';
  for (const line of text.iterLines(Math.max(1, number - linesToHeading), number + 1))
    if (/^#{1,6} /.test(line)) heading = line;
  return shortened(heading.replace(/^#+ +/, ''));
}

function shortened(text: string): string {
  return text.slice(0, wholePairsLength(text, excerptLength));
}
