import { open, rm } from 'node:fs/promises';
import { writeSync } from 'node:fs';
import { encodeSnapshotMetadata } from '../../../src/consensus/snapshot-format.ts';
import { defaultDigestPolicy } from '../../../src/membership/divergence/divergence.ts';
import { decodeCommand, type DigestCommand } from '../../../src/replica/raft/command-codec.ts';
import { migrateNotes } from '../../../src/replica/raft/migrate-notes.ts';
import { NotesState } from '../../../src/notes/state/state-machine.ts';
import type { Command } from '../../../src/notes/types.ts';
import { membersOf } from '../../../src/raft/configuration.ts';
import { SessionTable } from '../../../src/raft/sessions.ts';
import { asLogIndex, asSequence, asTerm } from '../../../src/raft/types.ts';
import type { ConfigurationEntry, LogEntry, LogIndex, MemberId, Term } from '../../../src/raft/types.ts';
import { nodeFiles, type FileLayer } from '../../../src/storage/files/file-layer.ts';
import { openLogStore } from '../../../src/storage/log/log-store.ts';
import { openSnapshotStore } from '../../../src/storage/snapshot/snapshot-store.ts';
import type { LogContents } from '../../../src/storage/types.ts';
import { encodeAtLevel } from '../compatible-log.ts';

/** Continues the log of a real group in memory, which is much faster than committing a million entries. */
export class GeneratedLog {
  readonly state = new NotesState();
  readonly members: readonly MemberId[];
  /** The entries after the snapshot. */
  readonly tail: LogEntry[] = [];
  readonly #sessions = new SessionTable();
  readonly #term: Term;
  #configured!: ConfigurationEntry;
  #index = asLogIndex(0);
  #snapshotIndex: LogIndex | null = null;

  constructor({ entries, hardState }: LogContents, members: readonly MemberId[]) {
    this.members = members;
    this.#term = asTerm(hardState.term + 1);
    for (const entry of entries) this.#replay(entry);
  }

  commit(member: MemberId, command: Command): void {
    this.#append(member, command);
    const { outcome } = this.state.apply(command, { index: this.#index, member });
    if (outcome.type === 'no-effect') throw new Error(`${command.type} had no effect: ${outcome.reason}`);
    if (this.#snapshotIndex === null || this.#index % defaultDigestPolicy.everyCommands !== 0) return;
    this.#append(member, { type: 'digest-mark' });
    const report = { type: 'digest-report', mark: this.#index, digest: this.state.digest() } as const;
    for (const reporter of this.members) this.#append(reporter, report);
  }

  async writeSnapshot(folder: string): Promise<void> {
    const { configuration, index: configurationIndex } = this.#configured;
    const sessions = this.#sessions.snapshot();
    const metadata = { index: this.#index, term: this.#term, configuration, configurationIndex, sessions };
    const { store } = await openSnapshotStore(folder);
    await store.write(metadata, encodeSnapshotMetadata(metadata), this.state.capture().chunks());
    this.#snapshotIndex = this.#index;
  }

  /**
   * Replaces the log in `folder` with the first `length` entries of `tail`. Like a running member, writes one frame for
   * each entry and one for its commit.
   */
  async writeTail(folder: string, length: number): Promise<void> {
    await rm(folder, { recursive: true });
    const { store } = await openLogStore(folder, { files: unsyncedFiles });
    const base = { index: this.#snapshotIndex!, term: this.#term };
    const vote = { epoch: 0, term: this.#term, votedFor: null };
    const nothing = { resetTo: null, truncateFrom: null, entries: [], hardState: null, mustSync: true };
    await store.write({ ...nothing, resetTo: base, hardState: { ...vote, commitIndex: base.index } });
    for (const entry of this.tail.slice(0, length)) {
      await store.write({ ...nothing, entries: [entry] });
      await store.write({ ...nothing, hardState: { ...vote, commitIndex: entry.index } });
    }
    await store.close();
  }

  #replay(entry: LogEntry): void {
    this.#index = entry.index;
    if (entry.kind === 'configuration') {
      this.#configured = entry;
      this.state.configured(membersOf(entry.configuration));
    }
    if (entry.kind !== 'command' || this.#sessions.admit(entry.member, entry.sequence) !== 'apply') return;
    migrateNotes(this.state, entry);
    const command = decodeCommand(entry.payload);
    if (command.type !== 'digest-mark' && command.type !== 'digest-report' && command.type !== 'withhold-lines')
      this.state.apply(command, entry);
  }

  #append(member: MemberId, command: Command | DigestCommand): void {
    const sequence = asSequence((this.#sessions.lastApplied(member) ?? 0) + 1);
    this.#sessions.admit(member, sequence);
    this.#index = asLogIndex(this.#index + 1);
    if (this.#snapshotIndex === null) return;
    const payload = encodeAtLevel(command, this.state.featureLevel);
    this.tail.push({ kind: 'command', index: this.#index, term: this.#term, member, sequence, payload });
  }
}

/** A hundred thousand synced writes would take minutes. */
const unsyncedFiles: FileLayer = {
  ...nodeFiles,
  async open(path, access) {
    const file = await nodeFiles.open(path, access);
    if (access === 'read') return file;
    const unsynced = await open(path, 'r+');
    const closeFile = file.close.bind(file);
    return Object.assign(file, {
      writeDurably(bytes: Uint8Array, at: number) {
        writeSync(unsynced.fd, bytes, 0, bytes.length, at);
        return Promise.resolve();
      },
      close: () => unsynced.close().then(closeFile),
    });
  },
};
