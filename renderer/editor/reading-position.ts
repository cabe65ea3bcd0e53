/** Remembers the cursor and the scroll position of each note, also for the next start of the app. */
import { ChangeSet, type EditorState, type Extension, type Text } from '@codemirror/state';
import { EditorView, ViewPlugin } from '@codemirror/view';
import type { EditorViewConfig, ViewUpdate } from '@codemirror/view';
import crc32 from 'crc-32';
import { groupKey, remember, remembered } from '../ui/window-memory.ts';
import { changesFromShared } from './suggesting/held-text.ts';
import { heldTextOf, sharedTextOf } from './suggesting/mode-state.ts';

/** A position that can be found again after others have changed the text. */
export interface TextAnchor {
  readonly line: number;
  /** A hash of the start of the line. Local storage must not quote a note, because it may outlive it. */
  readonly hash: number;
  readonly column: number;
}

/** Refers to the shared text, because an editor opens with that text even if it was left while suggesting. */
export interface ReadingPosition {
  readonly cursor: TextAnchor;
  /** The first visible line. */
  readonly top: TextAnchor;
  /** The distance from the top of the viewport to that line's text, in pixels. */
  readonly offset: number;
}

const key = 'places';
const maxNotes = 200;
const comparedLength = 100;
const delayMs = 300;

export function rememberReadingPosition(note: string): Extension {
  return ViewPlugin.define((view) => {
    let timer: ReturnType<typeof setTimeout> | undefined;
    let place: ReadingPosition | undefined;
    // Svelte removes the editor from the window before `destroy`, and a removed editor has no scroll position.
    const measure = (): void => {
      if (view.dom.isConnected) place = readingPositionOf(view);
    };
    const save = (): void => {
      timer = undefined;
      measure();
      if (place !== undefined) saveReadingPosition(note, place);
    };
    const saveSoon = (): void => {
      timer ??= setTimeout(save, delayMs);
    };
    const scrolled = (): void => {
      measure();
      saveSoon();
    };
    view.scrollDOM.addEventListener('scroll', scrolled, { passive: true });
    return {
      update: ({ selectionSet, docChanged }: ViewUpdate) => void ((selectionSet || docChanged) && saveSoon()),
      destroy() {
        view.scrollDOM.removeEventListener('scroll', scrolled);
        if (timer === undefined) return;
        clearTimeout(timer);
        save();
      },
    };
  });
}

export function saveReadingPosition(note: string, place: ReadingPosition): void {
  const others = Object.entries(places()).filter(([other]) => other !== note);
  remember(groupKey(key), Object.fromEntries([...others.slice(1 - maxNotes), [note, place]]));
}

export function forgetReadingPositions(isGone: (note: string) => boolean): void {
  remember(groupKey(key), Object.fromEntries(Object.entries(places()).filter(([note]) => !isGone(note))));
}

/** Releases up to 0.7 stored the start of each line itself. Returns true if there were such places. */
export function migrateReadingPositions(): boolean {
  const hashed = ({ text = '', ...place }: TextAnchor & { readonly text?: string }): TextAnchor => ({
    ...place,
    hash: hashOf(text),
  });
  const legacy = Object.entries(places()).filter(([, { cursor }]) => 'text' in cursor);
  const migrated = legacy.map(
    ([note, { cursor, top, offset }]) => [note, { cursor: hashed(cursor), top: hashed(top), offset }] as const,
  );
  if (legacy.length > 0) remember(groupKey(key), { ...places(), ...Object.fromEntries(migrated) });
  return legacy.length > 0;
}

export function restoreReadingPosition(view: EditorView, place: ReadingPosition): void {
  const { selection, scrollTo } = showing(place, sharedTextOf(view.state), sharedToEditor(view.state));
  view.dispatch({ selection, effects: scrollTo });
}

/** Returns the editor options that reopen a note where the user left it. */
export function savedPositionOptions(note: string, doc: Text): Pick<EditorViewConfig, 'selection' | 'scrollTo'> {
  const place = places()[note];
  if (place === undefined) return {};
  const { selection, scrollTo } = showing(place, doc);
  // A cursor at the very start would unfold the properties.
  return place.cursor.line === 1 && place.cursor.column === 0 ? { scrollTo } : { selection, scrollTo };
}

function showing(
  { cursor, top, offset }: ReadingPosition,
  doc: Text,
  toEditor = ChangeSet.empty(doc.length),
): Required<Pick<EditorViewConfig, 'selection' | 'scrollTo'>> {
  return {
    selection: { anchor: toEditor.mapPos(resolveAnchor(doc, cursor), 1) },
    scrollTo: EditorView.scrollIntoView(toEditor.mapPos(resolveAnchor(doc, top)), { y: 'start', yMargin: offset }),
  };
}

export function readingPositionOf(view: EditorView): ReadingPosition {
  const { state } = view;
  const { top } = view.scrollDOM.getBoundingClientRect();
  const from = firstVisiblePosition(view);
  // `scrollIntoView` also measures from the letters.
  const letters = view.coordsAtPos(from, 1)?.top ?? top;
  return {
    cursor: sharedAnchorAt(state, state.selection.main.head),
    top: sharedAnchorAt(state, from),
    offset: letters - top,
  };
}

export function firstVisiblePosition(view: EditorView): number {
  return view.lineBlockAtHeight(view.scrollDOM.getBoundingClientRect().top - view.documentTop).from;
}

export function sharedAnchorAt(state: EditorState, position: number): TextAnchor {
  return anchorAt(sharedTextOf(state), sharedToEditor(state).invertedDesc.mapPos(position));
}

function sharedToEditor(state: EditorState): ChangeSet {
  const held = heldTextOf(state);
  return held === null ? state.changes() : changesFromShared(held);
}

export function anchorAt(doc: Text, position: number): TextAnchor {
  const line = doc.lineAt(position);
  return { line: line.number, hash: hashOf(line.text), column: position - line.from };
}

/** Finds the nearest line with the same beginning. */
export function resolveAnchor(doc: Text, { line, hash, column }: TextAnchor): number {
  const isSame = (number: number): boolean =>
    number >= 1 && number <= doc.lines && hashOf(doc.line(number).text) === hash;
  let distance = 0;
  while (distance < doc.lines && !isSame(line - distance) && !isSame(line + distance)) distance += 1;
  const number = isSame(line - distance) ? line - distance : isSame(line + distance) ? line + distance : line;
  const { from, length } = doc.line(Math.max(1, Math.min(number, doc.lines)));
  return from + Math.min(column, length);
}

const hashOf = (line: string): number => crc32.str(line.slice(0, comparedLength));

function places(): Readonly<Record<string, ReadingPosition>> {
  return (remembered(groupKey(key)) ?? {}) as Record<string, ReadingPosition>;
}
