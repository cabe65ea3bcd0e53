import type { Connection, Stream } from '@libp2p/interface';

const readAtMs = new WeakMap<Stream, number>();

export function recordRead(stream: Stream): void {
  readAtMs.set(stream, performance.now());
}

/** Returns the last time at which bytes arrived on any stream of a connection, on the clock of `performance`. */
export function lastReadMs({ streams }: Connection): number {
  return streams.reduce((last, stream) => Math.max(last, readAtMs.get(stream) ?? last), -Infinity);
}
