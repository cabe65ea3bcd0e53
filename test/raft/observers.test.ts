import { describe, expect, it } from 'vitest';
import { applyConfigurationChanges, spareVotes } from '../../src/raft/configuration.ts';
import { asLogIndex, asRequestId, asTerm, type ConfigurationChange, type MessageBody } from '../../src/raft/types.ts';
import { A, B, C, D, TestMember, appendRequest, changesOf, configurationOf } from './support/test-member.ts';

const addObserver: ConfigurationChange = { type: 'add-learner', member: D, isObserver: true };
const withObserver = { ...configurationOf([A, B, C], [D]), observers: [D] };
const request = asRequestId(7);
const refused = { type: 'refused', reason: 'observer' };

/** Returns a leader of A, B and C whose observer D has the whole log. */
function leaderWithObserver(): TestMember {
  const leader = TestMember.settledLeader();
  leader.requestChange([addObserver]);
  for (const member of [B, D, D]) leader.accept(member, 3);
  leader.clear();
  return leader;
}

function ask(leader: TestMember, changes: readonly ConfigurationChange[]): MessageBody[] {
  leader.receive(D, { type: 'change-request', term: leader.status.term, request, changes });
  return leader.sentOf('change-response', D);
}

describe('An observer', () => {
  it('remains a learner even once it has caught up, or if a user demotes or promotes it', () => {
    const leader = leaderWithObserver();
    leader.requestChange(changesOf('demote', D), 2);
    leader.requestChange(changesOf('promote', D), 3);
    expect(leader.settled.slice(-2)).toMatchObject([{ outcome: { type: 'already' } }, { outcome: refused }]);
    expect(leader.status.configuration).toEqual(withObserver);
  });

  it('does not count towards the number of voters required by the `keep` policy', () => {
    expect(spareVotes(withObserver)).toBe(spareVotes(configurationOf([A, B, C])));
    expect(spareVotes({ ...configurationOf([A, B], [D]), observers: [D] })).toBe(1);
  });

  it.each<[string, ConfigurationChange[]]>([
    ['remove another member', changesOf('remove', C)],
    ['remove another member together with itself', changesOf('remove', D, C)],
    ['set the voting policy', [{ type: 'set-votes', member: D, votes: 'keep' }]],
  ])('cannot %s', (_what, changes) => {
    const leader = leaderWithObserver();
    expect(ask(leader, changes)).toMatchObject([{ outcome: refused }]);
    expect(leader.status.configuration).toEqual(withObserver);
  });

  it('cannot transfer leadership', () => {
    const leader = leaderWithObserver();
    leader.receive(D, { type: 'transfer-request', term: leader.status.term, request, to: B });
    expect(leader.sentOf('transfer-response', D)).toMatchObject([{ outcome: refused }]);
    expect(leader.status.transferTarget).toBeNull();
  });

  it('can leave, and is no longer an observer if re-added as a learner', () => {
    const leader = leaderWithObserver();
    ask(leader, changesOf('remove', D));
    const { configuration } = leader.status;
    expect(configuration).toStrictEqual(configurationOf([A, B, C]));
    expect(applyConfigurationChanges(configuration, changesOf('add-learner', D))).toStrictEqual(
      configurationOf([A, B, C], [D]),
    );
  });

  it('cannot also be a voter: followers reject such a configuration', () => {
    const follower = new TestMember();
    const configuration = { ...configurationOf([A, B, C, D]), observers: [D] };
    const position = { index: asLogIndex(2), term: asTerm(1) };
    const entry = {
      kind: 'configuration',
      ...position,
      configuration,
      changes: [addObserver],
      requestedBy: B,
    } as const;
    follower.receive(B, appendRequest({ term: 1, previous: [1, 1], entries: [entry] }));
    expect(follower.status.lastIndex).toBe(1);
  });
});
