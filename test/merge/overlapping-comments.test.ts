import { ChangeSet } from '@codemirror/state';
import { expect, it } from 'vitest';
import { anchorsIn } from '../../src/markdown/review/thread-anchors.ts';
import type { StampedNote } from '../../src/notes/stamps/stamped-note.ts';
import { applyStep } from '../../src/notes/stamps/steps.ts';
import { nextStamp } from '../../src/notes/stamps/version-vector.ts';
import { CommentFreeText } from '../../src/text/comment-free-text.ts';
import { threadSplices } from '../../src/text/comment-threads.ts';
import { comment } from '../markdown/review/support/reports.ts';
import { committed, editBy, edited, log, merge } from './apart.ts';

const passages = ['long', 'red', 'rope', 'long red', 'red rope', 'long red rope'];
const pairs = passages.flatMap((first) => passages.map((second) => [first, second] as const));

function commented(note: StampedNote, writer: string, id: string, passage: string): StampedNote {
  const bare = new CommentFreeText(note.text.toString());
  const at = bare.text.indexOf(passage);
  const from = bare.sourceOf(at);
  const to = bare.sourceOf(at + passage.length - 1) + 1;
  const marks = threadSplices(from, note.text.sliceString(from, to), id.padStart(6, '0'), comment(id, 'Why?'));
  return applyStep(note, ChangeSet.of(marks, note.text.length), nextStamp(note.vector, writer), editBy(writer));
}

it.each([
  [log, log],
  [log, 'Ana'],
  [log, 'Bo'],
  ['Ana', 'Ana'],
  ['Bo', 'Bo'],
  ['Ana', 'Bo'],
])('overlapping comments by %s and %s keep their own passages when Bo changes a word', (...writers) => {
  for (const pair of pairs) {
    const withComments = (note: StampedNote, writer: string): StampedNote =>
      pair.reduce(
        (result, passage, i) => (writers[i] === writer ? commented(result, writer, `c${i}`, passage) : result),
        note,
      );
    const base = withComments(committed('- Please bring the long red rope along'), log);
    const ana = edited(withComments(base, 'Ana'), 'Ana', ['Please{> also}']);
    const bo = edited(withComments(base, 'Bo'), 'Bo', ['{red>blue}']);

    const text = merge(ana, bo).note.text.toString();
    const anchors = anchorsIn(new CommentFreeText(text));
    const found = pair.map((_passage, i) => anchors.get(comment(`c${i}`, 'Why?'))?.passage);
    expect(found, text).toEqual(pair.map((passage) => passage.replace('red', 'blue')));
  }
});

it('resolving a thread also removes the label that a merge has added meanwhile', () => {
  const base = committed('- Please bring the long red rope along');
  const ana = commented(base, 'Ana', 'a', 'red rope');
  const merged = merge(ana, commented(base, 'Bo', 'b', 'long red')).note;
  const removal = ChangeSet.of(new CommentFreeText(ana.text.toString()).marks, ana.text.length);
  const resolved = applyStep(ana, removal, nextStamp(ana.vector, 'Ana'), editBy('Ana'));
  expect(merge(edited(merged, 'Bo', ['Please{> also}']), resolved).note.text.toString()).toBe(
    `- Please also bring the {==long red==}${comment('b', 'Why?')} rope along`,
  );
});
