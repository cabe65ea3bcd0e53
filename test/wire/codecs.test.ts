import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { decodeCommand, encodeCommand } from '../../src/replica/raft/command-codec.ts';
import * as frames from '../../src/network/codec/frame-codec.ts';
import * as snapshots from '../../src/network/snapshot/snapshot-codec.ts';
import { asEventId, asLogIndex, asMemberId, asRequestId, asSequence, asTerm } from '../../src/raft/types.ts';
import { DecodeError } from '../../src/wire/checks.ts';
import { raftpad } from '../../src/wire/generated/raftpad.js';
import * as arbitrary from './arbitraries.ts';
import { sampleSize } from '../support/thorough.ts';

interface Subject<T> {
  readonly name: string;
  readonly values: fc.Arbitrary<T>;
  readonly encode: (value: T) => Uint8Array;
  readonly decode: (bytes: Uint8Array) => unknown;
}
const subject = <T>(subject: Subject<T>): Subject<unknown> => subject as Subject<unknown>;

const subjects = [
  subject({
    name: 'a raft frame',
    values: arbitrary.peerFrame,
    encode: frames.encodePeerFrame,
    decode: frames.decodePeerFrame,
  }),
  subject({ name: 'a hello', values: arbitrary.hello, encode: frames.encodeHello, decode: frames.decodeHello }),
  subject({
    name: 'a join request',
    values: arbitrary.joinAsk,
    encode: frames.encodeJoinAsk,
    decode: frames.decodeJoinAsk,
  }),
  subject({
    name: 'a revealed nonce',
    values: arbitrary.joinReveal,
    encode: frames.encodeJoinReveal,
    decode: frames.decodeJoinReveal,
  }),
  subject({
    name: 'a join handshake reply',
    values: arbitrary.joinReply,
    encode: frames.encodeJoinReply,
    decode: frames.decodeJoinReply,
  }),
  subject({
    name: 'a join answer',
    values: arbitrary.joinAnswer,
    encode: frames.encodeJoinAnswer,
    decode: frames.decodeJoinAnswer,
  }),
  subject({
    name: 'a snapshot offer',
    values: arbitrary.snapshotOffer,
    encode: snapshots.encodeSnapshotOffer,
    decode: snapshots.decodeSnapshotOffer,
  }),
  subject({
    name: 'a snapshot answer',
    values: arbitrary.snapshotAnswer,
    encode: snapshots.encodeSnapshotAnswer,
    decode: snapshots.decodeSnapshotAnswer,
  }),
  subject({ name: 'a command', values: arbitrary.command, encode: encodeCommand, decode: decodeCommand }),
];

/** Returns the decoded value or the DecodeError. Any other error fails the test. */
function attempt(decode: (bytes: Uint8Array) => unknown, bytes: Uint8Array): unknown {
  try {
    return decode(bytes);
  } catch (error) {
    if (error instanceof DecodeError) return error;
    throw error;
  }
}

describe.each(subjects)('$name', ({ values, encode, decode }) => {
  test('round-trips through its encoding', async () => {
    await fc.assert(
      fc.property(values, (value) => {
        expect(comparable(decode(encode(value)))).toEqual(comparable(value));
      }),
    );
  });

  test('either decodes or throws DecodeError, given random bytes', async () => {
    await fc.assert(
      fc.property(fc.uint8Array({ maxLength: 300 }), (bytes) => void attempt(decode, bytes)),
      { numRuns: sampleSize(2_500) },
    );
  });

  test('either decodes or throws DecodeError if it is truncated or has flipped bits', async () => {
    const damage = fc.record({
      keep: fc.double({ min: 0, max: 1, noNaN: true }),
      flips: fc.array(fc.nat(), { maxLength: 4 }),
    });
    await fc.assert(
      fc.property(values, damage, (value, { keep, flips }) => {
        const encoded = encode(value);
        const bytes = encoded.slice(0, Math.ceil(encoded.length * keep));
        for (const flip of flips) {
          const at = Math.floor(flip / 8) % Math.max(1, bytes.length);
          bytes[at] = (bytes[at] ?? 0) ^ (1 << (flip % 8));
        }
        attempt(decode, bytes);
      }),
      { numRuns: sampleSize(2_500) },
    );
  });
});

test('a raft frame without a term is rejected with the reason', () => {
  const bytes = raftpad.PeerFrame.encode({ raft: { epoch: 0, event: 0, voteResponse: { granted: true } } });
  expect(() => frames.decodePeerFrame(bytes)).toThrow(new DecodeError('term is missing'));
});

test('a field set to zero is distinguished from a missing field', () => {
  const message = {
    type: 'vote-request',
    term: asTerm(0),
    lastLogIndex: asLogIndex(0),
    lastLogTerm: asTerm(0),
    epoch: 0,
    event: asEventId(0),
  } as const;
  expect(frames.decodePeerFrame(frames.encodePeerFrame({ type: 'raft', message }))).toEqual({ type: 'raft', message });
});

test('an unknown kind of frame is rejected', () => {
  // Field 99, length-delimited, empty.
  expect(() => frames.decodePeerFrame(Uint8Array.of(0x9a, 0x06, 0x00))).toThrow('unknown kind');
  expect(() => frames.decodePeerFrame(new Uint8Array())).toThrow('unknown kind');
});

test('a number above 2^53 - 1 is rejected', () => {
  // raft { term: 2^64 - 1, read_request { request: 0 } }
  const term = [0x08, ...Array<number>(9).fill(0xff), 0x01];
  const readRequest = [0x72, 0x02, 0x08, 0x00];
  const body = [...term, ...readRequest];
  expect(() => frames.decodePeerFrame(Uint8Array.of(0x0a, body.length, ...body))).toThrow(DecodeError);
});

test('a member ID that is not base58 is rejected', () => {
  const bytes = raftpad.PeerFrame.encode({ joinWithdrawn: { peer: '../../etc/passwd' } });
  expect(() => frames.decodePeerFrame(bytes)).toThrow('peer is not a PeerId');
});

test('a name longer than 80 characters is rejected', () => {
  const bytes = raftpad.JoinAsk.encode({ clusterId: 'c', name: 'n'.repeat(81), addresses: [], isRepair: true });
  expect(() => frames.decodeJoinAsk(bytes)).toThrow('name is longer than 80 characters');
});

test('a reason longer than 200 characters is truncated by the encoder and rejected by the decoder', () => {
  const told = snapshots.encodeSnapshotAnswer({ type: 'refused', reason: 'r'.repeat(300) });
  expect(snapshots.decodeSnapshotAnswer(told)).toEqual({ type: 'refused', reason: 'r'.repeat(200) });
  const bytes = raftpad.SnapshotAnswer.encode({ refused: { reason: 'r'.repeat(201) } });
  expect(() => snapshots.decodeSnapshotAnswer(bytes)).toThrow('reason is longer than 200 characters');
});

test('too many addresses are rejected before all are read', () => {
  const bytes = raftpad.JoinAsk.encode({ clusterId: 'c', name: 'n', addresses: Array<string>(17).fill('a') });
  expect(() => frames.decodeJoinAsk(bytes)).toThrow('too many elements');
});

test('an append request with more than 65,536 log entries is rejected', () => {
  const entries = raftpad.Entries.encode({ entries: Array<raftpad.Entry>(65_537).fill({ noOp: {} }), proposers: [] });
  const term = 1;
  const epoch = 0;
  const event = 0;
  const previousIndex = 0;
  const previousTerm = 0;
  const leaderCommit = 0;
  const round = 0;
  const appendRequest = { previousIndex, previousTerm, entries, leaderCommit, round };
  expect(() =>
    frames.decodePeerFrame(raftpad.PeerFrame.encode({ raft: { term, epoch, event, appendRequest } })),
  ).toThrow('too many elements');
});

test('protobuf groups nested a million levels deep are rejected', () => {
  expect(() => frames.decodePeerFrame(new Uint8Array(1_000_000).fill(0x9b))).toThrow(DecodeError);
  expect(() => decodeCommand(new Uint8Array(1_000_000).fill(0x9b))).toThrow(DecodeError);
});

test('a command above the feature level of the cluster is rejected', () => {
  const body = raftpad.Command.encode({ nameCluster: { name: 'Camp' } });
  const bytes = raftpad.CommandEnvelope.encode({ featureLevel: 2, body });
  expect(() => decodeCommand(bytes, 1)).toThrow(DecodeError);
  expect(decodeCommand(bytes, 2)).toEqual({ type: 'name-cluster', name: 'Camp' });
});

test('a decoded payload is a view into its frame, not a copy', () => {
  const payload = new Uint8Array(1000).fill(7);
  const entry = {
    kind: 'command',
    index: asLogIndex(1),
    term: asTerm(1),
    member: asMemberId('12D3KooWabcdefgh'),
    sequence: asSequence(1),
    payload,
  } as const;
  const message = {
    type: 'append-request',
    term: asTerm(1),
    previousIndex: asLogIndex(0),
    previousTerm: asTerm(0),
    entries: [entry],
    leaderCommit: asLogIndex(0),
    round: 0,
    epoch: 0,
    event: asEventId(0),
  } as const;
  const bytes = frames.encodePeerFrame({ type: 'raft', message });
  const frame = frames.decodePeerFrame(bytes);
  const decoded = frame.type === 'raft' && frame.message.type === 'append-request' ? frame.message.entries[0] : null;
  expect(decoded?.kind === 'command' && decoded.payload.buffer).toBe(bytes.buffer);
});

/** Treats a Buffer and a Uint8Array with equal content as equal. */
function comparable(value: unknown): unknown {
  return JSON.stringify(value, (_key, part: unknown) =>
    part instanceof Uint8Array
      ? { bytes: [...part] }
      : part !== null && typeof part === 'object' && !Array.isArray(part)
        ? sorted(part)
        : part,
  );
}
const sorted = (value: object) => Object.fromEntries(Object.entries(value).sort(([a], [b]) => (a < b ? -1 : 1)));

test.each(['1111111111', '12D3KooWBoBoBoBoBoBoBoBo', ''])('a request to add %j as a member is rejected', (id) => {
  const encode = (type: 'add-learner' | 'remove'): Uint8Array => {
    const changes = [{ type, member: asMemberId(id) }];
    const header = { epoch: 0, event: asEventId(1), term: asTerm(1), request: asRequestId(1) };
    return frames.encodePeerFrame({ type: 'raft', message: { type: 'change-request', ...header, changes } });
  };
  expect(() => frames.decodePeerFrame(encode('add-learner'))).toThrow(DecodeError);
  // Removal is still allowed, because an existing log may contain such a member.
  if (id !== '') expect(frames.decodePeerFrame(encode('remove'))).toMatchObject({ type: 'raft' });
});
