import type { NearbyStatus } from '../../src/api/contract.ts';

export interface Person {
  readonly member: string;
  readonly name: string;
  readonly color: number;
  readonly offline: boolean;
}

const colors = [0, 1, 2, 3, 4, 5, 6, 7, 8];

/** The colour that a newcomer will get: the first one that is free. `before`: the number of newcomers before this one. */
export function nextColor(people: readonly { readonly color: number | null }[], before = 0): number {
  const free = colors.filter((color) => !people.some((each) => each.color === color));
  return free[before] ?? 0;
}

/** The order of people on every screen. A colour stays with its laptop, also while that one is away or has no vote. */
export function byColor(a: { readonly color: number | null }, b: { readonly color: number | null }): number {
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
