/**
 * Encodes state machine commands as log payloads, and decodes them. Each command carries the feature level of the
 * release that wrote it. Up to 0.8, it carried the lowest level that knew the command.
 *
 * Text must be well-formed Unicode, because lone surrogates do not survive encoding. The decoder only validates
 * structure. The state machine enforces its own limits, identically on every member.
 */
import { supportedFeatureLevel } from '../../notes/supported-level.ts';
import { maxWithheldLength, type WithheldLines } from '../../sync/routing/host.ts';
import { movedFlag } from '../../notes/state/bin.ts';
import { isThreadChanges } from '../../notes/state/closed-threads.ts';
import type { StagedPart } from '../../notes/state/staged-merges.ts';
import { validAuthors, type WithAuthors } from '../../notes/text/edit-authors.ts';
import { limits, type ChangeJson, type Command } from '../../notes/types.ts';
import { DecodeError, guardDecode, required, text, wholeNumber } from '../../wire/checks.ts';
import { raftpad } from '../../wire/generated/raftpad.js';

/** Commands that members use to compare their notes. They never change the notes. */
export type DigestCommand =
  /** Asks every member to report the digest of its notes at this point in the log. */
  | { readonly type: 'digest-mark' }
  /** `mark` is the mark's log index, and `digest` is 32 hexadecimal digits. */
  | { readonly type: 'digest-report'; readonly mark: number; readonly digest: string };

/** Everything that a command entry can carry. */
export type LogCommand = Command | DigestCommand | WithheldLines;

export function encodeCommand(command: LogCommand): Uint8Array {
  const body = raftpad.Command.encode(commandToWire(command));
  return raftpad.CommandEnvelope.encode({ featureLevel: supportedFeatureLevel, body });
}

/** Returns 0 if the payload is malformed. */
export function levelOf(payload: Uint8Array): number {
  try {
    return raftpad.CommandEnvelope.decode(payload).featureLevel ?? 0;
  } catch {
    return 0;
  }
}

/** Whether a command that carries this level migrates the notes to it. Earlier releases used `raise-feature-level`. */
export function isMigratingLevel(level: number): boolean {
  return level >= 8 && level <= supportedFeatureLevel;
}

/** Throws DecodeError unless the bytes are a command that migrates the notes, or one of `featureLevel` or below. */
export function decodeCommand(bytes: Uint8Array, featureLevel = supportedFeatureLevel): LogCommand {
  return guardDecode('command', () => {
    const envelope = raftpad.CommandEnvelope.decode(bytes);
    const needed = wholeNumber(envelope.featureLevel, 'command.featureLevel');
    const isKnown = isMigratingLevel(needed) || (needed > 0 && needed <= featureLevel);
    if (!isKnown) throw new DecodeError(`command needs feature level ${needed}`);
    return commandFromWire(raftpad.Command.decode(required(envelope.body, 'command.body'), { limits: countLimits }));
  });
}

const digestBytes = 16;
/** Decoding limits for strings and lists. They only bound memory use, and are far above what the state machine accepts. */
const shortText = 4_096;
const countLimits = {
  recordThreads: { closed: limits.closedThreads },
  editNote: { changes: 1_000_000, changes$: { replace: { insertedLines: 2_000_000 } }, authors: limits.editAuthors },
  introduceMember: { addresses: 1_024 },
  withholdLines: { names: 1_024 },
};

function commandToWire(command: LogCommand): raftpad.Command {
  switch (command.type) {
    case 'create-note':
      return { createNote: { note: command.note, title: command.title, ...timeToWire(command), ...dateMark(command) } };
    case 'rename-note':
      return {
        renameNote: {
          note: command.note,
          title: command.title,
          sequence: command.sequence,
          ...timeToWire(command),
        },
      };
    case 'delete-note':
      return {
        deleteNote: {
          note: command.note,
          base: command.base,
          sequence: command.sequence,
          ...timeToWire(command),
          ...movedFlag(command),
        },
      };
    case 'restore-note':
      return { restoreNote: { note: command.note, sequence: command.sequence, ...timeToWire(command) } };
    case 'pin-note':
      return { pinNote: { note: command.note, pinned: command.pinned, sequence: command.sequence } };
    case 'settle-doubt':
      return { settleDoubt: { note: command.note, doubt: command.doubt, sequence: command.sequence } };
    case 'record-threads': {
      const { note, sequence, threads } = command;
      const closed = threads.closed.map((thread) => ({ ...thread, comments: [...thread.comments] }));
      return { recordThreads: { note, sequence, closed, retracted: [...threads.retracted] } };
    }
    case 'begin-revision':
      return {
        beginRevision: {
          note: command.note,
          sequence: command.sequence,
          ...timeToWire(command),
          ...visitorMark(command),
        },
      };
    case 'erase-notes': {
      const { notes, upTo, tombstone } = command;
      const optional = { ...(upTo !== undefined && { upTo }), ...(tombstone && { tombstone }) };
      return { eraseNotes: { notes: [...notes], ...optional, ...timeToWire(command) } };
    }
    case 'spare-note':
      return { spareNote: { note: command.note, epoch: command.epoch, erasedBy: command.erasedBy } };
    case 'empty-bin':
      return { emptyBin: { upTo: command.upTo, ...onlyMark(command) } };
    case 'edit-note': {
      const { note, base, sequence, changes, continues } = command;
      const edit = { note, base, sequence, changes: changes.map(changePartToWire), ...timeToWire(command) };
      return {
        editNote: { ...edit, authors: authorsToWire(command), ...(continues && { continues }), ...guardMarks(command) },
      };
    }
    case 'merge-note': {
      const { note, delta, part, parts, data, onlyIfCovers } = command;
      return { mergeNote: { note, delta, part, parts, data, onlyIfCovers, ...timeToWire(command) } };
    }
    case 'add-history': {
      const { note, delta, part, parts, data } = command;
      return { addHistory: { note, delta, part, parts, data, ...timeToWire(command) } };
    }
    case 'update-links': {
      const { note, base, places, oldTitle, newTitle, target, titledIndex } = command;
      return { updateLinks: { note, base, places: [...places], oldTitle, newTitle, target, titledIndex } };
    }
    case 'set-register':
      return { setRegister: { name: command.name, value: command.value } };
    case 'compare-and-set-register': {
      const { name, expected, value } = command;
      return { compareAndSetRegister: expected === null ? { name, value } : { name, expected, value } };
    }
    case 'introduce-member': {
      const { member, name, label, addresses, featureLevel } = command;
      return {
        introduceMember: {
          member,
          name,
          ...(label !== undefined && { label }),
          addresses: [...addresses],
          featureLevel,
        },
      };
    }
    case 'raise-feature-level':
      return { raiseFeatureLevel: { level: command.level } };
    case 'name-cluster':
      return { nameCluster: { name: command.name } };
    case 'create-invite': {
      const { invite, publicKey, durationMs } = command;
      return { createInvite: { invite: Buffer.from(invite, 'hex'), publicKey, durationMs } };
    }
    case 'claim-invite':
      return { claimInvite: { invite: Buffer.from(command.invite, 'hex'), newcomer: command.newcomer } };
    case 'end-invite': {
      const { invite, how, carried } = command;
      return {
        endInvite: { invite: Buffer.from(invite, 'hex'), isExpired: how === 'expired', ...(carried && { carried }) },
      };
    }
    case 'reopen-invite':
      return { reopenInvite: { invite: Buffer.from(command.invite, 'hex') } };
    case 'withhold-lines': {
      const { note, title, names } = command;
      return { withholdLines: { note, title, names: [...names], text: command.text } };
    }
    case 'digest-mark':
      return { digestMark: {} };
    case 'digest-report':
      return { digestReport: { mark: command.mark, digest: Buffer.from(command.digest, 'hex') } };
    default:
      return command satisfies never;
  }
}

function commandFromWire(wire: raftpad.Command): LogCommand {
  if (wire.editNote) {
    const { note, base, sequence, changes, continues } = wire.editNote;
    return {
      type: 'edit-note',
      note: text(note, shortText, 'edit.note'),
      base: wholeNumber(base, 'edit.base'),
      sequence: wholeNumber(sequence, 'edit.sequence'),
      changes: changes.map(changePartFromWire),
      continues: continues ?? false,
      ...timeFromWire(wire.editNote),
      ...guardMarks(wire.editNote),
      ...authorsFromWire(wire.editNote.authors),
    };
  }
  if (wire.mergeNote)
    return { type: 'merge-note', ...partFromWire(wire.mergeNote), onlyIfCovers: wire.mergeNote.onlyIfCovers ?? false };
  if (wire.addHistory) return { type: 'add-history', ...partFromWire(wire.addHistory) };
  if (wire.updateLinks) return linksFromWire(wire.updateLinks);
  if (wire.createNote) return { type: 'create-note', ...titledNote(wire.createNote), ...dateMark(wire.createNote) };
  if (wire.renameNote) {
    return {
      type: 'rename-note',
      ...titledNote(wire.renameNote),
      sequence: wholeNumber(wire.renameNote.sequence, 'rename.sequence'),
    };
  }
  if (wire.deleteNote) {
    const { note, base, sequence } = wire.deleteNote;
    return {
      type: 'delete-note',
      note: text(note, shortText, 'note'),
      base: wholeNumber(base, 'delete.base'),
      sequence: wholeNumber(sequence, 'delete.sequence'),
      ...timeFromWire(wire.deleteNote),
      ...movedFlag(wire.deleteNote),
    };
  }
  if (wire.restoreNote)
    return { type: 'restore-note', ...numbered(wire.restoreNote), ...timeFromWire(wire.restoreNote) };
  if (wire.pinNote) return { type: 'pin-note', ...numbered(wire.pinNote), pinned: wire.pinNote.pinned ?? false };
  if (wire.settleDoubt)
    return { type: 'settle-doubt', ...numbered(wire.settleDoubt), doubt: wholeNumber(wire.settleDoubt.doubt, 'doubt') };
  if (wire.recordThreads) {
    const threads = { closed: wire.recordThreads.closed, retracted: wire.recordThreads.retracted };
    return {
      type: 'record-threads',
      ...numbered(wire.recordThreads),
      threads: required(isThreadChanges(threads) ? threads : undefined, 'threads'),
    };
  }
  if (wire.beginRevision)
    return {
      type: 'begin-revision',
      ...numbered(wire.beginRevision),
      ...timeFromWire(wire.beginRevision),
      ...visitorMark(wire.beginRevision),
    };
  if (wire.eraseNotes) return erasureFromWire(wire.eraseNotes);
  if (wire.spareNote) {
    const { note, epoch, erasedBy } = wire.spareNote;
    return {
      type: 'spare-note',
      note: text(note, shortText, 'spare.note'),
      epoch: wholeNumber(epoch, 'spare.epoch'),
      erasedBy: text(erasedBy, shortText, 'spare.erasedBy'),
    };
  }
  if (wire.emptyBin)
    return { type: 'empty-bin', upTo: wholeNumber(wire.emptyBin.upTo, 'upTo'), ...onlyMark(wire.emptyBin) };
  if (wire.setRegister) {
    const { name, value } = wire.setRegister;
    return {
      type: 'set-register',
      name: text(name, shortText, 'register.name'),
      value: required(value, 'register.value'),
    };
  }
  if (wire.compareAndSetRegister) {
    const { name, expected, value } = wire.compareAndSetRegister;
    return {
      type: 'compare-and-set-register',
      name: text(name, shortText, 'register.name'),
      expected: expected ?? null,
      value: required(value, 'register.value'),
    };
  }
  if (wire.introduceMember) {
    const { member, name, label, addresses, featureLevel } = wire.introduceMember;
    return {
      type: 'introduce-member',
      member: text(member, shortText, 'member'),
      name: text(name, shortText, 'member.name'),
      ...(label !== undefined && { label: text(label, shortText, 'member.label') }),
      addresses: addresses.map((address) => text(address, shortText, 'member.addresses')),
      featureLevel: wholeNumber(featureLevel, 'member.featureLevel'),
    };
  }
  if (wire.raiseFeatureLevel) {
    return { type: 'raise-feature-level', level: wholeNumber(wire.raiseFeatureLevel.level, 'level') };
  }
  if (wire.createInvite) {
    const { publicKey, durationMs } = wire.createInvite;
    return {
      type: 'create-invite',
      ...inviteIdFrom(wire.createInvite),
      publicKey: required(publicKey, 'invite.publicKey'),
      durationMs: wholeNumber(durationMs, 'invite.durationMs'),
    };
  }
  if (wire.claimInvite) {
    const newcomer = text(wire.claimInvite.newcomer, shortText, 'invite.newcomer');
    return { type: 'claim-invite', ...inviteIdFrom(wire.claimInvite), newcomer };
  }
  if (wire.endInvite) {
    const { carried } = wire.endInvite;
    return {
      type: 'end-invite',
      ...inviteIdFrom(wire.endInvite),
      how: wire.endInvite.isExpired === true ? 'expired' : 'revoked',
      ...(carried && {
        carried: {
          publicKey: required(carried.publicKey, 'invite.publicKey'),
          inviter: text(carried.inviter, shortText, 'invite.inviter'),
          durationMs: wholeNumber(carried.durationMs, 'invite.durationMs'),
        },
      }),
    };
  }
  if (wire.reopenInvite) return { type: 'reopen-invite', ...inviteIdFrom(wire.reopenInvite) };
  if (wire.withholdLines) return withheldFromWire(wire.withholdLines);
  if (wire.digestMark) return { type: 'digest-mark' };
  if (wire.digestReport) {
    const digest = required(wire.digestReport.digest, 'report.digest');
    if (digest.length !== digestBytes) throw new DecodeError('report.digest is of another length');
    return {
      type: 'digest-report',
      mark: wholeNumber(wire.digestReport.mark, 'report.mark'),
      digest: digest.toHex(),
    };
  }
  if (wire.nameCluster) return { type: 'name-cluster', name: text(wire.nameCluster.name, shortText, 'cluster.name') };
  throw new DecodeError('command is of an unknown kind');
}

function erasureFromWire(wire: raftpad.EraseNotes): Command {
  const { notes, upTo, tombstone } = wire;
  return {
    type: 'erase-notes',
    notes: notes.map((note) => text(note, shortText, 'erase.notes')),
    ...(upTo !== undefined && { upTo: wholeNumber(upTo, 'erase.upTo') }),
    ...(tombstone && { tombstone }),
    ...timeFromWire(wire),
  };
}

function partFromWire(wire: raftpad.AddHistory): StagedPart & { readonly atMs?: number } {
  return {
    note: text(wire.note, shortText, 'merge.note'),
    delta: wholeNumber(wire.delta, 'merge.delta'),
    part: wholeNumber(wire.part, 'merge.part'),
    parts: wholeNumber(wire.parts, 'merge.parts'),
    data: required(wire.data, 'merge.data'),
    ...timeFromWire(wire),
  };
}

function linksFromWire(wire: raftpad.UpdateLinks): Command {
  return {
    type: 'update-links',
    note: text(wire.note, shortText, 'links.note'),
    sequence: 0,
    base: wholeNumber(wire.base, 'links.base'),
    places: wire.places,
    oldTitle: text(wire.oldTitle, shortText, 'links.oldTitle'),
    newTitle: text(wire.newTitle, shortText, 'links.newTitle'),
    target: text(wire.target, shortText, 'links.target'),
    titledIndex: wholeNumber(wire.titledIndex, 'links.titledIndex'),
  };
}

function withheldFromWire(wire: raftpad.WithholdLines): WithheldLines {
  return {
    type: 'withhold-lines',
    note: text(wire.note, shortText, 'withheld.note'),
    title: text(wire.title, shortText, 'withheld.title'),
    names: wire.names.map((name) => text(name, shortText, 'withheld.names')),
    text: text(wire.text, maxWithheldLength, 'withheld.text'),
  };
}

function inviteIdFrom({ invite }: { readonly invite?: Uint8Array | undefined }): { readonly invite: string } {
  return { invite: required(invite, 'invite').toHex() };
}

function dateMark({ dated }: { readonly dated?: boolean }): { readonly dated?: true } {
  return dated === true ? { dated } : {};
}

function titledNote(wire: raftpad.CreateNote): {
  readonly note: string;
  readonly title: string;
  readonly atMs?: number;
} {
  return {
    note: text(wire.note, shortText, 'note'),
    title: text(wire.title, shortText, 'title'),
    ...timeFromWire(wire),
  };
}

function numbered({ note, sequence }: raftpad.RestoreNote): { readonly note: string; readonly sequence: number } {
  return { note: text(note, shortText, 'note'), sequence: wholeNumber(sequence, 'sequence') };
}

type EditGuard = 'afterBreak' | 'guardsWords';

function guardMarks({
  afterBreak,
  guardsWords,
}: Partial<Record<EditGuard, boolean>>): Partial<Record<EditGuard, true>> {
  return { ...(afterBreak === true && { afterBreak }), ...(guardsWords === true && { guardsWords }) };
}

function onlyMark({ only, tombstone }: Omit<raftpad.EmptyBin, 'upTo'>): Omit<raftpad.EmptyBin, 'upTo'> {
  return only === undefined ? {} : { only, ...(tombstone && { tombstone }) };
}

function visitorMark({ visitor }: { readonly visitor?: string }): { visitor?: string } {
  return visitor === undefined ? {} : { visitor };
}

export function authorsToWire({ authors = [] }: WithAuthors): raftpad.EditAuthor[] {
  return authors.map(({ visitor, at }) => (visitor === null ? { at } : { visitor, at }));
}

export function authorsFromWire(wire: readonly raftpad.EditAuthor[]): WithAuthors {
  return validAuthors(wire.map(({ visitor = null, at }) => ({ visitor, at })));
}

function timeToWire({ atMs }: { readonly atMs?: number }): { atMs?: number } {
  return atMs === undefined ? {} : { atMs };
}

function timeFromWire({ atMs }: { readonly atMs?: number }): { readonly atMs?: number } {
  return atMs === undefined ? {} : { atMs: wholeNumber(atMs, 'atMs') };
}

export function changePartToWire(part: ChangeJson[number]): raftpad.ChangePart {
  if (typeof part === 'number') return { keep: part };
  const [deleted, ...insertedLines] = part;
  return { replace: { deleted, insertedLines } };
}

export function changePartFromWire(wire: raftpad.ChangePart): ChangeJson[number] {
  if (wire.keep !== undefined) return wholeNumber(wire.keep, 'change.keep');
  if (wire.replace) return [wholeNumber(wire.replace.deleted, 'change.deleted'), ...wire.replace.insertedLines];
  throw new DecodeError('change is of an unknown kind');
}

/** Returns null if the payload is malformed or needs a higher feature level. Every member skips such an entry. */
export function readCommand(payload: Uint8Array, featureLevel?: number): LogCommand | null {
  try {
    return decodeCommand(payload, featureLevel);
  } catch {
    return null;
  }
}
