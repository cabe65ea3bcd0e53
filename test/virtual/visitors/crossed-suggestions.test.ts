/** Two reviewers suggest on overlapping words, and neither has received the other's suggestion. */
import { history } from '@codemirror/commands';
import { StateEffect, type Transaction } from '@codemirror/state';
import { expect, it } from 'vitest';
import { setSuggesting } from '../../../renderer/editor/suggesting/mode-commands.ts';
import { isReviewer } from '../../../renderer/editor/suggesting/mode-state.ts';
import { suggesting } from '../../../renderer/editor/suggesting/suggesting.ts';
import { noteLanguage } from '../../../renderer/editor/syntax/markdown-language.ts';
import { signingAs } from '../../renderer/editor/support/suggesting.ts';
import { VisitorPage } from './page.ts';
import { Reader } from './reader.ts';
import { setUpSharedTag } from './scene.ts';

it.each([
  ['very green', 'green and slow'],
  ['green and slow', 'very green'],
  ['very green', 'green'],
  ['boat is', 'The boat'],
])('a suggestion for %j does not hold back one for %j', async (first, second) => {
  const { office, time, ana, mia, visit, call } = await setUpSharedTag('suggest', 1);
  const note = await office.createNote('The boat is very green and slow.\n\n#work');
  const leo = new Reader(ana, visit, 'Leo');
  await time.finish(leo.connect());
  await time.pass(5_000);

  async function suggest(reader: Reader, name: string, words: string, insert: string): Promise<VisitorPage> {
    const page = new VisitorPage(reader, note, name);
    const { window } = page;
    await time.finish(window.session.open());
    const editor = {
      get state() {
        return window.state;
      },
      dispatch: (transaction: Transaction) => window.update([transaction]),
    };
    const extensions = [history(), noteLanguage(), suggesting, isReviewer.of(true), signingAs(`${name} (visitor)`)];
    editor.dispatch(window.state.update({ effects: StateEffect.appendConfig.of(extensions) }));
    setSuggesting(editor, true);
    page.stall();
    const from = window.text.indexOf(words);
    window.replace({ from, to: from + words.length, insert });
    window.session.publish();
    return page;
  }
  const pages = [await suggest(mia, 'Mia', first, 'brand new'), await suggest(leo, 'Leo', second, 'fast')];
  for (const page of pages) {
    page.resume();
    await time.pass(2_000);
  }

  const { suggestions } = await call(ana, 'suggestions.list', { note });
  expect(suggestions).toHaveLength(2);
  expect(suggestions).toEqual(
    expect.arrayContaining([
      expect.objectContaining({ before: first, after: 'brand new', isOutdated: false }),
      expect.objectContaining({ before: second, after: 'fast', isOutdated: false }),
    ]),
  );
  for (const { window } of pages) {
    expect(window.session.refusedWordings).toEqual([]);
    expect(window.session.state).toMatchObject({ refused: null });
  }
});
