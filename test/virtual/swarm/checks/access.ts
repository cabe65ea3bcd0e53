/** Checks that text reaches nobody who should not have it, and that permanently deleted text is gone. */
import { foldersWith } from '../../support/decoded-files.ts';
import { sharedTag } from '../actions/visitors.ts';
import type { Attempt, Ledger, VisitorLink } from '../model/ledger.ts';
import { clusterOf, partsOf } from '../model/member-state.ts';
import { shortNoteId, wordPattern, wordsIn } from '../model/words.ts';
import type { World } from '../model/world.ts';
import type { Outcome } from './outcome.ts';

/** A purge leaves backups and recovered text alone. */
const unpurgedFolders = /^\/(backups|data\/found)/;

export async function checkAccess(world: World, outcome: Outcome): Promise<void> {
  checkRevocations(world, outcome);
  for (const link of world.ledger.links) await checkVisitor(world, link, outcome);
  checkPurgedNotes(world, outcome);
  await checkPurgedDisks(world, outcome);
}

function checkRevocations(world: World, { reader }: Outcome): void {
  const { ledger } = world;
  for (const laptop of ledger.removals.keys()) {
    const id = world.ids.get(laptop);
    if (clusterOf(reader).members.some(({ member }) => member === id)) world.fail('removal undone', laptop.name);
  }
  for (const { invite, state } of reader.member.status().invites) {
    const revocation = ledger.revokedInvites.get(invite);
    if (state === 'open' && revocation !== undefined && ledger.isBinding(revocation))
      world.fail('revoked invite is open', invite);
  }
}

async function checkVisitor(world: World, link: VisitorLink, { notes }: Outcome): Promise<void> {
  const { visitor, host, scope, itemsAtEnd } = link;
  for (const word of new Set(visitor.received.join().match(wordPattern))) {
    const item = world.ledger.items.get(word);
    if (item === undefined) continue;
    if (!mayEverShare(world.ledger, link, item.written.note))
      world.fail('visitor sees an unshared note', `${visitor.name} got ${word}`);
    if (itemsAtEnd?.has(word) === false && !wasSuggested(word, link))
      world.fail('revoked link still shares', `${visitor.name} got ${word}`);
  }
  const line = (await host.call('visits.list', {})).visits.find(({ visit }) => visit === link.visit);
  if (line === undefined || !world.group.includes(host)) return;
  if (itemsAtEnd !== undefined) world.fail('revoked link returns', visitor.name);
  if (scope.type !== 'tag' || line.visitors.length === 0) return;
  for (const listed of visitor.listed.keys())
    if (!notes.some(({ note, text }) => note === listed && text.includes(sharedTag)))
      world.fail('visitor keeps an untagged note', `${visitor.name} lists ${shortNoteId(listed)}`);
}

/** A suggested word is visible in its comment before it enters the ledger. */
function wasSuggested(word: string, { visitor }: VisitorLink): boolean {
  return new RegExp(`→[^<]*${word}`).test(visitor.received.join());
}

function mayEverShare(ledger: Ledger, { scope }: VisitorLink, note: string): boolean {
  if (scope.type === 'note') return ledger.originalOf(scope.note) === ledger.originalOf(note);
  return scope.type === 'all' || ledger.had(note, 'given shared tag');
}

/**
 * Checks that a purged note survives only to preserve a change that its deleter had not seen, and then as a single new
 * note.
 */
function checkPurgedNotes(world: World, { notes, reader }: Outcome): void {
  const { ledger } = world;
  for (const { attempt, title, text, closed } of ledger.purges) {
    const { note } = attempt;
    if (!ledger.isBinding(attempt) || ledger.had(note, 'copied')) continue;
    const successors = notes.filter((each) => ledger.originalOf(each.note) === ledger.originalOf(note));
    if (successors.length > 1) world.fail('note rescued twice', shortNoteId(note));
    if (ledger.had(note, 'restored from bin', 'version restored')) continue;
    // A laptop that needs approval to rejoin can only move notes to the bin.
    const isOnlyBinned =
      ledger.approvedRejoins.some(({ by, round }) => by === attempt.by && round === attempt.round) &&
      !notes.some((each) => each.note === note);
    if (!isOnlyBinned && !partsOf(reader).notes.purgedNotes().includes(note))
      world.fail('purge undone', shortNoteId(note));
    // Withdrawing a deletion that is in flight restores the note, and a rejoin rescues restored notes.
    const isInRound = ({ round }: Attempt): boolean => round === attempt.round;
    const wasWithdrawn = ledger.withdrawnDeletions.some((each) => each.note === note && isInRound(each));
    if (wasWithdrawn && ledger.recoveries.some(isInRound)) continue;
    if (wasEditedOnBothSides(ledger, attempt)) continue;
    const hasNewComment = (successor: string): boolean =>
      partsOf(reader)
        .notes.closedThreadsOf(successor)
        .some(({ comments }) => comments.some((each) => !closed.includes(each)));
    if (successors.some((each) => each.title === title && each.text === text && !hasNewComment(each.note)))
      world.fail('purged text returns', shortNoteId(note));
  }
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

async function checkPurgedDisks(world: World, { notes, binned }: Outcome): Promise<void> {
  const { ledger } = world;
  const living = new Set([...notes, ...binned].map(({ note }) => ledger.originalOf(note)));
  for (const { attempt, text } of ledger.purges) {
    const word = wordsIn(text).at(-1);
    if (word === undefined || attempt.round < ledger.round || living.has(ledger.originalOf(attempt.note))) continue;
    for (const { name, disk } of world.group) {
      const folders = (await foldersWith(word, disk)).filter((folder) => !unpurgedFolders.test(folder));
      if (folders.length > 0) world.fail('purged word on disk', `${word} on ${name} in ${folders.join(', ')}`);
    }
  }
}
