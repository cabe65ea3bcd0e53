/**
 * Just enough HTTP/2 (RFC 9113) to call one gRPC method with small messages. Node's gRPC client uses more CPU time
 * per call than three etcd servers together, so a benchmark built on it would mostly measure the client.
 */
import { createConnection, type Socket } from 'node:net';

const frameTypes = { data: 0, headers: 1, reset: 3, settings: 4, ping: 6, goAway: 7, windowUpdate: 8 };
const flags = { none: 0, ack: 1, endStream: 1, endHeaders: 4 };
const frameHeaderBytes = 9;
const initialWindowBytes = 65_535;
const maxWindowBytes = 2 ** 31 - 1;

interface Call {
  readonly body: Buffer;
  readonly done: () => void;
  hasResponse: boolean;
}

/** Any failed call throws, which ends the client process and fails the benchmark. */
export class GrpcConnection {
  readonly #socket: Socket;
  readonly #headers: ReturnType<typeof encodeHeaders>;
  readonly #queued: Call[] = [];
  readonly #inFlight = new Map<number, Call>();
  #nextStream = 1;
  #sendWindowBytes = initialWindowBytes;
  #received = Buffer.alloc(0);

  /** @param method the server's address and the method's path */
  constructor(method: URL) {
    this.#headers = encodeHeaders(method);
    this.#socket = createConnection({ host: method.hostname, port: Number(method.port), noDelay: true });
    this.#socket.on('data', (chunk: Buffer) => this.#receive(chunk));
    this.#socket.write('PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n');
    this.#write(frameTypes.settings, flags.none, 0, Buffer.alloc(0));
    // Enough for 50 million responses, so the window never needs to be extended again.
    this.#write(frameTypes.windowUpdate, flags.none, 0, uint32(maxWindowBytes - initialWindowBytes));
  }

  call(message: Buffer, done: () => void): void {
    const uncompressed = Buffer.of(0);
    const body = Buffer.concat([uncompressed, uint32(message.length), message]);
    this.#queued.push({ body, done, hasResponse: false });
    this.#sendQueued();
  }

  #sendQueued(): void {
    while (this.#queued[0] !== undefined && this.#queued[0].body.length <= this.#sendWindowBytes) {
      const call = this.#queued.shift()!;
      const stream = this.#nextStream;
      this.#nextStream += 2;
      this.#sendWindowBytes -= call.body.length;
      this.#inFlight.set(stream, call);
      const headers = stream === 1 ? this.#headers.first : this.#headers.repeated;
      this.#write(frameTypes.headers, flags.endHeaders, stream, headers);
      this.#write(frameTypes.data, flags.endStream, stream, call.body);
    }
  }

  #receive(chunk: Buffer): void {
    let rest = Buffer.concat([this.#received, chunk]);
    this.#socket.cork();
    while (rest.length >= frameHeaderBytes) {
      const end = frameHeaderBytes + rest.readUIntBE(0, 3);
      if (rest.length < end) break;
      this.#handle(rest.readUInt8(3), rest.readUInt8(4), rest.readUInt32BE(5), rest.subarray(frameHeaderBytes, end));
      rest = rest.subarray(end);
    }
    this.#socket.uncork();
    this.#received = rest;
  }

  #handle(type: number, frameFlags: number, stream: number, payload: Buffer): void {
    switch (type) {
      case frameTypes.data:
        this.#inFlight.get(stream)!.hasResponse = true;
        return;
      case frameTypes.headers:
        if (frameFlags & flags.endStream) this.#finish(stream);
        return;
      case frameTypes.settings:
        if (frameFlags !== flags.ack) this.#write(type, flags.ack, 0, Buffer.alloc(0));
        return;
      case frameTypes.ping:
        return this.#write(type, flags.ack, 0, payload);
      case frameTypes.windowUpdate:
        if (stream === 0) this.#sendWindowBytes += payload.readUInt32BE();
        return this.#sendQueued();
      case frameTypes.reset:
        if (this.#inFlight.has(stream)) throw new Error('The gRPC server cancelled a call.');
        return;
      case frameTypes.goAway:
        throw new Error('The gRPC server closed the connection.');
    }
  }

  /** A failed unary call has no response message, so there is no need to decode its status. */
  #finish(stream: number): void {
    const call = this.#inFlight.get(stream)!;
    if (!call.hasResponse) throw new Error('A gRPC call failed.');
    this.#inFlight.delete(stream);
    call.done();
  }

  #write(type: number, frameFlags: number, stream: number, payload: Buffer): void {
    const frame = Buffer.allocUnsafe(frameHeaderBytes + payload.length);
    frame.writeUIntBE(payload.length, 0, 3);
    frame.writeUInt8(type, 3);
    frame.writeUInt8(frameFlags, 4);
    frame.writeUInt32BE(stream, 5);
    payload.copy(frame, frameHeaderBytes);
    this.#socket.write(frame);
  }
}

/** HPACK (RFC 7541): the first request adds each header to the dynamic table, and later ones refer to it by index. */
function encodeHeaders({ host, pathname }: URL): { first: Buffer; repeated: Buffer } {
  const addToTable = 0x40;
  const indexed = 0x80;
  const staticTableLength = 61;
  const headers = Object.entries({
    ':method': 'POST',
    ':scheme': 'http',
    ':authority': host,
    ':path': pathname,
    'content-type': 'application/grpc',
    te: 'trailers',
  });
  const literal = (text: string): number[] => [text.length, ...Buffer.from(text)];
  return {
    first: Buffer.from(headers.flatMap(([name, value]) => [addToTable, ...literal(name), ...literal(value)])),
    repeated: Buffer.from(headers.map((_, position) => indexed | (staticTableLength + headers.length - position))),
  };
}

function uint32(value: number): Buffer {
  const bytes = Buffer.allocUnsafe(4);
  bytes.writeUInt32BE(value);
  return bytes;
}
