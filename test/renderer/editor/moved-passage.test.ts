import { expect, it } from 'vitest';
import { draftsField, setDraft } from '../../../renderer/editor/comments/threads.ts';
import { freezeTime, Keyboard } from './support/keyboard.ts';

freezeTime();

/** Starts a comment on “and gas”, presses the keys, and returns the text with its passage in brackets. */
function passageAfter(text: string, ...pressed: string[]): string {
  const keys = Keyboard.at(text);
  const start = keys.state.doc.toString().indexOf('and gas');
  const draft = { key: 'a', from: start, to: start + 7, text: 'Who?', replaces: '', earlier: [], edit: null };
  keys.dispatch({ effects: setDraft.of(draft) });
  const { state } = keys.press(...pressed);
  const { from, to } = state.field(draftsField)[0]!;
  return `${state.sliceDoc(0, from)}[${state.sliceDoc(from, to)}]${state.sliceDoc(to)}`;
}

it.each([
  ['Alt-ArrowDown', '- tent\n- map\n- stove [and gas]'],
  ['Alt-ArrowUp', '- stove [and gas]\n- tent\n- map'],
])('an unsent comment follows its line after %s', (key, expected) => {
  expect(passageAfter('- tent\n- ‸stove and gas\n- map', key)).toBe(expected);
});

it('an unsent comment stays on a passage that is edited, even if another line has the old text', () => {
  expect(passageAfter('and g‸as\nand gas', '"r"')).toBe('[and gras]\nand gas');
});
