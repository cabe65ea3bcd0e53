/** The protobuf messages used by 0.1. Most commands still have the same fields, so the current schema can decode them. */
import { inviteIdOf } from '../../../network/invite/invite-proof.ts';
import { ByteReader } from '../../../notes/encoding/byte-reader.ts';
import type { Invite } from '../../../notes/state/invite-table.ts';
import { limits, type ChangeJson } from '../../../notes/types.ts';
import { raftpad } from '../../../wire/generated/raftpad.js';

export interface LegacyEditCommand {
  readonly note: string;
  readonly base: number;
  readonly editor: string;
  readonly sequence: number;
  readonly changes: ChangeJson;
}

export type LegacyCommand = Omit<raftpad.Command, 'editNote'> & { readonly editNote?: LegacyEditCommand };

/** Returns null if the payload is not a valid command. Such entries had no effect. */
export function decodeLegacyCommand(payload: Uint8Array): LegacyCommand | null {
  try {
    const { body = new Uint8Array(0) } = raftpad.CommandEnvelope.decode(payload);
    const [edit] = new Fields(body).all(editNoteField);
    if (edit !== undefined) return { editNote: decodeEdit(new Fields(edit)) };
    const { editNote, ...others } = raftpad.Command.decode(body);
    return editNote === undefined ? others : null;
  } catch {
    return null;
  }
}

const editNoteField = 4;

/** `EditNote { note = 1; base = 2; editor = 3; sequence = 4; repeated ChangePart changes = 5 }` */
function decodeEdit(fields: Fields): LegacyEditCommand {
  const changes = fields.all(5).map((bytes): ChangeJson[number] => {
    const { keep, replace } = raftpad.ChangePart.decode(bytes);
    return keep ?? [replace?.deleted ?? 0, ...(replace?.insertedLines ?? [])];
  });
  return { note: fields.text(1), base: fields.number(2), editor: fields.text(3), sequence: fields.number(4), changes };
}

/**
 * Returns the invites that can still be used.
 *
 * @param register `InviteList { cluster_id = 1; repeated Invite invites = 2 }`, with
 *   `Invite { public_key = 1; inviter = 2; expires_at_ms = 4; state = 5 }`
 */
export function decodeOpenInvites(register: Uint8Array, nowMs: number): Invite[] {
  return new Fields(register).all(2).flatMap((bytes): Invite[] => {
    const fields = new Fields(bytes);
    const [publicKey] = fields.all(1);
    const durationMs = Math.min(fields.number(4) - nowMs, limits.inviteMs);
    if (publicKey === undefined || fields.number(5) !== openState || durationMs <= 0) return [];
    const id = inviteIdOf(publicKey).toHex();
    return [{ id, publicKey, inviter: fields.text(2), durationMs, state: { type: 'open' } }];
  });
}

const openState = 1;

/** The fields of a message that has only numbers and length-delimited values. */
class Fields {
  readonly #numbers = new Map<number, number>();
  readonly #delimited: { readonly field: number; readonly bytes: Uint8Array }[] = [];

  constructor(message: Uint8Array) {
    for (const reader = new ByteReader(message); !reader.atEnd;) {
      const tag = reader.number();
      if (tag % 8 === 0) this.#numbers.set(tag >> 3, reader.number());
      else this.#delimited.push({ field: tag >> 3, bytes: reader.bytes(reader.number()) });
    }
  }

  number(field: number): number {
    return this.#numbers.get(field) ?? 0;
  }

  all(field: number): Uint8Array[] {
    return this.#delimited.filter((each) => each.field === field).map(({ bytes }) => bytes);
  }

  text(field: number): string {
    return Buffer.concat(this.all(field)).toString('utf8');
  }
}
