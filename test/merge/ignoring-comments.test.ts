import { ChangeSet } from '@codemirror/state';
import { describe, expect, it } from 'vitest';
import { criticMarksOf } from '../../src/markdown/note-comments.ts';
import { ParsedNote } from '../../src/markdown/parsed-note.ts';
import { mergeIgnoringComments } from '../../src/merge/ignoring-comments.ts';
import { mergeNotes } from '../../src/merge/merge-notes.ts';
import { mapAroundComments, separateSplices } from '../../src/markdown/review/around-comments.ts';
import { nextStamp } from '../../src/notes/stamps/version-vector.ts';
import type { StampedNote } from '../../src/notes/stamps/stamped-note.ts';
import { applyStep } from '../../src/notes/stamps/steps.ts';
import { CommentFreeText } from '../../src/text/comment-free-text.ts';
import { threadSplices } from '../../src/text/comment-threads.ts';
import { withoutCriticMarks } from '../../src/notes/text/critic-marks.ts';
import type { Splice } from '../../src/notes/text/splices.ts';
import { writeRewording } from '../../src/text/suggestions.ts';
import { headlessEditor } from '../../src/markdown/typing/headless-editor.ts';
import { Random } from '../../src/simulation/shared/random.ts';
import { seeds } from '../support/seeded-random.ts';
import {
  comment,
  randomEdit,
  randomReport,
  randomWord,
  withThreads,
  wordsIn,
} from '../markdown/review/support/reports.ts';
import { committed, editBy, edited, log, merge, replaced, sign } from './apart.ts';
import { sampleSize } from '../support/thorough.ts';

function commented(note: StampedNote, from: number, to: number, writer: string, id = 'c', text = 'Why?'): StampedNote {
  const marks = threadSplices(from, note.text.sliceString(from, to), id.padStart(6, '0'), comment(id, text));
  return applyStep(note, ChangeSet.of(marks, note.text.length), nextStamp(note.vector, writer), editBy('Chen'));
}

function commentedOn(note: StampedNote, words: string, writer: string): StampedNote {
  const from = note.text.toString().indexOf(words);
  return commented(note, from, from + words.length, writer);
}

describe.each([log, 'Ana'])('a comment that %s has written', (writer) => {
  it.each([
    ['does not revive a deleted item', '- tents\n- rope\n- soup', ['{- rope\n>}'], '- tents\n- «»soup'],
    ['does not revive a deleted row', '| a |\n| - |\n| rope |\n| b |', ['{| rope |\n>}'], '| a |\n| - |\n| «»b |'],
    ['follows a moved item', '- rope\n- tents', ['{- rope\n>}', 'tents{>\n- rope}'], '- tents\n- «rope»'],
    [
      'follows a joined paragraph',
      'We meet at nine.\n\nBring the long rope along.',
      ['{\n\n> }'],
      'We meet at nine. Bring the long «rope» along.',
    ],
  ])('%s', (_name, text, changes, expected) => {
    const base = committed(text);
    const { note } = merge(commentedOn(base, 'rope', writer), edited(base, 'Bo', changes));
    expect(note.text.toString()).toBe(withThreads(expected));
  });

  it.each([
    ['No', 'No dogs'],
    ['Maybe', 'Maybe not'],
    ['Not sure', 'Not sure about it'],
    ['Yes', 'Say Yes'],
    ['不行', '不行的话打车'],
  ])('does not move from the deleted item %j to the new item %j', (answer, rule) => {
    const base = committed(`# Barbecue?\n- Later\n- ${answer}\n\n# Rules\n- Quiet at ten`);
    const bo = edited(base, 'Bo', [`{- ${answer}\n>}`, `ten{>\n- ${rule}}`]);
    const text = merge(commentedOn(base, answer, writer), bo).note.text;
    expect(text.toString()).toContain('Why?');
    expect(text.line(text.lines).text).toBe(`- ${rule}`);
  });

  it('does not revive another thread of a deleted line', () => {
    const base = commented(committed('- tents\n- long rope\n- soup'), 10, 14, log, 'old', 'How long?');
    const { from, to } = base.text.line(2);
    const deletion = ChangeSet.of({ from, to: to + 1 }, base.text.length);
    const bo = applyStep(base, deletion, nextStamp(base.vector, 'Bo'), editBy('Bo'));
    const { note } = merge(commentedOn(base, 'rope', writer), bo);
    expect(note.text.toString()).toBe(withThreads('- tents\n- «»soup'));
  });

  it.each([
    ['| Tea | « »| 5 |', 'Tea', 'Green teas'],
    ['| Tea |« »| 5 |', '5', '66'],
    ['| Tea | 5 | « »|', '5', '66'],
    ['|« »| Tea | 5 |', 'Tea', 'Oil'],
  ])('stays in the empty cell of %j when %j becomes %j', (row, old, insert) => {
    const marked = `| a | b | c |\n| - | - | - |\n${row}`;
    const base = committed(marked.replace(/[«»]/g, ''));
    const from = marked.indexOf('«');
    const { note } = merge(commented(base, from, from + 1, writer), edited(base, 'Bo', [`{${old}>${insert}}`]));
    expect(note.text.toString()).toBe(withThreads(marked.replace(old, insert)));
  });

  it.each([
    ['on its own', [], '- tents\n- «rope» with pegs, nails, hammers and old town maps'],
    ['above a new item', ['rope{>\n- tea}'], '- «rope» with pegs, nails, hammers and old town maps'],
  ])('follows a moved item %s, to which a colleague has joined a long line', (_name, changes, expected) => {
    const base = committed('- tents\n- rope\n- old town maps');
    const moved = edited(base, 'Ana', ['{\n- old town maps>}', 'tents{>\n- old town maps}', ...changes], writer);
    const bo = edited(base, 'Bo', ['rope{\n- > with pegs, nails, hammers and }']);
    const context = { nextStamp: () => nextStamp(bo.vector, 'merger'), sign, wasDeleted: () => false, arrived: [] };
    const { note } = mergeNotes(commentedOn(moved, 'rope', writer), bo, context);
    expect(note.text.toString()).toContain(withThreads(expected));
  });

  it('stays on an item that a colleague has ticked and extended, while joining the next two', () => {
    const base = committed('- tents\n- [ ] rope\n- maps and tea');
    const bo = edited(base, 'Bo', [
      'rope{>\n- with pegs\n- or hammers\n- [ ] soup}',
      'rope{\n- > }',
      'soup{\n- > }',
      'pegs{\n- > }',
      '[{ >x}] rope',
    ]);
    const context = { nextStamp: () => nextStamp(bo.vector, 'merger'), sign, wasDeleted: () => false, arrived: [] };
    const { note } = mergeNotes(commentedOn(base, 'rope', writer), bo, context);
    expect(note.text.toString()).toBe(
      withThreads('- tents\n- [x] «rope» with pegs or hammers\n- [ ] soup maps and tea'),
    );
  });

  it.each([
    ['deletes', '{- rope\n>}', ''],
    ['rewords', '{rope>cord}', '- '],
  ])('does not move to a new line that starts with the item that a colleague %s', (_name, change, marker) => {
    const base = committed('- tents\n- rope\n- soup\n\nNotes\n\nEnd');
    const line = `${marker}rope bridges near the old mill are closed until further notice`;
    const bo = edited(base, 'Bo', [change, `Notes{>\n\n${line}}`]);
    const context = { nextStamp: () => nextStamp(bo.vector, 'merger'), sign, wasDeleted: () => false, arrived: [] };
    const { note } = mergeNotes(commentedOn(base, 'rope', writer), bo, context);
    expect(note.text.toString()).toContain(`\n${line}\n`);
  });

  it('does not duplicate an item that both sides added', () => {
    const base = committed('- tents');
    const ana = commentedOn(edited(base, 'Ana', ['tents{>\n- rope}'], writer), 'rope', writer);
    const { note } = merge(ana, edited(base, 'Bo', ['tents{>\n- rope}']));
    expect(note.text.toString()).toBe(withThreads('- tents\n- «rope»'));
  });

  it('does not let a deletion win over a changed word', () => {
    const base = committed('- tents\n- rope');
    const ana = commentedOn(edited(base, 'Ana', ['{>long }rope'], writer), 'rope', writer);
    const { note } = merge(ana, edited(base, 'Bo', ['{\n- rope>}']));
    expect(note.text.toString()).toBe(withThreads('- tents\n- long «rope»'));
  });
});

it('a thread appears once in each version of a conflict, even if the comment changes their order', () => {
  const base = committed('Bring rope and tea');
  const ana = edited(base, 'Ana', ['{rope>long ladders}']);
  const dee = edited(base, 'Dee', ['{rope>tents}']);
  const { note } = merge(commentedOn(ana, 'Bring long ladders', 'Ana'), dee);
  const versions = note.text.toJSON().filter((line) => line.includes('tea'));
  expect(versions.map((line) => line.match(/Why\?/g)?.length)).toEqual([1, 1]);
});

it('a thread is not duplicated when the texts conflict with their comments but not without them', () => {
  const base = committed(withThreads('Bring «rope» on Friday'));
  const ana = edited(base, 'Ana', ['{Friday>Monday}']);
  const bo = edited(base, 'Bo', ['{Friday>Sunday}']);
  const stamp = nextStamp(ana.vector, 'merger');
  const context = { nextStamp: () => stamp, sign, wasDeleted: () => false, arrived: [] };
  const { note } = mergeIgnoringComments(ana, bo, context.nextStamp, (a, b) =>
    mergeNotes(a, a === ana ? b : a, context),
  );
  expect(note.text.toString()).toBe(withThreads('Bring «rope» on Monday'));
});

/** The same history twice: without any comments, and with them. */
type Twins = Readonly<Record<'plain' | 'reviewed', StampedNote>>;

function withRandomThread(random: Random, { plain, reviewed }: Twins, writer: string): Twins {
  const { from, to } = random.pick(wordsIn(reviewed.text.toString()));
  const suggestion = writeRewording({ before: reviewed.text.sliceString(from, to), after: randomWord(random) });
  const text = random.pick([suggestion, 'Is this what the council and the school have asked for?']);
  return { plain, reviewed: commented(reviewed, from, to, writer, String(random.below(1e6)), text) };
}

/**
 * Edits as the editor would: comments outlive their words, and are deleted or moved with their line. An accepted
 * deletion moves them to a neighbouring line.
 */
function withComments(random: Random, { plain, reviewed }: Twins, splices: readonly Splice[]): Splice[] {
  const lineAt = (position: number) => reviewed.text.line(plain.text.lineAt(position).number);
  const cut = splices.find(({ insert }) => insert === '');
  const bare = new CommentFreeText(reviewed.text.toString());
  if (cut === undefined) return splices.flatMap((splice) => bare.splicesFor(splice));
  if (splices.length === 1 && random.chance(0.7))
    return separateSplices(mapAroundComments(bare, headlessEditor(bare.text).update({ changes: cut })));
  return splices.map(({ from, to, insert }) => ({
    from: lineAt(from).to,
    to: lineAt(to).to,
    insert: insert && `\n${lineAt(cut.to).text}`,
  }));
}

function afterRandomWork(random: Random, twins: Twins, editor: string, writer: string): Twins {
  for (let steps = 1 + random.below(3); steps > 0; steps -= 1) {
    const { plain, reviewed } = twins;
    const text = plain.text.toString();
    const splices = randomEdit(random, text);
    const stamp = nextStamp(reviewed.vector, writer);
    const name = editBy(editor);
    twins = {
      plain: applyStep(plain, ChangeSet.of(splices, text.length), stamp, name),
      reviewed: applyStep(
        reviewed,
        ChangeSet.of(withComments(random, twins, splices), reviewed.text.length),
        stamp,
        name,
      ),
    };
    while (random.chance(0.5)) twins = withRandomThread(random, twins, writer);
  }
  return twins;
}

function merged(a: Twins, b: Twins): Twins {
  const step = Math.max(...[a, b].map(({ reviewed }) => nextStamp(reviewed.vector, 'merger').step));
  const context = { nextStamp: () => ({ writer: 'merger', step }), sign, wasDeleted: () => false, arrived: [] };
  return {
    plain: mergeNotes(a.plain, b.plain, context).note,
    reviewed: mergeNotes(a.reviewed, b.reviewed, context).note,
  };
}

const versionsIn = (text: string): string[] =>
  text
    .replace(/^> (?:\*\*.* · .*)?/gm, '')
    .split('\n')
    .filter(Boolean)
    .sort();

const commentsIn = ({ text }: StampedNote): string[] =>
  criticMarksOf(ParsedNote.of(text.toString())).flatMap(({ type, source }) => (type === 'comment' ? source : []));

it.each(seeds(sampleSize(200)))(
  'comments and suggestions never affect the merged text, and are never lost (seed %i)',
  (seed) => {
    const random = new Random(seed);
    const start = committed(randomReport(random));
    let base: Twins = { plain: start, reviewed: start };
    while (random.chance(0.6)) base = withRandomThread(random, base, log);
    base = { plain: start, reviewed: committed(base.reviewed.text.toString()) };
    let all = afterRandomWork(random, base, 'Ana', random.pick([log, 'Ana']));
    for (const name of ['Bo', 'Dee']) {
      const returning = afterRandomWork(random, base, name, name);
      const old = commentsIn(base.reviewed);
      const sides = [all.reviewed, returning.reviewed].map(commentsIn);
      const comments = sides.flat().filter((each) => !old.includes(each) || sides.every((side) => side.includes(each)));
      all = merged(all, returning);
      expect(commentsIn(all.reviewed)).toEqual(expect.arrayContaining(comments));
      const text = withoutCriticMarks(all.reviewed.text.toString());
      const plain = all.plain.text.toString();
      // A comment can decide which version of a conflict comes first.
      if (text !== plain && plain.includes('\n> ')) return expect(versionsIn(text)).toEqual(versionsIn(plain));
      expect(text).toBe(plain);
    }
  },
);

it('a comment elsewhere does not undo a join that restores an older text of the line', () => {
  const start = commentedOn(committed('Trip\n\nBudget\n\n- tents stove'), 'Trip', log);
  const split = edited(start, 'Dee', ['tents{ >\n- }'], log);
  const joined = edited(split, 'Eva', ['tents{\n- > }']);
  // Bo never saw the split, so this merge records the original line as Eva's latest earlier text.
  const draft = merge(joined, edited(start, 'Bo', ['Budget{> 800}'])).note;

  const { text } = merge(edited(split, 'Ana', ['{>Plan\n}'], log), draft).note;
  expect(withoutCriticMarks(text.toString())).toBe('Plan\nTrip\n\nBudget 800\n\n- tents stove');
});

describe('a comment on an item below a new one', () => {
  it.each([
    ['follows the item into a joined line', '- soup', ['tents{\n- > }'], 'rope'],
    ['does not jump from a deleted item to the same word elsewhere', '- Buy rope', ['{- rope\n>}'], ''],
    ['does not jump from a deleted item into a longer word', '- map', ['{- rope\n>}', 'map{> of Europe}'], ''],
  ])('%s', (_name, lastItem, changes, passage) => {
    const base = committed(`- tents\n- rope\n${lastItem}`);
    const ana = edited(commentedOn(base, 'rope', log), 'Ana', ['tents{>\n- gas stove}'], log);
    const { note } = merge(ana, edited(base, 'Bo', changes));
    expect(/\{==(.*)==\}/.exec(note.text.toString())?.[1]).toBe(passage);
  });
});

describe.each([log, 'Ana'])('a thread that %s has resolved', (writer) => {
  const thread = `{==rope==}${comment('c', 'Why?')}`;
  const reply = comment('c', 'To climb');
  const line = `- long ${thread}`;
  const base = committed(`- tents\n- maps\n${line}\n- soup`);

  const resolved = replaced(base, writer, ['long', 'short'], [thread, 'rope']);
  const moveAndReword = (ending = '') =>
    replaced(base, 'Bo', [`\n${line}`, ''], ['tents', `tents\n- red ${thread}${ending}`]);

  it('stays closed on a line that a colleague has moved and reworded', () => {
    const { text } = merge(resolved, moveAndReword()).note;
    expect(text.toString()).toBe('- tents\n- red rope\n- maps\n- short rope\n- soup');
  });

  it('stays closed if its passage is only part of a word', () => {
    const start = committed(`- tents\n- maps\n${line}s\n- soup`);
    const ofBo = replaced(start, 'Bo', [`\n${line}s`, ''], ['tents', `tents\n- red ${thread}s`]);
    const { text } = merge(replaced(start, writer, ['long', 'short'], [thread, 'rope']), ofBo).note;
    expect(text.line(2).text).toBe('- red ropes');
  });

  describe('across several lines', () => {
    const opening = '{>>#00000c<<}{==';
    const closing = `==}${comment('c', 'Why?')}`;
    const first = `\n- long ${opening}rope`;
    const last = `\n- steel pegs${closing} too`;
    const start = committed(`- tents\n- maps\n- soup${first}${last}\n- oil`);
    const closed = replaced(start, writer, ['long', 'short'], ['too', 'as well'], [opening, ''], [closing, '']);

    it.each([
      ['its first line', first],
      ['its last line', last],
      ['all its lines', first + last],
    ])('stays closed if a colleague has moved and reworded %s', (_, lines) => {
      const reworded = lines.replace('long', 'red').replace('too', 'only');
      const { text } = merge(closed, replaced(start, 'Bo', [lines, ''], ['tents', `tents${reworded}`])).note;
      expect(text.toString()).not.toMatch(/[{}]/);
    });

    it('stays open if it was deleted with its lines, although a new line has its last word', () => {
      const deleted = replaced(start, writer, [first + last, ''], ['tents', 'tents\n- old pegs']);
      const { text } = merge(deleted, replaced(start, 'Bo', ['long', 'red'], ['too', 'only'])).note;
      expect(text.toString()).toContain(`${opening}rope\n- steel pegs${closing}`);
    });

    it('leaves a start mark alone that someone has just typed in code', () => {
      const code = '`{>>#00000d<<}{==`';
      expect(merge(closed, replaced(start, 'Bo', ['tents', `tents ${code}`])).note.text.toString()).toContain(code);
    });

    it('keeps a new reply on its passage', () => {
      const moved = (first + last).replace('long', 'red').replace(' too', `${reply} only`);
      const { text } = merge(closed, replaced(start, 'Bo', [first + last, ''], ['tents', `tents${moved}`])).note;
      expect(text.toString()).toContain(`- red ${opening}rope\n- steel pegs==}${reply} only`);
    });
  });

  it('keeps only the new reply on a moved line', () => {
    expect(merge(resolved, moveAndReword(reply)).note.text.line(2).text).toBe(`- red {==rope==}${reply}`);
  });

  it('stays closed if each side has joined its line to a different one', () => {
    const short = committed(`- tents\n- old maps\n- ${thread}\n- oil\n- soup`);
    const joined = replaced(short, writer, [thread, 'rope'], ['maps\n-', 'maps']);
    const moved = replaced(short, 'Bo', ['\n- soup', ''], ['maps', 'maps\n- soup'], ['soup\n-', 'soup']);
    expect(merge(joined, moved).note.text.toString()).not.toMatch(/[{}]/);
  });

  it('leaves no highlight behind if its comment was only edited', () => {
    const reworded = replaced(base, writer, ['long', 'short'], ['Why?', 'Why not?']);
    expect(merge(reworded, moveAndReword()).note.text.line(2).text).toBe('- red rope');
  });

  it('does not take an identical unsigned comment with it', () => {
    const start = committed('- {==rope==}{>>check<<}\n- maps\n- tents');
    const ofBo = replaced(start, 'Bo', ['tents', '{==tents==}{>>check<<}']);
    const { text } = merge(replaced(start, writer, ['{==rope==}{>>check<<}', 'ropes and rope']), ofBo).note;
    expect(text.line(3).text).toBe('- {==tents==}{>>check<<}');
  });

  it('stays whole if it was deleted with its line and has a new reply, although another line has its words', () => {
    const start = committed(`- rope in Europe\n- maps\n${line}\n- soup`);
    const deleted = replaced(start, writer, [`\n${line}`, ''], ['Europe', 'Europe only']);
    const { text } = merge(deleted, replaced(start, 'Bo', [thread, thread + reply])).note;
    expect(text.toString()).toContain(comment('c', 'Why?') + reply);
  });

  it('stays open if a colleague has reopened it', () => {
    const closed = replaced(base, 'Bo', [thread, 'rope']);
    const reopened = replaced({ ...closed, earlier: [] }, writer, ['rope', thread]);
    expect(merge(replaced(closed, 'Bo', ['tents', 'pegs']), reopened).note.text.line(3).text).toBe(line);
  });

  it('comes back if it was deleted with a line that a colleague edited', () => {
    const { text } = merge(replaced(base, writer, [`\n${line}`, '']), replaced(base, 'Bo', ['long', 'red'])).note;
    expect(text.line(3).text).toBe(`- red ${thread}`);
  });
});
