import { expect, it } from 'vitest';
import { decodeDraft, encodeDraft } from '../../../src/notes/stamps/encoding.ts';
import { stampedLinesOf } from '../../../src/notes/stamps/stamped-note.ts';
import { mergeCommands } from '../../../src/notes/state/merge-commands.ts';
import { restoreState } from '../../../src/notes/state/state-restorer.ts';
import { note, otherNote } from '../../notes/support/commands.ts';
import { Office } from './support/office.ts';

/** Returns a group at feature level 2 in which Bo has written a line while offline. */
function groupWithDraft() {
  const office = new Office({ laptops: 3, text: 'Bring tea\nMeet at nine', featureLevel: 2 });
  const ana = office.laptop('A');
  const bo = office.laptop('B');
  const meet = (room: string): void => {
    office.arrange(room);
    office.wait(8_000);
  };
  const raiseLevel = (): void => {
    for (const member of office.names) {
      const command = { type: 'introduce-member', member, name: member, addresses: [], featureLevel: 3 } as const;
      office.log.push({ command, member });
    }
    office.log.push({ command: { type: 'raise-feature-level', level: 3 }, member: 'A' });
    office.drain();
  };
  meet('AC');
  bo.edit(note, { from: 6, to: 9, insert: 'milk' });
  office.drain();
  return { ana, bo, meet, raiseLevel };
}

it('a level 2 draft merges after the level has risen, and the log vouches for its line', () => {
  const { ana, meet, raiseLevel } = groupWithDraft();
  raiseLevel();
  ana.edit(note, { from: 18, to: 22, insert: 'ten' });
  meet('ABC');
  const committed = ana.notes.find(note)!.stamped()!;
  expect(committed.text.toString()).toBe('Bring milk\nMeet at ten');
  expect(stampedLinesOf(committed).map(({ stamp }) => stamp.logged?.writer)).toEqual([ana.notes.logWriter, undefined]);
  expect(stampedLinesOf(decodeDraft(encodeDraft(committed))!)).toEqual(stampedLinesOf(committed));
  const restored = restoreState(ana.notes.capture().chunks());
  expect([restored.digest(), stampedLinesOf(restored.find(note)!.stamped()!)]).toEqual([
    ana.notes.digest(),
    stampedLinesOf(committed),
  ]);
});

it.each([
  ['in its own format', 2],
  ['that claims the earlier format', 1],
])('level 2 rejects a level 3 delta %s, as release 0.3 does', (_name, format) => {
  const later = groupWithDraft();
  later.raiseLevel();
  later.meet('ABC');
  const parts = mergeCommands(otherNote, later.ana.notes.find(note)!.stamped()!, null, {
    onlyIfCovers: false,
    atMs: 1,
  });
  parts[0]!.data[0] = format;
  const { notes } = groupWithDraft().ana;
  const outcomes = parts.map((part, i) => notes.apply(part, { index: 100 + i, member: 'A' }).outcome);
  expect(outcomes.at(-1)).toEqual({ type: 'no-effect', reason: 'bad-change' });
});

it.each([
  [3, 1],
  [4, 1],
])(
  'after an update from level %i, an uncertain merge notifies both authors, and the log stores %i merge warnings',
  (featureLevel, warnings) => {
    const office = new Office({ laptops: 3, text: '- [ ] Book the bus', featureLevel });
    const ana = office.laptop('A');
    const bo = office.laptop('B');
    office.arrange('AC');
    office.wait(8_000);
    ana.edit(note, { from: 3, to: 4, insert: 'x' });
    bo.edit(note, { from: 6, to: 10, insert: 'Cancel' });
    office.wait(8_000);
    office.arrange('ABC');
    office.wait(8_000);
    expect(ana.notes.note(note)?.text).toBe('- [x] Cancel the bus');
    for (const { notices } of [ana, bo]) expect(notices).toMatchObject([{ type: 'merged', warningAt: 0 }]);
    expect(ana.notes.find(note)?.warnings ?? []).toHaveLength(warnings);
  },
);
