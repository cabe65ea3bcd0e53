/**
 * Unsent text has one owner. A suggestion that the host refuses belongs to the editor for as long as the user can
 * correct it there, so nothing else may offer it.
 */
import type { EditorState, Text } from '@codemirror/state';
import { heldTextOf, sharedTextOf } from '../editor/suggesting/mode-state.ts';

/** Returns the keys of the suggestions that await a correction, or whose correction is not yet in `synced`. */
export function heldThreads(state: EditorState, synced: Text): string[] {
  const held = heldTextOf(state);
  if (held === null) return [];
  const confirmed = synced.toString();
  const published = sharedTextOf(state).toString();
  const isOnItsWay = (source = ''): boolean => published.includes(source) && !confirmed.includes(source);
  return held.own
    .filter(
      ({ thread }) => held.unseen?.refused.includes(thread.key) === true || isOnItsWay(thread.comments[0]?.source),
    )
    .map(({ thread }) => thread.key);
}

/** Returns the wording of each suggestion that awaits a correction. */
export function refusedWordings(state: EditorState): string[] {
  const held = heldTextOf(state);
  const refused = held?.own.filter(({ thread }) => held.unseen?.refused.includes(thread.key)) ?? [];
  return refused.map(({ insert }) => insert);
}
