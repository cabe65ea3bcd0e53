import { Random } from '../../src/simulation/shared/random.ts';
import { ProseGenerator } from './aged/prose-generator.ts';

/** Returns the text that a client types over and over: lines of ten words, which are generated if there is a seed. */
export function typedText(seed: string | undefined): string {
  if (seed === undefined) return 'tents boats lamps ropes maps bread cheese apples water matches\n';
  const prose = new ProseGenerator(new Random(Number(seed)));
  return Array.from({ length: 100 }, () => `${prose.words(10)}\n`).join('');
}
