import * as z from 'zod/mini';
import { labBugIds } from '../../../src/simulation/lab/bugs.ts';
import { decodeLink } from '../../../src/simulation/lab/link.ts';
import { encodeMoment } from '../../../src/simulation/lab/moment.ts';
import { rememberedInTab, rememberInTab } from '../../ui/window-memory.ts';
import type { OpenedRun } from '../checked/read-run.ts';

const currentKey = 'lab.run';
const earlierKey = 'lab.earlier-runs';
const openedKey = 'lab.opened-run';

const bugExample = z.object({ bug: z.enum(labBugIds), mode: z.enum(['on', 'off', 'changed', 'challenge']) });
/** A bug's example: with the bug `on` or `off`, `changed` by the user, or as a `challenge` to trigger the failure. */
export type BugExample = Readonly<z.infer<typeof bugExample>>;

const schema = z.object({
  /** The encoded link to the end of the recording. */
  link: z.string(),
  shownMs: z.number().check(z.gte(0)),
  /** The encoded moment that "Start over" returns to, or null in a lesson. */
  beginning: z.nullable(z.string()),
  example: z.nullable(bugExample),
});
export type KeptRun = Readonly<z.infer<typeof schema>>;

/**
 * This tab's runs, which survive a reload. However a run is replaced, it is set aside if it has steps that would
 * otherwise be lost. A student's own lesson is left to `CourseProgress`.
 */
export class KeptRuns {
  #current = schema.safeParse(rememberedInTab(currentKey)).data ?? null;
  /** Oldest first. */
  #earlier: readonly KeptRun[] = z.array(schema).safeParse(rememberedInTab(earlierKey)).data ?? [];

  get current(): KeptRun | null {
    return this.#current;
  }

  /** Going back to this run repeatedly visits all the earlier ones. */
  get previous(): KeptRun | null {
    return this.#earlier.at(-1) ?? null;
  }

  /** Call this whenever the shown run changes. Returns true if a new run has displaced one that is now `previous`. */
  keep(run: KeptRun | null): boolean {
    const before = this.#current;
    this.#current = run;
    rememberInTab(currentKey, run);
    if ((run && stepsOf(run)) === (before && stepsOf(before))) return false;
    const others = this.#earlier.filter((each) => !continues(run, each));
    const isReturn = others.length < this.#earlier.length;
    const displaced = before !== null && hasOwnSteps(before) && !continues(run, before) ? [before] : [];
    this.#earlier = isReturn ? [...displaced, ...others] : [...others, ...displaced];
    rememberInTab(earlierKey, this.#earlier);
    return !isReturn && displaced.length > 0;
  }
}

/** Keeps the link to the checked run that this tab shows. Pass null when it shows the simulation. */
export function keepOpenedRun(link: string | null): void {
  rememberInTab(openedKey, link);
}

export function keptOpenedRun(): OpenedRun | null {
  const link = rememberedInTab(openedKey);
  return typeof link === 'string' ? { link } : null;
}

/** Whether a run has the set-up of an earlier one, and begins with all its actions. */
function continues(run: KeptRun | null, earlier: KeptRun): boolean {
  return run !== null && stepsOf(run).startsWith(stepsOf(earlier));
}

function stepsOf({ link }: KeptRun): string {
  const moment = decodeLink(link)?.moment;
  return `${moment === undefined ? link : encodeMoment({ ...moment, atMs: 0 })};`;
}

function hasOwnSteps({ link, example }: KeptRun): boolean {
  const isExample = example?.mode === 'on' || example?.mode === 'off';
  return !isExample && (decodeLink(link)?.moment.actions.length ?? 0) > 0;
}
