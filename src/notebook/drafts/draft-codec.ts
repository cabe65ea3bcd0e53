/** Encodes and decodes draft messages. Only their structure is validated here; the sync layer checks their meaning. */
import { maxMembers, memberId } from '../../network/codec/entry-codec.ts';
import { groupCount, type DraftEdit, type DraftMessage, type NoteMessage } from '../../sync/drafts/messages.ts';
import { stepRulesIn } from '../../notes/stamps/steps.ts';
import { isWriter } from '../../notes/stamps/version-vector.ts';
import { limits } from '../../notes/types.ts';
import { DecodeError, guardDecode, required, wholeNumber } from '../../wire/checks.ts';
import { raftpad } from '../../wire/generated/raftpad.js';
import {
  authorsFromWire,
  authorsToWire,
  changePartFromWire,
  changePartToWire,
} from '../../replica/raft/command-codec.ts';

type Wire = raftpad.DraftMessage;

export function encodeDraftMessage(message: DraftMessage): Uint8Array {
  return raftpad.DraftMessage.encode(
    'note' in message ? { note: message.note, ...bodyToWire(message) } : bodyToWire(message),
  );
}

const editLimits = {
  changes: 2 * limits.noteLength,
  changes$: { replace: { insertedLines: limits.noteLength + 1 } },
  authors: limits.editAuthors,
};
const countLimits = {
  summary: { hashes: groupCount },
  // Allows for live notes, notes in the bin, and new notes that only exist as drafts.
  list: { groups: groupCount, notes: 3 * limits.notes },
  edit: editLimits,
  step: editLimits,
  saved: { members: maxMembers },
};

/** Throws DecodeError. */
export function decodeDraftMessage(bytes: Uint8Array): DraftMessage {
  return guardDecode('draft', () => {
    const wire = raftpad.DraftMessage.decode(bytes, { limits: countLimits });
    if (wire.apart) {
      const { sequencer, hops, parent } = wire.apart;
      const first = parent === undefined ? null : memberId(parent, 'parent');
      return {
        type: 'apart',
        sequencer: memberId(sequencer, 'sequencer'),
        hops: wholeNumber(hops, 'hops'),
        parent: first,
      };
    }
    if (wire.led) return { type: 'led' };
    if (wire.summary) return { type: 'summary', hashes: wire.summary.hashes };
    if (wire.list) return { type: 'list', ...listFromWire(wire.list) };
    return noteMessageFromWire(noteId(wire.note), wire);
  });
}

function bodyToWire(message: DraftMessage): Wire {
  switch (message.type) {
    case 'apart': {
      const { sequencer, hops, parent } = message;
      return { apart: { sequencer, hops, ...(parent === null ? {} : { parent }) } };
    }
    case 'led':
      return { led: {} };
    case 'summary':
      return { summary: { hashes: [...message.hashes] } };
    case 'list':
      return { list: { groups: [...message.groups], notes: [...message.notes] } };
    case 'want':
      return { want: { isWhole: message.isWhole } };
    case 'version': {
      const { base, bytes: data, follows, hops } = message;
      return { version: { data, hops, ...(base === null ? {} : { base }), ...(follows === null ? {} : { follows }) } };
    }
    case 'edit':
      return { edit: { ...message, changes: message.changes.map(changePartToWire), authors: authorsToWire(message) } };
    case 'step':
      return { step: { ...message, changes: message.changes.map(changePartToWire), authors: authorsToWire(message) } };
    case 'saved':
      return { saved: { id: message.id, members: [...message.members] } };
    default:
      return message satisfies never;
  }
}

function listFromWire({ groups, notes }: raftpad.DraftMessage.List) {
  if (groups.some((group) => group >= groupCount)) throw new DecodeError('list.groups is out of range');
  const listed = notes.map(({ note, id }) => ({ note: noteId(note), id: versionId(id) }));
  return { groups, notes: listed };
}

function noteMessageFromWire(note: string, wire: Wire): NoteMessage {
  if (wire.want) return { type: 'want', note, isWhole: required(wire.want.isWhole, 'isWhole') };
  if (wire.version) {
    const [base = null, follows = null] = [wire.version.base, wire.version.follows].map((id) =>
      id === undefined ? null : versionId(id),
    );
    const bytes = required(wire.version.data, 'version.data');
    return { type: 'version', note, base, bytes, follows, hops: wholeNumber(wire.version.hops, 'hops') };
  }
  if (wire.edit) {
    const sequencer = memberId(wire.edit.sequencer, 'sequencer');
    const hops = wholeNumber(wire.edit.hops, 'hops');
    return { type: 'edit', note, sequencer, hops, ...editFromWire(wire.edit) };
  }
  if (wire.step) {
    const writer = required(wire.step.writer, 'writer');
    if (!isWriter(writer)) throw new DecodeError('writer is invalid');
    const step = wholeNumber(wire.step.step, 'step');
    return { type: 'step', note, writer, step, ...editFromWire(wire.step), ...stepRulesIn(wire.step) };
  }
  if (wire.saved) {
    const members = wire.saved.members.map((member) => memberId(member, 'saved.members'));
    return { type: 'saved', note, id: versionId(wire.saved.id), members };
  }
  throw new DecodeError('unknown kind of message about drafts');
}

function editFromWire(wire: raftpad.DraftMessage.Edit): DraftEdit {
  return {
    base: versionId(wire.base),
    editor: memberId(wire.editor, 'editor'),
    sequence: wholeNumber(wire.sequence, 'sequence'),
    changes: wire.changes.map(changePartFromWire),
    continues: required(wire.continues, 'continues'),
    atMs: wholeNumber(wire.atMs, 'atMs'),
    ...authorsFromWire(wire.authors),
  };
}

const noteId = (value: string | undefined): string => hexadecimal(value, 32, 'note');
const versionId = (value: string | undefined): string => hexadecimal(value, 16, 'version ID');

function hexadecimal(value: string | undefined, digits: number, field: string): string {
  const id = required(value, field);
  if (id.length !== digits || !/^[0-9a-f]*$/.test(id)) throw new DecodeError(`${field} is invalid`);
  return id;
}
