import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { checkedEn } from '../../../renderer/i18n/en/checked.ts';
import { handlerHints, handlerName, type HandledEvent } from '../../../src/api/checked-run/handler-hints.ts';
import { verdictSince } from '../../../renderer/lab/play/replay-verdict.ts';
import { RunReplay } from '../../../renderer/lab/checked/run-replay.ts';
import { describeEffect } from '../../../renderer/lab/checked/step-sentences.ts';
import { exampleRun } from '../../api/checked-run/example-run.ts';
import type { CheckedStep } from '../../../src/api/checked-run/checked-run.ts';

const [campaign, , vote, victory] = exampleRun.steps as [CheckedStep, CheckedStep, CheckedStep, CheckedStep];
const replayOf = (...steps: CheckedStep[]): RunReplay => new RunReplay({ ...exampleRun, steps });
const ignoredIn = (replay: RunReplay) => handlerHints(replay.run).map(({ event }) => event);
const withEmptyHandler = (step: CheckedStep): CheckedStep => ({
  ...step,
  state: exampleRun.starts[step.me]!.state,
  sent: [],
});

describe('a student’s program', () => {
  it('leaves a request unanswered if it sends no reply', () => {
    const replay = replayOf(campaign, withEmptyHandler(vote));
    expect(ignoredIn(replay)).toEqual(['RequestVote']);
    expect(describeEffect(replay.steps.at(-1)!, checkedEn)).toBe('Bo leaves it unanswered.');
    expect(replay.messagesBetween(0, 99).find(({ to }) => to === 1)?.end?.outcome).toBe('unanswered');
  });

  it('ignores a timer that changes nothing, and the vote that should make it leader', () => {
    expect(ignoredIn(replayOf(withEmptyHandler(campaign)))).toEqual(['electionTimeout']);
    const stillCandidate = { ...victory, state: campaign.state, sent: [] };
    expect(ignoredIn(replayOf(campaign, vote, stillCandidate))).toEqual(['RequestVoteReply']);
  });

  it('ignores nothing if it reacts, or if a repeated vote rightly changes nothing', () => {
    expect(ignoredIn(replayOf(campaign, vote, victory, { ...victory, sent: [] }))).toEqual([]);
  });
});

it.each(['raft.py', 'raft.mjs', 'raft.go'])('the handlers to write are named as in the starter %s', (file) => {
  const starter = readFileSync(new URL(`../../../src/cli/check/starters/${file}`, import.meta.url), 'utf8');
  const requests = ['RequestVote', 'AppendEntries', 'InstallSnapshot'] as const;
  const events: HandledEvent[] = ['electionTimeout', 'heartbeatTimeout', 'command', 'compact', ...requests];
  for (const event of [...events, ...requests.map((request) => `${request}Reply` as const)])
    expect(starter).toContain(` ${handlerName(event, `run ${file}`)}(`);
  expect(handlerName('RequestVote', './raft')).toBe('RequestVote');
});

it('a replay’s verdict compares it with the run that the student saw last', () => {
  const failing = exampleRun;
  const passing = { ...exampleRun, steps: [campaign], breach: null, damage: null };
  const unwritten = { ...passing, steps: [withEmptyHandler(campaign)] };
  expect([failing, unwritten, passing].map((seen) => verdictSince(seen, passing, 'none'))).toEqual([
    'gone',
    'gone',
    'none',
  ]);
  expect(verdictSince(unwritten, unwritten, 'none')).toBe('none');
  expect([failing, passing].map((seen) => verdictSince(seen, failing, 'same'))).toEqual(['same', 'new']);
});
