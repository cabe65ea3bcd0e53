import { expect, it } from 'vitest';
import { addNotes } from '../../../src/import-export/import/add-notes.ts';
import { originOf } from '../../../src/import-export/import/imported-ids.ts';
import { NotesState } from '../../../src/notes/state/state-machine.ts';
import { noMajorityError, obstacles, SavingPausedError, type ApiError } from '../../../src/rpc/errors.ts';
import { clusterOfOne } from '../../support/members/cluster-of-one.ts';

const fullDisk = "This laptop's disk is full. Free some disk space, then repeat the import.";

it.each<[ApiError, string]>([
  [new SavingPausedError(obstacles.ownDisk), fullDisk],
  [new SavingPausedError(obstacles.ownDisk, { isApplied: true }), fullDisk],
  [noMajorityError(), 'No leader is known, because too few laptops are reachable. Repeat the import to continue.'],
])('an import that is stopped by “%s” gives one piece of advice', async (failure, explanation) => {
  const cluster = clusterOfOne(new NotesState(), () => failure);
  const note = { title: 'Plan', origin: originOf('Plan.md'), text: () => Promise.resolve('Two canoes.') };
  const options = { mark: ' (imported)', timeoutMs: 1_000, progress: () => undefined };
  await expect(addNotes(cluster, [note], options)).rejects.toMatchObject({
    code: failure.code,
    message: `0 of 1 notes were imported. Then the import stopped: ${explanation} Existing notes are skipped.`,
  });
});
