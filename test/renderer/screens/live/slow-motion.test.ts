import { describe, expect, it } from 'vitest';
import { en } from '../../../../renderer/i18n/en/index.ts';
import { commitSentence } from '../../../../renderer/screens/live/panel/commit-sentence.ts';
import { entryLabel } from '../../../../renderer/screens/live/panel/entry-label.ts';
import { commitIndexOf, SlowMotion, stepMs } from '../../../../renderer/screens/live/panel/slow-motion.ts';
import { Recording } from '../../../../renderer/screens/live/replay/recording.ts';
import type { LogLine, TraceLine } from '../../../../src/api/contract.ts';
import { idOf, laptops, line, role, states } from './example-trace.ts';

const [ana, bo, chen] = [0, 1, 2];
const traceWaitMs = 1_500;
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

/** Bo's panel in a group that Ana leads, with one committed entry. */
class Panel {
  readonly #recording: Recording;
  readonly #slowMotion = new SlowMotion(idOf(bo));
  #newestFirst: LogLine[] = [];
  #nowMs = 0;

  constructor(trace = states(3, 0, ana, 1), members = 3) {
    this.#recording = new Recording(laptops(members), trace);
    this.log(1);
    this.after(0);
  }

  log(index: number, { by = ana, term = 1, isCommitted = true } = {}): void {
    const entry = { index, term, what: edit('x'), by: { member: idOf(by), name: '' }, committed: isCommitted };
    this.#newestFirst = [entry, ...this.#newestFirst.filter((each) => each.index < index)];
  }

  trace(...lines: TraceLine[]): void {
    this.#recording.add({ lines, isPast: false });
  }

  /** Returns the last index, the commit index and the sentence. */
  after(ms: number): string {
    this.#nowMs += ms;
    const { names, replay } = this.#recording;
    const present = { newestFirst: this.#newestFirst, commits: replay.commits.latest, traceWaitMs };
    const { newestFirst, replayed } = this.#slowMotion.frameAt(this.#nowMs, present);
    const sentence = replayed === null ? '' : commitSentence(t.slowMotion, replayed, (id) => names.get(id)!);
    return `${newestFirst[0]!.index}/${commitIndexOf(newestFirst)} ${sentence}`.trim();
  }

  steps(count: number): string[] {
    return Array.from({ length: count }, () => this.after(stepMs));
  }
}

describe('slow motion', () => {
  it('holds a committed entry back for its trace, and then shows one step at a time with the real times', () => {
    const panel = new Panel();
    panel.log(2);
    expect(panel.after(100)).toBe('1/1');
    panel.trace(...usualCommit(10, 2));
    expect(panel.after(100)).toBe('2/1 Ana appended entry 2, not committed yet');
    expect(panel.after(stepMs - 1)).toBe('2/1 Ana appended entry 2, not committed yet');
    expect(panel.steps(3)).toEqual([
      '2/1 Ana wrote it to disk after 1 ms (1 of 3)',
      '2/1 Bo acknowledged it after 2.5 ms (2 of 3)',
      '2/2 entry 2 committed on 2 of 3 after 3 ms',
    ]);
    expect(panel.steps(9).at(-1)).toBe('2/2 entry 2 committed on 2 of 3 after 3 ms');
  });

  it("keeps the order of the trace if the followers are faster than the leader's disk", () => {
    const panel = new Panel();
    panel.log(2);
    panel.trace(appended(10, 2), ...acknowledged(12, 2, chen), ...acknowledged(13, 2, bo), committed(13.5, 2));
    panel.trace(stored(40, 2));
    expect(panel.steps(4).slice(1)).toEqual([
      '2/1 Chen acknowledged it after 2 ms (1 of 3)',
      '2/1 Bo acknowledged it after 3 ms (2 of 3)',
      '2/2 entry 2 committed on 2 of 3 after 3.5 ms',
    ]);
  });

  it('leaves an entry without a majority uncommitted, and continues when an acknowledgement arrives', () => {
    const panel = new Panel();
    panel.log(2, { isCommitted: false });
    panel.trace(appended(10, 2), stored(11, 2));
    expect(panel.steps(9).at(-1)).toBe('2/1 Ana wrote it to disk after 1 ms (1 of 3)');
    panel.log(2);
    panel.trace(...acknowledged(5_010, 2, chen), committed(5_011, 2));
    expect(panel.steps(2).at(-1)).toBe('2/2 entry 2 committed on 2 of 3 after 5,001 ms');
  });

  it('shows the entry of a new leader in place of the one that it replaced', () => {
    const panel = new Panel();
    panel.log(2, { isCommitted: false });
    panel.trace(appended(10, 2), stored(11, 2));
    panel.steps(2);
    panel.log(2, { term: 2 });
    panel.trace(line(ana, 900, role(ana, bo, 2)), stored(901, 2), committed(902, 2));
    expect(new Set(panel.steps(4))).toEqual(new Set(['2/1 Ana wrote it to disk after 1 ms (1 of 3)', '2/2']));
  });

  it('finishes the replay when typing outruns it, and then skips to the newest entry', () => {
    const panel = new Panel();
    panel.log(2);
    panel.trace(...usualCommit(10, 2));
    panel.steps(1);
    for (let index = 3; index <= 40; index += 1) {
      panel.log(index);
      panel.trace(...usualCommit(10 * index, index));
    }
    expect(panel.steps(4).slice(2)).toEqual([
      '2/2 entry 2 committed on 2 of 3 after 3 ms',
      '40/39 Ana appended entry 40, not committed yet',
    ]);
  });

  it("replays the user's own edit before a newer one", () => {
    const panel = new Panel();
    panel.log(2, { by: bo });
    panel.log(3);
    panel.trace(...usualCommit(10, 2), ...usualCommit(20, 3));
    expect(panel.after(100)).toBe('2/1 Ana appended entry 2, not committed yet');
  });

  it('never moves the commit bar back for an entry that was appended before the previous commit', () => {
    const panel = new Panel();
    panel.log(2, { by: bo });
    panel.log(3);
    panel.trace(appended(10, 2), appended(11, 3), stored(12, 3), ...acknowledged(13, 2, bo), committed(14, 2));
    expect(panel.steps(5).at(-1)).toBe('3/2 Ana appended entry 3, not committed yet');
  });

  it.each([
    ['has no trace', []],
    ['lacks the acknowledgement that committed it', [appended(10, 2), stored(11, 2), committed(13, 2)]],
    ['was reported late by a large group', [appended(10, 2), stored(10.001, 2), ...acknowledged(12, 2, bo)]],
  ])('skips an entry that %s', (_, trace) => {
    const panel = new Panel();
    panel.log(2);
    panel.trace(...trace);
    expect([panel.after(0), panel.after(traceWaitMs - 1), panel.after(1)]).toEqual(['1/1', '1/1', '2/2']);
  });

  it('does not count the acknowledgement of a learner', () => {
    const dee = 3;
    const group = { voters: [ana, bo, chen].map(idOf), learners: [idOf(dee)] };
    const withLearner = states(4, 0, ana, 1).map((each) => ({ ...each, event: { ...each.event, ...group } }));
    const panel = new Panel(withLearner, 4);
    panel.log(2);
    panel.trace(appended(10, 2), ...acknowledged(11, 2, dee), stored(12, 2));
    expect(panel.steps(2).at(-1)).toBe('2/1 Ana wrote it to disk after 2 ms (1 of 3)');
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
