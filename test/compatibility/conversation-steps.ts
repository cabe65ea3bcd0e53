/** The steps of a conversation with the API, and the real members on which they are recorded and replayed. */
import { readdir, readFile, writeFile } from 'node:fs/promises';
import path from 'node:path';
import type { EventTopic } from '../../src/api/contract.ts';
import { addressOf, CallError, Laptops, type MemberProcess } from '../support/members/harness.ts';
import { waitForStoredCommits } from '../support/members/stored-commits.ts';

export type Json = null | boolean | number | string | readonly Json[] | { readonly [key: string]: Json };

export type Step =
  /** Creates the folder for the files that calls read and write. */
  | { readonly type: 'folder'; readonly path: string }
  | { readonly type: 'file'; readonly path: string; readonly base64: string }
  /** Starts or restarts a member, and subscribes to the topics. `identity` is the result of `ConversationMembers.start`. */
  | { readonly type: 'start'; readonly laptop: string; readonly topics: EventTopic[]; readonly identity: string[] }
  | { readonly type: 'kill'; readonly laptop: string }
  /** Corrupts the first entries in a killed member's newest log file. */
  | { readonly type: 'damage'; readonly laptop: string }
  /** A `poll` is a call that is retried until it gets the recorded response. */
  | {
      readonly type: 'call' | 'poll';
      readonly laptop: string;
      readonly method: string;
      readonly params: Json;
      readonly answer: Json;
    }
  | { readonly type: 'event'; readonly laptop: string; readonly topic: EventTopic; readonly params: Json };

const fileName = 'conversation.jsonl';

export function writeConversation(folder: string, steps: readonly Step[]): Promise<void> {
  return writeFile(path.join(folder, fileName), steps.map((step) => `${JSON.stringify(step)}\n`).join(''));
}

export async function readConversation(folder: string): Promise<Step[]> {
  const lines = (await readFile(path.join(folder, fileName), 'utf8')).trim().split('\n');
  return lines.map((line) => JSON.parse(line) as Step);
}

interface Laptop {
  readonly process: MemberProcess;
  readonly events: { readonly topic: EventTopic; readonly params: Json }[];
}

/** The members of a conversation, by name. Always call `close`. */
export class ConversationMembers {
  readonly #laptops = new Laptops();
  readonly #byName = new Map<string, Laptop>();
  readonly #program: { readonly bundle?: string };

  /** @param checkout a built release. Default: this checkout */
  constructor(checkout?: string) {
    this.#program = checkout === undefined ? {} : { bundle: path.join(checkout, 'out', 'member.cjs') };
  }

  folder(): Promise<string> {
    return this.#laptops.folder();
  }

  /** Returns the member's ID, fingerprint, address and data directory. */
  async start(name: string, topics: EventTopic[]): Promise<string[]> {
    const earlier = this.#byName.get(name)?.process;
    const process = await (earlier === undefined
      ? this.#laptops.start({ name, ...this.#program })
      : this.#laptops.restart(earlier));
    const events: Laptop['events'] = [];
    for (const topic of topics) process.client.on(topic, (params) => events.push({ topic, params: params as Json }));
    await process.call('subscribe', { topics });
    this.#byName.set(name, { process, events });
    const { member, fingerprint } = process.status.self;
    return [member, fingerprint, addressOf(process), process.dataDirectory];
  }

  /** Waits for commits to be stored first, so that a restart sees them all, in both the recording and each replay. */
  async kill(name: string): Promise<void> {
    const { process } = this.#laptop(name);
    await waitForStoredCommits(process);
    await process.end('SIGKILL');
  }

  async damage(name: string): Promise<void> {
    const log = path.join(this.#laptop(name).process.dataDirectory, 'log');
    const segments = (await readdir(log)).filter((file) => file.endsWith('.log')).sort();
    const newest = path.join(log, segments.at(-1)!);
    const bytes = await readFile(newest);
    await writeFile(newest, bytes.fill('damage', 100, 106));
  }

  /** Returns `{ result }`, or `{ error }` with the code. Messages are for people, and may change. */
  async call(name: string, method: string, params: Json): Promise<Json> {
    try {
      return { result: (await this.#laptop(name).process.client.request(method, params)) as Json };
    } catch (error) {
      if (error instanceof CallError) return { error: error.code };
      throw error;
    }
  }

  /** Returns the events since the member started, oldest first. */
  events(name: string, topic: EventTopic): Json[] {
    return this.#laptop(name).events.flatMap((event) => (event.topic === topic ? [event.params] : []));
  }

  close(): Promise<void> {
    return this.#laptops.close();
  }

  #laptop(name: string): Laptop {
    const laptop = this.#byName.get(name);
    if (laptop === undefined) throw new Error(`${name} was not started.`);
    return laptop;
  }
}

/** An invite link, and what `readInvite` said about it. Unlike conversations, these are kept for every release. */
export interface RecordedInvite {
  readonly link: string;
  readonly description: object;
}

export function writeInvite(folder: string, invite: RecordedInvite): Promise<void> {
  return writeFile(path.join(folder, 'invite.json'), `${JSON.stringify(invite, null, 1)}\n`);
}

export async function readInvite(folder: string): Promise<RecordedInvite> {
  return JSON.parse(await readFile(path.join(folder, 'invite.json'), 'utf8')) as RecordedInvite;
}
