import type { Cluster } from '../../../src/cluster/cluster.ts';
import { defaultDigestPolicy } from '../../../src/membership/divergence/divergence.ts';
import { DiskRetry } from '../../../src/replica/disk/disk-retry.ts';
import { StartupCounters } from '../../../src/replica/disk/startup-counters.ts';
import { Lifecycle } from '../../../src/lifecycle/lifecycle.ts';
import { MemberMetrics } from '../../../src/replica/monitoring/metrics/member-metrics.ts';
import { supportedFeatureLevel } from '../../../src/notes/supported-level.ts';
import type { MemberId } from '../../../src/raft/types.ts';
import { MemberRecord } from '../../../src/replica/disk/member-record.ts';
import { MemberEvents } from '../../../src/rpc/member-events.ts';
import { pathsIn, type DataDirectory } from '../../../src/storage/data-directory.ts';
import { RecoveredTextStore } from '../../../src/storage/recovered-text-store.ts';
import { systemClock } from '../../../src/system/clock.ts';
import { systemRandomness } from '../../../src/system/randomness.ts';
import { SimulatedDisk } from '../../storage/support/simulated-disk.ts';
import { synchronousCompression } from '../../storage/support/synchronous-compression.ts';
import type { InMemoryNetwork } from './in-memory-network.ts';
import { seededRandom } from '../../support/seeded-random.ts';

/** Small, so that a short run takes and installs snapshots, and creates and deletes log segments. */
const policies = {
  snapshots: { everyEntries: 10, everyBytes: 1e9, trailingEntries: 2 },
  digests: defaultDigestPolicy,
  awayMs: 60_000,
};
const logSizes = { segmentBytes: 3_000, spareBytes: 2_048 };
const sectorBytes = 512;

/** A laptop that runs the real code of a member on a simulated disk and network. */
export class SimulatedLaptop {
  readonly name: string;
  readonly id: MemberId;
  readonly disk: SimulatedDisk;
  readonly #network: InMemoryNetwork;
  readonly #random: () => number;
  readonly #fail: (error: unknown) => void;
  #lifecycle: Lifecycle | null = null;
  /** Identifies the running process. */
  #process: symbol | null = null;

  /** `fail` is called for errors that a crash does not explain. */
  constructor(name: string, seed: number, network: InMemoryNetwork, fail: (error: unknown) => void) {
    this.id = memberIdOf(name);
    this.name = name;
    this.#random = seededRandom(seed);
    this.disk = new SimulatedDisk(this.#random, sectorBytes);
    this.#network = network;
    this.#fail = fail;
  }

  /** True until `processEnded`, even if the process has crashed. */
  get isRunning(): boolean {
    return this.#process !== null;
  }

  /** Null until startup completes, and after a crash. */
  get lifecycle(): Lifecycle | null {
    return this.disk.isDead ? null : this.#lifecycle;
  }

  get cluster(): Cluster | null {
    return this.lifecycle?.cluster ?? null;
  }

  /** Starts the member, as `Member.start` does. Never resolves if the process crashes during startup. */
  async start(): Promise<void> {
    const process = Symbol('process');
    this.#process = process;
    const fail = (error: unknown): void => {
      if (this.#process === process && !this.disk.isDead) this.#fail(error);
    };
    const files = this.disk.forThisProcess(() => this.#delay());
    await files.makeDirectory(root);
    await files.syncDirectory('/');
    const directory = dataDirectory(files);
    const record = await MemberRecord.open(directory, this.name);
    const recoveredTextStore = await RecoveredTextStore.open(directory.recoveredTextsPath, files);
    // No `await` between `open` and `new Lifecycle`, because other members can send messages from then on.
    const cluster = (): Cluster | null => lifecycle.cluster;
    const network = this.#network.open({
      self: this.id,
      hello: () => {
        const present = cluster();
        const named = present && {
          id: present.id,
          name: present.name,
          memberCount: Math.max(1, present.members().length),
          featureLevel: supportedFeatureLevel,
        };
        return { appVersion: 'test', name: this.name, cluster: named };
      },
      membershipOf: (peer) => cluster()?.parts.admissions.membershipOf(peer) ?? { type: 'stranger' },
      onPeerConnected: (peer) => cluster()?.peers.connected(peer),
      onPeerDisconnected: (peer) => cluster()?.peers.disconnected(peer),
      onFrame: (from, frame) => cluster()?.peers.received(from, frame),
      onJoinRequest: async (request, clusterId, signal) =>
        (await cluster()?.parts.admissions.requested(request, clusterId, signal)) ?? {
          type: 'unavailable',
          reason: 'no-cluster',
        },
      onSnapshotOffer: async (from, offer) =>
        (await cluster()?.receiveSnapshot(from, offer)) ?? { type: 'refused', reason: 'This laptop is in no cluster.' },
      onWatched: () => null,
      onAttachmentsWanted: () => null,
      onRemoved: (peer, removal) => cluster()?.parts.admissions.removalReported(peer, removal),
    });
    const events = new MemberEvents(systemClock);
    const starts = new StartupCounters(record, Buffer.from(this.id));
    const metrics = new MemberMetrics();
    const parts = {
      directory,
      record,
      network,
      events,
      starts,
      recoveredTextStore,
      metrics,
      diskWait: new DiskRetry(systemClock),
    };
    const lifecycle = new Lifecycle({ ...parts, clock: systemClock, random: systemRandomness }, policies);
    events.addNoticeReader({}); // later notices are emitted
    events.noticed.listen((notice) => {
      if (notice.type === 'edit-lost') fail(new Error(`an edit was lost: ${JSON.stringify(notice)}`));
      if (notice.type === 'own-notes-reloaded') fail(new Error('the notes differed from those of the majority'));
      if (['set-aside', 'repaired', 'rejoined'].includes(notice.type))
        fail(new Error(`the member mistook a crash for damage: ${JSON.stringify(notice)}`));
    });
    events.halted.listen((error) => fail(error.cause ?? error));
    await lifecycle.resume();
    const phase = lifecycle.phase();
    if (phase.type === 'repairing') fail(new Error(`the member mistook a crash for damage: ${JSON.stringify(phase)}`));
    if (this.#process === process) this.#lifecycle = lifecycle;
  }

  /** Shuts the member down gracefully. */
  async stop(): Promise<void> {
    const lifecycle = this.#lifecycle;
    await lifecycle?.stop();
    this.processEnded();
  }

  /** Delays some disk operations, so that concurrent operations finish in any order. */
  async #delay(): Promise<void> {
    if (this.#random() < 0.5) await new Promise((resolve) => setTimeout(resolve, this.#random() * 4));
  }

  /** Disconnects a process that has exited. */
  processEnded(): void {
    this.#process = null;
    this.#lifecycle = null;
    this.#network.close(this.id);
  }
}

/** Returns an ID that has the length and alphabet of a PeerId. */
export function memberIdOf(name: string): MemberId {
  return name.padEnd(52, 'x') as MemberId;
}

const root = '/data';

function dataDirectory(files: DataDirectory['files']): DataDirectory {
  return {
    ...pathsIn(root),
    clock: systemClock,
    compression: synchronousCompression,
    isPrivate: false,
    holder: { pid: 1, host: 'here', startedAtMs: 0 },
    files,
    logSizes,
    release: () => Promise.resolve(),
  };
}
