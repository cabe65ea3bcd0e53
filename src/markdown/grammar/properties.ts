/**
 * Parses front matter properties as YAML, falling back to line by line if it is invalid. Positions are relative to the
 * given text.
 */
import { isMap, isScalar, isSeq, parseDocument, type Document, type Scalar } from 'yaml';
import type { TextRange } from '../../notes/text/text-range.ts';

/** The range runs from the property's name to the end of its last line. */
export interface Property extends TextRange {
  readonly name: string;
  readonly nameTo: number;
  readonly isList: boolean;
  /** The scalar value, or the items of a list. Omits `null`, `~` and nested values. */
  readonly values: readonly PropertyValue[];
}

/** A property's value. Its range includes any quotation marks, but `text` does not. */
export interface PropertyValue extends TextRange {
  readonly text: string;
}

type NamedProperty = Omit<Property, 'to'>;

export interface PropertyName extends Pick<Property, 'name' | 'from' | 'nameTo'> {
  /** The position after the colon. */
  readonly valueFrom: number;
}

const emptyValue = /^(?:~|null|Null|NULL)$/;
/**
 * Matches a property's key. Also accepts `tags:a` without a space, and the full-width colon that Chinese input methods
 * type in `tags：旅行`.
 */
const nameAtStartOfLine = /^(?:(tags?)[ \t]*[:：]|([^\s#>:-][^:\n]{0,99}):(?=\s|$))/gim;

export const isTagProperty = ({ name }: Pick<Property, 'name'>): boolean => /^tags?$/i.test(name);

/** Parses all values as strings, and allows duplicate keys. */
export const parseYaml = (yaml: string): Document.Parsed =>
  parseDocument(yaml, { schema: 'failsafe', uniqueKeys: false, prettyErrors: false });

/** Whether there is a duplicate key at any depth, which other programs reject. */
export const hasDuplicateKey = (yaml: string): boolean =>
  parseDocument(yaml, { schema: 'failsafe', prettyErrors: false }).errors.some(({ code }) => code === 'DUPLICATE_KEY');

/** Returns null unless the text is a valid mapping. */
export function propertiesInYaml(yaml: string): Property[] | null {
  const { contents, errors } = parseYaml(yaml);
  if (errors.length > 0 || !isMap(contents)) return null;
  const named = contents.items.flatMap(({ key, value }): NamedProperty[] => {
    if (!isScalar(key)) return [];
    const values = (isSeq(value) ? value.items : [value]).flatMap((item) => (isScalar(item) ? valueOf(item) : []));
    return [{ name: String(key.value), from: key.range[0], nameTo: key.range[1], isList: isSeq(value), values }];
  });
  return withEnds(named, yaml);
}

/** Starts a new property at every line that begins with a key, so an error in one doesn't affect the next. */
export function propertiesByLine(yaml: string): Property[] {
  const named = namesByLine(yaml).map(({ valueFrom, ...name }, i, all): NamedProperty => {
    const values = looseValues(yaml, { from: valueFrom, to: all[i + 1]?.from ?? yaml.length });
    return { ...name, ...values };
  });
  return withEnds(named, yaml);
}

/**
 * Treats nearly all non-ASCII characters as letters, since YAML syntax is pure ASCII. With `\p{L}`, compiling the regex
 * would block the member for up to 75 ms.
 */
const plainLetter = String.raw`(?:\w|[^\s\x00-\x9f])`;
const plainTag = `${plainLetter}(?:${plainLetter}|[/-])*`;
/** Matches `a, b` or `a b`. */
const plainTags = `${plainTag}(?:,? ${plainTag})*`;
/** One `- a` in each line, all with the same indent. */
const plainItems = String.raw`\n( *)- ${plainTag}(?:\n\1- ${plainTag})*`;
const plainValue = String.raw`(?: ${plainTags}| \[${plainTags}\]|${plainItems})`;
/** Requires the next line to be a new key or the end, since anything else could continue the value. */
const beforeNameOrEnd = String.raw`(?=\n(?:\w[\w -]{0,99}:\s|$))`;
const plainTagProperty = new RegExp(String.raw`\n[Tt]ags?:${plainValue}${beforeNameOrEnd}`, 'g');
/** Also finds `"tags":` and an indented `tags:`, which need the YAML parser. */
const possibleTagName = /tags?["']?\s*[:：]/gi;

/** Whether the tags are simple enough for `propertiesByLine` to give the same result as the YAML parser. */
export function hasOnlyPlainTags(yaml: string): boolean {
  return yaml.match(possibleTagName)?.length === yaml.match(plainTagProperty)?.length;
}

export function namesByLine(yaml: string): PropertyName[] {
  return Array.from(yaml.matchAll(nameAtStartOfLine), ({ 0: head, 1: tags, 2: other, index: from }) => {
    const written = (tags ?? other ?? '').trimEnd();
    return { name: unquoted(written), from, nameTo: from + written.length, valueFrom: from + head.length };
  });
}

function valueOf({ value, type, range }: Scalar): PropertyValue[] {
  const [from = 0, to = 0] = range ?? [];
  return type === 'PLAIN' && emptyValue.test(String(value)) ? [] : [{ text: String(value), from, to }];
}

function withEnds(properties: readonly NamedProperty[], yaml: string): Property[] {
  return properties.map((property, i) => {
    const source = yaml.slice(property.from, properties[i + 1]?.from);
    return { ...property, to: property.from + source.trimEnd().length };
  });
}

/** Matches `[a, #b]` or `[a, b`, but not `[[link]]`. */
const inBrackets = /^\s*\[(?!\[)([^\]]*)/d;
const quotedItems = /^[ \t]*((?:"[^"\n]*"|'[^'\n]*')[ \t]*,.*)/d;
const itemBetweenCommas = /("[^"\n]*"|'[^'\n]*'|[^\s,][^,\n]*)/dg;
/** The rest of the first line or the indented line below it, and each item of a list below. */
const lineOrItem = /(?:^[ \t]*(?:\n[ \t]+(?!-))?|\n[ \t]*-[ \t]*)(\S.*)/dg;

function looseValues(yaml: string, { from, to }: TextRange): Pick<Property, 'isList' | 'values'> {
  const source = yaml.slice(from, to);
  const [listFrom, listTo] = (inBrackets.exec(source) ?? quotedItems.exec(source))?.indices?.[1] ?? [];
  const hasCommas = listFrom !== undefined;
  const items = [...source.slice(listFrom, listTo).matchAll(hasCommas ? itemBetweenCommas : lineOrItem)];
  const values = items.flatMap(({ 1: item = '', indices }): PropertyValue[] => {
    const written = (hasCommas ? item : withoutComment(item)).trimEnd();
    const start = from + (listFrom ?? 0) + (indices?.[1]?.[0] ?? 0);
    return emptyValue.test(written) ? [] : [{ text: unquoted(written), from: start, to: start + written.length }];
  });
  return { isList: hasCommas || /^[ \t]*\n/.test(source), values };
}

/** Strips a YAML comment, but keeps `#a #b`, which is meant as tags. */
const withoutComment = (item: string): string =>
  /^(?:"[^"]*"|'[^']*'|#\S.*|.*?(?=(?:^|\s)#|$))/.exec(item)?.[0] ?? item;

const unquoted = (text: string): string => text.replace(/^(["'])(.*?)\1?$/, '$2');
