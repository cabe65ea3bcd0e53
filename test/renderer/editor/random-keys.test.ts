/**
 * Presses random keys in random notes, at random cursors and selections, using the editor's real keymap, filters and
 * grammar.
 *
 * The property ignores spaces, line breaks, list numbers, code languages, callout types and footnote definition labels.
 * The typed text contains no characters that Markdown could treat as syntax. `isException` lists the positions that are
 * skipped.
 *
 * The seeds are fixed. RAFTPAD_SEED sets the first one.
 */
import { isolateHistory } from '@codemirror/commands';
import type { EditorState } from '@codemirror/state';
import { expect, it } from 'vitest';
import { VisibleText } from '../../../src/markdown/visible-text.ts';
import { frameAt, editableRangesOf } from '../../../src/markdown/typing/frames.ts';
import { lineMarksAt, linesBetween } from '../../../src/markdown/typing/line-marks.ts';
import { contains, isInCode, nodeAround } from '../../../src/markdown/typing/nodes.ts';
import { pairsAround, pairsAt, innerRangeOf } from '../../../src/markdown/typing/pairs.ts';
import { parsedNoteOf } from '../../../src/markdown/typing/syntax.ts';
import type { TextRange } from '../../../src/notes/text/text-range.ts';
import { fixedSeed, seededRandom } from '../../support/seeded-random.ts';
import { Keyboard, freezeTime } from './support/keyboard.ts';
import { appendix, RandomNoteGenerator } from './support/random-note-generator.ts';
import { sampleSize } from '../../support/thorough.ts';

freezeTime();

const keys = [
  ...['"x"', '"字"', '" "', '","', 'Paste', 'Cut', 'Enter', 'Enter', 'Shift-Enter', 'Tab', 'Shift-Tab'],
  ...['Backspace', 'Backspace', 'Delete', 'Delete', 'Word-Backspace', 'Word-Delete', 'Mod-b', 'Mod-i', 'Mod-Enter'],
  ...['Home', 'End', 'Shift-Home', 'Shift-End', 'ArrowLeft', 'ArrowRight', 'Alt-ArrowUp', 'Alt-ArrowDown'],
];
const clipboards = ['word', 'a\nb', '**b** c '];

it('a keystroke changes the visible text only at the cursor, exposes no marks, and is reverted by one undo', () => {
  const first = fixedSeed(1);
  for (let seed = first; seed < first + sampleSize(500); seed += 1) {
    const random = seededRandom(seed);
    const notes = new RandomNoteGenerator(random);
    const keyboard = new Keyboard(notes.note());
    for (let step = 0; step < 12; step += 1) {
      if (step === 0 || random() < 0.5) {
        const places = placesOf(keyboard.state);
        const anchor = notes.pick(places);
        const head = random() < 0.6 ? anchor : notes.pick(places.filter((place) => Math.abs(place - anchor) < 60));
        keyboard.dispatch({ selection: { anchor, head }, userEvent: 'select.pointer' });
      }
      keyboard.dispatch({ annotations: isolateHistory.of('full') });
      const key = notes.pick(keys);
      const clipboard = notes.pick(clipboards);
      const { state: before, text } = Object.assign(keyboard, { clipboard });
      if (isException(before, key, clipboard)) continue;
      const { state: after } = keyboard.press(key);
      // Markdown ends an empty item at the next blank line, until its first character is typed.
      if (/^[\s>]*(?:-|\d+\.) +\n[\s>]* \S/m.test(after.doc.toString())) break;
      // A bare `#` left over from a tag is also how people start a heading.
      if (bareHashes(after) > bareHashes(before)) break;
      // Stop if the definitions are gone, because references no longer work without them.
      if (endOf(before) < before.doc.length && endOf(after) === after.doc.length) break;

      const [pasted, from, to] = [clipboard, text, keyboard.text].map((each) => JSON.stringify(each));
      const fault = faultOf(before, after, key, clipboard);
      expect.soft(fault, `RAFTPAD_SEED=${seed}: ${key} (clipboard ${pasted}) in ${from} gave ${to}`).toBe(null);
      if (fault !== null) break;
    }
  }
});

function faultOf(before: EditorState, after: EditorState, key: string, clipboard: string): string | null {
  const shown = joined(lettersOf(after));
  const allowed = allowedTexts(before, key, clipboard, shown.length);
  if (!allowed.includes(key.startsWith('Alt-') ? sorted(shown) : shown)) return `shows ${shown}, not ${allowed[0]}`;
  if (after.doc.eq(before.doc)) return null;
  const { doc } = Object.assign(new Keyboard(''), { state: after }).press('Mod-z').state;
  return doc.eq(before.doc) ? null : `undo gives ${doc.toString()}`;
}

/**
 * Whether the property does not apply here, because the user is editing raw source or the text is deliberately inserted
 * elsewhere.
 */
function isException(state: EditorState, key: string, clipboard: string): boolean {
  const { from, to } = state.selection.main;
  const frame = frameAt(state, from);
  const pairs = pairsAround(state, from);
  // Front matter stops being recognised as soon as it is no longer YAML.
  if (frame?.name === 'FrontMatter') return true;
  // Part of `\,` or `<br>` counts as the whole thing.
  if ([...pairs, ...pairsAround(state, to)].some(({ kind }) => kind === 'symbol')) return true;
  if (key !== 'Paste' && !key.startsWith('"')) return false;
  // The text goes into a URL, a code language, a callout type or a footnote label.
  const { heading, textFrom } = lineMarksAt(state, from);
  if (heading.startsWith('[') && from < textFrom) return true;
  if (frame?.name === 'FencedCode' && from <= frame.first.to) return true;
  if (pairs.some((pair) => !contains(innerRangeOf(pair), { from, to: from }))) return true;
  const isInDefinition = nodeAround(state, from, -1, ['LinkReference']) !== null;
  // Code and definitions show pasted asterisks, and pasted lines go after a formula, image or note link.
  const isLiteral =
    isInCode(state, from) || isInDefinition || pairs.some(({ kind }) => kind === 'code' || kind === 'unit');
  return key === 'Paste' && clipboard !== 'word' && isLiteral;
}

/**
 * The visible texts that a keystroke may produce. Moving lines preserves their characters, so those are compared in
 * sorted order.
 */
function allowedTexts(state: EditorState, key: string, clipboard: string, length: number): string[] {
  const { from, to, empty } = state.selection.main;
  const letters = lettersOf(state);
  const all = joined(letters);
  const start = joined(letters.filter((each) => each.to <= from));
  const end = joined(letters.filter((each) => each.from >= to));
  if (key.startsWith('Alt-')) return [sorted(all)];
  if (key.startsWith('"')) return [start + key.slice(1, -1).trim() + end];
  if (key === 'Paste') return [start + clipboard.replace(/[\s*]/g, '') + end];
  // In a table, Enter goes to the next row and leaves the selected text.
  if (key.endsWith('Enter')) return [start + end, all];
  if (!/Backspace|Delete|Cut/.test(key)) return [all];
  const count =
    empty && key !== 'Cut' ? Math.max(0, Math.min(all.length - length, key.startsWith('Word-') ? 30 : 1)) : 0;
  return [key.endsWith('Delete') ? start + end.slice(count) : start.slice(0, start.length - count) + end];
}

interface Letter extends TextRange {
  readonly text: string;
}

/** The visible characters, with their source positions. */
function lettersOf(state: EditorState): Letter[] {
  const note = parsedNoteOf(state);
  const shown = new VisibleText(note, note.tree.topNode, [
    'CodeInfo',
    'CalloutMark',
    'ListMark',
    'FootnoteLabel',
    'CommentMark',
  ]);
  const pairs = pairsAt(state, { from: 0, to: state.doc.length });
  return [...shown.text.matchAll(/\S/g)].flatMap(({ 0: text, index }) => {
    const letter = { text, ...shown.sourceOf(index, index + 1) };
    const pair = pairs.filter((each) => contains(each, letter)).at(-1);
    // An inline footnote's brackets are marks, even though they are visible. A symbol counts as one character.
    if (pair?.open === '^[' && !contains(innerRangeOf(pair), letter)) return [];
    if (pair?.kind !== 'symbol') return letter;
    return shown.positionOf(pair.from) === index ? { text, from: pair.from, to: pair.to } : [];
  });
}

/**
 * Returns the positions that a click can reach: both sides of each character and both ends of each line, except in a
 * table's delimiter row.
 */
function placesOf(state: EditorState): number[] {
  const lines = linesBetween(state, 0, state.doc.length).filter((line) => {
    const frame = frameAt(state, line.from);
    return frame?.name !== 'Table' || editableRangesOf(state, frame, line).length > 0;
  });
  const end = endOf(state);
  const places = [...lettersOf(state), ...lines].flatMap(({ from, to }) => [from, to]);
  return places.filter((place) => place <= end);
}

const endOf = ({ doc }: EditorState): number =>
  doc.length - (doc.toString().endsWith(appendix.slice(2)) ? Math.min(doc.length, appendix.length) : 0);
const bareHashes = ({ doc }: EditorState): number => doc.toString().split(/#(?!\S)/).length;
const joined = (letters: readonly Letter[]): string => letters.map(({ text }) => text).join('');
const sorted = (text: string): string => text.split('').sort().join('');
