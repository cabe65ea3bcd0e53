/** A visitor without a browser: the real channel, and an editor that follows the same rules as the page. */
import { randomBytes } from 'node:crypto';
import { ChangeSet, Text, type ChangeSpec } from '@codemirror/state';
import { WebSocket } from 'ws';
import {
  eventTopics,
  type Change,
  type Events,
  type EventTopic,
  type Method,
  type Params,
  type Results,
} from '../../../src/api/contract.ts';
import { rebaseAll, type Edit } from '../../../src/notes/text/rebase.ts';
import type { VisitorBatch, VisitSocket } from '../../../src/visitor-channel/channel.ts';
import { linkKeys, type LinkKeys } from '../../../src/visitor-channel/link-keys.ts';
import { LongPollClientSocket } from '../../../src/visitor-channel/long-poll-client-socket.ts';
import { channelUrl, openVisitSession, type VisitSession } from '../../../src/visitor-channel/open-visit-session.ts';
import { CallError } from './harness.ts';

export const transports = ['a WebSocket', 'plain requests'] as const;
export type Transport = (typeof transports)[number];

/** Connects as the page at this address would. */
export function connectOver(transport: Transport, link: string, keys: LinkKeys): VisitSocket {
  const { host, origin } = new URL(link);
  if (transport === 'plain requests')
    return new LongPollClientSocket(host, keys, (url, options) => fetch(url, { ...options, headers: { origin } }));
  // Deliver each message in a separate event loop turn, as a browser does.
  return new WebSocket(channelUrl(host, keys), { origin, allowSynchronousEvents: false });
}

export interface VisitorOptions {
  /** Defaults to a WebSocket. */
  readonly transport?: Transport;
  readonly name?: string;
  /** The device ID. Defaults to a new random one. */
  readonly device?: string;
  /** Defaults to a new connection to the address in the link. */
  readonly socket?: VisitSocket;
}

/** Longer than the real page's timeout, which a stall on a busy test machine could exceed. */
const silenceLimitMs = 120_000;

export class VisitorClient {
  /** All responses and events so far. */
  readonly messages: VisitorBatch[number][] = [];
  readonly visit: VisitSession;
  readonly device: string;
  /** Whether to record `messages`. Turn this off in long runs to save memory. */
  keepsMessages = true;
  readonly #pending = new Map<unknown, { resolve(result: unknown): void; reject(error: Error): void }>();
  readonly #listeners = new Set<(topic: EventTopic, params: unknown) => void>();
  #nextId = 1;
  #end: string | null = null;

  private constructor(visit: VisitSession, device: string) {
    this.visit = visit;
    this.device = device;
    visit.listen((message) => this.#receive(message));
    void visit.ended.then((end) => {
      this.#end = end;
      for (const call of this.#pending.values()) call.reject(new CallError('closed', end));
    });
  }

  /** Connects with a link, and subscribes to all topics. Rejects with ChannelEndedError. */
  static async enter(link: string, options: VisitorOptions = {}): Promise<VisitorClient> {
    const { name = 'Mia', device = randomBytes(16).toString('hex'), transport = 'a WebSocket' } = options;
    const keys = await linkKeys(new URL(link).hash.slice(1));
    const socket = options.socket ?? connectOver(transport, link, keys);
    const client = new VisitorClient(await openVisitSession(socket, keys, { name, device }, silenceLimitMs), device);
    await client.call('subscribe', { topics: [...eventTopics] });
    return client;
  }

  call<M extends Method>(method: M, params: Params<M>): Promise<Results[M]> {
    return this.request(method, params) as Promise<Results[M]>;
  }

  request(method: string, params: unknown): Promise<unknown> {
    const request = { jsonrpc: '2.0', id: this.#nextId++, method, params } as const;
    return new Promise((resolve, reject) => {
      if (this.#end !== null) return reject(new CallError('closed', this.#end));
      this.#pending.set(request.id, { resolve, reject });
      this.visit.send(request);
    });
  }

  on<T extends EventTopic>(topic: T, listener: (params: Events[T]) => void): void {
    this.#listeners.add((each, params) => each === topic && listener(params as Events[T]));
  }

  /** Returns the events of a topic so far. */
  events<T extends EventTopic>(topic: T): Events[T][] {
    return this.messages.flatMap((each) =>
      'method' in each && each.method === topic ? [each.params as Events[T]] : [],
    );
  }

  async open(note: string): Promise<VisitorEditor> {
    return new VisitorEditor(this, await this.call('notes.open', { note }));
  }

  close(): void {
    this.visit.close();
  }

  #receive(message: VisitorBatch[number]): void {
    if (this.keepsMessages) this.messages.push(message);
    if ('method' in message && message.method === 'extended') return;
    if ('method' in message) return this.#listeners.forEach((listener) => listener(message.method, message.params));
    const call = this.#pending.get(message.id);
    this.#pending.delete(message.id);
    if ('error' in message) call?.reject(new CallError(message.error.data.code, message.error.message));
    else call?.resolve(message.result);
  }
}

const clientId = 'editor';

/**
 * A visitor's editor that applies changes immediately, and sends them one batch at a time. It does not reopen its note
 * after a failure.
 */
export class VisitorEditor {
  /** The position after the last local change. */
  cursor = 0;
  /** The reason for each edit that was partly rejected, in order. */
  readonly refusals: string[] = [];
  readonly #client: VisitorClient;
  readonly #note: string;
  readonly #epoch: string;
  #version: number;
  #text: Text;
  #unconfirmed: readonly Edit[] = [];
  #sending: Promise<void> | null = null;
  #confirmed: (() => void) | null = null;
  #inFlight = 0;

  constructor(client: VisitorClient, { note, epoch, version, text }: Results['notes.open']) {
    this.#client = client;
    this.#note = note;
    this.#epoch = epoch;
    this.#version = version;
    this.#text = Text.of(text.split('\n'));
    client.on('document', (event) => this.#receive(event));
  }

  get text(): string {
    return this.#text.toString();
  }

  /** Inserts at the cursor. Resolves like `change`. */
  type(insert: string): Promise<void> {
    return this.change({ from: this.cursor, insert }, true);
  }

  /** Changes the text at once. Resolves when the member has persisted and confirmed all changes so far. */
  change(spec: ChangeSpec, continues = false): Promise<void> {
    const changes = ChangeSet.of(spec, this.#text.length);
    changes.iterChangedRanges((_fromA, _toA, _fromB, toB) => (this.cursor = toB));
    this.#text = changes.apply(this.#text);
    this.#unconfirmed = [...this.#unconfirmed, { changes, continues }];
    return (this.#sending ??= this.#sendAll().finally(() => (this.#sending = null)));
  }

  /** Shows the cursor to the others. */
  async show(): Promise<void> {
    const head = this.#unconfirmed.reduceRight((at, { changes }) => changes.invertedDesc.mapPos(at), this.cursor);
    const selection = { note: this.#note, epoch: this.#epoch, version: this.#version, anchor: head, head };
    await this.#client.call('presence.show', { selection });
  }

  async #sendAll(): Promise<void> {
    while (this.#unconfirmed.length > 0) {
      const updates = this.#unconfirmed.map(({ changes, continues }) => ({
        clientId,
        changes: changes.toJSON() as Change,
        continues,
      }));
      this.#inFlight = updates.length;
      const confirmed = new Promise<void>((resolve) => (this.#confirmed = resolve));
      const { refused } = await this.#client.call('notes.push', {
        note: this.#note,
        epoch: this.#epoch,
        version: this.#version,
        updates,
      });
      if (refused !== null) this.refusals.push(refused);
      await confirmed;
    }
  }

  #receive(event: Events['document']): void {
    if (event.type !== 'updates' || event.note !== this.#note) return;
    for (const update of event.updates.slice(this.#version - event.fromVersion)) {
      this.#version += 1;
      if (update.clientId === clientId) {
        this.#unconfirmed = this.#unconfirmed.slice(1);
        this.#inFlight -= 1;
        continue;
      }
      const { edits, accepted } = rebaseAll(this.#unconfirmed, {
        ...update,
        changes: ChangeSet.fromJSON(update.changes),
      });
      this.#unconfirmed = edits;
      this.#text = accepted.changes.apply(this.#text);
      this.cursor = accepted.changes.mapPos(this.cursor, -1);
    }
    if (this.#inFlight === 0) this.#confirmed?.();
  }
}
