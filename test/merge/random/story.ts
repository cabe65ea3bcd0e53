/** A random story is plain data, so that it can be shrunk: any of its lines and steps may be left out. */
import { Random } from '../../../src/simulation/shared/random.ts';
import { everydayEdits, structuralEdits, type EditKind } from './edit-kinds.ts';
import { PhraseGenerator, type Script } from './phrase-generator.ts';

/** Ana's edits go directly to the log, unless the story's shape is `rooms`. */
export const people = ['Ana', 'Bo', 'Chen', 'Dee'] as const;
export type Person = (typeof people)[number];

export type StoryStep =
  | { readonly type: 'edit'; readonly who: Person; readonly deed: EditKind; readonly seed: number }
  /** `who` performs the merge, and both laptops adopt the result. */
  | { readonly type: 'meet'; readonly who: Person; readonly other: Person };

export interface RandomStory {
  readonly shape: Shape;
  readonly kind: NoteKind;
  readonly script: Script;
  /**
   * Whether a second laptop repeats each merge to check that it gets the same lines. This doubles the running time, so
   * only some stories do it.
   */
  readonly mergesTwice: boolean;
  readonly lines: readonly string[];
  /** After the last step, every laptop merges with Ana's. */
  readonly steps: readonly StoryStep[];
}

type Work = (who: Person, least?: number) => StoryStep[];

const meet = (who: Person, other: Person): StoryStep => ({ type: 'meet', who, other });

const stepsOfShapes = {
  two: (work) => [...work('Ana'), ...work('Bo')],
  three: (work, random) => [...work('Ana'), ...work('Bo'), ...work('Chen'), meet('Bo', random.pick(['Ana', 'Chen']))],
  /** Bo and Dee share a draft. Bo reconnects, and Dee keeps writing. */
  train: (work) => [...work('Ana'), ...work('Bo'), meet('Bo', 'Dee'), meet('Bo', 'Ana'), ...work('Dee').slice(0, 1)],
  rooms: roundsInPairs,
  'rooms and log': roundsInPairs,
} satisfies Record<string, (work: Work, random: Random) => StoryStep[]>;

export type Shape = keyof typeof stepsOfShapes;
const shapes = Object.keys(stepsOfShapes) as Shape[];

/** `reshaped`: a short note with many splits, joins and moves. `twice`: the note ends with a copy of itself. */
const noteKinds = ['ordinary', 'Chinese', 'reshaped', 'twice', 'few words', 'reshaped twice'] as const;
type NoteKind = (typeof noteKinds)[number];

/** The fraction of stories that the gate may correct. Any more suggests that it is masking a broken rule. */
export const maxRepairRate = 0.005;

/** Any 30 consecutive seeds cover every combination of shape and note kind. */
export function storyOf(seed: number): RandomStory {
  const random = new Random(seed);
  const shape = shapes.at(seed % shapes.length)!;
  const kind = noteKinds.at(seed % noteKinds.length)!;
  const script = kind === 'Chinese' ? 'Chinese' : 'Latin';
  const isReshaped = kind.startsWith('reshaped');

  const phrases = new PhraseGenerator(script, random, new Set(), kind === 'few words' ? 12 : Infinity);
  const text = Array.from({ length: isReshaped ? 2 : 2 + random.below(3) }, () => phrases.block()).join('\n\n');
  const lines = (kind.endsWith('twice') ? `${text}\n\n# 2025\n\n${text}\n` : `${text}\n`).split('\n');

  const deeds = isReshaped ? [...everydayEdits, ...structuralEdits] : everydayEdits;
  const work: Work = (who, least = 1) =>
    Array.from({ length: least + random.below(isReshaped || least > 0 ? 3 : 2) }, () => ({
      type: 'edit',
      who,
      deed: random.pick(deeds),
      seed: random.below(2 ** 32),
    }));
  return { shape, kind, script, mergesTwice: seed % 7 === 0, lines, steps: stepsOfShapes[shape](work, random) };
}

/**
 * Four people write and meet in pairs, three times over, so that several laptops merge the same changes in different
 * orders.
 */
function roundsInPairs(work: Work, random: Random): StoryStep[] {
  return [1, 2, 3].flatMap(() => {
    const withAna = random.pick(people.slice(1));
    const [third, fourth] = people.slice(1).filter((who) => who !== withAna);
    const meetings = [meet(withAna, 'Ana'), meet(third!, fourth!)].filter(() => random.chance(0.75));
    return [...people.flatMap((who) => work(who, 0)), ...meetings];
  });
}

/** Leaves out steps and lines as long as the story still fails. */
export function shrink(story: RandomStory, fails: (story: RandomStory) => boolean): RandomStory {
  const shorter = [
    ...story.steps.map((_, i) => ({ ...story, steps: story.steps.filter((_, j) => j !== i) })),
    ...story.lines.map((_, i) => ({ ...story, lines: story.lines.filter((_, j) => j !== i) })),
  ].find(fails);
  return shorter === undefined ? story : shrink(shorter, fails);
}
