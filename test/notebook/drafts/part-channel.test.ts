import { randomBytes } from 'node:crypto';
import { afterEach, describe, expect, it, vi } from 'vitest';
import { PartChannel, type PartFrame } from '../../../src/notebook/drafts/part-channel.ts';
import { networkLimits } from '../../../src/network/protocols.ts';
import { DecodeError } from '../../../src/wire/checks.ts';
import { systemClock } from '../../../src/system/clock.ts';

const { draftPartBytes, draftWindowBytes, draftMessageBytes } = networkLimits;

/** Creates two connected channels whose frames are queued until `deliver` is called. */
function pair() {
  const stream = { isFull: false, there: [] as PartFrame[], back: [] as PartFrame[] };
  const sender = new PartChannel(systemClock, (frame) => !stream.isFull && stream.there.push(frame) > 0);
  const receiver = new PartChannel(systemClock, (frame) => !stream.isFull && stream.back.push(frame) > 0);
  const deliver = (): Uint8Array[] => {
    const messages: Uint8Array[] = [];
    while (stream.there.length + stream.back.length > 0) {
      messages.push(...stream.there.splice(0).flatMap((frame) => receiver.received(frame) ?? []));
      for (const frame of stream.back.splice(0)) sender.received(frame);
    }
    return messages;
  };
  return { stream, sender, receiver, deliver };
}

afterEach(() => void vi.useRealTimers());

describe('A draft channel', () => {
  it('delivers messages of any size in order, with a bounded window in flight', () => {
    const { stream, sender, deliver } = pair();
    const sizes = [1, 3_000_000, draftPartBytes, draftPartBytes + 1, ...Array<number>(500).fill(1_000)];
    const messages = sizes.map((size) => randomBytes(size));
    for (const message of messages) sender.send(message);
    const onStream = stream.there.reduce((sum, frame) => sum + ('data' in frame ? frame.data.length : 0), 0);
    expect(onStream).toBeLessThanOrEqual(draftWindowBytes);
    expect(deliver().map((message, i) => messages[i]?.equals(message))).toEqual(sizes.map(() => true));
  });

  it('resends frames that a full stream dropped', () => {
    vi.useFakeTimers();
    const { stream, sender, deliver } = pair();
    stream.isFull = true;
    sender.send(Buffer.from('first'));
    sender.send(Buffer.from('second'));
    stream.isFull = false;
    vi.advanceTimersByTime(1_000);
    expect(deliver().map(String)).toEqual(['first', 'second']);
  });

  it('rejects an endless message, tiny parts and a bogus receipt', () => {
    const part = { type: 'draft-part', data: new Uint8Array(draftPartBytes), isLast: false } as const;
    const { receiver } = pair();
    for (let bytes = 0; bytes < draftMessageBytes; bytes += draftPartBytes) receiver.received(part);
    expect(() => receiver.received(part)).toThrow(DecodeError);
    expect(() => pair().receiver.received({ ...part, data: new Uint8Array(1) })).toThrow(DecodeError);
    expect(() => pair().sender.received({ type: 'draft-receipt', size: 1 })).toThrow(DecodeError);
  });
});
