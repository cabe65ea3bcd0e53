import { expect, it } from 'vitest';
import { en } from '../../../../renderer/i18n/en/index.ts';
import { raftTerms } from '../../../../renderer/i18n/terms/index.ts';
import { withTerms } from '../../../../renderer/i18n/vocabulary.ts';
import { liveEventSentence } from '../../../../renderer/screens/raft/live-sentence.ts';
import { liveMembers } from '../../../../renderer/screens/raft/replay/live-view.ts';
import { Recording } from '../../../../renderer/screens/raft/replay/recording.ts';
import { idOf, laptops, line, startMs, states } from './example-trace.ts';
import type { TraceLine } from '../../../../src/api/cluster/trace.ts';

const become = (member: number, ms: number, role: 'follower' | 'pre-candidate' | 'candidate', term = 1) =>
  line(member, ms, { type: 'role', role, term, leader: null });
const grant = (member: number, ms: number, candidate: number) =>
  line(member, ms, { type: 'vote', term: 2, candidate: idOf(candidate), granted: true, isPreVote: true });
/** Replays these trace lines in a group of five whose initial leader is Eli. */
const replayOf = (...lines: TraceLine[]) => new Recording(laptops(5), [...states(5, 0, 4, 1), ...lines]).replay;

it('the live view counts every pre-vote that a member grants, and restarts the count for each request', () => {
  const asking = [become(0, 1, 'pre-candidate'), become(1, 2, 'pre-candidate')];
  const replay = replayOf(...asking, grant(1, 3, 0), grant(0, 4, 1), become(0, 9, 'pre-candidate'));
  const countsAt = (ms: number) => liveMembers(replay.stateAt(startMs + ms)).members.map(({ votes }) => votes.length);
  expect([2, 4, 9].map((ms) => countsAt(ms).join(''))).toEqual(['11000', '22000', '12000']);
});

it('the live view attributes an election to losing the leader, not to a timeout', () => {
  const { story } = replayOf(become(0, 20, 'pre-candidate'), become(0, 21, 'follower'), become(0, 50, 'pre-candidate'));
  const names = laptops(5).map(([, name]) => name);
  const asks = story.events.filter(({ type }) => type === 'pre-vote');
  expect(asks.map((event) => liveEventSentence(event, names, withTerms(en, raftTerms.en)))).toEqual([
    'Ana has lost contact with the leader, Eli, and asks for pre-votes for term 2.',
    'Ana has no leader and asks for pre-votes for term 2.',
  ]);
});

it('the live view counts one election per term, even if candidates of different terms are interleaved', () => {
  const replay = replayOf(become(0, 1, 'candidate', 2), become(1, 2, 'candidate', 3), become(2, 3, 'candidate', 2));
  expect(replay.measurements.series('elections', startMs, startMs + 999).summary).toBe(2);
});
