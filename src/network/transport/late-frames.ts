import type { StreamMuxer, StreamMuxerFactory } from '@libp2p/interface';
import type { Uint8ArrayList } from 'uint8arraylist';

/**
 * Makes yamux drop the frames for a connection that has closed. It would throw, also in microtasks and listeners of its own,
 * where the error ends the process: for example if the connection closes just as a stream opens.
 *
 * No caller needs the error, because the streams close with their connection. All other errors still escape.
 */
export function dropLateFrames(factory: StreamMuxerFactory): StreamMuxerFactory {
  const create = factory.createStreamMuxer.bind(factory);
  factory.createStreamMuxer = (connection) => {
    const muxer = create(connection) as YamuxMuxer;
    const send = muxer.send.bind(muxer);
    muxer.send = (frame) => {
      try {
        return send(frame);
      } catch (error) {
        if (error instanceof Error && error.name === 'StreamStateError') return false;
        throw error;
      }
    };
    return muxer;
  };
  return factory;
}

interface YamuxMuxer extends StreamMuxer {
  /** Writes every frame of the connection. Returns false if the connection takes no more. */
  send: (frame: Uint8Array | Uint8ArrayList) => boolean;
}
