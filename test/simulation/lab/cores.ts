import * as raft from '../../../src/raft/raft.ts';
import { labBugs, type LabBugId, type LabCores } from '../../../src/simulation/lab/bugs.ts';
import { mutationNamed } from '../../../src/simulation/mutations/all.ts';
import { loadCore } from '../load-core.ts';
import { mutatedCore } from '../mutated-core.ts';
import type { CoreModule } from '../../../src/simulation/shared/core-module.ts';

export const correctCore: CoreModule = raft;

export async function coreWithBug(bug: LabBugId): Promise<CoreModule> {
  await using mutated = await mutatedCore(mutationNamed(labBugs[bug].mutation));
  return await loadCore(mutated.url);
}

/** Returns the cores that the lessons use. */
export async function lessonCores(): Promise<LabCores> {
  return { correct: correctCore, 'unconfirmed-read': await coreWithBug('unconfirmed-read') } as LabCores;
}
