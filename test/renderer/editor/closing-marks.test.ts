import { describe, expect, it } from 'vitest';
import { followChange, trackRemarks } from '../../../src/markdown/remark-tracker.ts';
import { closesRemarks } from '../../../src/markdown/typing/remark-pairs.ts';
import { Keyboard, freezeTime } from './support/keyboard.ts';

freezeTime();

const pairs = '** **|* *|_ _|~~ ~~|== ==|` `|$ $|$$ $$|%% %%|<!-- -->|[ ](x.org)|[[ ]]|[[T: ]]|^[ ]|<u> </u>'
  .split('|')
  .map((pair) => pair.replace(':', '|').split(' ') as [string, string]);

describe.each(pairs)('between %s and %s, the closing character stays in its place', (open, close) => {
  it.each([
    ['ab', ''],
    ['a', 'b'],
  ])('after %j and before %j', (before, after) => {
    const typed = ` 30${close[0]} or less`;
    const { text } = Keyboard.at(`x ${open}${before}‸${after}${close} y`).press(`"${typed}"`);
    // Code gets longer marks, and most other pairs an escape.
    const [start, end] = open === '`' ? ['``', '``'] : [open, close];
    expect(text.replaceAll('\\', '')).toBe(`x ${start}${before}${typed}‸${after}${end} y`);
  });
});

describe('a remark that a member types is never unclear, and loses no mark', () => {
  it.each([
    ['Tents ‸', '"%%30% off%% cost"', 'Tents %%30% off%% cost‸'],
    ['帐篷‸很贵 %%a%%', '"%%便宜点%%"', '帐篷%%便宜点%%‸很贵 %%a%%'],
    ['Tents ‸', '"<!-- a - b -->"', 'Tents <!-- a - b -->‸'],
    ['‸\n\nTents', '"%%a%%"', '%%a%%‸\n\nTents'],
    ['- ‸\n- b', '"<!-- a -->"', '- <!-- a -->‸\n- b'],
    ['‸\n\nTents', '"%%" Enter "a" Enter "%%"', '%%\na\n%%‸\n\nTents'],
    ['| a |\n|---|\n| b‸ |', '"%%c%%"', '| a |\n|---|\n| b%%c%%‸ |'],
    ['Tents ‸', '"%%" Backspace', 'Tents ‸'],
    ['‸\n\nTents', '"%%" Backspace', '%‸\n\nTents'],
  ])('%j with %s', (start, keys, end) => {
    const keyboard = Keyboard.at(start);
    let tracked = trackRemarks(keyboard.state.doc);
    const presses = keys.match(/"[^"]*"|\S+/g)!;
    for (const key of presses.flatMap(
      (each) =>
        /"(.*)"/
          .exec(each)?.[1]!
          .split('')
          .map((one) => `"${one}"`) ?? each,
    )) {
      keyboard.changes = keyboard.state.changes();
      keyboard.press(key);
      const step = followChange(tracked, keyboard.changes, keyboard.state.doc);
      expect(step, keyboard.text).toMatchObject({ isUnclear: false, hasLoss: false });
      tracked = step;
    }
    expect(keyboard.text).toBe(end);
  });
});

it('deleting a pair that once had words in it is a loss', () => {
  const { state } = Keyboard.at('a %%b%%‸');
  const emptied = state.update({ changes: { from: 4, to: 5 }, filter: false });
  const first = followChange(trackRemarks(state.doc), emptied.changes, emptied.newDoc);
  const deleted = emptied.state.update({ changes: { from: 2, to: 6 }, filter: false });
  expect([first.hasLoss, followChange(first, deleted.changes, deleted.newDoc).hasLoss]).toEqual([false, true]);
});

it('a visitor’s editor does not close remarks', () => {
  expect(Keyboard.at('a ‸', closesRemarks.of(false)).press('"%%"').text).toBe('a %%‸');
});
