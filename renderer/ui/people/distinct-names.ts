import type { MemberLine } from '../../../src/api/contract.ts';
import { groupByPerson } from './person.ts';

type NamedLaptop = Pick<MemberLine, 'member' | 'name' | 'label'>;

/**
 * Returns each laptop's name by member ID. If another name looks the same, the label follows: "Ana (Office)". Laptops that
 * still look the same are numbered in the order of their IDs, which is the same in every window. `others`, such as
 * former laptops, are numbered last, so that they do not change the group's numbers.
 */
export function distinctNames(group: readonly NamedLaptop[], others: readonly NamedLaptop[] = []): Map<string, string> {
  const laptops = new Map<string, NamedLaptop>();
  for (const laptop of [...group, ...others]) laptops.set(laptop.member, { ...laptops.get(laptop.member), ...laptop });
  const names = new Map(Array.from(laptops.values(), ({ member, name }) => [member, name]));
  const rank = (member: string): number => Number(!group.some((laptop) => laptop.member === member));
  const addToLookalikes = (suffixOf: (member: string, position: number) => string | undefined): void => {
    for (const members of lookalikesIn(names))
      for (const [position, member] of members.toSorted((a, b) => rank(a) - rank(b)).entries()) {
        const suffix = suffixOf(member, position);
        if (suffix !== undefined) names.set(member, `${laptops.get(member)?.name ?? ''} (${suffix})`);
      }
  };
  addToLookalikes((member) => laptops.get(member)?.label);
  addToLookalikes((member, position) => `${laptops.get(member)?.label ?? ''} ${position + 1}`.trim());
  return names;
}

/**
 * Names some of a group's laptops for a sentence such as "Ana and Bo are offline". A person is named once if all their
 * laptops are among them. Otherwise, each of those laptops is named with its label.
 */
export function namesOfPeople(
  members: readonly string[],
  group: readonly (NamedLaptop & Pick<MemberLine, 'person'>)[],
): string[] {
  const distinct = distinctNames(group);
  const people = groupByPerson(group);
  const isWholePerson = (laptops: readonly NamedLaptop[]): boolean =>
    laptops.every(({ member }) => members.includes(member)) &&
    group.every((other) => laptops.includes(other) || lookOf(other.name) !== lookOf(laptops[0]?.name ?? ''));
  return people.flatMap((laptops) =>
    isWholePerson(laptops)
      ? laptops[0].name
      : laptops.flatMap(({ member, name }) => (members.includes(member) ? (distinct.get(member) ?? name) : [])),
  );
}

/** Returns the groups of member IDs whose names look the same, each sorted. */
function lookalikesIn(names: ReadonlyMap<string, string>): string[][] {
  const byLook = new Map<string, string[]>();
  for (const [member, name] of names) byLook.set(lookOf(name), [...(byLook.get(lookOf(name)) ?? []), member]);
  return [...byLook.values()].filter((members) => members.length > 1).map((members) => members.sort());
}

/** Ignores what a reader would overlook: case, spacing, invisible characters and the style of apostrophes. */
const lookOf = (name: string): string =>
  name
    .normalize('NFKC')
    .toLowerCase()
    .replace(/[\s\p{Default_Ignorable_Code_Point}]/gu, '')
    .replace(/[‘’]/g, "'");
