/** Strikes the old words of a suggestion, and shows the new ones beside them. */
import type { Range } from '@codemirror/state';
import { Decoration, WidgetType } from '@codemirror/view';
import { ParsedNote, type SourceRange } from '../../../src/notes/markdown/parsed-note.ts';
import { ShownText } from '../../../src/notes/markdown/shown-text.ts';
import { BareText } from '../../../src/notes/text/bare-text.ts';
import { writeRewording, type SuggestedWording, type Suggestion } from '../../../src/notes/text/suggestions.ts';
import { wordDifferences, type Difference } from '../../../src/notes/text/word-diff.ts';
import { within } from '../../../src/notes/typing/nodes.ts';

const struck = Decoration.mark({ tagName: 'del', class: 'cm-struck' });

/** `texts`: the visible parts of the passage, by line and cell. */
export function suggestedChanges(
  suggestion: Suggestion,
  note: ParsedNote,
  texts: readonly SourceRange[],
): Range<Decoration>[] {
  return suggestion.changes.flatMap(({ passage }) => {
    const bare = new BareText(note.textOf(passage));
    return shownDifferences(suggestion).flatMap(({ fromA, toA, words }) => {
      const from = passage.from + bare.sourceOf(fromA);
      const to = toA === 0 ? from : passage.from + bare.sourceOf(toA - 1) + 1;
      const old = within({ from, to }, texts).map((text) => struck.range(text.from, text.to));
      if (words === '') return old;
      // A widget before a bullet or a bar would break the layout of its line.
      const at = Math.max(to, texts.find((text) => text.to >= to)?.from ?? to);
      return [...old, Decoration.widget({ widget: new NewWords(words), side: toA === 0 ? -1 : 1 }).range(at)];
    });
  });
}

/** `words`: the new words without their Markdown. The card has that, and the rest of a long text. */
type ShownDifference = Difference & { readonly words: string };

/** Each keystroke redraws the visible suggestions, and must not compare and parse them again. */
const knownDifferences = new Map<string, readonly ShownDifference[]>();
const maxKnown = 500;

function shownDifferences(wording: SuggestedWording): readonly ShownDifference[] {
  const key = writeRewording(wording);
  const known = knownDifferences.get(key);
  if (known !== undefined) return known;
  const shown = new ShownText(ParsedNote.of(wording.after));
  const differences = wordDifferences(wording.before, wording.after).map((difference) => {
    const { fromB: from, toB: to } = difference;
    const words = shown.textOf({ from, to }) || wording.after.slice(from, to);
    return { ...difference, words: words.replace(/\n+/g, '¶').replace(/^(.{400}).+/su, '$1…') };
  });
  if (knownDifferences.size >= maxKnown) knownDifferences.clear();
  knownDifferences.set(key, differences);
  return differences;
}

class NewWords extends WidgetType {
  readonly #words: string;

  constructor(words: string) {
    super();
    this.#words = words;
  }

  override eq(other: NewWords): boolean {
    return other.#words === this.#words;
  }

  override ignoreEvent(): boolean {
    return false;
  }

  toDOM(): HTMLElement {
    const element = document.createElement('ins');
    element.className = 'cm-new-words';
    element.textContent = this.#words;
    return element;
  }
}
