/** The versions of a run that Undo can return to, and their copy for a reload. */
import * as z from 'zod/mini';
import { parseCheckedRun, type CheckedRun } from '../../../src/api/checked-run/checked-run.ts';
import type { PlayRemark } from '../../../src/api/checked-run/play.ts';
import { rememberedInTab, rememberInTab } from '../../ui/window-memory.ts';

/** A run as the page shows it. */
export interface Version {
  readonly run: CheckedRun;
  /**
   * The run to replay. It is kept across replays, because a program with a syntax error would otherwise lose all its
   * steps.
   */
  readonly original: CheckedRun;
  readonly codeVersion: string;
  /** Shown until the next change. */
  readonly remark: Exclude<PlayRemark, { type: 'refused' }> | null;
}

export interface ShownVersion {
  readonly version: Version;
  readonly step: number;
}

const key = 'play.versions';
const maxUndos = 100;
/** Every browser lets a tab store this many characters. */
const maxStoredLength = 2_000_000;

/** Beyond the limit, forgets the oldest version that the next one contains. The only copy of a run always stays. */
export function limitVersions(versions: readonly ShownVersion[]): readonly ShownVersion[] {
  if (versions.length <= maxUndos) return versions;
  const spare = versions.findIndex((_, position) => isInNext(versions, position));
  return versions.filter((_, position) => position !== spare);
}

const entrySchema = z.object({ run: z.unknown(), original: z.unknown(), codeVersion: z.string(), step: z.number() });
type Entry = z.infer<typeof entrySchema>;

/** Stores the last version, and the earlier runs that it does not contain. Null stands for one that does not fit. */
export function storeVersions(versions: readonly ShownVersion[]): void {
  const stored: (Entry | null)[] = [];
  let length = 0;
  for (const { version, step } of versions.filter((_, position) => !isInNext(versions, position)).reverse()) {
    const { run, original, codeVersion } = version;
    const entry = { run, original: original === run ? null : original, codeVersion, step };
    const added = JSON.stringify(entry).length;
    const fits = length + added <= maxStoredLength;
    if (fits) length += added;
    stored.unshift(fits ? entry : null);
  }
  rememberInTab(key, stored);
}

/** Returns what this tab stored before a reload. `last` is null if the version on the screen could not be stored. */
export function storedVersions(): { earlier: ShownVersion[]; last: ShownVersion | null } {
  const entries = z.array(z.nullable(entrySchema)).safeParse(rememberedInTab(key)).data ?? [];
  const versions = entries.map((entry) => entry && versionOf(entry));
  return { earlier: versions.slice(0, -1).filter((each) => each !== null), last: versions.at(-1) ?? null };
}

function versionOf(entry: Entry): ShownVersion | null {
  const run = parseCheckedRun(entry.run);
  if (run === null) return null;
  const original = parseCheckedRun(entry.original) ?? run;
  return { version: { run, original, codeVersion: entry.codeVersion, remark: null }, step: entry.step };
}

function isInNext(versions: readonly ShownVersion[], position: number): boolean {
  const run = versions[position]?.version.original;
  const next = versions[position + 1]?.version.original;
  if (run === undefined || next === undefined) return false;
  const upToEnd = ({ servers, steps, faults = [] }: CheckedRun): string =>
    JSON.stringify([servers, steps.slice(0, run.steps.length), faults.slice(0, run.faults?.length ?? 0)]);
  return run === next || upToEnd(run) === upToEnd(next);
}
