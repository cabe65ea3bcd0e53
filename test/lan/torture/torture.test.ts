import { afterEach, expect, test } from 'vitest';
import { oneSeed } from '../../support/seeded-random.ts';
import { joinAsObservers, Lan } from '../support/lan.ts';
import { torture } from './torture.ts';

let lan: Lan;
afterEach(() => lan.close());

test('random faults lose no acknowledged line, and writes resume quickly while a majority is connected', async () => {
  lan = await Lan.open();
  const settings = { awaySeconds: 3, digestCommands: 100 };
  const laptops = await lan.clusterWith(settings, 'Ana', 'Bo', 'Chen', 'Dora', 'Eva');
  const observers = [await lan.add('Finn', undefined, settings)];
  await joinAsObservers(laptops[0]!, ...observers);
  const seed = oneSeed();
  const repeat = `npm run fuzz -- torture --minutes 0.25 --seeds ${seed} --kind anything`;
  const options = { seed, totalMs: 15_000, roundMs: 15_000, kinds: ['anything'], observers } as const;
  const figures = await torture(lan, laptops, options, () => undefined);
  console.log(`${repeat}: ${JSON.stringify(figures)}`);
  const { longest } = figures;
  if (longest !== null) expect(longest.durationMs, repeat).toBeLessThan(lan.allowedMs(3_000, longest.starvation));
});
