import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { pageResponseTimeoutMs, WindowClosing } from '../../electron/window/window-closing.ts';

/** Records the steps of closing. The member stops when the test calls `stopped`. */
function opened(keepsRunning = false): { closing: WindowClosing; done: string[]; stopped: () => void } {
  const done: string[] = [];
  let stopped = (): void => undefined;
  const stopping = new Promise<void>((resolve) => (stopped = resolve));
  const closing = new WindowClosing({
    member: {
      stop: () => {
        done.push('stop');
        return stopping;
      },
      killNow: () => {
        done.push('end');
        stopped();
      },
    },
    keepsRunning: () => keepsRunning,
    askPage: () => done.push('ask'),
    close: () => done.push('close'),
  });
  closing.pageListens();
  return { closing, done, stopped: () => stopped() };
}

const settled = (): Promise<unknown> => vi.advanceTimersByTimeAsync(0);

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

describe('closing the window', () => {
  it('waits for the page, and for the member to shut down', async () => {
    const { closing, done, stopped } = opened();
    closing.begin('window');
    closing.answer('heard');
    closing.answer('go');
    closing.begin('window'); // the user clicks again
    await settled();
    expect(done).toEqual(['ask', 'stop']);
    stopped();
    await settled();
    expect(done).toEqual(['ask', 'stop', 'close']);
  });

  it('waits while the user decides, can be cancelled, and asks again next time', async () => {
    const { closing, done } = opened();
    closing.begin('window');
    closing.answer('heard');
    await vi.advanceTimersByTimeAsync(600_000);
    closing.begin('window');
    closing.answer('stay');
    closing.answer('go'); // ignored, because nothing was asked
    expect(done).toEqual(['ask']);
    closing.begin('window');
    expect(done).toEqual(['ask', 'ask']);
  });

  it('leaves the member running in the background, even after a cancelled quit', () => {
    const { closing, done } = opened(true);
    closing.begin('app');
    closing.answer('stay');
    closing.begin('window');
    closing.answer('go');
    expect(done).toEqual(['ask', 'ask', 'close']);
  });

  it('stops the member if the app quits while the user decides', () => {
    const { closing, done } = opened(true);
    closing.begin('window');
    closing.answer('heard');
    closing.begin('app');
    closing.answer('go');
    expect(done).toEqual(['ask', 'ask', 'stop']);
  });

  it('does not wait for a page that hangs or has crashed', async () => {
    const silent = opened();
    silent.closing.begin('window');
    await vi.advanceTimersByTimeAsync(pageResponseTimeoutMs);
    expect(silent.done).toEqual(['ask', 'stop']);
    const crashing = opened();
    crashing.closing.begin('window');
    crashing.closing.answer('heard');
    crashing.closing.pageGone();
    expect(crashing.done).toEqual(['ask', 'stop']);
    const crashed = opened();
    crashed.closing.pageGone();
    crashed.closing.begin('window');
    expect(crashed.done).toEqual(['stop']);
  });

  it('does not wait for the member if the user chooses to close immediately', async () => {
    const { closing, done } = opened();
    closing.begin('window');
    closing.answer('heard');
    closing.answer('go');
    closing.answer('now');
    await settled();
    expect(done).toEqual(['ask', 'stop', 'end', 'close']);
  });
});
