import { expect, test } from 'vitest';
import { SendWindow } from '../../../src/network/snapshot/send-window.ts';

const megabyte = 1024 * 1024;

/**
 * Simulates a link with the given bandwidth and an extra delay of `extraMs(piece)`. Returns the final window and the
 * peak number of unacknowledged bytes.
 */
function sendOver(bytesPerMs: number, totalBytes: number, extraMs: (piece: number) => number = () => 0) {
  const window = new SendWindow({ maxBytes: megabyte, maxChunkBytes: megabyte / 4 });
  const arriving: { readonly end: number; readonly atMs: number }[] = [];
  let nowMs = 0;
  let linkFreeAtMs = 0;
  let sent = 0;
  let written = 0;
  let most = 0;
  let pieces = 0;
  while (written < totalBytes) {
    for (let chunk = window.chunkBytes; chunk > 0 && sent < totalBytes; chunk = window.chunkBytes) {
      sent += chunk;
      pieces += 1;
      window.sent(sent, chunk, nowMs);
      linkFreeAtMs = Math.max(linkFreeAtMs, nowMs) + chunk / bytesPerMs;
      arriving.push({ end: sent, atMs: linkFreeAtMs + extraMs(pieces) });
    }
    most = Math.max(most, sent - written);
    const next = arriving.shift();
    if (next === undefined) throw new Error('the window is closed and nothing is under way');
    nowMs = Math.max(nowMs, next.atMs);
    written = next.end;
    window.written(written, nowMs);
  }
  return { windowBytes: window.bytes, most, megabytesPerSecond: totalBytes / 1e6 / (nowMs / 1000) };
}

test('on a fast link the window grows to its limit', () => {
  const { windowBytes, most } = sendOver(100_000, 100 * megabyte);
  expect(windowBytes).toBe(megabyte);
  expect(most).toBeLessThanOrEqual(megabyte);
});

test('on a slow link the window holds about 50 ms of data, and the link stays busy', () => {
  const { windowBytes, megabytesPerSecond } = sendOver(2_500, 20 * megabyte);
  expect(windowBytes / 2_500).toBeLessThan(75);
  expect(megabytesPerSecond).toBeGreaterThan(2.4);
});

test('a single late chunk does not shrink the window', () => {
  expect(sendOver(100_000, 100 * megabyte, (piece) => (piece % 20 === 0 ? 200 : 0)).windowBytes).toBe(megabyte);
});

test('a slow disk shrinks the window, but not below its minimum', () => {
  const { windowBytes } = sendOver(100_000, 10 * megabyte, () => 300);
  expect(windowBytes).toBe(64 * 1024);
});
