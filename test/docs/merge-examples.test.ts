import { ChangeSet, Text } from '@codemirror/state';
import { describe, expect, it } from 'vitest';
import { planTagEdit, type TagEdit } from '../../src/markdown/tags/tag-edits.ts';
import { wordLevelChange } from '../../src/merge/common-text.ts';
import { mergeNotes } from '../../src/merge/merge-notes.ts';
import { nextStamp } from '../../src/notes/stamps/version-vector.ts';
import { mechanicalSequence, type EditRef } from '../../src/notes/stamps/lines.ts';
import type { StampedNote } from '../../src/notes/stamps/stamped-note.ts';
import { applyStep } from '../../src/notes/stamps/steps.ts';
import { runToCompletion } from '../../src/notes/text/run-to-completion.ts';
import { isConflictHeading } from '../../src/text/second-version.ts';
import { boHeading, committed, log, sign } from '../merge/apart.ts';
import { mergeExamplesIn } from './support/merge-page.ts';

const mergePages = ['docs/merging.md', 'docs/development/merge-rules.md'];

describe.each(mergePages)('the merges in %s give the documented results', (page) => {
  it.each(mergeExamplesIn(page))('merging $ana with $bo', ({ before, ana, bo, results, mark }) => {
    const start = committed(`${before}\n`);
    // Ana is either with the majority or also offline.
    for (const writer of [log, 'Ana']) {
      const { note, isCorrected } = mergeNotes(changed(start, ana, 'Ana', writer), changed(start, bo, 'Bo', 'Bo'), {
        nextStamp: () => ({ writer: 'merger', step: 1 }),
        sign,
        wasDeleted: () => false,
        arrived: [],
      });
      expect({ text: note.text.toString().trimEnd(), mark: markOf(note), isCorrected }).toEqual({
        text: results.join(`\n${boHeading}\n> `),
        mark,
        isCorrected: false,
      });
    }
  });
});

function changed(note: StampedNote, textOrDeed: string, editor: string, writer: string): StampedNote {
  const tagEdit = tagEditIn(textOrDeed);
  if (tagEdit !== null) return retagged(note, tagEdit, editor, writer);
  const changes = wordLevelChange(note.text, Text.of(`${textOrDeed}\n`.split('\n')));
  return applyStep(note, changes, nextStamp(note.vector, writer), editBy(editor));
}

/** Bo writes a minute after Ana. */
function editBy(editor: string): EditRef {
  return { editor, sequence: 1, atMs: editor === 'Bo' ? 120_000 : 60_000 };
}

function tagEditIn(deed: string): TagEdit | null {
  const [, tag, to] = /^\((?:renames|removes) #(\w+)(?: to #(\w+))?\)$/.exec(deed) ?? [];
  if (tag === undefined) return null;
  return to === undefined ? { type: 'remove', tag } : { type: 'rename', tag, to };
}

function retagged(note: StampedNote, tagEdit: TagEdit, editor: string, writer: string): StampedNote {
  const edit = { ...editBy(editor), sequence: mechanicalSequence };
  const { steps } = runToCompletion(planTagEdit(note.text, tagEdit))!;
  return steps.reduce(
    (each, splices) => applyStep(each, ChangeSet.of(splices, each.text.length), nextStamp(each.vector, writer), edit),
    note,
  );
}

function markOf({ text, warnings }: StampedNote): string {
  if (text.toJSON().some(isConflictHeading)) return 'conflict';
  return warnings.length > 0 ? 'review' : 'none';
}
