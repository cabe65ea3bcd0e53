import { writeFile } from 'node:fs/promises';
import path from 'node:path';
import { setTimeout } from 'node:timers/promises';
import { pathToFileURL } from 'node:url';
import type {
  ErrorCode,
  Events,
  EventTopic,
  MemberStatus,
  Method,
  methods,
  Params,
  Results,
} from '../../src/api/contract.ts';
import { ConversationMembers, type Json, type Step } from './conversation-steps.ts';

/** A replay can only wait for a stable state, so the recorder lets each state settle for this long first. */
const settleMs = 600;
const attempts = 300;

/** Talks to a release's members, and records each step. It uses the current types, so the release may lack some fields. */
export class Recorder {
  readonly steps: Step[] = [];
  readonly room: ConversationMembers;
  readonly #methods: readonly string[];
  readonly topics: EventTopic[];

  static async of(checkout: string): Promise<Recorder> {
    const contract = pathToFileURL(path.join(checkout, 'src', 'api', 'methods.ts')).href;
    return new Recorder(checkout, ((await import(contract)) as { methods: typeof methods }).methods);
  }

  private constructor(checkout: string, schemas: typeof methods) {
    this.room = new ConversationMembers(checkout);
    this.#methods = Object.keys(schemas);
    this.topics = schemas.subscribe.shape.topics.element.options;
  }

  /** Returns the release's methods and events that no recorded step covers. */
  uncovered(): string[] {
    const methods = this.steps.flatMap((step) => ('method' in step ? [step.method] : []));
    const topics = this.steps.flatMap((step) => ('topic' in step ? [step.topic] : []));
    return [
      ...this.#methods.filter((method) => !methods.includes(method)),
      ...this.topics.filter((topic) => !topics.includes(topic)).map((topic) => `the event ${topic}`),
    ];
  }

  async folder(): Promise<string> {
    const folder = await this.room.folder();
    this.steps.push({ type: 'folder', path: folder });
    return folder;
  }

  async file(file: string, content: Buffer): Promise<void> {
    await writeFile(file, content);
    this.steps.push({ type: 'file', path: file, base64: content.toString('base64') });
  }

  /** Returns the ID and the address of the member. */
  async start(laptop: string): Promise<{ member: string; address: string }> {
    const identity = await this.room.start(laptop, this.topics);
    this.steps.push({ type: 'start', laptop, topics: this.topics, identity });
    return { member: identity[0]!, address: identity[2]! };
  }

  async kill(laptop: string): Promise<void> {
    await this.room.kill(laptop);
    this.steps.push({ type: 'kill', laptop });
  }

  async damage(laptop: string): Promise<void> {
    await this.room.damage(laptop);
    this.steps.push({ type: 'damage', laptop });
  }

  async call<M extends Method>(laptop: string, method: M, params: Params<M>): Promise<Results[M]> {
    const answer = await this.room.call(laptop, method, params as Json);
    this.steps.push({ type: 'call', laptop, method, params: params as Json, answer });
    return resultOf(method, answer);
  }

  async fails(laptop: string, method: string, params: Json, code: ErrorCode): Promise<void> {
    const answer = await this.room.call(laptop, method, params);
    if ((answer as { error?: string }).error !== code) throw new Error(`${method} answered ${JSON.stringify(answer)}`);
    this.steps.push({ type: 'call', laptop, method, params, answer });
  }

  /** Records the response once `holds` becomes true and stays true. */
  async poll<M extends Method>(
    laptop: string,
    method: M,
    params: Params<M>,
    holds: (result: Results[M]) => boolean = () => true,
  ): Promise<Results[M]> {
    const answer = await settled(`${method} of ${laptop}`, async () => {
      const latest = await this.room.call(laptop, method, params as Json);
      return holds(resultOf(method, latest)) ? latest : undefined;
    });
    this.steps.push({ type: 'poll', laptop, method, params: params as Json, answer });
    return resultOf(method, answer);
  }

  until(laptop: string, holds: (status: MemberStatus) => boolean): Promise<MemberStatus> {
    return this.poll(laptop, 'status', {}, holds);
  }

  /** Records the last event for which `holds` is true. */
  async event<T extends EventTopic>(
    laptop: string,
    topic: T,
    holds: (params: Events[T]) => boolean = () => true,
  ): Promise<void> {
    const params = await settled(`the event ${topic} of ${laptop}`, () =>
      this.room
        .events(laptop, topic)
        .reverse()
        .find((each) => holds(each as Events[T])),
    );
    this.steps.push({ type: 'event', laptop, topic, params });
  }
}

function resultOf<M extends Method>(method: M, answer: Json): Results[M] {
  const { result } = answer as { result?: Results[M] };
  if (result === undefined) throw new Error(`${method} answered ${JSON.stringify(answer)}`);
  return result;
}

async function settled(what: string, find: () => Json | undefined | Promise<Json | undefined>): Promise<Json> {
  for (let attempt = 0; attempt < attempts; attempt += 1) {
    const isReached = (await find()) !== undefined;
    await setTimeout(isReached ? settleMs : 100);
    const found = isReached ? await find() : undefined;
    if (found !== undefined) return found;
  }
  throw new Error(`The conversation waited in vain for ${what}.`);
}
