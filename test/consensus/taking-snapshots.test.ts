import { setImmediate as nextTurn } from 'node:timers/promises';
import { expect, it } from 'vitest';
import { Snapshots } from '../../src/consensus/snapshots.ts';
import { StateCapture } from '../../src/notes/state/state-capture.ts';
import type { NotesState } from '../../src/notes/state/state-machine.ts';
import { asLogIndex, asTerm, type LogIndex } from '../../src/raft/types.ts';
import type { SnapshotStore } from '../../src/storage/types.ts';
import { systemClock } from '../../src/system/clock.ts';
import { notesFormat } from '../../src/replica/disk/restore-state.ts';

const unused = (): never => {
  throw new Error('not used here');
};
const configuration = { voters: [], learners: [], votersOutgoing: [], demoted: [] };

/** A member whose snapshot writes complete when the test says so. */
class Taker {
  appliedIndex = 0;
  snapshotIndex = 0;
  /** The indexes of the started snapshots, in order. */
  readonly begun: LogIndex[] = [];
  #end: { readonly resolve: () => void; readonly reject: (error: Error) => void } | null = null;
  readonly #snapshots: Snapshots<NotesState>;

  constructor(options: { readonly coreTakesInput?: boolean } = {}) {
    const store: SnapshotStore = {
      newest: null,
      all: [],
      write: ({ index }) => {
        this.begun.push(index);
        return new Promise((resolve, reject) => (this.#end = { resolve: resolve as () => void, reject }));
      },
      read: unused,
      source: unused,
      keepOnly: unused,
      keepTwice: unused,
      removeBefore: unused,
      sink: unused,
    };
    this.#snapshots = new Snapshots({
      format: notesFormat(systemClock),
      clock: systemClock,
      store,
      network: { sendSnapshot: unused },
      raft: () => ({
        appliedIndex: asLogIndex(this.appliedIndex),
        snapshotIndex: asLogIndex(this.snapshotIndex),
        bytesSinceSnapshot: 0,
      }),
      input: (input) => {
        if (input.type !== 'snapshot-taken') throw new Error(`not expected: ${input.type}`);
        if (options.coreTakesInput !== false) this.snapshotIndex = input.snapshot.index;
      },
      capture: () => {
        const index = asLogIndex(this.appliedIndex);
        const metadata = { index, term: asTerm(1), configuration, configurationIndex: asLogIndex(1), sessions: [] };
        const state = new StateCapture({
          notes: [],
          bin: [],
          deleted: [],
          registers: [],
          clusterName: '',
          featureLevel: 1,
          roster: [],
          invites: [],
          colors: [],
          writer: null,
          staged: [],
        });
        return { metadata, state };
      },
      policy: { everyEntries: 10, everyBytes: 1_000, trailingEntries: 0 },
      failed: () => undefined,
    });
  }

  async apply(through: number): Promise<void> {
    this.appliedIndex = through;
    this.#snapshots.takeIfDue();
    await settled();
  }

  async written(failure?: Error): Promise<void> {
    if (failure === undefined) this.#end?.resolve();
    else this.#end?.reject(failure);
    await settled();
  }
}

const settled = async (): Promise<void> => {
  for (let turn = 0; turn < 5; turn += 1) await nextTurn();
};

it('a snapshot that becomes due during another one is taken immediately afterwards', async () => {
  const taker = new Taker();
  await taker.apply(10);
  await taker.apply(100);
  expect(taker.begun).toEqual([10]);
  await taker.written();
  expect(taker.begun).toEqual([10, 100]);
  await taker.written();
  expect(taker.begun).toEqual([10, 100]);
});

it('a second snapshot is not taken before it is due', async () => {
  const taker = new Taker();
  await taker.apply(10);
  await taker.apply(15);
  await taker.written();
  expect(taker.begun).toEqual([10]);
});

it('the same entries are not snapshotted again if the Raft core ignores a snapshot', async () => {
  const taker = new Taker({ coreTakesInput: false });
  await taker.apply(10);
  await taker.written();
  expect(taker.begun).toEqual([10]);
});

it('a failed snapshot is not retried immediately', async () => {
  const taker = new Taker();
  await taker.apply(10);
  await taker.apply(100);
  await taker.written(new Error('no space left'));
  await taker.apply(110);
  expect(taker.begun).toEqual([10]);
});
