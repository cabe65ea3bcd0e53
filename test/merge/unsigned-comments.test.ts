/** Comments from other apps have no author, time or thread ID, so several of them can be identical. */
import { describe, expect, it } from 'vitest';
import type { StampedNote } from '../../src/notes/stamps/stamped-note.ts';
import { committed, mergedBy, replaced } from './apart.ts';
import { typed } from './typing.ts';

const words = ['tea', 'milk', 'rice'];
const subsets = words.reduce<string[][]>((sets, word) => sets.flatMap((set) => [set, [...set, word]]), [[]]);

const thread = (word: string): string => `{==${word}==}{>>Why?<<}`;
const listWith = (commented: readonly string[]): string =>
  words.map((word) => (commented.includes(word) ? thread(word) : word)).join(' and ');

describe.each([
  { edits: 'no other edits', ofAna: [], ofBo: [], start: 'Bring', end: 'today.' },
  {
    edits: 'edits before and after them',
    ofAna: ['{>Friday: }Bring'],
    ofBo: ['today{> or tomorrow}'],
    start: 'Friday: Bring',
    end: 'today or tomorrow.',
  },
])('identical comments in one line, with $edits', ({ ofAna, ofBo, start, end }) => {
  it.each(subsets.map((old) => ({ old })))('are added and removed independently, starting from $old', ({ old }) => {
    const base = committed(`Bring ${listWith(old)} today.`);
    for (const byAna of subsets)
      for (const byBo of subsets) {
        const ana = typed(withComments(base, 'Ana', old, byAna), 'Ana', ofAna);
        const bo = typed(withComments(base, 'Bo', old, byBo), 'Bo', ofBo);
        const expected = words.filter((word) =>
          old.includes(word)
            ? byAna.includes(word) && byBo.includes(word)
            : byAna.includes(word) || byBo.includes(word),
        );
        const text = merged(ana, bo);
        expect({ byAna, byBo, text }).toEqual({ byAna, byBo, text: `${start} ${listWith(expected)} ${end}` });
      }
  });
});

it('identical replies to different threads are both kept', () => {
  const base = committed('Bring {==tea==}{>>Green?<<} and {==milk==}{>>Oat?<<}.');
  const [ana, bo] = [
    replaced(base, 'Ana', ['Green?<<}', 'Green?<<}{>>Yes<<}']),
    replaced(base, 'Bo', ['Oat?<<}', 'Oat?<<}{>>Yes<<}']),
  ];
  expect(merged(ana, bo)).toBe('Bring {==tea==}{>>Green?<<}{>>Yes<<} and {==milk==}{>>Oat?<<}{>>Yes<<}.');
});

// prettier-ignore
it.each([
  ['a deleted phrase takes only its own comment', 'Bring «tea» and «milk» now.', 'Buy «tea» and «milk» now.', 'Bring «milk» now.', 'Buy «milk» now.'],
  ['a moved comment stays removed', 'Bring «tea». We leave at nine from school.', 'We leave at nine from school. Bring «tea».', 'Bring tea. We leave at nine from school.', 'We leave at nine from school. Bring tea.'],
  ['a comment stays removed if its passage is reworded', 'Bring «tea» now.', 'Bring «milk» now.', 'Bring tea now.', 'Bring milk now.'],
  ['a reworded passage is not mistaken for one that lost its comment', '«Tea» and «milk» now.', 'Tea and «rice» now.', '«Tea» and milk now.', 'Tea and rice now.'],
  ['a comment without a passage stays removed', 'Bring milk.¶', 'Bring milk. Also rice.¶', 'Bring milk.', 'Bring milk. Also rice.'],
  ['new comments without a passage are both kept', 'Bring tea. Buy milk.', 'Bring tea.¶ Buy milk.', 'Bring tea. Buy milk.¶', 'Bring tea.¶ Buy milk.¶'],
  ['comments on the same word are told apart by their context', 'Buy «tea» now, or «tea» later.', 'Buy tea now, or «tea» later.', 'Buy «tea» now, or «tea» later on.', 'Buy tea now, or «tea» later on.'],
  ['reordered passages keep their own comments', 'Buy «tea» and «milk» now.', 'Buy «milk», «tea» now.', 'Buy tea and «milk» now.', 'Buy «milk», tea now.'],
  ['removing an inner comment keeps the outer one', '«Tea and «milk» now» today.', '«Tea and milk now» today.', '«Tea and «milk» now» soon.', '«Tea and milk now» soon.'],
  ['new comments on adjacent words are both kept', '带茶牛奶和米饭。', '带«茶»牛奶和米饭。', '带茶«牛奶»和米饭。', '带«茶»«牛奶»和米饭。'],
])('%s', (_name, before, ofAna, ofBo, expected) => {
  const spelledOut = (text: string): string =>
    text.replaceAll('«', '{==').replaceAll('»', '==}¶').replaceAll('¶', '{>>Why?<<}');
  const base = committed(spelledOut(before));
  const rewritten = (editor: string, text: string) => replaced(base, editor, [spelledOut(before), spelledOut(text)]);
  expect(merged(rewritten('Ana', ofAna), rewritten('Bo', ofBo))).toBe(spelledOut(expected));
});

/** Adds and removes threads until exactly the `wanted` words have one. */
function withComments(
  note: StampedNote,
  editor: string,
  old: readonly string[],
  wanted: readonly string[],
): StampedNote {
  for (const word of words.filter((each) => old.includes(each) !== wanted.includes(each)))
    note = old.includes(word)
      ? replaced(note, editor, [thread(word), word])
      : replaced(note, editor, [word, thread(word)]);
  return note;
}

function merged(a: StampedNote, b: StampedNote): string {
  return mergedBy('Chen', a, b).text.toString();
}
