/** A mention is plain text: `@` and the name of a person. Only the names of the group tell where it ends. */

const longestName = 80;
const mostSuggestions = 8;

/** These scripts have no spaces between words. */
const unspaced = String.raw`[\p{sc=Han}\p{sc=Hiragana}\p{sc=Katakana}\p{sc=Hangul}\p{sc=Thai}]`;
const wordPart = String.raw`(?:(?!${unspaced})[\p{L}\p{M}\p{N}])`;
/** Chinese input methods type the wide sign. */
const atSigns = '@＠';
/** Matches in `(@Ana)` and `请@陈明`, but not in `bo@ana.org` or `/@ana`. */
const sign = new RegExp(String.raw`(?<!${wordPart}|[/\\@])[${atSigns}]`, 'gu');
const endsInWord = new RegExp(`${wordPart}$`, 'u');
const continuesWord = new RegExp(`^[-_]?${wordPart}`, 'u');

export const hasMentionSign = (text: string): boolean => text.includes('@') || text.includes('＠');

/** Returns the positions at which a mention may begin. */
export function mentionSignsIn(text: string): number[] {
  return Array.from(text.matchAll(sign), ({ index }) => index);
}

export function nameKey(name: string): string {
  return name.normalize('NFC').toLowerCase().replaceAll('’', "'").replaceAll('\u00a0', ' ');
}

/**
 * Returns the names that complete the mention at the end of `typed`, and the position of its sign. `Ask @le` finds Ana Lee.
 * Null: no name fits, or the name is complete, so that Enter keeps its usual meaning.
 */
export function suggestMentions(typed: string, people: readonly string[]): { from: number; names: string[] } | null {
  const from = mentionSignsIn(typed).at(-1);
  if (from === undefined) return null;
  const begun = nameKey(typed.slice(from + 1));
  if (begun.startsWith(' ') || people.some((name) => [nameKey(name), `${nameKey(name)} `].includes(begun))) return null;
  const names = [...new Set(people)].filter((name) => ` ${nameKey(name)}`.includes(` ${begun}`));
  return names.length === 0 ? null : { from, names: names.slice(0, mostSuggestions) };
}

/** Decides whom a mention means. */
export class GroupNames {
  /** Each spelling with the present name that it stands for. The longest spelling comes first. */
  readonly #spellings: readonly (readonly [key: string, name: string])[];

  /** `former`: earlier names, with the present name of their person. A present name outranks them. */
  constructor(present: readonly string[], former: ReadonlyMap<string, string> = new Map()) {
    const whole = [...former, ...present.map((name) => [name, name] as const)];
    const spellings = new Map([...uniqueFirstNames(present), ...whole].map(([key, name]) => [nameKey(key), name]));
    this.#spellings = [...spellings].sort(([a], [b]) => b.length - a.length);
  }

  /** Reads the name behind the sign at `position`. `@Ana Lee` means Ana Lee and not Ana, and `@Anabel` means neither. */
  mentionedAt(text: string, position: number): string | null {
    // Two further characters show whether the word of the longest name goes on.
    const words = nameKey(text.slice(position + 1, position + 1 + longestName + 2));
    const isWhole = (key: string): boolean => !endsInWord.test(key) || !continuesWord.test(words.slice(key.length));
    return this.#spellings.find(([key]) => words.startsWith(key) && isWhole(key))?.[1] ?? null;
  }
}

/** `@Ana` is enough for Ana Lee, unless the group also has an Ana Ruiz. */
function uniqueFirstNames(names: readonly string[]): (readonly [first: string, name: string])[] {
  const firsts = [...new Set(names)].map((name) => [nameKey(name).replace(/(?<=\S) .*/, ''), name] as const);
  return firsts.filter(([first, name]) => !firsts.some(([other, owner]) => other === first && owner !== name));
}
