import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { Alerts, joinAlertIntervalMs, longWaitMs, type AlertFacts } from '../../electron/background/alerts.ts';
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
  alerts.summaryChanged({ joinRequests: [], waitingAtIndex: null, ...summary });
  vi.advanceTimersByTime(durationMs);
}

it('text that stays pending for a long time triggers one notification', () => {
  lasts(longWaitMs - 1, { waitingAtIndex: 7 });
  expect(titles).toEqual([]);
  lasts(1, { waitingAtIndex: 7 });
  lasts(10 * longWaitMs, { waitingAtIndex: 7 });
  expect(titles).toEqual(['Too few laptops have your changes']);
});

it('continuous typing triggers no notification', () => {
  for (const waitingAtIndex of [7, 8, 9]) lasts(longWaitMs / 2, { waitingAtIndex });
  lasts(longWaitMs, {});
  expect(titles).toEqual([]);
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
