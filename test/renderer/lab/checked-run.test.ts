import { describe, expect, it } from 'vitest';
import { checkedEn } from '../../../renderer/i18n/en/checked.ts';
import { en } from '../../../renderer/i18n/en/index.ts';
import { callsUntil } from '../../../renderer/lab/checked/run-calls.ts';
import { RunReplay, displayTimeMs } from '../../../renderer/lab/checked/run-replay.ts';
import {
  describeCause,
  describeEffect,
  describeFaultsAfter,
  findingsOf,
} from '../../../renderer/lab/checked/step-sentences.ts';
import { memberFacts } from '../../../renderer/lab/inspector/facts.ts';
import { placeBeside } from '../../../renderer/lab/inspector/place-beside.ts';
import { messageStylesIn } from '../../../renderer/lab/legend.ts';
import { exampleRun } from '../../api/checked-run/example-run.ts';
import type { CheckedRun, CheckedState } from '../../../src/api/checked-run/checked-run.ts';

const replay = new RunReplay(exampleRun);
const sentencesOf = ({ steps }: RunReplay): string[] =>
  steps.slice(3).map((step) => checkedEn.sentences(describeCause(step, checkedEn), describeEffect(step, checkedEn)));
const withSteps = (...steps: CheckedRun['steps']): RunReplay => new RunReplay({ ...exampleRun, steps });

describe('a run of a student’s program', () => {
  it('describes each step in a sentence, giving its cause and effect', () => {
    expect(sentencesOf(replay).slice(1)).toEqual([
      'Chen’s election timer fires. Chen campaigns in term 1.',
      'Bo receives Ana’s RequestVote for term 1. Bo moves to term 1 and votes for Ana.',
      'Ana receives Bo’s vote for term 1. Ana leads term 1.',
      'Bo crashes and restarts. Bo forgets its vote.',
      'Bo receives Chen’s RequestVote for term 1. Bo votes for Chen.',
      'Chen receives Bo’s vote for term 1. Chen leads term 1.',
    ]);
  });

  it('shows both leaders of a term with their votes', () => {
    const { members } = replay.view(displayTimeMs(7));
    expect(members.map(({ role, votes }) => `${role} ${votes.join()}`)).toEqual([
      'leader 0,1',
      'follower ',
      'leader 2,1',
    ]);
  });

  it('keeps a late message in flight until its step, and marks one that never arrives as lost', () => {
    const flightsAt = (step: number) =>
      replay.view(displayTimeMs(step)).messages.map(({ from, to, fate }) => `${from}>${to} ${fate}`);
    expect([2, 5, 7].map(flightsAt)).toEqual([['0>1 arrives', '2>0 lost', '2>1 arrives'], ['2>1 arrives'], []]);
  });

  it('shows each arrival of a message that arrives twice', () => {
    const [campaign, , vote] = exampleRun.steps;
    const arrivals = withSteps(campaign!, vote!, { ...vote!, sent: [] }).messagesBetween(0, 99);
    expect(arrivals.filter(({ to }) => to === 1).map(({ end }) => end?.atMs)).toEqual([40, 60]);
  });

  it('reports replaced entries, clears the state machine on restart, and keeps a server whose program fails', () => {
    const [start] = exampleRun.starts;
    const holding = (...terms: number[]): CheckedState => ({
      ...start!.state!,
      log: terms.map((term) => ({ term, command: 'tea' })),
    });
    const event = { type: 'heartbeatTimeout' } as const;
    const run = withSteps(
      { ...start!, event, state: holding(1, 1, 1), applied: [{ index: 1, command: 'tea' }] },
      { ...start!, state: holding(1, 2) },
      { ...start!, event, state: null },
    );
    expect(sentencesOf(run).slice(1)).toEqual([
      'Ana crashes and restarts. Ana deletes entries 2 to 3 and appends entry 2.',
      'Ana’s heartbeat timer fires. The program did not give a valid answer.',
    ]);
    expect([1, 3].map((step) => run.view(displayTimeMs(step)).members[0])).toMatchObject([
      { applied: ['tea'], lastIndex: 3 },
      { applied: [], lastIndex: 2 },
    ]);
  });
});

describe('a manually played run', () => {
  const played = (steps: number): RunReplay =>
    new RunReplay({
      ...exampleRun,
      steps: exampleRun.steps.slice(0, steps),
      faults: [
        { afterStep: 1, fault: { type: 'crash', me: 1 } },
        { afterStep: 1, fault: { type: 'cut', a: 0, b: 1 } },
        { afterStep: 1, fault: { type: 'cut', a: 1, b: 2 } },
      ],
    });
  const pictureOf = (run: RunReplay, step: number) => {
    const { members, links, messages } = run.view(displayTimeMs(step));
    return [members[1]?.power, links.length, messages.map(({ from, to }) => `${from}>${to}`)];
  };

  it('shows the latest injected faults, and leaves undelivered messages in flight', () => {
    expect(pictureOf(played(1), 1)).toEqual(['off', 4, ['0>2']]);
    expect(pictureOf(played(2), 2)).toEqual(['off', 4, ['0>2', '2>0']]);
    expect(describeFaultsAfter(played(1).steps.at(-1)!, checkedEn)).toEqual([
      'Bo crashes.',
      'The links Ana–Bo and Bo–Chen are cut.',
    ]);
  });

  it('shows an earlier step without the faults that follow it', () => {
    expect(pictureOf(played(2), 1)).toEqual(['on', 0, ['0>1', '0>2']]);
  });
});

describe('a run from the later stages', () => {
  const start = exampleRun.starts[0]!;
  const log = [{ term: 1, command: '{"value":"Tea"}' }];
  const state = { ...start.state!, log };
  const request = { client: 1, number: 1, op: 'append', key: 'x', value: 'Tea' } as const;
  const called = { ...start, event: { type: 'request', request }, state } as const;

  it('labels a log entry with its client request, and groups a retry with that request and both responses', () => {
    const responses = ['Tea', 'TeaTea'].map((value) => ({ client: 1, number: 1, value }));
    const run = withSteps(called, { ...called, responses });
    expect(run.view(displayTimeMs(1)).members[0]?.log).toMatchObject([{ text: 'Tea' }]);
    expect([1, 2].map((step) => callsUntil(run.run, step))).toMatchObject([
      [{ response: null }],
      [{ step: 1, response: { step: 2, values: new Set(['Tea', 'TeaTea']) } }],
    ]);
  });

  it('fills the state machine from a snapshot, whose entries count as neither appended nor applied', () => {
    const snapshot = { lastIncludedIndex: 1, lastIncludedTerm: 1 };
    const applied = [{ index: 1, command: null, isSnapshot: true }];
    const run = withSteps({ ...start, state: { ...state, snapshot }, applied });
    expect(run.view(displayTimeMs(1)).members[0]).toMatchObject({ snapshotIndex: 1, applied: [log[0]!.command] });
    expect(sentencesOf(run)).toEqual([
      'Ana crashes and restarts. Ana has a snapshot up to entry 1 and restores its state machine up to entry 1.',
    ]);
  });

  it('shows the key–value store if the program reports it, and otherwise does not guess it after a retry', () => {
    const retried = { ...called, applied: [1, 2].map((index) => ({ index, command: log[0]!.command })) };
    const factsAfter = (step: CheckedRun['steps'][number]) =>
      memberFacts(withSteps(step).view(displayTimeMs(1)).members[0]!, en.lab, en.stage.facts)
        .slice(4)
        .map(Object.values);
    const commands = ['Applied commands', 'Tea · Tea'];
    expect(factsAfter(retried)).toEqual([commands]);
    expect(factsAfter({ ...retried, store: { values: [['x', 'Tea']], clients: [['1', '[1]']] } })).toEqual([
      commands,
      ['Store', 'x=Tea'],
      ['Client table', '1: [1]'],
    ]);
  });

  it.each([
    ['elections', 'request vote refusal beat'],
    ['persistence', 'change stored request vote refusal beat'],
    ['clients', 'change stored request vote refusal beat snapshot'],
  ] as const)('lists only the messages used in stage %s', (stage, looks) => {
    expect(messageStylesIn(new RunReplay({ ...exampleRun, stage }).legend).join(' ')).toBe(looks);
  });

  it('has a finding for each violated rule', () => {
    const laterBreaches = [exampleRun.breach!, { rule: 'compaction', step: 1, text: '' } as const];
    expect(
      findingsOf({ ...exampleRun, laterBreaches }, checkedEn).map(({ kind, isRepeated }) => `${kind} ${isRepeated}`),
    ).toEqual(['breach false', 'breach true', 'breach false', 'damage false']);
  });
});

it('a menu opens beside the picture, or else beside its target, even at the edge of the window', () => {
  const boxes = [
    { left: 400, top: 50, right: 990, bottom: 650 },
    { left: 900, top: 100, right: 960, bottom: 160 },
  ];
  const rightEdge = (width: number) => placeBeside(boxes, { width, height: 300 }, { width: 1000, height: 700 })?.right;
  expect([300, 500].map(rightEdge)).toEqual([392, 892]);
});
