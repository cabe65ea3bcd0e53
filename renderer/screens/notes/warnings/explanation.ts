import type { DoubtLine } from '../../../../src/api/contract.ts';
import type { warningsEn } from '../../../i18n/en/merge-warnings.ts';

interface MergeWarningExplanation {
  readonly summary: string;
  /** The placeholder for the side without text. */
  readonly absence: string;
}

/** Explains a merge warning. `result` is the passage's current text, without comments. */
export function explanationOf(
  { reason, sides }: Pick<DoubtLine, 'reason' | 'sides'>,
  result: string,
  t: typeof warningsEn,
): MergeWarningExplanation {
  const [author, other] = sides[0].text === null ? [sides[1], sides[0]] : sides;
  const names = [author.by?.name ?? t.unknown, other.by?.name ?? t.unknown] as const;
  const hasOneText = other.text === null;
  switch (reason) {
    case 'deleted':
      return { summary: hasOneText ? t.deleted(...names) : t.replaced, absence: t.deletedIt };
    case 'repeated':
      return { summary: hasOneText ? t.repeatedAbove(...names) : t.repeated, absence: t.wroteAbove };
    case 'displaced':
    case 'merged': {
      const ofBoth = reason === 'displaced' || sides.some(({ text }) => text === result) ? t.placed : t.joined;
      return { summary: hasOneText ? t.displaced(...names) : ofBoth, absence: t.withoutLine };
    }
    case 'code':
    case 'comment':
    case 'label':
    case 'property':
    case 'tag':
      return { summary: t[reason], absence: t.withoutLine };
  }
}
