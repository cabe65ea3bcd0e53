import type { Results } from '../../../../src/api/contract.ts';
import type { Splice } from '../../../../src/notes/text/splices.ts';
import type { NoteWindow } from '../../support/note-window.ts';
import type { Attempt } from '../model/ledger.ts';
import { rejoinStepOf } from '../model/member-state.ts';
import { fragmentsIn, isComment, shortNoteId, wordPattern, wordsIn } from '../model/words.ts';
import { Skip } from '../model/world.ts';
import type { Action, Turn } from './turn.ts';

export interface SeenPassage {
  readonly text: string;
  readonly from: number;
  readonly to: number;
}

/** Returns an action that first chooses a note and reads it. */
export function noteAction(action: (seen: SeenNote, turn: Turn) => unknown): Action {
  return async (turn) => {
    const { notes } = await turn.call('notes.list', {});
    const { note } = turn.choose(notes, (line) => line.note);
    return await action(await SeenNote.read(turn, note), turn);
  };
}

/** A note as one person sees it at one moment. Edits made through it are recorded in the ledger. */
export class SeenNote {
  readonly note: string;
  readonly title: string;
  readonly text: string;
  readonly textHash: string;
  /** False if the window shows text that the member does not have, so that `textHash` is of another text. */
  readonly matchesMember: boolean;
  readonly window: NoteWindow | null;
  readonly #turn: Turn;

  static async read(turn: Turn, note: string): Promise<SeenNote> {
    if (turn.world.settings.editsIn === 'windows') await turn.laptop.open(note);
    const seen = new SeenNote(turn, await turn.call('notes.read', { note, local: true }));
    turn.ledger.identify(note, seen.text);
    seen.#checkOwnWords();
    return seen;
  }

  private constructor(turn: Turn, { note, title, text, textHash }: Results['notes.read']) {
    this.#turn = turn;
    this.note = note;
    this.title = title;
    this.window = turn.laptop.windowOf(note);
    this.text = this.window?.text ?? text;
    this.textHash = textHash;
    this.matchesMember = this.text === text;
  }

  /** The list items, which are the only lines that people add, delete and reshape. */
  get listItems(): SeenPassage[] {
    return this.#editableLines().filter(({ text }) => text.startsWith('- '));
  }

  chooseItem(items = this.listItems): SeenPassage {
    return this.#turn.choose(items, ({ text }) => wordsIn(text)[0] ?? '');
  }

  /** Chooses text outside comments. By default, that is any one word. */
  chooseWords(pattern = wordPattern, lines = this.#editableLines()): SeenPassage {
    const matches = lines.flatMap(({ text, from }) => {
      const masked = text.replace(/\{>>.*?<<\}/g, (comment) => '_'.repeat(comment.length));
      return rangesOf(pattern, masked, from);
    });
    return this.#turn.choose(matches, ({ text }) => text);
  }

  /** Chooses the end of a line, after which a new item can go. */
  chooseGap(): number {
    return this.#turn.random.chance(0.4) || this.listItems.length === 0 ? this.text.length : this.chooseItem().to;
  }

  addItem(text: string): Attempt {
    const at = this.chooseGap();
    return this.edit({ from: at, to: at, insert: `\n- ${text}` });
  }

  edit(...changes: readonly Splice[]): Attempt {
    const { note, text, textHash, window } = this;
    if (window !== null && window.text !== text) throw new Skip();
    const splices = changes.toSorted((a, b) => a.from - b.from);
    this.say(splices.map((splice) => this.describe(splice)).join(', '));
    if (splices.some(({ from, to }) => wordsIn(text.slice(from, to)).length > 0))
      this.#turn.ledger.record(note, 'text erased');
    window?.update([window.state.update({ changes: splices })]);
    window?.session.send();
    const saved = window
      ? this.untilSaved(window)
      : this.#turn.call('notes.edit', { note, splices, ifTextHash: textHash });
    return this.changesTo(this.after(...splices), saved);
  }

  /** Records in the ledger that `work` is an attempt to change the note to `text`. */
  changesTo(text: string, work: Promise<unknown>): Attempt {
    const attempt = this.#turn.attempt(work, this.note);
    this.#turn.ledger.edits(attempt, this.text, text);
    return attempt;
  }

  after(...splices: readonly Splice[]): string {
    return splices.reduceRight(
      (text, { from, to, insert }) => text.slice(0, from) + insert + text.slice(to),
      this.text,
    );
  }

  async untilSaved(window: NoteWindow): Promise<void> {
    const { session } = window;
    const {
      laptop,
      ledger,
      world: { time, succeededMethods },
    } = this.#turn;
    while (window.takesKeys && !(session.isSettled && session.unsent === null)) {
      if (laptop.isAwake && laptop.member.recordedCluster === null) throw new Skip();
      // Nobody approves the rejoin of a removed laptop, so its window keeps the text.
      if (laptop.isAwake && ledger.removals.has(laptop) && rejoinStepOf(laptop)?.type === 'approval') throw new Skip();
      await time.delay(20);
    }
    if (!window.takesKeys) throw new Skip();
    succeededMethods.add('notes.push');
  }

  say(details = ''): void {
    this.#turn.say(`${shortNoteId(this.note)} ${details}`);
  }

  describe({ from, to, insert }: Splice): string {
    const context = this.text.slice(Math.max(0, from - 8), from);
    const removed = this.text.slice(from, to);
    return JSON.stringify(`${context}⟨${removed}→${insert}⟩`);
  }

  /** People leave conflicts alone until they resolve them, and do not disturb a line with a half-typed word. */
  #editableLines(): SeenPassage[] {
    return rangesOf(/^[^>\n].*\S$(?!\n> )/gm, this.text, 0).filter(({ text }) => fragmentsIn(text).length === 0);
  }

  /** Checks that a person's own saved words never disappear from their screen, even briefly. */
  #checkOwnWords(): void {
    const { world, ledger, laptop } = this.#turn;
    if (ledger.recoveries.length > 0 || ledger.departures.size > 0) return;
    for (const { key, written, mayBeGone } of ledger.items.values()) {
      const isOwed = written.by === laptop && written.note === this.note && written.isAcknowledged && !mayBeGone;
      if (isOwed && !isComment(key) && !this.text.includes(key))
        world.fail('own word vanishes', `${laptop.name} misses ${key} in ${JSON.stringify(this.text)}`);
    }
  }
}

function rangesOf(pattern: RegExp, source: string, offset: number): SeenPassage[] {
  return Array.from(source.matchAll(pattern), ({ 0: text, index }) => ({
    text,
    from: offset + index,
    to: offset + index + text.length,
  }));
}
