/** A mention is plain text: `@` followed by a person's name. Finding its end requires knowing the names in the group. */
import { fold, unfoldRange } from '../../text/fold.ts';

const longestName = 80;
const maxSuggestions = 8;

/** These scripts have no spaces between words. */
const unspaced = String.raw`[\p{sc=Han}\p{sc=Hiragana}\p{sc=Katakana}\p{sc=Hangul}\p{sc=Thai}]`;
const wordPart = String.raw`(?:(?!${unspaced})[\p{L}\p{M}\p{N}])`;
/** Chinese input methods produce a full-width `@`. */
const sign = /[@\uff20]/g;
const beginsUnspaced = new RegExp(`^${unspaced}`, 'u');
const endsInWord = new RegExp(`${wordPart}$`, 'u');
const continuesWord = new RegExp(`^[-_]?${wordPart}`, 'u');
/** `fold` decomposes Korean syllables into jamo, which makes 이수 a prefix of 이순. */
const continuesSyllable = /^[\u11a8-\u11ff]/;

export const hasMentionSign = (text: string): boolean => text.includes('@') || text.includes('＠');

/**
 * Returns completions for the mention at the end of `typed`, and the position of its `@`. For example, `Ask @le` finds
 * Ana Lee. Returns null if no name matches or the name is already complete, so that Enter keeps its usual meaning.
 */
export function suggestMentions(typed: string, people: readonly string[]): { from: number; names: string[] } | null {
  const from = [...typed.matchAll(sign)].at(-1)?.index;
  if (from === undefined) return null;
  const begun = fold(typed.slice(from + 1));
  if (begun.startsWith(' ') || people.some((name) => [fold(name), `${fold(name)} `].includes(begun))) return null;
  const fitting = [...new Set(people)].filter((name) => ` ${fold(name)}`.includes(` ${begun}`));
  if (fitting.length === 0) return null;
  const group = new GroupNames(people.map((name) => ({ name })));
  const names = fitting.filter((name) => group.mentionsIn(typed.slice(0, from + 1) + name).at(-1)?.from === from);
  return names.length === 0 ? null : { from, names: names.slice(0, maxSuggestions) };
}

export interface NamedPerson {
  readonly name: string;
  readonly formerNames?: readonly string[];
}

/** A mention's range, including the `@`, and the person's current name. */
export interface PersonMention {
  readonly from: number;
  readonly to: number;
  readonly name: string;
}

/** One way to refer to a person after the `@`. */
interface NameSpelling {
  readonly written: string;
  /** `written`, with case and accents folded. */
  readonly key: string;
  /** The person's current name. */
  readonly name: string;
}

/**
 * Resolves mentions to people. The longest match wins, and then the one with matching accents. Any remaining tie is
 * broken in this order:
 *
 *     a current name                  @Ana Lee
 *     a former name                   @Ana Berg, who is now Annie
 *     the start of a current name     @Ana for Ana Lee, unless the group also has an Ana Ruiz
 *     the start of a former name      @Ana for Annie, unless another name begins or began with it
 */
export class GroupNames {
  /** Current names come first. */
  readonly #wholeNames: readonly NameSpelling[];
  /** Longest first. */
  readonly #spellings: readonly NameSpelling[];
  readonly #words: ReadonlySet<string>;

  constructor(people: readonly NamedPerson[]) {
    const present = people.map(({ name }) => spellingOf(name, name));
    const former = people.flatMap(({ name, formerNames = [] }) => formerNames.map((each) => spellingOf(each, name)));
    this.#wholeNames = [...present, ...former];
    this.#spellings = [...this.#wholeNames, ...uniqueFirstNames(present), ...uniqueFirstNames(this.#wholeNames)]
      .filter(({ key }) => key !== '')
      .sort((a, b) => b.key.length - a.key.length);
    this.#words = new Set(this.#wholeNames.flatMap(({ key }) => key.match(/[\p{L}\p{M}]+(?:'\p{L}{2,})*/gu) ?? []));
  }

  /** Reads the name after the `@` at `position`. `@Ana Lee` means Ana Lee rather than Ana, and `@Anabel` means neither. */
  #mentionAt(text: string, position: number): PersonMention | null {
    // Read two extra characters, to check for a word boundary after the longest name.
    const behind = text.slice(position + 1, position + 1 + longestName + 2);
    const folded = fold(behind);
    const longest = this.#spellings.find(({ key }) => folded.startsWith(key) && endsAfter(key, folded));
    if (longest === undefined) return null;
    const [, length] = unfoldRange(behind, [0, longest.key.length]);
    const typed = withAccents(behind.slice(0, length));
    const exact = this.#spellings.find(({ key, written }) => key === longest.key && withAccents(written) === typed);
    return { from: position, to: position + 1 + length, name: (exact ?? longest).name };
  }

  /** Returns the mentions in plain text. An `@` inside a name, as in `@Bo @ home`, does not start another mention. */
  mentionsIn(text: string): PersonMention[] {
    return [...this.mentionsInSteps(text)].filter((mention) => mention !== null);
  }

  /** Yields once per `@`: the mention that it starts, or null. */
  *mentionsInSteps(text: string): Generator<PersonMention | null> {
    let previousEnd = -Infinity;
    for (const { index } of text.matchAll(sign)) {
      const named = index < previousEnd ? null : this.#mentionAt(text, index);
      const mention = named !== null && isMeant(named, text, previousEnd) ? named : null;
      previousEnd = mention?.to ?? previousEnd;
      yield mention;
    }
  }

  /** Returns the current name of the person who once signed as `name`. Unknown names are returned unchanged. */
  presentName(name: string): string {
    return this.#wholeNames.find(({ written }) => written === name)?.name ?? name;
  }

  /** Whether a word is part of anyone's current or former name. For Bo Berg, both `Berg` and `berg’s` match. */
  hasWord(word: string): boolean {
    return this.#words.has(fold(word).replace(/'s$/, ''));
  }
}

/**
 * Distinguishes a mention from part of a longer word or an address.
 *
 *     mentions    (@Ana)    请@陈明    写PPT@陈明    @Ana@Bo    @Ana/@Bo
 *     others      me@Ana    陈明@ana.org    info@陈明.中国    example.org/@ana    \@Ana
 */
function isMeant({ from, to }: PersonMention, text: string, previousEnd: number): boolean {
  const before = text.slice(Math.max(0, from - 2), from);
  const behind = text.slice(to, to + 3);
  if (before.endsWith('/')) return previousEnd === from - 1;
  if (/[\\@]$/.test(before)) return false;
  if (/[\p{L}\p{N}_+-]$/u.test(before) && /^\.[a-z]{2}/.test(behind)) return false;
  if (previousEnd === from || !endsInWord.test(before)) return true;
  return beginsUnspaced.test(text.slice(from + 1, to)) && !/^\.\p{L}{2}/u.test(behind);
}

const spellingOf = (written: string, name: string): NameSpelling => ({ written, key: fold(written), name });

const withAccents = (name: string): string => name.normalize('NFC').toLowerCase();

function endsAfter(key: string, folded: string): boolean {
  const rest = folded.slice(key.length);
  return !continuesSyllable.test(rest) && !(endsInWord.test(key) && continuesWord.test(rest));
}

/** Returns the first names that are unique to one person. `René` and `Rene` count as different. */
function uniqueFirstNames(spellings: readonly NameSpelling[]): NameSpelling[] {
  const firsts = spellings.map(({ written, name }) => spellingOf(written.replace(/(?<=\S)\s.*/, ''), name));
  return firsts.filter((first) => !firsts.some((other) => other.name !== first.name && isSameWord(other, first)));
}

const isSameWord = (a: NameSpelling, b: NameSpelling): boolean =>
  a.key === b.key && withAccents(a.written) === withAccents(b.written);
