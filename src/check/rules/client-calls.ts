/** The calls of the clients in a run. A client begins a call only after a response to its last one. */
import type { CheckedRequest } from '../../api/checked-run/checked-run.ts';
import type { ProgramAnswer } from '../protocol/protocol.ts';
import { commandNumber } from './logs.ts';

export interface ClientCall {
  readonly request: CheckedRequest;
  /** The step of the first request. */
  readonly step: number;
  /** The number of entries that were committed before that step. */
  readonly committedEntries: number;
  /** The servers that have got a request since their start. Only they can reach the client. */
  readonly servers: Set<number>;
  /** The servers that had not applied all committed commands when they got a request. */
  readonly staleServers: Set<number>;
  /** The commands that servers appended when they got a request. Their form is the program's own. */
  readonly commands: Set<string>;
  /** Any of them can be the one that the network does not lose, so each one must be right. */
  readonly responses: {
    readonly step: number;
    readonly value: string;
    /** The commands that the server applied in that step. */
    readonly commands: readonly string[];
  }[];
}

export interface CallResponse {
  readonly call: ClientCall;
  readonly value: string;
}

export class ClientCalls {
  /** In the order of their first requests. */
  readonly all: ClientCall[] = [];

  of(client: number): ClientCall[] {
    return this.all.filter(({ request }) => request.client === client);
  }

  find({ client, number }: Pick<CheckedRequest, 'client' | 'number'>): ClientCall | undefined {
    return this.of(client)[number - 1];
  }

  isWaiting(client: number): boolean {
    return this.of(client).at(-1)?.responses.length === 0;
  }

  /** Returns the request of a new call. Each write has a word of its own, so a value shows its writes: `BreadMilk`. */
  next(client: number, op: CheckedRequest['op'], key: string): CheckedRequest {
    const word = commandNumber(this.all.filter(({ request }) => request.op !== 'get').length);
    const value = op === 'get' ? '' : word.charAt(0).toUpperCase() + word.slice(1);
    return { client, number: this.of(client).length + 1, op, key, value };
  }

  /** Returns true for a retry, for a late copy of an earlier call, and for the next call of a client that does not wait. */
  admits(request: CheckedRequest): boolean {
    const { client, number } = request;
    return this.find(request) !== undefined || (number === this.of(client).length + 1 && !this.isWaiting(client));
  }

  receive(server: number, request: CheckedRequest, now: Pick<ClientCall, 'step' | 'committedEntries'>): ClientCall {
    let call = this.find(request);
    if (call === undefined) {
      call = { request, ...now, servers: new Set(), staleServers: new Set(), commands: new Set(), responses: [] };
      this.all.push(call);
    }
    call.servers.add(server);
    return call;
  }

  disconnect(server: number): void {
    for (const { servers } of this.all) servers.delete(server);
  }

  /** Returns the responses that count. A client ignores those to its earlier calls. */
  deliver(
    server: number,
    { responded, applied }: Pick<ProgramAnswer, 'responded' | 'applied'>,
    step: number,
  ): CallResponse[] {
    const delivered: CallResponse[] = [];
    for (const { client, number, value } of responded) {
      const call = this.of(client).at(-1);
      if (call?.request.number !== number || !call.servers.has(server)) continue;
      call.responses.push({ step, value, commands: applied.flatMap(({ command }) => command ?? []) });
      delivered.push({ call, value });
    }
    return delivered;
  }
}

/** Returns the words of writes in a value or a command: `Tea` and `Milk2` in `TeaMilk2`. */
export function wordsIn(text: string | null): string[] {
  return text?.match(/[A-Z][a-z]+\d*/g) ?? [];
}
