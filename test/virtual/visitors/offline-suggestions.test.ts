/** A reviewer suggests in the real editor session while cut off from the host, who keeps working. */
import { history } from '@codemirror/commands';
import { StateEffect, type Transaction } from '@codemirror/state';
import { describe, expect, it, vi } from 'vitest';
import { setSuggesting } from '../../../renderer/editor/suggesting/mode-commands.ts';
import { isReviewer } from '../../../renderer/editor/suggesting/mode-state.ts';
import { suggesting } from '../../../renderer/editor/suggesting/suggesting.ts';
import { noteLanguage } from '../../../renderer/editor/syntax/markdown-language.ts';
import { unsentLines } from '../../../renderer/session/unsent-edits.ts';
import { stepLimit } from '../../../renderer/visitor-page/note/step-limit.ts';
import { CommentFreeText } from '../../../src/text/comment-free-text.ts';
import { signingAs } from '../../renderer/editor/support/suggesting.ts';
import { VisitorPage } from './page.ts';
import { setUpSharedTag } from './scene.ts';

const list = '- Tents\n- Stoves\n- Ropes';
const plan = `The dose is 25 mg.\n\n${list}\n\n## Budget\n\n#work`;

async function reviewing(text = plan) {
  const scene = await setUpSharedTag('suggest', 1);
  const { office, time, ana, mia, call } = scene;
  const note = await office.createNote(text);
  await time.pass(5_000);
  const read = async (): Promise<string> => (await call(ana, 'notes.read', { note })).text;
  const listed = async () => (await call(ana, 'suggestions.list', { note })).suggestions;
  const page = new VisitorPage(mia, note);
  const onTooMuch = vi.fn<() => void>();

  function startSuggesting({ window }: VisitorPage): void {
    const editor = {
      get state() {
        return window.state;
      },
      dispatch: (transaction: Transaction) => window.update([transaction]),
    };
    const extensions = [
      history(),
      noteLanguage(),
      suggesting,
      isReviewer.of(true),
      signingAs('Mia (visitor)'),
      stepLimit(onTooMuch),
    ];
    editor.dispatch(window.state.update({ effects: StateEffect.appendConfig.of(extensions) }));
    setSuggesting(editor, true);
  }
  await time.finish(page.window.session.open());
  startSuggesting(page);

  return {
    ...{ ...scene, note, page, listed, onTooMuch },
    replaceAll(word: string, insert: string): void {
      const { window } = page;
      const changes = Array.from(window.text.matchAll(new RegExp(word, 'g')), ({ index }) => ({
        from: index,
        to: index + word.length,
        insert,
      }));
      window.update([window.state.update({ changes, userEvent: 'input.replace.all' })]);
    },
    typeAfter(words: string, insert: string): void {
      const at = page.window.text.indexOf(words) + words.length;
      page.window.replace({ from: at, to: at, insert });
    },
    async pause(): Promise<void> {
      page.window.session.publish();
      await time.pass(500);
    },
    async replace(words: string, insert: string): Promise<void> {
      const bare = new CommentFreeText(await read());
      const from = bare.text.indexOf(words);
      await call(ana, 'notes.edit', { note, splices: bare.splicesFor({ from, to: from + words.length, insert }) });
      await time.pass(500);
    },
    async goOnline(ending: 'resume' | 'reconnect' | 'reload'): Promise<void> {
      if (ending === 'reload') {
        const next = new VisitorPage(mia, note);
        next.window.session.resume(page.window.session.unsent!);
        await time.finish(next.window.session.open());
      } else {
        page[ending]();
        await time.pass(1_000);
        page.window.session.publish();
      }
      await time.pass(2_000);
    },
    async acceptAll(): Promise<string> {
      expect(await call(ana, 'suggestions.acceptAll', { note, committed: true })).toMatchObject({ remaining: 0 });
      await time.pass(500);
      return read();
    },
    outcomes: async () => (await call(ana, 'threads.closed', { note })).threads.map(({ outcome }) => outcome),
  };
}

describe.each(['resume', 'reconnect', 'reload'] as const)('if a reviewer’s page must %s', (ending) => {
  it.each([
    ['rewords its neighbour', [['Stoves', 'Pans']], '- Tents\n- Pans\n- Lamps\n- Ropes'],
    ['extends its line', [['Stoves', 'Stoves and gas']], '- Tents\n- Stoves and gas\n- Lamps\n- Ropes'],
    ['deletes its line', [['- Stoves\n', '']], '- Tents\n- Lamps\n- Ropes'],
    [
      'moves its line',
      [
        ['- Stoves\n', ''],
        ['Ropes', 'Ropes\n- Stoves'],
      ],
      '- Tents\n- Ropes\n- Stoves\n- Lamps',
    ],
  ] as const)('a new item can be accepted although the host %s', async (_action, edits, wanted) => {
    const review = await reviewing();
    review.page.stall();
    review.typeAfter('Stoves', '\n- Lamps');
    await review.pause();
    for (const [words, insert] of edits) await review.replace(words, insert);
    await review.goOnline(ending);
    expect([await review.acceptAll(), await review.outcomes()]).toEqual([plan.replace(list, wanted), ['accepted']]);
  });

  it('new words arrive outdated if the host deletes their paragraph', async () => {
    const review = await reviewing();
    review.page.stall();
    review.typeAfter('25', ' or 50');
    await review.pause();
    await review.replace('The dose is 25 mg.', '');
    await review.goOnline(ending);
    expect(await review.listed()).toMatchObject([{ after: '25 or 50', isOutdated: true }]);
  });

  it.each(['accept', 'reject'] as const)(
    'a sentence can be finished after the host chose to %s its start',
    async (decision) => {
      const review = await reviewing();
      const { ana, call, note } = review;
      review.typeAfter('mg.', ' First half,');
      await review.pause();
      review.page.stall();
      review.typeAfter('half,', ' second');
      await review.pause();
      review.typeAfter('second', ' half.');
      await review.pause();
      await call(ana, `suggestions.${decision}`, { note, suggestion: (await review.listed())[0]!.suggestion });
      await review.goOnline(ending);
      expect(await review.acceptAll()).toBe(plan.replace('mg.', 'mg. First half, second half.'));
      expect((await review.outcomes()).includes('rejected')).toBe(decision === 'reject');
    },
  );
});

it.each(['resume', 'reconnect'] as const)(
  'unpublished typing stays apart from a digit that the host adds, if the page must %s',
  async (ending) => {
    const review = await reviewing();
    review.page.stall();
    review.typeAfter('25', ' or 50');
    await review.replace(' mg', '0 mg');
    await review.goOnline(ending);
    expect(await review.acceptAll()).toBe(plan.replace('25', '250 or 50'));
  },
);

it('suggestions arrive after their author has changed her name and the host has restarted', async () => {
  const review = await reviewing();
  review.page.stall();
  review.typeAfter('Stoves', '\n- Lamps');
  await review.pause();
  review.mia.name = 'Mia Li';
  await review.restart(review.ana);
  await review.goOnline('reconnect');
  expect(await review.acceptAll()).toContain('- Stoves\n- Lamps\n');
});

it('a reviewer’s unsent text shows a suggestion without its markup', async () => {
  const review = await reviewing();
  review.page.stall();
  review.typeAfter('Stoves', '\n- **Lamps**');
  await review.pause();
  expect(unsentLines(review.page.window.session.unsent!)).toBe(
    '- Stoves〔Mia (visitor): “Stoves” → “Stoves\n• Lamps”〕',
  );
});

it('a step with more suggestions than the host takes is refused before it changes anything', async () => {
  const text = `${'A client.\n\n'.repeat(501)}#work`;
  const review = await reviewing(text);
  review.replaceAll('client', 'guest');
  await review.pause();
  expect([review.page.window.text === text, review.onTooMuch.mock.calls.length]).toEqual([true, 1]);
  review.typeAfter('client', ' called');
  await review.pause();
  expect((await review.listed()).map(({ after }) => after)).toEqual(['client called']);
});
