/**
 * Checks that erased text stays erased. Every word and comment that an eraser saw is a secret from then on, until a person
 * adds it as a note again.
 */
import { foldersWith } from '../../support/decoded-files.ts';
import type { Attempt, Ledger } from '../model/ledger.ts';
import { partsOf } from '../model/member-state.ts';
import { itemsIn, shortNoteId, wordsIn } from '../model/words.ts';
import type { World } from '../model/world.ts';
import { wasNotErased, type Outcome } from './outcome.ts';

type Purge = Ledger['purges'][number];

/** A purge leaves backups and recovered text alone. */
const unpurgedFolders = /^\/(backups|data\/found)/;

export async function checkErasures(world: World, outcome: Outcome): Promise<void> {
  const { ledger } = world;
  for (const purge of ledger.purges.filter(({ attempt }) => ledger.isBinding(attempt))) {
    const secrets = itemsIn(purge.text + purge.closed.join('')).filter((key) => !ledger.addedItems.has(key));
    checkNotRepublished(world, outcome, purge, secrets);
    if (partsOf(outcome.reader).notes.isPurged(purge.attempt.note)) await checkDisks(world, purge, secrets);
    else checkSpared(world, outcome, purge);
  }
}

function checkNotRepublished(world: World, outcome: Outcome, { attempt }: Purge, secrets: readonly string[]): void {
  const { notes, binned, reader } = outcome;
  for (const { note, text } of [...notes, ...binned].filter((each) => each.note !== attempt.note)) {
    const closed = partsOf(reader).notes.find(note)?.closedThreads ?? [];
    const shared = itemsIn(text + closed.flatMap(({ comments }) => comments).join(''));
    const secret = shared.find((key) => secrets.includes(key));
    if (secret !== undefined) world.fail('erased word republished', `${secret} in ${shortNoteId(note)}`);
  }
}

async function checkDisks(world: World, { attempt, text }: Purge, secrets: readonly string[]): Promise<void> {
  const word = wordsIn(text).findLast((each) => secrets.includes(each));
  if (word === undefined || attempt.round < world.ledger.round) return;
  for (const { name, disk } of world.group) {
    const folders = (await foldersWith(word, disk)).filter((folder) => !unpurgedFolders.test(folder));
    if (folders.length > 0) world.fail('purged word on disk', `${word} on ${name} in ${folders.join(', ')}`);
  }
}

/** Only a rejoin may spare an erased note, only for work that the eraser had not seen, and the eraser must be told. */
function checkSpared(world: World, { notes, binned, reader }: Outcome, { attempt, title, text, closed }: Purge): void {
  const { ledger } = world;
  const { note } = attempt;
  const isInRound = ({ round }: Pick<Attempt, 'round'>): boolean => round === attempt.round;
  if (!ledger.recoveries.some(isInRound)) return world.fail('purge undone', shortNoteId(note));
  if (!wasNotErased(world, note)) return world.fail('spared untold', shortNoteId(note));
  // Withdrawing a deletion that is in flight restores the note too.
  const wasWithdrawn = ledger.withdrawnDeletions.some((each) => each.note === note && isInRound(each));
  if (wasWithdrawn || ledger.had(note, 'restored from bin', 'version restored')) return;
  // A laptop that needs approval to rejoin can only move notes to the bin.
  if (ledger.approvedRejoins.some((each) => each.by === attempt.by && isInRound(each))) return;
  if (wasEditedOnBothSides(ledger, attempt)) return;
  const state = partsOf(reader).notes;
  const hasNewComment = (state.find(note)?.closedThreads ?? []).some(({ comments }) =>
    comments.some((c) => !closed.includes(c)),
  );
  const isSameText = [...notes, ...binned].some((each) => each.note === note && each.text === text);
  if (isSameText && state.find(note)?.title === title && !hasNewComment)
    world.fail('erasure needlessly spared', shortNoteId(note));
}

/** Both sides of a recovery can make the same change, such as adding a tag. A purge leaves no text to compare it with. */
function wasEditedOnBothSides(ledger: Ledger, { note, round }: Attempt): boolean {
  const edits = ledger.assignmentsTo(note, 'exists').filter(({ value }) => value === true);
  return ledger.recoveries.some((recovery) => {
    const since = edits.filter(({ attempt }) => attempt.round === round && attempt.atMs > recovery.atMs);
    const editors = new Set(since.map(({ attempt }) => attempt.by));
    return recovery.round === round && editors.has(recovery.by) && editors.size > 1;
  });
}
