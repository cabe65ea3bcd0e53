import { history, isolateHistory } from '@codemirror/commands';
import { EditorState, type ChangeSpec } from '@codemirror/state';
import { expect, it } from 'vitest';
import { confirmLocalEdit, receive, synchronization } from '../../../renderer/editor/synchronization.ts';
import { undoOnce } from '../../../renderer/editor/undo-once.ts';

type Step = 'undo' | readonly ['types' | 'gets', ChangeSpec];

function after(...steps: readonly Step[]): string {
  let state = EditorState.create({
    doc: 'Bread\nSoup of the day\nSalt\n',
    extensions: [history(), synchronization(0)],
  });
  for (const step of steps) {
    if (step === 'undo') undoOnce({ state, dispatch: (transaction) => ({ state } = transaction) });
    else if (step[0] === 'gets') ({ state } = receive(state, { changes: state.changes(step[1]), continues: false }));
    else
      ({ state } = confirmLocalEdit(state.update({ changes: step[1], annotations: isolateHistory.of('full') }).state));
  }
  return state.doc.toString();
}

const whole = 'Bread\nSoup of the day\nSalt\n';
const deletion: Step = ['types', { from: 6, to: 22 }];
const restoration: Step = ['gets', { from: 6, insert: 'Soup of the day\n' }];

it('undo does not duplicate text that someone else has restored or pasted', () => {
  expect(after(deletion, restoration, 'undo')).toBe(whole);
  expect(after(deletion, ['gets', { from: 5, insert: '\nSoup of the day' }], 'undo')).toBe(whole);
  const overwritten: Step = ['types', { from: 0, to: whole.length, insert: 'x' }];
  expect(after(overwritten, ['gets', { from: 0, to: 1, insert: whole }], 'undo')).toBe(whole);
  expect(after(overwritten, ['gets', { from: 1, insert: whole }], 'undo')).toBe(whole);
});

it('undo keeps what others have written in the restored text', () => {
  const changed: Step = ['gets', { from: 18, to: 21, insert: 'week' }];
  expect(after(deletion, restoration, changed, 'undo')).toBe('Bread\nSoup of the week\nSalt\n');
});

it('an undo that has nothing to restore still consumes its step, leaving the earlier edit for the next undo', () => {
  const earlier: Step = ['types', { from: whole.length, insert: 'Tea\n' }];
  expect(after(earlier, deletion, restoration, 'undo')).toBe(`${whole}Tea\n`);
  expect(after(earlier, deletion, restoration, 'undo', 'undo')).toBe(whole);
});

it('undo brings the text back if the other copy is elsewhere, or is gone again', () => {
  expect(after(deletion, ['gets', { from: 0, insert: 'Soup of the day\n' }], 'undo')).toBe(`Soup of the day\n${whole}`);
  expect(after(deletion, restoration, ['gets', { from: 6, to: 22 }], 'undo')).toBe(whole);
});
