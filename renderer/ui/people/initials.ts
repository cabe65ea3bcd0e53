import type { MemberLine } from '../../../src/api/contract.ts';

const segmenter = new Intl.Segmenter();
/** The characters that a reader sees, such as a letter with its accent. */
const charactersOf = (text: string): string[] => [...segmenter.segment(text)].map(({ segment }) => segment);
/** A circle has room for only one of these. */
const wide = /[\p{Script=Han}\p{Script=Hangul}\p{Script=Hiragana}\p{Script=Katakana}\p{Extended_Pictographic}]/u;

/** 小王, 老李 and 阿明 begin with a form of address, which many people share. */
const formOfAddress = /^[小老阿](?=\p{Script=Han})/u;

export const initialOf = (name: string): string =>
  charactersOf(name.trim().replace(formOfAddress, ''))[0]?.toLocaleUpperCase() ?? '?';

/** Returns different initials for circles without colours, in the order of the names. */
export function initialsOfNames(names: readonly string[]): string[] {
  const usual = names.map(initialOf);
  const initials = usual.map((each) => (usual.indexOf(each) === usual.lastIndexOf(each) ? each : ''));
  for (const [position, name] of names.entries())
    initials[position] ||=
      choicesFor(name).find((each) => !initials.includes(each)) ?? `${initialOf(name)}${position + 1}`;
  return initials;
}

/** Returns different initials for the people who share a colour, by member. All laptops get the same result. */
export function distinctInitials(
  people: readonly Pick<MemberLine, 'member' | 'name' | 'color'>[],
): Map<string, string> {
  const initials = new Map<string, string>();
  for (const { member, name, color } of [...people].sort((a, b) => (a.member < b.member ? -1 : 1))) {
    const alike = people.filter((each) => each.color === color);
    if (color === null || alike.length === 1) continue;
    const taken = alike.map((each) => initials.get(each.member));
    const numbered = alike.map((_, position) => `${initialOf(name)}${position + 1}`);
    initials.set(member, [...choicesFor(name), ...numbered].find((choice) => !taken.includes(choice)) ?? '?');
  }
  return initials;
}

/** Returns the initials that suit a name, the best first. */
function choicesFor(name: string): string[] {
  const first = initialOf(name);
  const characters = charactersOf(name.trim());
  if (wide.test(first)) return [first, ...characters.filter((each) => wide.test(each)).reverse()];
  const number = /\d{1,2}$/.exec(name.trim()) ?? [];
  const laterWords = name
    .trim()
    .split(/[\s._-]+/)
    .slice(1)
    .reverse()
    .map(initialOf);
  const seconds = [...laterWords, ...characters.slice(1)].filter((each) => /\p{L}/u.test(each) && !wide.test(each));
  return [...number, ...seconds.map((second) => first + second), first];
}
