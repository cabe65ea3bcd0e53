import { describe, expect, it } from 'vitest';
import { en } from '../../../../renderer/i18n/en/index.ts';
import { entryLabel } from '../../../../renderer/screens/raft/entry-label.ts';
import type { LogLine, TraceLine } from '../../../../src/api/contract.ts';
import { idOf, line, role, startMs, states } from './example-trace.ts';
import { PanelWindow } from './panel-window.ts';

const ana = 0;
const bo = 1;
const chen = 2;
const t = en.live.panel;

const appended = (ms: number, index: number): TraceLine =>
  line(ana, ms, { type: 'appended', from: index, to: index, term: 1, kind: 'command' });
const stored = (ms: number, index: number): TraceLine => line(ana, ms, { type: 'stored', index, tookMs: 1 });
const committed = (ms: number, index: number): TraceLine => line(ana, ms, { type: 'committed', index });
/** The acknowledgement leaves half a millisecond before it arrives. */
const acknowledged = (ms: number, index: number, follower: number): TraceLine[] => [
  line(follower, ms - 0.5, { type: 'sent', id: index, to: idOf(ana), kind: 'stored', term: 1, index }),
  line(ana, ms, { type: 'received', id: index, from: idOf(follower) }),
];
/** Bo completes the majority, and Chen responds after the commit. */
const usualCommit = (ms: number, index: number): TraceLine[] => [
  appended(ms, index),
  stored(ms + 1, index),
  ...acknowledged(ms + 2.5, index, bo),
  committed(ms + 3, index),
  ...acknowledged(ms + 4, index, chen),
];

const edit = (inserted: string, deletedLength = 0): LogLine['what'] => ({
  type: 'edit-note',
  note: 'n',
  title: 'Plan',
  inserted,
  deletedLength,
});

/** Adds the events with which the followers keep up with Ana, who leads a group with one committed entry. */
function traceOf(lines: readonly TraceLine[], start = states(3, 0, ana, 1)): TraceLine[] {
  const followed = lines
    .filter(({ member, event }) => member === idOf(ana) && (event.type === 'appended' || event.type === 'committed'))
    .flatMap(({ atMs, event }) => [bo, chen].map((follower) => line(follower, atMs - startMs + 0.25, event)));
  return [...start, ...lines, ...followed];
}

/** Returns the last index, the commit index and the sentence of each frame. */
function framesOf(window: PanelWindow, toMs = 20_000): string[] {
  return window.watch(0, toMs, (ms) => {
    const { newestFirst, commitIndex } = window.frameAt(ms).state;
    return `${newestFirst[0]!.index}/${commitIndex} ${window.sentenceAt(ms)}`.trim();
  });
}

const bosFrames = (...lines: TraceLine[]): string[] => framesOf(new PanelWindow(bo, traceOf(lines)));
/** Someone types a character every 200 ms for 20 seconds. */
const typing = Array.from({ length: 100 }, (_, key) => usualCommit(10 + 200 * key, 2 + key)).flat();

describe('slow motion', () => {
  it('shows a commit one step at a time with the real times', () => {
    expect(bosFrames(...usualCommit(10, 2))).toEqual([
      '1/1',
      '2/1 Ana appended entry 2, not committed yet',
      '2/1 Ana wrote it to disk after 1 ms (1 of 3)',
      '2/1 Bo acknowledged it after 2.5 ms (2 of 3)',
      '2/2 entry 2 committed on 2 of 3 after 3 ms',
    ]);
  });

  it("keeps the order of the trace if the followers are faster than the leader's disk", () => {
    const acknowledgements = [...acknowledged(12, 2, chen), ...acknowledged(13, 2, bo)];
    expect(bosFrames(appended(10, 2), ...acknowledgements, committed(13.5, 2), stored(40, 2)).slice(2)).toEqual([
      '2/1 Chen acknowledged it after 2 ms (1 of 3)',
      '2/1 Bo acknowledged it after 3 ms (2 of 3)',
      '2/2 entry 2 committed on 2 of 3 after 3.5 ms',
    ]);
  });

  it('is not interrupted by a follower that briefly loses contact with its leader', () => {
    const asks = line(chen, 700, { type: 'role', role: 'pre-candidate', term: 1, leader: null });
    const follows = line(chen, 800, role(chen, ana, 1));
    expect(bosFrames(...usualCommit(10, 2), asks, follows)).toEqual(bosFrames(...usualCommit(10, 2)));
  });

  it('leaves an entry without a majority uncommitted, and continues when an acknowledgement arrives', () => {
    const late = [...acknowledged(9_010, 2, chen), committed(9_011, 2)];
    const window = new PanelWindow(bo, traceOf([appended(10, 2), stored(11, 2), ...late]));
    expect(framesOf(window, 9_000).at(-1)).toBe('2/1 Ana wrote it to disk after 1 ms (1 of 3)');
    expect(framesOf(window).at(-1)).toBe('2/2 entry 2 committed on 2 of 3 after 9,001 ms');
  });

  it('finishes the replay when typing outruns it, and then skips to the newest entry', () => {
    const burst = Array.from({ length: 39 }, (_, key) => usualCommit(10 + 10 * key, 2 + key));
    expect(bosFrames(...burst.flat()).slice(4, 6)).toEqual([
      '2/2 entry 2 committed on 2 of 3 after 3 ms',
      '40/39 Ana appended entry 40, not committed yet',
    ]);
  });

  it('never moves the commit bar back for an entry that was appended before the previous commit', () => {
    const frames = bosFrames(
      appended(10, 2),
      appended(11, 3),
      stored(12, 3),
      ...acknowledged(13, 2, bo),
      committed(14, 2),
    );
    expect(frames).toContain('3/2 Ana appended entry 3, not committed yet');
  });

  it.each([
    ['lacks the acknowledgement that committed it', [appended(10, 2), stored(11, 2), committed(13, 2)]],
    ['was reported late by a large group', [appended(10, 2), stored(10.001, 2), committed(10.002, 2)]],
  ])('does not replay an entry that %s', (_, trace) => {
    expect(bosFrames(...trace)).toEqual(['1/1', '2/2']);
  });

  it('does not count the acknowledgement of a learner', () => {
    const dee = 3;
    const group = { voters: [ana, bo, chen].map(idOf), learners: [idOf(dee)] };
    const withLearner = states(4, 0, ana, 1).map((each) => ({ ...each, event: { ...each.event, ...group } }));
    const trace = traceOf([appended(10, 2), ...acknowledged(11, 2, dee), stored(12, 2)], withLearner);
    expect(framesOf(new PanelWindow(bo, trace, { members: 4 })).at(-1)).toBe(
      '2/1 Ana wrote it to disk after 2 ms (1 of 3)',
    );
    expect(new PanelWindow(dee, trace, { members: 4 }).frameAt(5).state.role).toBe('learner');
  });

  it('drops the sentence about an entry that a new leader has replaced', () => {
    const replaced = [
      line(bo, 9_000, role(bo, chen, 1)),
      line(bo, 9_001, { type: 'truncated', from: 2 }),
      line(bo, 9_002, { type: 'appended', from: 2, to: 2, term: 2, kind: 'no-op' }),
    ];
    expect(bosFrames(appended(10, 2), stored(11, 2), ...replaced).slice(-2)).toEqual([
      '2/1 Ana wrote it to disk after 1 ms (1 of 3)',
      '2/1',
    ]);
  });
});

describe('windows side by side', () => {
  const shown = (window: PanelWindow, fromMs: number): string[] =>
    window.watch(fromMs, 30_000, (ms) => `${ms} ${window.frameAt(ms).state.commitIndex} ${window.sentenceAt(ms)}`);
  const leader = new PanelWindow(ana, traceOf(typing));

  it('show the same step and commit index while someone types, whatever their clocks say', () => {
    expect(shown(new PanelWindow(bo, traceOf(typing), { aheadMs: 61_234 }), 0)).toEqual(shown(leader, 0));
    expect(framesOf(leader, 30_000).at(-1)).toBe('101/101 entry 101 committed on 2 of 3 after 3 ms');
  });

  it('fall into step if one starts watching in the middle of a sentence', () => {
    const log = { commitIndex: 23, lastIndex: 23, log: [{ from: 1, to: 23, term: 1, kind: 'command' }] } as const;
    const start = states(3, 4_300, ana, 1).map((each) => ({ ...each, event: { ...each.event, ...log } }));
    const rest = typing.filter(({ atMs }) => atMs > startMs + 4_300);
    expect(shown(new PanelWindow(bo, traceOf(rest, start)), 10_500)).toEqual(shown(leader, 10_500));
  });
});

it('every box of the Raft panel says what it holds', () => {
  const joins = { change: 'add-learner', because: null, member: idOf(bo), memberName: 'Bo' } as const;
  const entries: LogLine['what'][] = [
    edit('Hi'),
    edit(' '),
    edit('', 3),
    edit(''),
    { type: 'no-op' },
    { type: 'invites' },
    { type: 'create-note', note: 'n', title: 'Plan' },
    { type: 'configuration', changes: [joins], joint: null },
    { type: 'configuration', changes: [joins, joins], joint: 'begins' },
  ];
  expect(entries.map((what) => entryLabel(t, what)).join()).toBe('Hi,␣,−3,edit,★ no-op,invite,new note,+ Bo,joint');
});
