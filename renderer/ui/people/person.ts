import type { MemberLine, NearbyStatus } from '../../../src/api/contract.ts';

export interface Person {
  readonly member: string;
  readonly name: string;
  readonly color: number;
  readonly offline: boolean;
  /** Set if other people have the same colour, and unique among them. */
  readonly initials?: string | undefined;
}

/** The same for all laptops of one person. */
export const personKeyOf = ({ member, person }: Pick<MemberLine, 'member' | 'person'>): string => person ?? member;

/** Groups laptops by person, in order of first appearance. */
export function groupByPerson<Laptop extends Pick<MemberLine, 'member' | 'person'>>(
  laptops: readonly Laptop[],
): [Laptop, ...Laptop[]][] {
  const groups = new Map<string, [Laptop, ...Laptop[]]>();
  for (const laptop of laptops) {
    const key = personKeyOf(laptop);
    groups.set(key, [...(groups.get(key) ?? []), laptop]);
  }
  return [...groups.values()];
}

type Look = Pick<MemberLine, 'name' | 'color'>;

/** Laptops that look alike belong to one person. */
const distinctLooks = (laptops: readonly Look[]): Look[] => [
  ...new Map(laptops.map((each) => [`${each.color} ${each.name}`, each])).values(),
];

const colors = [0, 1, 2, 3, 4, 5, 6, 7, 8];

/** Predicts a new member's colour: the first of the least used. `before` is the number of members joining ahead of it. */
export function nextColor(people: readonly { readonly color: number | null }[], before = 0): number {
  const uses = colors.map((color) => people.filter((each) => each.color === color).length);
  const color = uses.indexOf(Math.min(...uses));
  return before === 0 ? color : nextColor([...people, { color }], before - 1);
}

/**
 * Predicts a joining laptop's colour. A namesake looks like that person. Each further laptop of a person has used up a
 * colour that is not shown, which is assumed to be the first free one.
 */
export function colorOfJoiner(name: string, laptops: readonly Look[], before = 0): number {
  const people = distinctLooks(laptops);
  return people.find((each) => each.name === name)?.color ?? nextColor(people, before + laptops.length - people.length);
}

/** Derives the colour from the ID, so that it is the same on every screen. Avoids the first colours, which small groups use. */
export function colorOfVisitor(id: string): number {
  const reserved = 3;
  return reserved + (Number.parseInt(id.slice(0, 6), 16) % (colors.length - reserved));
}

/** True for a group with more people than colours. */
export const isLargeGroup = (people: readonly unknown[]): boolean => people.length > colors.length;

const alphabet = new Intl.Collator(undefined, { numeric: true });
export const byName = (a: { readonly name: string }, b: { readonly name: string }): number =>
  alphabet.compare(a.name, b.name);

/** Sorts people consistently for every screen. A large group is sorted by name, to make people easier to find. */
export function sortPeople<Of extends Pick<MemberLine, 'name' | 'color' | 'self'>>(people: readonly Of[]): Of[] {
  if (!isLargeGroup(people)) return [...people].sort(byColor);
  return [...people].sort((a, b) => Number(b.self) - Number(a.self) || byName(a, b));
}

/** A stable order, because a laptop keeps its colour even while it is offline or has no vote. */
function byColor(a: { readonly color: number | null }, b: { readonly color: number | null }): number {
  return (a.color ?? colors.length) - (b.color ?? colors.length);
}

/** Returns up to five people from a nearby group, and their total. */
export function peopleOf({ people: laptops, memberCount }: NearbyStatus['clusters'][number]): {
  people: Person[];
  total: number;
} {
  const people = distinctLooks(laptops)
    .map(({ name, color }, index) => ({
      member: `${index} ${name}`,
      name,
      color: color ?? index,
      offline: false,
    }))
    .sort(byColor);
  return { people, total: memberCount - (laptops.length - people.length) };
}
