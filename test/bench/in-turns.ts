/**
 * Measures all sides in each round, in alternating order, so that other load on the machine affects them alike. Returns the
 * samples of each side. A round with `warmUp` comes first, and has no samples.
 */
export async function inTurns<Side, Sample>(
  sides: readonly Side[],
  rounds: number,
  measure: (side: Side) => Promise<Sample[]>,
  warmUp: (side: Side) => Promise<unknown> = measure,
): Promise<Sample[][]> {
  for (const side of sides) await warmUp(side);
  const results = sides.map((side) => ({ side, samples: new Array<Sample>() }));
  for (let round = 0; round < rounds; round += 1)
    for (const { side, samples } of round % 2 === 0 ? [...results].reverse() : results)
      samples.push(...(await measure(side)));
  return results.map(({ samples }) => samples);
}
