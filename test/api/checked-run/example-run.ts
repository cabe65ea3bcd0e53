import type { CheckedRun, CheckedState, CheckedStep } from '../../../src/api/checked-run/checked-run.ts';

const follower: CheckedState = { role: 'follower', currentTerm: 0, votedFor: null, log: [], commitIndex: 0 };
const step = (me: number, event: CheckedStep['event'], state: Partial<CheckedState>, more?: Partial<CheckedStep>) => ({
  me,
  event,
  state: { ...follower, ...state },
  sent: [],
  applied: [],
  resetsTimer: false,
  prints: '',
  ...more,
});
const argsOf = (candidateId: number) => ({ term: 1, candidateId, lastLogIndex: 0, lastLogTerm: 0 });

const campaign = (me: number, firstId: number, others: number[]): CheckedStep =>
  step(
    me,
    { type: 'electionTimeout' },
    { role: 'candidate', currentTerm: 1, votedFor: me },
    {
      sent: others.map((to, at) => ({ id: firstId + at, to, kind: 'RequestVote', args: argsOf(me) })),
      resetsTimer: true,
    },
  );

const vote = (request: number, id: number, to: number): CheckedStep =>
  step(
    1,
    { type: 'message', id: request },
    { currentTerm: 1, votedFor: to },
    {
      sent: [{ id, to, kind: 'RequestVoteReply', args: argsOf(to), reply: { term: 1, voteGranted: true } }],
      resetsTimer: true,
      prints: `I vote for ${to}\n`,
    },
  );

const win = (me: number, id: number): CheckedStep =>
  step(me, { type: 'message', id }, { role: 'leader', currentTerm: 1, votedFor: me });

/** Bo forgets his vote in a crash and votes again, so Ana and Chen both lead term 1. */
export const exampleRun: CheckedRun = {
  format: 'raftpad-run',
  version: 1,
  stage: 'persistence',
  seed: 1,
  servers: 3,
  starts: [0, 1, 2].map((me) => step(me, { type: 'start' }, {})),
  steps: [
    campaign(0, 0, [1, 2]),
    campaign(2, 2, [0, 1]),
    vote(0, 4, 0),
    win(0, 4),
    step(1, { type: 'start' }, { currentTerm: 1 }),
    vote(3, 5, 2),
    win(2, 5),
  ],
  calm: null,
  omittedSteps: 0,
  breach: { rule: 'persistent-state', step: 3, text: 'Bo answers before votedFor is saved.' },
  damage: { kind: 'election-safety', step: 7, text: 'Ana and Chen both lead term 1.' },
};
