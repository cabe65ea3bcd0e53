/** Random runs hit some situations too rarely for fair grading. Scenes set them up deliberately, regardless of the seed. */
import type { CheckStage } from '../../api/checked-run/checked-run.ts';
import type { SceneName } from '../../api/checked-run/scenes.ts';
import type { RaftProgram } from '../protocol/protocol.ts';
import { Trial } from '../runs/trial.ts';
import { clientScenes } from './client-scenes.ts';
import { SceneDirector, type PreparedScene, type ProgramTraits } from './director.ts';
import { electionScenes } from './election-scenes.ts';
import type { LessonMarks } from './lesson-marks.ts';
import { logScenes } from './log-scenes.ts';
import { readScenes } from './read-scenes.ts';
import { snapshotScenes } from './snapshot-scenes.ts';

const scenes: Readonly<Record<CheckStage, readonly PreparedScene[]>> = {
  elections: electionScenes,
  replication: logScenes,
  persistence: [...electionScenes, ...logScenes],
  snapshots: snapshotScenes,
  clients: [...clientScenes, ...readScenes],
};

export function sceneNames(stage: CheckStage): SceneName[] {
  return scenes[stage].map(({ name }) => name);
}

/** Plays a stage's scenes in order, yielding each one when it finishes. */
export async function* playScenes(
  program: RaftProgram,
  stage: CheckStage,
): AsyncGenerator<{ scene: SceneName; trial: Trial; marks: LessonMarks }> {
  const habits: ProgramTraits = { longLog: 3 };
  for (const scene of scenes[stage]) {
    const trial = await Trial.begin(program, { stage, servers: scene.servers });
    const director = new SceneDirector(trial);
    await scene.play(director, habits);
    yield { scene: scene.name, trial, marks: director.mark };
  }
}
