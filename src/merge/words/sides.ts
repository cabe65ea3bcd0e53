/** A merge has two sides: the two versions of the note. Side 0 has seen more of the log, and breaks ties. */
export type Side = 0 | 1;
export const sides = [0, 1] as const;

/** One value for each side. */
export type PerSide<Value> = readonly [Value, Value];

export function otherSide(side: Side): Side {
  return side === 0 ? 1 : 0;
}

export function mapSides<Value>(valueOf: (side: Side) => Value): PerSide<Value> {
  return [valueOf(0), valueOf(1)];
}
