import type { CDPSession } from 'playwright-core';
import { expect } from 'vitest';
import { CommentFreeText } from '../../../src/text/comment-free-text.ts';
import type { EditorSnapshot } from '../../renderer/editor/support/hidden-text-faults.ts';
import type { EditorUnderTest } from '../../renderer/editor/support/random-editing.ts';
import { SuggestingEditor } from '../../renderer/editor/support/suggesting.ts';
import type { MemberProcess } from '../../support/members/harness.ts';
import { editorView, type Phone } from './phone.ts';
import { selectIn, editorSnapshotOf } from './sight.ts';
import { addNote } from './visits.ts';

const barButtons: Readonly<Record<string, string>> = {
  'Mod-z': 'undo',
  'Mod-Shift-z': 'redo',
  'Mod-b': 'bold',
  list: 'list',
  task: 'task',
};

/** A character that appears in no test note or keystroke. */
const colleaguesLetter = 'ø';

/**
 * Drives the visitor page for an all-notes link by touch, with a keyboard that composes every word. The host plays the
 * colleague.
 */
export class PhoneEditor implements EditorUnderTest {
  readonly keys = [
    ...['"ж"', '"ж"', '"soup"', '"hot tea"', '" "', '"```"', '"$$"'],
    ...['Enter', 'Enter', 'Backspace', 'Backspace', 'Mod-b', 'list', 'task'],
  ];
  readonly #phone: Phone;
  readonly #host: MemberProcess;
  readonly #keyboard: CDPSession;
  #note = '';

  static async start(phone: Phone, host: MemberProcess): Promise<PhoneEditor> {
    return new PhoneEditor(phone, host, await phone.context.newCDPSession(phone.page));
  }

  private constructor(phone: Phone, host: MemberProcess, keyboard: CDPSession) {
    this.#phone = phone;
    this.#host = host;
    this.#keyboard = keyboard;
  }

  async open(text: string): Promise<void> {
    if (this.#note !== '') await this.#phone.get('to-list').tap();
    const title = `Note ${(await this.#host.call('notes.list', {})).notes.length}.`;
    this.#note = await addNote(this.#host, title, text);
    await this.#phone.get('note-item').filter({ hasText: title }).tap();
    await this.untilText(text);
    await this.#phone.get('editor').focus();
  }

  look(): Promise<EditorSnapshot> {
    return editorSnapshotOf(this.#phone.page);
  }

  /** Taps nearby plain text, then drags the selection handles to the exact positions. */
  async select(anchor: number, head: number): Promise<void> {
    const { page } = this.#phone;
    await selectIn(page, anchor, anchor);
    const point = await page.evaluate<[number, number] | null>(`(() => {
      const { left = 0, top = 0, bottom = 0 } = ${editorView}.coordsAtPos(${anchor}) ?? {};
      const line = document.elementFromPoint(left, (top + bottom) / 2);
      return line?.matches('.cm-line:not(:has(input, button, img, [class*=link], .cm-tag, .cm-passage, .cm-folded))') ? [left, (top + bottom) / 2] : null;
    })()`);
    if (point !== null) await page.touchscreen.tap(...point);
    await this.#nextFrame();
    await selectIn(page, anchor, head);
  }

  async press(key: string): Promise<void> {
    const button = barButtons[key];
    // Force the tap, because the editor may have nothing to undo.
    if (button !== undefined) await this.#phone.get(`bar-${button}`).tap({ force: true });
    else if (key.startsWith('"')) await this.#type(key.slice(1, -1));
    // A phone keyboard sends the line break without a preceding key event.
    else if (key === 'Enter') await this.#keyboard.send('Input.dispatchKeyEvent', { type: 'char', text: '\r' });
    else await this.#phone.page.keyboard.press(key === 'Fold' ? 'Control+j' : key);
    await this.#nextFrame();
  }

  /** The colleague types a character into the same line mid-composition, and deletes it afterwards. */
  async compose(word: string): Promise<void> {
    await this.setWord('h');
    const { text, selection } = await this.look();
    const lineStart = text.lastIndexOf('\n', selection.from - 1) + 1;
    const inWord = /(?<= t)ea |(?<= m)ap /.exec(text.slice(lineStart).split('\n')[0]!)?.index;
    // The cursor may be after a hidden mark that follows the word.
    const wordStart = text.lastIndexOf('h', selection.from - 1);
    await this.colleagueInserts(inWord === undefined ? wordStart : lineStart + inWord, colleaguesLetter);
    await this.setWord('he');
    await this.commit(word);
    await this.#nextFrame();
    const from = (await this.#phone.text()).indexOf(colleaguesLetter);
    await this.colleagueReplaces(from, from + 1, '');
  }

  colleagueInserts(at: number, insert: string): Promise<void> {
    return this.colleagueReplaces(at, at, insert);
  }

  /** Replaces a range as the colleague, and waits until the phone shows the change. */
  async colleagueReplaces(from: number, to: number, insert: string): Promise<void> {
    const text = await this.#phone.text();
    await expect.poll(() => this.textOfHost(), { interval: 10 }).toBe(text);
    await this.sendAsColleague(from, to, insert);
    await this.untilText(text.slice(0, from) + insert + text.slice(to));
  }

  /** Replaces a range of the text without suggestions. A letter at the note's end shows that the edit has arrived. */
  async colleagueMayBeWithheld(from: number, to: number, insert: string): Promise<void> {
    const splices = new CommentFreeText(await this.textOfHost()).splicesFor({ from, to, insert });
    await this.#host.call('notes.edit', { note: this.#note, splices });
    await this.#host.call('notes.append', { note: this.#note, text: colleaguesLetter });
    await expect.poll(() => this.#phone.text(), { interval: 10 }).toContain(colleaguesLetter);
  }

  async sendAsColleague(from: number, to: number, insert: string): Promise<void> {
    await this.#host.call('notes.edit', { note: this.#note, splices: [{ from, to, insert }] });
  }

  async textOfHost(): Promise<string> {
    return (await this.#host.call('notes.read', { note: this.#note, local: true })).text;
  }

  /** The host's text as it would be after accepting every suggestion. */
  async acceptedTextOfHost(): Promise<string> {
    return new SuggestingEditor(await this.textOfHost(), [], 'Ana').textAfter('accept');
  }

  async untilText(text: string): Promise<void> {
    await expect.poll(() => this.#phone.text(), { interval: 10 }).toBe(text);
  }

  /** Sets the composition text. `existing` is a range of existing text that the keyboard adopts as the word. */
  async setWord(text: string, existing?: readonly [from: number, to: number]): Promise<void> {
    const range = existing && { replacementStart: existing[0], replacementEnd: existing[1] };
    const cursor = { selectionStart: text.length, selectionEnd: text.length };
    await this.#keyboard.send('Input.imeSetComposition', { text, ...cursor, ...range });
  }

  /** Sets each state of the composed word in turn, a frame apart. */
  async spell(...states: readonly string[]): Promise<void> {
    for (const text of states) {
      await this.setWord(text);
      await this.#nextFrame();
    }
  }

  async commit(text: string): Promise<void> {
    await this.#keyboard.send('Input.insertText', { text });
  }

  async #type(text: string): Promise<void> {
    for (const [part, word] of text.matchAll(/(\p{L}+)|./gu)) {
      await (word === undefined ? this.commit(part) : this.compose(word));
      await this.#nextFrame();
    }
  }

  /** On Android, the editor defers some input to the next frame. */
  async #nextFrame(): Promise<void> {
    await this.#phone.page.evaluate('new Promise((resolve) => requestAnimationFrame(() => setTimeout(resolve)))');
  }
}
