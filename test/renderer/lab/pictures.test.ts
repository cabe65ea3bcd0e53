import { describe, expect, it } from 'vitest';
import { stageEn } from '../../../renderer/i18n/en/stage.ts';
import { labEn } from '../../../renderer/i18n/en/lab.ts';
import { arrowOf, distanceTo, lanesOf } from '../../../renderer/lab/time/diagram-layout.ts';
import { memberFacts } from '../../../renderer/lab/inspector/facts.ts';
import { namedMembers } from '../../../renderer/lab/time/lanes.ts';
import { cellWidthFor, conflictingIndexes, logRows } from '../../../renderer/lab/logs/log-rows.ts';
import { centreOf, labelHeight, layOutFlatRing, layOutRing, roleHeight } from '../../../renderer/lab/ring-layout.ts';
import { tallyOf } from '../../../renderer/lab/ring/tally.ts';
import type { MemberView, PastMessage } from '../../../src/simulation/lab/view/view.ts';

const range = (length: number): number[] => Array.from({ length }, (_, number) => number);

/** A follower in a group of three, whose log has entries of these terms. */
function member(terms: readonly number[], changes: Partial<MemberView> = {}): MemberView {
  return {
    power: 'on',
    disk: 'normal',
    role: 'follower',
    term: terms.at(-1) ?? 0,
    leader: null,
    votedFor: null,
    votes: [],
    electionTimer: null,
    commitIndex: 1,
    lastIndex: terms.length,
    durableIndex: terms.length,
    snapshotIndex: 0,
    log: terms.map((term, position) => ({ index: position + 1, term, kind: 'command', text: '' })),
    group: { voters: [0, 1, 2], votersOutgoing: [], learners: [] },
    ...changes,
  };
}

describe('the tally in the ring', () => {
  it('counts the old and new voters of a joint configuration separately', () => {
    const group = { voters: [0, 1, 2, 3, 4], votersOutgoing: [0, 1, 2], learners: [] };
    const members = [
      member([1, 2], { role: 'leader', group }),
      member([1]),
      member([1, 1]),
      member([1, 2]),
      member([1, 2]),
    ];
    expect(tallyOf(members)).toEqual({
      type: 'stored',
      index: 2,
      share: { count: 3, voters: 5 },
      old: { count: 1, voters: 3 },
    });
  });

  it("shows a later term's election even while an old leader remains, but ignores pre-votes", () => {
    const beside = (role: MemberView['role']) =>
      tallyOf([member([1], { role: 'leader' }), member([1], { role, term: 2, votes: [1] }), member([1])])?.type;
    expect([beside('candidate'), beside('pre-candidate')]).toEqual(['votes', 'committed']);
  });
});

describe('the logs', () => {
  it('flag an index only if members have committed different entries there', () => {
    const members = [member([1, 2, 2], { commitIndex: 3 }), member([1, 3, 3], { commitIndex: 2 })];
    expect([...conflictingIndexes(members)]).toEqual([2]);
  });

  it('show all twelve columns of figure 7 in a small pane, and scroll longer logs', () => {
    expect(12 * cellWidthFor(12, 330, true)).toBeLessThanOrEqual(330);
    expect(cellWidthFor(40, 330, true)).toBeGreaterThan(40);
  });

  it('collapse a large group into one row for the leader and one per distinct log', () => {
    const members = range(40).map((number) =>
      member(number === 7 ? [1] : [1, 2], number === 5 ? { role: 'leader' } : {}),
    );
    expect(logRows(members).map((row) => [row.members[0], row.members.length])).toEqual([
      [5, 1],
      [0, 38],
      [7, 1],
    ]);
  });
});

describe('the ring', () => {
  const sizes = [
    [345, 355],
    [345, 400],
    [600, 355],
  ] as const;

  it.each(sizes)('keeps the labels of up to nine laptops apart and inside %i × %i pixels', (width, height) => {
    for (const count of range(9).map((number) => number + 1)) {
      const ring = layOutRing(count, width, height);
      const { seats, radius } = ring;
      const labels = seats.map(({ x, y, label }) => {
        if (label.type !== 'lines') throw new Error('A small group has labels with two lines.');
        return { left: x + label.x - label.width / 2, top: y + label.y, width: label.width, height: labelHeight };
      });
      for (const label of labels) {
        const { left, top } = label;
        const covers = (x: number, y: number, margin: number): boolean =>
          Math.hypot(Math.max(left - x, 0, x - left - label.width), Math.max(top - y, 0, y - top - labelHeight)) <
          margin;
        const overlaps = labels.filter(
          (other) =>
            Math.abs(other.top - top) < labelHeight &&
            other.left < left + label.width &&
            left < other.left + other.width,
        );
        expect(overlaps, `${count} laptops`).toEqual([label]);
        expect(
          seats.filter(({ x, y }) => covers(x, y, radius)),
          `${count} laptops`,
        ).toEqual([]);
        expect(Math.max(-left, left + label.width)).toBeLessThanOrEqual(width / 2 + 0.01);
        expect(centreOf(ring, height) + top).toBeGreaterThan(-0.01);
        expect(centreOf(ring, height) + top + labelHeight).toBeLessThan(height + 0.01);
      }
    }
  });

  it.each([
    [344, 150],
    [272, 150],
    [344, 400],
  ])('keeps up to seven laptops apart and inside %i × %i pixels on a phone', (width, height) => {
    for (const count of range(7).map((number) => number + 1)) {
      const ring = layOutFlatRing(count, width, height);
      for (const { x, y, label } of ring.seats) {
        if (label.type !== 'role') throw new Error('A flat ring has labels with one line.');
        const touching = ring.seats.filter((other) => Math.hypot(other.x - x, other.y - y) < 2 * ring.radius + 5);
        expect(touching, `${count} laptops`).toHaveLength(1);
        expect(Math.abs(x) + ring.radius).toBeLessThan(width / 2);
        expect(centreOf(ring, height) + y + label.y).toBeGreaterThan(0);
        expect(centreOf(ring, height) + y + label.y + roleHeight).toBeLessThan(height);
      }
    }
  });

  it.each([
    [400, 400, 17],
    [535, 360, 19],
  ])('leaves room for the name of each of 40 laptops in %i × %i pixels', (width, height, room) => {
    const { seats, radius } = layOutRing(40, width, height);
    const gaps = seats.map(({ x, y }, seat) => Math.hypot(x - seats.at(seat - 1)!.x, y - seats.at(seat - 1)!.y));
    expect(Math.min(...gaps)).toBeGreaterThan(Math.max(room, 2 * radius));
  });
});

describe('the diagram', () => {
  const lanes = lanesOf(2, [0, 1], 0, 200);
  const sent = { id: 1, from: 0, to: 1, kind: 'entries', term: 1, index: 1, sentAtMs: 0, arrivesAtMs: 20 } as const;
  const tipAt = (atMs: number, end: PastMessage['end']) => {
    const { to, state } = arrowOf({ ...sent, fate: 'arrives', end }, atMs, (ms) => ms, lanes);
    return [to.x, to.y, state];
  };

  it('draws a message only as far as it has travelled, and stops a lost one short of its receiver', () => {
    expect(tipAt(10, null)).toEqual([10, 100, 'under-way']);
    expect(tipAt(30, { atMs: 5, outcome: 'stale-term' })).toEqual([5, 150, 'arrived']);
    expect(tipAt(30, { atMs: 5, outcome: 'lost' })).toEqual([5, 92, 'lost']);
  });

  it('draws instantaneous messages to two followers, and their responses, without overlap', () => {
    const three = lanesOf(3, [0, 1, 2], 0, 300);
    const instant = (from: number, to: number, kind: PastMessage['kind']) =>
      arrowOf({ ...sent, from, to, kind, arrivesAtMs: 0, fate: 'arrives', end: null }, 1, (ms) => ms, three);
    const far = instant(0, 2, 'entries');
    expect(distanceTo(far, instant(0, 1, 'entries').to)).toBeGreaterThan(12);
    expect(distanceTo(instant(2, 0, 'stored'), { x: far.bow, y: 150 })).toBeGreaterThan(24);
  });

  it('has a lane for each of 40 laptops, and labels the leader even if many have since gone offline', () => {
    const away = range(30).map((number) => ({ member: number, state: 'off', term: 1, fromMs: 9, toMs: 10 }) as const);
    const named = namedMembers(40, [{ member: 33, state: 'leader', term: 1, fromMs: 0, toMs: 10 }, ...away]);
    expect(named).toContain(33);
    expect(new Set(lanesOf(40, named, 0, 400).map(({ y }) => y)).size).toBe(40);
  });
});

describe('the inspector', () => {
  const namesOf = (shown: MemberView) => memberFacts(shown, labEn, stageEn.facts).map(({ name }) => name);

  it('states only what is known about a real member', () => {
    expect(namesOf(member([]))).toEqual([]);
    expect(namesOf(member([], { term: 3 }))).toEqual(['currentTerm', 'Group']);
    expect(namesOf(member([3]))).toEqual(['currentTerm', 'votedFor', 'commitIndex', 'Group']);
  });
});
