/**
 * Writes an equation's letters and symbols. LibreOffice concatenates all runs into its own formula language, in which
 * `|` means "or", `in` means ∈, and a lone `)` is an error shown as ¿. It only quotes literal runs (`lit`) and text
 * (`nor`).
 */
import { functionApplication, type MathNode } from './mathml.ts';
import { element, elementWith, OfficeMath } from './omml.ts';

/** An invisible operand. Word shows a dotted box for an empty one, and LibreOffice an error. */
export const blank = (): OfficeMath => run('\u200b');

/** LibreOffice ignores column alignment, but left-aligns a cell that starts with text. */
export const emptyText = (): OfficeMath => run('', 'nor');

/** These are not written as literals, so that they keep operator spacing. LibreOffice requires an operand on each side. */
export const needsOperands = ({ name, text }: MathNode): boolean => name === 'mo' && /^[+=<>]$/.test(text);

/** KaTeX writes `\!` as a space followed by this character. Word has no negative space. */
const negativeSpace = '\u2063';

/** Writes an `mi`, `mn`, `mo` or `mtext`. */
export function runsOf(token: MathNode): OfficeMath[] {
  if (needsOperands(token)) return [run(token.text)];
  if (token.text.endsWith(negativeSpace)) return [];
  const { mathvariant = '' } = token.attributes;
  // In LibreOffice, `"` would end the quoted text, and `\` would escape the closing quote.
  const text = token.text.normalize().replaceAll('"', '”').replaceAll('\\', '∖').replaceAll(functionApplication, '');
  const parts = text.split(/([{}])/).filter((part) => part !== '');
  return parts.map((part) => {
    // LibreOffice escapes a brace, and would show the backslash within quotes.
    if (part === '{' || part === '}') return run(part);
    if (token.name === 'mtext') return uprightRun(part, mathvariant);
    const styled = inAlphabet(part, mathvariant);
    if (styled !== part) return run(styled, 'lit');
    const isName = /\p{L}./u.test(part) || (mathvariant === 'normal' && /\p{L}/u.test(part));
    if (isName) return uprightRun(part, mathvariant);
    return meansItself.test(part) ? run(part) : run(part, 'lit');
  });
}

/** A number, a letter, harmless punctuation, or a non-ASCII symbol. */
const meansItself = /^(?:\d+(?:\.\d+)?|[a-zA-Z,;:\u00a1-\uffff])$/;

/** Approximates an `mspace` with Unicode spaces. */
export function mathSpaceOf({ attributes }: MathNode): OfficeMath[] {
  const ems = Number.parseFloat(attributes.width ?? '0');
  if (ems >= 0.75) return [uprightRun('\u2003'.repeat(Math.round(ems)))];
  return ems > 0 ? [uprightRun('\u2005')] : [];
}

function run(text: string, kind?: 'lit' | 'nor', formats: readonly string[] = []): OfficeMath {
  const font = new OfficeMath('w:rFonts', [], { 'w:ascii': 'Cambria Math', 'w:hAnsi': 'Cambria Math' });
  const look = new OfficeMath('w:rPr', [font, ...formats.map((format) => new OfficeMath(format, []))]);
  const content = new OfficeMath('m:t', [text], { 'xml:space': 'preserve' });
  return kind === undefined ? element('r', look, content) : elementWith('r', { [kind]: 1 }, look, content);
}

function uprightRun(text: string, variant = ''): OfficeMath {
  const formats = [...(variant.includes('bold') ? ['w:b'] : []), ...(variant.includes('italic') ? ['w:i'] : [])];
  return run(text, 'nor', formats);
}

/** Maps plain characters to their styled equivalents in the given ranges, such as R to ℝ. */
function alphabet(...ranges: string[]): ReadonlyMap<string, string> {
  const characters = ranges.flatMap((range) => {
    if (!range.includes('-')) return Array.from(range);
    const [first = 0, last = 0] = range.split('-').map((end) => end.codePointAt(0));
    return Array.from({ length: last - first + 1 }, (_, index) => String.fromCodePoint(first + index));
  });
  const styled = new Map<string, string>();
  for (const character of characters) {
    const plain = character.normalize('NFKC');
    styled.set(styled.has(plain) ? (secondShapes[plain] ?? character) : plain, character);
  }
  return styled;
}

/** These Greek letters have two variants in each alphabet, which normalise to the same character. */
const secondShapes: Readonly<Partial<Record<string, string>>> = { ε: 'ϵ', θ: 'ϑ', κ: 'ϰ', φ: 'ϕ', ρ: 'ϱ', π: 'ϖ' };

const alphabets = new Map([
  ['bold', alphabet('𝐀-𝐳', '𝚨-𝛡', '𝟎-𝟗')],
  ['bold-italic', alphabet('𝑨-𝒛', '𝜜-𝝕', '𝟎-𝟗')],
  ['script', alphabet('𝒜-𝓏', 'ℬℰℱℋℐℒℳℛℯℊℴ')],
  ['fraktur', alphabet('𝔄-𝔷', 'ℭℌℑℜℨ')],
  ['double-struck', alphabet('𝔸-𝕫', 'ℂℍℕℙℚℝℤ', '𝟘-𝟡')],
  ['sans-serif', alphabet('𝖠-𝗓', '𝟢-𝟫')],
  ['monospace', alphabet('𝙰-𝚣', '𝟶-𝟿')],
]);

/** Uses Unicode's maths alphabets: LibreOffice ignores run styles, but a vector must differ from a scalar, and ℝ from R. */
function inAlphabet(text: string, variant: string): string {
  return Array.from(text, (character) => alphabets.get(variant)?.get(character) ?? character).join('');
}
