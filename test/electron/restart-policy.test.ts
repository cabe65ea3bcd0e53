import { expect, it } from 'vitest';
import { RestartPolicy } from '../../electron/member/restart-policy.ts';

it('a crashed member is restarted with exponential backoff, until its seventh crash', () => {
  const policy = new RestartPolicy();
  const delays = Array.from({ length: 7 }, (_, crash) => policy.delayAfterCrash(crash * 1000));
  expect(delays).toEqual([250, 500, 1000, 2000, 4000, 8000, null]);
});

it('crashes from over a minute ago do not count towards the backoff', () => {
  const policy = new RestartPolicy();
  for (let crash = 0; crash < 6; crash++) policy.delayAfterCrash(crash);
  expect(policy.delayAfterCrash(60_010)).toBe(250);
});

it('a manual restart resets the backoff', () => {
  const policy = new RestartPolicy();
  for (let crash = 0; crash < 7; crash++) policy.delayAfterCrash(0);
  policy.reset();
  expect(policy.delayAfterCrash(1)).toBe(250);
});
