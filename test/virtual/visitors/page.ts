import { MemberError } from '../../../renderer/client/rpc.ts';
import type { Events, Method, Params, Results } from '../../../src/api/contract.ts';
import type { VisitorBatch } from '../../../src/visitor-channel/channel.ts';
import { NoteWindow } from '../support/note-window.ts';
import type { Reader } from './reader.ts';

/** A visitor's editor, on a connection that can stall or drop. */
export class VisitorPage {
  readonly window: NoteWindow;
  readonly #visitor: Reader;
  /** The calls and events held back by a stall, or null if the connection is working. */
  #held: (() => void)[] | null = null;

  constructor(visitor: Reader, note: string, clientId = 'page') {
    this.#visitor = visitor;
    this.window = new NoteWindow(this, note, clientId);
    visitor.onMessage = (json) => this.#pass(() => this.#receive(JSON.parse(json) as VisitorBatch));
  }

  call<M extends Method>(method: M, params: Params<M>): Promise<Results[M]> {
    return new Promise((resolve, reject) => {
      const held = this.#held;
      this.#pass(() => {
        if (held === this.#held) resolve(this.#visitor.call(method, params));
        else reject(new MemberError('disconnected', ''));
      });
    });
  }

  stall(): void {
    this.#held = [];
  }

  /** Ends a stall, and delivers everything. */
  resume(): void {
    for (const deliver of this.#held ?? []) deliver();
    this.#held = null;
  }

  /** Ends a stall, dropping everything that was in flight. */
  reconnect(): void {
    const lost = this.#held ?? [];
    this.#held = null;
    this.window.session.disconnected();
    for (const fail of lost) fail();
    void this.window.session.open();
  }

  #pass(deliver: () => void): void {
    if (this.#held === null) deliver();
    else this.#held.push(deliver);
  }

  #receive(batch: VisitorBatch): void {
    if (!Array.isArray(batch)) return; // the welcome
    for (const message of batch as VisitorBatch)
      if ('method' in message && message.method === 'document')
        this.window.session.receive(message.params as Events['document']);
  }
}
