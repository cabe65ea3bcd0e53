// The state machine depends on this file, so changing its results requires a new feature level.
import { Text } from '@codemirror/state';
import type { ChangeSet } from '@codemirror/state';
import { countChangedRanges } from './change-json.ts';

/** From this many changed ranges on, rebuilding the text is faster than applying them one by one. */
const manyPlaces = 100;

/**
 * Like `changes.apply(text)`, but also fast for thousands of changes in one long line. CodeMirror copies the line for
 * each change, so one edit could block every member for a minute.
 */
export function applyChanges(changes: ChangeSet, text: Text): Text {
  if (countChangedRanges(changes) < manyPlaces || changes.length !== text.length) return changes.apply(text);

  const before = text.toString();
  const pieces: string[] = [];
  let position = 0;
  changes.iterChanges((from, to, _fromB, _toB, inserted) => {
    pieces.push(before.slice(position, from), inserted.toString());
    position = to;
  });
  pieces.push(before.slice(position));
  return Text.of(pieces.join('').split('\n'));
}
