import net from 'node:net';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { protocols } from '../../../src/network/protocols.ts';
import { oneSeed, seededRandom } from '../../support/seeded-random.ts';
import { startApp, stopAllApps, stopApp, type App } from '../support/apps.ts';
import { conversations } from '../support/conversations.ts';
import { observeStreams, type StreamStep } from '../support/stream-steps.ts';

type ProtocolName = keyof typeof protocols;
type Layer = (typeof layers)[number];

const layers = ['transport', 'connection', 'stream'] as const;
/** The later steps of a relayed stream just forward other protocols, so only a seeded sample of them is tested. */
const ownStepsOfCarry = 8;
/** How many exchanges to run concurrently, since each spends most of its time waiting. */
const atOnce = 12;

/** Any of these errors would crash a member. */
const uncaught: unknown[] = [];
const record = (error: unknown): void => void uncaught.push(error instanceof Error ? error.stack : error);
/** Stream event listeners, keyed by the app at the other end of the stream. */
const listeners = new Map<string, (step: StreamStep) => void>();
const closedPorts = new Set<number>();

beforeEach(() => {
  process.on('uncaughtException', record).on('unhandledRejection', record);
  observeStreams((step) => listeners.get(step.connection.remotePeer.toString())?.(step));
  const { connect } = net;
  const connectUnlessClosed = (options: net.TcpNetConnectOpts): net.Socket =>
    closedPorts.has(options.port) ? new net.Socket() : connect(options);
  vi.spyOn(net, 'connect').mockImplementation(connectUnlessClosed as typeof connect);
});
afterEach(async () => {
  await stopAllApps();
  vi.restoreAllMocks();
  process.off('uncaughtException', record).off('unhandledRejection', record);
});

test.each(Object.keys(protocols) as ProtocolName[])(
  'no error escapes from the %s protocol after a close or a reset at any step',
  async (name) => {
    const random = seededRandom(oneSeed());
    const places = new Map<string, number>();
    expect(await converse(name, ({ index }, place) => void places.set(place, index))).toBe('completed');
    expect(places.size).toBeGreaterThan(2);

    const cuts = [...places]
      .filter(([, index]) => name !== 'relay' || index < ownStepsOfCarry || random() < 0.1)
      .flatMap(([place, index]) =>
        (['close', 'reset'] as const).map((how): Cut => {
          // Yamux sends a stream's first frame in a microtask. Always test a cut before that, whatever the seed.
          if (index === 0 && how === 'reset') return { place, how, layer: 'connection', microtasks: 0 };
          const layer = layers[Math.floor(random() * layers.length)]!;
          return { place, how, layer, microtasks: Math.floor(40 * random() ** 3) };
        }),
      );
    const waiting = cuts.values();
    const playAll = async (): Promise<void> => {
      for (const cut of waiting) {
        let visits = 0;
        await converse(name, (step, place) => {
          if (place === cut.place && visits++ === 0) void apply(cut, step);
        });
      }
    };
    await Promise.all(Array.from({ length: atOnce }, playAll));
    expect([...new Set(uncaught.splice(0))], `seed ${oneSeed()}`).toEqual([]);
  },
);

interface Cut {
  /** Describes the step at which to cut, and at which end of the stream. */
  readonly place: string;
  readonly how: 'close' | 'reset';
  readonly layer: Layer;
  /** The delay after the step, in microtasks. Every `await` in a protocol is a separate point at which to cut. */
  readonly microtasks: number;
}

async function apply({ how, layer, microtasks }: Cut, step: StreamStep): Promise<void> {
  for (let passed = 0; passed < microtasks; passed += 1) await Promise.resolve();
  if (how === 'reset') step[layer].abort(new Error('cut'));
  else await step[layer].close().catch(() => undefined);
}

/**
 * Runs a protocol's exchange between fresh apps, then stops them. Returns 'completed', or the error that the initiator
 * got.
 */
async function converse(name: ProtocolName, onStep: (step: StreamStep, place: string) => void): Promise<unknown> {
  const apps: App[] = [];
  const talk = await conversations[name](async (options) => {
    const app = await startApp(options);
    if (options?.isBehindRouter) closedPorts.add(portOf(app));
    apps.push(app);
    return app;
  });
  const listener = (step: StreamStep): void => {
    const { protocol, stream, connection, index } = step;
    // Until its protocol is negotiated, an incoming stream is handled by libp2p alone, so those steps are tested only
    // for hello.
    if ((protocol || protocols.hello) !== protocols[name]) return;
    const peer = connection.remotePeer.toString() === apps[2]?.self ? 'relay' : 'peer';
    onStep(step, `step ${index} of an ${stream.direction} stream with the ${peer}`);
  };
  for (const { self } of apps) listeners.set(self, listener);
  const outcome = await talk().then(
    () => 'completed',
    (error: unknown) => error,
  );
  for (const app of apps) closedPorts.delete(portOf(app));
  await Promise.all(apps.map(stopApp));
  for (const { self } of apps) listeners.delete(self);
  return outcome;
}

const portOf = ({ network }: App): number => Number(network.addresses()[0]!.split('/')[4]);
