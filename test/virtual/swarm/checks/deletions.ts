/** Checks that nobody's writing is deleted or erased without their being told. */
import type { Item } from '../model/ledger.ts';
import { partsOf } from '../model/member-state.ts';
import { shortNoteId } from '../model/words.ts';
import type { World } from '../model/world.ts';
import { describeItem, type Outcome } from './outcome.ts';

/** Must run before `checkText`, because it marks the words that an erasure was allowed to destroy. */
export async function checkDeletions(world: World, { bin, binned, reader }: Outcome): Promise<void> {
  const { ledger } = world;
  const state = partsOf(reader).notes;
  for (const laptop of world.group.filter((each) => !ledger.departures.has(each))) {
    const { self } = laptop.member;
    const { lines } = (await laptop.call('inbox.list', {})).deletions;
    const listed = lines.flatMap((line) => ('note' in line ? line.note : line.notes));
    const isTold = (note: string): boolean => listed.includes(note) || ledger.dismissals.has(`${laptop.name} ${note}`);
    const isOwnIn = (note: string) => (item: Item) => item.written.by === laptop && item.written.note === note;

    for (const { note, text } of binned) {
      const item = ledger.itemsOf(text).find(isOwnIn(note));
      const isOwnDeletion = bin.some((line) => line.note === note && line.deletedByMember === self);
      if (item !== undefined && !isOwnDeletion && !isTold(note)) world.fail('deleted untold', describeItem(item));
    }
    for (const { attempt, text } of ledger.purges) {
      const { note } = attempt;
      const item = ledger.itemsOf(text).find(isOwnIn(note));
      const hasErasedIt = ledger.erasures.some((each) => each.note === note && each.by === laptop);
      if (item !== undefined && state.isPurged(note) && ledger.isBinding(attempt) && !hasErasedIt && !isTold(note))
        world.fail('erased untold', describeItem(item));
    }
    const stale = listed.find((note) => !state.isDeleted(note));
    if (stale !== undefined) world.fail('inbox lists a living note', `${shortNoteId(stale)} for ${laptop.name}`);
  }
  // "Erase now" also takes words that its user had not seen, but only those of people who are told.
  for (const item of ledger.items.values()) {
    const { by, note } = item.written;
    const erased = ledger.erasures.filter(
      (each) => each.isForced && ledger.originalOf(each.note) === ledger.originalOf(note),
    );
    const id = world.ids.get(by) ?? '';
    if (erased.some((each) => state.tombstone(each.note).erasure?.authors.includes(id))) item.mayBeGone = true;
  }
}
