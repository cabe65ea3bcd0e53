import { everydayStories } from './everyday-stories.ts';
import { regressionStories } from './regression-stories.ts';
import { judge, type Verdict } from './judge.ts';
import { defaultOrder, orders, type ReconnectOrder } from './orders.ts';
import { plainStories } from './plain-stories.ts';
import { playStory, type StoryOutcome } from './play-story.ts';
import type { Story } from './story.ts';

export const stories: readonly Story[] = [...plainStories, ...regressionStories, ...everydayStories];

export interface JudgedReconnection {
  readonly order: ReconnectOrder;
  /** The side of the story typed by Bo, who is the one reconnecting. */
  readonly bosSide: 'a' | 'b';
  readonly ending: StoryOutcome;
  readonly verdict: Verdict;
}

/** Plays a story in each of the chosen orders, and then with the two people's roles swapped. */
export async function playReconnections(
  story: Story,
  seed: number,
  chosen = orders,
  whenSwapped = chosen,
): Promise<JudgedReconnection[]> {
  const returns: JudgedReconnection[] = [];
  for (const bosSide of ['b', 'a'] as const) {
    const cast = bosSide === 'b' ? story : { ...story, a: story.b, b: story.a };
    const calm = await playStory(cast, defaultOrder, seed);
    for (const order of bosSide === 'b' ? chosen : whenSwapped) {
      const ending = order === defaultOrder ? calm : await playStory(cast, order, seed);
      returns.push({ order, bosSide, ending, verdict: judge(cast, order, ending, calm) });
    }
  }
  return returns;
}

/** Returns a description of each outcome that a user would not accept. */
export function failuresIn(returns: readonly JudgedReconnection[]): string[] {
  return returns.flatMap(({ order, bosSide, ending, verdict }) =>
    'problem' in verdict
      ? [`${order.name}, Bo is ${bosSide}: ${JSON.stringify(ending.text.slice(0, 300))}: ${verdict.problem}`]
      : [],
  );
}
