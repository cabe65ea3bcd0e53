/** Keeps this tab's run across a reload. A student's own lesson is left to `CourseProgress`. */
import * as z from 'zod/mini';
import { labBugIds } from '../../../src/simulation/lab/bugs.ts';
import { rememberedInTab, rememberInTab } from '../../ui/window-memory.ts';

const key = 'lab.run';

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

export function keepRun(run: KeptRun | null): void {
  rememberInTab(key, run);
}

export function keptRun(): KeptRun | null {
  return schema.safeParse(rememberedInTab(key)).data ?? null;
}
