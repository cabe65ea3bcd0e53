import { expect, it, vi } from 'vitest';
import { Hasher } from '../../../src/notes/encoding/hash128.ts';
import { NotesState } from '../../../src/notes/state/state-machine.ts';
import { runToCompletion } from '../../../src/notes/text/run-to-completion.ts';

it('several pending digests share their work, hashing each version of a note only once', () => {
  const state = new NotesState();
  const note = '1'.repeat(32);
  state.apply({ type: 'create-note', note, title: 'Camp' }, { index: 1, member: 'Ana' });
  const captures = [state.captureDigest(), state.captureDigest()];
  state.apply({ type: 'edit-note', note, base: 0, sequence: 1, changes: [[0, 'Tents']] }, { index: 2, member: 'Ana' });
  captures.push(state.captureDigest(), state.captureDigest());

  using hashText = vi.spyOn(Hasher.prototype, 'text');
  const digests = captures.map((capture) => runToCompletion(capture.steps()));
  const before = digests[0];
  const after = state.digest();
  expect(digests).toEqual([before, before, after, after]);
  expect(after).not.toBe(before);
  expect(hashText.mock.calls.filter(([text]) => text === note)).toHaveLength(2);
});
