// The state machine depends on this file from feature level 4 on, so changing its results requires a new level.
import type { ChangeSet } from '@codemirror/state';
import type { Edit } from './rebase.ts';

/** An insertion with words and a line break. */
interface AddedLines {
  readonly at: number;
  /** True for `Tent⏎`, and false for `⏎Tent`. */
  readonly beginsWithWords: boolean;
}

/**
 * Whether `accepted` adds whole lines that rebasing `edit` would run together with other words.
 *
 *     text        accepted                edit                       a rebase would give
 *     Map⏎Rope    `Tent⏎` before Rope     deletes `⏎Rope`            MapTent⏎
 *     Map⏎Rope    `⏎Tent` after Map       deletes `Map⏎`             ⏎TentRope
 *     Map⏎        `Tent⏎` at the end      continues there with `R`   Map⏎RTent⏎
 */
export function wouldJoinAddedLine(accepted: ChangeSet, edit: Edit): boolean {
  const added = addedLines(accepted);
  if (added.length === 0) return false;
  let next = 0;
  let glues = false;
  edit.changes.iterChanges((from, to, _fromB, _toB, inserted) => {
    const endsWithWords = inserted.line(inserted.lines).length > 0;
    const comesBeforeThem = from === to && edit.continues && endsWithWords;
    for (let lines = added[next]; lines !== undefined && lines.at <= to; lines = added[++next]) {
      const isAround = from < lines.at && lines.at < to;
      glues ||= isAround || (comesBeforeThem && lines.at === from && lines.beginsWithWords);
    }
  });
  return glues;
}

function addedLines(changes: ChangeSet): AddedLines[] {
  const added: AddedLines[] = [];
  changes.iterChanges((from, to, _fromB, _toB, inserted) => {
    if (from < to || inserted.lines === 1) return;
    const beginsWithWords = inserted.line(1).length > 0;
    const endsWithWords = inserted.line(inserted.lines).length > 0;
    if (beginsWithWords !== endsWithWords) added.push({ at: from, beginsWithWords });
  });
  return added;
}
