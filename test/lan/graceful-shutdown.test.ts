import { afterEach, expect, test } from 'vitest';
import { everyoneVotes } from '../support/members/harness.ts';
import { Clients } from './support/clients.ts';
import { Lan, leaderAmong, membersOf } from './support/lan.ts';

let lan: Lan;
afterEach(() => lan.close());

test('writes pause for less than 2 s while four of five members shut down one after the other and restart', async () => {
  lan = await Lan.open();
  const laptops = await lan.cluster('Ana', 'Bo', 'Chen', 'Dora', 'Eva');
  const first = await leaderAmong(laptops);
  await first.member.call('setVotes', { votes: 'shrink' });
  const [last, ...others] = laptops.filter((laptop) => laptop !== first);
  if (last === undefined) throw new Error('the cluster has five members');
  const clients = await Clients.start([last]);
  await clients.commitMore(5);
  clients.longestGapMs(last);
  const sinceMs = performance.now();
  for (const laptop of [first, ...others]) await laptop.member.end('SIGTERM');
  await last.member.until(
    'it is the only voter',
    ({ cluster }) => cluster?.members.filter(({ vote }) => vote).length === 1,
  );
  await clients.commitMore(5);
  const shutdownMs = clients.longestGapMs(last);
  for (const laptop of [first, ...others]) await laptop.restart();
  await everyoneVotes(membersOf(laptops));
  const restartMs = clients.longestGapMs(last);
  console.log(
    `longest pause: ${Math.round(shutdownMs)} ms during shutdown, ${Math.round(restartMs)} ms during restart`,
  );
  expect(Math.max(shutdownMs, restartMs)).toBeLessThan(lan.allowedMs(2_000, sinceMs));
  expect(await clients.stop(laptops)).toEqual([]);
});
