/**
 * Underlines misspelled words in the viewport. A keystroke only maps the existing underlines. Checking waits for a
 * pause, and loads the dictionary on first use.
 *
 * Chromium's spell checker would download its dictionaries, and doesn't see input from `direct-typing.ts`. On macOS,
 * which has dictionaries for many languages, the system does the checking and we only tell it what to skip.
 */
import { syntaxTree } from '@codemirror/language';
import { Transaction, type Extension, type Range } from '@codemirror/state';
import { Decoration, EditorView, logException, ViewPlugin } from '@codemirror/view';
import type { DecorationSet, ViewUpdate } from '@codemirror/view';
import { parsedNoteOf } from '../../../src/markdown/typing/syntax.ts';
import { isMac } from '../../ui/input/shortcuts.ts';
import { hasNewNames } from '../preview/mentions.ts';
import type { Dictionary } from './dictionary.ts';
import { misspellingsIn, uncheckedParts, type WordOccurrence } from './misspellings.ts';

export interface SpellingHost {
  isOn(): boolean;
  /** The words that the user has added to the dictionary. */
  ownWords(): readonly string[];
  /** Whether the word is part of a member's name. */
  isName(word: string): boolean;
  addWord(word: string): Promise<void>;
  /** Shows the context menu of a misspelled word. */
  showMenu(offer: SpellingSuggestions): void;
}

export interface SpellingSuggestions {
  readonly suggestions: readonly string[];
  correct(suggestion: string): void;
  addToDictionary(): Promise<void>;
}

export function spelling(host: SpellingHost): Extension {
  return [
    checker.of(host),
    EditorView.contentAttributes.of(() => ({ spellcheck: String(isMac && host.isOn()) })),
    EditorView.theme({
      '.cm-misspelled': { textDecoration: 'underline wavy var(--danger) 1px', textUnderlineOffset: '3px' },
    }),
  ];
}

const pauseMs = 400;
const misspelled = Decoration.mark({ class: 'cm-misspelled', attributes: { 'aria-invalid': 'spelling' } });
const skippedBySystem = Decoration.mark({ attributes: { spellcheck: 'false' } });

let dictionary: Dictionary | null = null;

class SpellChecker {
  decorations: DecorationSet = Decoration.none;
  readonly #view: EditorView;
  readonly #host: SpellingHost;
  #timer: ReturnType<typeof setTimeout> | null = null;
  /** The position after the last typed character. The word there is unfinished. */
  #typingAt: number | null = null;
  /** The start of the word whose menu is open, mapped through any remote edits. */
  #offeredAt = 0;
  #isDestroyed = false;

  constructor(view: EditorView, host: SpellingHost) {
    this.#view = view;
    this.#host = host;
    this.#checkLater();
  }

  update({ changes, docChanged, viewportChanged, startState, state, transactions }: ViewUpdate): void {
    const wasTyping = this.#typingAt !== null;
    for (const each of transactions) this.#followTyping(each);
    if (docChanged) {
      this.#offeredAt = changes.mapPos(this.#offeredAt, 1);
      this.decorations = this.decorations.map(changes);
    }
    const hasLeftWord = wasTyping && this.#typingAt === null;
    const hasOtherText = docChanged || viewportChanged || syntaxTree(startState) !== syntaxTree(state);
    if (hasOtherText || hasLeftWord || transactions.some(hasNewNames)) this.#checkLater();
  }

  destroy(): void {
    this.#isDestroyed = true;
    this.#cancelCheck();
  }

  /** Returns false if there is no underlined word under the mouse or, for the menu key, at the cursor. */
  offerCorrections({ button, target }: MouseEvent): boolean {
    const view = this.#view;
    const underlined = target instanceof Element ? target.closest('.cm-misspelled') : null;
    if (dictionary === null || view.state.readOnly || (button === 2 && underlined === null)) return false;
    const word = this.#misspellingAt(underlined === null ? view.state.selection.main.head : view.posAtDOM(underlined));
    if (word === undefined) return false;
    this.#offeredAt = word.from;
    this.#host.showMenu({
      suggestions: dictionary.suggestionsFor(word.text),
      correct: (suggestion) => this.#correct(word.text, suggestion),
      addToDictionary: () => this.#host.addWord(word.text).then(() => this.#check()),
    });
    return true;
  }

  #followTyping(transaction: Transaction): void {
    const { changes, docChanged, selection, newSelection } = transaction;
    if (transaction.annotation(Transaction.remote) === true) {
      if (this.#typingAt !== null) this.#typingAt = changes.mapPos(this.#typingAt);
    } else if (docChanged) {
      const isTyped = transaction.isUserEvent('input.type') || transaction.isUserEvent('delete');
      this.#typingAt = isTyped ? newSelection.main.head : null;
      // Only local changes postpone the check, since remote ones may never pause.
      this.#cancelCheck();
    } else if (selection !== undefined && selection.main.head !== this.#typingAt) this.#typingAt = null;
  }

  #checkLater(): void {
    this.#timer ??= setTimeout(() => {
      this.#timer = null;
      this.#check().catch((error: unknown) => logException(this.#view.state, error, 'spelling'));
    }, pauseMs);
  }

  #cancelCheck(): void {
    if (this.#timer !== null) clearTimeout(this.#timer);
    this.#timer = null;
  }

  async #check(): Promise<void> {
    const view = this.#view;
    if (!this.#host.isOn() || view.state.doc.length === 0) return;
    if (!isMac) dictionary ??= await import('./english.ts').then(({ english }) => english);
    if (this.#isDestroyed) return;
    // A new element around the composed word would end the composition.
    if (view.composing) return this.#checkLater();
    const decorations = Decoration.set(isMac ? this.#skippedParts() : this.#underlines(), true);
    if (placesOf(decorations) === placesOf(this.decorations)) return;
    this.decorations = decorations;
    view.dispatch({});
  }

  #underlines(): Range<Decoration>[] {
    const isUnfinished = ({ to }: WordOccurrence): boolean => to === this.#typingAt;
    return this.#misspellings().flatMap((word) => (isUnfinished(word) ? [] : misspelled.range(word.from, word.to)));
  }

  #skippedParts(): Range<Decoration>[] {
    const { state, viewport } = this.#view;
    const note = parsedNoteOf(state);
    const names = misspellingsIn(note, viewport, (word) => !this.#host.isName(word));
    return [...uncheckedParts(note, viewport), ...names].map(({ from, to }) => skippedBySystem.range(from, to));
  }

  #misspellings(): WordOccurrence[] {
    const ownWords = new Set(this.#host.ownWords().map(stemOf));
    const knows = (word: string): boolean =>
      (dictionary?.knows(word) ?? true) || ownWords.has(stemOf(word)) || this.#host.isName(word);
    const note = parsedNoteOf(this.#view.state);
    return this.#view.visibleRanges.flatMap((range) => misspellingsIn(note, range, knows));
  }

  #misspellingAt(position: number): WordOccurrence | undefined {
    return this.#misspellings().find(({ from, to }) => from <= position && position <= to);
  }

  /** Does nothing if someone has changed the word meanwhile. */
  #correct(text: string, suggestion: string): void {
    const view = this.#view;
    const word = this.#isDestroyed ? undefined : this.#misspellingAt(this.#offeredAt);
    if (word?.text !== text) return;
    view.dispatch({ selection: { anchor: word.from, head: word.to } });
    view.dispatch(view.state.replaceSelection(suggestion), { userEvent: 'input.paste' });
    view.focus();
  }
}

/** `RangeSet.eq` ignores marks. */
function placesOf(decorations: DecorationSet): string {
  const ends: number[] = [];
  for (const cursor = decorations.iter(); cursor.value !== null; cursor.next()) ends.push(cursor.from, cursor.to);
  return ends.join();
}

/** Added words match case-insensitively, with or without `’s`. */
const stemOf = (word: string): string => word.toLowerCase().replace(/['’]s$/, '');

const checker = ViewPlugin.define((view, host: SpellingHost) => new SpellChecker(view, host), {
  decorations: (plugin) => plugin.decorations,
  eventHandlers: {
    contextmenu(event) {
      return this.offerCorrections(event);
    },
  },
});
