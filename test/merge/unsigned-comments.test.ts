/** Comments from other apps have no author, time or thread ID, so several of them can be identical. */
import { describe, expect, it } from 'vitest';
import type { StampedNote } from '../../src/notes/stamps/stamped-note.ts';
import { committed, mergedBy, replaced } from './apart.ts';
import { typed } from './typing.ts';

const words = ['tea', 'milk', 'rice'];
const subsets = words.reduce<string[][]>((sets, word) => sets.flatMap((set) => [set, [...set, word]]), [[]]);

const thread = (word: string): string => `{==${word}==}{>>Why?<<}`;
const withThreads = (text: string, commented: readonly string[]): string =>
  commented.reduce((marked, word) => marked.replace(word, thread(word)), text);

describe.each([
  { edits: 'no other edits', ofAna: [], ofBo: [], result: 'Bring tea and milk and rice today.' },
  {
    edits: 'edits before and after them',
    ofAna: ['{>Friday: }Bring'],
    ofBo: ['today{> or tomorrow}'],
    result: 'Friday: Bring tea and milk and rice today or tomorrow.',
  },
  {
    edits: 'edits next to them',
    ofAna: ['{and>or}'],
    ofBo: ['{today>now}'],
    result: 'Bring tea or milk and rice now.',
  },
])('identical comments in one line, with $edits', ({ ofAna, ofBo, result }) => {
  it.each(subsets.map((old) => ({ old })))('are added and removed independently, starting from $old', ({ old }) => {
    const base = committed(withThreads('Bring tea and milk and rice today.', old));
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
        expect({ byAna, byBo, text }).toEqual({ byAna, byBo, text: withThreads(result, expected) });
      }
  });
});

it('identical replies to different threads are both kept', () => {
  const base = committed('Bring {==tea==}{>>Green?<<} and {==milk==}{>>Oat?<<}.');
  const ana = replaced(base, 'Ana', ['Green?<<}', 'Green?<<}{>>Yes<<}']);
  const bo = replaced(base, 'Bo', ['Oat?<<}', 'Oat?<<}{>>Yes<<}']);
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
  ['new comments on two occurrences of a word are both kept', 'Buy tea now, or tea later.', 'Buy «tea» now, or tea later.', 'Buy tea now, or «tea» later.', 'Buy «tea» now, or «tea» later.'],
  ['a new comment on another occurrence of a word is not the removed one', 'Buy «tea» now, or tea later.', 'Buy tea now, or «tea» later.', 'Buy tea now, or tea later.', 'Buy tea now, or «tea» later.'],
  ['a new comment is not the one that was deleted with its passage', 'Bring «tea» and some milk now.', 'Bring some «milk» now.', 'Bring tea and some milk now.', 'Bring some «milk» now.'],
  ['a new comment on a new word is not the removed one next to it', '带«茶»来。', '带茶«杯»来。', '带茶来。', '带茶«杯»来。'],
  ['a comment stays removed if the words around its passage change', 'Buy «tea» now.', 'Get «tea» soon.', 'Buy tea now.', 'Get tea soon.'],
  ['a comment that both sides added appears once, although the words around it changed', 'Buy tea now.', 'Get «tea» soon.', 'Buy «tea» now.', 'Get «tea» soon.'],
  ['a comment stays removed if its passage is moved and reworded', 'Bring «tea». We leave at nine from school.', 'We leave at nine from school. Bring «green tea».', 'Bring tea. We leave at nine from school.', 'We leave at nine from school. Bring green tea.'],
  ['a comment stays removed if its word is repeated before it', 'Bring «tea» now.', 'Bring tea cups and «tea» now.', 'Bring tea now.', 'Bring tea cups and tea now.'],
  ['a comment stays removed if it moves to a place that had its word', 'The tea is hot. «The» bus is cheap.', '«The» bus is cheap. The tea is hot.', 'The tea is hot. The bus is cheap.', 'The bus is cheap. The tea is hot.'],
  ['a comment without a passage stays removed if its sentence moves', 'The tea is hot. The¶ bus is cheap.', 'The¶ bus is cheap. The tea is hot.', 'The tea is hot. The bus is cheap.', 'The bus is cheap. The tea is hot.'],
  ['a comment that both sides added appears once, although one moved it', 'Bring tea. We leave at nine from school.', 'We leave at nine from school. Bring «tea».', 'Bring «tea». We leave at nine from school.', 'We leave at nine from school. Bring «tea».'],
  ['a new comment is kept if its word swaps places with the passage of a removed one', 'Buy «tea» and milk now.', 'Buy «milk» and tea now.', 'Buy tea and milk now.', 'Buy «milk» and tea now.'],
  ['a new comment is kept if its word has the same neighbours as the removed one', 'Buy «tea» now or buy tea now.', 'Buy tea now or buy «tea» now.', 'Buy tea now or buy tea now.', 'Buy tea now or buy «tea» now.'],
  ['a new comment on new words is not the one that was deleted elsewhere', 'Bring «tea». We leave at nine from school.', 'We leave at nine from school. Ask «Eva» first.', 'Bring tea. We leave at nine from school.', 'We leave at nine from school. Ask «Eva» first.'],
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
