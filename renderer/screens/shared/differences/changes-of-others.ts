/** The changes that others have made to an open note, and the way to put their deletions back. */
import { isolateHistory } from '@codemirror/commands';
import { ChangeSet, Text, Transaction, type ChangeSpec, type TransactionSpec } from '@codemirror/state';
import { diffArrays } from 'diff';
import { criticMarksIn, withoutCriticMarks, type CriticMark } from '../../../../src/notes/text/critic-marks.ts';
import { wordsAndSigns } from '../../../../src/notes/text/suggestions.ts';
import { matchLines } from '../../../../src/notes/text/text-diff.ts';

/** A range of the earlier text, and the range of the later text that stands in its place. */
export type Difference = Readonly<Record<'fromA' | 'toA' | 'fromB' | 'toB', number>>;

/** Both texts are without comments, which have their own sign of being new. */
export interface SeenAndPresent {
  readonly seen: string;
  readonly present: string;
}

const putBackEvent = 'put-back';

/** An edit that the member makes for this person, such as a restored version, is a step of their undo history. */
export const isByOthers = (transaction: Transaction): boolean =>
  transaction.annotation(Transaction.remote) === true && transaction.annotation(Transaction.addToHistory) === false;

export class ChangesOfOthers {
  #doc: Text;
  /** Takes back the changes of others. The person's own writing stays, so it never counts as a difference. */
  #back: ChangeSet;

  /** `seen` null: the person opens the note for the first time. */
  constructor(doc: Text, seen: string | null) {
    this.#doc = doc;
    const present = seen === null ? '' : doc.toString();
    this.#back = seen === null || seen === present ? ChangeSet.empty(doc.length) : changeOfWords(present, seen);
  }

  get isEmpty(): boolean {
    return this.#back.empty;
  }

  /** True if others have removed words that the person has seen or written. */
  get hasRemovals(): boolean {
    let found = false;
    this.#back.iterChanges(
      (_fromA, _toA, _fromB, _toB, removed) => (found ||= withoutCriticMarks(removed.toString()).trim() !== ''),
    );
    return found;
  }

  get texts(): SeenAndPresent {
    const [seen = '', present = ''] = [this.#back.apply(this.#doc), this.#doc].map((text) =>
      withoutCriticMarks(text.toString()),
    );
    return { seen, present };
  }

  follow(transaction: Transaction): void {
    const { changes } = transaction;
    if (changes.empty) return;
    // The seen text already has the words that are put back.
    const leavesSeenText = isByOthers(transaction) || transaction.isUserEvent(putBackEvent);
    this.#back = leavesSeenText ? wayBackFrom(transaction).compose(this.#back) : this.#back.map(changes);
    this.#doc = transaction.newDoc;
  }

  /** Takes a difference of earlier `texts`, and finds it again. Null: someone has put the words back or changed their place. */
  putBack(shown: SeenAndPresent, wanted: Difference): TransactionSpec | null {
    const { texts } = this;
    const removed = shown.seen.slice(wanted.fromA, wanted.toA);
    const [difference] = wordDifferences(texts)
      .filter(({ fromA, toA }) => texts.seen.slice(fromA, toA) === removed)
      .sort((a, b) => Math.abs(a.fromA - wanted.fromA) - Math.abs(b.fromA - wanted.fromA));
    if (difference === undefined) return null;
    const { fromB, toB } = difference;
    const added = texts.present.slice(fromB, toB);
    const from = outsideOfPassages(this.#doc.toString(), fromB);
    const isRest =
      added !== '' && removed.includes(added.trim()) && this.#doc.sliceString(from, from + added.length) === added;
    const changes = isRest
      ? { from, to: from + added.length, insert: removed }
      : { from, insert: removed + gapBetween(removed, added, this.#doc.lineAt(from).text) };
    return { changes, userEvent: putBackEvent, annotations: isolateHistory.of('full') };
  }
}

/** A merge also replaces words that stay the same. If the person then changed one of them, the seen text would have it twice. */
function wayBackFrom({ changes, startState }: Transaction): ChangeSet {
  const splices: ChangeSpec[] = [];
  changes.iterChanges((fromA, toA, start, end, inserted) => {
    const old = startState.sliceDoc(fromA, toA);
    if (old === '' || start === end) splices.push({ from: start, to: end, insert: old });
    else
      changeOfWords(inserted.toString(), old).iterChanges((from, to, _from, _to, insert) =>
        splices.push({ from: start + from, to: start + to, insert }),
      );
  });
  return ChangeSet.of(splices, changes.newLength);
}

/** Leads from one text to the other, and leaves their common words in place, also between the marks of comments. */
function changeOfWords(present: string, seen: string): ChangeSet {
  const removalOfMarks = (text: string): ChangeSet => ChangeSet.of(criticMarksIn(text), text.length);
  const bare = { seen: withoutCriticMarks(seen), present: withoutCriticMarks(present) };
  const words = wordDifferences(bare).map(({ fromA, toA, fromB, toB }) => ({
    from: fromB,
    to: toB,
    insert: bare.seen.slice(fromA, toA),
  }));
  return removalOfMarks(present)
    .compose(ChangeSet.of(words, bare.present.length))
    .compose(removalOfMarks(seen).invert(textOf(seen)));
}

/** Finds a position of the text without marks: behind the passages that end there, and before those that start. */
function outsideOfPassages(source: string, position: number): number {
  const isPassed = ({ type, from }: CriticMark, at: number): boolean => from < at || (from === at && type !== 'start');
  return criticMarksIn(source).reduce((at, mark) => (isPassed(mark, at) ? at + mark.source.length : at), position);
}

/** The words of others stay, so `950` comes back as `950 905`. A replaced item of a list comes back as an item of its own. */
function gapBetween(removed: string, added: string, line: string): string {
  const [marker] = /^\s*(?:[-*+]|\d+[.)]) (?:\[.\] )?/.exec(line) ?? [];
  if (marker !== undefined && added !== '' && line === marker + added) return `\n${marker}`;
  const meeting = removed.slice(-1) + added.slice(0, 1);
  return added !== '' && !/[\s\p{sc=Han}。，]/u.test(meeting) ? ' ' : '';
}

const textOf = (text: string): Text => Text.of(text.split('\n'));

/** Links, pictures, addresses and numbers such as `3.50` would break if a part of the old one returned into the new one. */
const indivisible = /(!?\[\[[^[\]\n]*\]\]|!?\[[^[\]\n]*\]\([^()\n]*\)|https?:\/\/[!-~]*[\w/]|\b\d+(?:[.,:/-]\d+)+)/;

function piecesOf(text: string): string[] {
  return text.split(indivisible).flatMap((part, i) => (i % 2 === 1 ? part : wordsAndSigns(part)));
}

/** Beyond this number of changed words and signs, the lines count as replaced. */
const mostChangedWords = 500;

/** Compares whole words, so that a removed sentence is one passage, whichever letters it shares with its neighbours. */
export function wordDifferences({ seen, present }: SeenAndPresent): Difference[] {
  const differences: Difference[] = [];
  for (const lines of changedLines(textOf(seen), textOf(present))) {
    const [old, changed] = [seen.slice(lines.fromA, lines.toA), present.slice(lines.fromB, lines.toB)];
    const parts = diffArrays(piecesOf(old), piecesOf(changed), { maxEditLength: mostChangedWords });
    if (parts === undefined) differences.push(lines);
    let { fromA, fromB } = lines;
    for (const { value, added, removed } of parts ?? []) {
      const { length } = value.join('');
      const [toA, toB] = [added ? fromA : fromA + length, removed ? fromB : fromB + length];
      if (added || removed) append(differences, { fromA, toA, fromB, toB }, seen);
      [fromA, fromB] = [toA, toB];
    }
  }
  return differences;
}

/** Returns each pair of similar lines, and the lines between the pairs. A removed row is so never compared with its neighbour. */
function changedLines(seen: Text, present: Text): Difference[] {
  const places: Difference[] = [];
  let [fromA, fromB] = [0, 0];
  const compareUpTo = (toA: number, toB: number): void => {
    if (seen.sliceString(fromA, toA) !== present.sliceString(fromB, toB)) places.push({ fromA, toA, fromB, toB });
    [fromA, fromB] = [toA, toB];
  };
  for (const [i, j] of matchLines(seen.toJSON(), present.toJSON())) {
    const [old, line] = [seen.line(i + 1), present.line(j + 1)];
    compareUpTo(old.from, line.from);
    compareUpTo(old.to, line.to);
  }
  compareUpTo(seen.length, present.length);
  return places;
}

/** Joins two differences that have only spaces between them. */
function append(list: Difference[], next: Difference, seen: string): void {
  const last = list.at(-1);
  if (last === undefined || /[^ ]/.test(seen.slice(last.toA, next.fromA))) list.push(next);
  else list.splice(-1, 1, { ...next, fromA: last.fromA, fromB: last.fromB });
}
