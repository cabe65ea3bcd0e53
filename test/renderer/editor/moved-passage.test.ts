import { EditorState, type ChangeSpec } from '@codemirror/state';
import { describe, expect, it } from 'vitest';
import { editDraft, sendDraft } from '../../../renderer/editor/comments/commands.ts';
import { persistCommentDrafts, unsentComments } from '../../../renderer/editor/comments/kept-drafts.ts';
import { cardsOf, draftsField, setDraft, threadsField } from '../../../renderer/editor/comments/threads.ts';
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

describe('while a colleague cuts and pastes', () => {
  const line = '- Pay the carpenter today\n';
  const above = '- Check the tent and the pegs\n';
  const below = '- Cancel the bus\n- Book the hut\n';
  const signature = { name: 'Ana', time: '2027-01-08T10:00:00Z' };

  function startComment(words = 'carpenter'): EditorState {
    const doc = above + line + below;
    const from = doc.indexOf(words);
    const draft = {
      key: 'abc123',
      from,
      to: from + words.length,
      text: 'Not yet',
      replaces: '',
      earlier: [],
      edit: null,
    };
    return Keyboard.at(`‸${doc}`).state.update({ effects: setDraft.of(draft) }).state;
  }

  const change = (state: EditorState, changes: ChangeSpec): EditorState =>
    state.update({ changes, filter: false }).state;
  const cut = (state: EditorState, text: string): EditorState => {
    const from = state.doc.toString().indexOf(text);
    return change(state, { from, to: from + text.length });
  };
  const paste = (state: EditorState, insert: string): EditorState => change(state, { from: state.doc.length, insert });

  /** Closes the editor, and opens it on a text that has changed meanwhile. */
  function reopen(state: EditorState, doc: string): EditorState {
    const store = { read: () => unsentComments(state), write: () => undefined };
    const [draft] = EditorState.create({ doc, extensions: [threadsField, persistCommentDrafts(store)] }).field(
      draftsField,
    );
    return Keyboard.at(`‸${doc}`).state.update({ effects: setDraft.of(draft!) }).state;
  }

  function sentLine(state: EditorState): string {
    const sent = state.update(sendDraft(state, 'abc123', signature)).state.doc.toString();
    return sent
      .split('\n')
      .find((each) => each.includes('{>>Ana'))!
      .replace(/\{>>Ana.*?: /, '{>>');
  }

  it.each([
    ['its line', line, line, '- Pay the {==carpenter==}{>>Not yet<<} today'],
    [
      'its line into a numbered list',
      line,
      '  1. Pay the carpenter today',
      '  1. Pay the {==carpenter==}{>>Not yet<<} today',
    ],
    ['several lines', above + line, above + line, '- Pay the {==carpenter==}{>>Not yet<<} today'],
    ['a part of its line', 'the carpenter', 'Ask the carpenter', 'Ask the {==carpenter==}{>>Not yet<<}'],
  ])('%s, the comment follows', (_what, removed, pasted, expected) => {
    const waiting = change(cut(startComment(), removed), { from: 0, insert: 'Meanwhile\n' });
    expect(sentLine(paste(waiting, pasted))).toBe(expected);
  });

  it('the comment follows although its author types on, and ignores the same word in a new line', () => {
    let state = paste(cut(startComment(), line), '- Ring the carpenter\n');
    state = state.update(editDraft(cardsOf(state)[0]!, { draft: 'Never' })).state;
    expect(sentLine(paste(state, line))).toBe('- Pay the {==carpenter==}{>>Never<<} today');
  });

  it('a comment that is sent before the paste quotes its passage, on a line of its own', () => {
    expect(sentLine(cut(startComment(), line))).toMatch(/^\{>>“carpenter”/);
  });

  it('a comment whose word is deleted stays in its line', () => {
    expect(sentLine(cut(startComment(), 'carpenter '))).toBe('- Pay the today{>>Not yet<<}');
  });

  it('a comment whose word is deleted ignores a new sentence that has the same word', () => {
    const state = paste(cut(startComment(), 'carpenter'), '- Ask why the carpenter was late\n');
    expect(sentLine(state)).toMatch(/^- Pay the/);
  });

  it('a comment follows a long cut that begins in its line', () => {
    const moved = `carpenter today\n${below}`;
    expect(sentLine(paste(cut(startComment(), moved), `Ring a ${moved}`))).toContain('Ring a {==carpenter==}');
  });

  it.each(['carpenter', 'Pay the carpenter today'])('a comment on “%s” follows while its editor is closed', (words) => {
    expect(sentLine(reopen(startComment(words), above + below + line))).toContain(`{==${words}==}`);
    expect(sentLine(reopen(startComment(words), above + below))).toMatch(/^\{>>“/);
  });
});
