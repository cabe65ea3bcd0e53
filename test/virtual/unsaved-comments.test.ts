import { expect, it, onTestFinished } from 'vitest';
import { threadSplices } from '../../src/text/comment-threads.ts';
import { comment, withThreads } from '../markdown/review/support/reports.ts';
import type { Laptop } from './support/laptop.ts';
import { NoteWindow } from './support/note-window.ts';
import { Office } from './support/office.ts';

const base = '- tents\n- long rope\n- soup';
const cut = { from: base.indexOf('- long'), to: base.indexOf('- soup'), insert: '' };
const paste = { from: 0, to: 0, insert: '- long rope\n' };

async function openNote() {
  const office = await Office.open({ laptops: 3 });
  onTestFinished(() => office.close());
  const [ana, bo] = office.laptops as [Laptop, Laptop];
  const note = await office.createNote(base);
  const window = await office.time.finish(ana.open(note));
  const addComment = (): void => {
    const changes = threadSplices(window.text.indexOf('long'), 'long', '00000c', comment('c', 'Why?'));
    window.update([window.state.update({ changes })]);
    window.session.send();
  };
  const finalText = async (): Promise<string> => {
    await office.time.pass(5_000);
    return (await office.gather())[0]!.text;
  };
  return { time: office.time, ana, bo, note, window, addComment, finalText };
}

it.each([
  ['moved', [[paste, cut]]],
  ['cut and later pasted', [[cut], [paste]]],
])('a comment that a full disk keeps in the editor follows a line that is %s', async (_name, edits) => {
  const { time, ana, bo, note, window, addComment, finalText } = await openNote();
  ana.disk.spaceBytes = 0;
  window.replace({ from: base.length, to: base.length, insert: ' bowls' });
  await time.pass(2_000);
  addComment();
  for (const splices of edits) {
    await time.finish(bo.call('notes.edit', { note, splices }));
    await time.pass(2_000);
  }
  ana.disk.spaceBytes = Infinity;
  expect(await finalText()).toBe(withThreads('- «long» rope\n- tents\n- soup bowls'));
});

it('a comment that is on its way to the member follows its moved line, and is not duplicated', async () => {
  const { time, ana, note, addComment, finalText } = await openNote();
  const other = new NoteWindow(ana, note, 'second-window');
  await time.finish(other.session.open());
  other.update([other.state.update({ changes: [paste, cut] })]);
  other.session.send();
  addComment();
  expect(await finalText()).toBe(withThreads('- «long» rope\n- tents\n- soup'));
});

it("a colleague's new comment follows a line whose move a full disk keeps in the editor", async () => {
  const { time, ana, bo, note, window, finalText } = await openNote();
  ana.disk.spaceBytes = 0;
  window.replace({ from: base.length, to: base.length, insert: ' bowls' });
  await time.pass(2_000);
  window.update([window.state.update({ changes: [paste, cut] })]);
  window.session.send();
  const splices = threadSplices(base.indexOf('long'), 'long', '00000c', comment('c', 'Why?'));
  await time.finish(bo.call('notes.edit', { note, splices }));
  await time.pass(2_000);
  ana.disk.spaceBytes = Infinity;
  expect(await finalText()).toBe(withThreads('- «long» rope\n- tents\n- soup bowls'));
});
