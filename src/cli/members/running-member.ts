import { once } from 'node:events';
import { createConnection, type Socket } from 'node:net';
import { createInterface } from 'node:readline';
import type {
  ErrorCode,
  Events,
  EventTopic,
  MemberStatus,
  Method,
  Params,
  Results,
  RpcNotification,
  RpcResponse,
} from '../../api/contract.ts';
import { methodTraits } from '../../api/method-traits.ts';
import { controlSocketPaths } from '../../system/control-socket-path.ts';
import { CommandFailure, type ExitReason } from '../shared/failure.ts';

/** The timeout for the first response, so that a hung member does not hang a health check too. */
const firstAnswerMs = 10_000;

const errorsByReason: readonly (readonly [ExitReason, readonly ErrorCode[]])[] = [
  ['usage', ['invalid-request', 'unknown-method', 'not-an-invite', 'invite-cut-off', 'invite-damaged', 'bad-address']],
  ['notFound', ['unknown-note', 'unknown-version', 'unknown-member', 'unknown-copy', 'file-unreadable']],
  ['unavailable', ['not-a-member', 'damaged', 'diverged']],
  ['cannotWrite', ['disk-full', 'storage-failed', 'file-unwritable']],
  ['tryAgain', ['no-majority', 'busy', 'unreachable', 'too-many-waiting', 'stale-document', 'images-unsent']],
  ['tryAgain', ['no-successor', 'successor-unreachable', 'successor-behind', 'not-elected']],
  ['tryAgain', ['backup-not-downloaded']],
  ['unconfirmed', ['timeout']],
  ['refused', ['has-past', 'purpose-needed', 'unclear-remarks']],
  [
    'refused',
    ['refused', 'text-changed', 'already-a-member', 'too-large', 'invite-expired', 'invite-used', 'invite-revoked'],
  ],
  ['refused', ['other-backup', 'backup-locked', 'bin-full']],
];

interface AwaitedAnswer {
  readonly method: string;
  resolve(result: unknown): void;
  reject(failure: CommandFailure): void;
}

/** A connection to the control socket of a member. It keeps the process alive only during a call. */
export class RunningMember {
  readonly dataDirectory: string;
  readonly #socket: Socket;
  readonly #calls = new Map<RpcResponse['id'], AwaitedAnswer>();
  #lastId = 0;
  #onEvent: ((event: RpcNotification) => void) | null = null;

  /** Returns null unless a member that this user can access is running in the directory. */
  static async connect(dataDirectory: string): Promise<RunningMember | null> {
    for (const path of controlSocketPaths(dataDirectory)) {
      const socket = createConnection(path);
      const isConnected = await once(socket, 'connect').then(
        () => true,
        () => false,
      );
      if (isConnected) return new RunningMember(dataDirectory, socket);
    }
    return null;
  }

  private constructor(dataDirectory: string, socket: Socket) {
    this.dataDirectory = dataDirectory;
    this.#socket = socket.unref();
    const lines = createInterface({ input: socket });
    lines.on('line', (line) => {
      const isCutShort = socket.readableEnded;
      if (!isCutShort) this.#receive(JSON.parse(line) as RpcResponse | RpcNotification);
    });
    for (const emitter of [lines, socket]) emitter.on('error', () => undefined); // a `close` event follows
    socket.on('close', () => this.#failAll(endedFailure));
  }

  /** Throws CommandFailure, including when the member hangs. */
  async status(): Promise<MemberStatus> {
    const message = `The member in ${this.dataDirectory} is not responding.`;
    const timer = setTimeout(() => this.#failAll(() => new CommandFailure('unavailable', message)), firstAnswerMs);
    try {
      return await this.call('status', {});
    } finally {
      clearTimeout(timer);
    }
  }

  /** Throws a CommandFailure whose details include the API error `code`. */
  call<M extends Method>(method: M, params: Params<M>): Promise<Results[M]> {
    return this.request(method, params) as Promise<Results[M]>;
  }

  /** Like `call`, but untyped. Only the member validates the method and parameters. */
  request(method: string, params: unknown): Promise<unknown> {
    if (!this.#socket.writable) return Promise.reject(new CommandFailure('unavailable', 'The member has stopped.'));
    const id = ++this.#lastId;
    this.#socket.ref().write(`${JSON.stringify({ jsonrpc: '2.0', id, method, params })}\n`);
    return new Promise((resolve, reject) => this.#calls.set(id, { method, resolve, reject }));
  }

  /** Subscribes to a topic, replacing any earlier subscription. */
  async watch<Topic extends EventTopic>(topic: Topic, listener: (event: Events[Topic]) => void): Promise<void> {
    this.#onEvent = ({ method, params }) => {
      if (method === topic) listener(params as Events[Topic]);
    };
    await this.call('subscribe', { topics: [topic] });
  }

  #receive(message: RpcResponse | RpcNotification): void {
    if ('method' in message) return this.#onEvent?.(message);
    const call = this.#calls.get(message.id);
    this.#calls.delete(message.id);
    if (this.#calls.size === 0) this.#socket.unref();
    if ('result' in message) return call?.resolve(message.result);
    const { code, unchanged, canSetAside } = message.error.data;
    const reason = unchanged ? 'tryAgain' : reasonOf(code);
    const failure = new CommandFailure(reason, message.error.message, { code, ...(canSetAside && { canSetAside }) });
    // An error without an ID is about the whole connection.
    if (message.id === null) this.#failAll(() => failure);
    else call?.reject(failure);
  }

  #failAll(failureOf: (method: string) => CommandFailure): void {
    for (const call of this.#calls.values()) call.reject(failureOf(call.method));
    this.#calls.clear();
    this.#socket.destroy();
  }
}

function reasonOf(code: ErrorCode): ExitReason {
  return errorsByReason.find(([, codes]) => codes.includes(code))?.[0] ?? 'failed';
}

function endedFailure(method: string): CommandFailure {
  const ended = 'The member stopped before it responded.';
  if (method === 'status') return new CommandFailure('unavailable', ended);
  const isRead = Object.hasOwn(methodTraits, method) && methodTraits[method as Method].effect === 'read';
  if (isRead) return new CommandFailure('tryAgain', `${ended} Nothing was changed.`);
  return new CommandFailure('unconfirmed', `${ended} The change may or may not have been made.`);
}
