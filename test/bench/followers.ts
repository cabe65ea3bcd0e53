import { resolve } from 'node:path';
import { setTimeout as wait } from 'node:timers/promises';
import { ControlClient, Laptops } from '../support/members/harness.ts';
import { withComparison, median, quantile, type BenchResults } from './bench-results.ts';
import { measureInterleaved } from './measure-interleaved.ts';

const lettersPerRound = 10;

/** The two followers in a three-member cluster. The reader has the note open. */
interface Followers {
  readonly author: ControlClient;
  readonly reader: ControlClient;
  readonly note: string;
  arrived: () => void;
}

/** Measures keystroke latency from one follower to the other, without windows. */
export async function measureFollowers(against: string | null, rounds: number): Promise<BenchResults> {
  const laptops = new Laptops();
  const sides: Followers[] = [];
  try {
    sides.push(await startFollowers(laptops, {}));
    if (against !== null) sides.push(await startFollowers(laptops, { bundle: resolve(against, 'out/member.cjs') }));
    const [ours = {}, theirs = {}] = (await measureInterleaved(sides, rounds, measureLetters)).map((tookMs) => ({
      'keystroke.followers.p50Ms': median(tookMs),
      'keystroke.followers.p95Ms': quantile(tookMs, 0.95),
    }));
    return withComparison(ours, theirs);
  } finally {
    for (const client of sides.flatMap(({ author, reader }) => [author, reader])) client.close();
    await laptops.close();
  }
}

async function startFollowers(laptops: Laptops, version: { readonly bundle?: string }): Promise<Followers> {
  const clients: ControlClient[] = [];
  for (const member of await laptops.clusterOf(['Ana', 'Bo', 'Chen'].map((name) => ({ name, ...version })))) {
    const { self, cluster } = await member.call('status', {});
    if (self.member !== cluster?.leader) clients.push(await ControlClient.connect(member.dataDirectory));
    member.client.close();
  }
  const author = clients[0]!;
  const reader = clients[1]!;
  const { note } = await reader.call('notes.create', { title: 'Minutes' });
  await author.call('notes.read', { note, linearizable: true });
  await reader.call('subscribe', { topics: ['document'] });
  await reader.call('notes.open', { note });
  const followers: Followers = { author, reader, note, arrived: () => undefined };
  reader.on('document', ({ type }) => {
    if (type === 'updates') followers.arrived();
  });
  return followers;
}

async function measureLetters(followers: Followers): Promise<number[]> {
  const { author, note } = followers;
  const tookMs: number[] = [];
  for (let letter = 0; letter < lettersPerRound; letter += 1) {
    const arrivedAtMs = new Promise<number>((done) => (followers.arrived = () => done(performance.now())));
    const typedAtMs = performance.now();
    await author.call('notes.edit', { note, splices: [{ from: 0, to: 0, insert: 'x' }] });
    tookMs.push((await arrivedAtMs) - typedAtMs);
    await wait(50 + Math.random() * 200);
  }
  return tookMs;
}
