import { describe, expect, it } from 'vitest';
import { isQuorum, quorumsIntersect } from '../../src/simulation/invariants/quorums.ts';
import { memberName, memberNumber } from '../../src/simulation/members/member.ts';
import { Random } from '../../src/simulation/shared/random.ts';
import type { Configuration, MemberId } from '../../src/raft/types.ts';

const first = (count: number): MemberId[] => Array.from({ length: count }, (_, number) => memberName(number));
const configuration = (voters: MemberId[], votersOutgoing: MemberId[] = []): Configuration => ({
  voters,
  votersOutgoing,
  learners: [],
  demoted: [],
});

describe('The quorum intersection check', () => {
  it('has the same result as trying every subset of the members', () => {
    const random = new Random(1);
    const some = (): MemberId[] => first(6).filter(() => random.chance(0.7));
    const draw = (): Configuration => configuration(some(), random.chance(0.5) ? some() : []);
    for (let turn = 0; turn < 300; turn += 1) {
      const a = draw();
      const b = draw();
      const separates = (subset: number): boolean => {
        const isIn = (id: MemberId): boolean => ((subset >>> memberNumber(id)) & 1) === 1;
        return isQuorum(a, isIn) && isQuorum(b, (id) => !isIn(id));
      };
      const subsets = Array.from({ length: 2 ** 6 }, (_, subset) => subset);
      expect(quorumsIntersect(a, b), JSON.stringify([a, b])).toBe(!subsets.some(separates));
    }
  });

  it('lets 40 voters drop one in a single step, but requires a joint configuration to drop many', () => {
    const all = configuration(first(40));
    expect(quorumsIntersect(all, configuration(first(39)))).toBe(true);
    expect(quorumsIntersect(all, configuration(first(20)))).toBe(false);
    expect(quorumsIntersect(all, configuration(first(20), first(40)))).toBe(true);
  });
});
