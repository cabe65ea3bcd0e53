import { describe, expect, it } from 'vitest';
import type { Splice } from '../../../../src/notes/text/splices.ts';
import { note } from '../../../notes/support/commands.ts';
import { Office } from '../support/office.ts';

/** Ana's edit is in her outbox. She applies Bo's, and crashes before her next outbox write. */
function textAfterCrash(ofAna: Splice, ofBo: Splice): string | null {
  const office = new Office({ laptops: 3, text: 'Bring 10 cups.' });
  office.arrange('ABC');
  office.wait(2_000);
  const ana = office.laptop('A');
  const bo = office.laptop('B');
  ana.edit(note, ofAna);
  bo.edit(note, ofBo);
  for (const laptop of [ana, bo]) while (laptop.stepDisk());
  const outbox = new Map(ana.outbox);
  ana.proposals = [];
  office.log.push({ command: bo.proposals.shift()!.command, member: 'B' });
  while (ana.stepLog());
  ana.saveCommitIndex();
  office.crash(ana, outbox);
  office.wait(15_000);
  return bo.text(note);
}

describe('A saved edit that is behind the log after a crash', () => {
  it('becomes a conflict if it replaces the same word', () => {
    const text = textAfterCrash({ from: 6, to: 8, insert: '24' }, { from: 6, to: 8, insert: '35' });
    expect(text).toMatch(/^Bring 35 cups\.\n> .*\n> Bring 24 cups\.\n$/);
  });

  it('is rebased if it adds another word', () => {
    expect(textAfterCrash({ from: 5, to: 5, insert: ' us' }, { from: 13, to: 13, insert: ' now' })).toBe(
      'Bring us 10 cups now.',
    );
  });
});
