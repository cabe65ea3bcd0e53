import type { Laptop } from './lan.ts';

/** Whether the laptops at two list positions can reach each other. `first` is less than `second`. */
type Shape = (first: number, second: number) => boolean;

export const topologies = {
  whole: () => true,
  /** Every laptop reaches only the first one. */
  star: (first) => first === 0,
  /** All laptops are connected, except for the link between the first two. */
  'one link cut': (first, second) => first !== 0 || second !== 1,
  /** Each laptop reaches the one before it and the one after it. */
  chain: (first, second) => second === first + 1,
} as const satisfies Record<string, Shape>;

/** Silently drops packets between laptops that the shape does not connect. Replaces the previous shape. */
export async function applyTopology(laptops: readonly Laptop[], shape: Shape): Promise<void> {
  const isApart = (a: number, b: number): boolean => a !== b && !shape(Math.min(a, b), Math.max(a, b));
  const arrangeAt = async ({ machine }: Laptop, position: number): Promise<void> => {
    const apart = laptops.filter((_, other) => isApart(position, other));
    await machine.stopDropping();
    if (apart.length > 0) await machine.dropFrom(...apart.map((other) => other.machine));
  };
  await Promise.all(laptops.map(arrangeAt));
}

/** Resolves when `laptop` reaches `other` through `relay`, or directly if that is null. */
export async function waitForRoute(laptop: Laptop, other: Laptop, relay: Laptop | null): Promise<void> {
  await laptop.member.until(
    `it reaches ${other.name} through ${relay?.name ?? 'nobody'}`,
    ({ cluster }) => {
      const line = cluster?.members.find(({ member }) => member === other.id);
      return line?.connected === true && line.through === relay?.id;
    },
    60_000,
  );
}

/** Resolves when each laptop has had a write committed. */
export async function commitOnAll(laptops: readonly Laptop[]): Promise<void> {
  const write = { name: 'reached', value: '', timeoutMs: 60_000 };
  await Promise.all(laptops.map(({ member }) => member.call('registers.set', write)));
}
