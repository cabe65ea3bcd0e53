import { describe, expect, it } from 'vitest';
import { persistCommentDrafts, unsentComments } from '../../../renderer/editor/comments/kept-drafts.ts';
import { cardsOf } from '../../../renderer/editor/comments/threads.ts';
import { openCommentField, cardTexts, resolve, rewrite, save, postComment, send, write } from './support/commenting.ts';
import { Keyboard, freezeTime } from './support/keyboard.ts';

freezeTime();

/** Opens `text` in a new editor, with the drafts of an earlier one. */
function reopened({ state }: Keyboard, text = state.doc.toString()): Keyboard {
  return new Keyboard(text, 0, 0, persistCommentDrafts({ read: () => unsentComments(state), write: () => undefined }));
}

describe('An unsent comment', () => {
  it.each([
    ['nothing has changed', 'Bus: 800\nThe hall costs [800] a day\nBring tents'],
    ['lines were added', 'Plan\n\nFood: 800\nBus: 800\nThe hall costs [800] a day\nBring tents'],
    ['its line has changed', 'Bus: 800\nOur big hall costs [800] a day, he said\nBring tents'],
    ['its line has moved', 'The hall costs [800] a day\nBring tents\nBus: 800'],
    ['the passage was retyped', 'Bus: 800\nThe hall costs [about 950] a day\nBring tents'],
    ['it got a comment', 'Bus: 800\nThe hall costs {==[800]==}{>>Much<<} a day\nBring tents'],
    ['the passage was deleted', 'Bus: 800\nThe hall costs [] a day\nBring tents'],
    ['all text was replaced', 'Quiz\nWhy 80?[]'],
    ['the note was emptied', '[]'],
  ])('is reattached to its passage when %s', (_name, expected) => {
    const before = Keyboard.at('Bus: 800\nThe hall costs ‸800‸ a day\nBring tents');
    write(before, openCommentField(before)!, 'With tax?');
    const card = cardsOf(reopened(before, expected.replace(/[[\]]/g, '')).state).at(-1);
    expect(card).toMatchObject({ from: expected.indexOf('['), to: expected.indexOf(']') - 1, draft: 'With tax?' });
  });

  it('stays on its own line among identical ones', () => {
    const lines = '- [ ] tents\n'.repeat(20);
    const before = Keyboard.at(`${lines}- [ ] ‸tents‸\n${lines}`);
    write(before, openCommentField(before)!, 'Mine');
    expect(cardsOf(reopened(before).state)).toEqual(cardsOf(before.state));
  });

  it('is not kept if it is empty or has been sent', () => {
    const keys = Keyboard.at('at ‸nine‸');
    const key = openCommentField(keys)!;
    expect(unsentComments(keys.state)).toEqual([]);
    postComment(keys, key, 'Why?');
    rewrite(keys, key, 'Why?', 'Why?');
    expect(unsentComments(keys.state)).toEqual([]);
  });
});

it('an unsent reply and edit are restored after someone has resolved their thread', () => {
  const before = Keyboard.at('We meet at ‸nine‸ by the lake');
  const key = openCommentField(before)!;
  postComment(before, key, 'Why?');
  write(before, key, 'Or ten');
  rewrite(before, key, 'Why?', 'Why so early?');
  const colleague = new Keyboard(before.state.doc.toString());
  resolve(colleague, key);

  const after = reopened(before, colleague.state.doc.toString());
  save(after, key);
  send(after, key);
  expect(cardTexts(after)).toEqual([['nine', 'Why so early?', 'Or ten']]);
});
