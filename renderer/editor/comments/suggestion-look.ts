/** Strikes the old words of a suggestion, and shows the new ones beside them. */
import type { Range } from '@codemirror/state';
import { Decoration, WidgetType } from '@codemirror/view';
import { ParsedNote, type SourceRange } from '../../../src/notes/markdown/parsed-note.ts';
import { ShownText } from '../../../src/notes/markdown/shown-text.ts';
import { differingWords, type SuggestedWording, type Suggestion } from '../../../src/notes/text/suggestions.ts';
import { within } from '../../../src/notes/typing/nodes.ts';

const struck = Decoration.mark({ tagName: 'del', class: 'cm-struck' });

/** `texts`: the visible parts of the passage, by line and cell. */
export function suggestedChanges(suggestion: Suggestion, texts: readonly SourceRange[]): Range<Decoration>[] {
  const words = differingWords(suggestion);
  // The change of an insertion includes a neighbour, which stays.
  const isInsertion = words.from === words.to;
  return suggestion.changes.flatMap((change) => {
    const old = isInsertion ? [] : within(change, texts).map(({ from, to }) => struck.range(from, to));
    if (words.insert === '') return old;
    const isInFront = isInsertion && words.from === 0;
    const widget = Decoration.widget({ widget: new NewWords(suggestion), side: isInFront ? -1 : 1 });
    return [...old, widget.range(isInFront ? change.from : change.to)];
  });
}

class NewWords extends WidgetType {
  readonly #rewording: SuggestedWording;

  constructor(rewording: SuggestedWording) {
    super();
    this.#rewording = rewording;
  }

  override eq(other: NewWords): boolean {
    return other.#rewording.before === this.#rewording.before && other.#rewording.after === this.#rewording.after;
  }

  override ignoreEvent(): boolean {
    return false;
  }

  /** The card has the Markdown, and the rest of a long text. */
  toDOM(): HTMLElement {
    const { from, insert } = differingWords(this.#rewording);
    const shown = new ShownText(ParsedNote.of(this.#rewording.after)).textOf({ from, to: from + insert.length });
    const element = document.createElement('ins');
    element.className = 'cm-new-words';
    element.textContent = (shown || insert).replace(/\n+/g, '¶').replace(/^(.{400}).+/su, '$1…');
    return element;
  }
}
