import type { MemberLine } from '../../../src/api/contract.ts';
import { withoutIsolation } from '../../../src/api/shared/isolation.ts';

const segmenter = new Intl.Segmenter();
/** Splits text into grapheme clusters, such as a letter with its accent. */
const charactersOf = (text: string): string[] => [...segmenter.segment(text)].map(({ segment }) => segment);
/** A circle has room for only one of these. */
const wide = /[\p{Script=Han}\p{Script=Hangul}\p{Script=Hiragana}\p{Script=Katakana}\p{Extended_Pictographic}]/u;

/** 小王, 老李 and 阿明 begin with a form of address, which many people share. */
const formOfAddress = /^[小老阿](?=\p{Script=Han})/u;

export const initialOf = (name: string): string =>
  charactersOf(withoutIsolation(name).trim().replace(formOfAddress, ''))[0]?.toLocaleUpperCase() ?? '?';

/** Returns unique initials for each name, in order, for avatars that have no colour. */
export function initialsOfNames(names: readonly string[]): string[] {
  const usual = names.map(initialOf);
  const initials = usual.map((each) => (usual.indexOf(each) === usual.lastIndexOf(each) ? each : ''));
  for (const [position, name] of names.entries())
    initials[position] ||=
      choicesFor(name).find((each) => !initials.includes(each)) ?? `${initialOf(name)}${position + 1}`;
  return initials;
}

/** Returns unique initials for people who share a colour, by member ID. Every laptop computes the same result. */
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

/** Returns candidate initials for a name, best first. */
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
