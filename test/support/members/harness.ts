import { spawn, type ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { mkdtemp, rm } from 'node:fs/promises';
import { createConnection, type Socket } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import type {
  Events,
  EventTopic,
  MemberLine,
  MemberStatus,
  Method,
  Notice,
  Params,
  Results,
  RpcNotification,
  RpcResponse,
} from '../../../src/api/contract.ts';
import { controlSocketPath } from '../../../src/system/control-socket-path.ts';
import { reservePort } from '../ports.ts';
import { ProcessWatch } from '../process-watch.ts';

/** The member bundle from this checkout, unless the environment overrides it. */
const memberBundle = process.env['RAFTPAD_MEMBER'] ?? join(import.meta.dirname, '../../../out/member.cjs');

/** Windows has no signal for a graceful shutdown, so closing a member's stdin emulates SIGTERM there. */
const isWindows = process.platform === 'win32';
const signalAtEndOfInput = `--import=data:text/javascript,process.stdin.on('end',()=>process.emit('SIGTERM')).resume()`;

/** A failed call with its error code. */
export class CallError extends Error {
  readonly code: string;

  constructor(code: string, message: string) {
    super(`${code}: ${message}`);
    this.code = code;
  }
}

interface OpenCall {
  readonly method: string;
  readonly resolve: (result: unknown) => void;
  readonly reject: (error: Error) => void;
}

/** A client of a member's control socket. */
export class ControlClient {
  readonly #socket: Socket;
  readonly #pending = new Map<number, OpenCall>();
  readonly #listeners = new Set<(event: RpcNotification) => void>();
  #nextId = 1;

  private constructor(socket: Socket) {
    this.#socket = socket;
    const lines = createInterface({ input: socket }).on('line', (line) => this.#line(line));
    lines.on('error', () => undefined); // `readline` re-emits socket errors, which are followed by `close`
    socket.on('error', () => undefined);
    socket.on('close', () => {
      for (const { method, reject } of this.#pending.values())
        reject(new CallError('closed', `the member closed the connection during ${method}`));
      this.#pending.clear();
    });
  }

  /** @param place the data directory, or a TCP port that leads to the control socket */
  static async connect(place: string | number): Promise<ControlClient> {
    const socket = typeof place === 'number' ? createConnection(place) : createConnection(controlSocketPath(place));
    await once(socket, 'connect');
    return new ControlClient(socket);
  }

  get isOpen(): boolean {
    return !this.#socket.destroyed;
  }

  call<M extends Method>(method: M, params: Params<M>): Promise<Results[M]> {
    return this.request(method, params) as Promise<Results[M]>;
  }

  request(method: string, params: unknown): Promise<unknown> {
    const id = this.#nextId++;
    return new Promise((resolve, reject) => {
      if (this.#socket.destroyed) return reject(new CallError('closed', 'the connection was closed before the call'));
      this.#pending.set(id, { method, resolve, reject });
      this.#socket.write(`${JSON.stringify({ jsonrpc: '2.0', id, method, params })}\n`);
    });
  }

  on<T extends EventTopic>(topic: T, listener: (params: Events[T]) => void): () => void {
    const wrapped = (event: RpcNotification): void => {
      if (event.method === topic) listener(event.params as Events[T]);
    };
    this.#listeners.add(wrapped);
    return () => this.#listeners.delete(wrapped);
  }

  close(): void {
    this.#socket.destroy();
  }

  #line(line: string): void {
    const isCutShort = this.#socket.readableEnded;
    if (isCutShort) return;
    const message = JSON.parse(line) as RpcResponse | RpcNotification;
    if ('method' in message) {
      for (const listener of [...this.#listeners]) listener(message);
      return;
    }
    const waiting = this.#pending.get(Number(message.id));
    this.#pending.delete(Number(message.id));
    if ('error' in message) waiting?.reject(new CallError(message.error.data.code, message.error.message));
    else waiting?.resolve(message.result);
  }
}

export interface MemberOptions {
  readonly name: string;
  readonly mdns?: boolean;
  /** The path of another release's member bundle, to run instead of this one. */
  readonly bundle?: string;
  /**
   * Port 0 reserves a new port on each startup. If null, listens on all interfaces and the first free port, as the app
   * does.
   */
  readonly listen?: string | null;
  /** `host:port` for `--announce`. */
  readonly announce?: string;
  /** A wrapper command that launches the member, for example in another network namespace. */
  readonly within?: readonly string[];
  /** How many entries to apply between snapshots, and how many to keep in the log after compaction. */
  readonly snapshotEntries?: number;
  readonly trailingEntries?: number;
  /** The size of a log file. */
  readonly segmentBytes?: number;
  /**
   * Whether `within` mounts a private file system on the data directory, which can then only be reached through
   * `/proc`.
   */
  readonly ownMount?: boolean;
  /** The notes are compared after this many commands. */
  readonly digestCommands?: number;
  /** A voter that is silent for this long loses its vote. */
  readonly awaySeconds?: number;
  /** The voting policy that this member sets if its cluster has none. */
  readonly votes?: 'keep' | 'shrink';
  /** A TCP port that `within` forwards to the control socket, for when this OS cannot open the socket directly. */
  readonly controlPort?: number;
  /** The port for Prometheus metrics, or 0 for any free port. */
  readonly metricsPort?: number;
  /** The folder for automatic backups. */
  readonly backupFolder?: string;
  /** The path of a file with the key for `backupFolder`, or `none`. */
  readonly backupKeyFile?: string;
  /** The OS directory for application state. Defaults to a folder next to the data directory. */
  readonly stateHome?: string;
  /** The heap limit. The member crashes if it needs more. */
  readonly heapMegabytes?: number;
}

/** A member in its own process, started like `npm run member`. */
export class MemberProcess {
  readonly options: MemberOptions;
  readonly dataDirectory: string;
  child!: ChildProcess;
  watch!: ProcessWatch;
  client!: ControlClient;
  status!: MemberStatus;
  readonly notices: Notice[] = [];
  output = '';
  readonly #changed = new Set<() => void>();

  constructor(dataDirectory: string, options: MemberOptions) {
    this.dataDirectory = dataDirectory;
    this.options = options;
  }

  async start(): Promise<this> {
    const { name, mdns = false, within = [] } = this.options;
    let { listen = '127.0.0.1:0' } = this.options;
    if (listen?.endsWith(':0') === true) listen = listen.replace(/0$/, String(await reservePort()));
    const { snapshotEntries, trailingEntries, segmentBytes, digestCommands, awaySeconds, metricsPort } = this.options;
    const [program = process.execPath, ...args] = [
      ...within,
      process.execPath,
      ...(isWindows ? [signalAtEndOfInput] : []),
      ...(this.options.heapMegabytes === undefined ? [] : [`--max-old-space-size=${this.options.heapMegabytes}`]),
      this.options.bundle ?? memberBundle,
      '--data-dir',
      this.dataDirectory,
      '--name',
      name,
      ...(listen === null ? [] : ['--listen', listen]),
      ...(this.options.announce === undefined ? [] : ['--announce', this.options.announce]),
      ...(mdns ? [] : ['--no-mdns']),
      ...(snapshotEntries === undefined ? [] : ['--snapshot-entries', String(snapshotEntries)]),
      ...(trailingEntries === undefined ? [] : ['--trailing-entries', String(trailingEntries)]),
      ...(segmentBytes === undefined ? [] : ['--segment-bytes', String(segmentBytes)]),
      ...(digestCommands === undefined ? [] : ['--digest-commands', String(digestCommands)]),
      ...(awaySeconds === undefined ? [] : ['--away-seconds', String(awaySeconds)]),
      ...(this.options.votes === undefined ? [] : ['--votes', this.options.votes]),
      ...(this.options.backupFolder === undefined ? [] : ['--backup-dir', this.options.backupFolder]),
      ...(this.options.backupKeyFile === undefined ? [] : ['--backup-key', this.options.backupKeyFile]),
      ...(metricsPort === undefined ? [] : ['--metrics-port', String(metricsPort)]),
    ];
    const env = { ...process.env, XDG_STATE_HOME: this.options.stateHome ?? `${this.dataDirectory}.state` };
    this.child = spawn(program, args, { env, stdio: [isWindows ? 'pipe' : 'ignore', 'pipe', 'pipe'] });
    this.watch = new ProcessWatch(`The member ${name}`, this.child);
    this.watch.mayRefuse = true;
    this.output = '';
    const ready = new Promise<void>((resolve, reject) => {
      const read = (chunk: Buffer): void => {
        this.output += chunk.toString();
        if (this.output.includes('is running')) resolve();
      };
      this.child.stdout?.on('data', read);
      this.child.stderr?.on('data', read);
      // The `exit` event would be too early, because the last output may still be unread.
      this.child.once('close', (code, signal) =>
        reject(new Error(`member ${name} ended (${code ?? signal}): ${this.output}`)),
      );
    });
    await ready;
    this.watch.mayRefuse = false;
    this.client = await ControlClient.connect(this.options.controlPort ?? this.seenFromOutside);
    this.client.on('status', (status) => this.#saw(status));
    this.client.on('notice', (notice) => this.notices.push(notice));
    await this.client.call('subscribe', { topics: ['status', 'notice'] });
    this.#saw(await this.client.call('status', {}));
    return this;
  }

  /** The path through which other processes can reach the data directory. */
  get seenFromOutside(): string {
    return this.options.ownMount === true ? `/proc/${this.child.pid}/root${this.dataDirectory}` : this.dataDirectory;
  }

  call<M extends Method>(method: M, params: Params<M>): Promise<Results[M]> {
    return this.client.call(method, params);
  }

  /** Fetches the current status. The cached `status` may be slightly stale. */
  async now(): Promise<MemberStatus> {
    this.#saw(await this.call('status', {}));
    return this.status;
  }

  /**
   * Resolves with the first new status for which `holds` is true. `status` itself may be older than the answer to the
   * previous call.
   */
  until(what: string, holds: (status: MemberStatus) => boolean, timeoutMs = 30_000): Promise<MemberStatus> {
    return new Promise((resolve, reject) => {
      const fail = (why: string): void => {
        clearTimeout(timer);
        this.#changed.delete(check);
        reject(new Error(`${this.options.name}: ${why}: ${what}. Status: ${JSON.stringify(this.status)}`));
      };
      const timer = setTimeout(() => fail(`not within ${timeoutMs} ms`), timeoutMs);
      const check = (): void => {
        if (!holds(this.status)) return;
        clearTimeout(timer);
        this.#changed.delete(check);
        resolve(this.status);
      };
      this.#changed.add(check);
      this.now().catch((error: unknown) => fail(String(error)));
    });
  }

  /** Stops the process: SIGKILL simulates a crash, and SIGTERM is graceful. Any other exit fails the test. */
  async end(signal: 'SIGKILL' | 'SIGTERM'): Promise<void> {
    // A test can fail during startup, before the member has a client or a process.
    const { child, client } = this as Partial<MemberProcess>;
    if (child === undefined) return;
    client?.close();
    if (!isWindows || signal === 'SIGKILL') return await this.watch.end(signal);
    this.watch.expectEnd(0);
    child.stdin?.end();
    await this.watch.ended;
  }

  #saw(status: MemberStatus): void {
    this.status = status;
    for (const check of [...this.#changed]) check();
  }
}

/** The members of one test and their folders. Always call `close`. */
export class Laptops {
  readonly #members: MemberProcess[] = [];
  readonly #folders: string[] = [];

  async start(options: MemberOptions): Promise<MemberProcess> {
    const folder = await this.folder();
    return await this.startIn(folder, options);
  }

  async startIn(folder: string, options: MemberOptions): Promise<MemberProcess> {
    const member = new MemberProcess(folder, options);
    this.#members.push(member);
    return await member.start();
  }

  /** Starts a stopped member again, with the same folder and address. */
  async restart(member: MemberProcess): Promise<MemberProcess> {
    const listen = addressOf(member).replace(/\/p2p\/.*/, '');
    return await this.startIn(member.dataDirectory, { ...member.options, listen });
  }

  async folder(): Promise<string> {
    const folder = await mkdtemp(join(tmpdir(), 'raftpad-member-'));
    this.#folders.push(folder);
    return folder;
  }

  /** Creates a cluster of voters. The first member creates it and approves the others. */
  cluster(...names: string[]): Promise<MemberProcess[]> {
    return this.clusterOf(names.map((name) => ({ name })));
  }

  async clusterOf(options: readonly MemberOptions[]): Promise<MemberProcess[]> {
    const [first, ...others] = await Promise.all(options.map((each) => this.start(each)));
    if (first === undefined) throw new Error('a cluster has at least one member');
    await first.call('create', { clusterName: 'Field team' });
    if (others.length > 0) await joinAt(first, ...others);
    await everyoneVotes([first, ...others]);
    await levelIsRaised([first, ...others]);
    return [first, ...others];
  }

  async close(): Promise<void> {
    await Promise.all(this.#members.map((member) => member.end('SIGKILL')));
    const all = this.#folders.flatMap((folder) => [folder, `${folder}.state`]);
    await Promise.all(all.map((folder) => rm(folder, { recursive: true, force: true, maxRetries: 5 })));
  }
}

/** Sends a join request from each joiner to `approver`, which approves them together. */
export async function joinAt(approver: MemberProcess, ...joiners: MemberProcess[]): Promise<void> {
  await requestJoinAt(approver, ...joiners);
  await approver.call('approve', { members: joiners.map(idOf) });
  await Promise.all(joiners.map((joiner) => joiner.until('it is in', ({ phase }) => phase.type === 'member')));
}

/** Sends a join request from each joiner to `asked`, and waits until it shows them all. */
export async function requestJoinAt(asked: MemberProcess, ...joiners: MemberProcess[]): Promise<void> {
  await Promise.all(joiners.map((joiner) => joiner.call('requestJoin', { address: addressOf(asked) })));
  await asked.until('the requests show', ({ joinRequests }) =>
    joiners.every((joiner) => joinRequests.some(({ member }) => member === idOf(joiner))),
  );
}

export function idOf(member: MemberProcess): string {
  return member.status.self.member;
}

/** Resolves when each member sees `count` reachable voters. */
export async function everyoneVotes(
  members: readonly MemberProcess[],
  count = members.length,
  timeoutMs?: number,
): Promise<void> {
  const [seen] = await Promise.all(
    members.map((member) =>
      member.until(
        `${count} vote`,
        ({ cluster }) =>
          cluster?.members.length === count && cluster.members.every(({ vote, connected }) => vote && connected),
        timeoutMs,
      ),
    ),
  );
  if (members.length >= count) return;
  // The other laptops, such as apps, may still lack the entry that gave them their votes.
  const hasEntry = ({ matchIndex }: MemberLine): boolean => (matchIndex ?? 0) >= seen!.cluster!.lastIndex;
  await members[0]!.until('all know it', ({ cluster }) => cluster?.members.every(hasEntry) === true, timeoutMs);
}

/**
 * Waits for the members to report and raise their feature level, so that those commands do not interleave with the
 * test's.
 */
async function levelIsRaised(members: readonly MemberProcess[]): Promise<void> {
  // A member from another release may hold the level back, or predate feature levels.
  if (members.some(({ options }) => options.bundle !== undefined)) return;
  const isRaised = ({ cluster }: MemberStatus): boolean =>
    cluster !== null && cluster.featureLevel.current === cluster.featureLevel.supported;
  await Promise.all(members.map((member) => member.until('the feature level is raised', isRaised)));
}

export function addressOf(member: MemberProcess): string {
  const [address] = member.status.self.addresses;
  if (address === undefined) throw new Error(`${member.options.name} listens nowhere`);
  return address;
}

/** Returns the leader, according to the members. */
export async function leaderOf(members: readonly MemberProcess[]): Promise<MemberProcess> {
  const [first] = members;
  if (first === undefined) throw new Error('no members');
  const { cluster } = await first.until('a leader is known', (status) =>
    members.some(({ status: { self } }) => self.member === status.cluster?.leader),
  );
  const leader = members.find(({ status: { self } }) => self.member === cluster?.leader);
  if (leader === undefined) throw new Error('the leader is none of these');
  return leader;
}
