import { expect, it } from 'vitest';
import { walkRevisions } from '../../../src/notes/revisions/versions.ts';
import { lineAuthors } from '../../../src/notes/stamps/line-authors.ts';
import type { NotesState } from '../../../src/notes/state/state-machine.ts';
import { restoreState } from '../../../src/notes/state/state-restorer.ts';
import { parseAuthorId } from '../../../src/notes/text/author-ids.ts';
import { limits, type EditAuthor } from '../../../src/notes/types.ts';
import { machineWithNote, note, type Machine } from '../support/commands.ts';
import { snapshotOf } from '../support/snapshots.ts';

/** Ann's laptop adds a line to the start of the note. */
function addLine(machine: Machine, authors?: readonly EditAuthor[]): void {
  const { version: base, text } = machine.document(note)!;
  const changes = [[0, `line ${base}`, ''] as const, ...(text.length > 0 ? [text.length] : [])];
  const edit = { note, base, sequence: base + 1, changes, ...(authors && { authors }) };
  expect(machine.run({ type: 'edit-note', ...edit }).outcome.type).toBe('edited');
}

function visitorsIn(state: NotesState) {
  const past = state.find(note)!.past();
  const [newest] = walkRevisions(past);
  return {
    lastChange: state.summary(note)!.changedByVisitor,
    firstLine: lineAuthors(state.find(note)!.stamped()!, 0, 0)[0]!.by?.visitor,
    revision: newest!.revision.authors.map(({ editor }) => parseAuthorId(past.editors[editor]!).visitor),
  };
}

it('a snapshot keeps the name of a visitor', () => {
  const machine = machineWithNote();
  addLine(machine);
  addLine(machine, [{ visitor: 'Mia', at: 0 }]);
  const restored = restoreState(machine.capture().chunks());
  expect(visitorsIn(restored)).toEqual({ lastChange: 'Mia', firstLine: 'Mia', revision: [undefined, 'Mia'] });
  expect(snapshotOf(restored).equals(snapshotOf(machine))).toBe(true);
});

it.each([
  ['at feature level 3', 3, [{ visitor: 'Mia', at: 0 }]],
  ['with a line break', 4, [{ visitor: 'Mia\nBo', at: 0 }]],
  ['that is too long', 4, [{ visitor: 'M'.repeat(limits.visitorNameLength + 1), at: 0 }]],
  ['at a negative position', 4, [{ visitor: 'Mia', at: -1 }]],
])('a visitor name %s is ignored, but the edit is still applied', (_, level, authors) => {
  const named = machineWithNote('Plan', level);
  const plain = machineWithNote('Plan', level);
  addLine(named, authors);
  addLine(plain);
  expect(snapshotOf(named).equals(snapshotOf(plain))).toBe(true);
});

it('visitors who keep changing names cannot exhaust the editor limit, and are never mistaken for their host', () => {
  const machine = machineWithNote();
  for (let count = 0; count < limits.editors; count += 1) addLine(machine, [{ visitor: `Mia ${count}`, at: 0 }]);
  const { firstLine, revision } = visitorsIn(machine);
  expect([firstLine, revision.at(-1), revision.includes(undefined)]).toEqual(['Mia 999', '?', false]);
  expect(machine.run({ type: 'pin-note', note, pinned: true, sequence: 1 }, 'bo').outcome.type).toBe('applied');
});
