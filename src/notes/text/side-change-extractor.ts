import { ChangeSet, type Text } from '@codemirror/state';
import { applyChanges } from './apply-changes.ts';

/** Picks the changes of one side out of a sequence, as if the other changes had not happened. */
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
    this.changes = this.changes.compose(changes.map(this.#undo));
    this.#undo = this.#undo.map(changes, true);
    this.#text = applyChanges(changes, this.#text);
  }

  exclude(changes: ChangeSet): void {
    this.#undo = changes.invert(this.#text).compose(this.#undo);
    this.#text = applyChanges(changes, this.#text);
  }
}
