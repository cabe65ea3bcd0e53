import { gunzipSync, gzipSync } from 'node:zlib';
import { describe, expect, it } from 'vitest';
import { initialState, stateAfter } from '../../../../renderer/screens/raft/replay/cluster-state.ts';
import { liveMembers } from '../../../../renderer/screens/raft/replay/live-view.ts';
import { decodeRecording, encodeRecording } from '../../../../renderer/screens/raft/replay/recording-file.ts';
import { maxLaptops, maxLines, Recording } from '../../../../renderer/screens/raft/replay/recording.ts';
import type { TraceLine } from '../../../../src/api/cluster/trace.ts';
import { exampleTrace, idOf, laptops, line, role, startMs, states } from './example-trace.ts';

const shownAt = ({ replay }: Recording, ms: number) => liveMembers(replay.stateAt(startMs + ms));
const rolesAt = (recording: Recording, ms: number) =>
  shownAt(recording, ms).members.map(({ power, role }) => (power === 'on' ? role : power));
const headlinesOf = ({ replay }: Recording) => replay.story.headlines.map(({ type }) => type);
const lines = exampleTrace(3, 3_000);
const example = new Recording(laptops(3), lines);

describe('a recording', () => {
  it('shows the same state at a given time, regardless of the order of seeks', () => {
    const first = initialState([...example.names.keys()], lines);
    for (const position of [2_999, 0, 255, 256, 257, 1_700, 1_690, 1_710, 511]) {
      const { atMs } = lines[position]!;
      expect(example.replay.stateAt(atMs)).toEqual(lines.filter((each) => each.atMs <= atMs).reduce(stateAfter, first));
    }
  });

  it('measures commit latency, disk latency, elections and commands', () => {
    const series = (['majority', 'disk', 'elections', 'commands'] as const).map((measure) =>
      example.replay.measurements.series(measure, startMs, startMs + 600_000),
    );
    expect(series.map(({ summary }) => summary)).toEqual([3, 1, 9, 1]);
  });

  it('counts commands that were traced together with their commit, but ignores their latency', () => {
    const commands = (from: number, to: number, ms: number, tookMs: number) => [
      line(0, ms, { type: 'appended', from, to, term: 1, kind: 'command' }),
      line(0, ms + tookMs, { type: 'committed', index: to }),
    ];
    const traced = [...states(10, 0, 0, 1), ...commands(2, 10, 100, 8), ...commands(11, 13, 600, 0.002)];
    const { measurements } = new Recording(laptops(10), traced).replay;
    const summaryOf = (measure: 'majority' | 'commands') =>
      measurements.series(measure, startMs, startMs + 999).summary;
    expect([summaryOf('majority'), summaryOf('commands')]).toEqual([8, 12]);
  });

  it.each([
    [9, ['1>0', '0>1', '2>0', '0>2', '2>0']],
    [10, ['2>0', '0>2', '2>0']],
  ])("shows every pre-vote for up to nine laptops, and only the candidate's beyond that: %i", (members, shown) => {
    const send = (from: number, to: number, id: number, kind: 'pre-vote-request' | 'pre-vote' | 'vote-request') => [
      line(from, 2 * id, { type: 'sent', id, to: idOf(to), kind, term: 2, index: 0 }),
      line(to, 2 * id + 1, { type: 'received', id, from: idOf(from) }),
    ];
    const polls = [1, 2].flatMap((asker) => [
      ...send(asker, 0, 2 * asker, 'pre-vote-request'),
      ...send(0, asker, 2 * asker + 1, 'pre-vote'),
    ]);
    const traced = [...states(members, 0, 3, 1), ...polls, ...send(2, 0, 9, 'vote-request')];
    const recording = new Recording(laptops(members), traced);
    const messages = recording.replay.flights.between(startMs, startMs + 99, shownAt(recording, 0).ids);
    expect(messages.map(({ from, to }) => `${from}>${to}`)).toEqual(shown);
  });

  it('shows a slowed-down response after its request, and both at their real times in the slowest replay', () => {
    const kinds = (ms: number, shortestMs: number) =>
      example.replay.flights
        .at(lines[3]!.atMs + ms, shortestMs, shownAt(example, 0))
        .map(({ kind }) => kind)
        .join();
    expect([100, 500, 900].map((ms) => kinds(ms, 400))).toEqual(['entries,entries', 'stored,stored', '']);
    expect([0.9, 1.5, 2.9].map((ms) => kinds(ms, 0.4))).toEqual(['entries,entries', '', 'stored,stored']);
  });

  it("provides each message's real times for the diagram, and its traced fields for the inspector", () => {
    const sentAtMs = lines[3]!.atMs;
    const arrows = example.replay.flights.between(sentAtMs, sentAtMs + 3, shownAt(example, 0).ids);
    expect(arrows.map((each) => [each.from, each.to, each.sentAtMs - sentAtMs, each.arrivesAtMs - sentAtMs])).toEqual([
      [0, 1, 0, 1],
      [0, 2, 0, 1],
      [1, 0, 2, 3],
      [2, 0, 2, 3],
    ]);
    expect(arrows[2]!.rpc!.fields).toMatchObject([{ value: 1 }, { name: 'success', value: true }, { value: 2 }]);
  });

  it('does not call a term a split vote if a second candidate goes on to win it', () => {
    const become = (member: number, ms: number, role: 'candidate' | 'follower' | 'leader') =>
      line(member, ms, { type: 'role', role, term: 2, leader: null });
    const vote = (candidate: number) =>
      line(2, 4, { type: 'vote', term: 2, candidate: idOf(candidate), granted: true, isPreVote: false });
    const splitsOf = (...events: TraceLine[]) =>
      new Recording(laptops(3), [
        ...states(3, 0, 0, 1),
        become(0, 1, 'candidate'),
        become(1, 2, 'candidate'),
        ...events,
      ]).replay.story.events.filter((event) => event.type === 'not-elected' && event.candidates.length > 1);
    expect(splitsOf(become(0, 3, 'follower'), vote(1), become(1, 5, 'leader'))).toEqual([]);
    expect(splitsOf(become(2, 3, 'candidate'))).toMatchObject([{ candidates: [0, 1, 2] }]);
  });

  it('infers from the followers that a member was the leader before it crashed and lost its events', () => {
    const recording = new Recording(laptops(3));
    recording.add({
      isPast: true,
      lines: [line(0, 0, role(0, 2, 1)), line(0, 50, role(0, 0, 2)), line(2, 80, role(2, 0, 2))],
    });
    expect([10, 60, 90].map((ms) => shownAt(recording, ms).members[2]!.term)).toEqual([1, 0, 2]);
    expect(rolesAt(recording, 10)[2]).toBe('leader');
  });

  it('keeps each term that a restarted member led, and does not announce its return when watching begins', () => {
    const past = [line(0, 0, role(0, 2, 1)), line(0, 50, role(0, 0, 2)), line(0, 70, role(0, 2, 3))];
    const recording = new Recording(laptops(3), [...past, line(2, 80, role(2, 0, 4)), ...states(3, 9_000, 0, 4)]);
    const { periods } = recording.replay.timeline(startMs + 9_000);
    expect(periods.filter(({ member }) => member === 2).map(({ term }) => term)).toEqual([1, 3]);
    expect(headlinesOf(recording)).not.toContain('back');
  });

  describe('after this follower was disconnected', () => {
    const cut = [...states(3, 0, 1, 1), line(1, 10, { type: 'lost' }), line(2, 11, { type: 'lost' })];

    it('shows, once reconnected, that the leader carried on', () => {
      const recording = new Recording(laptops(3), cut);
      expect(rolesAt(recording, 5_000)).toEqual(['follower', 'off', 'off']);
      recording.add({ isPast: false, lines: states(3, 20_000, 1, 1).slice(1) });
      expect(rolesAt(recording, 5_000)).toEqual(['follower', 'leader', 'follower']);
      expect(recording.replay.timeline(startMs + 20_000).periods).toMatchObject([{ member: 1, state: 'leader' }]);
    });

    it('shows the old leader only until another one was elected', () => {
      const later = [line(2, 8_000, role(2, 2, 2)), line(1, 9_000, role(1, 2, 2)), ...states(3, 20_000, 2, 2)];
      const recording = new Recording(laptops(3), [...cut, ...later]);
      expect([5_000, 8_500].map((ms) => rolesAt(recording, ms).join())).toEqual([
        'follower,leader,follower',
        'follower,off,leader',
      ]);
    });
  });

  it('shows no leader after a crash, even if the member comes back', () => {
    const crash = [line(1, 10, { type: 'lost' }), line(1, 9_000, role(1, 2, 2)), ...states(3, 9_100, 2, 2)];
    const recording = new Recording(laptops(3), [...states(3, 0, 1, 1), ...crash]);
    expect(rolesAt(recording, 100)).toEqual(['follower', 'off', 'follower']);
  });

  it('shows no logs while watching was paused, and no false reconnection afterwards, even when loaded from a file', async () => {
    const pause = { ...line(0, 20, { type: 'lost' }), event: { type: 'unwatched' } } as const;
    const before = [...states(3, 0, 0, 1), line(2, 10, { type: 'lost' })];
    const saved = new Recording(laptops(3), [...before, pause, ...states(3, 9_000, 0, 1)]);
    const { recording } = await decodeRecording(await encodeRecording({ recording: saved, endMs: startMs + 9_000 }));
    expect([15, 25, 9_000].map((ms) => shownAt(recording, ms).members[1]!.lastIndex)).toEqual([1, 0, 1]);
    expect(headlinesOf(recording)).toEqual(['lost']);
  });

  it('backfills events from members that were unreachable, without duplicating them', () => {
    const recording = new Recording(laptops(3), [
      ...states(3, 0, 0, 1),
      line(1, 10, { type: 'lost' }),
      line(0, 90, role(0, 1, 2)),
    ]);
    expect(rolesAt(recording, 60)[1]).toBe('off');
    for (const ms of [50, 51]) recording.add({ isPast: true, lines: [line(1, ms, role(1, 1, 2))] });
    expect(rolesAt(recording, 60)).toEqual(['leader', 'leader', 'follower']);
    expect(headlinesOf(recording)).toEqual(['lost', 'elected', 'stepped-down']);
  });

  it('shows replaced entries, and only the end of a huge log', () => {
    const append = (ms: number, from: number, to: number, term: number) =>
      line(0, ms, { type: 'appended', from, to, term, kind: 'command' });
    const changes = [
      append(1, 2, 5, 1),
      line(0, 2, { type: 'truncated', from: 3 }),
      append(3, 3, 3, 2),
      append(4, 0, 2 ** 52, 2),
    ];
    const recording = new Recording(laptops(1), [...states(1, 0, 0, 1), ...changes]);
    const terms = (ms: number) =>
      shownAt(recording, ms)
        .members[0]!.log.map(({ term }) => term)
        .join('');
    expect([1, 2, 3, 4].map(terms)).toEqual(['11111', '11', '112', '2'.repeat(50)]);
  });

  it('discards its oldest events, but keeps the state that they produced', () => {
    const recording = new Recording(laptops(3), [...lines, line(2, 600_000, { type: 'lost' })]);
    const summary = () =>
      shownAt(recording, Infinity).members.map(({ power, role, term, log }) => ({ power, role, term, log }));
    const before = summary();
    const beats = Array.from({ length: maxLines }, (_, beat) =>
      line(0, 600_001 + beat, { type: 'heartbeat', term: 10 }),
    );
    recording.add({ isPast: false, lines: beats });
    expect(recording.replay.lines.length).toBeLessThan(maxLines);
    expect(summary()).toEqual(before);
  });
});

describe('a recording file', async () => {
  const endMs = startMs + 700_000;
  const bytes = await encodeRecording({ recording: example, endMs });
  const text = gunzipSync(bytes).toString();

  it('keeps the names and all events, but no laptop IDs', async () => {
    const { recording } = await decodeRecording(bytes);
    expect([...recording.names.values()]).toEqual(['Ana', 'Bo', 'Chen']);
    expect(recording.replay.story.events).toEqual(example.replay.story.events);
    expect(recording.replay.timeline(endMs)).toEqual(example.replay.timeline(endMs));
    expect(text).not.toContain(idOf(0));
  });

  const lost = '{"member":"m1","atMs":1,"event":{"type":"lost"}}';
  it.each<[string, () => Uint8Array]>([
    ['is not compressed', () => Buffer.from(text)],
    ['is truncated', () => new Uint8Array(bytes.slice(0, -20))],
    ['has an unknown format', () => gzipSync(text.replace('recording-1', 'recording-2'))],
    ['has an impossible time', () => gzipSync(text.replace(String(startMs), '1e300'))],
    ['has an unknown role', () => gzipSync(text.replace('"follower"', '"constructor"'))],
    ['has too many laptops', () => gzipSync(text.replace('[[', `[${'["a","b"],'.repeat(maxLaptops)}[`))],
    ['has too many events', () => gzipSync(text + `${lost}\n`.repeat(maxLines))],
    ['has an overlong line', () => gzipSync(`${text}${lost.padEnd(100_000)}\n`)],
    ['is too large when decompressed', () => gzipSync(text + `${lost.padEnd(10_000)}\n`.repeat(4_000))],
  ])('is rejected if it %s', async (_, file) => {
    await expect(decodeRecording(new Uint8Array(file()).buffer)).rejects.toThrow();
  });
});
