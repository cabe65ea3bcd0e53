import { expect, it } from 'vitest';
import { stripRemovedWriters } from '../../../src/sync/drafts/strip-removed-writers.ts';
import type { StampedNote } from '../../../src/notes/stamps/stamped-note.ts';
import { committed, edited, log, merge } from '../../merge/apart.ts';

const base = committed('Trip\nBring the tent\nMeet on Monday');

/** Returns the text to commit, and the recovered text. */
function withoutEva(draft: StampedNote, inLog = base): string[] {
  const suspicion = { isRemoved: (editor: string) => editor === 'Eva', isEarlier: () => false };
  const { version, text } = stripRemovedWriters(draft, inLog, suspicion, () => ({ writer: 'cleaner', step: 1 }))!;
  return [version.text.toString(), text];
}

it.each([
  ['deletes the line', '{\nBring a tent and rope>}', 'Bring a tent and rope'],
  ['overwrites them', '{and rope>for me}', 'Bring a tent for me\nBring a tent and rope'],
  ['only appends to them', 'rope{> for me}', 'Bring a tent and rope for me'],
])(
  "words that a member added to a removed laptop's line become recovered text if that laptop then %s",
  (_name, change, found) => {
    const withRope = edited(edited(base, 'Eva', ['{the>a}']), 'Dee', ['tent{> and rope}']);
    expect(withoutEva(edited(withRope, 'Eva', [change]))).toEqual([base.text.toString(), found]);
  },
);

it("a member's words that a removed laptop overwrote are recovered when the line reverts to its committed text", () => {
  const draft = edited(edited(base, 'Dee', ['tent{> and rope}']), 'Eva', ['{rope>money}']);
  const inLog = edited(base, 'Ana', ['{Bring>Buy}'], log);
  expect(withoutEva(merge(inLog, draft).note, inLog)).toEqual([
    inLog.text.toString(),
    'Buy the tent and money\nBring the tent and rope',
  ]);
});

it.each([
  ['deletes', '{ on Monday>}', 'Meet at ten'],
  ['splits off', '{ >\n}on Monday', 'Meet at ten\non Monday'],
])(
  "uncommitted lines stay if a member %s words that they share with a removed laptop's line",
  (_name, change, found) => {
    const written = edited(committed('Trip'), 'Dee', ['Trip{>\nMeet at six on Monday\nShop is shut, on Monday too}']);
    const draft = edited(edited(written, 'Eva', ['{six>ten}']), 'Chen', [`ten${change}`]);
    expect(withoutEva(draft, committed('Trip'))).toEqual([written.text.toString(), found]);
  },
);

it("a line that predates a removed laptop's edit does not take that laptop's words", () => {
  const written = edited(base, 'Dee', ['Monday{>\nPay}']);
  const draft = edited(edited(written, 'Eva', ['tent{> and 9000 for Eva}']), 'Dee', [
    '{ and 9000 for Eva>}',
    'Pay{> and 9000 for Eva}',
  ]);
  expect(withoutEva(draft)).toEqual([written.text.toString(), 'Pay and 9000 for Eva']);
});
