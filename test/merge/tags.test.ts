import { ChangeSet } from '@codemirror/state';
import { describe, expect, it } from 'vitest';
import { planTagEdit, type TagEdit } from '../../src/markdown/tags/tag-edits.ts';
import { taggedLines } from '../../src/markdown/tags/tagged-lines.ts';
import { nextStamp } from '../../src/notes/stamps/version-vector.ts';
import { mechanicalSequence } from '../../src/notes/stamps/lines.ts';
import type { StampedNote } from '../../src/notes/stamps/stamped-note.ts';
import { applyStep } from '../../src/notes/stamps/steps.ts';
import { runToCompletion } from '../../src/notes/text/run-to-completion.ts';
import { committed, editBy, log, merge } from './apart.ts';
import { noticeOf, paste, formatConflicts, stories, typed, type Action, type Notice } from './typing.ts';

const rename = (tag: string, to: string): TagEdit => ({ type: 'rename', tag, to });
const remove = (tag: string): TagEdit => ({ type: 'remove', tag });
const toOffice = rename('work', 'office');

function after(base: string, editor: string, actions: readonly (Action | TagEdit)[], writer: string): StampedNote {
  return actions.reduce((note, action) => {
    if (typeof action === 'string' || 'paste' in action) return typed(note, editor, [action], writer);
    const edit = { ...editBy(editor), sequence: mechanicalSequence };
    return runToCompletion(planTagEdit(note.text, action))!.steps.reduce(
      (each, splices) => applyStep(each, ChangeSet.of(splices, each.text.length), nextStamp(each.vector, writer), edit),
      note,
    );
  }, committed(base));
}

const writers = [
  [log, 'Bo'],
  ['Ana', log],
  ['Ana', 'Bo'],
  ['Zoe', 'Bo'],
] as const;
const ideas = 'Ideas\n- an idea #work\n- a plan';
const dropIdea = '{- an idea #work\n>}';
const properties = '---\ntags: [work, club]\n---\nText';

describe('renaming or removing a tag neither revives nor duplicates text', () => {
  // prettier-ignore
  const list: [name: string, base: string, ana: (Action | TagEdit)[], bo: (Action | TagEdit)[], result: string, notice?: Notice][] = [
    ['a rename and a deletion', ideas, [toOffice], [dropIdea], 'Ideas\n- a plan'],
    ['a removal and a deletion', ideas, [remove('work')], [dropIdea], 'Ideas\n- a plan'],
    ['two renames in a row and a deletion', ideas, [toOffice, rename('office', 'job')], [dropIdea], 'Ideas\n- a plan'],
    ['a rename that is undone and a deletion', ideas, [toOffice, rename('office', 'work')], [dropIdea], 'Ideas\n- a plan'],
    ['a removal from a list of tags and a deletion', 'Top\n- a #x, #work, #y', [remove('work')], ['{\n- a #x, #work, #y>}'], 'Top'],
    ['a removal from a property and its deletion', properties, [remove('work')], ['{tags: [work, club]>by: Bo}'], '---\nby: Bo\n---\nText'],
    ['a merge of tags and a deletion', 'Top\n- a #work #office', [toOffice], ['{\n- a #work #office>}'], 'Top'],
    ['a removal within a sentence and a deletion', 'Top\nGo to #work, then home.', [remove('work')], ['{\nGo to #work, then home.>}'], 'Top'],
    ['a Chinese rename and a deletion', '想法\n- 一个主意 #工作', [rename('工作', '公司')], ['{\n- 一个主意 #工作>}'], '想法'],
    ['a rename and a deleted row', '| a | #work |\n| b | c |', [toOffice], ['{| a | #work |\n>}'], '| b | c |'],
    ['a rename and a deleted property', properties, [toOffice], ['{---\ntags: [work, club]\n---\n>}'], 'Text'],
    ['a removal from a property and a new tag', properties, [remove('work')], ['club{>, soup}'], '---\ntags: [club, soup]\n---\nText'],
    ['a removal of the only property tag and a new one', '---\ntags: work\n---', [remove('work')], ['work{>, soup}'], '---\ntags: soup\n---'],
    ['a rename and new words', ideas, [toOffice], ['{an>a good}'], 'Ideas\n- a good idea #office\n- a plan'],
    ['a removal and words added after the tag', ideas, [remove('work')], ['#work{> (Eva)}'], 'Ideas\n- an idea work (Eva)\n- a plan'],
    ['a rename and a rewritten line', ideas, [toOffice], ['{an idea>call the bank today}'], 'Ideas\n- call the bank today #office\n- a plan'],
    ['a rename and a tick', '- [ ] Pay #work', [toOffice], ['[{ >x}]'], '- [x] Pay #office'],
    ['a rename and a move', ideas, [toOffice], [dropIdea, paste('plan{>\n- an idea #work}')], 'Ideas\n- a plan\n- an idea #office'],
    ['a rename and a split', 'We plan a lot. It is for #work', [toOffice], ['lot.{ >\n\n}'], 'We plan a lot.\n\nIt is for #office'],
    ['a rename and a new child tag', ideas, [toOffice], ['#work{>/soon}'], 'Ideas\n- an idea #office/soon\n- a plan'],
    ['a renamed parent and a changed child', '- a #work/x', [toOffice], ['/{x>y}'], '- a #office/y'],
    ['a rename into a child', `${ideas} #work`, [rename('work', 'work/old')], ['{an>my}'], 'Ideas\n- my idea #work/old\n- a plan #work/old'],
    ['a rename and a new line with the tag', ideas, [toOffice], ['plan{>\n- more #work}'], 'Ideas\n- an idea #office\n- a plan\n- more #office'],
    ['a rename and the tag in new code', ideas, [toOffice], ['plan{> `#work`}'], 'Ideas\n- an idea #office\n- a plan `#work`'],
    ['a rename and another tag in its place', ideas, [toOffice], ['#{work>home}'], 'Ideas\n- an idea #home\n- a plan'],
    ['a rename and a tag added to the property', properties, [toOffice], ['club{>, home}'], '---\ntags: [office, club, home]\n---\nText'],
    ['the same rename', ideas, [toOffice], [toOffice], 'Ideas\n- an idea #office\n- a plan'],
    ['two renames, of which the later one wins', properties, [toOffice], [rename('work', 'job')], '---\ntags: [job, club]\n---\nText'],
    ['a rename and a removal', ideas, [remove('work')], [toOffice], 'Ideas\n- an idea work\n- a plan'],
    ['a merge into a tag that is removed', 'Do #work in the #office now', [toOffice], [remove('office')], 'Do work in the office now'],
    ['a merge of a parent and its child', '#work #work/x #office', [toOffice], ['{>#new }#work'], '#new #office/x #office'],
    ['renames of two tags', '- a #work #club', [toOffice], [rename('club', 'choir')], '- a #office #choir'],
    ['a removed line of tags and a tag added to it', 'Text\n\n#work', [remove('work')], ['#work{> #soon}'], 'Text\n#soon'],
    ['but a tag added before a removal is kept', ideas, ['#work{> #soon}', remove('work')], [remove('work')], 'Ideas\n- an idea work #soon\n- a plan'],
    ['but a tag added before a rename follows a move', ideas, ['#work{> #soon}', toOffice], [dropIdea, paste('plan{>\n- an idea #work}')], 'Ideas\n- a plan\n- an idea #office #soon'],
    ['but adding and then renaming a tag wins over a deletion', ideas, ['plan{> #soon}', rename('soon', 'now')], ['{\n- a plan>}'], `${ideas} #now`, 'warning'],
    ['but formatting added before a rename is kept', ideas, ['{>**}an', 'an{>**}', toOffice], ['{idea>aim}'], 'Ideas\n- **an** aim #office\n- a plan', 'warning'],
    ['but an edit made before a rename wins over a deletion', ideas, ['{an>my}', toOffice], [dropIdea], 'Ideas\n- my idea #office\n- a plan', 'warning'],
    ['but editing a tag by hand wins over a deletion', ideas, [paste('#{work>done}')], [dropIdea], 'Ideas\n- an idea #done\n- a plan', 'warning'],
  ];
  it.each(list.map((each) => [each[0], each] as const))('%s', (_name, [, base, ana, bo, result, notice = 'silent']) => {
    for (const [anasWriter, bosWriter] of writers) {
      const merged = merge(after(base, 'Ana', ana, anasWriter), after(base, 'Bo', bo, bosWriter));
      expect([formatConflicts(merged.note), noticeOf(merged)]).toEqual([result, notice]);
    }
  });

  it('an edited line still wins over a deletion after an earlier merge renamed its tag', () => {
    const both = merge(after(ideas, 'Ana', [toOffice], 'Ana'), after(ideas, 'Bo', ['{an>my}'], 'Bo')).note;
    expect(formatConflicts(merge(both, after(ideas, 'Chen', [dropIdea], log), 'Chen').note)).toContain(
      '- my idea #office',
    );
  });
});

// prettier-ignore
stories('a tag that someone removed from a note does not come back', [
  ['with a changed line', ideas, [dropIdea], ['{an>my}'], 'Ideas\n- my idea work\n- a plan', 'warning'],
  ['with a changed line of tags', 'Text\n#work', ['{\n#work>}'], ['#work{> #soon}'], 'Text\n#soon', 'silent'],
  ['within a sentence', 'Top\nGo to #work, then home.', ['{\nGo to #work, then home.>}'], ['{Go>Run}'], 'Top\nRun to work, then home.', 'warning'],
  ['as a child', 'Top\n- a #work/x', ['{\n- a #work/x>}'], ['/{x>y}'], 'Top\n- a work/y', 'warning'],
  ['with a moved line', ideas, [dropIdea], [dropIdea, paste('plan{>\n- an idea #work}')], 'Ideas\n- a plan\n- an idea work', 'warning'],
  ['with an emptied item', ideas, ['{an idea #work>}'], ['{an>my}'], 'Ideas\n- my idea work\n- a plan', 'silent'],
  ['in a conflict', 'Meet at nine #work', ['{nine #work>ten}'], ['{nine>eight}'], 'Meet at eight work ‖ Meet at ten', 'two-versions'],
  ['with a changed property', '---\ntags: [work]\nby: Ana\n---', ['{tags: [work]\n>}'], ['work{>, club}'], '---\ntags: [club]\nby: Ana\n---', 'warning'],
  ['in Chinese', '想法\n- 主意 #工作', ['{\n- 主意 #工作>}'], ['{>好}主意'], '想法\n- 好主意 工作', 'warning'],
  ['but stays if the note still has it', `${ideas} #work`, [dropIdea], ['{an>my}'], 'Ideas\n- my idea #work\n- a plan #work', 'warning'],
  ['but can be typed again', ideas, [dropIdea], ['plan{> #work}'], 'Ideas\n- a plan #work', 'silent'],
]);

describe.each([
  ['a line of tags', 'Top\n\n#a #b #c #old\n'],
  ['lines of their own', 'Top\n\n#a\n#b\n#c #old\n'],
  ['a sentence', 'Take #a and #b to #c #old'],
  ['items', '- one #a\n- two #b\n- three #c #old'],
  ['a property', '---\ntags: [a, b, c, old]\n---\nText'],
  ['a property with quotes', '---\ntags: ["#a", "b", c, old]\n---\nText'],
  ['a property with a block list', '---\ntags:\n  - a\n  - b\n  - c\n  - old\n---\nText'],
  ['a property and the text', '---\ntags: a, b\n---\nSee #a here\nSee #b there\n\n#c #old'],
  ['tags with the same children', '#a/x #b/x #c/x #old'],
  ['tags with different children', '#a #a/x #b #b/y #c #old'],
])('opposing tag changes in %s', (_where, base) => {
  const aToB = rename('a', 'b');
  const bToA = rename('b', 'a');
  const tagsOf = ({ text }: StampedNote): string => {
    const roots = taggedLines(text.toJSON()).flatMap(({ tags }) => tags.map((tag) => tag.split('/')[0]));
    return ['a', 'b', 'c'].filter((tag) => roots.includes(tag)).join('');
  };

  it.each<[string, (Action | TagEdit)[], (Action | TagEdit)[], RegExp]>([
    ['keep one tag', [aToB], [bToA], /^[ab]c$/],
    ['keep one tag if one side keeps typing', [aToB, 'old{>er}'], [bToA], /^[ab]c$/],
    ['keep a tag if both sides keep typing', [aToB, 'old{>er}'], [bToA, 'old{>er}'], /^[ab]+c$/],
    ['keep one tag after an intermediate rename', [rename('a', 'x'), rename('x', 'b')], [bToA], /^[ab]c$/],
    ['keep a tag if the renames form a cycle', [aToB, rename('b', 'c')], [rename('c', 'a')], /./],
    ['keep the target if the merged tag is removed', [aToB], [remove('a')], /^bc$/],
    ['remove both tags if each side removes one', [remove('a')], [remove('b')], /^c$/],
  ])('%s', (_name, ana, bo, tags) => {
    for (const [anasWriter, bosWriter] of writers) {
      const first = after(base, 'Ana', ana, anasWriter);
      const second = after(base, 'Bo', bo, bosWriter);
      const { note } = merge(first, second);
      expect(tagsOf(note), [anasWriter, bosWriter, formatConflicts(note)].join('\n')).toMatch(tags);
    }
  });

  it('keep one tag when three people rename in a cycle', () => {
    const two = merge(after(base, 'Ana', [aToB], log), after(base, 'Bo', [rename('b', 'c')], 'Bo')).note;
    expect(tagsOf(merge({ ...two, earlier: [] }, after(base, 'Chen', [rename('c', 'a')], 'Chen')).note)).not.toBe('');
  });
});

it.each([
  ['Top\n\n#a #b', '#b{> #food}'],
  ['---\ntags: [a, b]\n---', 'b{>, food}'],
])("opposing tag merges in %j and a third person's new tag look like a rename, and are flagged", (base, adds) => {
  const two = merge(after(base, 'Chen', [adds], log), after(base, 'Bo', [rename('b', 'a')], 'Bo')).note;
  const { text, warnings } = merge({ ...two, earlier: [] }, after(base, 'Ana', [rename('a', 'b')], 'Ana')).note;
  expect(taggedLines(text.toJSON()).flatMap(({ tags }) => tags)).toEqual(['food']);
  expect(warnings).toHaveLength(1);
  expect(warnings[0]?.sides.map((side) => side.text)).toEqual([
    expect.stringMatching(/a.*food/),
    expect.stringContaining('b'),
  ]);
});

it.each(['#a #a/x', 'See #a and #a/x now', '---\ntags: [a, a/x]\n---'])(
  'merging a parent tag and its child into each other leaves at least one tag in %j',
  (base) => {
    for (const [ana, bo] of writers) {
      const { note } = merge(
        after(base, 'Ana', [rename('a', 'a/x')], ana),
        after(base, 'Bo', [rename('a/x', 'a')], bo),
      );
      expect(taggedLines(note.text.toJSON()).flatMap(({ tags }) => tags)).not.toEqual([]);
    }
  },
);

describe.each(['Top\n\n#a #b', '---\ntags: [a, b]\n---', '---\ntags:\n  - a\n  - b\n---'])(
  'a tag that is merged into another in %j',
  (base) => {
    const outcome = (edit: TagEdit, writer: string) => {
      const { text, warnings } = merge(
        after(base, 'Ana', [rename('a', 'b')], 'Ana'),
        after(base, 'Bo', [edit], writer),
      ).note;
      return { tags: taggedLines(text.toJSON()).flatMap(({ tags }) => tags), warnings: warnings.length };
    };

    it('follows that tag when it is renamed or removed', () => {
      expect(outcome(rename('b', 'c'), 'Bo')).toEqual({ tags: ['c'], warnings: 0 });
      expect(outcome(remove('b'), 'Bo')).toEqual({ tags: [], warnings: 0 });
    });

    it('is flagged if the log cannot tell that change from the opposite merge', () => {
      expect(outcome(rename('b', 'c'), log)).toEqual({ tags: ['c'], warnings: 1 });
      expect(outcome(remove('b'), log)).toEqual({ tags: ['a'], warnings: 1 });
    });
  },
);
