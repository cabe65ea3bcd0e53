/** Runs a random story directly against the merge function. */
import { ChangeSet } from '@codemirror/state';
import { mergeNotes, type MergeContext } from '../../../src/merge/merge-notes.ts';
import { vectorAfter, logWriter, nextStamp } from '../../../src/notes/stamps/version-vector.ts';
import { mechanicalSequence } from '../../../src/notes/stamps/lines.ts';
import { stampedLinesOf, newNote, type StampedNote } from '../../../src/notes/stamps/stamped-note.ts';
import { applyStep } from '../../../src/notes/stamps/steps.ts';
import { Random } from '../../../src/simulation/shared/random.ts';
import { editsOf, mechanicalEdits, type EditKind } from './edit-kinds.ts';
import { Judge, lostByChoice } from './judge.ts';
import { countedWord, PhraseGenerator } from './phrase-generator.ts';
import { people, shrink, type Person, type RandomStory } from './story.ts';

export interface StoryOutcome {
  readonly faults: readonly string[];
  readonly hasUnmarkedRepetition: boolean;
  /** The merge warnings and conflicts that the final note shows. */
  readonly warnings: number;
  readonly conflicts: number;
  /** Whether the gate had to correct the merge. */
  readonly isCorrected: boolean;
  readonly trace: readonly string[];
}

export const log = logWriter(1);

export function play(story: RandomStory, merge = mergeNotes): StoryOutcome {
  const group = new Group(story, merge);
  for (const step of story.steps) {
    if (step.type === 'edit') group.edit(step.who, step.deed, step.seed);
    else group.meet(step.who, step.other);
  }
  for (const who of people.slice(1)) group.meet(who, 'Ana');
  return group.ending();
}

/** Shrinks a story for as long as its outcome satisfies `endsSo`, and returns the resulting trace. */
export function describeMinimalStory(
  story: RandomStory,
  endsSo: (ending: StoryOutcome) => boolean,
  merge = mergeNotes,
): string {
  const short = shrink(story, (each) => endsSo(play(each, merge)));
  const { trace, faults } = play(short, merge);
  return [`${story.shape}, ${story.kind}`, ...trace, ...faults].join('\n');
}

class Group {
  readonly #story: RandomStory;
  readonly #merge: typeof mergeNotes;
  readonly #notes: Record<Person, StampedNote>;
  readonly #usedWords: Set<string>;
  readonly #judge = new Judge();
  readonly #faults: string[] = [];
  readonly #trace: string[] = [];
  #isCorrected = false;
  #sequence = 0;
  #nowMs = 1e9;

  constructor(story: RandomStory, merge: typeof mergeNotes) {
    const text = story.lines.join('\n');
    const start = firstVersion(text);
    this.#story = story;
    this.#merge = merge;
    this.#notes = { Ana: start, Bo: start, Chen: start, Dee: start };
    this.#usedWords = new Set(text.match(countedWord));
    this.#judge.sawDeed('', text, false);
    this.#record('All have', start);
  }

  edit(who: Person, deed: EditKind, seed: number): void {
    const before = this.#notes[who];
    const phrases = new PhraseGenerator(this.#story.script, new Random(seed), this.#usedWords);
    const isMechanical = mechanicalEdits.includes(deed);
    let note = before;
    this.#nowMs += 5_000;
    for (const splices of editsOf(deed, seed, before.text, phrases)) {
      this.#sequence += 1;
      this.#nowMs += 150;
      const edit = { editor: who, sequence: isMechanical ? mechanicalSequence : this.#sequence, atMs: this.#nowMs };
      const stamp = nextStamp(note.vector, this.#hasLog(who) ? log : who);
      note = applyStep(note, ChangeSet.of(splices, note.text.length), stamp, edit);
    }
    this.#notes[who] = note;
    this.#judge.sawDeed(before.text.toString(), note.text.toString(), isMechanical);
    this.#record(`${who} ${deed}`, note);
  }

  meet(who: Person, other: Person): void {
    const mergeAs = (writer: string, theirs: StampedNote, own: StampedNote) =>
      this.#merge(theirs, own, mergeContext(writer, own));
    const theirs = this.#notes[other];
    const own = this.#notes[who];
    const { note, isCorrected } = mergeAs(who, theirs, own);
    if (this.#story.mergesTwice && contentOf(mergeAs('Zoe', own, theirs).note) !== contentOf(note))
      this.#faults.push(`The merge of ${who} and ${other} depends on who merges.`);
    this.#tryChoices(note, [theirs, own]);
    this.#isCorrected ||= isCorrected;
    const result = this.#hasLog(other) && note !== theirs ? committed(note) : note;
    this.#notes[who] = result;
    this.#notes[other] = result;
    this.#record(`${who} meets ${other}${isCorrected ? ' (gate)' : ''}`, result);
  }

  ending(): StoryOutcome {
    const { text, warnings } = this.#notes.Ana;
    const shownWarnings = warnings.filter(({ from }) => from !== null).map((warning) => warning.text);
    const { lost, invented, repeated, conflicts } = this.#judge.read(text.toString(), shownWarnings);
    const faults = [...this.#faults];
    if (lost.length > 0) faults.push(`Lost: ${lost.join(' ')}`);
    if (invented.length > 0) faults.push(`Invented: ${invented.join(' ')}`);
    if (/^> >/m.test(text.toString())) faults.push('Versions nest.');
    return {
      faults,
      hasUnmarkedRepetition: repeated.length > 0,
      warnings: shownWarnings.length,
      conflicts,
      isCorrected: this.#isCorrected,
      trace: this.#trace,
    };
  }

  #tryChoices(merged: StampedNote, parents: readonly StampedNote[]): void {
    const old = new Set(parents.flatMap(({ warnings }) => warnings.map(({ id }) => id)));
    const before = merged.text.toString();
    const written = parents.map(({ text }) => text.toString());
    for (const { id, from, text, sides, isCut } of merged.warnings) {
      if (old.has(id) || from === null || isCut) continue;
      for (const side of sides) {
        const after = before.slice(0, from) + (side.text ?? '') + before.slice(from + text.length);
        const lost = lostByChoice(before, after, written);
        if (lost.length > 0) this.#faults.push(`Lost by choosing a side: ${lost.join(' ⏎ ')}`);
      }
    }
  }

  #hasLog(who: Person): boolean {
    return who === 'Ana' && this.#story.shape !== 'rooms';
  }

  #record(event: string, { text }: StampedNote): void {
    this.#trace.push(`${event.padEnd(24)} ${text.toJSON().join(' ⏎ ')}`);
  }
}

export function firstVersion(text: string): StampedNote {
  const paste = ChangeSet.of({ from: 0, insert: text }, 0);
  return applyStep(newNote('', null), paste, { writer: log, step: 1 }, { editor: 'Eva', sequence: 1, atMs: 1 });
}

export function mergeContext(writer: string, own: StampedNote): MergeContext {
  return {
    nextStamp: () => nextStamp(own.vector, writer),
    sign: ({ editor }) => ({ name: editor, time: '2026-03-14 09:30' }),
    wasDeleted: () => false,
    arrived: [],
  };
}

/** Returns the note as the log would store it, without the earlier texts of its lines. */
export function committed(note: StampedNote): StampedNote {
  return { ...note, earlier: [], vector: vectorAfter(note.vector, nextStamp(note.vector, log)) };
}

function contentOf(note: StampedNote): string {
  return JSON.stringify(stampedLinesOf(note).map(({ id, text }) => [id, text]));
}
