import { everydayStories } from './everyday-stories.ts';
import { faultStories } from './fault-stories.ts';
import { judge, type Verdict } from './judge.ts';
import { calmOrder, orders, type Order } from './orders.ts';
import { plainStories } from './plain-stories.ts';
import { playStory, type Ending } from './play-story.ts';
import type { Story } from './story.ts';

export const stories: readonly Story[] = [...plainStories, ...faultStories, ...everydayStories];

export interface JudgedReturn {
  readonly order: Order;
  /** The side of the story typed by Bo, who is the one reconnecting. */
  readonly bosSide: 'a' | 'b';
  readonly ending: Ending;
  readonly verdict: Verdict;
}

/** Plays a story with both people in each role, in each of the chosen orders. */
export async function returnsOf(story: Story, seed: number, chosen = orders): Promise<JudgedReturn[]> {
  const returns: JudgedReturn[] = [];
  for (const bosSide of ['b', 'a'] as const) {
    const cast = bosSide === 'b' ? story : { ...story, a: story.b, b: story.a };
    const calm = await playStory(cast, calmOrder, seed);
    for (const order of chosen) {
      const ending = order === calmOrder ? calm : await playStory(cast, order, seed);
      returns.push({ order, bosSide, ending, verdict: judge(cast, order, ending, calm) });
    }
  }
  return returns;
}

/** Returns a description of each outcome that a user would not accept. */
export function failuresIn(returns: readonly JudgedReturn[]): string[] {
  return returns.flatMap(({ order, bosSide, ending, verdict }) =>
    'problem' in verdict
      ? [`${order.name}, Bo is ${bosSide}: ${JSON.stringify(ending.text.slice(0, 300))}: ${verdict.problem}`]
      : [],
  );
}
