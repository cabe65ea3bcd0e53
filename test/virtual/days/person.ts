import { MemberError } from '../../../renderer/client/rpc.ts';
import type { Random } from '../../../src/simulation/shared/random.ts';
import { keysOf, type Key } from '../stories/story.ts';
import type { Laptop } from '../support/laptop.ts';
import type { NoteWindow } from '../support/note-window.ts';
import type { Office } from '../support/office.ts';
import { wordsIn } from '../support/versions.ts';
import { intentionFor, type Intention } from './intentions.ts';
import type { Ledger } from './ledger.ts';
import type { Words } from './words.ts';

export interface Workplace {
  readonly office: Office;
  readonly words: Words;
  readonly ledger: Ledger;
  /** The words that the deleters of each note have seen. */
  readonly seenByDeleters: Map<string, readonly string[]>;
  /** The titles that each note was given. */
  readonly titles: Map<string, readonly string[]>;
}

/** Errors that a person meets when the member has crashed, or when a colleague has just deleted or changed the note. */
const everydayErrors: ReadonlySet<string> = new Set(['disconnected', 'unknown-note', 'refused']);

/** Works on one laptop, at the same time as everybody else. */
export class Person {
  readonly #laptop: Laptop;
  readonly #place: Workplace;
  readonly #random: Random;

  constructor(laptop: Laptop, place: Workplace, random: Random) {
    this.#laptop = laptop;
    this.#place = place;
    this.#random = random;
  }

  async workUntil(endMs: number): Promise<void> {
    const { time } = this.#place.office;
    for (;;) {
      await time.delay(Math.floor(this.#random.mostlySmall(300, 12_000)));
      if (time.nowMs >= endMs) return;
      if (!this.#laptop.isAwake) continue;
      await this.#doSomething().catch((error: unknown) => {
        if (!(error instanceof MemberError && everydayErrors.has(error.code))) throw error;
      });
    }
  }

  async #doSomething(): Promise<void> {
    const { notes } = await this.#laptop.call('notes.list', {});
    if (notes.length === 0) return;
    const note = this.#random.pick(notes.map((line) => line.note).sort());
    const window = await this.#laptop.open(note);
    if (!window.takesKeys || !this.#laptop.isAwake) return;
    if (this.#random.chance(0.02)) return await this.#deleteNote(note, window);
    if (this.#random.chance(0.05)) return await this.#rename(note);
    const intention = intentionFor(window.text, this.#place.words, this.#random);
    if (intention !== null) await this.#carryOut(intention, note, window);
  }

  async #deleteNote(note: string, window: NoteWindow): Promise<void> {
    const { seenByDeleters } = this.#place;
    this.#log(note, `delete the note ${JSON.stringify(window.text)}`);
    seenByDeleters.set(note, [...(seenByDeleters.get(note) ?? []), ...wordsIn([window.text])]);
    await this.#laptop.call('notes.delete', { note, timeoutMs: 100 });
  }

  async #rename(note: string): Promise<void> {
    const { titles, words } = this.#place;
    const title = words.next();
    this.#log(note, `rename it to ${title}`);
    titles.set(note, [...(titles.get(note) ?? []), title]);
    await this.#laptop.call('notes.rename', { note, title, timeoutMs: 100 });
  }

  async #carryOut({ name, actions, written, deleted }: Intention, note: string, window: NoteWindow): Promise<void> {
    const { ledger, office } = this.#place;
    this.#log(
      note,
      `${name}: ${[...written.map((word) => `+${word}`), ...deleted.map((word) => `-${word}`)].join(' ')}`,
    );
    office.trace.add(`  in the text ${JSON.stringify(window.text)}`);
    const keys = keysOf(window.text, actions);
    // Cut and paste are two edits, and a power cut between them takes the clipboard along.
    const cut = actions.length > 1 ? wordsIn([actions[0]!.remove!]) : [];
    ledger.begin(written);
    ledger.delete(deleted);
    const isDone = (await this.#press(keys, window)) && (await this.#isAcknowledged(window));
    if (isDone) return ledger.acknowledge(written);
    office.trace.add(`${this.#laptop.name} is interrupted`);
    ledger.interrupt([...written, ...deleted]);
    ledger.delete(cut);
  }

  /** Returns false if the person gives up. */
  async #press(keys: readonly Key[], window: NoteWindow): Promise<boolean> {
    for (const [position, key] of keys.entries()) {
      if (!key.isAtCursor) {
        window.replace(key);
        continue;
      }
      await this.#place.office.time.delay(60 + this.#random.below(200));
      if (!window.takesKeys || !this.#laptop.isLidOpen || !isCursorAfter(keys[position - 1]!, window)) return false;
      if (key.insert === '') window.backspace();
      else window.type(key.insert);
    }
    return true;
  }

  async #isAcknowledged(window: NoteWindow): Promise<boolean> {
    // After a crash, `unsent` also has the edits that the member had shown, but not persisted.
    while (window.takesKeys && (!window.session.isSettled || window.session.unsent !== null))
      await this.#place.office.time.delay(20);
    return window.takesKeys;
  }

  #log(note: string, what: string): void {
    this.#place.office.trace.add(`${this.#laptop.name}, in ${note.slice(0, 4)}: ${what}`);
  }
}

/** A person looks before each key, and stops if the cursor is no longer behind the letters of the last one. */
function isCursorAfter({ from, insert, text }: Key, window: NoteWindow): boolean {
  const lastLetters = (upTo: string): string => /\S*$/.exec(upTo)![0];
  const isFollowedByLetter = /\S/.test(window.text.charAt(window.cursor));
  return (
    !isFollowedByLetter &&
    lastLetters(text.slice(0, from + insert.length)) === lastLetters(window.text.slice(0, window.cursor))
  );
}
