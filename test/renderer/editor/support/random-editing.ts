/**
 * Simulates a user who folds, selects, presses keys, composes words and replaces text in a random note, while a
 * colleague edits it.
 */
import { ParsedNote } from '../../../../src/markdown/parsed-note.ts';
import { VisibleText } from '../../../../src/markdown/visible-text.ts';
import type { TextRange } from '../../../../src/notes/text/text-range.ts';
import { quoteVersion } from '../../../../src/text/second-version.ts';
import { seededRandom } from '../../../support/seeded-random.ts';
import { findViolation, hiddenTextsOf, formatSnapshot, type EditorSnapshot } from './hidden-text-faults.ts';
import { RandomNoteGenerator } from './random-note-generator.ts';

/** An editor with or without a window. */
export interface EditorUnderTest {
  /** The keys and commands that `press` knows. */
  readonly keys: readonly string[];
  open(text: string): Promise<void>;
  look(): Promise<EditorSnapshot>;
  /** Selects as the mouse would, and starts a new undo step. */
  select(anchor: number, head: number): Promise<void>;
  /** Also accepts `Fold`, `Mod-z`, and quoted text. */
  press(key: string): Promise<void>;
  compose(word: string): Promise<void>;
  /** Absent if the editor has no find bar. */
  replace?(hits: 'one' | 'all', search: string, replacement: string): Promise<void>;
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

/** Edits at random, and returns the first violation found, or null. */
export async function editAtRandom(editor: EditorUnderTest, seed: number, steps: number): Promise<string | null> {
  const person = new Person(editor, seed);
  await person.begin();
  for (let step = 0; step < steps; step += 1) {
    const fault = await person.step();
    if (fault !== null) return `RAFTPAD_SEED=${seed}: ${fault}`;
  }
  return null;
}

const links = /!?\[[^[\]\n]*\](?:\([^)\n]*\)|\[\w*\])/g;

/** The constructs to aim certain keys at, since a random cursor would hardly ever land on them. */
const targets: readonly (readonly [keys: RegExp, target: RegExp])[] = [
  [/^(?:Mod-Alt-[jk]|Mod-Shift-Enter|resetPictureSize)$/, /!\[[^[\]\n]*\]\(attachments[^)\n]*\)/g],
  [/^(?:link|Mod-Shift-k|(?:Shift-|Mod-)?Alt-Enter)$/, links],
  [/^suggestion$/, /\[\[[^[\]\n]*\]\]/g],
  [/^(?:add|remove)(?:Row|Column|Table)/, /(?<=\| )[^|\n-]+(?= \|)/g],
];

interface Action {
  readonly name: string;
  /** Matches the constructs that the action affects. */
  readonly target?: RegExp | undefined;
  run(): Promise<void>;
}

class Person {
  readonly #editor: EditorUnderTest;
  readonly #random: () => number;
  readonly #notes: RandomNoteGenerator;

  constructor(editor: EditorUnderTest, seed: number) {
    this.#editor = editor;
    this.#random = seededRandom(seed);
    this.#notes = new RandomNoteGenerator(this.#random);
  }

  begin(): Promise<void> {
    return this.#editor.open(noteWithHiddenText(this.#notes));
  }

  async step(): Promise<string | null> {
    const editor = this.#editor;
    if (this.#random() < 0.3) await this.#fold();
    if (this.#random() < 0.15) await this.#letColleagueWrite();
    const action = this.#action();
    await this.#select(action.target);
    const before = await editor.look();
    await action.run();
    const after = await editor.look();
    const fault = findViolation(action.name, before, after) ?? (await this.#faultOfUndo(action, before, after));
    return fault && `${fault}\n${action.name} in\n${formatSnapshot(before)}\ngave\n${formatSnapshot(after)}`;
  }

  #action(): Action {
    const editor = this.#editor;
    const chance = this.#random();
    if (chance < 0.12) {
      const word = this.#notes.pick(['和水', '好，', 'ok ', '|', '（注）', '【【']);
      return { name: `Compose ${word}`, run: () => editor.compose(word) };
    }
    const replace = editor.replace?.bind(editor);
    if (chance < 0.22 && replace !== undefined) {
      const search = this.#notes.pick(['20', '0', 'a', 'org', 'tea', 'Bo', 'budget', 'o map', 'tea 20']);
      const replacement = this.#notes.pick(['25', 'x', 'new words', '']);
      const hits = this.#notes.pick(['one', 'all'] as const);
      return {
        name: `Replace ${hits} ${search} by "${replacement}"`,
        run: () => replace(hits, search, replacement),
      };
    }
    const key = this.#notes.pick(editor.keys);
    const target = targets.find(([keys]) => keys.test(key))?.[1] ?? (this.#random() < 0.15 ? links : undefined);
    return { name: key, target, run: () => editor.press(key) };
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

  /** Makes a random selection, usually at the edge of some hidden text. */
  async #select(target: RegExp | undefined): Promise<void> {
    const sight = await this.#editor.look();
    const places = placesOf(sight);
    const found = target === undefined ? [] : rangesOf(target, sight);
    if (found.length > 0) return this.#selectAt(this.#notes.pick(found), places);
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

  /** Selects all of a range, as a click on a picture does, or puts the cursor beside it or into its text. */
  #selectAt({ from, to }: TextRange, places: readonly number[]): Promise<void> {
    if (this.#random() < 0.25) return this.#editor.select(from, to);
    const cursor = this.#notes.pick([
      from,
      to,
      to,
      ...places.filter((place) => from < place && place < to).slice(0, 4),
    ]);
    return this.#editor.select(cursor, cursor);
  }

  /**
   * Undoes the action, sometimes after a colleague's keystroke, and then repeats it. An IME word is typed the second
   * time.
   */
  async #faultOfUndo(action: Action, before: EditorSnapshot, after: EditorSnapshot): Promise<string | null> {
    const editor = this.#editor;
    if (after.text === before.text) return null;
    const isComposed = action.name.startsWith('Compose');
    const hasColleague =
      !isComposed && before.text.endsWith(lastLine) && after.text.endsWith(lastLine) && this.#random() < 0.2;
    if (hasColleague) await editor.colleagueInserts(after.text.length - 1, 'z');
    // A busy window can split several characters into separate undo steps.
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
    if (undone.text !== expected) return `undo gives\n${formatSnapshot(undone)}`;
    if (!isComposed) return editor.press('Mod-Shift-z').then(() => null);
    await editor.select(before.selection.anchor, before.selection.head);
    await editor.press(`"${action.name.slice('Compose '.length)}"`);
    const typed = await editor.look();
    return typed.text === after.text ? null : `typing gives\n${formatSnapshot(typed)}`;
  }
}

const lastLine = '\n\n# End\n\nzzzz';

/**
 * Generates a note in which every URL, file and comment is unique, and contains text that the Replace actions search
 * for.
 */
function noteWithHiddenText(notes: RandomNoteGenerator): string {
  let count = 0;
  const id = (): string => `20a${String((count += 1)).padStart(3, '0')}`;
  const file = (type: string): string => `attachments/${id().padEnd(64, '20')}.${type}`;
  const extras = [
    () => `[Offer 20.pdf](${file('pdf')}) tea`,
    () => `tea ![](${file('png')}) 20`,
    () => '```mermaid\ngraph TD\n  a --> b20\n```',
    () => '<details>\n<summary>tea 20</summary>\n\no map\n\n</details>',
    () => ['tea map', ...quoteVersion(['budget'], { name: 'Bo', time: '2026-03-20 09:20' }, 1)].join('\n').trim(),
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

/** Returns the ranges that match the pattern, except those inside folds. */
const rangesOf = (pattern: RegExp, { text, folds }: EditorSnapshot): TextRange[] =>
  [...text.matchAll(pattern)]
    .map(({ 0: found, index }) => ({ from: index, to: index + found.length }))
    .filter((range) => folds.every(({ from, to }) => range.to <= from || range.from > to));

/**
 * Returns the positions that a click can reach: both sides of each visible character and both ends of each line, except
 * inside folds.
 */
function placesOf({ text, folds }: EditorSnapshot): number[] {
  const shown = new VisibleText(ParsedNote.of(text));
  const letters = [...shown.text.matchAll(/\S/g)].map(({ index }) => shown.sourceOf(index, index + 1));
  const lines = [...text.matchAll(/^.*$/gm)].filter(([line]) => !/\| -{3}/.test(line));
  const ends = lines.flatMap(({ 0: line, index }) => [index, index + line.length]);
  const places = new Set([...letters.flatMap(({ from, to }) => [from, to]), ...ends]);
  return [...places]
    .filter((place) => folds.every(({ from, to }) => place <= from || place > to))
    .sort((a, b) => a - b);
}
