import { expect, it, onTestFinished, vi } from 'vitest';
import { MemberEvents } from '../../src/rpc/member-events.ts';
import { systemClock } from '../../src/system/clock.ts';

it('notices raised while no window is open are queued for the next one', () => {
  const events = new MemberEvents(systemClock);
  const window = {};
  events.addNoticeReader(window);
  events.notice({ type: 'own-notes-differ' });
  events.removeNoticeReader(window);
  events.notice({ type: 'own-notes-reloaded' });
  expect(events.addNoticeReader({})).toEqual([{ type: 'own-notes-reloaded' }]);
  expect(events.addNoticeReader({})).toEqual([]);
});

it('status updates are throttled until both of two long jobs have finished', () => {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const events = new MemberEvents(systemClock);
  const reported = vi.fn();
  events.statusChanged.listen(reported);
  const reportsInOneSecond = (): number => {
    reported.mockClear();
    for (let ms = 0; ms < 1_000; ms += 10) {
      events.updateStatus();
      vi.advanceTimersByTime(10);
    }
    return reported.mock.calls.length;
  };
  const importing = {};
  const renaming = {};
  events.setBusy(importing, true);
  events.setBusy(renaming, true);
  events.setBusy(importing, false);
  expect(reportsInOneSecond()).toBe(3);
  events.setBusy(renaming, false);
  expect(reportsInOneSecond()).toBeGreaterThan(40);
});
