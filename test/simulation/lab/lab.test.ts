import { describe, expect, it } from 'vitest';
import { Raft, limits, recoverFromLostMajority } from '../../../src/raft/raft.ts';
import { globalActions, linkActions, memberActions, messageActions } from '../../../src/simulation/lab/actions.ts';
import { Lab } from '../../../src/simulation/lab/lab.ts';
import { allExtensions, decodeMoment, encodeMoment, noExtensions } from '../../../src/simulation/lab/moment.ts';
import { leaderIn } from '../../../src/simulation/lab/view/view.ts';
import { Random } from '../../../src/simulation/shared/random.ts';
import { drawAction } from './random-actions.ts';
import type { LabEvent } from '../../../src/simulation/lab/view/view.ts';

const core = { Raft, limits, recoverFromLostMajority };

/** Five members, led by member 0. */
function ledLab(): Lab {
  const lab = new Lab(core, { seed: 2, members: 5, actions: [], atMs: 0 });
  lab.act({ type: 'time-out', member: 0 });
  lab.advance(200);
  expect(leaderIn(lab.view())).toBe(0);
  return lab;
}

const typesAfter = (lab: Lab, ms: number): LabEvent['type'][] => lab.events(ms).map(({ type }) => type);

describe('The lab', () => {
  it('reproduces any moment from a short string, whatever the user did', () => {
    const possible = new Set<string>();
    for (let seed = 1; seed <= 12; seed += 1) {
      const random = new Random(seed);
      const options = seed % 3 === 0 ? ({ extensions: noExtensions, takesSnapshots: true } as const) : {};
      const lab = new Lab(core, { seed, members: random.pick([3, 5, 7, 9]), ...options, actions: [], atMs: 0 });
      for (let turn = 0; turn < 80; turn += 1) {
        lab.advance(lab.nowMs + random.mostlySmall(0, 400));
        const action = drawAction(random, lab.view());
        if (lab.act(action)) possible.add(action.type);
      }
      expect(lab.view().broken, `seed ${seed}`).toBe(null);
      for (const atMs of [lab.nowMs, lab.nowMs * 0.6]) {
        const moment = decodeMoment(encodeMoment(lab.moment(atMs)));
        expect(new Lab(core, moment!).view()).toEqual(lab.view(moment!.atMs));
      }
    }
    const all = [...memberActions, 'write', ...linkActions, ...messageActions, ...globalActions];
    expect(all.filter((type) => !possible.has(type))).toEqual([]);
  });

  it('narrates how the others replace a leader that lost power', () => {
    const lab = ledLab();
    lab.act({ type: 'stop', member: 0 });
    lab.advance(700);
    expect(typesAfter(lab, 200)).toEqual(['pre-vote', 'campaign', 'elected']);
    const leader = leaderIn(lab.view());
    expect(lab.view().event).toMatchObject({ type: 'elected', member: leader, term: 3, votes: 3, voters: 5 });
    const periods = lab.timeline().periods.filter(({ state }) => state === 'leader');
    expect(periods.map(({ member, term }) => [member, term])).toEqual([
      [0, 2],
      [leader, 3],
    ]);
  });

  it('lets the user rewind and act differently', () => {
    const lab = ledLab();
    lab.act({ type: 'stop', member: 0 });
    lab.advance(700);
    const earlier = lab.rewound(190);
    earlier.act({ type: 'write', member: 2, text: 'bread' });
    earlier.advance(700);
    expect(leaderIn(earlier.view())).toBe(0);
    expect(earlier.view().event).toMatchObject({ type: 'committed', text: 'bread', stored: 3 });
  });

  it('does not elect a member that times out while the others still hear the leader', () => {
    const lab = ledLab();
    lab.act({ type: 'time-out', member: 3 });
    lab.advance(700);
    expect(typesAfter(lab, 200)).toEqual(['pre-vote', 'pre-vote-failed']);
    expect(lab.view().members.map(({ term, leader }) => [term, leader])).toEqual(Array(5).fill([2, 0]));
  });

  it('splits the vote if members time out together', () => {
    const lab = ledLab();
    lab.act({ type: 'stop', member: 0 });
    lab.act({ type: 'align-timers' });
    lab.advance(700);
    expect(lab.events(200)).toContainEqual(expect.objectContaining({ type: 'not-elected', candidates: [1, 2, 3, 4] }));
    expect(typesAfter(lab, 200).filter((type) => type === 'not-elected')).toHaveLength(1);
    expect(leaderIn(lab.view())).not.toBe(null);
  });

  it('commits an entry again after a partition rolled it back', () => {
    const lab = ledLab();
    for (const to of [2, 3, 4]) for (const from of [0, 1]) lab.act({ type: 'cut', from, to });
    lab.act({ type: 'write', member: 0, text: 'two stoves' });
    lab.advance(800);
    lab.act({ type: 'write', member: leaderIn(lab.view())!, text: 'one stove' });
    lab.advance(1000);
    lab.act({ type: 'heal-all' });
    lab.advance(2500);
    expect(lab.events(1000)).toContainEqual(
      expect.objectContaining({ type: 'rolled-back', member: 0, texts: ['two stoves'] }),
    );
    const texts = lab.view().members.map(({ log }) => log.flatMap(({ text }) => (text === '' ? [] : [text])));
    expect(texts).toEqual(Array(5).fill(['one stove', 'two stoves']));
  });

  it('reports no split vote in a term that one of the candidates wins', () => {
    const actions =
      'time-out,0@1;write,0,rope@150;write,1,map@200;write,2,bread@250;stop,0@1055;align-timers@1055;start,0@1515;stop,2@1650;spread-timers@1664';
    const events = new Lab(core, decodeMoment(`5;2;2100;${actions}`)!).events(1664);
    const { term } = events.find((event) => event.type === 'elected')!;
    expect(events.filter((event) => event.type === 'not-elected' && event.term === term)).toMatchObject([
      { candidates: { length: 1 } },
    ]);
  });

  it("shows a command's path from the client to each state machine, and the fields of its messages", () => {
    const lab = ledLab();
    lab.act({ type: 'write', member: 0, text: 'tea' });
    const { requests, messages, members } = lab.view();
    expect(requests).toMatchObject([{ state: 'waiting', text: 'tea' }]);
    expect(members[0]!.peers![0]).toEqual({ member: 1, nextIndex: 4, matchIndex: 2 });
    const sent = messages.find(({ kind }) => kind === 'entries')!;
    expect(sent.rpc!.fields).toMatchObject([
      { name: 'term', value: 2 },
      { name: 'leaderId', member: 0 },
      { name: 'prevLogIndex', value: 2 },
      { name: 'prevLogTerm', value: 2 },
      { name: 'entries', entries: [{ index: 3, text: 'tea' }] },
      { name: 'leaderCommit', value: 2 },
    ]);
    lab.advance(300);
    expect(lab.messagesBetween(200, 300).find(({ id }) => id === sent.id)?.end?.outcome).toBe('entries-accepted');
    expect(lab.view().requests).toMatchObject([{ state: 'answered', index: 3 }]);
    expect(lab.view().members.map(({ applied }) => applied)).toEqual(Array(5).fill(['tea']));
  });

  it('restores the state machine from a snapshot that a member took by itself', () => {
    const words = Array.from('abcdefghij');
    const writes = words.map((text) => `write,0,${text}@150`).join(';');
    const lab = new Lab(core, decodeMoment(`snapshots;3;2;500;time-out,0@1;${writes};stop,1@400;start,1@410`)!);
    expect(lab.view(405).members[1]).toMatchObject({
      applied: [],
      snapshot: { lastTerm: 2, group: { voters: [0, 1, 2] } },
    });
    expect(lab.view().members[1]!.applied).toEqual(words);
  });

  it('delivers a held message only on request', () => {
    const lab = ledLab();
    lab.act({ type: 'write', member: 1, text: 'bread' });
    const command = (): number => lab.view().messages.find(({ kind }) => kind === 'command')?.id ?? -1;
    while (command() === -1) lab.step();
    expect(lab.act({ type: 'hold', message: command() })).toBe(true);
    lab.advance(230);
    expect(lab.view().messages.find(({ id }) => id === command())?.fate).toBe('held');
    expect(typesAfter(lab, 200)).not.toContain('appended');
    expect(lab.act({ type: 'deliver', message: command() })).toBe(true);
    expect(typesAfter(lab, 200)).toContain('appended');
    expect(command()).toBe(-1);
  });
});

describe('A link to a lab moment', () => {
  it.each([
    '',
    '5;7',
    '0;7;100',
    '10;7;100',
    '5;7;100;explode,1@5',
    '5;7;100;stop,A@5',
    '5;7;100;stop,1@101',
    '5;7;100;stop,1@50;start,1@40',
    '5;7;100;stop,1,2@50',
    '5;7;100;cut,1@50',
    '5;7;100;write,1,%E0@50',
    `5;7;100;write,1,${'x'.repeat(41)}@50`,
    '5;7;99999999999',
    'paper,magic;5;7;100',
    'figure-7;5;7;100',
  ])('is rejected if it is invalid: %s', (text) => {
    expect(decodeMoment(text)).toBe(null);
  });

  it('replays a format version 2 link exactly as its release did', () => {
    const actions =
      'time-out,0@1;write,1,rope@150;hold,45@150;stop,0@180;lossy-link,1,2@300;write,2,map@400;start,0@700;erase,3@900;take-snapshot,1@1200';
    const events = new Lab(core, decodeMoment(`5;16;1600;${actions}`)!).events(-1);
    const times = events.filter(({ type }) => type === 'elected' || type === 'snapshot-taken').map(({ atMs }) => atMs);
    expect(times).toEqual([63.04151061455719, 476.3284207356535, 1213.1329860165715]);
  });

  it("preserves the lab's options", () => {
    const extensions = { ...allExtensions, preVote: false };
    const moment = {
      bug: 'old-commit',
      figure: 'figure-8',
      takesSnapshots: true,
      extensions,
      seed: 7,
      members: 5,
      actions: [],
      atMs: 0,
    } as const;
    expect(decodeMoment(encodeMoment(moment))).toEqual(moment);
  });

  it('is rejected if it is too long', () => {
    const ofActions = (count: number): string => `5;7;100${';stop,1@5'.repeat(count)}`;
    expect(decodeMoment(ofActions(10_000))?.actions).toHaveLength(10_000);
    expect(decodeMoment(ofActions(10_001))).toBe(null);
  });

  it('preserves text in any language', () => {
    const action = { type: 'write', member: 1, text: '带上帐篷; 2@3,4' } as const;
    const moment = { seed: 7, members: 5, actions: [{ atMs: 50, action }], atMs: 100 };
    expect(decodeMoment(encodeMoment(moment))).toEqual(moment);
    const halfEmoji = { ...moment, actions: [{ atMs: 50, action: { ...action, text: '🏕️'.slice(0, 1) } }] };
    expect(decodeMoment(encodeMoment(halfEmoji))).not.toBe(null);
  });
});
