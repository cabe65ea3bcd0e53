import type { AddressStore, RememberedMember } from '../network/types.ts';
import type { MemberRecord } from '../replica/disk/member-record.ts';
import type { Clock, Timer } from '../system/clock.ts';
import { addressesFile, ClusterFile, type ClusterFileOptions } from './cluster-file.ts';

/** The minimum interval between writes, since a whole room of laptops may connect at once. */
const leastIntervalMs = 1_000;

/** Persists the network's `AddressBook`. The first change is written immediately, and later ones are batched. */
export class AddressFile implements AddressStore {
  readonly #clock: Clock;
  readonly #record: Pick<MemberRecord, 'file'>;
  readonly #file: ClusterFile<{ readonly members: readonly RememberedMember[] }>;
  #unsaved: readonly RememberedMember[] | null = null;
  #pause: Timer | null = null;

  constructor(clock: Clock, disk: ClusterFileOptions, record: Pick<MemberRecord, 'file'>) {
    this.#clock = clock;
    this.#record = record;
    this.#file = new ClusterFile(disk, addressesFile);
  }

  async load(): Promise<readonly RememberedMember[]> {
    const { cluster } = this.#record.file;
    return (cluster && (await this.#file.read(cluster.id)))?.members ?? [];
  }

  save(members: readonly RememberedMember[]): void {
    this.#unsaved = members;
    this.#pause ??= this.#writeAfter(0);
  }

  /** Resolves when the file is written. */
  stop(): Promise<void> {
    this.#pause?.cancel();
    this.#write();
    return this.#file.written();
  }

  #writeAfter(delayMs: number): Timer {
    return this.#clock.after(delayMs, () => {
      this.#pause = this.#unsaved === null ? null : this.#writeAfter(leastIntervalMs);
      this.#write();
    });
  }

  #write(): void {
    const { cluster } = this.#record.file;
    if (cluster !== null && this.#unsaved !== null) void this.#file.save(cluster.id, { members: this.#unsaved });
    this.#unsaved = null;
  }
}
