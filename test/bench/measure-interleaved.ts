/**
 * Measures every side in each round, alternating the order so that background load affects them equally. Returns each
 * side's samples. An unrecorded `warmUp` round runs first.
 */
export async function measureInterleaved<Side, Sample>(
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
