/** Tests concurrent commenting, using the real editor, sessions, drafts, merge and state machine. */
import { describe, expect, it } from 'vitest';
import { cardsOf } from '../../../renderer/editor/comments/threads.ts';
import type { Splice } from '../../../src/notes/text/splices.ts';
import {
  openCommentField,
  cardTexts,
  edit,
  remove,
  resolve,
  postComment,
} from '../../renderer/editor/support/commenting.ts';
import { Keyboard, freezeTime } from '../../renderer/editor/support/keyboard.ts';
import { Office } from '../../sync/routing/support/office.ts';
import type { TestLaptop } from '../../sync/routing/support/test-laptop.ts';
import { editorText } from '../../markdown/support/seen-text.ts';
import { note } from '../support/commands.ts';
import { sampleSize } from '../../support/thorough.ts';

freezeTime();

/** Runs `action` in an editor on the laptop's current text, and submits the resulting edit. */
function act(office: Office, laptop: TestLaptop, action: (keys: Keyboard) => void): void {
  const keys = new Keyboard(laptop.window(note)!.text.toString());
  action(keys);
  const splices: Splice[] = [];
  keys.changes.iterChanges((from, to, _from, _to, text) => splices.push({ from, to, insert: text.toString() }), true);
  if (splices.length === 0) return;
  const session = laptop.session(note);
  const result = session.edit(splices, office.nowMs);
  if (result.type === 'refused') throw new Error(result.message);
  laptop.local.changed(session, result.change);
}

function selected(keys: Keyboard, words: string): Keyboard {
  const anchor = keys.state.doc.toString().indexOf(words);
  keys.dispatch({ selection: { anchor, head: anchor + words.length } });
  return keys;
}

function move(office: Office, ...rooms: string[]): void {
  office.arrange(...rooms);
  office.wait(5_000);
}

const thread = '000000';
const reply = (text: string) => (keys: Keyboard) => postComment(keys, thread, text);
const replace =
  (words: string, ...pressed: string[]) =>
  (keys: Keyboard) =>
    void selected(keys, words).press(...pressed);
const resolved = (keys: Keyboard): void => resolve(keys, thread);
const edited = (text: string) => (keys: Keyboard) => edit(keys, thread, 'Why?', text);
const deleted = (keys: Keyboard): void => remove(keys, thread, 'Why?');
const comment = (words: string, text: string) => (keys: Keyboard) =>
  postComment(keys, openCommentField(selected(keys, words))!, text);

describe.each([
  ['at the same time', ['ABC']],
  ['apart', []],
])('Three people act %s:', (_when, rooms) => {
  it.each([
    {
      name: 'two reply, and one edits the passage',
      actions: [reply('Yes'), reply('No'), replace('nine', '"ten"')],
      shown: 'We meet at ten sharp. Bring tea.',
      cards: [['at ten', 'No', 'Why?', 'Yes']],
    },
    {
      name: 'one resolves, one replies, and one edits the passage',
      actions: [resolved, reply('No'), replace('nine', '"ten"')],
      shown: 'We meet at ten sharp. Bring tea.',
      cards: [['', 'No']],
    },
    {
      name: 'two resolve, and one edits the passage',
      actions: [resolved, resolved, replace('nine', '"ten"')],
      shown: 'We meet at ten sharp. Bring tea.',
      cards: [],
    },
    {
      name: 'two reply, and one deletes the passage',
      actions: [reply('Yes'), reply('No'), replace('at nine', 'Backspace')],
      shown: 'We meet  sharp. Bring tea.',
      cards: [['', 'No', 'Why?', 'Yes']],
    },
    {
      name: 'two edit one comment, and one edits the passage',
      actions: [edited('Why not?'), edited('Why so?'), replace('nine', '"ten"')],
      shown: 'We meet at ten sharp. Bring tea.',
      cards: [['at ten', 'Why not?', 'Why so?']],
    },
    {
      name: 'two make the same edit to a comment, and one replies',
      actions: [edited('When?'), edited('When?'), reply('Soon')],
      shown: 'We meet at nine sharp. Bring tea.',
      cards: [['at nine', 'Soon', 'When?']],
    },
    {
      name: 'one edits a comment, one deletes it, and one resolves',
      actions: [edited('When?'), deleted, resolved],
      shown: 'We meet at nine sharp. Bring tea.',
      cards: [['', 'When?']],
    },
    {
      name: 'two comment on a word, and one replaces it',
      actions: [comment('tea', 'Hot'), comment('tea', 'Green'), replace('Bring', '"Buy"')],
      shown: 'We meet at nine sharp. Buy tea.',
      cards: [
        ['at nine', 'Why?'],
        ['tea', 'Green'],
        ['tea', 'Hot'],
      ],
    },
  ])('$name', ({ actions, shown, cards }) => {
    const office = commentedOffice();
    move(office, ...rooms);
    for (const [i, action] of actions.entries()) act(office, office.laptops[i]!, action);
    office.wait(5_000);
    move(office, 'ABC');
    const text = office.laptop('A').notes.note(note)!.text;
    expect(editorText(text)).toBe(shown);
    const found = cardTexts(new Keyboard(text)).map(([passage, ...comments]) => [passage, ...comments.sort()]);
    expect(found.sort()).toEqual(cards);
  });
});

function commentedOffice(featureLevel = 2): Office {
  const office = new Office({ laptops: 3, text: 'We meet at nine sharp. Bring tea.', featureLevel });
  move(office, 'ABC');
  act(office, office.laptop('A'), (keys) =>
    postComment(
      keys,
      openCommentField(selected(keys, 'at nine'), () => 0)!,
      'Why?',
    ),
  );
  office.wait(1_000);
  return office;
}

it.each([1, 2])('at feature level %i, a conflict on a passage shows one thread with all replies', (level) => {
  const office = commentedOffice(level);
  move(office, 'AC');
  for (const [name, word] of Object.entries({ A: 'ten', B: 'six' }))
    act(office, office.laptop(name), (keys) => postComment(selected(keys, 'nine').press(`"${word}"`), thread, word));
  office.wait(5_000);
  move(office, 'ABC');
  const keys = new Keyboard(office.laptop('C').text(note)!);
  expect(cardTexts(keys).map((card) => card.sort())).toEqual([['Why?', 'at ten', 'six', 'ten']]);
  resolve(keys, thread);
  expect(keys.state.doc.toString()).toMatch(/^We meet at ten sharp[^{}]+We meet at six sharp[^{}]+$/);
});

it.each([2, 3])('at feature level %i, two draft edits to a comment are both kept, ahead of its reply', (level) => {
  const office = commentedOffice(level);
  act(office, office.laptop('B'), (keys) => postComment(keys, thread, 'The bus', 'Bo', '2026-03-14T09:41:07Z'));
  office.wait(1_000);
  move(office, 'AC');
  act(office, office.laptop('A'), edited('Why not?'));
  act(office, office.laptop('B'), edited('Why so?'));
  office.wait(5_000);
  move(office, 'ABC');
  const [[passage, ...comments] = [], ...others] = cardTexts(new Keyboard(office.laptop('C').text(note)!));
  expect([passage, ...comments.slice(0, 2).sort(), ...comments.slice(2), ...others]).toEqual([
    'at nine',
    'Why not?',
    'Why so?',
    'The bus',
  ]);
});

const start = [
  '# Trip to the coast',
  'We meet at **nine sharp** by the [old bridge](https://example.org/map). Nobody waits.',
  '',
  '- [ ] tents and pegs',
  '- rope for the boats',
  '',
  '| who | brings |',
  '| --- | --- |',
  '| Dana | warm soup |',
  '',
  '周五早上出发，带上帐篷。',
].join('\n');

const seeds = Array.from({ length: sampleSize(25) }, (_, i) => i + 1);

it.each(seeds)('under shifting partitions, no reply is lost and no mark becomes visible (seed %i)', (seed) => {
  const office = new Office({ seed, laptops: 3 + 2 * (seed % 2), text: start });
  const { random, names } = office;
  const everyone = names.join('');
  /** The comments that nobody has knowingly resolved, edited or deleted, alone or with their line. */
  const expected = new Set<string>();
  const textsIn = (keys: Keyboard): string[] => cardTexts(keys).flatMap((card) => card.slice(1));

  function step(keys: Keyboard, words: string): void {
    const before = textsIn(keys);
    const card = random.pick(cardsOf(keys.state)) as ReturnType<typeof cardsOf>[number] | undefined;
    const { length } = keys.state.doc;
    const anchor = card !== undefined && random.chance(0.6) ? card.from : random.below(length);
    const select = (most: number): void =>
      keys.dispatch({
        selection: { anchor, head: Math.min(length, anchor + random.below(most)) },
        userEvent: 'select',
      });
    const dice = random.next();
    if (card === undefined || dice < 0.15) {
      select(40);
      const key = openCommentField(keys, random.next);
      if (key !== null) postComment(keys, key, words);
    } else if (dice < 0.4) postComment(keys, card.key, words);
    else if (dice < 0.52) edit(keys, card.key, random.pick(card.comments).text, words);
    else if (dice < 0.57) remove(keys, card.key, random.pick(card.comments).text);
    else if (dice < 0.63) resolve(keys, card.key);
    else {
      select(12);
      keys.press(random.pick(['"new "', '"字"', 'Backspace', 'Delete', 'Word-Backspace', 'Enter', 'Mod-b']));
    }
    const after = textsIn(keys);
    if (after.includes(words)) expected.add(words);
    for (const text of before) if (!after.includes(text)) expected.delete(text);
  }

  const expectNoMark = (text: string): void => expect(editorText(text), text).not.toMatch(/[{}]|<<|>>|T09:30/);
  move(office, everyone);
  for (let turn = 0; turn < 40; turn += 1) {
    if (random.chance(0.15)) {
      const rooms = names.map(() => random.below(3));
      office.arrange(...[0, 1, 2].map((room) => names.filter((_, i) => rooms[i] === room).join('')));
    } else if (random.chance(0.1)) office.arrange(everyone);
    const laptop = random.pick(office.laptops);
    act(office, laptop, (keys) => step(keys, `Says ${turn} | <<} {==\n\`$`));
    expectNoMark(laptop.text(note)!);
    office.tick(random.pick([10, 10, 500, 4_000]));
    for (let rounds = random.below(4); rounds > 0; rounds -= 1) office.work(0.7);
  }
  move(office, everyone);
  office.wait(10_000);
  const text = office.laptop('A').notes.note(note)!.text;
  for (const laptop of office.laptops) expect(laptop.window(note)!.text.toString()).toBe(text);
  expectNoMark(text);
  expect(textsIn(new Keyboard(text)), text).toEqual(expect.arrayContaining([...expected]));
});
