import { ChangeSet, Text } from '@codemirror/state';
import { describe, expect, it } from 'vitest';
import { fitWarnings } from '../../../src/notes/text/fit-warnings.ts';
import {
  combineWarnings,
  fitsText,
  warningLimits,
  mapWarnings,
  type MergeWarning,
} from '../../../src/notes/text/merge-warnings.ts';
import { takeSide } from '../../../src/text/take-side.ts';

const sideOf = (editor: string) => ({ editor, atMs: 0, text: '' });
const textOf = (text: string): Text => Text.of(text.split('\n'));

function warningAt(from: number | null, text: string, id = 1, other = 'Bo'): MergeWarning {
  return { id, from, text, sides: [sideOf('Ana'), sideOf(other)], isCut: false };
}

/** Brackets mark the warning's range. Each edit replaces the first `old` that follows `after`. */
function placeAfter(marked: string, ...edits: [after: string, old: string, insert: string][]): string {
  let text = textOf(marked.replace(/[[\]]/g, ''));
  let warnings: readonly MergeWarning[] = [warningAt(marked.indexOf('['), /\[([^]*)\]/.exec(marked)![1]!)];
  for (const [after, old, insert] of edits) {
    const from = text.toString().indexOf(after + old) + after.length;
    const changes = ChangeSet.of({ from, to: from + old.length, insert }, text.length);
    text = changes.apply(text);
    warnings = mapWarnings(warnings, changes, text);
  }
  const { from = null, text: place = '' } = warnings[0] ?? {};
  return from === null
    ? text.toString()
    : `${text.sliceString(0, from)}[${place}]${text.sliceString(from + place.length)}`;
}

describe("a merge warning's range", () => {
  it('shifts with the preceding text, and grows to cover edits and line breaks inside it', () => {
    expect(placeAfter('[We go.] Eat.', ['', '', 'Hi. '], ['We ', 'go', 'walk'], ['We', ' ', '\n'])).toBe(
      'Hi. [We\nwalk.] Eat.',
    );
  });

  it('extends over typing at its end, but not over the next sentence or line', () => {
    expect(placeAfter('[- tea]', ['tea', '', 's'], ['teas', '', '\n- jam'])).toBe('[- teas]\n- jam');
    expect(placeAfter('[We go.]', ['go.', '', ' Eat.'])).toBe('[We go.] Eat.');
  });

  it('disappears when its text is cut, and reappears when it is pasted', () => {
    expect(placeAfter('[- tea]\n- jam', ['', '- tea\n', ''])).toBe('- jam');
    expect(placeAfter('[- tea]\n- jam', ['', '- tea\n', ''], ['jam', '', '\n- tea'])).toBe('- jam\n[- tea]');
  });

  it('survives a paste over the whole note', () => {
    expect(placeAfter('a\n[We go.]', ['', 'a\nWe go.', 'b\nc\nWe go.'])).toBe('b\nc\n[We go.]');
  });

  it('does not come back when retyping what Backspace removed', () => {
    expect(placeAfter('[Go]', ['G', 'o', ''], ['', 'G', ''], ['', '', 'G'])).toBe('G');
  });
});

describe("a note's merge warnings", () => {
  it('lose hidden ones before any are joined', () => {
    const many = Array.from({ length: warningLimits.warnings + 1 }, (_, i) =>
      warningAt(i === 5 ? null : 2 * i, 'ab', i),
    );
    expect(fitWarnings(many, textOf('ab'.repeat(many.length)))).toEqual(many.toSpliced(5, 1));
  });

  it.each([
    ['close together', 150, 40, 30, 100],
    ['too far apart to join', 400, 2_400, 30, 400],
    ['all over the longest note', 24_000, 41, 30, 1_000],
    ['long and overlapping', 3_000, 300, 1_900, 1_000],
  ])('still cover all flagged text if they are %s', (_case, count, step, length, most) => {
    const text = textOf('x'.repeat(count * step + length));
    const many = Array.from({ length: count }, (_, i) =>
      warningAt(i * step, 'x'.repeat(length), i, i % 7 === 0 ? 'Chen' : 'Bo'),
    );
    const fitted = fitWarnings(many, text);
    const isMarked = new Uint8Array(text.length);
    for (const { from, text: flagged } of fitted) isMarked.fill(1, from!, from! + flagged.length);
    expect(many.filter(({ from }) => isMarked.subarray(from!, from! + length).includes(0))).toEqual([]);
    expect(fitted.length).toBeLessThanOrEqual(most);
    expect(fitted.every((each) => fitsText(each, text) && each.text.length <= warningLimits.textLength)).toBe(true);
  });

  it('keep a joined one when a newer warning covers only a part of it', () => {
    const joined = { ...warningAt(0, 'abcdef', 1), isCut: true };
    expect(combineWarnings([joined], [warningAt(1, 'bc', 2)]).map(({ id }) => id)).toEqual([1, 2]);
  });

  it('are replaced by a newer warning in the same place only if it involves the same people', () => {
    const joined = combineWarnings([warningAt(0, 'abc', 1), warningAt(0, 'abc', 2, 'Chen')], [warningAt(1, 'bc', 3)]);
    expect(joined.map(({ id }) => id)).toEqual([2, 3]);
  });
});

it.each([
  [
    'keeps a comment attached to its passage',
    'a\n[The {==inn==}{>>Why?<<} costs 95.]',
    'The inn costs 80.',
    'a\nThe {==inn==}{>>Why?<<} costs 80.',
  ],
  ['removes a line along with its line break', '[- tea]\n- jam', null, '- jam'],
  ['removes the last line along with the preceding line break', '- jam\n[- tea]', null, '- jam'],
  ['keeps the space before text that has been joined to it', '[- tea ]soup', '- milk', '- milk soup'],
  ['keeps the space after text that it has been joined to', 'tea[ soup]', 'rice', 'tea rice'],
])('choosing one side of a merge warning %s', (_name, marked, wanted, expected) => {
  const text = textOf(marked.replace(/[[\]]/g, ''));
  const splices = takeSide(text, marked.indexOf('['), marked.indexOf(']') - 1, wanted);
  expect(ChangeSet.of(splices, text.length).apply(text).toString()).toBe(expected);
});

describe('a warning that an edit makes too long', () => {
  const flagged = `${'Blended words. '.repeat(130)}The end.`;

  function afterInserting(insert: string, splitsWarnings = true) {
    const changes = ChangeSet.of({ from: 15, insert }, flagged.length);
    const text = changes.apply(textOf(flagged));
    const warnings = mapWarnings([warningAt(0, flagged)], changes, text, { splitsWarnings });
    expect(warnings.every((each) => fitsText(each, text) && each.text.length <= warningLimits.textLength)).toBe(true);
    return { text: text.toString(), warnings, marked: warnings.map((each) => each.text).join('') };
  }

  it.each(['More words. '.repeat(9), '😀'.repeat(1_500)])('is split, and still covers all of its text', (insert) => {
    const { warnings, marked } = afterInserting(insert);
    expect([marked.slice(0, 15), marked.slice(15 - flagged.length)].join('')).toBe(flagged);
    expect(warnings.every(({ text, isCut }) => isCut && text.isWellFormed())).toBe(true);
    expect(new Set(warnings.map(({ id }) => id)).size).toBe(warnings.length);
  });

  it('does not spread over a long paste', () => {
    expect(afterInserting('Pasted. '.repeat(10_000)).warnings.length).toBeLessThanOrEqual(3);
  });

  it('is truncated below feature level 9', () => {
    const { text, warnings } = afterInserting('More words. '.repeat(9), false);
    expect(warnings).toMatchObject([{ id: 1, text: text.slice(0, 2_000) }]);
  });
});
