import type { MemberLine, NearbyStatus } from '../../../src/api/contract.ts';

export interface Person {
  readonly member: string;
  readonly name: string;
  readonly color: number;
  readonly offline: boolean;
  /** Set if others have the same colour. Differs from their initials. */
  readonly initials?: string | undefined;
}

const colors = [0, 1, 2, 3, 4, 5, 6, 7, 8];

/** The colour that a newcomer will get: the first of the least used ones. `before`: the number of newcomers before this one. */
export function nextColor(people: readonly { readonly color: number | null }[], before = 0): number {
  const uses = colors.map((color) => people.filter((each) => each.color === color).length);
  const color = uses.indexOf(Math.min(...uses));
  return before === 0 ? color : nextColor([...people, { color }], before - 1);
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

/** The order of people on every screen. In a large group, a person is found by name. */
export function inOrder<Of extends Pick<MemberLine, 'name' | 'color' | 'self'>>(people: readonly Of[]): Of[] {
  if (!isLargeGroup(people)) return [...people].sort(byColor);
  return [...people].sort((a, b) => Number(b.self) - Number(a.self) || byName(a, b));
}

/** A colour stays with its laptop, also while that one is away or has no vote. */
function byColor(a: { readonly color: number | null }, b: { readonly color: number | null }): number {
  return (a.color ?? colors.length) - (b.color ?? colors.length);
}

/** Up to five people of a group nearby. */
export function peopleOf({ people }: NearbyStatus['clusters'][number]): Person[] {
  return people
    .map(({ name, color }, index) => ({
      member: `${index} ${name}`,
      name,
      color: color ?? index,
      offline: false,
    }))
    .sort(byColor);
}
