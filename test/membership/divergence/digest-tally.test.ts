import { describe, expect, it } from 'vitest';
import { DigestTally } from '../../../src/membership/divergence/digest-tally.ts';
import { asMemberId, type Configuration } from '../../../src/raft/types.ts';

const [a, b, c, d] = ['a', 'b', 'c', 'd'].map(asMemberId) as [
  ReturnType<typeof asMemberId>,
  ...ReturnType<typeof asMemberId>[],
];
const votersOf = (...voters: (typeof a)[]): Configuration => ({
  voters,
  learners: [d!],
  votersOutgoing: [],
  demoted: [],
});
const three = votersOf(a, b!, c!);

describe('DigestTally', () => {
  it('the digest reported by a majority of voters wins, whatever the order of reports', () => {
    const tally = new DigestTally();
    tally.report(a, 'wrong');
    tally.report(d!, 'wrong'); // a learner does not count
    expect(tally.verdict(three)).toEqual({ type: 'open' });
    tally.report(b!, 'right');
    expect(tally.verdict(three)).toEqual({ type: 'open' });
    expect(tally.differs).toBe(true);
    tally.report(c!, 'right');
    expect(tally.verdict(three)).toEqual({ type: 'agreed', digest: 'right' });
  });

  it('a comparison is disputed once no digest can still reach a majority', () => {
    const two = new DigestTally();
    two.report(a, 'one');
    expect(two.verdict(votersOf(a, b!))).toEqual({ type: 'open' });
    two.report(b!, 'other');
    expect(two.verdict(votersOf(a, b!))).toEqual({ type: 'disputed' });
    const all = new DigestTally();
    for (const [member, digest] of [
      [a, '1'],
      [b!, '2'],
      [c!, '3'],
    ] as const)
      all.report(member, digest);
    expect(all.verdict(three)).toEqual({ type: 'disputed' });
  });

  it('a later report does not change the verdict', () => {
    const tally = new DigestTally();
    for (const member of [a, b!]) tally.report(member, 'right');
    expect(tally.verdict(votersOf(a, b!))).toEqual({ type: 'agreed', digest: 'right' });
    tally.report(b!, 'wrong');
    expect(tally.verdict(votersOf(a, b!))).toEqual({ type: 'agreed', digest: 'right' });
  });

  it('a joint configuration needs both majorities', () => {
    const joint: Configuration = { voters: [a, b!, c!], votersOutgoing: [a, d!], learners: [], demoted: [] };
    const tally = new DigestTally();
    for (const member of [a, b!]) tally.report(member, 'right');
    expect(tally.verdict(joint)).toEqual({ type: 'open' });
    tally.report(d!, 'right');
    expect(tally.verdict(joint)).toMatchObject({ type: 'agreed' });
  });
});
