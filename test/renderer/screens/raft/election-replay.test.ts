import { describe, expect, it } from 'vitest';
import { HeldElection } from '../../../../renderer/screens/raft/panel/held-election.ts';
import { electionStepMs, slowFrameAt } from '../../../../renderer/screens/raft/panel/slow-motion.ts';
import { Recording } from '../../../../renderer/screens/raft/replay/recording.ts';
import type { TracedMessageKind, TracedRole, TraceLine } from '../../../../src/api/cluster/trace.ts';
import { idOf, laptops, line, role, startMs, states } from './example-trace.ts';
import { PanelWindow } from './panel-window.ts';

const ana = 0;
const bo = 1;
const chen = 2;
const dee = 3;

const become = (member: number, ms: number, to: TracedRole, term: number): TraceLine =>
  line(member, ms, { type: 'role', role: to, term, leader: null });

/** The answer is given at `ms`, and arrives a millisecond later. */
function answer(kind: TracedMessageKind, isPreVote: boolean) {
  return (voter: number, ms: number, candidate: number, term: number): TraceLine[] => [
    line(voter, ms, { type: 'vote', term, candidate: idOf(candidate), granted: kind !== 'no-vote', isPreVote }),
    line(voter, ms + 0.25, { type: 'sent', id: ms, to: idOf(candidate), kind, term, index: 0 }),
    line(candidate, ms + 1, { type: 'received', id: ms, from: idOf(voter) }),
  ];
}
const preVote = answer('pre-vote', true);
const noPreVote = answer('no-vote', true);
const vote = answer('vote', false);
const noVote = answer('no-vote', false);

/** Bo wins with the vote of Chen, and commits its first entry. */
function boWins(ms: number, term: number): TraceLine[] {
  const noOp = { type: 'appended', from: 2, to: 2, term, kind: 'no-op' } as const;
  return [
    become(bo, ms, 'pre-candidate', term - 1),
    ...preVote(chen, ms + 1, bo, term),
    become(bo, ms + 2.5, 'candidate', term),
    become(chen, ms + 5, 'follower', term),
    ...vote(chen, ms + 6, bo, term),
    line(bo, ms + 7.5, role(bo, bo, term)),
    line(bo, ms + 8, noOp),
    line(chen, ms + 9, role(chen, bo, term)),
    line(chen, ms + 9.5, noOp),
    line(bo, ms + 14, { type: 'committed', index: 2 }),
    line(chen, ms + 16, { type: 'committed', index: 2 }),
  ];
}

const crash = (members = 3): TraceLine[] => [...states(members, 0, ana, 1), line(ana, 90, { type: 'lost' })];
/** Returns the sentences after the crash, which is at 90 ms. */
const sentencesOf = (trace: readonly TraceLine[], self = chen, members = 3): string[] =>
  new PanelWindow(self, trace, { members }).watch(100, 120_000).filter((sentence) => sentence !== '');
const without = (trace: readonly TraceLine[], member: number): TraceLine[] =>
  trace.filter((each) => each.member !== idOf(member));

const usualElection = [
  'Bo has lost contact with the leader, Ana, and its election timer runs out.',
  'Bo asks whether the others would vote for it. This pre-vote is only a poll, so the term stays at 1.',
  'Chen would vote for Bo (2 of 3 in favour). The answer arrives after 2 ms.',
  'A majority would back Bo, so it starts term 2, votes for itself and asks for real votes.',
  'Chen votes for Bo in term 2 (2 of 3 in favour). The answer arrives after 7 ms.',
  'Bo has a majority of the votes, and becomes the leader of term 2 after 7.5 ms.',
  'Bo opens its term with entry 2, which is empty (a no-op). Committing it also commits all earlier entries.',
  'A majority has stored entry 2, so it is committed after 14 ms. The group is back at work.',
];

describe('an election', () => {
  const trace = [...crash(), ...boWins(100, 2)];

  it('is replayed from the timeout to the first commit, with the same times in every window', () => {
    expect(sentencesOf(trace, bo)).toEqual(usualElection);
    expect(new PanelWindow(chen, trace, { aheadMs: -5_000 }).watch(100, 60_000)).toEqual(usualElection);
  });

  it('shows each laptop as it was at each step', () => {
    const statesOf = (self: number): string[] =>
      usualElection.map((_, step) => {
        const { state } = new PanelWindow(self, trace).frameAt(200 + 1_500 * step);
        const leader = state.leader === null ? '-' : state.leader === idOf(ana) ? 'Ana' : 'Bo';
        return `${state.role} ${state.term} ${leader} ${state.newestFirst[0]!.index}/${state.commitIndex}`;
      });
    const chens = statesOf(chen);
    expect(statesOf(bo).map((bos, step) => `${bos} | ${chens[step]}`)).toEqual([
      'follower 1 Ana 1/1 | follower 1 Ana 1/1',
      'pre-candidate 1 - 1/1 | follower 1 Ana 1/1',
      'pre-candidate 1 - 1/1 | follower 1 Ana 1/1',
      'candidate 2 - 1/1 | follower 1 Ana 1/1',
      'candidate 2 - 1/1 | follower 2 - 1/1',
      'leader 2 Bo 1/1 | follower 2 - 1/1',
      'leader 2 Bo 2/1 | follower 2 Bo 2/1',
      'leader 2 Bo 2/2 | follower 2 Bo 2/2',
    ]);
  });

  it('is played to its end while people type, and despite a false alarm', () => {
    const typed = line(bo, 500, { type: 'appended', from: 3, to: 3, term: 2, kind: 'command' });
    const alarm = [
      become(chen, 900, 'pre-candidate', 2),
      ...noPreVote(bo, 901, chen, 3),
      line(chen, 950, role(chen, bo, 2)),
    ];
    expect(sentencesOf([...trace, typed, ...alarm], bo).slice(0, 9)).toEqual([
      ...usualElection,
      'Bo appended entry 3, not committed yet',
    ]);
  });

  it('with a rival keeps its order if the events of one member are reported late', () => {
    const rival = [become(chen, 103, 'pre-candidate', 1), become(chen, 104, 'follower', 1)];
    const contested = [...crash(), ...boWins(100, 2), ...rival];
    const shown = (window: PanelWindow): string[] =>
      window.watch(100, 11_000, (ms) => `${window.frameAt(ms).state.role} ${window.sentenceAt(ms)}`);
    const reportedMs = (member: string): number => (member === idOf(bo) ? 0.75 : 0);
    expect(shown(new PanelWindow(chen, contested, { reportedMs }))).toEqual(shown(new PanelWindow(chen, contested)));
  });

  it('gives way to the next one', () => {
    const next = [line(bo, 3_000, { type: 'lost' }), become(chen, 3_050, 'pre-candidate', 2)];
    expect(sentencesOf([...trace, ...next]).slice(1, 3)).toEqual([
      usualElection[1],
      'Chen has lost contact with the leader, Bo, and its election timer runs out.',
    ]);
  });

  it('after a handover has no timeout, and shows a vote that arrives after the win', () => {
    const handover = [
      line(ana, 100, { type: 'transfer', to: idOf(bo) }),
      ...boWins(100, 2).slice(4),
      ...vote(ana, 110, bo, 2),
    ];
    expect(sentencesOf([...states(3, 0, ana, 1), ...handover]).map((sentence) => sentence.split('. ')[0])).toEqual([
      'The leader hands over to Bo, which skips the pre-vote, starts term 2 and votes for itself.',
      'Chen votes for Bo in term 2 (2 of 3 in favour)',
      'Bo has a majority of the votes, and becomes the leader of term 2 after 5 ms.',
      'Bo opens its term with entry 2, which is empty (a no-op)',
      'Ana votes for Bo in term 2 (3 of 3 in favour)',
      'A majority has stored entry 2, so it is committed after 12 ms',
    ]);
  });

  it('in a large group shows one pre-vote of many, and stays short', () => {
    const others = Array.from({ length: 38 }, (_, position) => position + 2);
    const asking = others.map((member) => become(member, 101 + member / 100, 'pre-candidate', 1));
    const answers = others.flatMap((member) => preVote(member, 102 + member / 100, bo, 2));
    const large = [
      ...crash(40),
      become(bo, 100, 'pre-candidate', 1),
      ...asking,
      ...answers,
      become(bo, 104, 'candidate', 2),
    ];
    const window = new PanelWindow(chen, large, { members: 40 });
    expect(window.watch(100, 10_000).filter((sentence) => !sentence.includes('would vote for Bo'))).toEqual([
      usualElection[0],
      usualElection[1],
      usualElection[3],
    ]);
  });
});

it('a sole voter has nobody to ask, so its start is not replayed, and its log appears at once', () => {
  const start = [
    become(ana, 100, 'pre-candidate', 1),
    become(ana, 101, 'candidate', 2),
    line(ana, 105, role(ana, ana, 2)),
  ];
  const window = new PanelWindow(ana, [...start, ...states(1, 500, ana, 2)], { members: 1 });
  expect(window.frameAt(600)).toMatchObject({ state: { role: 'leader', commitIndex: 1 }, replayed: null });
});

it('an election from before the window opened does not count learners as voters', () => {
  const recording = new Recording(laptops(4));
  recording.add({ lines: [line(ana, 0, role(ana, ana, 1)), ...boWins(100, 2)], isPast: true });
  const [state] = states(3, 2_000, bo, 2);
  recording.add({ lines: [state!], isPast: false });
  expect(slowFrameAt(recording.replay, startMs + 2_000).replayed).toMatchObject({
    step: { voters: [ana, bo, chen].map(idOf) },
  });
});

describe('a failed round', () => {
  const failure = 'This round fails: Bo has only 1 of 3 pre-votes, and needs a majority to start a new term.';
  const retry = 'Bo starts another round, and asks whether the others would vote for it. The term stays at 1.';
  const alone = Array.from({ length: 60 }, (_, round) => become(bo, 100 + 1_000 * round, 'pre-candidate', 1));

  it('is shown once however often it is repeated, until a round succeeds', () => {
    expect(sentencesOf([...crash(), ...alone, ...boWins(60_100, 2)], bo)).toEqual([
      ...usualElection.slice(0, 2),
      failure,
      retry,
      ...usualElection.slice(2),
    ]);
  });

  it('shows who refused, and that the leader was alive after all', () => {
    const refused = [alone[0]!, ...noPreVote(chen, 101, bo, 2), line(bo, 400, role(bo, ana, 1))];
    expect(sentencesOf([...states(3, 0, ana, 1), ...refused]).slice(2)).toEqual([
      'Chen would not vote for Bo (1 of 3 in favour). The answer arrives after 2 ms.',
      failure,
      'Bo hears from the leader, Ana, and follows it. No new leader was needed.',
    ]);
  });

  it('of a laptop that was cut off ends with the leader that the others have elected', () => {
    const asking = Array.from({ length: 18 }, (_, round) => become(ana, 2_000 + 1_000 * round, 'pre-candidate', 1));
    const back = [become(ana, 20_000, 'follower', 2), line(ana, 20_001, role(ana, bo, 2))];
    const trace = [...states(3, 0, ana, 1), ...boWins(100, 2), become(ana, 1_500, 'follower', 1), ...asking, ...back];
    const news = 'Ana learns that the others have elected Bo for term 2 in the meantime, and follows it.';
    for (const self of [ana, chen]) expect(sentencesOf(trace, self)).toEqual([...usualElection, news]);
    expect(new PanelWindow(ana, trace).frameAt(20_100).state).toMatchObject({ role: 'follower', term: 2 });
    const reconnecting = new PanelWindow(ana, [...trace, line(bo, 19_500, { type: 'lost' })]);
    expect(reconnecting.frameAt(20_100).replayed).toMatchObject({ unreachable: [] });
    // The sentence is still true when the laptop has caught up.
    const caughtUp = line(ana, 20_050, { type: 'appended', from: 2, to: 2, term: 2, kind: 'no-op' });
    expect(new PanelWindow(ana, [...trace, caughtUp]).sentenceAt(30_000)).toBe(news);
  });

  it('can be a split vote', () => {
    const split = [
      ...boWins(100, 2).slice(0, 5),
      become(chen, 101.5, 'pre-candidate', 1),
      ...preVote(bo, 102.25, chen, 2),
      become(chen, 104, 'candidate', 2),
      ...noVote(chen, 106, bo, 2),
      ...noVote(bo, 108, chen, 2),
      become(chen, 203, 'follower', 2),
    ];
    const sentences = sentencesOf([...crash(), ...split, ...boWins(200, 3)]);
    expect(sentences.filter((sentence) => /refuses|fails|becomes/.test(sentence))).toEqual([
      'Chen refuses to vote for Bo in term 2 (1 of 3 in favour). The answer arrives after 7 ms.',
      'Bo refuses to vote for Chen in term 2 (1 of 3 in favour). The answer arrives after 7.5 ms.',
      'This round fails: Bo has only 1 of 3 votes in term 2, and needs a majority to lead.',
      'This round fails: Chen has only 1 of 3 votes in term 2, and needs a majority to lead.',
      'Bo has a majority of the votes, and becomes the leader of term 3 after 7.5 ms.',
    ]);
  });
});

describe('a part that is missing from the trace is named, and not invented', () => {
  const election = boWins(100, 2);

  it('the voters', () => {
    expect(sentencesOf([...crash(), ...without(election, chen)], bo).slice(2, 4)).toEqual([
      'Bo starts term 2 and votes for itself. What led to this is partly missing from the trace.',
      'Bo becomes the leader of term 2. Some of its votes are missing from the trace.',
    ]);
  });

  it('the candidate', () => {
    expect(sentencesOf([...crash(), ...without(election, bo)])).toEqual([
      'Bo asks for votes in term 2. The start of its round is missing from the trace.',
      'Chen votes for Bo in term 2 (2 of 3 in favour). The answer’s arrival is missing from the trace.',
      'Bo has a majority of the votes, and becomes the leader of term 2.',
      'Bo leads term 2. Its first entry is missing from the trace.',
    ]);
  });

  it('the whole election', () => {
    expect(sentencesOf([...crash(5), line(dee, 200, role(dee, bo, 2))], dee, 5)).toEqual([
      'Bo leads term 2. Its election is missing from the trace.',
    ]);
  });

  it('what nobody retains, in a window that opens during the replay and joins in', () => {
    const retained = election.filter(({ event }) => event.type === 'role' || event.type === 'vote');
    const late = new PanelWindow(chen, [...retained, ...states(3, 2_000, bo, 2)]);
    expect([3_200, 9_200].map((ms) => late.sentenceAt(ms))).toEqual([
      'Chen would vote for Bo (2 of 3 in favour). The answer’s arrival is missing from the trace.',
      'Bo leads term 2. Its first entry is missing from the trace.',
    ]);
    expect(late.frameAt(6_200).state).toMatchObject({ role: 'follower', term: 2, commitIndex: null });
    expect([12_050, 12_150].map((ms) => late.frameAt(ms).isPlaying)).toEqual([true, false]);
  });

  it("the arrival of a returning member's vote, which the candidate's window hears of before its own events", () => {
    const unsent = election.filter(({ event }) => event.type !== 'sent');
    const reportedMs = (member: string): number => (member === idOf(bo) ? 50 : 0);
    const window = new PanelWindow(bo, [...crash(), ...unsent], { reportedMs });
    expect(window.sentenceAt(4_700)).toBe(
      'Chen votes for Bo in term 2 (2 of 3 in favour). The answer’s arrival is missing from the trace.',
    );
    expect(window.frameAt(4_700).state).toMatchObject({ role: 'candidate', term: 2 });
  });

  it('but a leader that was elected before the trace began is no election', () => {
    expect(sentencesOf([line(chen, 150, role(chen, ana, 7)), ...states(3, 200, ana, 7)])).toEqual([]);
  });
});

it('a paused election stays at its step, can be stepped both ways, and plays on from there', () => {
  const { replay } = new Recording([[idOf(chen), ''], ...laptops(3)], [...crash(), ...boWins(1_000, 2)]);
  const held = new HeldElection(replay, startMs + 3_000, 2);
  const shown = (): string | undefined => {
    const replayed = held.frame?.replayed;
    return replayed?.type === 'election' ? replayed.step.type : undefined;
  };
  held.advance(replay, 60_000);
  expect(shown()).toBe('pre-vote');
  held.step(-1);
  held.step(-1);
  expect(shown()).toBe('timeout');
  for (let step = 0; step < 5; step += 1) held.step(1);
  expect(shown()).toBe('win');
  held.isPaused = false;
  const played = [1, 2, 3].map(() => {
    held.advance(replay, electionStepMs);
    return shown();
  });
  expect(played).toEqual(['first-entry', 'first-commit', undefined]);
});
