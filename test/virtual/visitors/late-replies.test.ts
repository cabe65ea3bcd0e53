/**
 * Editors rebase by position, so a comment can outlive its line. For the same race between laptops, see
 * crossing-decisions.test.ts.
 */
import { describe, expect, it } from 'vitest';
import { visitorMarks } from '../../../src/api/visits/visitor.ts';
import { threadSplices } from '../../../src/text/comment-threads.ts';
import { writeComment } from '../../../src/notes/text/critic-marks.ts';
import { VisitorPage } from './page.ts';
import { setUpSharedTag } from './scene.ts';

const comment = (name: string, text: string): string =>
  writeComment({ name, time: '2026-03-14T09:30:00Z', thread: 'k3f9x2' }, text);
const line = `We need {==chairs==}${comment('Bo', 'How many?')} soon.\n`;
const answer = comment(`Mia${visitorMarks[0]}`, 'Twenty.');
const base = `${line}## Budget\n\n#work`;
const expected = `## ${answer}Budget\n\n#work`;

const endOfThread = line.indexOf(' soon');
const reply = { from: endOfThread, to: endOfThread, insert: answer };
const deletion = { from: 0, to: line.length, insert: '' };

describe('a reply that races with the deletion of its line leaves the next heading intact', () => {
  it.each([
    ['replies', reply, deletion],
    ['deletes', deletion, reply],
  ])('if an editor %s just after a script on its laptop', async (_action, ofEditor, ofScript) => {
    const { office, time, ana } = await setUpSharedTag();
    const note = await office.createNote(base);
    const window = await time.finish(ana.open(note));
    const edited = ana.call('notes.edit', { note, splices: [ofScript] });
    window.replace(ofEditor);
    await time.finish(edited);
    await office.gather();
    expect(window.text).toBe(expected);
  });

  describe.each(['resume', 'reconnect'] as const)('if a page must %s after', (ending) => {
    it.each([
      ['a reviewer has replied', 'suggest', reply, deletion],
      ['a writer has replied', 'write', reply, deletion],
      ['a writer has deleted the line', 'write', deletion, reply],
    ] as const)('%s', async (_action, access, ofVisitor, ofMember) => {
      const { office, time, bo, mia, call } = await setUpSharedTag(access);
      const note = await office.createNote(base);
      await time.pass(5_000);
      const page = new VisitorPage(mia, note);
      await time.finish(page.window.session.open());
      page.stall();
      page.window.replace(ofVisitor);
      await call(bo, 'notes.edit', { note, splices: [ofMember] });
      await time.pass(1_000);
      page[ending]();
      await time.pass(1_000);
      expect(await office.gather()).toContainEqual({ note, title: 'Plan', text: expected });
      expect(page.window.text).toBe(expected);
    });
  });
});

it.each(['resume', 'reconnect'] as const)(
  "a reviewer's late comment follows its moved line if the page must %s",
  async (ending) => {
    const { office, time, bo, mia, call } = await setUpSharedTag('suggest');
    const note = await office.createNote('- chairs\n- tea\n- soup\n\n#work');
    await time.pass(5_000);
    const page = new VisitorPage(mia, note);
    await time.finish(page.window.session.open());
    page.stall();
    page.window.update([page.window.state.update({ changes: threadSplices(2, 'chairs', 'k3f9x2', answer) })]);
    page.window.session.send();
    const splices = [
      { from: 0, to: 9, insert: '' },
      { from: 22, to: 22, insert: '- chairs\n' },
    ];
    await call(bo, 'notes.edit', { note, splices });
    await time.pass(1_000);
    page[ending]();
    await time.pass(1_000);
    expect(await office.gather()).toContainEqual({
      note,
      title: 'Plan',
      text: `- tea\n- soup\n- {==chairs==}${answer}\n\n#work`,
    });
  },
);
