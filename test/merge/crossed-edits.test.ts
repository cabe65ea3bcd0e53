/** Two edits are in flight when the group is partitioned. The log receives them in one order, and a draft in the other. */
import { ChangeSet } from '@codemirror/state';
import { expect, it } from 'vitest';
import { nextStamp } from '../../src/notes/stamps/version-vector.ts';
import type { StampedNote } from '../../src/notes/stamps/stamped-note.ts';
import { applyStep, repeatEdit } from '../../src/notes/stamps/steps.ts';
import { committed, editBy, log, merge } from './apart.ts';

it.each([
  { end: 'bottom', inDraft: ['Ana 1', 'Bo 1', 'Bo 2', 'Ana 2'], result: 'List\nBo 1\nBo 2\nAna 1\nAna 2' },
  { end: 'top', inDraft: ['Ana 1', 'Ana 2', 'Bo 1'], result: 'Ana 2\nAna 1\nBo 1\nList' },
])("lines that two people add at the $end keep each author's order", ({ end, inDraft, result }) => {
  const adding = (line: string, { text }: StampedNote): ChangeSet => {
    const splice = end === 'top' ? { from: 0, insert: `${line}\n` } : { from: text.length, insert: `\n${line}` };
    return ChangeSet.of(splice, text.length);
  };
  const unanswered = new Map([
    ['Bo 1', editBy('Bo')],
    ['Ana 1', editBy('Ana')],
  ]);

  let logged = committed('List');
  for (const [line, edit] of unanswered)
    logged = applyStep(logged, adding(line, logged), nextStamp(logged.vector, log), edit);

  let draft = committed('List');
  for (const line of inDraft) {
    const changes = adding(line, draft);
    const stamp = nextStamp(draft.vector, 'Ana');
    const sent = unanswered.get(line);
    draft =
      sent === undefined
        ? applyStep(draft, changes, stamp, editBy(line.split(' ')[0]!))
        : repeatEdit(draft, changes, stamp, sent, true);
  }

  expect(merge(logged, draft).note.text.toString()).toBe(result);
});
