/** Replays a multi-author editing trace through the app's real editor sessions. */
import type { ChangeSpec } from '@codemirror/state';
import { syncProgressOf } from '../../../renderer/editor/synchronization.ts';
import { decodeCommand, encodeCommand } from '../../../src/replica/raft/command-codec.ts';
import type { Command } from '../../../src/notes/types.ts';
import { flushPromises, TestMember, TestWindow } from '../../notes/support/app-parts.ts';
import type { LoggedCommand, World } from '../../notes/support/app-parts.ts';
import { note, raiseLevel } from '../../notes/support/commands.ts';
import { Random } from '../../notes/support/random.ts';
import { snapshotOf } from '../../notes/support/snapshots.ts';
import { orderCharacters, VisibleCharacters } from './character-order.ts';
import type { Trace } from './format.ts';

export interface Replay {
  /** The texts of all windows and members. */
  readonly texts: readonly string[];
  readonly edits: number;
  readonly seconds: number;
  /** The number of log entries, including duplicates. */
  readonly entries: number;
  readonly snapshot: Uint8Array;
  /** The sessions and state machines, to measure their memory. */
  readonly authors: readonly unknown[];
}

/** One patch of the trace. */
interface Step {
  /** For each author, how many of their patches this one depends on. */
  readonly after: readonly number[];
  changes(): readonly ChangeSpec[];
}

/** Each author has a laptop. The connections between the laptops lose, delay and repeat messages. */
export async function replay(trace: Trace, seed: number): Promise<Replay> {
  const world = new UnreliableWorld(new Random(seed));
  const authors = authorsOf(trace, world);
  // A member sends nothing until it has caught up.
  await flushPromises();
  for (const { member } of authors) member.takeSome();
  await flushPromises();
  const startedAtMs = performance.now();
  while (authors.some((author) => !author.isDone)) {
    const author = world.random.pick(authors);
    // People type a few characters between messages.
    for (let keys = world.random.below(8); keys > 0; keys -= 1) author.write();
    world.deliverSome(authors);
    await flushPromises();
  }
  while (world.deliverAll(authors)) await flushPromises();
  const seconds = (performance.now() - startedAtMs) / 1000;
  for (const { window, member } of authors) {
    window.session.close();
    member.noteSync.stop();
  }
  const [first] = authors;
  if (first === undefined) throw new Error('the trace has no author');
  return {
    texts: authors.flatMap(({ window, member }) => [window.text, member.notes.note(note)?.text ?? '']),
    edits: trace.txns.reduce((sum, { patches }) => sum + patches.length, 0),
    seconds,
    entries: world.log.length,
    snapshot: snapshotOf(first.member.notes),
    authors,
  };
}

function authorsOf(trace: Trace, world: UnreliableWorld): Author[] {
  if (trace.numAgents === undefined) {
    const author = new Author(world, 0);
    author.steps = trace.txns
      .flatMap(({ patches }) => patches)
      .map(([from, deleted, insert]) => ({ after: [], changes: () => [{ from, to: from + deleted, insert }] }));
    return [author];
  }
  const order = orderCharacters(trace);
  if (order.text !== trace.endContent) throw new Error('the trace does not lead to its own text');
  const editsOf = Array.from({ length: trace.numAgents }, (_, author) =>
    order.edits.filter((edit) => edit.author === author),
  );
  return editsOf.map((edits, number) => {
    const author = new Author(world, number);
    const shown = new VisibleCharacters(order);
    author.steps = edits.map((edit) => ({ after: edit.after, changes: () => shown.changesFor(edit) }));
    author.onShown = (other, count) => {
      const from = author.shown[other] ?? 0;
      for (const edit of editsOf[other]?.slice(from, count) ?? []) shown.add(edit);
    };
    return author;
  });
}

/** A person with a laptop. */
class Author {
  readonly number: number;
  readonly member: TestMember;
  readonly window: TestWindow;
  steps: readonly Step[] = [];
  /** For each author, how many of their patches the window shows. */
  readonly shown: number[] = [];
  /** Called before `shown[other]` becomes `count`. */
  onShown: (other: number, count: number) => void = () => undefined;
  /** How many of this author's patches the member has received. */
  #received = 0;
  /** From `version` onwards, the window shows `count` of another author's patches. */
  readonly #arriving: { readonly version: number; readonly author: number; readonly count: number }[] = [];

  constructor(world: UnreliableWorld, number: number) {
    this.number = number;
    this.member = new TestMember(world, String(number));
    raiseLevel(this.member.notes);
    this.window = new TestWindow(this.member, `window ${number}`);
    this.member.events.documentChanged.listen((event) => {
      if (event.type !== 'updates') return;
      const isOwn = event.updates[0]?.clientId === `window ${number}`;
      const version = event.fromVersion + event.updates.length;
      if (isOwn) this.#received += event.updates.length;
      else this.#arriving.push({ version, ...world.applying });
    });
  }

  get isDone(): boolean {
    return this.#written === this.steps.length;
  }

  get #written(): number {
    return this.shown[this.number] ?? 0;
  }

  /** How many of this author's patches the member's state machine has applied. */
  get applied(): number {
    return this.#received - this.member.documents.waitingCount();
  }

  /** Types the next patch if the window shows everything that the patch builds on. */
  write(): void {
    if (this.window.session.text === null) return;
    this.#look();
    const step = this.steps[this.#written];
    if (step === undefined || step.after.some((count, other) => count > (this.shown[other] ?? 0))) return;
    const changes = step.changes();
    this.#show(this.number, this.#written + 1);
    this.window.dispatch({ changes });
  }

  #look(): void {
    const { version } = syncProgressOf(this.window.state);
    for (let next = this.#arriving[0]; next !== undefined && next.version <= version; next = this.#arriving[0]) {
      this.#arriving.shift();
      this.#show(next.author, next.count);
    }
  }

  #show(other: number, count: number): void {
    this.onShown(other, count);
    this.shown[other] = count;
  }
}

class UnreliableWorld implements World {
  readonly random: Random;
  readonly log: LoggedCommand[] = [{ command: { type: 'create-note', note, title: 'Trace' }, member: 'setup' }];
  /** The author of the edit being applied, and how many of their patches the note will then contain. */
  applying = { author: 0, count: 0 };
  /** Proposals that have not been acknowledged yet. */
  #unanswered: LoggedCommand[] = [];
  /** For each log entry, how many of its author's patches the note contains once it is applied. */
  readonly #counts: number[] = [0];

  constructor(random: Random) {
    this.random = random;
  }

  propose(command: Command, member: string): void {
    this.#unanswered.push({ command: decodeCommand(encodeCommand(command)) as Command, member });
  }

  deliverSome(authors: readonly Author[]): void {
    const { random } = this;
    if (random.chance(0.5)) this.#deliverProposal();
    for (const author of authors) {
      const { window, member } = author;
      if (random.chance(0.7)) window.toMember.takeOne();
      if (random.chance(0.7)) member.disk.takeOne();
      for (let count = random.below(4); count > 0; count -= 1) this.#apply(author, authors);
      for (let count = random.below(4); count > 0; count -= 1) window.toWindow.takeOne();
    }
  }

  /** Returns false if there was nothing to deliver. */
  deliverAll(authors: readonly Author[]): boolean {
    let isBusy = this.#unanswered.length > 0;
    this.#deliverProposal();
    for (const author of authors) {
      const { window, member } = author;
      if ([window.takeSome(), member.disk.takeOne(), this.#apply(author, authors)].includes(true)) isBusy = true;
    }
    return isBusy;
  }

  /** Delivers a randomly chosen proposal, so that proposals are reordered. */
  #deliverProposal(): void {
    const index = this.random.below(this.#unanswered.length);
    const proposal = this.#unanswered[index];
    if (proposal === undefined || this.random.chance(0.2)) return; // dropped, so the sender will retry
    this.log.push(proposal);
    // Sometimes the response is lost, so the sender retries a proposal that is already in the log.
    if (this.random.chance(0.9)) this.#unanswered.splice(index, 1);
  }

  /** Applies the next log entry. Its own author applies it first, and knows how many patches it contains. */
  #apply(author: Author, authors: readonly Author[]): boolean {
    const { member } = author;
    const index = member.applied;
    const sender = authors.find((each) => each.member.name === this.log[index]?.member);
    while (sender !== undefined && sender !== author && sender.member.applied <= index) this.#apply(sender, authors);
    this.applying = { author: sender?.number ?? 0, count: this.#counts[index] ?? 0 };
    const hasApplied = member.applyNext();
    if (hasApplied && sender === author) this.#counts[index] = author.applied;
    return hasApplied;
  }
}
