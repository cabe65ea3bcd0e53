/** Suggests titles after `[[` and tags after `#`. */
import {
  acceptCompletion,
  closeCompletion,
  completionStatus,
  insertCompletionText,
  moveCompletionSelection,
  selectedCompletion,
  startCompletion,
} from '@codemirror/autocomplete';
import type { Completion, CompletionContext, CompletionSource } from '@codemirror/autocomplete';
import { syntaxTree } from '@codemirror/language';
import type { EditorView, KeyBinding } from '@codemirror/view';
import fuzzysort from 'fuzzysort';
import { tagAt, tagKey, titleInLink } from '../../../src/notes/text/tags-and-links.ts';
import type { LinkTargets } from '../preview/note-links.ts';

const limit = 10;

/** The first choice of a menu whose text may be complete already. With it, Enter begins a new line as usual. */
export const asTyped = (label: string): Completion => ({ label, type: 'typed' });

const keepsText = ({ state }: EditorView): boolean => selectedCompletion(state)?.type === 'typed';

/** CodeMirror's own keys also open the menu, with keys that switch the input method or type accents. */
export const completionKeys: readonly KeyBinding[] = [
  { key: 'Enter', run: (view) => !keepsText(view) && acceptCompletion(view) },
  { key: 'Tab', run: (view) => (!keepsText(view) || moveCompletionSelection(true)(view)) && acceptCompletion(view) },
  { key: 'ArrowDown', run: moveCompletionSelection(true) },
  { key: 'ArrowUp', run: moveCompletionSelection(false) },
  { key: 'PageDown', run: moveCompletionSelection(true, 'page') },
  { key: 'PageUp', run: moveCompletionSelection(false, 'page') },
  // Without an open menu, Escape must reach the editor: Escape and then Tab leaves the text.
  { key: 'Escape', run: (view) => completionStatus(view.state) === 'active' && closeCompletion(view) },
];

export function titleCompletion(targets: LinkTargets): CompletionSource {
  return (context) => {
    const match = context.matchBefore(/\[\[[^[\]|]*/);
    if (match === null || isInCode(context)) return null;
    const typed = match.text.slice(2).trim();
    const titles = [...new Set(targets.titles())].filter((title) => title.trim() !== '');
    const found =
      typed === ''
        ? titles.slice(0, limit)
        : fuzzysort.go(typed, titles, { limit, threshold: 0.3 }).map(({ target }) => target);
    return { from: match.from + 2, options: found.map((label) => ({ label, apply: insertTitle })), filter: false };
  };
}

export function tagCompletion(targets: LinkTargets): CompletionSource {
  return (context) => {
    const match = context.matchBefore(/#[^\s#]*/);
    // A single `#` usually begins a heading.
    if (match === null || (match.text === '#' && !context.explicit) || isInCode(context)) return null;
    const line = context.state.doc.lineAt(match.from);
    if (match.text !== '#' && tagAt(line.text, match.from - line.from) !== match.text) return null;
    const typed = tagKey(match.text.slice(1));
    return targets.tags().then((tags) => {
      const found = tags.filter((tag) => tag.startsWith(typed) && tag !== typed).slice(0, limit);
      // Any word can be a new tag, and the list of tags soon has each half-typed one.
      const first = typed !== '' && found.length > 0 ? [asTyped(match.text)] : [];
      return { from: match.from, options: [...first, ...found.map((tag) => ({ label: `#${tag}` }))], filter: false };
    });
  };
}

/** Begins a new tag at the end of the note. */
export function beginTag(view: EditorView): void {
  const { text, to } = view.state.doc.lineAt(view.state.doc.length);
  const insert = text === '' ? '#' : tagAt(text, 0) === null ? '\n\n#' : ' #';
  view.dispatch({ changes: { from: to, insert }, selection: { anchor: to + insert.length }, scrollIntoView: true });
  view.focus();
  startCompletion(view);
}

/** In an existing link, the heading and the label stay. */
function insertTitle(view: EditorView, { label }: Completion, from: number, to: number): void {
  const after = view.state.sliceDoc(to, view.state.doc.lineAt(to).to);
  const [rest = '', ending = ']]'] = /^[^[\]]*?((?:(?:#|\\?\|)[^[\]]*)?\]\])/.exec(after) ?? [];
  view.dispatch(insertCompletionText(view.state, titleInLink(label) + ending, from, to + rest.length));
}

export function isInCode({ state, pos }: CompletionContext): boolean {
  return /Code|Formula|URL/.test(syntaxTree(state).resolve(pos, -1).name);
}
