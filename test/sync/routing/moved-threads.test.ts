import { describe, expect, it } from 'vitest';
import { stampedLinesOf } from '../../../src/notes/stamps/stamped-note.ts';
import { comment } from '../../markdown/review/support/reports.ts';
import { note } from '../../notes/support/commands.ts';
import { Office } from './support/office.ts';
import type { TestLaptop } from './support/test-laptop.ts';

const thread = comment('c', 'Do we need this?');
const head = '| item | count |\n| - | - |';
const text = `${head}\n| tents | 2 |\n| rope | 5${thread} |`;

function replace(laptop: TestLaptop, old: string, insert: string): void {
  const from = laptop.text(note)!.indexOf(old);
  laptop.edit(note, { from, to: from + old.length, insert });
}

function lastLineId(laptop: TestLaptop): number {
  return stampedLinesOf(laptop.session(note).draft?.version ?? laptop.notes.find(note)!.stamped()!).at(-1)!.id;
}

describe.each([
  ['the log', 'ABC'],
  ['a shared draft', 'AB'],
  ['a private draft', 'B'],
])('an edit in %s that deletes a row and leaves its thread on the row above', (_name, room) => {
  function afterDeletion(featureLevel: number) {
    const office = new Office({ laptops: 5, text, featureLevel });
    const bo = office.laptop('B');
    const [tents, rope] = stampedLinesOf(bo.notes.find(note)!.stamped()!, 2, 4).map(({ id }) => id);
    office.arrange(room);
    office.wait(5_000);
    replace(bo, ' |\n| rope | 5', '');
    office.wait(5_000);
    return { office, ids: { tents, rope } };
  }

  it.each([
    ['deletion', '\n| tents | 2 |', '', head],
    ['change', 'tents', 'big tents', `${head}\n| big tents | 2 |`],
  ])('merges with a concurrent %s of the row above', (_change, old, insert, expected) => {
    const { office } = afterDeletion(6);
    replace(office.laptop('E'), old, insert);
    office.wait(5_000);
    office.arrange('ABCDE');
    office.wait(10_000);
    const merged = office.laptop('A').notes.note(note)!.text;
    expect(merged.replace(thread, '')).toBe(expected);
    expect(merged).toContain(thread);
  });

  it.each([
    [5, 'tents'],
    [6, 'tents'],
  ] as const)('at level %i keeps the ID of “%s” on every laptop, even after a restart', (level, row) => {
    const { office, ids } = afterDeletion(level);
    for (const laptop of Array.from(room, (name) => office.laptop(name))) {
      expect(lastLineId(laptop)).toBe(ids[row]);
      office.crash(laptop);
      office.wait(5_000);
      expect(lastLineId(laptop)).toBe(ids[row]);
    }
  });
});
