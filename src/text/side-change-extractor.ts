import { ChangeSet, type ChangeDesc, type Text } from '@codemirror/state';
import { applyChanges } from '../notes/text/apply-changes.ts';

/**
 * Picks the changes of one side out of a sequence, as if the other changes had not happened. An edit that replaces
 * part of one side's new text counts for that side. For example, Bo's tick in Ana's new task would otherwise be a lone `x`.
 */
export class SideChangeExtractor {
  changes: ChangeSet;
  #text: Text;
  /** The change that would remove the excluded changes from `#text`. */
  #undo: ChangeSet;

  constructor(base: Text) {
    this.#text = base;
    this.changes = this.#undo = ChangeSet.empty(base.length);
  }

  include(changes: ChangeSet): void {
    if (editsRemovedText(changes, this.#undo)) this.#exclude(changes);
    else this.#include(changes);
  }

  exclude(changes: ChangeSet): void {
    const editsOwnText =
      !editsRemovedText(changes, this.#undo) &&
      editsRemovedText(changes.mapDesc(this.#undo), this.changes.invertedDesc);
    if (editsOwnText) this.#include(changes);
    else this.#exclude(changes);
  }

  #include(changes: ChangeSet): void {
    this.changes = this.changes.compose(changes.map(this.#undo));
    this.#undo = this.#undo.map(changes, true);
    this.#text = applyChanges(changes, this.#text);
  }

  #exclude(changes: ChangeSet): void {
    this.#undo = changes.invert(this.#text).compose(this.#undo);
    this.#text = applyChanges(changes, this.#text);
  }
}

/**
 * True if every change replaces text inside a range that `removal` deletes. Pure insertions do not count, because a rebase
 * can put them into text that their author never saw.
 */
function editsRemovedText(changes: ChangeDesc, removal: ChangeDesc): boolean {
  let isInside = !changes.empty;
  changes.iterChangedRanges((from, to) => (isInside &&= from < to && removal.touchesRange(from, to) === 'cover'));
  return isInside;
}
