import { history, redo, undo } from '@codemirror/commands';
import { codeFolding, foldedRanges, foldEffect } from '@codemirror/language';
import type { StateCommand } from '@codemirror/state';
import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import type { Events } from '../../../src/api/contract.ts';
import type { DocumentSession } from '../../../renderer/session/document-session.ts';
import { OpenNotes, type SessionConnection } from '../../../renderer/session/open-notes.ts';
import { unsentFromJson, unsentLines, unsentToJson, type UnsentJson } from '../../../renderer/session/unsent-edits.ts';
import { LocalDocument, note, type Client } from './local-document.ts';

/** Simulates a window that opens and closes one note. */
class Window {
  readonly client: Client;
  readonly notes: OpenNotes;
  readonly lost: object[] = [];
  readonly unconfirmed: string[] = [];
  unsaved: string[] = [];
  session: DocumentSession | null = null;
  readonly #connected: (() => void)[] = [];

  constructor(document: LocalDocument, isVisitor = false) {
    this.client = document.connect('window');
    const connection = {
      call: this.client.call.bind(this.client),
      on: (_topic: string, listener: (event: Events['document']) => void) => {
        this.client.receive = listener;
        return () => undefined;
      },
      onConnected: (listener: () => void) => void this.#connected.push(listener),
      onDisconnected: (listener: () => void) => void (this.client.disconnected = listener),
    } as unknown as SessionConnection;
    this.notes = new OpenNotes({
      connection,
      onLost: (lost) => void this.lost.push(lost),
      titleOf: () => 'Camp',
      unsavedChanged: (unsaved) => (this.unsaved = [...unsaved]),
      ...(isVisitor && { onUnconfirmed: (_note, unsent) => void this.unconfirmed.push(unsentLines(unsent)) }),
    });
  }

  async open(): Promise<void> {
    this.session = this.notes.enter(note, this.client.view());
    await this.client.settle();
  }

  type(from: number, insert: string): void {
    const editor = this.client.editor!;
    editor.update([editor.state.update({ changes: { from, insert } })]);
    this.session!.send();
  }

  leave(): void {
    this.notes.leave(note);
    this.client.editor = null;
  }

  reconnect(): void {
    for (const listener of this.#connected) listener();
  }
}

async function typeOnFullDisk(): Promise<{ document: LocalDocument; window: Window }> {
  const document = new LocalDocument('kept');
  const window = new Window(document);
  await window.open();
  document.refusal = 'disk-full';
  window.type(4, ', not kept');
  await window.client.settle();
  return { document, window };
}

beforeEach(() => {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
});
afterEach(() => {
  vi.useRealTimers();
});

test('a preloaded note has its text before its editor is created', async () => {
  const window = new Window(new LocalDocument('kept'));
  window.notes.prepare(note);
  await window.client.settle();
  const view = window.client.view();
  const makeEditor = vi.spyOn(view, 'makeEditor');
  expect(window.notes.enter(note, view).state.type).toBe('open');
  expect(makeEditor).toHaveBeenCalledExactlyOnceWith('kept', expect.anything());
});

test('early typing is stranded if its note turns out to be deleted', async () => {
  const document = new LocalDocument('kept');
  const window = new Window(document);
  document.delete();
  window.notes.prepare(note, 'kept');
  window.session = window.notes.enter(note, window.client.view());
  window.type(4, ', typed');
  expect(window.notes.stranded()).toEqual([]);
  await window.client.settle();
  expect(window.notes.stranded()).toEqual([{ note, title: 'Camp', text: 'kept, typed' }]);
});

describe('a note that is closed', () => {
  test('while the disk is full still saves its last edits once there is space', async () => {
    const { document, window } = await typeOnFullDisk();
    window.leave();
    expect(window.unsaved).toEqual([note]);
    expect(window.notes.unsettled()).toEqual([{ note, title: 'Camp', text: 'kept, not kept' }]);
    document.refusal = null;
    vi.advanceTimersByTime(2_000);
    await window.client.settle();
    expect(document.text.toString()).toBe('kept, not kept');
    expect([window.unsaved, window.notes.unsettled(), window.lost]).toEqual([[], [], []]);
  });

  test("and reopened shows the last input and other people's later edits", async () => {
    const { document, window } = await typeOnFullDisk();
    window.leave();
    document.edit(0, 0, 'Bo: ');
    await window.client.settle();
    await window.open();
    expect(window.client.text).toBe('Bo: kept, not kept');
    expect(window.client.state).toEqual({ type: 'open', unsaved: 'disk-full', refused: null });
    window.type(18, '!');
    document.refusal = null;
    vi.advanceTimersByTime(2_000);
    await window.client.settle();
    expect(document.text.toString()).toBe('Bo: kept, not kept!');
    expect(window.unsaved).toEqual([]);
  });

  test('while the member is down still saves its last edits after the restart', async () => {
    const document = new LocalDocument('one');
    const window = new Window(document);
    await window.open();
    document.restart();
    window.type(3, ' two');
    window.leave();
    expect(window.unsaved).toEqual([note]);
    window.reconnect();
    await window.client.settle();
    expect(document.text.toString()).toBe('one two');
    expect([window.unsaved, window.notes.unsettled()]).toEqual([[], []]);
  });

  test('while a batch is in flight still sends its remaining edits', async () => {
    const document = new LocalDocument('');
    const window = new Window(document);
    await window.open();
    for (const [position, letter] of Array.from('keystrokes').entries()) window.type(position, letter);
    window.leave();
    await window.client.settle();
    expect(document.text.toString()).toBe('keystrokes');
    expect(window.notes.unsettled()).toEqual([]);
  });

  test('and then deleted returns its unsaved text in a notice', async () => {
    const { document, window } = await typeOnFullDisk();
    window.leave();
    document.delete();
    await window.client.settle();
    expect(window.lost).toMatchObject([{ title: 'Camp', text: 'kept, not kept' }]);
    expect([window.unsaved, window.notes.unsettled()]).toEqual([[], []]);
  });

  test('without unsaved text is closed at once', async () => {
    const document = new LocalDocument('kept');
    const window = new Window(document);
    await window.open();
    window.leave();
    document.edit(0, 0, 'later: ');
    await window.client.settle();
    await window.open();
    expect(window.client.text).toBe('later: kept');
  });
});

test('an edited note keeps its editor while many other notes are read', async () => {
  const window = new Window(new LocalDocument(''));
  await window.open();
  const edited = window.session;
  window.type(0, 'mine');
  await window.client.settle();
  window.leave();
  const read = async (other: string): Promise<DocumentSession> => {
    const session = window.notes.enter(other, window.client.view());
    await window.client.settle();
    window.notes.leave(other);
    return session;
  };
  const first = await read('first');
  for (let other = 0; other < 60; other += 1) await read(String(other));
  expect((await read('first')) === first).toBe(false);
  expect((await read(note)) === edited).toBe(true);
});

describe('a note that was closed long ago', () => {
  /** Opens a note in an editor with undo and folds, and closes it after `act`. */
  async function visit(window: Window, visited: string, act = (): void => undefined): Promise<DocumentSession> {
    const view = window.client.view();
    window.session = window.notes.enter(visited, {
      ...view,
      makeEditor: (text, synchronization) => view.makeEditor(text, [synchronization, history(), codeFolding()]),
    });
    await window.client.settle();
    act();
    await window.client.settle();
    window.notes.leave(visited);
    return window.session;
  }

  test("gets a new editor with its undo history, its folds and other people's later edits", async () => {
    const document = new LocalDocument('Camp\ntents');
    const window = new Window(document);
    const run = (command: StateCommand): void => {
      const editor = window.client.editor!;
      command({ state: editor.state, dispatch: (transaction) => editor.update([transaction]) });
      window.session!.send();
    };
    await visit(window, note, () => {
      window.type(10, ', rope');
      const editor = window.client.editor!;
      editor.update([editor.state.update({ effects: foldEffect.of({ from: 4, to: 10 }) })]);
    });
    const closed = window.client.editor!.state;
    for (let other = 0; other < 10; other += 1) await visit(window, String(other));
    document.edit(0, 0, 'Bo: ');
    await visit(window, note, () => {
      const { state } = window.client.editor!;
      // Reusing the old configuration would keep everything that its extensions reference alive.
      expect(Reflect.get(state, 'config')).not.toBe(Reflect.get(closed, 'config'));
      expect(foldedRanges(state).iter()).toMatchObject({ from: 8, to: 14 });
      run(undo);
    });
    expect(document.text.toString()).toBe('Bo: Camp\ntents');
    for (let other = 0; other < 10; other += 1) await visit(window, String(other));
    await visit(window, note, () => run(redo));
    expect(document.text.toString()).toBe('Bo: Camp\ntents, rope');
  });

  test('is evicted when more recently closed notes fill the cache', async () => {
    const window = new Window(new LocalDocument('x'.repeat(900_000)));
    const sessions = [];
    for (let number = 0; number < 20; number += 1) sessions.push(await visit(window, String(number)));
    expect((await visit(window, '0')) === sessions[0]).toBe(false);
    expect((await visit(window, '10')) === sessions[10]).toBe(true);
  });
});

describe('a closing window', () => {
  test('waits until all text is persisted, or until a timeout', async () => {
    const { document, window } = await typeOnFullDisk();
    const resolved: string[] = [];
    void window.notes.settled(1_000).then(() => resolved.push('a second'));
    void window.notes.settled(60_000).then(() => resolved.push('a minute'));
    await vi.advanceTimersByTimeAsync(1_000);
    expect(resolved).toEqual(['a second']);
    document.refusal = null;
    await vi.advanceTimersByTimeAsync(1_000);
    await window.client.settle();
    expect(resolved).toEqual(['a second', 'a minute']);
  });
});

describe("a closed tab's edits", () => {
  /** Types `Bring rope` in two batches, of which the member has persisted the first. */
  async function startTyping(): Promise<{ document: LocalDocument; tab: Window }> {
    const document = new LocalDocument('Camp\n');
    const tab = new Window(document, true);
    await tab.open();
    tab.type(5, 'Bring');
    await tab.client.settle();
    tab.type(10, ' rope');
    return { document, tab };
  }

  function closeAndReopen(document: LocalDocument, tab: Window): Window {
    tab.client.disconnect();
    tab.type(tab.client.text.length, ' and tea');
    const stored = JSON.stringify(unsentToJson(tab.session!.unsent!));
    const next = new Window(document, true);
    next.notes.resume(note, unsentFromJson(JSON.parse(stored) as UnsentJson));
    return next;
  }

  test.each([
    ['the call was lost', 0],
    ['the event and the response were lost', 1],
    ['the response was lost', 2],
  ])('arrive once if %s', async (_case, messages) => {
    const { document, tab } = await startTyping();
    if (messages > 0) await tab.client.memberReceives();
    if (messages > 1) await tab.client.editorReceives();
    const next = closeAndReopen(document, tab);
    document.edit(0, 0, 'Our ');
    next.reconnect();
    await next.client.settle();
    expect(document.text.toString()).toBe('Our Camp\nBring rope and tea');
    expect([next.notes.unsent(), next.unconfirmed]).toEqual([[], []]);
  });

  test.each([
    ['changed', 'edit'],
    ['retracted', 'retract'],
    ['decide', 'decide'],
  ])('with comments stored as "%s" are sent with the intent "%s"', (comments, intent) => {
    const edits = [{ changes: [4, [0, '{>>When?<<}']], continues: false, comments }];
    const stored = JSON.stringify({ clientId: 'tab', count: 0, text: ['Camp'], edits });
    expect(unsentFromJson(JSON.parse(stored) as UnsentJson).edits).toMatchObject([{ comments: intent }]);
  });

  test('appear in an editor that opens before they are sent', async () => {
    const { document, tab } = await startTyping();
    const next = closeAndReopen(document, tab);
    await next.open();
    next.type(next.client.text.length, '!');
    next.reconnect();
    await next.client.settle();
    expect([document.text.toString(), next.client.text]).toEqual(Array(2).fill('Camp\nBring rope and tea!'));
  });

  test('are returned to the user rather than resent if the member has forgotten the editor', async () => {
    const { document, tab } = await startTyping();
    await tab.client.memberReceives();
    const next = closeAndReopen(document, tab);
    document.forgetEditors();
    next.reconnect();
    await next.client.settle();
    expect(document.text.toString()).toBe('Camp\nBring rope');
    expect([next.notes.unsent(), next.unconfirmed]).toEqual([[], ['Bring rope and tea']]);
  });

  test('are sent to a member that has forgotten the editor if its text definitely lacks them', async () => {
    const { document, tab } = await startTyping();
    const next = closeAndReopen(document, tab);
    document.forgetEditors();
    next.reconnect();
    await next.client.settle();
    expect([document.text.toString(), next.unconfirmed]).toEqual(['Camp\nBring rope and tea', []]);
  });

  test('are shown as whole lines, without the unchanged lines around them', async () => {
    const tab = new Window(new LocalDocument('one\ntwo\nthree\nfour'), true);
    await tab.open();
    tab.type(18, 'teen');
    tab.type(3, '\nnew\n\nnewer');
    expect(unsentLines(tab.session!.unsent!)).toBe('new\n\nnewer\nfourteen');
  });
});
