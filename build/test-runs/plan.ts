/** What a test run consists of. */

export type RunName = 'quick' | 'slow' | 'thorough' | 'changed';

export interface Step {
  readonly title: string;
  /** The name of a script in `package.json`. */
  readonly script: string;
  readonly args?: readonly string[];
  /** The test files to pass after `args`. Shards divide them. */
  readonly files?: readonly string[];
  readonly variables?: Readonly<Record<string, string>>;
  /** A step that must run just before this one, on the same machine. Only for a step without `files`. */
  readonly preparation?: Step;
  /** Returns the reason why this machine cannot run the step, or null. */
  readonly obstacle?: () => string | null;
}

export interface Plan {
  /** These steps run before all others. */
  readonly first: readonly Step[];
  /** These steps run one after another. */
  readonly steps: readonly Step[];
  /** These run in sequence alongside `steps`, at low priority. Each one's output is printed when it finishes. */
  readonly beside: readonly Step[];
}

/** Returns the names under which a step's costs are recorded. */
export function partsOf(step: Step): readonly string[] {
  return step.files ?? [step.title];
}

export function withPreparations(steps: readonly Step[]): Step[] {
  return steps.flatMap((step) => (step.preparation === undefined ? [step] : [step.preparation, step]));
}

/** Returns the plan for a machine that has no Electron runtime. The steps that need one are reported as skipped. */
export function withoutElectron(plan: Plan): Plan {
  const needsElectron = ({ script, args = [] }: Step): boolean =>
    ['test:desktop', 'test:release', 'package'].includes(script) && !args.includes('--mac');
  const obstacle = (): string => 'no Electron runtime is available';
  const skip = (step: Step): Step => {
    if (!needsElectron(step)) return step;
    return { ...step, obstacle, ...(step.preparation && { preparation: skip(step.preparation) }) };
  };
  return { ...plan, steps: plan.steps.map(skip) };
}
