import type { LogLine } from '../../../src/api/contract.ts';
import type { Messages } from '../../i18n/en/index.ts';
import type { MembershipChangeView, DepartureView } from '../../client/membership-change-view.ts';
import { readableSides } from '../../../src/markdown/readable-comments.ts';

/** Describes a log entry in a sentence. */
export function logSentence(t: Messages, { what, term }: Pick<LogLine, 'what' | 'term'>): string {
  switch (what.type) {
    case 'no-op':
      return t.log.noOp(term);
    case 'configuration':
      return configurationSentence(t, what);
    case 'create-note':
      return t.log.createNote(what.title);
    case 'rename-note':
      return t.log.renameNote(what.title);
    case 'pin-note':
      return t.log.pinNote(what.title, what.pinned);
    case 'delete-note':
      return t.log.deleteNote(what.title);
    case 'restore-note':
      return t.returnedNotes.restoreEntry(what.title);
    case 'begin-revision':
      return t.history.logEntry(what.title);
    case 'merge-note':
      return t.history.mergeEntry(what.title);
    case 'add-history':
      return t.history.addedEntry(what.title);
    case 'settle-doubt':
      return t.warnings.logEntry(what.title);
    case 'record-threads':
      return t.comments.closed.logEntry(what.title);
    case 'withhold-lines':
      return t.access.withheld.logEntry(what.title);
    case 'update-links':
      return t.organizing.linksEntry(what.title);
    case 'spare-note':
      return t.returnedNotes.spareEntry(what.title);
    case 'empty-bin':
      return t.returnedNotes.emptyBinEntry;
    case 'edit-note':
      return t.log.editNote(what.title, oneLine(insertedText(what)), what.deletedLength);
    case 'set-register':
      return isOwnRegister(what.name) ? t.log.ownRegister : t.log.setRegister(what.name, what.bytes);
    case 'compare-and-set-register':
      return isOwnRegister(what.name) ? t.log.ownRegister : t.log.compareAndSetRegister(what.name, what.bytes);
    case 'invites':
      return t.log.invites;
    case 'introduce-member':
      return t.log.introduceMember(what.memberName);
    case 'name-cluster':
      return t.log.nameCluster(what.name);
    case 'raise-feature-level':
      return t.log.raiseFeatureLevel(what.level);
    case 'digest-mark':
      return t.log.digestMark;
    case 'digest-report':
      return t.log.digestReport(what.mark, what.digest.slice(0, shownDigits));
    case 'withdrawn':
      return t.log.withdrawn;
    case 'unknown':
      return t.log.unknown(what.bytes);
    default:
      return unreachable(what);
  }
}

/** Returns what an edit inserts, without the markup of comments and suggestions. */
export function insertedText(edit: Extract<LogLine['what'], { type: 'edit-note' }>): string {
  if (edit.suggestion === undefined) return edit.withoutMarkup ?? edit.inserted;
  return readableSides(edit.suggestion).join(' → ').replace(/\s+/g, ' ');
}

/** Returns the sentence, with an explanation if the entry is a joint configuration. */
export function logTooltip(t: Messages, line: Pick<LogLine, 'what' | 'term'>): string {
  const isJoint = line.what.type === 'configuration' && line.what.joint !== null;
  return isJoint ? `${logSentence(t, line)}\n${t.log.jointHint}` : logSentence(t, line);
}

/** Groups changes of the same kind. A leaving voter keeps its vote until the joint configuration ends. */
function configurationSentence(
  t: Messages,
  { changes, joint }: Extract<LogLine['what'], { type: 'configuration' }>,
): string {
  const names = new Map<MembershipChangeView, string[]>();
  for (const { change, because, memberName } of changes) {
    const shown = because ?? change;
    names.set(shown, [...(names.get(shown) ?? []), memberName]);
  }
  const parts = [...names].map(([change, who]) =>
    joint === 'begins' && isDeparture(change) ? t.log.intended(change, who) : t.log.configuration(change, who),
  );
  const sentence = t.log.also(parts);
  if (joint === null) return sentence;
  return joint === 'begins' ? t.log.jointBegins(sentence) : t.log.jointEnds(sentence);
}

/** Only scripts write other registers. */
const isOwnRegister = (name: string): boolean => name.startsWith('raftpad/');

function isDeparture(change: MembershipChangeView): change is DepartureView {
  return change === 'demote' || change === 'remove' || change === 'resting' || change === 'silent';
}

/** Shows line breaks as symbols, so that an entry fits on one row. */
function oneLine(text: string): string {
  const shown = text.replace(/\n/g, '⏎');
  return shown.length > shownLength ? `${shown.slice(0, shownLength)}…` : shown;
}

const shownLength = 120;
/** Enough of a digest to tell two apart by eye. */
const shownDigits = 8;

function unreachable(value: never): never {
  throw new Error(`not a log line: ${JSON.stringify(value)}`);
}
