import { MemberError } from '../../../renderer/client/rpc.ts';
import { eventTopics, type Events, type Method, type Params, type Results } from '../../../src/api/contract.ts';
import type { VisitorBatch } from '../../../src/visitor-channel/channel.ts';
import type { Laptop } from '../support/laptop.ts';
import { MemoryVisitPort, type PlainSocket } from '../support/visit-port.ts';

/** A visitor who records everything the host sends, and opens each note that appears in the list. */
export class Reader {
  /** Every message from the host, across all connections. */
  readonly received: string[] = [];
  /** The titles in the list, by note. */
  readonly listed = new Map<string, string>();
  /** Called with each message at the moment the host sends it. */
  onMessage: (json: string) => void = () => undefined;
  /** Set this to false for a visitor who does only what the test says. */
  opensNotes = true;
  /** The visitor's name. A change takes effect on the next `connect`, with the same device ID. */
  name: string;
  socket!: PlainSocket;
  readonly #host: Laptop;
  readonly #visit: string;
  readonly #device: string;
  readonly #calls = new Map<unknown, { resolve(result: unknown): void; reject(error: Error): void }>();
  readonly #open = new Set<string>();
  #lastId = 0;

  constructor(host: Laptop, visit: string, name = 'Mia') {
    this.#host = host;
    this.#visit = visit;
    this.name = name;
    this.#device = Buffer.alloc(16, name).toString('hex');
  }

  get titles(): string[] {
    return [...this.listed.values()].sort();
  }

  hasSeen(word: string): boolean {
    return this.received.some((json) => json.includes(word));
  }

  /** Call this again after a restart of the host. */
  async connect(): Promise<void> {
    this.#open.clear();
    this.socket = MemoryVisitPort.of(this.#host.member).connect(this.#visit, (json) => this.#receive(json));
    this.socket.sendToHost({ name: this.name, device: this.#device });
    await this.call('subscribe', { topics: [...eventTopics] });
    await this.#list();
  }

  call<M extends Method>(method: M, params: Params<M>): Promise<Results[M]> {
    const id = ++this.#lastId;
    this.socket.sendToHost({ jsonrpc: '2.0', id, method, params });
    return new Promise((resolve, reject) => this.#calls.set(id, { resolve, reject }));
  }

  async #list(): Promise<void> {
    const { notes } = await this.call('notes.list', {});
    this.#listChanged({ type: 'changed', notes, deleted: [...this.listed.keys()] });
  }

  #receive(json: string): void {
    this.received.push(json);
    this.onMessage(json);
    const batch = JSON.parse(json) as VisitorBatch;
    if (!Array.isArray(batch)) return; // the welcome
    for (const message of batch as VisitorBatch) {
      if ('result' in message) this.#calls.get(message.id)?.resolve(message.result);
      else if ('error' in message) this.#calls.get(message.id)?.reject(new MemberError(message.error.data.code, ''));
      else if (message.method === 'notes') this.#listChanged(message.params as Events['notes']);
      else if (message.method === 'document') this.#documentChanged(message.params as Events['document']);
    }
  }

  #listChanged(change: Events['notes']): void {
    if (change.type === 'replaced') return void this.#list().catch(() => undefined);
    for (const note of change.deleted) this.listed.delete(note);
    for (const { note, title } of change.notes) {
      this.listed.set(note, title);
      if (!this.opensNotes || this.#open.has(note)) continue;
      this.#open.add(note);
      this.call('notes.open', { note }).catch(() => this.#open.delete(note));
    }
  }

  #documentChanged(event: Events['document']): void {
    if (event.type === 'deleted') this.#open.delete(event.note);
  }
}
