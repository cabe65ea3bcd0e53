/**
 * Keeps a program's output from stopping or blocking it. Node ends the process if a write fails, and writes synchronously to
 * terminals, files and, on Windows, pipes. A paused terminal (Ctrl+S, a stalled SSH session, or selecting text on Windows), a
 * stalled disk or a slow reader would therefore block the event loop, and a leader would stop sending heartbeats.
 */
import { fstatSync } from 'node:fs';
import { Worker } from 'node:worker_threads';

type OutputStream = typeof process.stdout | typeof process.stderr;

/** Output beyond this backlog is dropped. */
const maxPendingBytes = 1024 * 1024;
const flushTimeoutMs = 1_000;

/** From now on, output that cannot be written is dropped. Writing resumes when the destination accepts it again. */
export function unblockTerminalOutput(): void {
  let thread: WriterThread | undefined;
  for (const stream of [process.stdout, process.stderr]) {
    // There is nowhere left to report the failure.
    stream.on('error', () => undefined);
    if (!isSynchronous(stream)) {
      limitBacklog(stream);
      continue;
    }
    const writer = (thread ??= new WriterThread());
    stream._write = (chunk: string | Buffer, encoding, done): void => {
      writer.write(stream, typeof chunk === 'string' ? Buffer.from(chunk, encoding) : chunk);
      done();
    };
  }
}

/** Devices such as `/dev/null` never make a write wait, so they need no thread. */
function isSynchronous({ fd, isTTY }: OutputStream): boolean {
  try {
    const target = fstatSync(fd);
    return isTTY || target.isFile() || (process.platform === 'win32' && !target.isCharacterDevice());
  } catch {
    return false; // a windowed app on Windows has no output
  }
}

/** Node queues output for a pipe without limit while its reader is not reading. */
function limitBacklog(stream: OutputStream & { readonly _handle?: { setBlocking?(isBlocking: boolean): void } }): void {
  const write = stream.write.bind(stream) as (...args: unknown[]) => boolean;
  stream.write = (...args: unknown[]): boolean => {
    // All processes that write to a pipe share this mode, and starting another one can switch it back.
    stream._handle?.setBlocking?.(false);
    return stream.writableLength < maxPendingBytes && write(...args);
  };
}

const writerSource = `
  const { writeFileSync } = require('node:fs');
  const { WriteStream } = require('node:tty');
  const { parentPort, workerData: pendingBytes } = require('node:worker_threads');
  const terminals = [];
  parentPort.on('message', ({ fd, isTTY, bytes }) => {
    const done = () => {
      Atomics.sub(pendingBytes, 0, bytes.length);
      Atomics.notify(pendingBytes, 0);
    };
    try {
      // A Windows console needs the stream to convert UTF-8.
      if (isTTY) return (terminals[fd] ??= new WriteStream(fd).on('error', () => {})).write(bytes, done);
      writeFileSync(fd, bytes);
    } catch {}
    done();
  });
`;

/** Does the synchronous writes on a worker thread. */
class WriterThread {
  readonly #pendingBytes = new Int32Array(new SharedArrayBuffer(Int32Array.BYTES_PER_ELEMENT));
  readonly #worker = new Worker(writerSource, { eval: true, workerData: this.#pendingBytes, execArgv: [] });

  constructor() {
    this.#worker.on('error', () => undefined).unref();
    process.on('exit', () => this.#flush());
  }

  write({ fd, isTTY }: OutputStream, chunk: Buffer): void {
    if (Atomics.load(this.#pendingBytes, 0) >= maxPendingBytes) return;
    Atomics.add(this.#pendingBytes, 0, chunk.length);
    // Copy the bytes, because posting a Buffer would clone its whole pool.
    this.#worker.postMessage({ fd, isTTY, bytes: new Uint8Array(chunk) });
  }

  /** Blocks until the backlog is written or the destination stalls, so that a fatal error's message is not lost. */
  #flush(): void {
    const pending = this.#pendingBytes;
    for (let bytes = Atomics.load(pending, 0); bytes > 0; bytes = Atomics.load(pending, 0))
      if (Atomics.wait(pending, 0, bytes, flushTimeoutMs) === 'timed-out') return;
  }
}
