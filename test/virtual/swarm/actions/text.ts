/** Actions that edit the text of a note. */
import { Text } from '@codemirror/state';
import type { TextRange } from '../../../../src/notes/text/text-range.ts';
import { threadsOf } from '../../../../src/text/comment-threads.ts';
import { criticMarksIn } from '../../../../src/notes/text/critic-marks.ts';
import { keepVersion, conflictAt } from '../../../../src/text/second-version.ts';
import type { Splice } from '../../../../src/notes/text/splices.ts';
import { sideWithLaterEdits } from '../../../../src/text/side-with-later-edits.ts';
import { takeSide } from '../../../../src/text/take-side.ts';
import type { NoteWindow } from '../../support/note-window.ts';
import { countOf } from '../../support/versions.ts';
import { filler } from '../model/filler.ts';
import { onlyIn } from '../model/ledger.ts';
import { wordsIn } from '../model/words.ts';
import { Skip } from '../model/world.ts';
import { noteAction, SeenNote } from './seen-note.ts';
import type { Actions, Turn } from './turn.ts';

export const writing = {
  addLine: noteAction((seen, turn) => seen.addItem(`${turn.newWord()} ${turn.newWord()}`)),
  addWord: noteAction((seen, turn) => {
    const { to } = seen.chooseWords();
    seen.edit({ from: to, to, insert: ` ${turn.newWord()}` });
  }),
  append: noteAction((seen, turn) => {
    const text = `- ${turn.newWord()}`;
    seen.say(text);
    seen.changesTo(`${seen.text}\n${text}`, turn.call('notes.append', { note: seen.note, text }));
  }),
} satisfies Actions;

export const erasing = {
  replaceWord: noteAction((seen, turn) => {
    const { from, to } = seen.chooseWords();
    seen.edit({ from, to, insert: turn.newWord() });
  }),
  deleteWord: noteAction((seen) => {
    const { from, to } = seen.chooseWords(/(?<=z) \w+z/g);
    seen.edit({ from, to, insert: '' });
  }),
  deleteLine: noteAction((seen) => {
    const { from, to } = seen.chooseItem();
    seen.edit({ from: Math.max(0, from - 1), to, insert: '' });
  }),
} satisfies Actions;

export const typing = {
  typeWord: noteAction((seen, turn) => {
    const { to } = seen.chooseWords();
    typeWord(seen, turn, { from: to, to, insert: ' ' });
  }),
  typeLine: noteAction((seen, turn) => {
    const { to } = seen.chooseItem();
    typeWord(seen, turn, { from: to, to, insert: '\n- ' });
  }),
} satisfies Actions;

export const reshaping = {
  splitLine: noteAction((seen) => {
    const { from } = seen.chooseWords(/(?<=z) \w+z/g, seen.listItems);
    seen.edit({ from, to: from + 1, insert: '\n- ' });
  }),
  joinLines: noteAction((seen, turn) => {
    const items = seen.listItems;
    const { from, text } = seen.chooseItem(
      items.filter((item, i) => items[i - 1]?.to === item.from - 1 && !item.text.startsWith('- [')),
    );
    // After a merge warning, both lines can have the same word.
    const above = wordsIn(items.find(({ to }) => to === from - 1)!.text);
    turn.ledger.revisits(...wordsIn(text).filter((word) => above.includes(word)));
    seen.edit({ from: from - 1, to: from + 2, insert: ' ' });
  }),
  moveLine: noteAction((seen, turn) => {
    const { from, to, text } = seen.chooseItem();
    const target = seen.chooseItem(seen.listItems.filter((item) => item.to < from - 1 || item.to > to));
    turn.ledger.touches(turn.laptop, text);
    forgetSplitPassages(seen.text, { from, to }, turn);
    seen.edit({ from: Math.max(0, from - 1), to, insert: '' }, { from: target.to, to: target.to, insert: `\n${text}` });
  }),
} satisfies Actions;

export const conflicts = {
  /** Everyone who takes this step replaces the same word, so that conflicts are common. */
  disagree: noteAction((seen, turn) => {
    const { from, to } = seen.chooseWords(/(?<=^- )\w+z/g, seen.listItems.slice(0, 1));
    seen.edit({ from, to, insert: turn.newWord() });
  }),
  async chooseVersion(turn) {
    const { versions } = await turn.call('doubts.versions', {});
    const { note, place } = turn.choose(versions, ({ sides }) => sides[1].text);
    const seen = await SeenNote.read(turn, note);
    const text = Text.of(seen.text.split('\n'));
    const conflict = conflictAt(text, text.lineAt(Math.min(place[0], text.length)));
    if (conflict === null) throw new Skip();
    turn.ledger.record(note, 'merge reviewed');
    turn.ledger.revisits(text.sliceString(conflict.from, conflict.to));
    seen.edit(keepVersion(conflict, turn.random.pick(['first', 'second', 'both'])));
  },
  async settleWarning(turn) {
    const { doubts: warnings } = await turn.call('doubts.list', {});
    const { note, doubt: warning, place, sides, text, isAsMerged } = turn.choose(warnings, (each) => each.text);
    const seen = await SeenNote.read(turn, note);
    const take = seen.text.slice(...place) === text ? turn.random.pick([null, 0, 1] as const) : null;
    const splices =
      take === null
        ? []
        : takeSide(Text.of(seen.text.split('\n')), ...place, sideWithLaterEdits({ text, sides, isAsMerged }, take));
    seen.say(splices.map((splice) => seen.describe(splice)).join());
    turn.ledger.record(note, 'merge reviewed');
    turn.ledger.revisits(text, ...sides.flatMap((side) => side.text ?? []));
    const settled = turn.call('doubts.settle', { note, doubt: warning, ...(take !== null && { take }) });
    const attempt =
      splices.length === 0 ? turn.attempt(settled, note) : seen.changesTo(seen.after(...splices), settled);
    turn.ledger.settledWarnings.push({ attempt, warning });
  },
} satisfies Actions;

export const history = {
  restoreVersion: noteAction(async ({ note }, turn) => {
    const { versions } = await turn.call('history.list', { note, local: true });
    const { index } = turn.choose(versions.slice(1), (version) => String(versions.indexOf(version)));
    const { text } = await turn.call('history.read', { note, local: true, index });
    const seen = await SeenNote.read(turn, note);
    seen.say(JSON.stringify(text));
    turn.ledger.record(note, 'version restored');
    turn.ledger.revisits(...differingLines(seen.text, text));
    const attempt = seen.changesTo(text, turn.call('history.restore', { note, local: true, index }));
    // Removing one's own comment retracts it, instead of closing its thread.
    for (const item of turn.ledger.itemsOf(seen.text))
      if (item.written.by === turn.laptop && item.erasures.includes(attempt)) item.mayBeGone = true;
  }),
} satisfies Actions;

/** Too slow for a feature, so a plan has at most one such step. */
export const largeEdits = {
  fillNote: noteAction((seen) => {
    const at = seen.chooseGap();
    seen.edit({ from: at, to: at, insert: `\n${filler()}` });
  }),
} satisfies Actions;

/** Returns the lines that only one of the texts has, that are in a different order, or that `b` has more often. */
function differingLines(a: string, b: string): string[] {
  const linesOf = (text: string): string[] => text.split('\n');
  const unshared = [...onlyIn(a, b, linesOf), ...onlyIn(b, a, linesOf)];
  const sharedIn = (text: string): string[] => linesOf(text).filter((line) => line !== '' && !unshared.includes(line));
  const ofA = sharedIn(a);
  const ofB = sharedIn(b);
  const copies = ofB.filter((line) => countOf(line, ofB) > countOf(line, ofA));
  return [...unshared, ...copies, ...ofA.filter((line, i) => line !== ofB[i])];
}

/** Makes the edit `start`, and then types a new word one keystroke at a time. */
function typeWord(seen: SeenNote, turn: Turn, start: Splice): void {
  const { window } = seen;
  if (window === null || turn.world.occupied.has(turn.laptop)) throw new Skip();
  const word = turn.newWord();
  const whole = { ...start, insert: start.insert + word };
  seen.say(seen.describe(whole));
  window.replace(start);
  const typed = turn.occupiedWith(pressKeys(word, window, turn));
  seen.changesTo(
    seen.after(whole),
    typed.then(() => seen.untilSaved(window)),
  );
  turn.ledger.items.get(word)!.isTypedByKey = true;
}

/** The person sometimes presses Backspace, and gives up if the cursor is no longer after the letters typed so far. */
async function pressKeys(word: string, window: NoteWindow, { world, laptop, random }: Turn): Promise<void> {
  for (let length = 0; length < word.length;) {
    await world.time.delay(40 + random.below(160));
    const { text, cursor } = window;
    const isInPlace = text.endsWith(` ${word.slice(0, length)}`, cursor) && !/\w/.test(text.charAt(cursor));
    if (!window.takesKeys || !laptop.isLidOpen || !isInPlace) {
      world.log(`  ${laptop.name} stops typing after “${word.slice(0, length)}”`);
      throw new Skip();
    }
    const goesBack = length > 1 && random.chance(0.1);
    if (goesBack) window.backspace();
    else window.type(word.charAt(length));
    length += goesBack ? -1 : 1;
  }
}

/** Moving a line that has only one end of a comment's passage takes the comment off its word, without any merge. */
function forgetSplitPassages(text: string, line: TextRange, { ledger }: Turn): void {
  const isInLine = (position: number): boolean => line.from <= position && position <= line.to;
  for (const { comments, places } of threadsOf(criticMarksIn(text)).threads)
    if (places.some(({ from, to }) => isInLine(from) !== isInLine(to)))
      for (const item of ledger.itemsOf(comments[0]?.source ?? '')) delete item.passage;
}
