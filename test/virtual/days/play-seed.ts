import type { DayResult } from './day-result.ts';
import { playGroupDay } from './group-day.ts';
import { playRandomStory } from './random-story.ts';

/** The share of all words that may be repeated without a mark. */
export const maxRepeatedShare = 0.001;

/** An odd seed is the day of a group, and an even one is a day of two sides. */
export function playSeed(seed: number): Promise<DayResult> {
  return seed % 2 === 0 ? playRandomStory(seed) : playGroupDay(seed);
}
