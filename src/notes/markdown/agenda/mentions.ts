/** A mention is plain text: `@` and the name of a person. Only the names of the group tell where it ends. */
import { fold, unfoldRange } from '../../text/fold.ts';

const longestName = 80;
const maxSuggestions = 8;

/** These scripts have no spaces between words. */
const unspaced = String.raw`[\p{sc=Han}\p{sc=Hiragana}\p{sc=Katakana}\p{sc=Hangul}\p{sc=Thai}]`;
const wordPart = String.raw`(?:(?!${unspaced})[\p{L}\p{M}\p{N}])`;
/** Chinese input methods type the wide sign. */
const sign = /[@\uff20]/g;
const beginsUnspaced = new RegExp(`^${unspaced}`, 'u');
const endsInWord = new RegExp(`${wordPart}$`, 'u');
const continuesWord = new RegExp(`^[-_]?${wordPart}`, 'u');
/** `fold` splits a Korean syllable into its letters, so 이순 begins like 이수. */
const continuesSyllable = /^[\u11a8-\u11ff]/;

export const hasMentionSign = (text: string): boolean => text.includes('@') || text.includes('＠');

/**
 * Returns the names that complete the mention at the end of `typed`, and the position of its sign. `Ask @le` finds Ana Lee.
 * Null: no name fits, or the name is complete, so that Enter keeps its usual meaning.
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

/** A mention with its sign, and the present name of its person. */
export interface PersonMention {
  readonly from: number;
  readonly to: number;
  readonly name: string;
}

/** One way to write a person after the sign. */
interface NameSpelling {
  readonly written: string;
  /** `written` without case and accents. */
  readonly key: string;
  /** The present name. */
  readonly name: string;
}

/**
 * Decides whom a mention means. The longest spelling wins, and then the one with the same accents. If several people still fit, the
 * first of these rows decides:
 *
 *     a present name                  @Ana Lee
 *     a former name                   @Ana Berg, who is now Annie
 *     the start of a present name     @Ana for Ana Lee, unless the group also has an Ana Ruiz
 *     the start of a former name      @Ana for Annie, unless another name begins or began with it
 */
export class GroupNames {
  /** Present names come first. */
  readonly #wholeNames: readonly NameSpelling[];
  /** The longest comes first. */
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

  /** Reads the name after the sign at `position`. `@Ana Lee` means Ana Lee and not Ana, and `@Anabel` means neither. */
  #mentionAt(text: string, position: number): PersonMention | null {
    // Two further characters show whether the word of the longest name goes on.
    const behind = text.slice(position + 1, position + 1 + longestName + 2);
    const folded = fold(behind);
    const longest = this.#spellings.find(({ key }) => folded.startsWith(key) && endsAfter(key, folded));
    if (longest === undefined) return null;
    const [, length] = unfoldRange(behind, [0, longest.key.length]);
    const typed = withAccents(behind.slice(0, length));
    const exact = this.#spellings.find(({ key, written }) => key === longest.key && withAccents(written) === typed);
    return { from: position, to: position + 1 + length, name: (exact ?? longest).name };
  }

  /** Returns the mentions of a plain text. A sign within a name, as in `@Bo @ home`, begins none. */
  mentionsIn(text: string): PersonMention[] {
    return [...this.mentionsInSteps(text)].filter((mention) => mention !== null);
  }

  /** Yields for each sign, and null if it begins no mention. */
  *mentionsInSteps(text: string): Generator<PersonMention | null> {
    let previousEnd = -Infinity;
    for (const { index } of text.matchAll(sign)) {
      const named = index < previousEnd ? null : this.#mentionAt(text, index);
      const mention = named !== null && isMeant(named, text, previousEnd) ? named : null;
      previousEnd = mention?.to ?? previousEnd;
      yield mention;
    }
  }

  /** Returns the present name of the person who once signed with `name`. An unknown name stays as it is. */
  presentName(name: string): string {
    return this.#wholeNames.find(({ written }) => written === name)?.name ?? name;
  }

  /** True for `Berg` and `berg’s` if someone is or was Bo Berg. */
  hasWord(word: string): boolean {
    return this.#words.has(fold(word).replace(/'s$/, ''));
  }
}

/**
 * Tells a mention from a part of a longer word or of an address.
 *
 *     mentions    (@Ana)    请@陈明    写PPT@陈明    @Ana@Bo    @Ana/@Bo
 *     none        me@Ana    陈明@ana.org    info@陈明.中国    example.org/@ana    \@Ana
 */
function isMeant({ from, to }: PersonMention, text: string, previousEnd: number): boolean {
  const [before, behind] = [text.slice(Math.max(0, from - 2), from), text.slice(to, to + 3)];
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

/** Returns the first words that only one person has. `René` and `Rene` are different words here. */
function uniqueFirstNames(spellings: readonly NameSpelling[]): NameSpelling[] {
  const firsts = spellings.map(({ written, name }) => spellingOf(written.replace(/(?<=\S)\s.*/, ''), name));
  return firsts.filter((first) => !firsts.some((other) => other.name !== first.name && isSameWord(other, first)));
}

const isSameWord = (a: NameSpelling, b: NameSpelling): boolean =>
  a.key === b.key && withAccents(a.written) === withAccents(b.written);
