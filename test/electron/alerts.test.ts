import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { Alerts, joinAlertIntervalMs, type AlertFacts } from '../../electron/background/alerts.ts';
import { messagesFor } from '../../electron/messages.ts';

let titles: string[];
let alerts: Alerts;

beforeEach(() => {
  vi.useFakeTimers();
  titles = [];
  alerts = new Alerts({ show: (_, title) => titles.push(title), withdraw: () => undefined }, () => messagesFor('en'));
});
afterEach(() => void vi.useRealTimers());

function lasts(durationMs: number, summary: Partial<AlertFacts>): void {
  alerts.summaryChanged({ joinRequests: [], ...summary });
  vi.advanceTimersByTime(durationMs);
}

it('work that has been only on this laptop for days triggers one notification', () => {
  for (const hasUnsharedWork of [false, true, true, true]) lasts(3_600_000, { hasUnsharedWork });
  expect(titles).toEqual(['Some of your work is only on this laptop']);
});

it('an expiring link triggers one notification, and another after it is extended', () => {
  for (const linkEndsSoon of [false, true, true, false, true]) lasts(1_000, { linkEndsSoon });
  expect(titles).toEqual(Array(2).fill('A browser link expires in a few minutes'));
});

it('a burst of join requests causes two notifications', () => {
  const requests = ['Bo', 'Chen', 'Dara'].map((name) => ({ member: name, name }));
  for (const count of [1, 2, 3]) lasts(100, { joinRequests: requests.slice(0, count) });
  lasts(10 * joinAlertIntervalMs, { joinRequests: requests });
  expect(titles).toEqual(['Bo wants to join', 'Chen and 2 more want to join']);
});

it('a mention notifies once, and not at all if it arrived while notifications were off', () => {
  const mention = { atMs: 1, by: 'Bo', title: 'Minutes' };
  for (const isWanted of [true, true]) alerts.mentioned(mention, isWanted);
  for (const isWanted of [false, true]) alerts.mentioned({ ...mention, atMs: 2 }, isWanted);
  expect(titles).toEqual(['Bo mentioned you in “Minutes”']);
});

it('a mention is deferred while a projector is on', () => {
  alerts.projectorChanged(true);
  alerts.mentioned({ atMs: 1, by: 'Bo', title: 'Marks' }, true);
  expect(titles).toEqual([]);
  for (const isOn of [false, true, false]) alerts.projectorChanged(isOn);
  expect(titles).toEqual(['Bo mentioned you in “Marks”']);
});
