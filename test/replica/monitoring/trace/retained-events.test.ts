import { execFileSync } from 'node:child_process';
import { describe, expect, it } from 'vitest';
import { RetainedEvents } from '../../../../src/replica/monitoring/trace/retained-events.ts';
import { events, type measure } from './kept-events-memory.ts';

const minuteMs = 60_000;

describe('the trace events that a member buffers while nobody is watching', () => {
  it.each(Object.keys(events))('take at most 1 MB after 100,000 %s', (kind) => {
    const script = `console.log(JSON.stringify(require('./kept-events-memory.ts').measure('${kind}')))`;
    const output = execFileSync(process.execPath, ['--expose-gc', '--eval', script], { cwd: import.meta.dirname });
    const { bytes, lastNumber } = JSON.parse(output.toString()) as ReturnType<typeof measure>;
    expect(lastNumber).toBe(100_000);
    expect(bytes).toBeLessThan(1_000_000);
    expect(bytes).toBeGreaterThan(100_000);
  });

  it('cover the last ten minutes', () => {
    const kept = new RetainedEvents();
    for (let minute = 0; minute < 30; minute += 1)
      kept.add({ atMs: minute * minuteMs, event: events['votes']!(minute) });
    const numbers = (nowMs: number) => kept.after(0, 0, Infinity, nowMs).map(({ number }) => number);
    expect(numbers(29 * minuteMs)).toEqual([20, 21, 22, 23, 24, 25, 26, 27, 28, 29, 30]);
    expect(numbers(38 * minuteMs)).toEqual([29, 30]);
  });
});
