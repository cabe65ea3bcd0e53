import { describe, expect, it } from 'vitest';
import { savedSession } from '../../../src/sync/session/outbox-records.ts';
import { unsentText } from '../../../src/sync/session/saved-session.ts';
import { note } from '../../notes/support/commands.ts';
import { Office } from './support/office.ts';
import type { TestLaptop } from './support/test-laptop.ts';

/** Returns an office in which laptop A has typed `!` and just seen it committed. */
function afterCommit(seed = 1): { office: Office; a: TestLaptop } {
  const office = new Office({ laptops: 3, text: 'Tents', seed });
  office.arrange('ABC');
  office.wait(5_000);
  const a = office.laptop('A');
  a.edit(note, { from: 5, to: 5, insert: '!' });
  office.drain();
  return { office, a };
}

const textInOutbox = ({ outbox }: TestLaptop): string | null => unsentText(savedSession(outbox, note));

describe('A committed edit', () => {
  it('leaves the outbox when the next edit is written', () => {
    const { a } = afterCommit();
    expect(a.local.waitingCount()).toBe(0);
    expect(textInOutbox(a)).toBe('!');
    a.edit(note, { from: 6, to: 6, insert: '?' });
    while (a.stepDisk());
    expect(textInOutbox(a)).toBe('?');
  });

  it('leaves the outbox after ten seconds if no edit follows', () => {
    const { office, a } = afterCommit();
    office.wait(10_000);
    expect(textInOutbox(a)).toBeNull();
  });

  it('leaves the outbox even if many other notes are opened', () => {
    const { office, a } = afterCommit();
    for (let count = 0; count < 100; count += 1) a.create(String(count).padStart(32, 'f'), 'Other');
    office.wait(10_000);
    expect(textInOutbox(a)).toBeNull();
  });

  // The seed decides whether the commit index reached the disk before the crash.
  it.each([1, 2, 3, 4, 5, 6])(
    'is applied exactly once after a crash, even if the laptop then works offline (seed %i)',
    (seed) => {
      const { office, a } = afterCommit(seed);
      office.arrange('BC');
      office.crash(a);
      office.wait(5_000);
      a.edit(note, { from: 6, to: 6, insert: '?' });
      office.wait(5_000);
      office.arrange('ABC');
      office.wait(10_000);
      expect(office.laptops.map((laptop) => laptop.text(note))).toEqual(['Tents!?', 'Tents!?', 'Tents!?']);
      expect(a.found).toEqual([]);
    },
  );
});
