import { describe, expect, it } from 'vitest';
import { decodeRunLink } from '../../src/api/checked-run/run-link.ts';
import type { DamageKind } from '../../src/api/checked-run/rules.ts';
import type { ProgramEvent } from '../../src/check/protocol/protocol.ts';
import { checkProgram } from '../../src/check/search/check-program.ts';
import { linkTo, reportLines } from '../../src/cli/check/report.ts';
import { checkMistake, checkStyles, modelProgram } from './support/model-program.ts';
import { stageOf, type Mistake } from './support/variations.ts';

const elections = { seed: 1, stages: ['elections'], runs: 3 } as const;

describe('a failed run', () => {
  it('reproducibly shows the lost entry of figure 8 within 25 steps, and fits in a link', async () => {
    const verdict = await checkMistake('commits old entries', { stages: ['replication'] });
    const { run, differsAtStep } = verdict.failure!;
    expect(run).toMatchObject({ breach: { rule: 'leaders-4-term' }, damage: { kind: 'leader-completeness' } });
    expect(run.steps.length).toBeLessThanOrEqual(25);
    expect(differsAtStep).toBeNull();
    expect(await decodeRunLink((await linkTo(run))!.split('#')[1]!)).toEqual(run);
    expect(await checkMistake('commits old entries', { stages: ['replication'] })).toEqual(verdict);
  });

  it.each<[Mistake, DamageKind]>([
    ['does not save its vote', 'election-safety'],
    ['never truncates', 'log-matching'],
    ['applies only the newest entry', 'state-machine-safety'],
    ['needs all votes', 'progress'],
    ['does not restore after a crash', 'state-machine-safety'],
  ])('is short for a program that %s, and shows a violation of %s', async (mistake, kind) => {
    const { failure } = await checkMistake(mistake, { stages: [stageOf(mistake)] });
    expect(failure?.run.damage?.kind).toBe(kind);
    expect(failure?.run.calm?.afterStep ?? failure?.run.steps.length).toBeLessThanOrEqual(25);
  });

  it('is reported as nondeterministic if a fresh process responds differently', async () => {
    const programs = [modelProgram(['votes twice']), modelProgram([])];
    const verdict = await checkProgram(() => programs.shift()!, { ...elections, runs: null });
    expect(verdict.failure?.differsAtStep).toBe(verdict.failure?.run.breach?.step);
    expect(reportLines(verdict, { link: null, file: null }).join('\n')).toContain('This run is not reproducible');
  });

  it('omits the debug output if the link would be too long', async () => {
    const { run } = (await checkMistake('votes twice')).failure!;
    const noise = (from: number) => Array.from({ length: 100 }, (_, at) => Math.sin(from * 100 + at)).join('');
    const steps = run.steps.map((step, at) => ({ ...step, prints: noise(at).slice(0, 2_000) }));
    expect(await linkTo({ ...run, steps })).toBe(await linkTo(run));
  });
});

it('resetting the timer after refusing a vote produces advice, not a failure', async () => {
  const { failure, advice } = await checkStyles(['resets the timer at a refusal'], elections);
  expect(failure).toBeNull();
  expect(advice).toEqual([expect.stringContaining('A refused vote resets the election timer')]);
  expect((await checkStyles([], elections)).advice).toEqual([]);
});

describe('an invalid answer gets a specific error message', () => {
  const state = { role: 'follower', currentTerm: 0, votedFor: null, log: [], commitIndex: 0 };
  const args = { term: 1, candidateId: 0, lastLogIndex: 0, lastLogTerm: 0 };

  it.each<[ProgramEvent['event'], object, string]>([
    ['start', { state: undefined }, 'state must be an object, but it is missing'],
    [
      'start',
      { state: { ...state, role: 'Leader' } },
      'state.role must be "follower", "candidate" or "leader", but it is "Leader"',
    ],
    [
      'start',
      { state: { ...state, currentTerm: -1 } },
      'state.currentTerm must be a whole number from 0, but it is -1',
    ],
    ['start', { state: { ...state, votedFor: 7 } }, 'state.votedFor must be a server below 3, but it is 7'],
    [
      'start',
      { state: { ...state, log: [{ term: 0 }] } },
      'state.log[0].term must be a term from 1 (leave out a dummy entry)',
    ],
    ['start', { send: [{ to: 0, rpc: 'RequestVote', args }] }, 'must be another of the 3 servers, but it is 0'],
    ['start', { send: [{ to: 1, rpc: 'PreVote', args }] }, 'send[0].rpc must be "RequestVote" or "AppendEntries"'],
    [
      'start',
      { send: Array(100).fill({ to: 1, rpc: 'RequestVote', args }) },
      'send must be a list of at most 99 items',
    ],
    ['electionTimeout', { reply: { term: 1 } }, 'Only RequestVote and AppendEntries take one'],
    [
      'RequestVote',
      { reply: { term: 1, granted: true } },
      'reply.voteGranted must be true or false, but it is missing',
    ],
    ['RequestVote', { error: 'Traceback\n  line 3\nKeyError: 2\n' }, 'Your program failed: KeyError: 2'],
  ])('in response to $0: $2', async (at, fields, sentence) => {
    const launch = () => modelProgram([], (answer, { event }) => (event === at ? { ...answer, ...fields } : answer));
    const { failure } = await checkProgram(launch, elections);
    expect(failure?.run.damage).toMatchObject({ kind: 'program', text: expect.stringContaining(sentence) });
    expect(failure?.run.steps.length).toBeLessThanOrEqual(2);
  });
});
