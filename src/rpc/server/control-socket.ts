import { chmod, unlink } from 'node:fs/promises';
import { createServer, type Server, type Socket } from 'node:net';
import type { EventTopic } from '../../api/contract.ts';
import { controlSocketPath, controlSocketPaths } from '../../system/control-socket-path.ts';
import { logger } from '../../system/logger.ts';
import { ApiError, messageOf } from '../errors.ts';
import { absolutePath } from './chosen-files.ts';
import { LineWriter } from './line-writer.ts';
import { handleRequest, errorResponse, notification, type Client, type Handlers } from './rpc.ts';

const limits = {
  connections: 64,
  /** The maximum length of a request line. */
  lineBytes: 8 * 1024 * 1024,
  /** A connection is paused once it has this many unanswered requests. */
  requestsInFlight: 4096,
  /** A client with a larger unread backlog gets no high-frequency events. */
  behindBytes: 1024 * 1024,
} as const;

export class ControlSocketError extends Error {
  override readonly name = 'ControlSocketError';
}

export interface ControlSocket {
  readonly path: string;
  close(): Promise<void>;
}

/**
 * Serves the API as newline-delimited JSON-RPC 2.0. The caller must hold the data directory's lock, because any
 * existing socket file is deleted.
 *
 * @throws ControlSocketError
 */
export async function serveControlSocket(
  dataDirectory: string,
  handlers: Handlers,
  attach: (client: Client) => () => void,
): Promise<ControlSocket> {
  const path = controlSocketPath(dataDirectory);
  // sockaddr_un has 108 bytes on Linux and 104 elsewhere. A longer path would be truncated, and name another file.
  if (process.platform !== 'win32' && Buffer.byteLength(path) > 103) {
    throw new ControlSocketError(
      `The path of the control socket is too long for this system (103 bytes at most): ${path}. Use a shorter data directory.`,
    );
  }
  if (process.platform !== 'win32') await unlink(path).catch(() => undefined);
  const sockets = new Set<Socket>();
  const accept = (socket: Socket): void => {
    socket.on('error', () => undefined); // a `close` event follows
    // On Windows, other accounts can connect to the pipe, though not write to it. They must not use up all the
    // connections.
    const silent =
      sockets.size < limits.connections ? undefined : [...sockets].find(({ bytesRead }) => bytesRead === 0);
    if (silent !== undefined) sockets.delete(silent.destroy());
    if (sockets.size >= limits.connections) {
      socket.resume();
      socket.end(
        `${JSON.stringify(errorResponse(null, new ApiError('refused', `${limits.connections} programs are already connected.`)))}\n`,
      );
      return;
    }
    sockets.add(socket);
    socket.once('close', () => sockets.delete(socket));
    serveConnection(socket, handlers, attach);
  };
  const servers: Server[] = [];
  const close = async (): Promise<void> => {
    const closed = servers.map((server) => new Promise((resolve) => server.close(resolve)));
    for (const socket of sockets) socket.destroy();
    await Promise.all(closed);
  };
  try {
    for (const each of controlSocketPaths(dataDirectory)) {
      const server = createServer({ allowHalfOpen: true }, accept);
      servers.push(server);
      await listen(server, each);
    }
    if (process.platform !== 'win32') await chmod(path, 0o600);
  } catch (error) {
    await close();
    throw new ControlSocketError(`The control socket ${path} could not be opened: ${messageOf(error)}`, {
      cause: error,
    });
  }
  return { path, close };
}

function listen(server: Server, path: string): Promise<void> {
  // The folder should have mode 0700. In case it does not, the umask protects the socket between bind and chmod.
  const mask = process.platform === 'win32' ? null : process.umask(0o177);
  return new Promise<void>((resolve, reject) => {
    server.once('error', reject);
    server.listen(path, () => {
      // Accepting a connection can fail, as when too many files are open. The server keeps listening.
      server.off('error', reject).on('error', (error) => logger.warn(`the control socket: ${error.message}`));
      resolve();
    });
  }).finally(() => {
    if (mask !== null) process.umask(mask);
  });
}

function serveConnection(socket: Socket, handlers: Handlers, attach: (client: Client) => () => void): void {
  const writer = new LineWriter(socket);
  const client: Client = {
    topics: new Set<EventTopic>(),
    openNotes: new Set(),
    pathOf: absolutePath,
    notify: (topic, params) => writer.write(notification(topic, params)),
    isBehind: () => socket.writableLength > limits.behindBytes,
  };
  const detach = attach(client);
  let inFlight = 0;
  let hasInputEnded = false;
  // Programs such as socat half-close the socket at the end of their input, and then wait for the responses.
  const endIfDone = (): void => {
    if (hasInputEnded && inFlight === 0) writer.end();
  };
  const onLine = (line: string): void => {
    let request: unknown;
    try {
      request = JSON.parse(line);
    } catch {
      if (line.trim() === '') return;
      writer.write(errorResponse(null, new ApiError('invalid-request', 'That line is not JSON.'), -32700));
      return;
    }
    const response = handleRequest(handlers, client, request);
    if (!(response instanceof Promise)) {
      if (response !== null) writer.write(response);
      return;
    }
    inFlight++;
    if (inFlight >= limits.requestsInFlight) socket.pause();
    void response.then((settled) => {
      if (inFlight-- >= limits.requestsInFlight) socket.resume();
      if (settled !== null) writer.write(settled);
      endIfDone();
    });
  };
  const lines = new LineSplitter(limits.lineBytes, onLine);
  const onEnd = (): void => {
    lines.push(Buffer.from('\n')); // the last line needs no line break
    hasInputEnded = true;
    endIfDone();
  };
  socket.on('data', (chunk) => {
    if (lines.push(typeof chunk === 'string' ? Buffer.from(chunk) : chunk)) return;
    writer.write(
      errorResponse(null, new ApiError('too-large', `A line can have at most ${limits.lineBytes} bytes.`), -32600),
    );
    writer.end();
    socket.removeAllListeners('data').removeListener('end', onEnd).resume();
  });
  socket.once('end', onEnd);
  socket.once('close', detach);
}

/** Splits a byte stream into lines, with a limit on their length. */
class LineSplitter {
  readonly #limit: number;
  readonly #onLine: (line: string) => void;
  #parts: Buffer[] = [];
  #held = 0;

  constructor(limit: number, onLine: (line: string) => void) {
    this.#limit = limit;
    this.#onLine = onLine;
  }

  /** Returns false if a line is too long, in which case the caller must stop reading. */
  push(chunk: Buffer): boolean {
    const end = chunk.lastIndexOf(10);
    if (end === -1) return this.#hold(chunk);
    const from = this.#held === 0 ? 0 : chunk.indexOf(10) + 1;
    if (from > 0) {
      if (!this.#hold(chunk.subarray(0, from - 1))) return false;
      this.#onLine(Buffer.concat(this.#parts).toString('utf8'));
      this.#parts = [];
      this.#held = 0;
    }
    // Decoding all complete lines at once is faster, because a chunk often contains hundreds.
    if (from <= end) for (const line of chunk.toString('utf8', from, end).split('\n')) this.#onLine(line);
    return end + 1 === chunk.length || this.#hold(chunk.subarray(end + 1));
  }

  #hold(part: Buffer): boolean {
    this.#parts.push(part);
    this.#held += part.length;
    return this.#held <= this.#limit;
  }
}
