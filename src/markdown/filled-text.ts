/**
 * Fills in a template's variables. Property values are quoted as needed, so that each remains a single value. With the
 * title `Q1: plans`:
 *
 *     title: {{title}}         title: "Q1: plans"
 *     day: {{date}}            day: 2026-03-14
 *     up: [[{{title}}]]        up: "[[Q1: plans]]"
 */
import { visit, type Scalar } from 'yaml';
import type { Splice } from '../notes/text/splices.ts';
import type { TextRange } from '../notes/text/text-range.ts';
import { frontMatterOf, maskVariables } from './grammar/front-matter.ts';
import { isTagProperty, parseYaml, propertiesInYaml } from './grammar/properties.ts';
import { hasBareWords } from './grammar/tag-values.ts';

interface PlacedScalar extends TextRange {
  readonly type: Scalar['type'];
  /** Whether spaces separate several values, as in `tags: {{title}}`. */
  readonly isSplitAtSpaces: boolean;
}

/** `fillings` must be in document order. */
export function filledText(text: string, fillings: readonly Splice[]): string {
  const masked = maskVariables(text);
  const isIn = (range: TextRange, { from, to }: TextRange): boolean => range.from <= from && to <= range.to;
  const values = scalarsIn(masked).flatMap((scalar) => {
    const own = fillings.filter((filling) => isIn(scalar, filling));
    return own.length === 0 ? [] : filledValue(text, scalar, own);
  });
  const others = fillings.filter((filling) => !values.some((value) => isIn(value, filling)));
  return filled(
    text,
    { from: 0, to: text.length },
    [...values, ...others].sort((a, b) => a.from - b.from),
  );
}

/** Parses each property separately, in case another one is malformed. */
function scalarsIn(text: string): PlacedScalar[] {
  const scalars: PlacedScalar[] = [];
  for (const property of frontMatterOf(text)?.properties ?? []) {
    const { from, to } = property;
    const isSplitAtSpaces = isTagProperty(property) && hasBareWords(property, text);
    visit(parseYaml(text.slice(from, to)), {
      Scalar(_key, { type, range }) {
        if (range) scalars.push({ type, isSplitAtSpaces, from: from + range[0], to: from + range[1] });
      },
    });
  }
  return scalars;
}

function filledValue(
  text: string,
  { type, isSplitAtSpaces, from, to }: PlacedScalar,
  fillings: readonly Splice[],
): Splice {
  const escaped = (escape: (value: string) => string): Splice => {
    const inserts = fillings.map((filling) => ({ ...filling, insert: escape(filling.insert) }));
    return { from, to, insert: filled(text, { from, to }, inserts) };
  };
  if (type === 'QUOTE_DOUBLE') return escaped((value) => JSON.stringify(value).slice(1, -1));
  if (type === 'QUOTE_SINGLE') return escaped((value) => value.replaceAll("'", "''"));
  const plain = escaped((value) => value);
  const wouldBeSplit = isSplitAtSpaces && fillings.some(({ insert }) => /\s/.test(insert));
  const value = plain.insert.replace(/\s*\n\s*/g, ' ');
  if (type !== 'PLAIN' || (needsNoQuotes(value) && !wouldBeSplit)) return plain;
  const isLink = text.startsWith('[[', from - 2) && text.startsWith(']]', to);
  return isLink
    ? { from: from - 2, to: to + 2, insert: JSON.stringify(`[[${value}]]`) }
    : { from, to, insert: JSON.stringify(value) };
}

/** Tests the value in a flow sequence, the strictest context in YAML. */
function needsNoQuotes(value: string): boolean {
  return propertiesInYaml(`name: [${value}]`)?.[0]?.values[0]?.text === value;
}

function filled(text: string, { from, to }: TextRange, fillings: readonly Splice[]): string {
  const parts = fillings.map((filling, i) => text.slice(fillings[i - 1]?.to ?? from, filling.from) + filling.insert);
  return parts.join('') + text.slice(fillings.at(-1)?.to ?? from, to);
}
