/**
 * A person folds, selects, presses keys, composes words and replaces text in a random note, while a colleague writes. The checks know
 * nothing of the editor's rules. They follow each address, file and comment by its unique text, and each fold by its letters.
 */
import { ParsedNote, type SourceRange } from '../../../../src/notes/markdown/parsed-note.ts';
import { ShownText } from '../../../../src/notes/markdown/shown-text.ts';
import { seededRandom } from '../../../seeded-random.ts';
import { NotesToEdit } from './notes-to-edit.ts';

export interface Sight {
  readonly text: string;
  readonly selection: SourceRange & { readonly anchor: number; readonly head: number };
  readonly folds: readonly SourceRange[];
}

/** An editor with or without a window. */
export interface EditorUnderTest {
  /** The keys and commands that `press` knows. */
  readonly keys: readonly string[];
  open(text: string): Promise<void>;
  look(): Promise<Sight>;
  /** Selects as with the mouse, and begins a new step of undo. */
  select(anchor: number, head: number): Promise<void>;
  /** Also knows `Fold`, `Mod-z`, and text in quotation marks. */
  press(key: string): Promise<void>;
  compose(word: string): Promise<void>;
  replaceAll(search: string, replacement: string): Promise<void>;
  colleagueInserts(at: number, text: string): Promise<void>;
}

export const commonKeys: readonly string[] = [
  ...[
    '"ж"',
    '" "',
    '"```"',
    '"$$"',
    'Enter',
    'Shift-Enter',
    'Tab',
    'Shift-Tab',
    'Mod-Enter',
    'Alt-ArrowUp',
    'Alt-ArrowDown',
  ],
  ...['Backspace', 'Backspace', 'Delete', 'Delete', 'Word-Backspace', 'Word-Delete', 'Cut', 'Paste'],
  ...['Home', 'End', 'Shift-Home', 'Shift-End', 'ArrowLeft', 'ArrowRight', 'Shift-ArrowLeft', 'Shift-ArrowRight'],
];

/** Returns the first fault of a run, or null. */
export async function editAtRandom(editor: EditorUnderTest, seed: number, steps: number): Promise<string | null> {
  const person = new Person(editor, seed);
  await person.begin();
  for (let step = 0; step < steps; step += 1) {
    const fault = await person.step();
    if (fault !== null) return `RAFTPAD_SEED=${seed}: ${fault}`;
  }
  return null;
}

interface Action {
  readonly name: string;
  run(): Promise<void>;
}

class Person {
  readonly #editor: EditorUnderTest;
  readonly #random: () => number;
  readonly #notes: NotesToEdit;

  constructor(editor: EditorUnderTest, seed: number) {
    this.#editor = editor;
    this.#random = seededRandom(seed);
    this.#notes = new NotesToEdit(this.#random);
  }

  begin(): Promise<void> {
    return this.#editor.open(noteWithHiddenText(this.#notes));
  }

  async step(): Promise<string | null> {
    const editor = this.#editor;
    if (this.#random() < 0.3) await this.#fold();
    if (this.#random() < 0.15) await this.#letColleagueWrite();
    await this.#select();
    const before = await editor.look();
    const action = this.#action();
    await action.run();
    const after = await editor.look();
    const fault =
      faultOfLetter(action.name, after) ??
      faultOfFolds(action.name, before, after) ??
      faultOfHiddenText(action.name, before, after) ??
      (await this.#faultOfUndo(action, before, after));
    return fault && `${fault}\n${action.name} in\n${pictureOf(before)}\ngave\n${pictureOf(after)}`;
  }

  #action(): Action {
    const editor = this.#editor;
    const chance = this.#random();
    if (chance < 0.12) {
      const word = this.#notes.pick(['和水', '好，', 'ok ', '|', '（注）', '【【']);
      return { name: `Compose ${word}`, run: () => editor.compose(word) };
    }
    if (chance < 0.22) {
      const search = this.#notes.pick(['20', '0', 'a', 'org', 'tea', 'Bo', 'budget', 'o map', 'tea 20']);
      const replacement = this.#notes.pick(['25', 'x', 'new words', '']);
      return { name: `Replace ${search} by "${replacement}"`, run: () => editor.replaceAll(search, replacement) };
    }
    const key = this.#notes.pick(editor.keys);
    return { name: key, run: () => editor.press(key) };
  }

  async #fold(): Promise<void> {
    const place = this.#notes.pick(placesOf(await this.#editor.look()));
    await this.#editor.select(place, place);
    await this.#editor.press('Fold');
  }

  async #letColleagueWrite(): Promise<void> {
    const { text } = await this.#editor.look();
    const ends = [...text.matchAll(/(?<=tea|map|会议)$/gm)].map(({ index }) => index);
    if (ends.length > 0)
      await this.#editor.colleagueInserts(this.#notes.pick(ends), this.#notes.pick([' 20', '\n1. tea']));
  }

  /** Most selections are at the edge of something hidden. */
  async #select(): Promise<void> {
    const sight = await this.#editor.look();
    const places = placesOf(sight);
    const atFolds = sight.folds.flatMap(({ from, to }) => [
      sight.text.lastIndexOf('\n', from - 1) + 1,
      from,
      from,
      to + 1,
    ]);
    const atOthers = hiddenTextsOf(sight.text).map(({ to }) => places.find((place) => place >= to) ?? 0);
    const edges = this.#notes.pick([atFolds, atFolds, atOthers, []]).filter((edge) => places.includes(edge));
    const anchor = this.#notes.pick(edges.length > 0 ? edges : places);
    const index = places.indexOf(anchor);
    const head = this.#random() < 0.65 ? anchor : this.#notes.pick(places.slice(Math.max(0, index - 15), index + 15));
    await this.#editor.select(anchor, head);
  }

  /** Undoes the action, sometimes after a colleague's letter, and then does it again. The word of an input method is typed instead. */
  async #faultOfUndo(action: Action, before: Sight, after: Sight): Promise<string | null> {
    const editor = this.#editor;
    if (after.text === before.text) return null;
    const isComposed = action.name.startsWith('Compose');
    const hasColleague =
      !isComposed && before.text.endsWith(lastLine) && after.text.endsWith(lastLine) && this.#random() < 0.2;
    if (hasColleague) await editor.colleagueInserts(after.text.length - 1, 'z');
    // A busy window makes several steps of several letters.
    const expected = hasColleague ? `${before.text.slice(0, -1)}z${before.text.slice(-1)}` : before.text;
    let undone = after;
    for (
      let left = action.name.startsWith('"') ? action.name.length - 2 : 1;
      left > 0 && undone.text !== expected;
      left -= 1
    ) {
      await editor.press('Mod-z');
      undone = await editor.look();
    }
    if (undone.text !== expected) return `undo gives\n${pictureOf(undone)}`;
    if (!isComposed) return editor.press('Mod-Shift-z').then(() => null);
    await editor.select(before.selection.anchor, before.selection.head);
    await editor.press(`"${action.name.slice('Compose '.length)}"`);
    const typed = await editor.look();
    return typed.text === after.text ? null : `typing gives\n${pictureOf(typed)}`;
  }
}

const lastLine = '\n\n# End\n\nzzzz';

/** Each address, file and comment is unique, and contains what the person replaces. */
function noteWithHiddenText(notes: NotesToEdit): string {
  let count = 0;
  const id = (): string => `20a${String((count += 1)).padStart(3, '0')}`;
  const file = (type: string): string => `attachments/${id().padEnd(64, '20')}.${type}`;
  const extras = [
    () => `[Offer 20.pdf](${file('pdf')}) tea`,
    () => `tea ![](${file('png')}) 20`,
    () => '```mermaid\ngraph TD\n  a --> b20\n```',
    () => '<details>\n<summary>tea 20</summary>\n\no map\n\n</details>',
    () => '1. tea 20\n   - o map\n2. budget',
  ];
  const section = (heading: string): string => `${heading}\n\n${notes.note()}\n\n${notes.pick(extras)()}`;
  const text = [section('## tea 20'), section(notes.pick(['## budget', '### map', '# **o** map']))].join('\n\n');
  return (
    text
      .replaceAll(/(?:o\n){12}/g, '')
      .replaceAll('Ana', '20')
      .replaceAll(/attachments\/a{64}\.png/g, () => file('png'))
      .replaceAll('](https://example.org', () => `](https://example.org/${id()}`)
      .replaceAll('budget', () => `{==budget==}{>>Bo · 2026-03-20T09:20:00Z · ${id()}: tea 20<<}`) + lastLine
  );
}

type HiddenPiece = SourceRange & { readonly text: string };

function hiddenTextsOf(text: string): HiddenPiece[] {
  const pattern =
    /attachments\/\w{64}\.\w{3}|https:\/\/example\.org\/20a\d{3}|\{>>Bo · 2026-03-20T09:20:00Z · \w{6}: tea 20<<\}/g;
  return [...text.matchAll(pattern)].map(({ 0: found, index }) => ({
    text: found,
    from: index,
    to: index + found.length,
  }));
}

/** The mouse reaches both sides of each shown letter and both ends of each line, outside of folds. */
function placesOf({ text, folds }: Sight): number[] {
  const shown = new ShownText(ParsedNote.of(text));
  const letters = [...shown.text.matchAll(/\S/g)].map(({ index }) => shown.sourceOf(index, index + 1));
  const lines = [...text.matchAll(/^.*$/gm)].filter(([line]) => !/\| -{3}/.test(line));
  const ends = lines.flatMap(({ 0: line, index }) => [index, index + line.length]);
  const places = new Set([...letters.flatMap(({ from, to }) => [from, to]), ...ends]);
  return [...places]
    .filter((place) => folds.every(({ from, to }) => place <= from || place > to))
    .sort((a, b) => a - b);
}

/** Leaves out the numbers and boxes of lists, which follow their item. */
const lettersOf = (text: string): string => text.replace(/^[\s>]*\d+[.)] |\[x\]|[^\p{L}\p{N}]/gmu, '');

/** The rule must never refuse a typed letter. */
const faultOfLetter = (action: string, after: Sight): string | null =>
  action === '"ж"' && !after.text.slice(0, after.selection.to).endsWith('ж') ? 'the letter is not at the cursor' : null;

function faultOfFolds(action: string, before: Sight, after: Sight): string | null {
  const { from, to } = before.selection;
  const isSelected = (fold: SourceRange, { selection }: Sight): boolean =>
    selection.from <= fold.from && fold.to <= selection.to;
  if (
    after.folds.some(
      (fold) => fold.from < after.selection.to && after.selection.to <= fold.to && !isSelected(fold, after),
    )
  )
    return 'the selection ends in a fold';
  if (/^(?:Shift-)?End$/.test(action) && from === to && after.text.slice(to, after.selection.to).includes('\n'))
    return 'End has left its line';
  const letters = lettersOf(after.text);
  for (const fold of before.folds.filter((each) => !isSelected(each, before))) {
    const hidden = lettersOf(before.text.slice(fold.from, fold.to));
    if (action.startsWith('Replace')) continue;
    if (!letters.includes(hidden)) return 'folded text has changed';
    const isOnlyLine = fold.from >= to && !before.text.slice(from, fold.from).includes('\n');
    const withHeading = lettersOf(before.text.slice(before.text.lastIndexOf('\n', fold.from - 1) + 1, fold.to));
    if (action.startsWith('Alt-') && isOnlyLine && !letters.includes(withHeading)) return 'a fold has lost its heading';
  }
  // Replace counts the hits in folds, and opens these folds.
  const lettersBefore = lettersOf(before.text);
  const changed = after.folds.find((fold) => !lettersBefore.includes(lettersOf(after.text.slice(fold.from, fold.to))));
  return changed === undefined ? null : 'text has changed in a closed fold';
}

function faultOfHiddenText(action: string, before: Sight, after: Sight): string | null {
  const { text: shown } = new ShownText(ParsedNote.of(before.text));
  const [earlier, later] = [hiddenTextsOf(before.text), hiddenTextsOf(after.text)];
  // A key may have made code of a line, and code shows everything.
  if (earlier.some(({ text }) => shown.includes(text))) return null;
  const gone = earlier.filter(({ text }) => !after.text.includes(text));
  if (action.startsWith('Replace')) {
    // A link goes with the last of its text: if the replacement is empty, or one word replaces two.
    const removesWords = /""$|^Replace \w+ \w+ by "\w+"$/.test(action);
    const [lost] = gone.filter(({ text }) => !(removesWords && text.startsWith('https')));
    if (lost !== undefined) return `Replace has changed ${lost.text}`;
  }
  const { from, to } = before.selection;
  const isShown = (piece: HiddenPiece): boolean =>
    piece.text.startsWith('https') &&
    from <= piece.to + '/a.png)'.length &&
    before.text.lastIndexOf('[', piece.from) <= to;
  if (earlier.some(isShown)) return null;
  const remnants = (text: string, whole: readonly HiddenPiece[]): number =>
    whole
      .reduce((rest, piece) => rest.replace(piece.text, ''), text)
      .split(/attachments\/|\/20a|20202020|\{>>Bo|tea 20<<\}/).length;
  return remnants(after.text, later) > remnants(before.text, earlier) ? 'a part of a hidden text has changed' : null;
}

/** Writes the selection as `‸`, and folds as `⟦…⟧`. */
function pictureOf({ text, selection, folds }: Sight): string {
  const signs: [number, string][] = [
    ...[...new Set([selection.from, selection.to])].map((at): [number, string] => [at, '‸']),
    ...folds.flatMap(({ from, to }): [number, string][] => [
      [from, '⟦'],
      [to, '⟧'],
    ]),
  ];
  return signs.sort((a, b) => b[0] - a[0]).reduce((all, [at, sign]) => all.slice(0, at) + sign + all.slice(at), text);
}
