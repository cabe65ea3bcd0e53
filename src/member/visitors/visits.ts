import type {
  MemberStatus,
  SharedScope,
  VisitAccess,
  VisitDuration,
  VisitLine,
  VisitList,
  VisitResults,
} from '../../api/contract.ts';
import { visitDurationsMs } from '../../api/visits/visits.ts';
import { listenNowhere, parseListenAddress } from '../../network/transport/addresses.ts';
import { isTagName, tagKey } from '../../notes/text/tags-and-links.ts';
import type { Timer } from '../../system/clock.ts';
import { linkKeys, secretBytes } from '../../visit/link-keys.ts';
import { ApiError, messageOf } from '../errors.ts';
import type { MemberParts } from '../lifecycle/current-cluster.ts';
import type { Lifecycle } from '../lifecycle/lifecycle.ts';
import { noEffectError } from '../raft/proposals.ts';
import { Throttle } from '../shared/emitter.ts';
import { fileError } from '../shared/file-errors.ts';
import { SerialQueue } from '../shared/serial-queue.ts';
import { allInterfaces, linkUrl, reachableAddresses } from './links/link-addresses.ts';
import { readLinks, writeLinks, type VisitLink } from './links/links-file.ts';
import { SharedNotes } from './links/shared-notes.ts';
import type { VisitServer } from './serving/visit-server.ts';

export interface VisitsOptions extends Pick<MemberParts, 'clock' | 'random' | 'directory' | 'record' | 'events'> {
  readonly lifecycle: Pick<Lifecycle, 'requireNotes' | 'cluster' | 'current'>;
  /** See `NetworkOptions`. Visitors use its host. */
  readonly listen: string | null;
  readonly status: () => MemberStatus;
}

const maxLinks = 20;
const reportIntervalMs = 250;
/** Timers stand still while the laptop sleeps, and no event announces a new address or a free port. */
const checkIntervalMs = 5_000;

/** The links of this laptop. Its port is open exactly as long as there is one. */
export class Visits {
  readonly #options: VisitsOptions;
  readonly #shared: SharedNotes;
  /** By the ID of the link. The oldest comes first. */
  readonly #links = new Map<string, VisitLink>();
  /** Contains each write of the file, and each start and stop of the server. */
  readonly #changes = new SerialQueue();
  /** An older list must not follow a newer one. */
  readonly #reports = new SerialQueue();
  readonly #reporting: Throttle;
  #server: VisitServer | null = null;
  #savedPort: number | null = null;
  #addresses: readonly string[] = [];
  #reported = '';
  #timer: Timer | undefined;
  #isStopped = false;

  constructor(options: VisitsOptions) {
    const { clock, events, lifecycle, record } = options;
    this.#options = options;
    this.#shared = new SharedNotes(lifecycle, record);
    this.#reporting = new Throttle(clock, reportIntervalMs, () => void this.#report());
    lifecycle.current.entered.listen(({ parts }) => parts.presence.announceSharedTags(this.#sharedTags()));
    events.statusChanged.listen(() => {
      if ([...this.#links.values()].some((link) => this.#isOver(link))) void this.#check();
    });
    events.noteListChanged.listen(() => {
      if (this.#links.size > 0) this.#reporting.ask();
    });
  }

  /** Null: nothing listens. */
  get port(): number | null {
    return this.#server?.port ?? null;
  }

  /** Serves the links from before the start. */
  async resume(): Promise<void> {
    if (this.#options.listen === listenNowhere) return;
    const { port, links } = await readLinks(this.#options.directory);
    this.#savedPort = port;
    for (const saved of links) this.#add({ ...saved, keys: await linkKeys(saved.secret) });
    if (links.length > 0) await this.#check();
  }

  /** Keeps the links for the next start. */
  async stop(): Promise<void> {
    this.#isStopped = true;
    await this.#changes.idle();
    this.#closePort();
    this.#timer?.cancel();
    this.#reporting.stop();
  }

  /** Throws ApiError. */
  async create(wanted: SharedScope, access: VisitAccess, duration: VisitDuration): Promise<VisitLine> {
    const { clock, random } = this.#options;
    const sharing = await this.#sharing(wanted);
    const secret = random.bytes(secretBytes).toString('base64url');
    const createdAtMs = clock.dateMs();
    const times = { createdAtMs, expiresAtMs: createdAtMs + visitDurationsMs[duration] };
    const link = { ...sharing, ...times, secret, access, keys: await linkKeys(secret) };
    await this.#changes.run(async () => {
      if (this.#links.size >= maxLinks)
        throw new ApiError('refused', `This laptop has ${maxLinks} links already. End one, and share again.`);
      try {
        await this.#openPort();
        await this.#save([...this.#links.values(), link]);
        this.#add(link);
      } finally {
        await this.#settle();
      }
    });
    return this.#line(link, await this.#notesOf(link));
  }

  /** Throws ApiError if the disk refuses. The link has then ended only until the next start. */
  async end(id: string): Promise<void> {
    const link = this.#links.get(id);
    if (link !== undefined) await this.#end([link]);
  }

  async list(): Promise<VisitList> {
    const links = [...this.#links.values()].reverse();
    const withNotes = await Promise.all(links.map(async (link) => ({ link, notes: await this.#notesOf(link) })));
    const remaining = withNotes.filter(({ link }) => this.#links.has(link.keys.id));
    return { visits: remaining.map(({ link, notes }) => this.#line(link, notes)), port: this.port };
  }

  async previewRename(from: string, to: string): Promise<VisitResults['visits.previewRename']> {
    const notes = new Set<string>();
    const visits: string[] = [];
    for (const [id, link] of [...this.#links]) {
      const gained = await this.#shared.gainedByRenaming(link, from, to);
      if (gained.length > 0) visits.push(id);
      for (const note of gained) notes.add(note);
    }
    return { notes: [...notes], visits };
  }

  /** Checks what a person wants to share. */
  async #sharing(scope: SharedScope): Promise<Pick<VisitLink, 'scope' | 'cluster'>> {
    if (scope.type === 'lab') return { scope, cluster: null };
    this.#options.lifecycle.requireNotes();
    const cluster = this.#options.record.file.cluster?.id ?? null;
    if (scope.type === 'note' && (await this.#shared.among({ scope, cluster })).size === 0)
      throw noEffectError('unknown-note');
    if (scope.type !== 'tag') return { scope, cluster };
    const tag = tagKey(scope.tag);
    if (!isTagName(tag))
      throw new ApiError('invalid-request', 'This is not a tag. Write it without “#”. Nothing was shared.');
    return { scope: { type: 'tag', tag }, cluster };
  }

  #add(link: VisitLink): void {
    this.#links.set(link.keys.id, link);
    this.#options.lifecycle.cluster?.parts.presence.announceSharedTags(this.#sharedTags());
  }

  /** Visitors do not stay while the disk is busy. */
  #end(links: readonly VisitLink[]): Promise<void> {
    for (const link of links) {
      this.#links.delete(link.keys.id);
      this.#server?.disconnect(link);
    }
    this.#options.lifecycle.cluster?.parts.presence.announceSharedTags(this.#sharedTags());
    return this.#changes.run(() => this.#saveRemaining().finally(() => this.#settle()));
  }

  /** A full disk can still remove the file. The other links then end with the next start, and no ended one returns. */
  #saveRemaining(): Promise<void> {
    return this.#save([...this.#links.values()]).catch(() => this.#save([]));
  }

  #isOver({ expiresAtMs, cluster }: VisitLink): boolean {
    const { clock, record } = this.#options;
    return expiresAtMs <= clock.dateMs() || (cluster !== null && cluster !== record.file.cluster?.id);
  }

  /** Ends the links that are over, and opens the port for the others. */
  async #check(): Promise<void> {
    if (this.#isStopped) return;
    const over = [...this.#links.values()].filter((link) => this.#isOver(link));
    if (over.length > 0) await this.#end(over).catch((error: unknown) => console.error(`raftpad: ${messageOf(error)}`));
    // The list shows a missing port, and the next check tries again.
    await this.#changes.run(() => this.#reopenPort().finally(() => this.#settle())).catch(() => undefined);
  }

  async #reopenPort(): Promise<void> {
    if (this.#links.size === 0) return;
    await this.#openPort();
    if (this.port !== this.#savedPort) await this.#save([...this.#links.values()]);
  }

  async #openPort(): Promise<void> {
    if (this.#isStopped) throw new ApiError('refused', 'This member is stopping. Nothing was shared.');
    if (this.#server !== null) return;
    const { listen, clock, events, status } = this.#options;
    // Most members never share anything, and start without this code.
    const { VisitServer } = await import('./serving/visit-server.ts');
    const links = (): VisitLink[] => [...this.#links.values()].filter((link) => !this.#isOver(link));
    const server = new VisitServer({ clock, events, status, links, shared: this.#shared });
    const [host = allInterfaces] = listen === null ? [] : parseListenAddress(listen).hosts;
    await server.listen(host, this.#savedPort);
    server.changed.listen(() => this.#reporting.ask());
    this.#server = server;
  }

  #closePort(): void {
    this.#server?.close();
    this.#server = null;
  }

  async #save(links: VisitLink[]): Promise<void> {
    const port = this.port ?? this.#savedPort;
    await writeLinks(this.#options.directory, { port, links }).catch((error: unknown) => {
      throw fileError(error, 'file-unwritable');
    });
    this.#savedPort = port;
  }

  /** Brings the port, the addresses and the next check in line with the links. */
  async #settle(): Promise<void> {
    const { clock } = this.#options;
    if (this.#links.size === 0) this.#closePort();
    this.#addresses = this.#server === null ? [] : await reachableAddresses(this.#server.address);
    this.#reporting.ask();
    this.#timer?.cancel();
    if (this.#links.size === 0 || this.#isStopped) return;
    const leftMs = [...this.#links.values()].map(({ expiresAtMs }) => expiresAtMs - clock.dateMs());
    this.#timer = clock.after(Math.max(0, Math.min(checkIntervalMs, ...leftMs)), () => void this.#check()).unref();
  }

  #sharedTags(): string[] {
    return [...this.#links.values()].flatMap(({ scope }) => (scope.type === 'tag' ? scope.tag : []));
  }

  async #notesOf(link: VisitLink): Promise<VisitLine['notes']> {
    if (link.scope.type === 'all') return 'all';
    try {
      return [...(await this.#shared.among(link))].sort();
    } catch (error) {
      if (error instanceof ApiError) return []; // the notes are being repaired, and nobody gets them
      throw error;
    }
  }

  #line(link: VisitLink, notes: VisitLine['notes']): VisitLine {
    const { keys, scope, access, createdAtMs, expiresAtMs } = link;
    const { port } = this;
    const urls = port === null ? [] : this.#addresses.map((address) => linkUrl(link, address, port));
    const visitors = this.#server?.visitorsOf(link) ?? [];
    return { visit: keys.id, scope, access, createdAtMs, expiresAtMs, urls, notes, visitors };
  }

  #report(): Promise<void> {
    return this.#reports.run(async () => {
      const list = await this.list();
      const json = JSON.stringify(list);
      if (json !== this.#reported) this.#options.events.visitsChanged.emit(list);
      this.#reported = json;
    });
  }
}
