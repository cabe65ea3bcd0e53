import { describe, expect, it } from 'vitest';
import { LabSession } from '../../../renderer/lab/practice/session.ts';
import { Lab } from '../../../src/simulation/lab/lab.ts';
import { decodeMoment, exampleMoment, isInExample } from '../../../src/simulation/lab/moment.ts';
import { coreWithBug, correctCore } from '../../simulation/lab/cores.ts';
import type { TaskState } from '../../../renderer/lab/practice/session.ts';
import type { LabAction } from '../../../src/simulation/lab/actions.ts';
import type { LabCores } from '../../../src/simulation/lab/bugs.ts';

const cores = { correct: correctCore, 'old-commit': await coreWithBug('old-commit') } as LabCores;
const labAt = (moment: string): Lab => new Lab(correctCore, decodeMoment(moment)!);

/** Performs the actions in a lesson, one second apart, and returns the task's state. */
function taskAfter(lesson: string, ...actions: readonly LabAction[]): TaskState {
  const session = new LabSession(cores);
  let frame = session.handle({ type: 'begin', from: lesson });
  for (const action of actions) {
    session.handle({ type: 'act', actions: [action] });
    frame = session.handle({ type: 'show', atMs: frame.endMs + 1_000, withTimeline: true });
  }
  return frame.task!;
}

describe('a run that strays from its lesson', () => {
  it('gives no answer if Bo crashes after he has sent “soup”', () => {
    expect(taskAfter('resending', { type: 'stop', member: 1 })).toMatchObject({ done: 0, answer: null, isStuck: true });
  });

  it('gives no answer while the message with “soup” is only held', () => {
    const { id } = labAt(
      'paper;5;2;457;time-out,0@1;write,0,rope@150;write,1,map@200;write,2,bread@250;write,1,soup@450',
    )
      .view()
      .messages.find(({ kind }) => kind === 'command')!;
    expect(taskAfter('resending', { type: 'hold', message: id })).toMatchObject({ done: 0, answer: null });
  });

  it('does not complete the Figure 8 task if Eli wins after Bo has committed “rope”', () => {
    const task = taskAfter('older-term', { type: 'time-out', member: 1 }, { type: 'time-out', member: 4 });
    expect(task).toMatchObject({ done: 0, answer: null, isStuck: true });
  });
});

it('a lesson does not tick a statement before it comes true', () => {
  const session = new LabSession(cores);
  session.handle({ type: 'begin', from: 'leader-crash' });
  session.handle({ type: 'solve' });
  const doneAt = (atMs: number) => session.handle({ type: 'show', atMs, withTimeline: true }).task!.ticked;
  expect([2_000, 500, 660].map(doneAt)).toEqual([1, 0, 1]);
});

describe('Raft as in the paper', () => {
  it('starts with votedFor unset on every member', () => {
    expect(
      labAt('paper;3;1;0')
        .view()
        .members.map(({ votedFor }) => votedFor),
    ).toEqual([null, null, null]);
  });

  it('never lowers a matchIndex when a follower restarts', () => {
    const lab = labAt('paper;3;2;500;time-out,0@1;write,0,rope@150;stop,2@300;write,0,salt@300;start,2@336');
    const matches = Array.from({ length: 200 }, (_, ms) => lab.view(300 + ms).members[0]!.peers![1]!.matchIndex);
    expect(matches).toEqual([...matches].sort((a, b) => a - b));
    expect([matches[0], matches.at(-1)]).toEqual([3, 4]);
  });

  it('cites the higher-term rule for a request that carries one, and for its response', () => {
    const messages = labAt('paper;3;1;100;time-out,0@1').messagesBetween(0, 100);
    const first = (kind: string) => messages.find((each) => each.kind === kind)!;
    expect(first('vote-request').end).toMatchObject({ outcome: 'vote-granted', isTermAdopted: true });
    expect(first('vote').followsNewerTerm).toBe(true);
    expect(first('entries').end!.isTermAdopted).toBeUndefined();
  });
});

describe("a bug's example run", () => {
  const bug = 'old-commit';
  const example = { ...exampleMoment(bug), bug } as const;
  const extended = {
    ...example,
    actions: [...example.actions, { atMs: 170, action: { type: 'slow-disk', member: 3 } } as const],
  };

  it('is no longer the example after an extra action', () => {
    expect([example, extended].map((run) => isInExample(run, bug))).toEqual([true, false]);
  });
});
