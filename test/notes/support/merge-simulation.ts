import { ChangeSet, EditorState } from '@codemirror/state';
import type { ChangeSpec, Text } from '@codemirror/state';
import {
  confirmLocalEdit,
  syncProgressOf,
  receive,
  synchronization,
} from '../../../renderer/editor/synchronization.ts';
import { NoteSession } from '../../../src/sync/session/note-session.ts';
import type { DocumentChange } from '../../../src/sync/session/document-change.ts';
import type { LostEdits } from '../../../src/sync/session/saved-session.ts';
import { NotesState } from '../../../src/notes/state/state-machine.ts';
import type { Command } from '../../../src/notes/types.ts';
import type { Random } from './random.ts';

export const noteId = '0123456789abcdef0123456789abcdef';

export interface LoggedCommand {
  readonly command: Command;
  readonly member: string;
}

/**
 * Several laptops edit one note. Each laptop has a state machine and two windows with real CodeMirror states. The
 * network loses, repeats and reorders proposals. Random numbers choose the next step, and no time passes.
 */
export class MergeSimulation {
  readonly random: Random;
  readonly log: LoggedCommand[] = [{ command: { type: 'create-note', note: noteId, title: 'Note' }, member: 'L0' }];
  readonly tokens: Tokens;
  readonly laptops: Laptop[];
  /** Proposals that are not in the log yet. */
  #proposals: LoggedCommand[] = [];

  constructor(random: Random, laptops: number) {
    this.random = random;
    this.tokens = new Tokens();
    this.laptops = Array.from({ length: laptops }, (_, i) => new Laptop(this, `L${i}`));
  }

  propose(command: Command, member: string): void {
    // Converted to JSON and back, like a real message.
    const logged: LoggedCommand = { command: JSON.parse(JSON.stringify(command)), member };
    if (this.random.chance(0.25)) return; // lost
    this.#proposals.push(logged);
    if (this.random.chance(0.3)) this.#proposals.push(logged);
  }

  commitOne(): void {
    if (this.#proposals.length === 0) return;
    this.log.push(...this.#proposals.splice(this.random.below(this.#proposals.length), 1));
  }

  step(): void {
    const laptop = this.random.pick(this.laptops);
    const dice = this.random.next();
    if (dice < 0.35) laptop.type();
    else if (dice < 0.6) laptop.exchange();
    else if (dice < 0.7) laptop.propose();
    else if (dice < 0.82) this.commitOne();
    else if (dice < 0.996) laptop.applyNext(1 + this.random.below(5));
    else laptop.restart();
  }

  /** Delivers all messages until no laptop has anything left to do. */
  settle(): void {
    for (let round = 0; round < 10_000; round += 1) {
      for (const laptop of this.laptops) laptop.flush();
      while (this.#proposals.length > 0) this.commitOne();
      for (const laptop of this.laptops) laptop.applyNext(Number.MAX_SAFE_INTEGER);
      if (this.laptops.every((laptop) => laptop.idle)) {
        for (const laptop of this.laptops) laptop.flush();
        return;
      }
    }
    throw new Error('the simulation does not settle');
  }
}

/** The typed characters. Each one is unique in the simulation, so that lost and repeated ones are detected. */
class Tokens {
  readonly saved = new Set<string>();
  readonly deleted = new Set<string>();
  #han = 0x3400;
  #lowHalf = 0xdc00;

  fresh(): string {
    this.#han += 1;
    if (this.#han === 0x4dc0) this.#han = 0x4e00;
    return String.fromCharCode(this.#han);
  }

  /** Returns an unused low surrogate to pair with U+D83D, or null if none is left. */
  freshLowHalf(): string | null {
    return this.#lowHalf > 0xdfff ? null : String.fromCharCode(this.#lowHalf++);
  }
}

const highHalf = '\ud83d';

export class Laptop {
  readonly #simulation: MergeSimulation;
  readonly name: string;
  state = new NotesState();
  lost: LostEdits[] = [];
  windows: Window[] = [];
  #applied = 0;
  #session: NoteSession | null = null;
  #saved: unknown = null;
  #runs = 0;

  constructor(simulation: MergeSimulation, name: string) {
    this.#simulation = simulation;
    this.name = name;
    this.#open();
  }

  get session(): NoteSession {
    return this.#session!;
  }

  get idle(): boolean {
    return (
      !this.session.isWaiting &&
      this.#applied === this.#simulation.log.length &&
      this.windows.every((window) => window.idle)
    );
  }

  type(): void {
    this.#simulation.random.pick(this.windows).type();
  }

  /** Lets a window send its updates or receive some. */
  exchange(): void {
    const window = this.#simulation.random.pick(this.windows);
    if (this.#simulation.random.chance(0.5)) window.receive(1 + this.#simulation.random.below(4));
    else this.#push(window);
  }

  propose(): void {
    this.session.log.sendAgain(); // the network loses proposals
    const command = this.session.log.takeForSending();
    if (command === null) return;
    this.#save();
    this.#simulation.propose(command, this.name);
  }

  applyNext(count: number): void {
    for (let i = 0; i < count && this.#applied < this.#simulation.log.length; i += 1) this.#applyOne();
  }

  /** Restarts the process, which may forget the last commits. Windows lose updates that were not pushed. */
  restart(): void {
    const known = this.#applied - this.#simulation.random.below(6);
    this.#session = null;
    this.state = new NotesState();
    this.#applied = 0;
    this.applyNext(Math.max(1, known));
    this.#open();
  }

  flush(): void {
    for (const window of this.windows) {
      window.receive(Number.MAX_SAFE_INTEGER);
      this.#push(window);
      window.receive(Number.MAX_SAFE_INTEGER);
    }
    this.propose();
  }

  #push(window: Window): void {
    const { version, unconfirmed } = syncProgressOf(window.state);
    if (unconfirmed.length === 0) return;
    const pushed = unconfirmed.map(({ changes, continues }) => ({
      clientId: window.clientId,
      changes: JSON.parse(JSON.stringify(changes)),
      continues,
    }));
    const result = this.session.push({ epoch: this.session.state().epoch, version, updates: pushed }, 1);
    if (result.type === 'refused') throw new Error(`push refused: ${result.reason}`);
    this.#save();
    window.markSaved();
    this.#broadcast(result.change);
  }

  #open(): void {
    if (this.#applied === 0) this.#applyOne();
    for (;;) {
      this.#runs += 1;
      const result = NoteSession.open(this.state, {
        note: noteId,
        editor: this.name,
        epoch: `run ${this.#runs}`,
        saved: this.#saved,
      });
      if (result.type === 'open') {
        this.#session = result.session;
        if (result.lost !== null) this.lost.push(result.lost);
        break;
      }
      // The log has not reached the base version of the saved edits yet.
      this.#applyOne();
    }
    this.#save();
    const { version, text } = this.session.state();
    this.windows = [0, 1].map((i) => new Window(this.#simulation, `${this.name}.${this.#runs}.${i}`, version, text));
  }

  #applyOne(): void {
    const { command, member } = this.#simulation.log[this.#applied]!;
    this.#applied += 1;
    const { outcome, events } = this.state.apply(command, { index: this.#applied, member });
    if (this.#session === null) return;
    for (const event of events) {
      if (event.type !== 'note-edited') continue;
      this.#broadcast(this.session.log.applied(event));
    }
    if (command.type === 'edit-note' && member === this.name && outcome.type === 'no-effect') {
      const { change, lost } = this.session.log.refused(command.sequence, outcome.reason);
      this.#broadcast(change);
      if (lost !== null) this.lost.push(lost);
    }
    if (this.session.log.verify(this.state.document(noteId)!.text) !== null)
      throw new Error(`${this.name} needed a repair`);
  }

  #save(): void {
    this.#saved = JSON.parse(JSON.stringify(this.session.toSave()));
  }

  #broadcast(change: DocumentChange): void {
    for (const window of this.windows) window.inbox.push(JSON.parse(JSON.stringify(change)));
  }
}

/** One editor on a laptop. */
export class Window {
  readonly #simulation: MergeSimulation;
  inbox: DocumentChange[] = [];
  state: EditorState;
  readonly clientId: string;
  /** The characters typed since the last push. */
  #typed = '';

  constructor(simulation: MergeSimulation, clientId: string, startVersion: number, doc: string) {
    this.#simulation = simulation;
    this.clientId = clientId;
    this.state = EditorState.create({ doc, extensions: [synchronization(startVersion)] });
  }

  get doc(): Text {
    return this.state.doc;
  }

  get idle(): boolean {
    return this.inbox.length === 0 && syncProgressOf(this.state).unconfirmed.length === 0;
  }

  /** Marks all typed characters as saved by the member. */
  markSaved(): void {
    for (const token of this.#typed) this.#simulation.tokens.saved.add(token);
    this.#typed = '';
  }

  type(): void {
    const { random, tokens } = this.#simulation;
    const length = this.doc.length;
    const from = this.#wholeAt(random.below(length + 1));
    const dice = random.next();
    if (dice < 0.25 && length > 0)
      this.#edit({ from, to: this.#wholeAt(Math.min(length, from + random.below(8))) }, '');
    else if (dice < 0.35) this.#edit({ from, insert: '\n' }, '');
    else if (dice < 0.45) this.#typeEmoji(from);
    else if (dice < 0.5) {
      // Several cursors at once.
      const to = this.#wholeAt(from + random.below(length - from + 1));
      const one = tokens.fresh();
      const two = tokens.fresh();
      this.#edit(
        [
          { from, insert: one },
          { from: to, insert: two },
        ],
        one + two,
      );
    } else {
      const text = Array.from({ length: 1 + random.below(3) }, () => tokens.fresh()).join('');
      this.#edit(
        { from, to: random.chance(0.1) ? this.#wholeAt(Math.min(length, from + 2)) : from, insert: text },
        text,
      );
    }
  }

  /** Applies updates one at a time, as required by rebase.ts. */
  receive(count: number): void {
    for (const { fromVersion, updates } of this.inbox.splice(0, count)) {
      updates.forEach(({ clientId, changes, continues }, i) => {
        if (fromVersion + i < syncProgressOf(this.state).version) return;
        const edit = { changes: ChangeSet.fromJSON(changes), continues };
        this.state = (clientId === this.clientId ? confirmLocalEdit(this.state) : receive(this.state, edit)).state;
      });
    }
  }

  #typeEmoji(at: number): void {
    const low = this.#simulation.tokens.freshLowHalf();
    if (low === null) return;
    const found = this.doc.toString().indexOf(highHalf, at);
    // Some editors replace only half of a surrogate pair. Two such concurrent edits cannot both survive, so they are
    // not counted as saved.
    if (found >= 0 && this.#simulation.random.chance(0.5))
      this.#edit({ from: found + 1, to: found + 2, insert: low }, '');
    else this.#edit({ from: at, insert: highHalf + low }, highHalf + low);
  }

  #edit(changes: ChangeSpec, token: string): void {
    const transaction = this.state.update({ changes });
    transaction.changes.iterChanges((from, to) => {
      const start = this.#wholeAt(from);
      for (const gone of this.doc.sliceString(start, to)) this.#simulation.tokens.deleted.add(gone);
      if (start < from) this.#simulation.tokens.deleted.add(this.doc.sliceString(start, start + 2));
    });
    this.#typed += token;
    this.state = transaction.state;
  }

  #wholeAt(position: number): number {
    return this.doc.sliceString(position - 1, position) === highHalf ? position - 1 : position;
  }
}
