import { EditorState } from '@codemirror/state';
import { expect, it } from 'vitest';
import { people, remoteCursorsOf, setRemoteCursors } from '../../../renderer/editor/people/people.ts';
import { receive, synchronization } from '../../../renderer/editor/synchronization.ts';

it("a writer's cursor moves with their new text, and other cursors stay put", () => {
  const cursor = (member: string, head: number) => ({ member, name: member, color: 0, anchor: head, head });
  let state = EditorState.create({ doc: 'one two', extensions: [synchronization(0), people] });
  ({ state } = state.update({ effects: setRemoteCursors.of([cursor('bo', 3), cursor('chen', 3), cursor('dee', 7)]) }));
  const changes = state.changes({ from: 3, insert: '!!' });
  ({ state } = receive(state, { changes, continues: true }, { by: 'bo' }));
  expect(remoteCursorsOf(state).map(({ head }) => head)).toEqual([5, 3, 9]);
});
