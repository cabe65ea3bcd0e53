import { describe, expect, it } from 'vitest';
import { committed, log, merge } from './apart.ts';
import { noticeOf, paste, stories, typed, type Action } from './typing.ts';

const lines = [
  'We meet at the old north gate on',
  'Friday at nine. The bus leaves a',
  'little later, and does not wait.',
];
const old = lines.join('\n');
const rewrapped =
  'We meet at the old north gate on Friday at\nnine. The bus leaves a little later, and\ndoes not wait.';
const chinese = '我们周五早上九点在学校的北门口集\n合，大巴车稍后就会出发，不会等迟\n到的同学。';
const inNote = (text: string): string => `Trip\n\n${text}\n\nEnd`;
const rewrap = paste(`{${old}>${rewrapped}}`);

// prettier-ignore
stories('the line breaks of a hard-wrapped paragraph count as spaces', [
  ['rewrapping and a changed word', inNote(old), [rewrap], ['{bus>train}'], inNote(rewrapped.replace('bus', 'train')), 'silent'],
  ['a changed word that moves to another line', inNote(old), [rewrap], ['{Friday>Monday}'], inNote(rewrapped.replace('Friday', 'Monday')), 'silent'],
  ['unwrapping and a changed word', inNote(old), [paste(`{${old}>${lines.join(' ')}}`)], ['{nine>ten}'], inNote(lines.join(' ').replace('nine', 'ten')), 'silent'],
  ['a deleted sentence', inNote(old), ['nine.{ The bus leaves a\nlittle later, and does not wait.>}'], ['{nine>ten}'], inNote(`${lines[0]}\nFriday at ten.`), 'silent'],
  ['rewrapping and a deletion', inNote(old), [rewrap], [`{${old}\n\n>}`], 'Trip\n\nEnd', 'silent'],
  ['a new line break on each side', inNote(old), ['nine.{ >\n}'], ['Friday{ >\n}'], inNote(old.replace('Friday at nine. ', 'Friday\nat nine.\n')), 'silent'],
  ['small changes to adjacent lines', inNote(old), ['{north>south}'], ['{nine>ten}'], inNote(old.replace('north', 'south').replace('nine', 'ten')), 'silent'],
  ['an item', '- Bring a warm coat and a pair of\n  good boots for the long walk.', [paste('of{\n  good boots > good boots\n  }')], ['{good>dry}'], '- Bring a warm coat and a pair of dry boots\n  for the long walk.', 'silent'],
  ['Chinese', chinese, [paste(`{${chinese}>我们周五早上九点在学校的北门口集合，大巴\n车稍后就会出发，不会等迟到的同学。}`)], ['{稍后>马上}'], '我们周五早上九点在学校的北门口集合，大巴\n车马上就会出发，不会等迟到的同学。', 'silent'],
  ['but not those of a list without bullets', 'Day 1 at the office in the north\nDay 2 at the office in the south\nEnd', ['{Day 1 at the office in the north\nDay 2 at the office in the south\n>}'], ['south{> (Eva)}'], 'Day 2 at the office in the south (Eva)\nEnd', 'warning'],
]);

describe('editing a paragraph that the other side rewrote or deleted produces a conflict', () => {
  const other = 'Everybody stays at home, because\nsnow has closed all roads.';
  const single = 'The van is booked for us.';
  // prettier-ignore
  const list: [name: string, base: string, a: Action[], b: Action[], first: string, second: string][] = [
    ['deleted', old, [`{${old}\n\n>}`], ['{nine>ten}'], '', old.replace('nine', 'ten')],
    ['emptied', old, [`{${old}>}`], ['{nine>ten}'], '', old.replace('nine', 'ten')],
    ['emptied line by line', old, lines.map((line) => `{${line}>}`), ['{nine>ten}'], '', old.replace('nine', 'ten')],
    ['deleted while a line is inserted into it', old, [`{${old}\n\n>}`], ['leaves a{>\nvery}'], '', old.replace('a\n', 'a\nvery\n')],
    ['pasted over', old, [paste(`{${old}>${other}}`)], ['{nine>ten}'], other, old.replace('nine', 'ten')],
    ['typed over', old, [`{${old}>${other}}`], ['{later>earlier}'], other, old.replace('later', 'earlier')],
    ['rewrapped with a changed word', old, [rewrap, '{nine>eight}'], ['{nine>ten}'], rewrapped.replace('nine', 'eight'), old.replace('nine', 'ten')],
    ['Chinese', chinese, [`{${chinese}\n\n>}`], ['{稍后>马上}'], '', chinese.replace('稍后', '马上')],
    ['one line, retyped', single, [`{${single}>Lunch is at one.}`], ['{us>Friday}'], 'Lunch is at one.', 'The van is booked for Friday.'],
    ['one line, emptied, and another one below', single, [`us.{>\nLunch is at one.}`, `{${single}>}`], ['{van>bus}'], 'Lunch is at one.', 'The bus is booked for us.'],
    ['one line, pasted over', single, [paste(`{${single}>Lunch begins at one.}`)], ['{van>bus}'], 'Lunch begins at one.', 'The bus is booked for us.'],
  ];
  it.each(list)('%s', (_name, base, a, b, first, second) => {
    for (const writer of [log, 'Ana', 'Zoe']) {
      const note = committed(inNote(base));
      const merged = merge(typed(note, 'Ana', a, writer), typed(note, 'Bo', b));
      const text = merged.note.text.toString().replace(/^> \*\*.*\n/m, '');
      const versions = `${first}\n${second.replace(/^/gm, '> ')}`;
      const tidy = (each: string): string => each.replace(/\n{3,}/g, '\n\n');
      expect([tidy(text), noticeOf(merged)]).toEqual([tidy(inNote(versions)), 'two-versions']);
    }
  });
});
