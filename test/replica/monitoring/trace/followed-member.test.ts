import { expect, it, onTestFinished, vi } from 'vitest';
import { FollowedMember } from '../../../../src/replica/monitoring/trace/followed-member.ts';
import { encodeTraceAnswer } from '../../../../src/replica/monitoring/trace/trace-codec.ts';
import type { RequestStream } from '../../../../src/network/types.ts';
import { asMemberId } from '../../../../src/raft/types.ts';

it('the live view polls less often while the network is congested, and reports the lag', async () => {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  let tripMs = 0;
  let requests = 0;
  const ask: RequestStream['ask'] = async (_request, decode) => {
    requests += 1;
    await new Promise((resolve) => setTimeout(resolve, tripMs));
    return decode(encodeTraceAnswer({ events: [], isPast: false, sentAtMs: Date.now(), heldMs: 0 }));
  };
  const followed = new FollowedMember(asMemberId('Bo'), { watch: async () => ({ ask, close: () => undefined }) });
  const tenSecondsWith = async (roundTripMs: number): Promise<[number, boolean]> => {
    tripMs = roundTripMs;
    requests = 0;
    for (let tick = 0; tick < 100; tick++) {
      followed.ask(20);
      await vi.advanceTimersByTimeAsync(100);
    }
    return [requests, followed.lags];
  };
  expect(await tenSecondsWith(5)).toEqual([100, false]);
  expect(await tenSecondsWith(300)).toEqual([2, true]);
  expect(await tenSecondsWith(5)).toEqual([expect.any(Number), false]);
});
