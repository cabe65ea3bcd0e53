/** Autocompletes titles after `[[`, headings after `[[Title#`, and tags after `#`. */
import {
  acceptCompletion,
  closeCompletion,
  completionStatus,
  insertCompletionText,
  moveCompletionSelection,
  selectedCompletion,
  startCompletion,
} from '@codemirror/autocomplete';
import type { Completion, CompletionContext, CompletionResult, CompletionSource } from '@codemirror/autocomplete';
import { syntaxTree } from '@codemirror/language';
import type { Command, EditorView, KeyBinding } from '@codemirror/view';
import fuzzysort from 'fuzzysort';
import { maxFrontMatterLength } from '../../../src/markdown/grammar/front-matter.ts';
import { tagAt } from '../../../src/markdown/grammar/tag-spelling.ts';
import { linkTitlesIn } from '../../../src/markdown/link-titles.ts';
import { allows, type TextUse } from '../../../src/markdown/node-kinds.ts';
import { ParsedNote } from '../../../src/markdown/parsed-note.ts';
import { findLinkAnchor, linkAnchorsOf, type LinkAnchor } from '../../../src/markdown/places.ts';
import { propertyTags } from '../../../src/markdown/tags/tag-occurrences.ts';
import { tagKey } from '../../../src/notes/text/tags-and-links.ts';
import { frameAt } from '../../../src/markdown/typing/frames.ts';
import { passageIn } from '../../../src/markdown/typing/passages.ts';
import { refuseFormat } from '../marks/refusal.ts';
import type { LinkTargets } from '../preview/note-links.ts';
import { noteLink } from './styles.ts';

const limit = 10;
const maxHeadings = 100;

/**
 * The first option when the typed text may already be complete. While it is selected, Enter inserts a line break as
 * usual.
 */
export const asTypedOption = (label: string): Completion => ({ label, type: 'typed' });

const keepsText = ({ state }: EditorView): boolean => selectedCompletion(state)?.type === 'typed';

/**
 * Replaces CodeMirror's keymap, whose shortcuts for opening the menu clash with switching input methods and typing
 * accents.
 */
export const completionKeys: readonly KeyBinding[] = [
  { key: 'Enter', run: (view) => !keepsText(view) && acceptCompletion(view) },
  { key: 'Tab', run: (view) => (!keepsText(view) || moveCompletionSelection(true)(view)) && acceptCompletion(view) },
  { key: 'ArrowDown', run: moveCompletionSelection(true) },
  { key: 'ArrowUp', run: moveCompletionSelection(false) },
  { key: 'PageDown', run: moveCompletionSelection(true, 'page') },
  { key: 'PageUp', run: moveCompletionSelection(false, 'page') },
  // When no menu is open, Escape must reach the editor, so that Escape followed by Tab can move the focus out.
  { key: 'Escape', run: (view) => completionStatus(view.state) === 'active' && closeCompletion(view) },
];

const openLink = /\[\[[^[\]|]*/;

export function linkCompletion(targets: LinkTargets): CompletionSource {
  return async (context) => {
    const match = context.matchBefore(openLink);
    if (match === null || !isCompletionAvailable(context, 'links')) return null;
    const from = match.from + '[['.length;
    const typed = match.text.slice('[['.length);
    const [title = '', heading] = typed.split(/#(.*)/);
    // If no note has that title, the `#` is part of the title, as in `[[C# basics]]`.
    const text =
      heading === undefined ? null : title.trim() === '' ? context.state.doc.toString() : await targets.textOf(title);
    if (text !== null) return headingsIn(text, from + title.length + '#'.length, context);
    const titles = [...new Set(targets.titles())].filter((each) => each.trim() !== '');
    const found = matching(typed, titles, limit);
    return { from, options: found.map((label) => ({ label, apply: inserting(label, restOfTitle) })), filter: false };
  };
}

/** Parses the note once, then filters its headings on each keystroke. */
function headingsIn(text: string, from: number, context: CompletionContext): CompletionResult | null {
  const places = linkAnchorsOf(ParsedNote.of(text)).filter(({ name }) => name !== '' && !name.startsWith('[^'));
  // A duplicate heading can only be linked to by its anchor.
  const nameOf = (place: LinkAnchor): string =>
    findLinkAnchor(places, place.name) === place ? place.name : place.anchor;
  const names = places.map(nameOf);
  const resultAt = (start: number, { state, pos }: CompletionContext): CompletionResult | null => {
    const typed = state.sliceDoc(start, pos);
    if (pos < start || /[[\]|\n]/.test(typed)) return null;
    const options = matching(typed, names, maxHeadings).map((label) => ({
      label,
      apply: inserting(label, restOfHeading),
    }));
    return { from: start, options, filter: false, update: (_result, moved, _to, next) => resultAt(moved, next) };
  };
  return resultAt(from, context);
}

function matching(typed: string, names: readonly string[], most: number): string[] {
  if (typed.trim() === '') return names.slice(0, most);
  return fuzzysort.go(typed.trim(), names, { limit: most, threshold: 0.3 }).map(({ target }) => target);
}

export function tagCompletion(targets: LinkTargets): CompletionSource {
  return (context) => {
    const match = context.matchBefore(/#[^\s#]*/);
    // A single `#` usually begins a heading.
    if (match === null || (match.text === '#' && !context.explicit) || !isCompletionAvailable(context, 'tags'))
      return null;
    if (context.matchBefore(openLink) !== null || isInOtherProperty(context)) return null;
    const line = context.state.doc.lineAt(match.from);
    if (match.text !== '#' && tagAt(line.text, match.from - line.from) !== match.text) return null;
    const typed = tagKey(match.text.slice(1));
    return targets.tags().then((tags) => {
      const found = tags.filter((tag) => tag.startsWith(typed) && tag !== typed).slice(0, limit);
      // Any word could be a new tag, and half-typed tags soon show up in the tag list too.
      const first = typed !== '' && found.length > 0 ? [asTypedOption(match.text)] : [];
      return { from: match.from, options: [...first, ...found.map((tag) => ({ label: `#${tag}` }))], filter: false };
    });
  };
}

/**
 * In the properties, only entries in the tag list count. YAML treats the `#` in `tags: a #b` or `title: Day #1` as a
 * comment.
 */
function isInOtherProperty({ state, pos }: CompletionContext): boolean {
  const frame = frameAt(state, pos);
  if (frame?.name !== 'FrontMatter') return false;
  const withLetter = `${state.sliceDoc(0, pos)}x${state.sliceDoc(pos, frame.last.to)}`;
  return !propertyTags(withLetter).some(({ range }) => range !== null && range.from <= pos && pos < range.to);
}

/** Begins a new tag at the end of the note. */
export function beginTag(view: EditorView): void {
  const { text, to } = view.state.doc.lineAt(view.state.doc.length);
  const insert = text === '' ? '#' : tagAt(text, 0) === null ? '\n\n#' : ' #';
  view.dispatch({ changes: { from: to, insert }, selection: { anchor: to + insert.length }, scrollIntoView: true });
  view.focus();
  startCompletion(view);
}

/** Turns the first selected word into a tag, or starts a tag at the cursor. */
export const beginTagAtCursor: Command = (view) => {
  const { state } = view;
  const { main } = state.selection;
  const from = main.empty ? main.head : passageIn(state, main)?.from;
  if (from === undefined) return refuseFormat(view);
  const insert = /[^\s*]/.test(state.sliceDoc(Math.max(0, from - 1), from)) ? ' #' : '#';
  const selection = { anchor: (main.empty ? from : main.to) + insert.length };
  view.dispatch({ changes: { from, insert }, selection, userEvent: 'input.format' });
  return !main.empty || startCompletion(view);
};

/** Makes the selection a link to the note with that title, or begins such a link at the cursor. */
export const beginNoteLink: Command = (view) => {
  const { state } = view;
  if (!state.selection.main.empty) return noteLink(view);
  view.dispatch(state.replaceSelection('[['), { userEvent: 'input.format' });
  return startCompletion(view);
};

/** These match the rest of an existing link. They capture the part to keep: the heading and label, or just the label. */
const restOfTitle = /^[^[\]]*?((?:(?:#|\\?\|)[^[\]]*)?\]\])/;
const restOfHeading = /^[^[\]]*?((?:\\?\|[^[\]]*)?\]\])/;

const inserting =
  (name: string, restOfLink: RegExp) =>
  (view: EditorView, _completion: Completion, from: number, to: number): void => {
    const { state } = view;
    const line = state.doc.lineAt(to);
    const after = state.sliceDoc(to, line.to);
    const [rest = '', ending = ']]'] = restOfLink.exec(after) ?? [];
    const linkFrom = line.from + state.sliceDoc(line.from, from).lastIndexOf('[[');
    const title = linkTitlesIn(state.sliceDoc(0, maxFrontMatterLength))(name, linkFrom);
    view.dispatch(insertCompletionText(state, title + ending, from, to + rest.length));
  };

/** Whether a completion of this kind would be recognised at the cursor. */
export function isCompletionAvailable({ state, pos }: CompletionContext, use: TextUse): boolean {
  const node = syntaxTree(state).resolveInner(pos, -1);
  // On an empty line, a new tag's `#` parses as a heading mark until the first letter is typed.
  return allows(node.name === 'HeaderMark' ? (node.parent?.parent ?? node) : node, use);
}
