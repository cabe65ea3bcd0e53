/** The client calls in a run. Each client has at most one call outstanding. */
import type { CheckedRequest } from '../../api/checked-run/checked-run.ts';
import type { ProgramResponse } from '../protocol/protocol.ts';
import { nthCommand } from './logs.ts';

export interface ClientCall {
  readonly request: CheckedRequest;
  /** The step of the first request. */
  readonly step: number;
  /** The number of entries that were committed before that step. */
  readonly committedEntries: number;
  /** The servers that have received the request since they last started. Only they can respond to the client. */
  readonly servers: Set<number>;
  /** The servers that had not applied all committed commands when they got a request. */
  readonly staleServers: Set<number>;
  /** The commands that servers appended on receiving the request, in whatever format the program uses. */
  readonly commands: Set<string>;
  /** All responses to the call. Each must be correct, because any of them could be the one that reaches the client. */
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

  /**
   * Returns the request for a new call. Each write uses a unique word, so a value such as `BreadMilk` shows which
   * writes produced it.
   */
  next(client: number, op: CheckedRequest['op'], key: string): CheckedRequest {
    const word = nthCommand(this.all.filter(({ request }) => request.op !== 'get').length);
    const value = op === 'get' ? '' : word.charAt(0).toUpperCase() + word.slice(1);
    return { client, number: this.of(client).length + 1, op, key, value };
  }

  /** Whether the request is a retry, a late duplicate of an earlier call, or the next call from an idle client. */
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

  /**
   * Delivers responses to their clients, and returns those that are accepted. A client ignores responses to its earlier
   * calls.
   */
  deliver(
    server: number,
    { responded, applied }: Pick<ProgramResponse, 'responded' | 'applied'>,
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

/** Splits a value or command into the words that were written: `TeaMilk2` contains `Tea` and `Milk2`. */
export function wordsIn(text: string | null): string[] {
  return text?.match(/[A-Z][a-z]+\d*/g) ?? [];
}
