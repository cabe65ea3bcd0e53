import { EventEmitter, once } from 'node:events';
import { createConnection, type Socket } from 'node:net';
import { createInterface } from 'node:readline';
import { expect } from 'vitest';
import type { Method, Params, Results } from '../../../src/api/contract.ts';
import { eventTopics } from '../../../src/api/events.ts';
import { controlSocketPath } from '../../../src/system/control-socket-path.ts';
import { ControlClient, type MemberProcess } from '../../support/members/harness.ts';
import { callExamples, type EventExample } from './api-page.ts';
import { differences, differencesFromClosest, parseExampleValue } from './shown-value.ts';

/** Sends the examples of docs/api.md to real members, and compares the answers and events with the page. */
export class ExampleRunner {
  /** The examples that have not run yet. */
  readonly remaining = callExamples();
  readonly #connections = new Map<MemberProcess, Connection>();
  readonly #events = new Map<string, unknown[]>(eventTopics.map((topic) => [topic, []]));

  /**
   * Runs the next example of a method. `values` overrides parameters that the page cannot know, such as IDs and paths.
   * Mismatches only fail the test at the end, so that one run shows them all.
   */
  async run<M extends Method>(member: MemberProcess, method: M, values: object = {}): Promise<Results[M]> {
    const example = this.remaining.find((each) => each.method === method);
    if (example === undefined) throw new Error(`docs/api.md has no further example of ${method}.`);
    this.remaining.splice(this.remaining.indexOf(example), 1);
    expect(Object.keys(example.params)).toEqual(expect.arrayContaining(Object.keys(values)));

    const answer = await this.#connectionTo(member).ask(method, { ...example.params, ...values });
    if ('error' in answer && !example.answer.startsWith('{"error"'))
      throw new Error(`The example of ${method} failed: ${JSON.stringify(answer.error)}`);
    expect.soft(differences(method, parseExampleValue(example.answer), answer)).toEqual([]);
    return answer.result as Results[M];
  }

  /** Makes a call that is not an example, on the same connection as the examples. */
  async call<M extends Method>(member: MemberProcess, method: M, params: Params<M>): Promise<Results[M]> {
    const { result, error } = await this.#connectionTo(member).ask(method, params);
    expect(error).toBeUndefined();
    return result as Results[M];
  }

  /** Collects a member's events until it exits. Returns the connection, on which the caller can open notes. */
  async watch(member: MemberProcess): Promise<ControlClient> {
    const client = await ControlClient.connect(member.dataDirectory);
    for (const topic of eventTopics) client.on(topic, (params) => this.#events.get(topic)?.push(params));
    await client.call('subscribe', { topics: [...eventTopics] });
    return client;
  }

  differencesFromEvents({ topic, params }: EventExample): string[] {
    return differencesFromClosest(`event ${topic}`, parseExampleValue(params), this.#events.get(topic) ?? []);
  }

  /** Keeps one connection for each member, because an open note belongs to its connection. */
  #connectionTo(member: MemberProcess): Connection {
    const connection = this.#connections.get(member) ?? new Connection(member);
    this.#connections.set(member, connection);
    return connection;
  }
}

/** Returns errors as the member sent them. `ControlClient` keeps only their code and message. */
class Connection {
  readonly #socket: Socket;
  readonly #answers = new EventEmitter();

  constructor(member: MemberProcess) {
    // The test kills members, which breaks their connections.
    this.#socket = createConnection(controlSocketPath(member.dataDirectory)).on('error', () => undefined);
    const lines = createInterface({ input: this.#socket }).on('error', () => undefined);
    lines.on('line', (line) => {
      const { id, result, error } = JSON.parse(line) as Answer & { id?: number };
      if (id !== undefined) this.#answers.emit('answer', error === undefined ? { result } : { error });
    });
  }

  async ask(method: string, params: object): Promise<Answer> {
    this.#socket.write(`${JSON.stringify({ jsonrpc: '2.0', id: 1, method, params })}\n`);
    const [answer] = (await once(this.#answers, 'answer')) as [Answer];
    return answer;
  }
}

interface Answer {
  readonly result?: unknown;
  readonly error?: unknown;
}
