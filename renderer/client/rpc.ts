/**
 * The window's client for the member's API: JSON-RPC 2.0 over a message port, typed by the contract.
 *
 * The port may be replaced at any time, because a restarted member comes with a new one. Calls in flight then fail with
 * `disconnected`, and the `onConnected` listeners refetch their data.
 */
import type {
  ErrorCode,
  Events,
  EventTopic,
  Method,
  Params,
  Results,
  RpcRequest,
  TraceReceipt,
} from '../../src/api/contract.ts';
import { eventTopics } from '../../src/api/events.ts';
import { methodTraits } from '../../src/api/method-traits.ts';

/** The part of a `MessagePort` that this client needs. */
export interface Port {
  /** Starts receiving. Called once. */
  listen(take: (message: unknown) => void): void;
  send(message: RpcRequest | TraceReceipt): void;
  close(): void;
}

/**
 * - `disconnected`: the member's process is unreachable, and the call may or may not have taken effect.
 * - `page-too-long`: the notes do not fit into one exported or printed document.
 * - `attachment-missing`: a note cannot be copied to another group, because this laptop lacks one of its files.
 * - `too-many-notes`: `too-large`, because the group has reached its note limit.
 * - `backup-in-the-way`: `other-backup`, for a file that can be set aside.
 * - `suggesting`: the call would change a note directly while the user is suggesting in it.
 */
export type FailureCode =
  | ErrorCode
  | 'too-many-notes'
  | 'backup-in-the-way'
  | 'disconnected'
  | 'page-too-long'
  | 'attachment-missing'
  | 'suggesting';

/** A call that the member answered with an error, or could not answer. `message` is English, for logs. */
export class MemberError extends Error {
  readonly code: FailureCode;

  constructor(code: FailureCode, message: string) {
    super(message);
    this.name = 'MemberError';
    this.code = code;
  }
}

/** The part of the connection that the interface needs. */
export interface Member<Offered extends Method = Method> {
  call<M extends Offered>(method: M, params: Params<M>): Promise<Results[M]>;
}

function notesEditedBy(method: Method, params: object): readonly unknown[] {
  const takesSide = method === 'doubts.settle' && 'take' in params && params.take !== undefined;
  if (!takesSide && !methodTraits[method].editsNamedNotes) return [];
  if ('note' in params) return [params.note];
  return 'notes' in params && Array.isArray(params.notes) ? params.notes : [];
}

export class MemberConnection implements Member {
  /** While true, calls that need a majority fail at once with `no-majority`, unless they are forced. */
  hasLostMajority = false;
  /** Returns the notes that the user is suggesting in. Calls that would edit one fail at once with `suggesting`. */
  suggestingIn: () => readonly string[] = () => [];
  #port: Port | null = null;
  #hold: Promise<void> | null = null;
  #nextId = 1;
  readonly #calls = new Map<number, OpenCall>();
  readonly #connected = new Set<() => void>();
  readonly #disconnected = new Set<() => void>();
  readonly #listeners = Object.fromEntries(eventTopics.map((topic) => [topic, new Set()])) as Listeners;

  /** Replaces the current port, and subscribes on the new one. */
  connect(port: Port): void {
    this.disconnect();
    this.#port = port;
    port.listen((message) => {
      if (this.#port === port) this.#receive(message);
    });
    // Subscribe before the listeners make their first reads, so that no change is missed in between.
    this.#subscribe();
    for (const listener of this.#connected) listener();
  }

  /** Closes the port when the member's process is gone. Calls in flight fail with `disconnected`. */
  disconnect(): void {
    if (this.#port === null) return;
    this.#port.close();
    this.#port = null;
    const calls = [...this.#calls.values()];
    this.#calls.clear();
    for (const call of calls) call.reject(new MemberError('disconnected', 'the member went away'));
    for (const listener of this.#disconnected) listener();
  }

  /** Makes calls wait for `ready` instead of failing without a port. They are then sent in order. */
  holdCallsUntil(ready: Promise<void>): void {
    this.#hold = ready.then(() => {
      this.#hold = null;
    });
  }

  #subscribe(): void {
    const topics = eventTopics.filter((topic) => !isOnDemand(topic) || this.#listeners[topic].size > 0);
    this.call('subscribe', { topics }).catch(() => {
      // The window gets no updates now, but the listeners' own calls will report the problem.
    });
  }

  /** Only ever rejects with a `MemberError`. */
  call<M extends Method>(method: M, params: Params<M>): Promise<Results[M]> {
    if (this.#port !== null && this.hasLostMajority && methodTraits[method].needsMajority && !('force' in params)) {
      return Promise.reject(new MemberError('no-majority', 'too few laptops are here'));
    }
    const edited = notesEditedBy(method, params);
    if (edited.length > 0 && this.suggestingIn().some((note) => edited.includes(note))) {
      return Promise.reject(new MemberError('suggesting', 'the note is in suggesting mode'));
    }
    if (this.#hold === null || methodTraits[method].isPerConnection) return this.#send(method, params);
    return this.#hold.then(() => this.#send(method, params));
  }

  #send<M extends Method>(method: M, params: Params<M>): Promise<Results[M]> {
    const port = this.#port;
    if (port === null) return Promise.reject(new MemberError('disconnected', 'no member is connected'));
    return new Promise((resolve, reject) => {
      const id = this.#nextId++;
      // The only place where a response is cast. This is safe because the member is built from the same contract.
      this.#calls.set(id, { resolve: (result) => resolve(result as Results[M]), reject });
      port.send({ jsonrpc: '2.0', id, method, params });
    });
  }

  /** Subscribes to a topic, across reconnections. Returns a function that unsubscribes. */
  on<T extends EventTopic>(topic: T, listener: (event: Events[T]) => void): () => void {
    const listeners: Set<(event: Events[T]) => void> = this.#listeners[topic];
    listeners.add(listener);
    if (isOnDemand(topic) && listeners.size === 1) this.#subscribe();
    return () => {
      const wasListening = listeners.delete(listener);
      if (isOnDemand(topic) && wasListening && listeners.size === 0) this.#subscribe();
    };
  }

  /** Calls `listener` on every new connection, so that it can refetch its data. */
  onConnected(listener: () => void): () => void {
    this.#connected.add(listener);
    return () => this.#connected.delete(listener);
  }

  onDisconnected(listener: () => void): () => void {
    this.#disconnected.add(listener);
    return () => this.#disconnected.delete(listener);
  }

  #receive(message: unknown): void {
    if (isNotification(message)) this.#emit(message);
    else if (isResponse(message)) this.#settle(message);
  }

  #emit<T extends EventTopic>(notification: Notification<T>): void {
    const listeners: Set<(event: Events[T]) => void> = this.#listeners[notification.method];
    for (const listener of [...listeners]) listener(notification.params);
    if (notification.method === 'trace') this.#port?.send({ jsonrpc: '2.0', method: 'trace' });
  }

  #settle(response: Response): void {
    const call = this.#calls.get(response.id);
    if (call === undefined) return;
    this.#calls.delete(response.id);
    if (response.error === undefined) call.resolve(response.result);
    else {
      const { data, message = '' } = response.error;
      const code = data?.canSetAside ? 'backup-in-the-way' : (data?.code ?? 'internal');
      call.reject(new MemberError(data?.limit === 'notes' ? 'too-many-notes' : code, message));
    }
  }
}

interface OpenCall {
  resolve(result: unknown): void;
  reject(error: MemberError): void;
}
type Listeners = { readonly [T in EventTopic]: Set<(event: Events[T]) => void> };
type Notification<T extends EventTopic = EventTopic> = {
  [K in T]: { readonly method: K; readonly params: Events[K] };
}[T];
interface Response {
  readonly id: number;
  readonly result?: unknown;
  readonly error?: {
    readonly message?: string;
    readonly data?: { readonly code?: ErrorCode; readonly limit?: 'notes'; readonly canSetAside?: true };
  };
}

const isTopic = (method: unknown): boolean => eventTopics.some((topic) => topic === method);
/** These topics add work to every command, so the window only subscribes while it has a listener. */
const isOnDemand = (topic: EventTopic): boolean => topic === 'trace' || topic === 'log';

function isNotification(message: unknown): message is Notification {
  return (
    isObject(message) && !('id' in message) && 'params' in message && 'method' in message && isTopic(message.method)
  );
}

function isResponse(message: unknown): message is Response {
  return isObject(message) && 'id' in message && typeof message.id === 'number' && !('method' in message);
}

function isObject(value: unknown): value is object {
  return typeof value === 'object' && value !== null;
}
