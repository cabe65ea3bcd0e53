/** One randomised run: people write while partitions shift, and everyone reconnects at the end. */
import assert from 'node:assert/strict';
import type { NoteId } from '../../../../src/notes/types.ts';
import { note as firstNote } from '../../../notes/support/commands.ts';
import { Office } from './office.ts';
import { SyncInvariants } from './sync-invariants.ts';
import type { TestLaptop } from './test-laptop.ts';
import { Typists } from './typists.ts';

/**
 * - `calm`: only a line's author changes it, and connections never break mid-edit.
 * - `rough`: connections break at any time, and messages are lost.
 * - `wild`: in addition, anyone edits any line, and old outboxes are restored.
 */
export const kinds = ['calm', 'rough', 'wild'] as const;
export type DayKind = (typeof kinds)[number];

export interface DayResult {
  readonly kind: DayKind;
  readonly words: number;
  /** Words that are duplicated, or have reappeared after being deleted. */
  readonly repeated: number;
  /** The number of words whose halves were separated, because the cursor jumped or someone else changed the line. */
  readonly torn: number;
  readonly texts: readonly string[];
}

/** The maximum fraction of repeated words across all rough days. */
export const maxDuplicateRate = 0.005;

const actions = 60;

/**
 * Throws if a word is lost, torn on a single-author line, or repeated on a calm day, or if the laptops diverge or never
 * go idle.
 */
export function runDay(seed: number): DayResult {
  const kind = kinds[seed % kinds.length]!;
  const office = new Office({ seed, laptops: 2 + (Math.floor(seed / kinds.length) % 6), text: '# List\n' });
  const invariants = new SyncInvariants();
  office.onWork = () => {
    for (const { name, notes, local } of office.laptops) invariants.check(name, notes, local.sessions());
  };
  const day = new Day(office, kind);
  for (let action = 0; action < actions; action += 1) day.act();
  office.faults = 0;
  day.checkRooms();
  const texts = day.meet();
  const { words, lost, repeated, torn } = day.typists.count(
    texts.join('\n'),
    office.laptops.flatMap(({ found }) => found).join('\n'),
  );
  assert.deepEqual(lost, [], `words are lost:\n${texts.join('\n---\n')}`);
  if (kind === 'calm') assert.deepEqual(repeated, [], `words are repeated:\n${texts.join('\n---\n')}`);
  if (kind !== 'wild') assert.equal(torn, 0, `a word is torn:\n${texts.join('\n---\n')}`);
  return { kind, words, repeated: repeated.length, torn, texts };
}

class Day {
  readonly typists: Typists;
  readonly #office: Office;
  readonly #kind: DayKind;
  readonly #notes: NoteId[] = [firstNote];
  readonly #backups = new Map<
    TestLaptop,
    { outbox: ReadonlyMap<string, Uint8Array>; forget: (elsewhere: string) => void }
  >();

  constructor(office: Office, kind: DayKind) {
    this.#office = office;
    this.#kind = kind;
    this.typists = new Typists(office.random, kind === 'wild');
    office.faults = kind === 'calm' ? 0 : office.random.pick([0, 0.05]);
    this.#changeRooms();
    office.wait(office.random.pick([0, 3_000]), 3_000);
  }

  act(): void {
    const office = this.#office;
    const { random } = office;
    const laptop = random.pick(office.laptops);
    const dice = random.next();
    if (dice < 0.66) this.typists.type(laptop, random.chance(0.8) ? firstNote : random.pick(this.#notes));
    else if (dice < 0.74) this.#changeRooms();
    else if (dice < 0.76) this.#crash(laptop);
    else if (dice < 0.775) this.#create(laptop);
    else if (dice < 0.79) this.#rename(laptop);
    else if (dice < 0.81) this.#installSnapshot(laptop);
    else if (dice < 0.84) this.#backUp(laptop);
    else office.tick(random.pick([100, 100, 1_000, 3_100]), this.#kind === 'calm' ? 1 : 0.7);
    if (this.#kind === 'calm' || random.chance(0.3)) office.drain();
    else for (let round = random.below(5); round > 0; round -= 1) office.work(0.7);
  }

  /** Laptops that can reach each other must converge, even without a majority. */
  checkRooms(): void {
    const office = this.#office;
    const pairs = office.laptops.flatMap((a) =>
      office.laptops.filter((b) => office.isLinked(a.name, b.name)).map((b) => [a, b] as const),
    );
    const differing = () => pairs.find(([a, b]) => this.#notes.some((note) => a.text(note) !== b.text(note)));
    office.wait(0);
    for (let second = 0; differing() !== undefined && second < 20; second += 1) office.wait(1_000, 1_000);
    const [a, b] = differing() ?? [];
    if (a !== undefined && b !== undefined)
      assert.deepEqual(this.#textsOf(a), this.#textsOf(b), `${a.name} and ${b.name} are neighbours, and disagree`);
  }

  /** Brings all laptops into one room, and returns the texts on which they agree. */
  meet(): string[] {
    const office = this.#office;
    office.arrange(office.names.join(''));
    const isBusy = (): boolean => office.laptops.some(({ wantsTick, hearsLeader }) => wantsTick || !hearsLeader);
    for (let second = 0; second < 20 && (second === 0 || isBusy()); second += 1) office.wait(1_000, 1_000);
    assert.ok(!isBusy(), 'a laptop is still busy');
    const { notes } = office.laptops[0]!;
    for (const laptop of office.laptops) {
      const { local, name, outbox, notices, windows } = laptop;
      assert.ok(
        !local.sessions().some(({ isWaiting }) => isWaiting) && local.waitingCount() === 0,
        `${name} still waits`,
      );
      assert.deepEqual(
        [...outbox.keys()].filter((key) => key.includes('/')),
        [],
        `${name} keeps a draft`,
      );
      assert.ok(!notices.some(({ type }) => type === 'repaired'), `the text of ${name} differed from the log`);
      for (const note of this.#notes) {
        assert.equal(laptop.text(note), notes.note(note)?.text ?? null);
        assert.equal(local.titleOf(note), notes.document(note)?.title ?? '');
      }
      for (const [note, { text }] of windows) assert.equal(text.toString(), laptop.text(note));
    }
    return notes.texts().map(({ text }) => text.toString());
  }

  #textsOf(laptop: TestLaptop): (string | null)[] {
    return this.#notes.map((note) => laptop.text(note));
  }

  #changeRooms(): void {
    const { random, names } = this.#office;
    const rooms = Array.from({ length: 1 + random.below(4) }, () => '');
    for (const name of names) rooms[random.below(rooms.length)]! += name;
    // Add some links between individual pairs of laptops.
    const bridges = Array.from({ length: random.pick([0, 0, 1, 3]) }, () => random.pick(names) + random.pick(names));
    this.#office.arrange(...rooms, ...bridges);
  }

  #crash(laptop: TestLaptop): void {
    const backup = this.#backups.get(laptop);
    const others = this.#office.laptops.filter((each) => each !== laptop);
    backup?.forget(others.flatMap((each) => each.safeTexts()).join('\n'));
    this.#office.crash(laptop, backup?.outbox);
  }

  #backUp(laptop: TestLaptop): void {
    if (this.#kind === 'wild')
      this.#backups.set(laptop, { outbox: new Map(laptop.outbox), forget: this.typists.mark(laptop) });
  }

  #create(laptop: TestLaptop): void {
    const note = this.#notes.length.toString(16).repeat(32).slice(0, 32);
    this.#notes.push(note);
    laptop.create(note, `Note of ${laptop.name}`);
  }

  #rename(laptop: TestLaptop): void {
    const note = this.#office.random.pick(this.#notes);
    if (laptop.window(note) !== null)
      laptop.change(note, (session, atMs) => session.rename(`${laptop.name} ${atMs}`, atMs));
  }

  #installSnapshot(laptop: TestLaptop): void {
    if (laptop.hearsLeader && this.#office.isLed(laptop)) laptop.installSnapshot();
  }
}
