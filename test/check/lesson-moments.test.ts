/** Compares the texts in `renderer/i18n/en/scene-lessons.ts` with the cluster that is shown beside them. */
import { beforeAll, describe, expect, it } from 'vitest';
import { checkStages, type CheckedRun, type CheckStage } from '../../src/api/checked-run/checked-run.ts';
import type { PlayedScene } from '../../src/api/checked-run/play.ts';
import type { SceneName } from '../../src/api/checked-run/scenes.ts';
import { SceneLessons } from '../../src/check/play/scene-lessons.ts';
import { ana, bo, chen, dee, eli } from '../../src/check/scenes/director.ts';
import { modelProgram } from './support/model-program.ts';
import { correctPrograms } from './support/variations.ts';

function momentOf(run: CheckedRun, number: number) {
  const steps = [...run.starts, ...run.steps.slice(0, number)];
  const step = steps.at(-1)!;
  const state = (server: number) => steps.findLast(({ me }) => me === server)!.state!;
  const messages = steps.flatMap(({ me, sent }) => sent.map((message) => ({ ...message, from: me })));
  return {
    step,
    state,
    received: messages.find(({ id }) => step.event.type === 'message' && id === step.event.id),
    responses: steps.flatMap(({ responses = [] }) => responses.map(({ value }) => value)),
    votes: run.starts.map(({ me }) => state(me).votedFor),
    commands: (server: number) => state(server).log.flatMap(({ command }) => command ?? []),
    uncommitted: (server: number) => state(server).log.slice(state(server).commitIndex),
    lastTerm: (server: number) => state(server).log.at(-1)!.term,
  };
}

type Moment = ReturnType<typeof momentOf>;
type Claims = (question: Moment, answer: Moment) => void;

const refusesSecondVote: Claims = (question, answer) => {
  for (const { state, votes } of [question, answer]) {
    expect(state(ana)).toMatchObject({ role: 'leader', currentTerm: 1 });
    expect(state(chen)).toMatchObject({ role: 'candidate', currentTerm: 1 });
    expect(votes).toEqual([ana, ana, chen]);
  }
  expect(answer.step).toMatchObject({ me: bo, sent: [{ to: chen, reply: { voteGranted: false } }] });
};

const claims = {
  'elections: two candidates of one term': refusesSecondVote,
  'elections: late and repeated votes'(question, answer) {
    for (const { state, votes } of [question, answer]) {
      expect(state(ana)).toMatchObject({ role: 'candidate', currentTerm: 2 });
      expect([bo, chen].map((server) => state(server).currentTerm)).toEqual([1, 2]);
      expect(votes).toEqual([ana, ana, ana, null, null]);
    }
    expect(answer.received).toMatchObject({ from: bo, args: { term: 1 }, reply: { voteGranted: true } });
  },
  'elections: two halves'(question, answer) {
    expect(question.votes).toEqual([ana, ana, chen, chen]);
    expect(answer.received).toMatchObject({ from: dee, to: chen, reply: { voteGranted: true } });
    for (const server of [ana, chen]) expect(answer.state(server)).toMatchObject({ role: 'candidate', currentTerm: 1 });
  },
  'replication: lost entries'(question, answer) {
    expect(question.uncommitted(ana)).toHaveLength(2);
    expect([bo, chen].flatMap(question.commands)).toEqual([]);
    expect(answer.commands(ana)).toHaveLength(2);
    expect(answer.uncommitted(ana)).toEqual([]);
  },
  'replication: late requests and replies'(question, answer) {
    expect(question.commands(bo).length).toBeGreaterThanOrEqual(3);
    const entries = expect.not.arrayContaining(question.state(bo).log.slice(-1));
    expect(answer.received).toMatchObject({ kind: 'AppendEntries', to: bo, args: { entries } });
    expect(answer.state(bo).log).toEqual(question.state(bo).log);
  },
  'replication: an entry on half of the servers'(question, answer) {
    expect([ana, bo, chen, dee].map((server) => question.commands(server).length)).toEqual([1, 1, 0, 0]);
    expect(answer.received).toMatchObject({ from: bo, reply: { success: true } });
    expect(answer.uncommitted(ana).at(-1)?.command).toBe(question.commands(bo)[0]);
  },
  'replication: a stale entry behind a long prefix'(question, answer) {
    const stale = question.commands(ana).at(-1);
    expect([bo, chen].flatMap(question.commands)).not.toContain(stale);
    expect(question.state(bo).role).toBe('leader');
    expect(question.state(bo).commitIndex).toBeGreaterThanOrEqual(question.state(ana).log.length);
    expect(answer.commands(ana)).not.toContain(stale);
  },
  'replication: figure 8'(question, answer) {
    expect(question.state(ana)).toMatchObject({ role: 'leader', currentTerm: 4 });
    expect([question.uncommitted(ana)[0]?.term, question.lastTerm(chen), question.commands(bo)]).toEqual([1, 2, []]);
    expect(answer.commands(bo)).toEqual(question.commands(ana));
    expect(answer.received).toMatchObject({ from: bo, reply: { success: true } });
    const hasNoOp = answer.lastTerm(bo) === 4;
    expect(answer.uncommitted(ana)).toEqual(hasNoOp ? [] : question.uncommitted(ana));
  },
  'replication: figure 7'(question, answer) {
    expect(question.state(eli).role).toBe('candidate');
    expect(question.lastTerm(eli)).toBeLessThan(Math.min(...[ana, bo, chen, dee].map(question.lastTerm)));
    expect(answer.received).toMatchObject({ to: eli, reply: { voteGranted: false } });
    expect(answer.votes.filter((vote) => vote === eli)).toHaveLength(1);
  },
  'persistence: two candidates of one term'(question, answer) {
    expect(question.step).toMatchObject({ me: bo, event: { type: 'start' } });
    refusesSecondVote(question, answer);
  },
  'snapshots: a follower behind the snapshot'(question, answer) {
    expect(question.state(ana).snapshot?.lastIncludedIndex).toBeGreaterThan(question.state(chen).log.length);
    expect(answer.state(chen).snapshot).toEqual(question.state(ana).snapshot);
  },
  'snapshots: a snapshot meets stale entries'(question, answer) {
    expect(question.uncommitted(ana)).toHaveLength(5);
    expect(question.state(bo).snapshot?.lastIncludedIndex).toBeLessThan(question.state(ana).log.length);
    expect(answer.received).toMatchObject({ kind: 'InstallSnapshot', from: bo, to: ana });
    expect(answer.state(ana).log).toEqual(question.state(bo).log);
  },
  'clients: a retry at the next leader'(question, answer) {
    expect([question.state(bo).role, question.commands(bo).length, question.responses]).toEqual(['leader', 1, []]);
    expect(answer.commands(bo)).toEqual([...question.commands(bo), ...question.commands(bo)]);
    expect(answer.step).toMatchObject({ me: bo, store: { values: [['x', 'Bread']] } });
  },
  'clients: a read at a new leader'(question, answer) {
    expect(question.step).toMatchObject({ me: bo, event: { request: { op: 'get' } }, state: { role: 'leader' } });
    expect(question.state(bo).commitIndex).toBeLessThan(question.state(ana).commitIndex);
    expect(answer.step).toMatchObject({ me: bo, responses: [{ value: 'Bread' }] });
    expect([answer.lastTerm(bo), answer.uncommitted(bo)]).toEqual([answer.state(bo).currentTerm, []]);
  },
  'clients: a read with one follower of four'(question, answer) {
    expect(question.step).toMatchObject({ me: ana, event: { request: { op: 'get' } }, state: { role: 'leader' } });
    expect([question.state(chen).role, question.responses.at(-1)]).toEqual(['leader', 'BreadMilk']);
    expect(answer.received).toMatchObject({ from: bo, to: ana });
    expect(answer.responses).toEqual(question.responses);
  },
} satisfies Partial<Record<`${CheckStage}: ${SceneName}`, Claims>>;

// The plain program has no no-op entry and reads through the log. The batching one has a no-op and uses ReadIndex.
describe.each(['plain', 'batching'])('with the correct program "%s"', (program) => {
  const scenes = new Map<string, PlayedScene>();

  beforeAll(async () => {
    const lessons = new SceneLessons(() => modelProgram(correctPrograms[program]!), {
      command: '',
      stage: null,
      seed: 1,
    });
    for (const stage of checkStages) {
      const played = await lessons.play(stage, new AbortController().signal);
      for (const scene of played.scenes) scenes.set(`${stage}: ${scene.name}`, scene);
    }
  });

  it("every scene's question precedes its answer, and every listed scene has claims to check", () => {
    const names = (holds: (scene: PlayedScene) => boolean) =>
      [...scenes.keys()].filter((name) => holds(scenes.get(name)!));
    expect(names(({ steps }) => steps === null || steps.question >= steps.answer)).toEqual([]);
    expect(names(({ isListed }) => isListed)).toEqual(Object.keys(claims));
  });

  it.each(Object.entries(claims))('the cluster\'s state matches the lesson text for "%s"', (name, check) => {
    const { run, steps } = scenes.get(name)!;
    check(momentOf(run!, steps!.question), momentOf(run!, steps!.answer));
    expect(steps!.answer - steps!.question).toBeLessThanOrEqual(20);
  });
});
