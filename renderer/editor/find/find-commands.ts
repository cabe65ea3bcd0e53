/**
 * The find bar's state and commands. The commands in `@codemirror/search` would search the Markdown source, not the
 * rendered text.
 */
import { isolateHistory } from '@codemirror/commands';
import { SearchQuery } from '@codemirror/search';
import { StateEffect, StateField } from '@codemirror/state';
import type { ChangeSet, EditorState, StateEffectType } from '@codemirror/state';
import { EditorView, type Command, type KeyBinding } from '@codemirror/view';
import { hiddenTextAt, isHiddenTextSelected, replacementEvent } from '../marks/hidden-text.ts';
import { findMatches, visibleTextIn, ensureFullyParsed, type FindMatch } from './matches.ts';
import { replacementOf } from './replacement.ts';
import { revealsRemark } from './revealed-remarks.ts';

export const setQuery: StateEffectType<SearchQuery> = StateEffect.define();
export const setOpen: StateEffectType<boolean> = StateEffect.define();

export const findField = StateField.define<{ readonly query: SearchQuery; readonly isOpen: boolean }>({
  create: () => ({ query: new SearchQuery({ search: '', literal: true }), isOpen: false }),
  update: (before, { effects }) =>
    effects.reduce((value, effect) => {
      if (effect.is(setQuery)) return { ...value, query: effect.value };
      return effect.is(setOpen) ? { ...value, isOpen: effect.value } : value;
    }, before),
});

export const queryOf = (state: EditorState): SearchQuery => state.field(findField).query;

/** Longer selections aren't used to prefill the query. */
const longestQuery = 100;

/** Opens or refocuses the bar, prefilled with the selected text. */
export const openFind: Command = (view) => {
  const { state } = view;
  const { main } = state.selection;
  const { replace, caseSensitive, wholeWord, regexp, literal } = queryOf(state);
  const isInLine = !main.empty && main.to <= state.doc.lineAt(main.from).to;
  const selected = isInLine && view.hasFocus ? visibleTextIn(state, main) : '';
  const search = regexp ? selected.replace(/[\\^$.*+?()[\]{}|]/g, '\\$&') : selected;
  const query = new SearchQuery({ search, replace, caseSensitive, wholeWord, regexp, literal });
  view.dispatch({
    effects: [setOpen.of(true), ...(query.valid && selected.length <= longestQuery ? [setQuery.of(query)] : [])],
  });
  return true;
};

export const closeFind: Command = (view) => {
  if (!view.state.field(findField).isOpen) return false;
  view.focus();
  view.dispatch({ effects: setOpen.of(false) });
  return true;
};

/** Selects the first match at or after the start of the selection, for find-as-you-type. */
export const findNearest: Command = (view) => select(view, hitFrom(view.state, view.state.selection.main.from));

export const findNext: Command = (view) => {
  const { state } = view;
  if (!queryOf(state).valid) return openFind(view);
  const { to } = state.selection.main;
  const hit = hitFrom(state, to);
  // Step past an empty match, such as one for `^`.
  return select(view, hit?.to === to && hit.from === to ? hitFrom(state, to + 1) : hit);
};

export const findPrevious: Command = (view) => {
  const { state } = view;
  if (!queryOf(state).valid) return openFind(view);
  const { from } = state.selection.main;
  let previous: FindMatch | undefined;
  for (const hit of findMatches(state, queryOf(state))) {
    if (hit.from >= from && previous !== undefined && previous.from < from) break;
    previous = hit;
  }
  return select(view, previous);
};

const scope = 'editor search-panel';

export const findKeys: readonly KeyBinding[] = [
  { key: 'Mod-f', run: openFind, scope },
  { key: 'F3', run: findNext, shift: findPrevious, scope, preventDefault: true },
  { key: 'Mod-g', run: findNext, shift: findPrevious, scope, preventDefault: true },
  { key: 'Escape', run: closeFind, scope },
];

/** Why matches were not replaced. */
export type ReplaceHint = 'leftInDrawings' | 'revealsRemark';

/**
 * Replaces the selected match, if any, and selects the next one. Does neither if that would reveal a remark.
 *
 *     '‸a %%b c%%' Pattern:"a.*b" Replace:"$&!" → '‸a %%b‸ c%%'
 */
export function replaceNext(view: EditorView): ReplaceHint | null {
  const { state } = view;
  const { from, to } = state.selection.main;
  const hit = hitFrom(state, from);
  if (state.readOnly || hit === undefined) return null;
  if (hit.from !== from || hit.to !== to) {
    select(view, hit);
    return null;
  }
  if (hit.isExact) {
    const changes = replace(view, [hit], state.phrase('replaced match on line $', state.doc.lineAt(from).number));
    if (changes === null) return 'revealsRemark';
    view.dispatch({ selection: { anchor: Math.min(view.state.doc.length, changes.mapPos(to, 1)) } });
  }
  findNext(view);
  return null;
}

/**
 * Replaces all matches in one undo step, except those in the hidden source of formulas and diagrams.
 * Replaces nothing if that would reveal a remark.
 *
 *     '‸2 [a 2](x.org/2) $2x$' Find:"2" ReplaceAll:"3" → '‸3 [a 3](x.org/2) $2x$'
 */
export function replaceAll(view: EditorView): ReplaceHint | null {
  const state = ensureFullyParsed(view.state);
  const hits = state.readOnly ? [] : [...findMatches(state, queryOf(state))].filter(({ isExact }) => isExact);
  const isShown = (position: number): boolean =>
    hiddenTextAt(state, position).every((hidden) => isHiddenTextSelected(state, hidden));
  const shown = hits.filter((hit) => hit.piecesOf().every(({ from, to }) => isShown(from) && isShown(to)));
  if (shown.length > 0 && replace(view, shown, state.phrase('replaced $ matches', shown.length)) === null)
    return 'revealsRemark';
  return shown.length < hits.length ? 'leftInDrawings' : null;
}

/** Returns the change that it made, or null if that would have revealed a remark. */
function replace(view: EditorView, hits: readonly FindMatch[], announcement: string): ChangeSet | null {
  const state = ensureFullyParsed(view.state);
  const changes = replacementOf(state, queryOf(state), hits);
  if (revealsRemark(state, queryOf(state), changes)) return null;
  const effects = EditorView.announce.of(`${announcement}.`);
  view.dispatch({ changes, effects, userEvent: replacementEvent, annotations: isolateHistory.of('full') });
  return changes;
}

/** Returns the next match at or after `position`, wrapping around. */
function hitFrom(state: EditorState, position: number): FindMatch | undefined {
  const [next] = position > state.doc.length ? [] : findMatches(state, queryOf(state), position);
  if (next !== undefined) return next;
  const [first] = findMatches(state, queryOf(state));
  return first;
}

function select(view: EditorView, hit: FindMatch | undefined): boolean {
  if (hit === undefined) return false;
  const { state } = view;
  const line = state.doc.lineAt(hit.from).number;
  view.dispatch({
    selection: { anchor: hit.from, head: hit.to },
    effects: [
      EditorView.scrollIntoView(hit.from, { yMargin: 80 }),
      EditorView.announce.of(`${state.phrase('current match')}. ${hit.match[0]} ${state.phrase('on line')} ${line}.`),
    ],
    userEvent: 'select.search',
  });
  return true;
}
