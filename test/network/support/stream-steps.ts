/** Lets a test intervene between any two stream operations in real apps. */
import type { Connection, CreateStreamOptions, MultiaddrConnection, Stream, StreamMuxer } from '@libp2p/interface';
import { vi } from 'vitest';
import { ConnectionLimiter } from '../../../src/network/transport/connection-limiter.ts';

/** An event at one end of a stream: it has just opened, sent or received data, or begun to close. */
export interface StreamStep {
  /** Empty at the accepting end, until both ends have agreed on a protocol. */
  readonly protocol: string;
  /** The number of earlier steps at this end of the stream. */
  readonly index: number;
  readonly stream: Stream;
  readonly connection: Connection;
  /** The TCP or relayed connection underneath Noise and yamux. */
  readonly transport: MultiaddrConnection;
}

interface ConnectionInternals {
  readonly muxer: StreamMuxer;
  readonly maConn: MultiaddrConnection;
}

/** Reports the steps on all connections that open from now on, until the mocks are restored. */
export function observeStreams(onStep: (step: StreamStep) => void): void {
  const watch = Reflect.get(ConnectionLimiter.prototype, 'watch');
  vi.spyOn(ConnectionLimiter.prototype, 'watch').mockImplementation(function (this: ConnectionLimiter, connection) {
    watch.call(this, connection);
    const { muxer, maConn: transport } = connection as Connection & ConnectionInternals;
    const follow = (stream: Stream | undefined, wanted?: string): void => {
      if (stream === undefined) return;
      let index = 0;
      const report = (): void =>
        onStep({ protocol: wanted ?? stream.protocol, index: index++, stream, connection, transport });
      for (const method of ['send', 'onData', 'close']) afterCall(stream, method, report);
      report();
    };
    for (const stream of [...muxer.streams]) follow(stream);
    afterCall(muxer, 'createStream', (options) =>
      follow(muxer.streams.at(-1), (options as CreateStreamOptions).protocol),
    );
    afterCall(muxer, 'onRemoteStream', (stream) => follow(stream as Stream));
  });
}

function afterCall(target: object, method: string, listener: (firstArgument: unknown) => void): void {
  const original = (Reflect.get(target, method) as (...args: unknown[]) => unknown).bind(target);
  Reflect.set(target, method, (...args: unknown[]) => {
    const result = original(...args);
    listener(args[0]);
    return result;
  });
}
