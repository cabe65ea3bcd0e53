/** People's editors on one note, with real sessions and the plugin that publishes, in virtual time. */
import type { Transaction, TransactionSpec } from '@codemirror/state';
import type { EditorView, PluginValue, ViewUpdate } from '@codemirror/view';
import { afterEach, beforeEach, vi } from 'vitest';
import { setSuggesting } from '../../../../renderer/editor/suggesting/mode-commands.ts';
import { suggester, type SuggestingNotice } from '../../../../renderer/editor/suggesting/mode-state.ts';
import { publisher } from '../../../../renderer/editor/suggesting/publisher.ts';
import { suggesting } from '../../../../renderer/editor/suggesting/suggesting.ts';
import { withoutCriticMarks, criticMarksIn } from '../../../../src/notes/text/critic-marks.ts';
import { CommentFreeText } from '../../../../src/text/comment-free-text.ts';
import { threadsOf } from '../../../../src/text/comment-threads.ts';
import { readRewording } from '../../../../src/text/suggestions.ts';
import { LocalDocument, type Client } from '../../session/local-document.ts';
import { Keyboard } from './keyboard.ts';

declare global {
  /** The publisher listens to it. */
  const window: EventTarget;
}

export function useVirtualTime(): void {
  beforeEach(() => {
    vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout', 'Date'] });
    vi.stubGlobal('window', new EventTarget());
  });
  afterEach(() => {
    vi.useRealTimers();
    vi.unstubAllGlobals();
  });
}

export class Writer {
  keys!: Keyboard;
  readonly notices: SuggestingNotice[] = [];
  /** Whether the status says “Not sent yet”. */
  isUnsent = false;
  /** While false, messages to and from the member wait. */
  isConnected = true;
  readonly client: Client;
  #plugin: PluginValue | undefined;

  constructor(note: LocalDocument, name: string) {
    const person = suggester.of({
      author: { sign: (time) => ({ name, time }), isOwn: (signature) => signature.name === name },
      notify: (notice) => void this.notices.push(notice),
      onUnpublished: (has) => (this.isUnsent = has),
    });
    this.client = note.connect(name);
    this.client.session.attach({
      ...this.client.view(),
      makeEditor: (text, synchronization) => {
        this.keys = new Keyboard(text, 0, 0, [synchronization, suggesting, person]);
        return Object.assign(this.keys, {
          hasFocus: true,
          isReadingInput: false,
          update: (transactions: readonly Transaction[]) => this.#apply(transactions),
          dispatch: (first: Transaction | TransactionSpec, ...more: TransactionSpec[]) => {
            this.#apply(['startState' in first ? first : this.keys.state.update(first, ...more)]);
            this.client.session.send();
          },
        });
      },
    });
    void this.client.session.open();
  }

  /** The editor's text, without comment marks. */
  get text(): string {
    return withoutCriticMarks(this.keys.state.doc.toString());
  }

  startSuggesting(): void {
    // CodeMirror only creates plugins for a view, which needs a window.
    const factory = publisher as unknown as { create(view: EditorView): PluginValue };
    this.#plugin = factory.create(this.keys as unknown as EditorView);
    setSuggesting(this.keys, true);
  }

  /** The positions refer to `text`. */
  select(from: number, to = from): this {
    const bare = new CommentFreeText(this.keys.state.doc.toString());
    const head = to === 0 ? 0 : bare.sourceOf(to - 1) + 1;
    const anchor = from === to ? head : bare.sourceOf(from);
    this.keys.dispatch({ selection: { anchor, head }, userEvent: 'select.pointer' });
    return this;
  }

  selectWords(words: string): this {
    return this.select(this.text.indexOf(words), this.text.indexOf(words) + words.length);
  }

  clickAfter(words: string): this {
    return this.select(this.text.indexOf(words) + words.length);
  }

  /** `⌫` is Backspace, and `⏎` is Enter. */
  type(text: string): this {
    for (const key of text) this.keys.press({ '⌫': 'Backspace', '⏎': 'Enter' }[key] ?? `"${key}"`);
    return this;
  }

  #apply(transactions: readonly Transaction[]): void {
    const startState = this.keys.state;
    const { state } = transactions.at(-1)!;
    this.keys.state = state;
    this.#plugin?.update?.({ startState, state, transactions, focusChanged: false } as unknown as ViewUpdate);
  }
}

/** Mia suggests, while Ana edits and decides. */
export class LiveReview {
  readonly note: LocalDocument;
  readonly mia: Writer;
  readonly ana: Writer;

  static async of(text: string): Promise<LiveReview> {
    const review = new LiveReview(text);
    await review.wait(0);
    review.mia.startSuggesting();
    return review;
  }

  private constructor(text: string) {
    this.note = new LocalDocument(text);
    this.mia = new Writer(this.note, 'Mia');
    this.ana = new Writer(this.note, 'Ana');
  }

  /** The old and new words of each suggestion in the member's text. */
  get wordings(): string[][] {
    return wordingsIn(this.note.text.toString());
  }

  /** Delivers all messages, before and after letting the time pass. */
  async wait(ms: number): Promise<void> {
    await this.#deliver();
    await vi.advanceTimersByTimeAsync(ms);
    await this.#deliver();
  }

  async #deliver(): Promise<void> {
    for (const { client, isConnected } of [this.ana, this.mia, this.ana]) if (isConnected) await client.settle();
  }
}

export function wordingsIn(note: string): string[][] {
  return threadsOf(criticMarksIn(note)).threads.flatMap(({ comments }) => {
    const wording = readRewording(comments[0]);
    return wording === null ? [] : [[wording.before, wording.after]];
  });
}
