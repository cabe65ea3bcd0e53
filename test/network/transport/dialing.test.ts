import dns from 'node:dns';
import { once } from 'node:events';
import { connect, createServer, type AddressInfo, type Server, type Socket } from 'node:net';
import { afterEach, describe, expect, onTestFinished, test, vi } from 'vitest';
import { reasonOf } from '../../../src/network/errors.ts';
import { DialRace, shortDialTimeouts } from '../../../src/network/transport/dialing.ts';
import { startPair, stopAllApps } from '../support/apps.ts';

const servers: Server[] = [];
afterEach(async () => {
  vi.useRealTimers();
  await stopAllApps();
  for (const server of servers.splice(0)) server.close();
});
const never = new AbortController().signal;

/** Ignores the first `silent` connections and forwards later ones to `port`. */
async function silentAtFirst(silent: number, port: number): Promise<{ readonly port: number; dials(): number }> {
  let dials = 0;
  const server = createServer((socket: Socket) => {
    dials += 1;
    socket.on('error', () => undefined);
    if (dials <= silent) return void socket.resume();
    const onward = connect(port, '127.0.0.1');
    onward.on('error', () => socket.destroy());
    socket.pipe(onward).pipe(socket);
  });
  servers.push(server);
  server.listen(0, '127.0.0.1');
  await once(server, 'listening');
  return { port: (server.address() as AddressInfo).port, dials: () => dials };
}

test('an address that timed out is redialled with a longer timeout', async () => {
  const [a, b] = await startPair();
  const [, , , , port] = b.network.addresses()[0]!.split('/');
  const slow = await silentAtFirst(1, Number(port));
  const found = await a.network.hello(`127.0.0.1:${slow.port}`, never);
  expect(found.peer).toBe(b.self);
  expect(slow.dials()).toBe(2);
});

test('a host name that takes three seconds to resolve can still be dialled and tested', async () => {
  const [a, b] = await startPair();
  const [, , , , port] = b.network.addresses()[0]!.split('/');
  const { lookup } = dns;
  const slowly = (_name: string, ...rest: unknown[]) =>
    setTimeout(() => Reflect.apply(lookup, dns, ['127.0.0.1', ...rest]), 3_000);
  const spy = vi.spyOn(dns, 'lookup').mockImplementation(slowly);
  onTestFinished(() => spy.mockRestore());
  const testOfName = async (): Promise<unknown> => {
    let handshake: unknown;
    await a.network.diagnosis.test(
      { address: `localhost:${port}` },
      { signal: never, onSteps: (steps) => (handshake = steps[2]) },
    );
    return handshake;
  };
  await expect.poll(testOfName, { timeout: 40_000 }).toMatchObject({ result: { outcome: 'proved' } });
  expect(spy).toHaveBeenCalled();
});

test('a member is reached even if earlier addresses accept the connection and then hang', async () => {
  const [a, b] = await startPair();
  const silent = await Promise.all([1, 2].map(() => silentAtFirst(Infinity, 0)));
  const addresses = [...silent.map(({ port }) => `/ip4/127.0.0.1/tcp/${port}`), ...b.network.addresses()];
  b.onJoin = () => Promise.resolve({ type: 'refused', by: 'b' });
  const answer = await a.network.askForRepair({ member: b.self, name: 'b', addresses }, 'c', never);
  expect(answer.type).toBe('refused');
  expect(silent.map((each) => each.dials())).toEqual([1, 1]);
});

describe('racing dials to several addresses', () => {
  /** Each address behaves as its name says. `works` accepts the connection at once, and needs 300 ms for the handshake. */
  function raceOf(addresses: readonly string[], timeouts = shortDialTimeouts) {
    vi.useFakeTimers();
    const signals = new Map<string, AbortSignal>();
    const dial = (address: string, signal: AbortSignal, onReached: () => void): Promise<string> =>
      new Promise((resolve, reject) => {
        signals.set(address, signal);
        signal.addEventListener('abort', () => reject(new Error('aborted')));
        if (address === 'refuses') reject(new Error('connection refused'));
        if (address !== 'works') return;
        onReached();
        setTimeout(() => resolve(address), 300);
      });
    const race = new DialRace(addresses, dial, timeouts);
    const ending = race.run(never).catch(reasonOf);
    const resultAfter = async (ms: number): Promise<string> => {
      await vi.advanceTimersByTimeAsync(ms);
      return await Promise.race([ending, Promise.resolve('running')]);
    };
    return { race, signals, resultAfter };
  }

  test('dials no other address if the first one works', async () => {
    const { signals, resultAfter } = raceOf(['works', 'silent']);
    expect(await resultAfter(5_000)).toBe('works');
    expect([...signals.keys()]).toEqual(['works']);
  });

  test('reaches the tenth address within a second, and cancels the silent ones', async () => {
    const { signals, resultAfter } = raceOf([...Array.from({ length: 9 }, (_, n) => `silent ${n}`), 'works']);
    expect(await resultAfter(999)).toBe('works');
    expect([...signals].filter(([, { aborted }]) => !aborted).map(([address]) => address)).toEqual(['works']);
  });

  test('fails by its overall deadline, with the reason for each address', async () => {
    const { resultAfter } = raceOf(['refuses', 'silent'], { eachMs: [60_000], totalMs: 20 });
    expect(await resultAfter(20)).toBe('connection refused; no answer in time');
  });

  test('yields to an incoming connection, but finishes a handshake in progress', async () => {
    const silent = raceOf(['silent', 'works']);
    const lucky = raceOf(['works']);
    for (const { race } of [silent, lucky]) race.giveWay();
    expect(await silent.resultAfter(0)).toBe('no answer in time');
    expect(await lucky.resultAfter(300)).toBe('works');
  });
});
