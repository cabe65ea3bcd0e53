/** The parts of an app, with no screen, disk or network, for use in simulations. */
import { EditorState } from '@codemirror/state';
import type { Transaction, TransactionSpec } from '@codemirror/state';
import { MemberError } from '../../../renderer/client/rpc.ts';
import type { Member } from '../../../renderer/client/rpc.ts';
import { DocumentSession } from '../../../renderer/session/document-session.ts';
import type { Editor } from '../../../renderer/session/session-view.ts';
import type { Method, Params, Results } from '../../../src/api/contract.ts';
import type { Documents } from '../../../src/notebook/editing/documents.ts';
import type { NoteSync } from '../../../src/notebook/editing/note-sync.ts';
import { NotesState } from '../../../src/notes/state/state-machine.ts';
import type { Command } from '../../../src/notes/types.ts';
import { ApiError } from '../../../src/rpc/errors.ts';
import { MemberEvents } from '../../../src/rpc/member-events.ts';
import { systemClock } from '../../../src/system/clock.ts';
import { testDocuments } from '../../support/members/documents.ts';
import { note } from './commands.ts';
import type { Random } from './random.ts';

export interface LoggedCommand {
  readonly command: Command;
  readonly member: string;
}

/** The simulated environment: the shared log, and how members propose to it. */
export interface World {
  readonly random: Random;
  readonly log: readonly LoggedCommand[];
  /** The cluster's members. Only needed if the log raises the feature level. */
  readonly configuration?: readonly string[];
  propose(command: Command, member: string): void;
  withdraw?(command: Command): void;
  /** Whether any of the member's proposals could still reach the log. */
  isProposing?(member: string): boolean;
}

/** Messages that are delivered in order, at random times. */
export class Queue {
  #messages: (() => void)[] = [];

  add(message: () => void): void {
    this.#messages.push(message);
  }

  takeOne(): boolean {
    const message = this.#messages.shift();
    message?.();
    return message !== undefined;
  }

  clear(): void {
    this.#messages = [];
  }
}

/** A simulated member that uses the real documents and state machine. */
export class TestMember {
  readonly #world: World;
  readonly name: string;
  readonly windows: TestWindow[] = [];
  /** The current process's pending disk writes. */
  disk = new Queue();
  readonly outbox = new Map<string, Uint8Array>();
  #applied = 0;
  #isConnected = true;
  /** The current process's pending reads. */
  #reads: (() => void)[] = [];
  #savedAppliedIndex: number;
  readonly events = new MemberEvents(systemClock);
  notes = new NotesState();
  documents!: Documents;
  noteSync!: NoteSync;

  /** Starts with the current log applied. */
  constructor(world: World, name: string) {
    this.#world = world;
    this.name = name;
    this.#savedAppliedIndex = world.log.length;
    this.events.documentChanged.listen((event) => {
      for (const window of this.windows) window.toWindow.add(() => window.session.receive(event));
    });
    this.#start(world.log.length);
  }

  /** While false, this member hears from no leader and receives no entries. */
  get isConnected(): boolean {
    return this.#isConnected;
  }

  set isConnected(isConnected: boolean) {
    this.#isConnected = isConnected;
    this.noteSync.reachChanged(isConnected ? 'leader' : 'minority');
  }

  /** The number of applied log entries. */
  get applied(): number {
    return this.#applied;
  }

  applyNext(): boolean {
    const logged = this.#world.log[this.#applied];
    if (logged === undefined || !this.isConnected) return false;
    const { command, member } = logged;
    const context = { index: ++this.#applied, member };
    this.noteSync.applied(command, context, this.notes.apply(command, context));
    return true;
  }

  /** Simulates installing a snapshot, by durably applying the rest of the log at once. */
  installSnapshot(): void {
    this.#skipTo(this.#world.log.length);
    this.#savedAppliedIndex = this.#applied;
    this.noteSync.snapshotInstalled(this.#applied);
  }

  takeSome(): boolean {
    return [this.disk.takeOne(), this.applyNext(), this.#answerRead()].includes(true);
  }

  /** Crashes the process and starts a new one. The windows stay open. */
  restart(): void {
    this.noteSync.stop();
    // Unacknowledged writes may or may not be on the disk.
    while (this.#world.random.chance(0.5) && this.disk.takeOne());
    const known = this.#savedAppliedIndex + this.#world.random.below(this.#applied - this.#savedAppliedIndex + 1);
    this.notes = new NotesState();
    this.#applied = 0;
    this.#start(known);
    for (const window of this.windows) window.reconnect();
  }

  #answerRead(): boolean {
    const isBehind = this.#applied < this.#world.log.length || this.#world.isProposing?.(this.name) === true;
    const answer = isBehind || !this.isConnected ? undefined : this.#reads.shift();
    answer?.();
    return answer !== undefined;
  }

  #skipTo(index: number): void {
    for (const { command, member } of this.#world.log.slice(this.#applied, index))
      this.notes.apply(command, { index: ++this.#applied, member });
  }

  #start(known: number): void {
    this.disk = new Queue();
    this.#reads = [];
    const { disk } = this;
    const write = (change: () => void): Promise<void> =>
      new Promise((resolve) => {
        disk.add(() => {
          change();
          resolve();
        });
      });
    const { documents, noteSync } = testDocuments({
      editor: this.name,
      notes: this.notes,
      outbox: this.outbox,
      memberEvents: this.events,
      write,
      propose: (command) => this.#world.propose(command, this.name),
      withdraw: (command) => this.#world.withdraw?.(command),
      catchUp: () => new Promise((resolve) => this.#reads.push(resolve)),
      commitIndexChange: () => {
        const applied = this.#applied;
        return () => (this.#savedAppliedIndex = Math.max(this.#savedAppliedIndex, applied));
      },
      notice: (notice) => {
        if (!['two-versions', 'check-merge'].includes(notice.type))
          throw new Error(`${this.name}: ${JSON.stringify(notice)}`);
      },
    });
    this.documents = documents;
    this.noteSync = noteSync;
    noteSync.reachChanged(this.isConnected ? 'leader' : 'minority');
    this.notes.configured(this.#world.configuration ?? []);
    this.#skipTo(known);
    noteSync.restore();
  }
}

/** A headless window with a real note session. */
export class TestWindow implements Member, Editor {
  readonly session: DocumentSession;
  readonly toMember = new Queue();
  readonly toWindow = new Queue();
  state = EditorState.create();
  readonly #member: TestMember;
  readonly #calls = new Set<(error: MemberError) => void>();

  constructor(member: TestMember, clientId: string) {
    this.#member = member;
    member.windows.push(this);
    this.session = new DocumentSession(
      { member: this, note, clientId, onSettled: () => undefined },
      {
        makeEditor: (doc, synchronization) => {
          this.state = EditorState.create({ doc, extensions: [synchronization] });
          return this;
        },
        resumeEditor: () => this,
        showPending: () => undefined,
        onState: () => undefined,
      },
    );
    void this.session.open();
  }

  get text(): string {
    return this.state.doc.toString();
  }

  update(transactions: readonly Transaction[]): void {
    this.state = transactions.at(-1)!.state;
  }

  takeSome(): boolean {
    // Retry, because after a crash a note may not open until missing entries arrive from other members.
    if (this.session.state.type === 'failed' && this.#member.isConnected) void this.session.open();
    return [this.toMember.takeOne(), this.toWindow.takeOne()].includes(true);
  }

  reconnect(): void {
    this.toMember.clear();
    this.toWindow.clear();
    const calls = [...this.#calls];
    this.#calls.clear();
    for (const fail of calls) fail(new MemberError('disconnected', ''));
    this.session.disconnected();
    void this.session.open();
  }

  call<M extends Method>(method: M, params: Params<M>): Promise<Results[M]> {
    return new Promise((resolve, reject) => {
      this.#calls.add(reject);
      const answer = (settle: () => void): void => {
        if (!this.#calls.has(reject)) return; // the connection was closed
        this.toWindow.add(() => {
          this.#calls.delete(reject);
          settle();
        });
      };
      const succeed = (result: unknown): void => answer(() => resolve(result as Results[M]));
      const fail = (error: unknown): void =>
        answer(() => reject(error instanceof ApiError ? new MemberError(error.code, '') : new Error(String(error))));
      this.toMember.add(() => {
        const { documents } = this.#member;
        try {
          // Respond immediately, so that the member's later events do not overtake the response.
          if (method === 'notes.open') return succeed(documents.open(note, this));
          if (method === 'notes.close') return succeed({});
          const { epoch, version, updates } = params as Params<'notes.push'>;
          documents.push({ note, epoch, version, updates }).then(() => succeed({}), fail);
        } catch (error) {
          fail(error);
        }
      });
    });
  }

  /** Changes the text or the selection as the user would. */
  dispatch(spec: TransactionSpec): void {
    this.state = this.state.update(spec).state;
    this.session.send();
  }
}

/** Resolves once all pending microtasks have run. */
export function flushPromises(): Promise<void> {
  return new Promise((resolve) => setImmediate(resolve));
}
